package disk

import (
	"cmp"
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/timestrip"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Calendar draws a partition along time: files on their way to the moment at which retention takes
// them. Any other log is drawn as it lies on disk.
type Calendar struct{}

// Draw implements view.Screen.
func (Calendar) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{timeAxis: true}.draw(k, in, area)
}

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

// ages draws each file from its oldest to its newest record. All of it grows older, to the left;
// the line stands still.
func (s *shot) ages(b draw.Box, c *log.Config) {
	t := s.in.Theme
	a := scale{right: b.Right() - 12, width: b.W - 12, now: s.clockMS(), span: c.RetentionMs * 2}
	if b.H >= agesLeast {
		a = s.withCells(a)
	}
	line := a.at(a.now - c.RetentionMs)
	head, rest := b.CutTop(s.px+10, 0)
	foot, rows := rest.CutBottom(s.px+8, 0)
	s.At(draw.Back, func() {
		field := draw.B(b.X, head.Bottom(), b.W, foot.Y-head.Bottom())
		s.Rect(field, draw.Fill(t.Card).MayCross())
		field.W = line - b.X
		s.Rect(field, draw.Fill(t.Card.Mix(t.Gone.Fill, 0.35)).MayCross())
		s.Rect(draw.B(line-1.5, head.Bottom()-6, 3, 6), draw.Fill(t.Ink))
	})
	text := s.in.Say("disk.retention", "ms", c.RetentionMs)
	w := fitting(text, b.Right()-line+40, t.Words(s.px).Bold())
	s.ticks(foot, &a)
	title := draw.B(b.X, head.Y, b.W-12, head.H-6)
	var width float32
	logview.Part(s.Kit, "retention", title, func() {
		width = logview.Whole(s.Kit, title, w.At(draw.Middle),
			s.in.Say("disk.keep-for", "ms", c.RetentionMs), text)
	})
	title.W = (title.W-width)/2 - 24
	if a.cell > 0 && b.H >= agesHeight-labelHeight { // cells leave room in the field itself
		title = draw.B(b.X+lineGap, rows.Y+cellInset, line-b.X-2*lineGap, labelHeight)
	}
	logview.Whole(s.Kit, title, t.Words(s.px).In(t.Gone.Edge), s.in.Say("disk.too-old"))
	s.agingRow(rows, line, &a)
}

// agingRow draws the segments end to end along the axis of age, in one row. The subject is labelled
// with the ages of its oldest and newest records, and stays as an outline when it is deleted.
func (s *shot) agingRow(b draw.Box, line float32, a *scale) {
	const rowMost, freedWidth = 120, 150
	label := s.px + 12
	row := b.Pad(0, max((b.H-rowMost)/2, label))
	labelled := row.H >= 8
	if !labelled {
		row = b
	}
	start, _ := s.ends()
	end := line
	if batches := s.now().Segments[0].Batches; len(batches) > 0 {
		end = min(end, a.at(batches[0].MaxTimestamp))
	}
	freed, _ := draw.B(row.X, row.Y, end-row.X-4, row.H).CutRight(min(freedWidth, end-row.X-4), 0)
	gone := slices.ContainsFunc(start.Doomed, func(d log.DoomedFile) bool {
		return isLog(&d) && s.followsSegment(d.Base) && !waited(s.now(), &d)
	})
	var waits, deletedBar bool
	var firstDue int64
	for _, f := range s.list() {
		seg := f.seg
		if seg == nil {
			firstDue = cmp.Or(firstDue, f.due)
		}
		if seg == nil && f.due == firstDue { // those of a later check would stand on them
			seg = segmentAt(f.base, s.before, start)
		}
		switch {
		case seg != nil && len(seg.Batches) > 0 && (f.size > 0 || a.cell > 0):
			s.shown(f.here, func() { s.agingBar(&f, seg, row, line, *a, labelled) })
			deletedBar = deletedBar || f.state == deleted && s.holdsSubject(seg)
		case f.state == deleted && s.followsSegment(f.base) && f.here > 0.5:
			waits = true
		case f.state == active && s.followsSegment(f.base): // it is empty
			empty := draw.B(a.right-6, row.Y, 12, row.H)
			s.in.Explain(view.SymbolActive)
			s.At(draw.Boxes, func() { s.Rect(empty, s.freeSpace()) })
			s.fileTarget(&f, empty)
		}
	}
	switch {
	case waits && deletedBar: // the bar stands in that place, and says the same
	case waits:
		s.leftFile(freed, log.SuffixDeleted)
	case gone:
		s.leftFile(freed, s.in.Say("disk.freed"))
	}
	if a.cell == 0 { // it would strike through a cell, so there the shaded field marks the limit
		s.At(draw.Boxes, func() {
			s.Rect(draw.B(line-1.5, row.Y-2, 3, row.H+4), draw.Fill(s.T.Ink).MayCross())
		})
	}
}

