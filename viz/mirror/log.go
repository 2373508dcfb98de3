package mirror

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// tints are the places of the clusters' colours in the cycle of keys.
var tints = [...]int{2, 3, 0}

// tint is the colour of a cluster, and of what it has written.
func (s *scene) tint(of int) theme.Pair { return s.T.Key(tints[of%len(tints)]) }

// corners are the second sign of who has written a record: round, square, and a pill.
func corners(of int, b draw.Box) float32 {
	switch of {
	case 0:
		return view.Rounding(b) + 1
	case 1:
		return 0
	}
	return b.H / 2
}

// log draws the strip of a log from its start to its end, with a place for every offset.
func (s *scene) log(l *lane, b draw.Box) {
	t := s.in.Theme
	end := s.ax.X + s.play.End(&l.Log, &s.ax).Pos*s.ax.Pitch
	box := draw.B(b.X-4, b.Y, max(end-b.X, 10)+8, b.H)
	if !l.made { // the place where a copy would lie
		box.W = max(s.ax.Left(s.ax.End())-b.X, 10) + 8
	}
	style := draw.Fill(t.Paper.Mix(t.Live.Fill, 0.4)).Edged(t.Live.Edge, 2).Round(10)
	switch {
	case !l.made || !l.up:
		style = draw.Fill(t.Paper.Mix(t.Panel, 0.6)).Edged(t.Mute, 1.4).Round(10).Dashed(7, 5)
	case l.copy != nil && !l.copy.Ended():
		style = draw.Fill(t.Card).Edged(t.State.Edge, 1.8).Round(10)
	}
	s.At(draw.Boxes, func() { s.Rect(box, style) })
	if !l.made {
		text := s.in.Say("mirror.none")
		at := box.Pad(12, 0)
		if t.Words(theme.Tiny).Width(text) > at.W {
			at = draw.B(box.Right()+8, b.Y, b.Right()-box.Right()-8, b.H)
		}
		w := view.Fitting(text, at.W, t.Words(s.room.text).In(t.Mute))
		s.At(draw.Labels, func() { s.TextIn(at, text, w) })
		return
	}
	for _, c := range s.ax.Cols {
		cell := draw.B(s.ax.Left(c.From), b.Y, s.ax.Pitch, b.H)
		if c.Single() {
			s.place(l, c.From, cell.Pad(theme.Clamp((cell.W-30)/20)*3+1, min(8, b.H/9)))
		} else if c.From < l.After.EndOffset {
			s.folded(l, c, cell)
		} else if c.From >= l.cutTo && c.From < l.cutFrom {
			s.ghosts(l, c, cell)
		}
	}
}

// ghosts stand for records that were cut off.
func (s *scene) ghosts(l *lane, c strip.Column, b draw.Box) {
	n, ink := min(c.To, l.cutFrom)-c.From, s.T.Gone.Edge
	box := b.Pad(4, min(8, b.H/7))
	s.At(draw.Boxes, func() {
		for i := range 2 {
			card := draw.B(box.X+float32(4*i), box.Y+float32(3*i), box.W-4, box.H-3)
			s.Rect(card, draw.Fill(s.T.Paper).Edged(ink, 1.4).Round(6).Dashed(4, 4))
		}
	})
	s.in.Explain(view.SymbolLost)
	text := view.Times(n)
	w := view.Fitting(text, box.W-8, s.T.Words(s.room.text).Bold().In(ink)).At(draw.Middle)
	view.Whole(s.Kit, box.Pad(4, 0), w.Struck(), text)
	say := s.in.Say("mirror.cut-all", "n", n, "from", c.From, "to", c.From+n-1)
	s.Hit(draw.Hit{Box: b, Tip: say, Say: say})
}

// folded draws a column of several offsets.
func (s *scene) folded(l *lane, c strip.Column, b draw.Box) {
	of := s.writer(l, c.From)
	s.play.Pile(s.Kit, &l.Log, c, b, s.fall(l), s.tint(of).Style(1, min(corners(of, b), 8)),
		s.room.text)
}

// place draws what a log has at an offset, has had, or lacks.
func (s *scene) place(l *lane, o int64, b draw.Box) {
	had, has := l.Had.At(o), l.Has.At(o)
	if strip.Same(had, has) {
		switch {
		case has != nil:
			s.record(l, has, b)
		case o < l.After.EndOffset && o >= l.After.LogStart:
			s.hole(b)
		case o >= l.cutTo && o < l.cutFrom && o >= l.After.EndOffset:
			s.ghost(l, o, b)
		}
		return
	}
	if out := s.play.Goes(&l.Log, o); had != nil && out < 1 {
		gone := b
		if to, _ := s.play.Cut(&l.Log); o >= to { // it falls off with the end of the log
			gone.Y += out * b.H / 2
		}
		s.Faded(1-out, func() { s.record(l, had, gone) })
	}
	t := s.play.Comes(&l.Log, o)
	switch {
	case has != nil && t > 0:
		strip.Arrive(s.Kit, b, s.fall(l), t, func(b draw.Box) { s.record(l, has, b) })
	case has == nil && o < l.After.EndOffset && t > 0:
		s.Faded(t, func() { s.hole(b) })
	case has == nil && o >= l.After.EndOffset && o < l.cutFrom && s.in.Phase >= 1:
		s.ghost(l, o, b)
	}
}

