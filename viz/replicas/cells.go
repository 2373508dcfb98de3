package replicas

import (
	"cmp"
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// log draws the strip of a log from its start to its end, with a place for every offset.
func (s *scene) log(l *lane, b draw.Box) {
	t := s.in.Theme
	end := s.ax.X + s.end(l).Pos*s.ax.Pitch
	strip := draw.B(b.X-4, b.Y, max(end-b.X, 10)+8, b.H)
	style := draw.Fill(t.Card).Edged(t.Line, 1.4).Round(10)
	switch l.state {
	case leads:
		style = draw.Fill(t.Paper.Mix(t.Live.Fill, 0.4)).Edged(t.Live.Edge, 2).Round(10)
	case down, paused:
		style = draw.Fill(t.Paper.Mix(t.Panel, 0.6)).Edged(t.Mute, 1.4).Round(10).Dashed(7, 5)
	}
	s.At(draw.Boxes, func() { s.Rect(strip, style) })
	for _, c := range s.ax.Cols {
		cell := draw.B(s.ax.Left(c.From), b.Y, s.ax.Pitch, b.H)
		if c.Single() {
			s.place(l, c.From, inCell(cell))
		} else if c.From < l.After.EndOffset {
			s.folded(l, c, cell)
		}
	}
}

// inCell is the box of a record in its column.
func inCell(b draw.Box) draw.Box { return b.Pad(theme.Clamp((b.W-30)/20)*3+1, min(8, b.H/13)) }

// folded draws a column of several offsets.
func (s *scene) folded(l *lane, c strip.Column, b draw.Box) {
	if l.Had.Within(c)+l.Has.Within(c) == 0 {
		s.dot(l, c.From, b)
		return
	}
	if l.Has.Within(c) == 1 && l.Had.Within(c) <= 1 { // one record needs no pile
		for _, r := range l.Has {
			if c.From <= r.Offset && r.Offset < c.To {
				s.place(l, r.Offset, inCell(b))
			}
		}
		return
	}
	s.play.Pile(s.Kit, &l.Log, c, b, s.fall(l), s.T.Plain.Style(1, 5), s.room.text)
}

// place draws what a lane has at an offset, or what it lacks there.
func (s *scene) place(l *lane, o int64, b draw.Box) {
	had, has := l.Had.At(o), l.Has.At(o)
	if had == has || strip.Same(had, has) {
		if has != nil {
			s.record(l, has, b)
		} else if o < l.After.EndOffset {
			s.hole(l, o, b)
		} else {
			s.missing(l, o, b)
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
		s.Faded(t, func() { s.hole(l, o, b) })
	}
}

// fall is the distance to the row from which a lane fetches; 0 if its records come from a client.
func (s *scene) fall(l *lane) float32 {
	from := s.laneAt(cmp.Or(s.play.Source(&l.Log), s.leader))
	if from < 0 {
		return 0
	}
	return float32(from-s.laneAt(l.Node)) * (s.room.lane() + s.room.gap)
}

// record is a cell: its shape tells its kind, its colour the key.
func (s *scene) record(l *lane, r *view.Record, b draw.Box) {
	t := s.in.Theme
	tint := t.Plain
	if !r.NoKey && (r.Kind == view.KindValue || r.Kind == view.KindTombstone) {
		tint = t.Key(s.in.Overview.Tint(r.Key))
	}
	s.play.Explain(&l.Log, r)
	s.in.Explain(view.SymbolRecord)
	radius := view.Rounding(b)
	s.At(draw.Boxes, func() {
		switch r.Kind {
		case view.KindCommit, view.KindAbort, view.KindReset:
			s.marker(r, s.fate(l, r, b))
		case view.KindEmpty:
			s.shell(l, r, b)
		case view.KindTombstone:
			s.Rect(b, draw.Fill(t.Card).Edged(tint.Edge, 2).Round(radius).Dashed(6, 4))
			s.words(r, s.fate(l, r, b), tint.Edge)
		default:
			style := tint.Style(1.6, radius)
			if r.Offset >= l.After.HW { // nobody can read it yet
				style = draw.Fill(t.Paper.Mix(tint.Fill, 0.35)).Edged(tint.Edge, 1.2).Round(radius)
			}
			s.Rect(b, style)
			ink := tint.Edge
			if l.Undecided(r) {
				s.Hatch(b.Inset(1), radius, t.Hatch)
				ink = t.Ink // the colour of the key is too pale on stripes
			}
			s.words(r, b, ink)
		}
	})
	s.rings(l, r, b, radius)
	s.Hit(draw.Hit{Box: ui.Target(b).Meet(draw.B(0, 0, s.in.W, s.in.H)),
		Line: fmt.Sprintf("select %s-%d/%s/%d", cluster.TopicName(s.in.After, s.topic), s.part,
			l.Node, r.Offset), Tip: s.in.TipOf(r), Say: s.in.TipOf(r)})
}

// rings mark what is selected, what is struck out, and what should not be there any more.
func (s *scene) rings(l *lane, r *view.Record, b draw.Box, radius float32) {
	t := s.in.Theme
	s.At(draw.Fx, func() {
		if l.Aborted(r) {
			m := b.Mid().Y
			s.Line(draw.Edge(t.Gone.Edge, 2).MayCross(), draw.P(b.X-2, m+7),
				draw.P(b.Right()+2, m-7))
		}
		if s.marked && l.agreed != nil && r.Txn && r.Kind <= view.KindTombstone {
			s.in.Explain(view.SymbolTransactional)
			s.Diamond(draw.P(b.Right()-b.W/14, b.Bottom()-b.W/14), 4+b.W/50,
				draw.Fill(t.Ink).MayCross())
		}
		if s.undead(l, r) {
			s.in.Explain(view.SymbolStale)
			s.Rect(b.Inset(-3), draw.Edge(t.Gone.Edge, 3).Round(radius+3).MayCross())
		}
		if q := &s.in.Select; q.Kind == view.SelectRecord && q.Node == l.Node &&
			q.Topic == s.topic && q.Part == s.part && q.ID == r.Offset {
			s.Rect(b.Inset(-3), draw.Edge(t.Focus, 2.5).Round(radius+3).MayCross())
		}
	})
}

// marker is a record that Kafka has written for itself.
func (s *scene) marker(r *view.Record, b draw.Box) {
	word, pair := view.Sign(s.in.Theme, r)
	view.Diamond(s.Kit, word[:1], word, b, pair.Style(1.8, 0), pair.Edge)
}

// words writes key and value into a cell.
func (s *scene) words(r *view.Record, b draw.Box, ink draw.RGBA) {
	view.Label(s.Kit, r, s.in.Overview.Prefix[s.topic], b, ink, s.room.text)
}
