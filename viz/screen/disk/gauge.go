package disk

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/core/why"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// gaugePart is the row of a gauge, if any stop has it.
func (l *layout) gaugePart(name string, has func(*shot) bool, read func(*shot) gauge) part {
	const usual, least = 48, 34
	row := part{Name: name, Size: usual, Least: least, Priority: gaugePriority}
	row.Draw = func(s *shot, b draw.Box) {
		if has(s) {
			b, _ = b.CutBottom(draw.Lerp(least, b.H, 0.5), 0)
			logview.Part(s.Kit, name, b, func() { s.drawGauge(read(s), b) })
		}
	}
	return l.largest(func(s *shot) part {
		if !has(s) {
			return part{}
		}
		return row
	})
}

// gauge is some amounts end to end, against a limit.
type gauge struct {
	amounts     []int64
	limit, most int64
	// labels and limitLabels are its words, the fullest first.
	labels, limitLabels []string
}

func (s *shot) drawGauge(g gauge, b draw.Box) {
	const limitWidth = 3
	text, bar := b.CutTop(labelHeight, 3)
	bar.H -= 2
	scale := (bar.W - limitWidth) / float32(max(g.most, 1))
	s.At(draw.Back, func() { s.Rect(bar, draw.Fill(s.T.Card).Edged(s.T.Line, 1).Round(4)) })
	x := bar.X
	for i, amount := range g.amounts {
		width := min(float32(amount)*scale, bar.Right()-x)
		if amount > 0 {
			logview.Bar{ID: strconv.Itoa(i)}.Draw(s.Kit,
				draw.B(x, bar.Y, max(width-1, 2), bar.H))
		}
		x += width
	}
	limit := draw.B(bar.X+float32(float32(g.limit)*scale), bar.Y-2, limitWidth, bar.H+4)
	s.At(draw.Boxes, func() { s.Rect(limit, draw.Fill(s.T.Ink)) })
	words := s.T.Words(s.px)
	_, text = text.CutLeft(logview.Whole(s.Kit, text, words, g.labels...), 8)
	if label := fittingWord(text.W, words.Bold(), g.limitLabels...); label.text != "" {
		width := label.w.Width(label.text) + 1
		_, text = text.CutLeft(max(min(limit.X-width/2-text.X, text.W-width), 0), 0)
		logview.Whole(s.Kit, text, label.w, label.text)
	}
}

func (s *shot) hasDirtyRatio() bool {
	return !s.inBytes && s.draws("dirty-ratio") && s.cleaning() != nil
}

// comparesSegments reports whether the stop is about the dirty ratio. Its segments then say on
// which side of that ratio they count, and are as wide as their records are many.
func (s *shot) comparesSegments() bool { return s.asks("dirty-ratio") && s.hasDirtyRatio() }

// compaction says whether the cleaner has been through a rolled segment, and how much that holds.
func (s *shot) compaction(f *file) string {
	key, records := "disk.not-compacted", 0
	if view.SegEnd(f.seg) <= s.cleaning().FirstDirty {
		key = "disk.compacted"
	}
	for i := range f.seg.Batches {
		records += int(f.seg.Batches[i].Count)
	}
	return s.in.Say(key, "n", records)
}

// cleaning is what the cleaner says of the log. It changes only as the step ends.
func (s *shot) cleaning() *view.Cleaning {
	const landed = 0.95
	return s.in.CleaningOf(s.t >= landed, s.node, s.topic, s.part)
}

// dirtyRatio is the uncompacted share of the log, against the cleaner's threshold.
func (s *shot) dirtyRatio() gauge {
	const whole = 1_000_000
	c := s.cleaning()
	return gauge{amounts: []int64{c.RatioPPM()}, limit: s.now().Config.MinCleanableDirtyPPM,
		most:   whole,
		labels: []string{s.outlook(c, "outlook.ratio"), s.outlook(c, "outlook.short")}}
}

func (s *shot) hasSizeLimit() bool {
	c := s.now().Config
	return !s.inBytes && c.Delete && c.RetentionBytes >= 0 && s.form() != asTiers &&
		s.draws("retention-size")
}

// sizeLimit is the segments against retention.bytes.
func (s *shot) sizeLimit() gauge {
	g := gauge{limit: s.now().Config.RetentionBytes}
	g.most = max(2*g.limit+g.limit/8, g.limit, s.before.SizeInBytes(), s.after.SizeInBytes())
	var total int64
	for _, f := range s.list() {
		if f.seg != nil && f.state != staged && !f.fresh {
			g.amounts = append(g.amounts, f.size)
			total += f.size
		}
	}
	g.labels = []string{s.in.Say("disk.log-size", "n", total)}
	g.limitLabels = []string{s.in.Say("disk.size-limit", "n", g.limit), "retention.bytes"}
	return g
}

func (s *shot) hasFillLevel() bool { return s.form() == asCells && s.asks("size-limit") }

// fillLevel is the active segment against segment.bytes, which equal cells do not show.
func (s *shot) fillLevel() gauge {
	size, limit := s.activeFile().size, s.now().Config.SegmentSize()
	limitText := i18n.Size(s.in.Lang, limit)
	title := "segment.bytes = " + limitText
	label := s.in.Say("disk.fill", "n", size)
	if limit%mebibyte == 0 {
		title = s.in.Say("disk.wall-mib", "n", limit/mebibyte)
		_, limitText, _ = strings.Cut(title, " = ")
		if size >= megabyte { // 1.04 MB would seem to be more than 1 MiB
			label = s.in.Say("disk.fill-mib", "n", size/mebibyte,
				"hundredths", fmt.Sprintf("%02d", size%mebibyte*100/mebibyte))
		}
	}
	return gauge{amounts: []int64{size}, limit: limit, most: limit,
		labels:      []string{label},
		limitLabels: []string{title, limitText}}
}

// outlook says whether the cleaner would begin a pass, and what it waits for.
func (s *shot) outlook(c *view.Cleaning, ratio string) string {
	switch c.Why {
	case why.BoundByMinCompactionLag, why.BoundByHighWatermark, why.BoundByOpenTransaction,
		why.MarkedUncleanable, why.CleanerDisabled, why.MaxCompactionLagPassed:
		return s.in.Say("outlook."+c.Why.Key(), "a", c.A, "b", c.B)
	}
	return s.in.Say(ratio, "ratio", c.RatioPPM(), "least", s.now().Config.MinCleanableDirtyPPM)
}