// fall is the distance to the row from which a lane fetches; 0 if its records come from a client.
func (s *scene) fall(l *lane) float32 {
	if l.copy == nil || l.copy.Ended() || s.writer(l, l.After.EndOffset-1) == l.at {
		return 0
	}
	return float32(l.copy.From-l.at) * (s.room.lane() + s.room.gap)
}

// hole is the place of a record that a cleaner has taken: it is copied as a hole.
func (s *scene) hole(b draw.Box) {
	t := s.in.Theme
	s.in.Explain(view.SymbolCompacted)
	text := s.in.Say("mirror.hole")
	s.At(draw.Boxes, func() {
		s.Circle(b.Mid(), min(3, b.W/6), draw.Fill(t.Line.Mix(t.Wood, 0.4)))
	})
	s.Hit(draw.Hit{Box: b, Tip: text, Say: text})
}

// ghost is a record that was cut off, since the other cluster never had it.
func (s *scene) ghost(l *lane, o int64, b draw.Box) {
	_, b = b.CutLeft(4, 0) // off the edge of the log that ends there
	c := s.in.Copies
	for i := len(c.Held) - 1; i >= 0; i-- {
		h := &c.Held[i]
		if h.Step > s.in.Step.N || h.Node != l.Node || h.Topic != s.topic || h.Part != s.part ||
			h.Offset != o {
			continue
		}
		of := s.writer(l, o)
		ink := s.T.Gone.Edge
		s.in.Explain(view.SymbolLost)
		text := s.in.Say("mirror.cut")
		name := h.Key
		if h.Kind != view.KindValue && h.Kind != view.KindTombstone {
			name, _ = view.Sign(s.T, &h.Record)
		}
		w := view.Fitting(name, b.W-2, s.T.Words(s.room.text).In(ink)).At(draw.Middle).Struck()
		name, _ = view.FitText(w, name, s.in.Overview.Prefix[s.topic][0], b.W-2)
		s.At(draw.Boxes, func() {
			s.Rect(b, draw.Edge(ink, 1.4).Round(corners(of, b)).Dashed(4, 4))
		})
		s.At(draw.Labels, func() { s.TextIn(b, name, w) })
		s.Hit(draw.Hit{Box: b, Tip: s.in.TipOf(&h.Record) + "\n" + text,
			Say: s.in.TipOf(&h.Record) + " · " + text})
		return
	}
}

// record is a cell: its colour and corners tell who has written it, its shape the kind.
func (s *scene) record(l *lane, r *view.Record, b draw.Box) {
	t, of := s.in.Theme, s.writer(l, r.Offset)
	pair, radius := s.tint(of), corners(of, b)
	ink := pair.Edge
	s.play.Explain(&l.Log, r)
	s.in.Explain(view.SymbolOrigin)
	s.At(draw.Boxes, func() {
		switch r.Kind {
		case view.KindCommit, view.KindAbort, view.KindReset:
			word, sign := view.Sign(t, r)
			view.Diamond(s.Kit, word[:1], word, b, sign.Style(1.8, 0), sign.Edge)
			return
		case view.KindEmpty:
			s.Rect(b.Pad(0, b.H/4), draw.Edge(t.Mute, 1.4).Dashed(3, 3).Round(radius))
			return
		case view.KindTombstone:
			s.Rect(b, draw.Fill(t.Card).Edged(ink, 2).Round(radius).Dashed(6, 4))
		default:
			style := pair.Style(1.6, radius)
			if r.Offset >= l.After.HW { // nobody can read it yet
				style.Fill = t.Paper.Mix(pair.Fill, 0.25)
				style = style.Dashed(2, 3)
			}
			s.Rect(b, style)
			if l.Undecided(r) {
				s.Hatch(b.Inset(1), radius, t.Hatch)
				ink = t.Ink // the colour is too pale on stripes
			}
		}
		view.Label(s.Kit, r, s.in.Overview.Prefix[s.topic], b, ink, s.room.text)
	})
	s.rings(l, r, b, radius)
	tip := s.in.TipOf(r) + "\n" + s.in.Say("mirror.writer", "n", cluster.Letter(of))
	s.press(draw.Hit{Box: b.Meet(draw.B(0, 0, s.in.W, s.in.H)), Line: fmt.Sprintf(
		"select %s-%d/%s/%d", cluster.TopicName(s.in.After, s.topic), s.part, l.Node, r.Offset),
		Tip: tip, Say: tip})
}

// rings mark what is selected and what was aborted.
func (s *scene) rings(l *lane, r *view.Record, b draw.Box, radius float32) {
	t := s.in.Theme
	s.At(draw.Fx, func() {
		if l.Aborted(r) {
			m := b.Mid().Y
			s.Line(draw.Edge(t.Gone.Edge, 2).MayCross(), draw.P(b.X-2, m+7),
				draw.P(b.Right()+2, m-7))
		}
		if q := s.in.Cue.Focus; len(s.in.Lit) > 0 && q.Kind == view.SelectRecord &&
			q.ID == r.Offset && q.Node != l.Node && q.Node.Cluster() == l.at {
			// The focus is on a follower, and the leader's log stands for the whole cluster.
			s.Rect(b.Inset(-6), draw.Edge(t.Focus.Fade(0.4), 4).Round(12).MayCross())
		}
		if s.picked(l.Node, r.Offset) {
			s.Rect(b.Inset(-3), draw.Edge(t.Focus, 2.5).Round(radius+3).MayCross())
		}
	})
}
