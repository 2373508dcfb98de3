package ages

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/timestrip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// Diagram takes the place of a log that expires by age.
var Diagram = inset.Diagram{Name: "time-axis", Draw: drawAges,
	Replaces: func(s *logfiles.Log) bool { return s.Form() == logfiles.AsAges },
	Room: func(*inset.Canvas) stage.Room {
		return stage.Room{Height: agesHeight, Least: agesLeast}
	}}

// The heights of a log along time, in points.
const agesHeight, agesLeast = 210, 130

// scale is an axis of time: now is at the right, what is older further left.
type scale struct {
	right, width float32
	now, span    int64   // ms
	cell         float32 // the width of a record; 0 if segments are plain bars
}

// at is where a moment is; what is older than the axis stands at its end.
func (a *scale) at(ms int64) float32 {
	age := min(float32(a.now-ms)/float32(a.span), 1)
	return a.right - a.width*age
}

// drawAges draws each file from its oldest to its newest record. All of it grows older, to the
// left; the line stands still.
func drawAges(s *inset.Canvas, b draw.Box) {
	t, c := s.In.Theme, s.Now().Config
	a := scale{right: b.Right() - 12, width: b.W - 12, now: s.ClockMS(), span: c.RetentionMs * 2}
	if b.H >= agesLeast {
		a = withCells(s, a)
	}
	line := a.at(a.now - c.RetentionMs)
	head, rest := b.CutTop(s.Px+10, 0)
	foot, rows := rest.CutBottom(s.Px+8, 0)
	s.At(draw.Back, func() {
		field := draw.B(b.X, head.Bottom(), b.W, foot.Y-head.Bottom())
		s.Rect(field, draw.Fill(t.Card).MayCross())
		field.W = line - b.X
		s.Rect(field, draw.Fill(t.Card.Mix(t.Gone.Fill, 0.35)).MayCross())
		s.Rect(draw.B(line-1.5, head.Bottom()-6, 3, 6), draw.Fill(t.Ink))
	})
	text := s.In.Say("disk.retention", "ms", c.RetentionMs)
	w := logview.Fitting(text, b.Right()-line+40, t.Words(s.Px).Bold())
	ticks(s, foot, &a)
	title := draw.B(b.X, head.Y, b.W-12, head.H-6)
	var width float32
	logview.Part(s.Kit, "retention", title, func() {
		width = logview.Whole(s.Kit, title, w.At(draw.Middle),
			s.In.Say("disk.keep-for", "ms", c.RetentionMs), text)
	})
	title.W = (title.W-width)/2 - 24
	if a.cell > 0 && b.H >= agesHeight-inset.LabelHeight { // cells leave room in the field itself
		title = draw.B(b.X+inset.Gap, rows.Y+inset.CellInset, line-b.X-2*inset.Gap,
			inset.LabelHeight)
	}
	logview.Whole(s.Kit, title, t.Words(s.Px).In(t.Gone.Edge), s.In.Say("disk.too-old"))
	agingRow(s, rows, line, &a)
}

// agingRow draws the segments end to end along the axis of age, in one row. The subject is labelled
// with the ages of its oldest and newest records, and stays as an outline when it is deleted.
func agingRow(s *inset.Canvas, b draw.Box, line float32, a *scale) {
	const rowMost, freedWidth = 120, 150
	label := s.Px + 12
	row := b.Pad(0, max((b.H-rowMost)/2, label))
	labelled := row.H >= 8
	if !labelled {
		row = b
	}
	start, _ := s.Ends()
	end := line
	if batches := s.Now().Segments[0].Batches; len(batches) > 0 {
		end = min(end, a.at(batches[0].MaxTimestamp))
	}
	freed, _ := draw.B(row.X, row.Y, end-row.X-4, row.H).CutRight(min(freedWidth, end-row.X-4), 0)
	gone := slices.ContainsFunc(start.Doomed, func(d log.DoomedFile) bool {
		return logfiles.IsLog(&d) && s.FollowsSegment(d.Base) && !logfiles.Waited(s.Now(), &d)
	})
	var waits, deletedBar bool
	var firstDue int64
	for _, f := range s.Files() {
		seg := f.Seg
		if seg == nil {
			firstDue = cmp.Or(firstDue, f.Due)
		}
		if seg == nil && f.Due == firstDue { // those of a later check would stand on them
			seg = logfiles.SegmentAt(f.Base, s.Before, start)
		}
		switch {
		case seg != nil && len(seg.Batches) > 0 && (f.Size > 0 || a.cell > 0):
			s.Shown(f.Here, func() { agingBar(s, &f, seg, row, line, *a, labelled) })
			deletedBar = deletedBar || f.State == stage.Renamed && s.HoldsSubject(seg)
		case f.State == stage.Renamed && s.FollowsSegment(f.Base) && f.Here > 0.5:
			waits = true
		case f.State == stage.Active && s.FollowsSegment(f.Base): // it is empty
			empty := draw.B(a.right-6, row.Y, 12, row.H)
			s.In.Explain(view.SymbolActive)
			free := draw.Fill(s.T.Card).Edged(s.T.Wood, 1).Round(6).Dashed(4, 5)
			s.At(draw.Boxes, func() { s.Rect(empty, free) })
			s.Offer(&f, empty)
		}
	}
	switch {
	case waits && deletedBar: // the bar stands in that place, and says the same
	case waits:
		leftFile(s, freed, log.SuffixDeleted)
	case gone:
		leftFile(s, freed, s.In.Say("disk.freed"))
	}
	if a.cell == 0 { // it would strike through a cell, so there the shaded field marks the limit
		s.At(draw.Boxes, func() {
			s.Rect(draw.B(line-1.5, row.Y-2, 3, row.H+4), draw.Fill(s.T.Ink).MayCross())
		})
	}
}

