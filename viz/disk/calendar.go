package disk

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// years is an axis of time from the beginning of the run: as long as what has happened, and what is
// known to be due.
type years struct {
	x, w float32
	from int64
	span float32
}

func (a *years) at(ms int64) float32 { return a.x + a.w*min(float32(ms-a.from)/a.span, 1) }

// until is the latest moment that an axis has to show after a step.
func (s *scene) until(now int64, step int) float32 {
	last := now
	for i := range s.in.Diary.Tombstones {
		if g := &s.in.Diary.Tombstones[i]; s.mine(g) && g.Seen.Known(step) {
			last = max(last, g.Horizon)
		}
	}
	return max(float32(last-api.Start.MS()), 60_000) * 1.18
}

func (s *scene) mine(g *view.Tombstone) bool {
	return g.Node == s.node && g.Topic == s.topic && g.Part == s.part
}

// calendar draws the lives of tombstones, and what moves them on: passes, and what is written.
func (s *scene) calendar(b draw.Box) {
	if b.H >= 380 && s.read() {
		b = s.readersUnder(b, min(b.H*0.27, 4*(s.px+9)+14))
	} else {
		b = s.readersBeside(b)
	}
	lifeHeight, strip := 4*s.px+78, 3*s.px+43
	b = s.dirtyRatio(b, lifeHeight+strip+40)
	s.in.Need(b.H, lifeHeight+strip+40)
	strip = max(strip, min(b.H-lifeHeight-30, b.H*0.45, 170))
	if top, rest := b.CutTop(strip, 2); rest.H >= lifeHeight && s.byOffset() && s.records(top) {
		b = rest
	}
	a := years{x: b.X, w: b.W, from: api.Start.MS()}
	step := s.in.Step.N
	a.span = s.until(s.in.After.Now.MS(), step)
	if s.in.Phase < 1 {
		a.span = draw.Lerp(s.until(s.in.Before.Now.MS(), step-1), a.span, s.clock)
	}
	foot, rest := b.CutBottom(s.px+14, 0)
	now := a.at(s.clockMS())
	s.dates(foot, &a, now)
	lane, rest := rest.CutBottom(s.px+18, 0)
	var list []*view.Tombstone
	for i := range s.in.Diary.Tombstones {
		if g := &s.in.Diary.Tombstones[i]; s.mine(g) && s.happened(g.Written) {
			list = append(list, g)
		}
	}
	most := max(int(rest.H/(3*s.px+54)), 1)
	list = list[max(len(list)-most, 0):]
	s.At(draw.Boxes, func() {
		s.Rect(draw.B(now-1, rest.Y+s.px+10, 2, foot.Y-rest.Y-s.px-10), draw.Fill(s.in.Theme.Ink).
			MayCross())
	})
	s.passes(draw.B(b.X, rest.Y+s.px+14, b.W, foot.Y-rest.Y-s.px-14), lane, &a, now)
	h := min(rest.H/float32(max(len(list), 1)), 260)
	for i, g := range list {
		s.life(g, draw.B(rest.X, rest.Y+float32(i)*h, rest.W, h-6), &a)
	}
}

// happened tells that something has happened by now: in the step that plays, once its clock stands.
func (s *scene) happened(m view.Moment) bool {
	return m.Known(s.in.Step.N) && (m.Step < s.in.Step.N || s.t >= 0.5)
}

