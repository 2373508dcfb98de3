package wire

import (
	"math"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/strip"
	"highwater/viz/view"
)

// look lays out the offsets of all partitions, and finds what is wrong in their logs.
func (s *scene) look() {
	s.axes = map[partID]*strip.Axis{}
	for _, id := range s.parts {
		s.axes[id] = s.axis(id)
	}
	s.findRepeats()
}

// findRepeats compares the leaders' logs with what was sent.
func (s *scene) findRepeats() {
	s.marks = map[partID]map[int64]cellState{}
	for _, id := range s.parts {
		s.marks[id] = map[int64]cellState{}
		read := readIn(s.in, id)
		for i, c := range compareOrder(sentIn(s.in, id), recordsOnly(read)).cells {
			s.marks[id][read[i].Offset] = c.state
		}
	}
}

// axis lays a partition out for its longest log. The cells change their width as the step plays.
func (s *scene) axis(id partID) *strip.Axis {
	box := s.hosts[0].box
	x, width := box.X+s.side(), box.W-s.side()-10-s.tailWidth()
	at := func(w *world.World) *strip.Axis {
		var end int64
		for r := range cluster.Assigned(w, id.topic, id.part) {
			end = max(end, r.Log.EndOffset)
		}
		return logrow.RunAxis(s.in, id.topic, id.part, end, s.finalEnd(id), x, width)
	}
	axis := at(s.in.After)
	if s.in.Phase < 1 {
		axis.Pitch = draw.Lerp(at(s.in.Before).Pitch, axis.Pitch, s.play.T)
	}
	return axis
}

// finalEnd is where the sends of the whole run bring a log. Batches that are written by hand do not
// count: the size of the cells would give away whether the broker accepts them.
func (s *scene) finalEnd(id partID) (end int64) {
	run := s.in.Overview.Deliveries
	for i := range run.Sends {
		if x := &run.Sends[i]; (partID{x.Topic, x.Part}) == id && !run.Failed(x, math.MaxInt) {
			end++
		}
	}
	for _, d := range run.Decisions {
		if d.Again == "again" && (partID{d.Event.Topic, d.Event.Part}) == id {
			end++
		}
	}
	return end
}

// logBox is the row of a lane that holds its records.
func (s *scene) logBox(l *lane) draw.Box {
	_, b := l.box.CutBottom(s.readersHeight(l)*l.leads, 0)
	b, _ = b.CutBottom(min(draw.Lerp(s.room.trail, s.room.lead, l.leads), b.H), 0)
	return b
}

// records draws a replica's log, and returns where it ends.
func (s *scene) records(l *lane, state node.Replica) float32 {
	before := cluster.Log(s.in.Before, state.ID, l.topic, l.part)
	after := cluster.Log(s.in.After, state.ID, l.topic, l.part)
	if after == nil {
		return l.box.X
	}
	if before == nil || s.in.Phase >= 1 {
		before = after
	}
	held := s.play.Log(state.ID, l.topic, l.part, before, after)
	row := &logrow.Row{Kit: s.Kit, In: s.in, Play: &s.play, Axis: s.axes[l.partID], Log: &held,
		Box: s.logBox(l), Role: state.Track(), Px: s.room.text, Still: s.in.Reduced}
	if l.leads > 0.5 {
		row.Pale, row.Readers = true, s.readers(l)
		if height := s.room.ruler; height > 0 {
			row.Axis.Ruler(s.Kit, draw.B(row.Box.X, row.Box.Y-height, row.Box.W, height), row.Px)
		}
	} else if leader := s.leaderLane(l.partID); leader != nil {
		row.Fall = s.logBox(leader).Y - row.Box.Y
	}
	row.Draw(logrow.Painter{
		Record: func(r *view.Record, b draw.Box) { s.record(l, row, r, b) },
		Absent: func(c strip.Column, b draw.Box) {
			if c.From < after.EndOffset {
				row.Absent(nil, logview.Removed, b, s.in.Say("replicas.cleaned"))
			}
		},
	})
	_, pointers := l.box.CutTop(row.Box.Bottom()-l.box.Y, 0)
	row.DrawReaders(pointers)
	if len(s.parts) > 1 {
		name, _ := row.Box.CutRight(s.tailWidth()-8, 0)
		s.partName(l, name)
	}
	return row.TrackEnd()
}

// record draws a cell of a log. On the leader, it also marks what the application has sent twice.
func (s *scene) record(l *lane, row *logrow.Row, r *view.Record, b draw.Box) {
	c := row.Cell(r)
	if l.leads > 0.5 && s.marks[l.partID][r.Offset] == cellAgain {
		c.Marks |= logview.Duplicate
	}
	if l.leads <= 0.5 && s.room.trail < 32 { // keys without their values would look like duplicates
		c.Quiet = true
	}
	if s.in.Bare && b.W > 36 && b.W < 50 { // it has no hover, so the margins go to the value
		b = b.Pad(-2.5, 0)
	}
	row.Record(r, c, b, "")
}

// On a stage at least projectorWidth wide, labels are no smaller than projectorText.
const (
	projectorText  = 15
	projectorWidth = 1200
)

// tailWidth is the room for a partition's name at the end of its log.
func (s *scene) tailWidth() float32 {
	const least = 86
	if len(s.parts) < 2 {
		return 0
	}
	return max(least, s.room.text*6.8)
}

func (s *scene) partName(l *lane, b draw.Box) {
	w := s.T.Words(s.room.text).In(s.T.Mute).At(draw.End)
	if l.leads > 0.5 {
		w = w.Bold().In(s.T.Live.Edge)
	}
	view.Whole(s.Kit, b, w, s.in.Say("order.part", "n", int(l.part)))
}

func (s *scene) leaderLane(id partID) *lane {
	for i := range s.hosts {
		for j := range s.hosts[i].lanes {
			if l := &s.hosts[i].lanes[j]; l.partID == id && l.leads > 0.5 {
				return l
			}
		}
	}
	return nil
}
