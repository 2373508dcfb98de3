package disk

import (
	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Calendar draws a partition along time: files on their way to the moment at which retention takes
// them, or the life of a tombstone. Where nothing depends on time it draws bytes.
type Calendar struct{}

// Draw implements view.Screen.
func (Calendar) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	each(k, in, area, f, "retention.ms", func(s *scene, b draw.Box) {
		switch c := s.now().Config; {
		case !s.draws("time-axis"):
			s.directory(b)
		case c.Compact && s.hasSubject():
			s.lifetime(b)
		case c.Compact:
			s.calendar(b)
		case c.Delete && c.RetentionMs > 0:
			s.ages(b, c)
		default:
			s.directory(b)
		}
	})
}

// scale is an axis of time: now is at the right, what is older further left.
type scale struct {
	right, width float32
	now, span    int64 // ms
}

// at is where a moment is; what is older than the axis stands at its end.
func (a *scale) at(ms int64) float32 {
	age := min(float32(a.now-ms)/float32(a.span), 1)
	return a.right - a.width*age
}

// ages draws each file from its oldest to its newest record. All of it grows older, to the left;
// the line stands still.
func (s *scene) ages(b draw.Box, c *log.Config) {
	t := s.in.Theme
	a := scale{right: b.Right() - 12, width: b.W - 12, now: s.clockMS(),
		span: c.RetentionMs * 8 / 5}
	if s.hasSubject() {
		a.span = c.RetentionMs * 2
	}
	line := a.at(a.now - c.RetentionMs)
	head, rest := b.CutTop(s.px+12, 4)
	foot, rows := rest.CutBottom(s.px+12, 4)
	s.At(draw.Back, func() {
		s.Rect(draw.B(b.X-6, head.Bottom(), line-b.X+6, foot.Y-head.Bottom()),
			draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.4)).MayCross())
		height := foot.Y - head.Bottom() + 10
		if s.hasSubject() { // labels run across the rest
			height = 6
		}
		s.Rect(draw.B(line-1.5, head.Bottom()-6, 3, height), draw.Fill(t.Gone.Edge))
	})
	text := s.in.Say("disk.retention", "ms", c.RetentionMs)
	w := fitting(text, b.Right()-line+40, t.Words(s.px).Bold().In(t.Gone.Edge))
	s.ticks(foot, &a)
	if s.hasSubject() {
		title := draw.B(b.X, head.Y, b.W-12, head.H-6)
		width := view.Whole(s.Kit, title, w.At(draw.Middle),
			s.in.Say("disk.keep-for", "ms", c.RetentionMs), text)
		title.W = (title.W-width)/2 - 24
		view.Whole(s.Kit, title, t.Words(s.px).In(t.Gone.Edge), s.in.Say("disk.too-old"))
		s.agingRow(rows, line, &a)
		return
	}
	s.write(draw.B(line-34, head.Y, b.Right()-line+34, head.H-6), text, w)
	before, after := s.shelve(s.before, rows, single), s.shelve(s.after, rows, single)
	for _, f := range s.list() {
		row := s.rowOf(&f, &before, &after, &after)
		s.shown(f.here, func() { s.aging(&f, row, line, &a) })
	}
}

// aging is one file on the axis of time. One that was taken waits behind the line.
func (s *scene) aging(f *file, row draw.Box, line float32, a *scale) {
	t := s.in.Theme
	s.fileTarget(f, row)
	if f.state == deleted {
		s.bin(f, row, (line-row.X-4)/float32(max(f.size, 1)))
		return
	}
	box := row
	if row.H >= s.px+15 {
		head, rest := row.CutTop(min(s.px+9, row.H-12), 2)
		s.label(f, draw.B(head.X, head.Y, line-head.X-8, head.H))
		box = rest
	}
	if len(f.seg.Batches) == 0 || f.size == 0 {
		s.At(draw.Boxes, func() {
			s.Rect(draw.B(a.right-6, box.Y, 12, box.H), draw.Fill(t.Paper.Mix(t.Live.Fill, 0.5)).
				Edged(t.Live.Edge, 1.5).Round(4).Dashed(4, 4))
		})
		s.beside(s.in.Say("disk.empty"), draw.B(a.right-6, box.Y, 12, box.H), line, a)
		return
	}
	first, last := f.seg.Batches[0].MaxTimestamp, min(f.seg.LargestTimestamp(), a.now)
	bar := draw.B(a.at(first), box.Y, max(a.at(last)-a.at(first), 8), box.H)
	s.lived(f, bar, line)
	if age := a.now - last; age >= 1000 {
		text := s.in.Say("disk.newest", "ms", calm(age))
		if !s.beside(text, bar, line, a) && box.Y > row.Y {
			view.Whole(s.Kit, draw.B(line+8, row.Y, row.Right()-line-8, box.Y-row.Y-2),
				t.Words(s.px), text)
		}
	}
}

// beside writes a text at the right of a bar or, where there is no room, at its left, and never
// across the line. It reports whether the text fits.
func (s *scene) beside(text string, bar draw.Box, line float32, a *scale) bool {
	w := s.in.Theme.Words(s.px)
	width := w.Width(text) + 1
	x := bar.Right() + 12
	if x < line+4 && x+width > line-4 {
		x = line + 12
	}
	if x+width > a.right+8 {
		x = bar.X - 12 - width
	}
	if x < line && x+width > line-6 || x < a.right-a.width || bar.H < s.px+2 {
		return false
	}
	s.write(draw.B(x, bar.Y, width, bar.H), text, w)
	return true
}

// lived is the bar of a file: what of it is older than the line has another colour.
func (s *scene) lived(f *file, b draw.Box, line float32) {
	t := s.in.Theme
	pair := t.Plain
	if f.state == active {
		pair = t.Live
	}
	s.At(draw.Boxes, func() {
		s.Rect(b, pair.Style(1.6, min(6, b.W/2)))
		if old := min(line, b.Right()) - b.X; old > 3 {
			s.Rect(draw.B(b.X, b.Y, old, b.H), t.Gone.Style(1.6, min(6, old/2)))
		}
		for x := b.X + 7; x < b.Right()-3; x += 7 {
			ink := pair
			if x < line {
				ink = t.Gone
			}
			s.Rect(draw.B(x, b.Y+3, 1, b.H-6), draw.Fill(ink.Fill.Mix(ink.Edge, 0.35)))
		}
	})
	s.mark(view.SelectSegment, f.base, b)
}

// ticks writes ages under the axis.
func (s *scene) ticks(b draw.Box, a *scale) {
	t := s.in.Theme
	w := t.Words(s.px).In(t.Mute).At(draw.Middle)
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(a.right-70, b.Y+4, 82, b.H-4), s.in.Say("disk.now"), w.At(draw.End))
		step := round(a.span, a.width, w.Width("000 000")+26)
		if s.hasSubject() {
			step = max(step, round(a.span, 1, 0.24))
		}
		for age := step; age < a.span; age += step {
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

// round is the least time that people count in whose stretch on an axis is as wide as asked for.
func round(span int64, width, least float32) int64 {
	const minute, hour, day = 60_000, 3_600_000, 86_400_000
	for _, step := range [...]int64{1000, 5000, 15_000, minute, 5 * minute, 15 * minute,
		30 * minute,
		hour, 3 * hour, 6 * hour, 12 * hour, day, 2 * day, 5 * day, 10 * day, 30 * day, 90 * day} {
		if float32(step)/float32(span)*width >= least {
			return step
		}
	}
	return max(span/2, 1)
}