// life is one tombstone: how long it has been in the log, and the time that it was promised.
func (s *scene) life(g *view.Tombstone, b draw.Box, a *years) {
	t := s.in.Theme
	pair := s.tint(&g.Record)
	end, say := s.clockMS(), "calendar.there"
	if s.happened(g.Gone) {
		end, say = g.Gone.At, "calendar.gone"
	}
	head, rest := b.CutTop(s.px+12, 2)
	x0, x1 := a.at(g.Written.At), a.at(end)
	due, rest := rest.CutBottom(s.px+14, 8)
	bar := draw.B(min(x0, x1-8), rest.Y, max(x1-x0, 8), max(rest.H, 4))
	list := []word{{g.Key + " ∅", t.Words(s.px + 2).Bold().In(pair.Edge)}}
	reach := bar.Right()
	if span := calm(end - g.Written.At); span >= 1000 && bar.H >= s.px+8 {
		reach = s.tenure(s.in.Say(say, "ms", span), bar, b)
	} else if span >= 1000 {
		list = append(list, word{s.in.Say(say, "ms", span), t.Words(s.px)})
	}
	wide := float32(0)
	for _, x := range list {
		wide += x.w.Width(x.text) + 12
	}
	head.X = max(min(bar.X, b.Right()-wide), b.X) // over the beginning of its bar
	s.row(draw.B(head.X, head.Y, wide, head.H), 12, list...)
	style := draw.Fill(t.Paper.Mix(pair.Fill, 0.8)).Edged(pair.Edge, 2).Dashed(6, 4)
	if say == "calendar.gone" {
		style = draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.35)).Edged(t.Gone.Edge, 1.4).Dashed(3, 5)
	}
	s.At(draw.Boxes, func() { s.Rect(bar, style.Round(min(7, bar.W/2))) })
	line := s.recordLine(g.Offset)
	s.mark(view.SelectRecord, g.Offset, bar)
	if s.happened(g.Seen) && due.H >= s.px+8 {
		s.promise(g, due, a)
		reach = max(reach, a.at(g.Horizon))
	}
	s.Hit(draw.Hit{Box: draw.B(head.X, b.Y, max(reach, head.X+wide)-head.X, b.H), Line: line,
		Tip: s.in.TipOf(&g.Record), Say: s.in.TipOf(&g.Record)})
}

// tenure says how long a tombstone has been in the log, in its bar or beside a short one, and
// returns how far both reach.
func (s *scene) tenure(text string, bar, b draw.Box) float32 {
	w := s.in.Theme.Words(s.px).Bold()
	if s.px == theme.Lead {
		w.Px = theme.Title
	}
	at, anchor := bar.Pad(12, 0), draw.Middle
	if w = fitting(text, at.W, w); w.Width(text) > at.W || w.Px < s.px {
		w.Px, anchor = s.px, draw.Start
		at = draw.B(bar.Right()+12, bar.Y, b.Right()-bar.Right()-12, bar.H)
		if w.Width(text) > at.W {
			at = draw.B(bar.X-12-w.Width(text), bar.Y, w.Width(text)+1, bar.H)
		}
	}
	if at.X < b.X || w.Width(text) > at.W {
		return bar.Right()
	}
	s.write(at, text, w.At(anchor))
	return max(bar.Right(), at.X+w.Width(text))
}

// promise is the time in which a consumer may still learn of the deletion, and the flag at its end.
func (s *scene) promise(g *view.Tombstone, b draw.Box, a *years) {
	t := s.in.Theme
	x0, x1 := a.at(g.Seen.At), a.at(g.Horizon)
	text := s.in.Say("calendar.horizon")
	w := t.Words(s.px).Bold().In(t.Pale)
	width, _ := draw.PennantSize(text, w)
	side, bar := draw.Right, draw.B(x0, b.Y+1, max(x1-x0, 3), b.H-5)
	style, room := t.State.Style(1.4, min(4, bar.W/2)), bar
	if x1+width > b.Right() {
		side, style = draw.Left, style.MayCross()
		room.W -= width
	}
	s.At(draw.Boxes, func() { s.Rect(bar, style) })
	span := t.Words(s.px).In(t.State.Edge).At(draw.Middle)
	view.Whole(s.Kit, room.Pad(4, 0), span, s.in.Say("calendar.promise"))
	if width > b.W {
		return
	}
	s.At(draw.Fx, func() {
		s.Pennant(draw.P(x1, b.Bottom()), b.H-2, side, text, draw.Fill(t.Gone.Edge), w)
	})
}

