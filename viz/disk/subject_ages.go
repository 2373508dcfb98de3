package disk

import (
	"cmp"

	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/view"
)

// agingRow draws the segments end to end along the axis of age, in one row. The subject is labelled
// with the ages of its oldest and newest records, and stays as an outline when it is deleted.
func (s *scene) agingRow(b draw.Box, line float32, a *scale) {
	const rowMost, freedWidth = 120, 150
	label := s.px + 12
	s.in.Need(b.H, 2*label+56)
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
	for i := range start.Doomed {
		d := &start.Doomed[i]
		if isLog(d) && s.followsSegment(d.Base) && !waited(s.now(), d) {
			s.leftFile(freed, s.T.Mute, s.in.Say("disk.freed"))
		}
	}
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
		case seg != nil && len(seg.Batches) > 0 && f.size > 0:
			s.shown(f.here, func() { s.agingBar(&f, seg, row, line, *a, labelled) })
		case f.state == deleted && s.followsSegment(f.base) && f.here > 0.5:
			s.leftFile(freed, s.T.Gone.Edge, log.SuffixDeleted)
		}
	}
	s.At(draw.Boxes, func() {
		s.Rect(draw.B(line-1.5, row.Y-2, 3, row.H+4), draw.Fill(s.T.Gone.Edge).MayCross())
	})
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
func (s *scene) leftFile(b draw.Box, ink draw.RGBA, text string) {
	s.At(draw.Boxes, func() { s.Rect(b, draw.Edge(ink, 1.5).Round(6).Dashed(5, 4)) })
	if b.H >= s.px+8 {
		view.Whole(s.Kit, b.Pad(6, 0), s.T.Words(s.px).Bold().At(draw.Middle), text)
	}
}

// agingBar draws a segment from its oldest record to its newest. A deleted one stands where it was
// at its deletion.
func (s *scene) agingBar(f *file, seg *log.Segment, row draw.Box, line float32, a scale,
	labelled bool) {
	if f.state == deleted {
		a.now = min(a.now, f.due-s.after.Config.FileDeleteDelayMs)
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
	s.At(draw.Boxes, func() {
		s.Rect(bar, style)
		if followed && f.state != deleted && over > 3 {
			s.Rect(draw.B(bar.X, bar.Y, over, bar.H), s.T.Gone.Style(1.6, min(6, over/2)))
		}
	})
	s.fileTarget(f, bar)
	s.mark(view.SelectSegment, f.base, bar)
	if !followed {
		return
	}
	if (over <= 0 || over >= bar.W) && bar.H >= s.px+8 {
		words := s.T.Words(s.px).Bold()
		list := []word{{s.in.Say("disk.segment"), words}}
		if f.state == deleted {
			list = append(list, word{s.in.Say("disk.segment-deleted"), words})
		}
		s.stack(bar.Pad(-1, 0), list...)
	}
	if !labelled || f.base != s.firstFollowed() {
		return
	}
	above := draw.B(row.X, row.Y-s.px-10, row.W, s.px+6)
	if a.now-oldest < 1000 && oldest == newest {
		s.flag(above, bar.X, s.offsets(f), s.T.Flight.Edge)
		return
	}
	s.ageFlag(above, bar.X, "disk.oldest", a.now-oldest)
	if a.now-newest >= 1000 {
		s.ageFlag(above.Shift(0, row.H+s.px+14), bar.Right(), "disk.newest", a.now-newest)
	}
}

// firstFollowed is the base offset of the oldest segment of the subject, the one with labels.
func (s *scene) firstFollowed() int64 {
	first := s.after.EndOffset
	for _, f := range s.list() {
		if s.followsSegment(f.base) || f.seg != nil && s.holdsSubject(f.seg) {
			first = min(first, f.base)
		}
	}
	return first
}

// ageFlag tells the age of the record at x, in red if it is over the limit.
func (s *scene) ageFlag(row draw.Box, x float32, key string, age int64) {
	ink := s.T.Flight.Edge
	if age > s.now().Config.RetentionMs {
		ink = s.T.Gone.Edge
	}
	s.flag(row, x, s.in.Say(key, "ms", calm(age)), ink)
}

// flag writes a text in a row, beside a stroke at x: on its right if there is room.
func (s *scene) flag(row draw.Box, x float32, text string, ink draw.RGBA) {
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
