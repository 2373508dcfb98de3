package replicas

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// rowOf is a lane's log in a box.
func (s *scene) rowOf(l *lane, b draw.Box) *logrow.Row {
	row := &logrow.Row{Kit: s.Kit, In: s.in, Play: &s.play, Axis: &s.ax, Log: &l.Log, Box: b,
		Px: s.room.text, Fall: s.fall(l), Role: l.status.Track()}
	if l.room.readers > 0 {
		row.Readers = s.readers(l)
	}
	// A follower's HW always trails the leader's, so its records are pale where the leader's are.
	row.Pale = l.state == leads || l.deposed || l.Now.LastStableOffset() < l.Now.HW
	if !s.in.Cue.Shows(view.Watermarks) {
		row.Pale = false
	}
	return row
}

// uncommitted reports whether a follower's record is one that the leader has above its HW.
func (s *scene) uncommitted(l *lane, r *view.Record) bool {
	leader := s.leading()
	return leader != nil && l != leader && r.Kind == view.KindValue && !l.Undecided(r) &&
		r.Offset >= leader.Now.HW && strip.Same(r, leader.Has.At(r.Offset)) &&
		s.in.Cue.Shows(view.Watermarks)
}

// note is the word in a tombstone. A lane does not repeat that of a lane above it.
func (s *scene) note(l *lane, r *view.Record) string {
	own := func(l *lane) string { return cmp.Or(s.fate(l, r), s.in.Say("cell.tombstone")) }
	if r.Kind != view.KindTombstone || !s.first(l, func(above *lane) bool {
		return above.Has.At(r.Offset) != nil && own(above) == own(l)
	}) {
		return ""
	}
	return own(l)
}

// log draws the records of a lane, and the places of those that it lacks.
func (s *scene) log(l *lane, row *logrow.Row) {
	row.Draw(logrow.Painter{
		Record: func(r *view.Record, b draw.Box) { s.record(l, row, r, b) },
		Absent: func(c strip.Column, b draw.Box) { s.absent(l, row, c, b) },
	})
}

// fall is the distance to the row from which a lane fetches; 0 if its records come from a client.
func (s *scene) fall(l *lane) float32 {
	from := s.laneAt(cmp.Or(s.play.Source(&l.Log), s.leader))
	if from < 0 {
		return 0
	}
	return s.lanes[from].logBox().Y - l.logBox().Y
}

// record draws a record with what the other replicas tell about it.
func (s *scene) record(l *lane, row *logrow.Row, r *view.Record, b draw.Box) {
	if s.standsForGap(l, r) {
		s.absent(l, row, strip.Column{From: r.Offset, To: r.Offset + 1}, b)
		row.Target(r, ui.Target(b), "")
		return
	}
	c := row.Cell(r)
	if c.Quiet && !s.undead(l, r) { // a newer record has put it right
		c.Marks &^= logview.Wrong
	}
	if s.uncommitted(l, r) {
		c.Marks |= logview.Unreadable
	}
	for _, twin := range s.group(l) { // they lie under the lane's own target, for notes and rings
		if twin != l {
			s.rowOf(twin, row.Box).Target(r, ui.Target(b), "")
		}
	}
	var tip string
	switch {
	case r.Kind == view.KindEmpty:
		if !s.in.Cue.Question &&
			s.misses(l, r.Offset, s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)) {
			s.in.Explain(view.SymbolStale)
			c.Marks |= logview.Wrong
		}
	case r.Kind != view.KindValue:
		c.Note, tip = s.note(l, r), s.fate(l, r)
	case !s.in.Cue.Question && s.undead(l, r):
		s.in.Explain(view.SymbolStale)
		c.Marks |= logview.Wrong
	}
	row.Record(r, c, b, tip)
	if s.marked && !c.Quiet && l.agreed != nil && r.Txn && r.Kind <= view.KindTombstone {
		s.in.Explain(view.SymbolTransactional)
		s.At(draw.Fx, func() {
			s.Diamond(draw.P(b.Right()-b.W/14, b.Bottom()-b.W/14), 4+b.W/50,
				draw.Fill(s.T.Ink).MayCross())
		})
	}
}

// standsForGap reports whether an empty batch is better drawn as the gap of the record that it had.
// That of a marker stays, since it keeps a producer's epoch, unless the replica missed the marker.
func (s *scene) standsForGap(l *lane, r *view.Record) bool {
	if r.Kind != view.KindEmpty {
		return false
	}
	was := s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)
	return was != nil && (was.Kind <= view.KindTombstone || s.misses(l, r.Offset, was))
}

// absent draws a record that was removed from a lane, or that the lane will never get.
func (s *scene) absent(l *lane, row *logrow.Row, c strip.Column, b draw.Box) {
	var was *view.Record
	copied := s.copies.Last(s.topic, s.part, c.From, s.in.Step.N)
	if copied != nil && c.Single() {
		was = &copied.Record
	}
	switch {
	case was != nil && s.in.Cue.Question && s.misses(l, c.From, copied):
		row.Gap(was, b, "")
	case was != nil && !s.in.Cue.Question && s.misses(l, c.From, copied):
		row.Absent(was, logview.Missed, b, s.in.Say("replicas.missed"))
	case c.From >= l.Now.EndOffset && c.From < l.After.EndOffset: // its fetch is on its way
	case c.From < l.After.EndOffset && was != nil && s.repeatsGap(l, c.From, copied):
		gap := row.Gap
		if s.in.Cue.Details&view.Tombstones != 0 {
			gap = row.Repeat
		}
		gap(was, b, s.in.Say("replicas.cleaned"))
	case c.From < l.After.EndOffset:
		row.Absent(was, logview.Removed, b, s.in.Say("replicas.cleaned"))
	case s.dropped(l, c) != nil:
		row.Absent(s.dropped(l, c), logview.Lost, b, s.in.Say("cell.lost"))
	}
}

// repeatsGap reports whether a lane above has the same gap, and with it the words.
func (s *scene) repeatsGap(l *lane, offset int64, was *view.Copy) bool {
	return !s.first(l, func(above *lane) bool {
		return offset < above.After.EndOffset && above.Has.At(offset) == nil &&
			!s.misses(above, offset, was)
	})
}

// dropped is the record that a lane once held in a column after its present end, or nil.
func (s *scene) dropped(l *lane, c strip.Column) *view.Record {
	if c.From < l.After.EndOffset || !c.Single() || s.in.Cue.Question || l.added {
		return nil
	}
	return logrow.Held(s.in, &l.Log, c.From)
}
