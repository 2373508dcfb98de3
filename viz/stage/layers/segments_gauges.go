package layers

import (
	"fmt"
	"strings"

	"highwater/core/why"
	"highwater/text/i18n"
	"highwater/viz/parts/logfiles"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// addGauges compares a log's files with the limits that their picture does not show.
func (b *draft) addGauges() {
	files, rank := b.lane.files, 100
	add := func(name string, g stage.Gauge) {
		g.Name, rank = name, rank+1
		b.add(stage.Row{Name: name, Shape: stage.Gauges, Rank: rank, Keep: stage.KeepTable}, g)
	}
	if files.Form() == logfiles.AsCells && files.Asks("size-limit") {
		add("size-limit", fillLevel(files))
	}
	if c := files.Now().Config; c.Delete && c.RetentionBytes >= 0 &&
		files.Form() != logfiles.AsTiers && files.Draws("retention-size") {
		add("retention-size", retainedSize(files))
	}
	if files.Draws("dirty-ratio") && files.Cleaning() != nil {
		add("dirty-ratio", dirtyRatio(files))
	}
}

// fillLevel is the active segment against segment.bytes, which equal cells do not show.
func fillLevel(s *logfiles.Log) stage.Gauge {
	size, limit := s.ActiveFile().Size, s.Now().Config.SegmentSize()
	limitText := i18n.Size(s.In.Lang, limit)
	title := "segment.bytes = " + limitText
	label := s.In.Say("disk.fill", "n", size)
	if limit%mebibyte == 0 {
		title = s.In.Say("disk.wall-mib", "n", limit/mebibyte)
		_, limitText, _ = strings.Cut(title, " = ")
		if size >= megabyte { // 1.04 MB would seem to be more than 1 MiB
			label = s.In.Say("disk.fill-mib", "n", size/mebibyte,
				"hundredths", fmt.Sprintf("%02d", size%mebibyte*100/mebibyte))
		}
	}
	return stage.Gauge{Amounts: []int64{size}, Limit: limit, Most: limit, Labels: []string{label},
		LimitLabels: []string{title, limitText}}
}

// retainedSize is the segments against retention.bytes.
func retainedSize(s *logfiles.Log) stage.Gauge {
	g := stage.Gauge{Limit: s.Now().Config.RetentionBytes}
	g.Most = max(2*g.Limit+g.Limit/8, g.Limit, s.Before.SizeInBytes(), s.After.SizeInBytes())
	var total int64
	for _, f := range s.Files() {
		if f.Seg != nil && f.State != stage.Staged && !f.IsFresh {
			g.Amounts = append(g.Amounts, f.Size)
			total += f.Size
		}
	}
	g.Labels = []string{s.In.Say("disk.log-size", "n", total)}
	g.LimitLabels = []string{s.In.Say("disk.size-limit", "n", g.Limit), "retention.bytes"}
	return g
}

// dirtyRatio is the uncompacted share of the log, against the cleaner's threshold.
func dirtyRatio(s *logfiles.Log) stage.Gauge {
	const whole = 1_000_000
	c := s.Cleaning()
	return stage.Gauge{Amounts: []int64{c.RatioPPM()}, Limit: s.Now().Config.MinCleanableDirtyPPM,
		Most:   whole,
		Labels: []string{outlook(s, c, "outlook.ratio"), outlook(s, c, "outlook.short")}}
}

// outlook says whether the cleaner would begin a pass, and what it waits for.
func outlook(s *logfiles.Log, c *view.Cleaning, ratio string) string {
	switch c.Why {
	case why.BoundByMinCompactionLag, why.BoundByHighWatermark, why.BoundByOpenTransaction,
		why.MarkedUncleanable, why.CleanerDisabled, why.MaxCompactionLagPassed:
		return s.In.Say("outlook."+c.Why.Key(), "a", c.A, "b", c.B)
	}
	return s.In.Say(ratio, "ratio", c.RatioPPM(), "least", s.Now().Config.MinCleanableDirtyPPM)
}