// leftFile is the place of a file that is no longer part of the log.
func leftFile(s *inset.Canvas, b draw.Box, text string) {
	logview.Log{ID: "deleted", Say: text, Expired: true}.Draw(s.Kit, b, func() {
		if b.H >= s.Px+8 {
			logview.Whole(s.Kit, b.Pad(6, 0), s.T.Words(s.Px).Bold().At(draw.Middle), text)
		}
	})
}

// agingBar draws a segment from its oldest record to its newest. A deleted one stands where it was
// at its deletion.
func agingBar(s *inset.Canvas, f *logfiles.File, seg *log.Segment, row draw.Box, line float32,
	a scale,
	labelled bool) {
	if f.State == stage.Renamed {
		a.now = min(a.now, f.Due-s.After.Config.FileDeleteDelayMs)
	}
	if a.cell > 0 {
		agingCells(s, f, seg, row, a)
		return
	}
	oldest, newest := seg.Batches[0].MaxTimestamp, min(seg.LargestTimestamp(), a.now)
	bar := draw.B(a.at(oldest), row.Y, max(a.at(newest)-a.at(oldest), 8), row.H)
	followed, tint := s.HoldsSubject(seg), s.T.Flight
	if !followed {
		bar, tint = bar.Pad(1, row.H/5), s.QuietTint()
	}
	style := tint.Style(1.6, min(6, bar.W/2))
	if f.State == stage.Renamed {
		if followed {
			style = s.T.Gone.Style(2, style.R)
		}
		style = style.Dashed(5, 4)
	}
	over := min(line, bar.Right()) - bar.X
	group := draw.Group{ID: logfiles.NameAt(f.Base), Role: draw.RoleLog, Box: bar,
		Names: subject.SegmentNames(f.Base)}
	if followed {
		var said []string
		for _, line := range agingLabel(s, f, a.now-newest) {
			said = append(said, line.Forms[0])
		}
		group.Say = strings.Join(said, ", ")
	}
	s.Group(group, func() {
		s.At(draw.Boxes, func() {
			s.Rect(bar, style)
			if followed && f.State != stage.Renamed && over > 3 {
				s.Rect(draw.B(bar.X, bar.Y, over, bar.H), s.T.Gone.Style(1.6, min(6, over/2)))
			}
		})
	})
	s.Offer(f, bar)
	if !followed {
		return
	}
	room := bar
	if over > 0 && over < bar.W { // the line crosses it
		old, young := bar.CutLeft(over, 0)
		room = young
		if old.W > young.W {
			room = old
		}
	}
	if room == bar || s.Draws("file-names") {
		nodeview.WriteStack(s.Kit, room.Pad(-1, -1), agingLabel(s, f, a.now-newest)...)
	}
	if labelled && f.Base == firstFollowed(s) {
		logview.Note(s.Kit, "ages", row, func() {
			ageFlags(s, f, bar, row, a.now-oldest, a.now-newest)
		})
	}
}