// segmentAt returns the segment with a base offset in the first log that has one, or nil.
func segmentAt(base int64, logs ...*log.Log) *log.Segment {
	for _, l := range logs {
		if i := l.SegmentIndex(base); i >= 0 && l.Segments[i].BaseOffset == base {
			return &l.Segments[i]
		}
	}
	return nil
}

// leftFile is the place of a file that is no longer part of the log.
func (s *shot) leftFile(b draw.Box, text string) {
	logview.Log{ID: "deleted", Say: text, Expired: true}.Draw(s.Kit, b, func() {
		if b.H >= s.px+8 {
			logview.Whole(s.Kit, b.Pad(6, 0), s.T.Words(s.px).Bold().At(draw.Middle), text)
		}
	})
}

// agingBar draws a segment from its oldest record to its newest. A deleted one stands where it was
// at its deletion.
func (s *shot) agingBar(f *file, seg *log.Segment, row draw.Box, line float32, a scale,
	labelled bool) {
	if f.state == deleted {
		a.now = min(a.now, f.due-s.after.Config.FileDeleteDelayMs)
	}
	if a.cell > 0 {
		s.agingCells(f, seg, row, a)
		return
	}
	oldest, newest := seg.Batches[0].MaxTimestamp, min(seg.LargestTimestamp(), a.now)
	bar := draw.B(a.at(oldest), row.Y, max(a.at(newest)-a.at(oldest), 8), row.H)
	followed, tint := s.holdsSubject(seg), s.T.Flight
	if !followed {
		bar, tint = bar.Pad(1, row.H/5), s.quietTint()
	}
	style := tint.Style(1.6, min(6, bar.W/2))
	if f.state == deleted {
		if followed {
			style = s.T.Gone.Style(2, style.R)
		}
		style = style.Dashed(5, 4)
	}
	over := min(line, bar.Right()) - bar.X
	group := draw.Group{ID: name(&file{base: f.base}), Role: draw.RoleLog, Box: bar,
		Names: subject.SegmentNames(f.base)}
	if followed {
		group.Say = sentence(s.agingLabel(f, row.W, a.now-newest))
	}
	s.Group(group, func() {
		s.At(draw.Boxes, func() {
			s.Rect(bar, style)
			if followed && f.state != deleted && over > 3 {
				s.Rect(draw.B(bar.X, bar.Y, over, bar.H), s.T.Gone.Style(1.6, min(6, over/2)))
			}
		})
	})
	s.fileTarget(f, bar)
	s.mark(view.SelectSegment, f.base, bar)
	if !followed {
		return
	}
	room := bar
	if over > 0 && over < bar.W { // the line crosses it
		old, young := bar.CutLeft(over, 0)
		if room = young; old.W > young.W {
			room = old
		}
	}
	if room == bar || s.draws("file-names") {
		s.stack(room.Pad(-1, -1), s.agingLabel(f, room.W, a.now-newest)...)
	}
	if labelled && f.base == s.firstFollowed() {
		logview.Note(s.Kit, "ages", row, func() {
			s.ageFlags(f, bar, row, a.now-oldest, a.now-newest)
		})
	}
}