// passes are the strokes of the cleaner through the lives, and under them what was written: where
// the lane is empty nobody wrote.
func (s *scene) passes(b, lane draw.Box, a *years, now float32) {
	t := s.in.Theme
	w := t.Words(s.px).Bold().In(t.State.Edge)
	text := s.in.Say("track.pass")
	taken := []draw.Box{draw.B(now-1, lane.Y, 2, lane.H)}
	for _, p := range s.in.Diary.Passes {
		if p.Node != s.node || p.Topic != s.topic || !s.happened(p.Moment) {
			continue
		}
		x := a.at(p.At)
		s.At(draw.Boxes, func() {
			s.Rect(draw.B(x-2, b.Y, 4, b.H), draw.Fill(t.State.Edge).MayCross())
		})
		for _, at := range []float32{x + 7, x - 7 - w.Width(text)} {
			label := draw.B(at, lane.Y, w.Width(text)+1, lane.H-8)
			if at >= lane.X && label.Right() <= lane.Right() && clear(label, taken) {
				s.write(label, text, w)
				taken = append(taken, label)
				break
			}
		}
	}
	last, from, to := a.from, int64(0), int64(0)
	for _, m := range append(s.writes(), s.clockMS()) {
		if m-last > to-from {
			from, to = last, m
		}
		last = m
	}
	s.idle(draw.B(a.at(from), lane.Y, a.at(to)-a.at(from), lane.H), taken, to-from)
	for _, m := range s.writes() {
		c := draw.P(a.at(m), lane.Bottom())
		s.At(draw.Fx, func() { s.Circle(c, 5, t.Flight.Style(1.6, 5).MayCross()) })
	}
}

// idle says how long nobody wrote, where that is long enough to be seen.
func (s *scene) idle(b draw.Box, taken []draw.Box, ms int64) {
	t := s.in.Theme
	text := s.in.Say("calendar.idle", "ms", calm(ms))
	w := t.Words(s.px).In(t.Mute)
	width := w.Width(text) + 1
	for _, x := range []float32{b.Mid().X - width/2, b.Right() - width - 14} {
		at := draw.B(x, b.Y, width, b.H-8)
		if x >= b.X+10 && at.Right() <= b.Right()-8 && clear(at, taken) {
			s.write(at, text, w)
			return
		}
	}
}

// clear tells that a label has room beside others.
func clear(b draw.Box, taken []draw.Box) bool {
	return !slices.ContainsFunc(taken, func(o draw.Box) bool {
		return !o.Pad(-4, 0).Meet(b).Empty()
	})
}

// writes are the moments at which something was written.
func (s *scene) writes() []int64 {
	var out []int64
	for _, m := range s.in.Diary.Writes {
		if m.Node == s.node && m.Topic == s.topic && s.happened(m.Moment) {
			out = append(out, m.At)
		}
	}
	return out
}

// dates writes the time since the beginning under the axis.
func (s *scene) dates(b draw.Box, a *years, now float32) {
	t := s.in.Theme
	w := t.Words(s.px).In(t.Mute).At(draw.Middle)
	s.At(draw.Boxes, func() { s.Rect(draw.B(b.X, b.Y-1, b.W, 2), draw.Fill(t.Wood).MayCross()) })
	step := round(int64(a.span), a.w, w.Width("0000 000")+24)
	bold := t.Words(s.px).Bold().At(draw.Middle)
	say := s.in.Say("disk.now")
	half := bold.Width(say)/2 + 1
	here := draw.B(min(max(now-half, b.X), b.Right()-2*half), b.Y+5, 2*half, b.H-5)
	s.At(draw.Labels, func() {
		s.TextIn(here, say, bold)
		for ms := step; float32(ms) < a.span; ms += step {
			x := a.at(a.from + ms)
			s.Rect(draw.B(x-0.5, b.Y, 1, 6), draw.Fill(t.Wood))
			text := i18n.Duration(s.in.Lang, ms)
			half := w.Width(text)/2 + 1
			at := draw.B(x-half, b.Y+5, 2*half, b.H-5)
			if at.Right() <= b.Right() && at.Pad(-8, 0).Meet(here).Empty() {
				s.TextIn(at, text, w)
			}
		}
	})
}

func (s *scene) recordLine(offset int64) string {
	return "select " + s.dir() + "/" + s.node.String() + "/" + strconv.FormatInt(offset, 10)
}