// ageFlags tells the ages of the oldest and the newest record at the ends of a segment's bar.
func ageFlags(s *inset.Canvas, f *logfiles.File, bar, row draw.Box, oldest, newest int64) {
	above := draw.B(row.X, row.Y-s.Px-10, row.W, s.Px+6)
	if oldest < 1000 && oldest == newest {
		flag(s, above, bar.X, s.OffsetsOf(f)[0], s.T.Flight.Edge)
		return
	}
	ageFlag(s, above, bar.X, "disk.oldest", oldest)
	if newest >= 1000 {
		ageFlag(s, above.Shift(0, row.H+s.Px+14), bar.Right(), "disk.newest", newest)
	}
}

// agingLabel is the lines in a segment's bar: its name, its state and the parts that are drawn.
func agingLabel(s *inset.Canvas, f *logfiles.File, newestAge int64) []nodeview.Text {
	words := s.T.Words(s.Px)
	list := []nodeview.Text{nodeview.TextIn(words.Bold(), s.In.Say("disk.segment"))}
	if s.Draws("file-names") {
		list[0] = nodeview.TextIn(s.T.Data(s.Px).Bold(), s.Names(f)...)
	}
	switch {
	case f.State == stage.Renamed:
		list = append(list, nodeview.TextIn(words.Bold(), s.In.Say("disk.segment-deleted")))
	case f.State == stage.Active && s.Draws("file-names"):
		list = append(list, nodeview.TextIn(words.Bold(), s.In.Say("stage.active")))
	}
	if s.Draws("sizes") {
		list = append(list, nodeview.TextIn(words, i18n.Bytes(s.In.Lang, f.Size)))
	}
	if s.Draws("ages") && f.State != stage.Renamed && newestAge >= 1000 {
		list = append(list,
			nodeview.TextIn(words, s.In.Say("disk.newest", "ms", logfiles.Calm(newestAge))))
	}
	return list
}

// firstFollowed is the base offset of the oldest segment of the subject, the one with labels.
func firstFollowed(s *inset.Canvas) int64 {
	first := s.After.EndOffset
	for _, f := range s.Files() {
		if s.FollowsSegment(f.Base) || f.Seg != nil && s.HoldsSubject(f.Seg) {
			first = min(first, f.Base)
		}
	}
	return first
}

// ageFlag tells the age of the record at x, in red if it is over the limit.
func ageFlag(s *inset.Canvas, row draw.Box, x float32, key string, age int64) {
	ink := s.T.Flight.Edge
	if age > s.Now().Config.RetentionMs {
		ink = s.T.Gone.Edge
	}
	flag(s, row, x, s.In.Say(key, "ms", logfiles.Calm(age)), ink)
}

// flag writes a text in a row, beside a stroke at x: on its right if there is room.
func flag(s *inset.Canvas, row draw.Box, x float32, text string, ink draw.RGBA) {
	words := logview.Fitting(text, row.W, s.T.Words(s.Px).Bold().In(ink))
	width := words.Width(text) + 1
	left := x + 6
	if left+width > row.Right() {
		left = x - 6 - width
	}
	if left >= row.X {
		s.At(draw.Boxes, func() { s.Rect(draw.B(x-1, row.Y-4, 2, row.H+8), draw.Fill(ink)) })
	} else {
		left = min(max(x-width/2, row.X), row.Right()-width)
	}
	s.Write(draw.B(left, row.Y, width, row.H), text, words)
}

// ticks writes ages under the axis.
func ticks(s *inset.Canvas, b draw.Box, a *scale) {
	t := s.In.Theme
	w := t.Words(s.Px).In(t.Mute).At(draw.Middle)
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(a.right-70, b.Y+4, 82, b.H-4), s.In.Say("disk.now"), w.At(draw.End))
		step := timestrip.RoundStep(a.span, max((w.Width("000 000")+26)/a.width, 0.24))
		if a.cell > 0 { // each record has its age, so only the limit needs a tick
			step = s.Now().Config.RetentionMs
		}
		end := a.span
		if a.at(a.now)-a.at(a.now-step) < w.Width("000 000") { // its multiples would overlap
			end = min(end, step+1)
		}
		for age := step; age < end; age += step {
			x := a.at(a.now - age)
			s.Rect(draw.B(x-0.5, b.Y-2, 1, 6), draw.Fill(t.Mute))
			text := i18n.Duration(s.In.Lang, age)
			half := w.Width(text)/2 + 1
			if x-half >= b.X && x+half < a.right-w.Width(s.In.Say("disk.now")) {
				s.TextIn(draw.B(x-half, b.Y+4, 2*half, b.H-4), text, w)
			}
		}
	})
}