// ageFlags tells the ages of the oldest and the newest record at the ends of a segment's bar.
func (s *shot) ageFlags(f *file, bar, row draw.Box, oldest, newest int64) {
	above := draw.B(row.X, row.Y-s.px-10, row.W, s.px+6)
	if oldest < 1000 && oldest == newest {
		s.flag(above, bar.X, s.offsets(f), s.T.Flight.Edge)
		return
	}
	s.ageFlag(above, bar.X, "disk.oldest", oldest)
	if newest >= 1000 {
		s.ageFlag(above.Shift(0, row.H+s.px+14), bar.Right(), "disk.newest", newest)
	}
}

// agingLabel is the lines in a segment's bar: its name, its state and the parts that are drawn.
func (s *shot) agingLabel(f *file, room float32, newestAge int64) []word {
	words := s.T.Words(s.px)
	list := []word{{s.in.Say("disk.segment"), words.Bold()}}
	if data := s.T.Data(s.px).Bold(); s.draws("file-names") {
		list[0] = word{named(f, data, room-8), data}
	}
	switch {
	case f.state == deleted:
		list = append(list, word{s.in.Say("disk.segment-deleted"), words.Bold()})
	case f.state == active && s.draws("file-names"):
		list = append(list, word{s.in.Say("stage.active"), words.Bold()})
	}
	if s.draws("sizes") {
		list = append(list, word{i18n.Bytes(s.in.Lang, f.size), words})
	}
	if s.draws("ages") && f.state != deleted && newestAge >= 1000 {
		list = append(list, word{s.in.Say("disk.newest", "ms", calm(newestAge)), words})
	}
	return list
}

// firstFollowed is the base offset of the oldest segment of the subject, the one with labels.
func (s *shot) firstFollowed() int64 {
	first := s.after.EndOffset
	for _, f := range s.list() {
		if s.followsSegment(f.base) || f.seg != nil && s.holdsSubject(f.seg) {
			first = min(first, f.base)
		}
	}
	return first
}

// ageFlag tells the age of the record at x, in red if it is over the limit.
func (s *shot) ageFlag(row draw.Box, x float32, key string, age int64) {
	ink := s.T.Flight.Edge
	if age > s.now().Config.RetentionMs {
		ink = s.T.Gone.Edge
	}
	s.flag(row, x, s.in.Say(key, "ms", calm(age)), ink)
}

// flag writes a text in a row, beside a stroke at x: on its right if there is room.
func (s *shot) flag(row draw.Box, x float32, text string, ink draw.RGBA) {
	words := fitting(text, row.W, s.T.Words(s.px).Bold().In(ink))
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
	s.write(draw.B(left, row.Y, width, row.H), text, words)
}

// ticks writes ages under the axis.
func (s *shot) ticks(b draw.Box, a *scale) {
	t := s.in.Theme
	w := t.Words(s.px).In(t.Mute).At(draw.Middle)
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(a.right-70, b.Y+4, 82, b.H-4), s.in.Say("disk.now"), w.At(draw.End))
		step := timestrip.RoundStep(a.span, max((w.Width("000 000")+26)/a.width, 0.24))
		if a.cell > 0 { // each record has its age, so only the limit needs a tick
			step = s.now().Config.RetentionMs
		}
		end := a.span
		if a.at(a.now)-a.at(a.now-step) < w.Width("000 000") { // its multiples would overlap
			end = min(end, step+1)
		}
		for age := step; age < end; age += step {
			x := a.at(a.now - age)
			s.Rect(draw.B(x-0.5, b.Y-2, 1, 6), draw.Fill(t.Mute))
			text := i18n.Duration(s.in.Lang, age)
			half := w.Width(text)/2 + 1
			if x-half >= b.X && x+half < a.right-w.Width(s.in.Say("disk.now")) {
				s.TextIn(draw.B(x-half, b.Y+4, 2*half, b.H-4), text, w)
			}
		}
	})
}
