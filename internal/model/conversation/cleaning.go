package conversation

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/core/world"
)

// lightDirty lights the segments that a pass compacts for the first time.
func (t *Turn) lightDirty(r *broker.Replica) {
	for i := 0; r != nil && i+1 < len(r.Log.Segments); i++ {
		base, end := r.Log.Segments[i].BaseOffset, r.Log.Segments[i+1].BaseOffset
		if t.Event.From < end && base < t.Event.To {
			t.light(Segment, t.From, base)
		}
	}
}

// nameMapped names the records to which a small offset map points. It names none beside a
// transaction, whose outcome decides whether its records count.
func (t *Turn) nameMapped(r *broker.Replica) {
	const keysMax = 4
	read := recordsIn(r, t.Event.From, t.Event.To-1)
	var latest []Record
	for _, next := range read {
		if next.ProducerID >= 0 {
			return
		}
		latest = slices.DeleteFunc(latest, func(old Record) bool { return old.Key == next.Key })
		latest = append(latest, next)
	}
	if len(read) == recordsMax || len(latest) > keysMax || int64(len(latest)) != t.Event.A {
		return
	}
	t.Case, t.Others = "named", latest
	for _, record := range latest {
		t.light(RecordAt, t.From, record.Offset)
	}
}

// droppedHeaders finds the emptied markers that a pass has removed, which emits no event.
func droppedHeaders(before, after *world.World, done *Turn) (turns []Turn) {
	if done.Event.Kind != event.CleanDone {
		return nil
	}
	left := emptyMarkers(replicaOf(after, done.From, done.partition()))
	for _, offset := range emptyMarkers(replicaOf(before, done.From, done.partition())) {
		if !slices.Contains(left, offset) && len(turns) < alikeMax {
			t := Turn{Kind: Decision, From: done.From, Event: event.Event{
				Kind: event.RecordRemoved, Why: why.EmptyNotNeeded, Node: done.From,
				Topic: done.Event.Topic, Part: done.Event.Part, From: offset, To: offset}}
			t.call("drop")
			t.light(RecordAt, t.From, offset)
			turns = append(turns, t)
		}
	}
	return turns
}

func emptyMarkers(r *broker.Replica) (offsets []int64) {
	for i := 0; r != nil && i < len(r.Log.Segments); i++ {
		for _, b := range r.Log.Segments[i].Batches {
			if b.Control() && b.Count == 0 {
				offsets = append(offsets, b.BaseOffset)
			}
		}
	}
	return offsets
}

// stressMarkers tells a decision on both limits by the MXRO, and folds one on the MTRO alone.
func (t *Turn) stressMarkers() {
	r := replicaOf(t.After, t.From, t.partition())
	if r == nil || r.Coordinator == nil {
		return
	}
	switch c := r.Coordinator; {
	case t.Event.Why == why.CleanEverywhere:
		t.Case = "markers"
	case t.Event.Why != why.TombstonesHeld:
		return
	case t.Name == "limit-held" && c.HeldTxn == c.Held: // the core tells only the first of the two
		t.Case = why.MarkersHeld.Key()
	default:
		t.rank = housekeeping
		return
	}
	t.Test, t.Lit = nil, nil
	t.compareSettled(r)
}

// compareSettled shows the MXRO as the lowest of the replicas' MXFOs.
func (t *Turn) compareSettled(leader *broker.Replica) {
	offsets := []int64{int64(leader.Coordinator.MXFO)}
	for _, p := range leader.Coordinator.Peers {
		offsets = append(offsets, int64(p.MXFO))
	}
	t.compareLowest("mxro", offsets, int64(leader.Coordinator.MXRO))
}

// foldOvertakenLimit folds the previous rise of a limit, if nothing was seen to happen under it.
func (t *Turn) foldOvertakenLimit(earlier []Turn) {
	for i := len(earlier) - 1; i >= 0 && !earlier[i].Shows(); i-- {
		if e := &earlier[i]; e.Name == t.Name && e.From == t.From &&
			e.partition() == t.partition() {
			e.rank = housekeeping
		} else if e.rank == essential {
			return
		}
	}
}
