package replicas

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
	"highwater/viz/view"
)

// rowOf is a lane's log in a box.
func (s *scene) rowOf(l *lane, b draw.Box) *logrow.Row {
	row := &logrow.Row{Kit: s.Kit, In: s.in, Play: &s.play, Axis: &s.ax, Log: &l.Log, Box: b,
		Px: s.room.text, Fall: s.fall(l), Role: l.status.Track()}
	if l.room.readers > 0 {
		row.Readers = s.readers(l)
	}
	// A follower's HW always trails the leader's, which matters only at a stop about watermarks.
	row.Pale = l.state == leads || l.deposed || s.in.Cue.Wants(view.Watermarks) ||
		l.Now.LastStableOffset() < l.Now.HW
	return row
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
	c := row.Cell(r)
	switch {
	case r.Kind == view.KindEmpty:
		if !s.in.Cue.Question &&
			s.misses(l, r.Offset, s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)) {
			s.in.Explain(view.SymbolStale)
			c.Marks |= logview.Wrong
		}
	case r.Kind != view.KindValue:
		c.Note = s.fate(l, r)
	case !s.in.Cue.Question && s.undead(l, r):
		s.in.Explain(view.SymbolStale)
		c.Marks |= logview.Wrong
	}
	row.Record(r, c, b, c.Note)
	if s.marked && l.agreed != nil && r.Txn && r.Kind <= view.KindTombstone {
		s.in.Explain(view.SymbolTransactional)
		s.At(draw.Fx, func() {
			s.Diamond(draw.P(b.Right()-b.W/14, b.Bottom()-b.W/14), 4+b.W/50,
				draw.Fill(s.T.Ink).MayCross())
		})
	}
}

// absent draws a record that was removed from a lane, or that the lane will never get.
func (s *scene) absent(l *lane, row *logrow.Row, c strip.Column, b draw.Box) {
	var was *view.Record
	copied := s.copies.Last(s.topic, s.part, c.From, s.in.Step.N)
	if copied != nil && c.Single() {
		was = &copied.Record
	}
	switch {
	case was != nil && !s.in.Cue.Question && s.misses(l, c.From, copied):
		row.Absent(was, logview.Missed, b, s.in.Say("replicas.missed"))
	case c.From < l.After.EndOffset:
		row.Absent(was, logview.Removed, b, s.in.Say("replicas.cleaned"))
	case s.dropped(l, c) != nil:
		row.Absent(s.dropped(l, c), logview.Lost, b, s.in.Say("cell.lost"))
	}
}

// dropped is the record that a lane once held in a column after its present end, or nil.
func (s *scene) dropped(l *lane, c strip.Column) *view.Record {
	if c.From < l.After.EndOffset || !c.Single() || s.in.Cue.Question {
		return nil
	}
	return logrow.Held(s.in, &l.Log, c.From)
}
