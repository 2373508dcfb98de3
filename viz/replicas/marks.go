package replicas

import (
	"cmp"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// ruler writes the heading of every column: the partition, the offsets, the round and the table.
func (s *scene) ruler(b draw.Box) {
	r, w := &s.room, s.T.Words(theme.Small).In(s.T.Mute)
	s.ax.Ruler(s.Kit, b, r.text)
	name := s.in.After.PartName(s.topic, s.part)
	if s.in.Name != "" && r.side > 0 { // one of two runs
		view.Whole(s.Kit, draw.B(b.X, b.Y, r.side+s.ax.Pitch/2-24, b.H), w.In(s.T.Ink).Bold(),
			s.in.Name)
	} else {
		view.Whole(s.Kit, draw.B(b.X, b.Y, r.side-2, b.H), w,
			name+" · "+s.in.Say("replicas.offset"), name)
	}
	table, rest := b.CutRight(r.reads, 0)
	if _, table = table.CutLeft(8, 0); r.reads > 0 {
		s.heading(table)
	}
	round, _ := rest.CutRight(r.round, 0)
	view.Whole(s.Kit, round, w.Size(theme.Tiny).At(draw.Middle), s.in.Say("round.title"))
}

// flag is a pennant: watermarks that stand at one place.
type flag struct {
	name string
	strip.Mark
	ink   draw.RGBA
	limit bool // it is one for all replicas, and its staff goes through all logs
}

// watermarks are those of a lane, from left to right.
func (s *scene) watermarks(l *lane) []flag {
	t := s.in.Theme
	hw, leo := s.high(l), s.end(l)
	hw.Pos = min(hw.Pos, leo.Pos) // a log that is cut takes it along
	list := []flag{{"HW", hw, t.Wood, false}, {"LEO", leo, t.Wood, false}}
	if near(hw.Pos, leo.Pos) {
		list = []flag{{"HW · LEO", leo, t.Wood, false}}
	}
	lso := s.ax.Way(l.Before.LastStableOffset(), l.After.LastStableOffset(), s.play.T)
	if l.Now.LastStableOffset() < l.Now.HW && !near(lso.Pos, hw.Pos) {
		list = append([]flag{{"LSO", lso, t.Gone.Edge, false}}, list...)
	} else if len(list) == 1 && s.transactional() {
		list[0].name = "LSO · HW · LEO"
	}
	if l.state == down || l.state == paused {
		for i := range list {
			list[i].ink = t.Mute
		}
	}
	return list
}

// flags draws the pennants over a lane; over the leader's stand those of the limits, too. Behind
// the high watermark nothing can be read, so its staff goes through the log.
func (s *scene) flags(l *lane, b, box draw.Box) {
	list := s.watermarks(l)
	if report, ok := s.reportFlag(l); ok {
		list = []flag{report}
	} else if b.H > 0 {
		s.play.ExplainWatermarks(&l.Log)
		if s.transactional() {
			s.in.Explain(view.SymbolLSO)
		}
	}
	parted := len(list) > 1
	if l.state == leads {
		list = append(s.limits(), list...)
		slices.SortStableFunc(list, func(a, b flag) int { return cmp.Compare(a.Pos, b.Pos) })
	}
	from := b.X - 6
	for i, f := range list {
		x := s.ax.X + f.Pos*s.ax.Pitch
		last := i == len(list)-1
		if !f.limit && parted {
			s.At(draw.Fx, func() {
				s.Line(draw.Edge(f.ink, 2).MayCross(), draw.P(x, box.Y-2),
					draw.P(x, box.Bottom()+2))
			})
		}
		to := b.Right()
		if !last {
			to = s.ax.X + list[i+1].Pos*s.ax.Pitch
		}
		from = view.Pennant(s.Kit, f.name, f.Off, f.ink, x, from, draw.B(b.X, b.Y, to-b.X, b.H),
			s.room.text, last)
	}
}

func near(a, b float32) bool { return a-b < 0.05 && b-a < 0.05 }

// epochs draws the entries of a replica's leader epoch cache under its log: from which offset on
// which leader has written.
func (s *scene) epochs(l *lane, b draw.Box) {
	if b.H < 15 {
		return
	}
	t := s.in.Theme
	entries := l.Now.Epochs.Entries
	end := s.end(l).Pos
	for i, e := range entries {
		x0, x1 := s.ax.At(e.StartOffset), end
		if i+1 < len(entries) {
			x1 = min(s.ax.At(entries[i+1].StartOffset), end)
		}
		bar := draw.B(s.ax.X+x0*s.ax.Pitch+1, b.Y+2, (x1-x0)*s.ax.Pitch-2, b.H-3)
		if bar.W < 6 { // elected and nothing written yet
			bar.W = 6
		}
		pair := theme.Pair{Fill: t.Panel, Edge: t.Mute}
		if i%2 == 1 {
			pair = t.State
		}
		s.At(draw.Boxes, func() { s.Rect(bar, pair.Style(1, 4)) })
		w := t.Words(min(s.room.text, max(bar.H-2, theme.Tiny))).In(pair.Edge).At(draw.Middle)
		for _, text := range []string{s.in.Say("replicas.epoch", "n", int(e.Epoch)),
			s.in.Say("mirror.epoch", "n", int(e.Epoch))} {
			if w.Width(text) <= bar.W-4 {
				s.At(draw.Labels, func() { s.TextIn(bar, text, w) })
				break
			}
		}
	}
}

// standing is what a replica is just now, in words.
func (s *scene) standing(l *lane) (string, theme.Pair) {
	t := s.in.Theme
	switch l.state {
	case leads:
		return s.in.Say("replicas.leader"), t.Live
	case down:
		return s.in.Say("stage.down"), t.Gone
	case paused:
		if l.inISR && s.room.side != sideLeast {
			return s.in.Say("replicas.paused-in-sync"), t.Wait
		}
		return s.in.Say("replicas.paused"), t.Wait
	case behind:
		return s.in.Say("replicas.out"), t.Wait
	}
	return s.in.Say("replicas.in-sync"), theme.Pair{Fill: t.Card, Edge: t.Live.Edge}
}

// nameBeside writes who a lane is and what it is, at its left.
func (s *scene) nameBeside(l *lane, b draw.Box) {
	t := s.in.Theme
	name := s.in.Say("stage.broker", "n", int(l.Node.Local()))
	text, pair := s.standing(l)
	w := view.Fitting(name, b.W, t.Words(min(s.room.text+3, b.H/3)).Bold())
	small := view.Fitting(text, b.W-14, t.Words(s.room.text).Bold().In(pair.Edge))
	if b.H >= 130 {
		b = b.Shift(0, s.room.flags)
	}
	row, tag := w.Px+11, small.Px+9
	if row+tag > b.H || s.forgot >= 0 && row+tag+18 > b.H { // a lane of short lines
		w, small = w.Size(theme.Small), small.Size(theme.Tiny)
		row, tag = 15, 15
	}
	_, under := b.CutTop(row+tag+2, 0)
	low := s.forgot >= 0 && under.H < theme.Tiny+2 // the frame of a log tells what its broker is
	if low {
		_, under = b.CutTop(row, 0)
	}
	s.At(draw.Labels, func() {
		s.TextIn(draw.B(b.X, b.Y, b.W, row-1), name, w)
		if !low && row+tag <= b.H+1 && small.Width(text)+12 <= b.W {
			s.Tag(b.X, b.Y+row, tag, text, pair, small)
		}
	})
	if s.forgot >= 0 {
		under.H = min(under.H, 20)
		s.memory(l, under)
	}
	s.who(l, draw.B(b.X, b.Y, b.W, row+tag+2), name+" · "+text)
}

// nameAbove writes the same over a lane.
func (s *scene) nameAbove(l *lane, b draw.Box) {
	t := s.in.Theme
	text, pair := s.standing(l)
	name := s.in.Say("stage.broker", "n", int(l.Node.Local()))
	s.At(draw.Labels, func() {
		x := s.TextIn(draw.B(b.X, b.Y, b.W/2, b.H), name, t.Words(theme.Lead).Bold())
		x += 8 + s.Tag(b.X+x+8, b.Y+1, b.H-3, text, pair, t.Words(theme.Small).Bold().In(pair.Edge))
		if s.forgot >= 0 {
			s.memory(l, draw.B(b.X+x+8, b.Y, b.W-x-8, b.H))
		}
	})
	s.who(l, b.Pad(0, min(0, (b.H-24)/2)), name+" · "+text)
}

// who lets a broker be selected by its name.
func (s *scene) who(l *lane, b draw.Box, say string) {
	s.Hit(draw.Hit{Box: b, Line: "select " + l.Node.String(), Say: say})
	if q := &s.in.Select; q.Kind == view.SelectBroker && q.Node == l.Node {
		s.At(draw.Fx, func() {
			s.Rect(b.Pad(-4, -1), draw.Edge(s.in.Theme.Focus, 2).Round(8).MayCross())
		})
	}
}
