package replicas

import (
	"slices"

	"highwater/viz/view"
)

// misses tells that a replica lacks a tombstone or a marker for good, and is the worse for it: its
// fetch has passed that offset. A replica that never held what the record was to end, such as a new
// one, misses nothing.
func (s *scene) misses(l *lane, o int64, was *view.Copy) bool {
	if was == nil || was.Kind == view.KindValue || o >= l.Now.EndOffset ||
		l.Has.At(o) != nil && l.Has.At(o).Kind == was.Kind {
		return false
	}
	step := s.in.Told()
	if s.copies.MissOf(l.Node, s.topic, s.part, o, step) != nil {
		return len(l.stale) > 0 || l.awaits(&was.Record)
	}
	return l.Has.At(o) == nil && l.awaits(&was.Record) &&
		!s.copies.Had(l.Node, s.topic, s.part, &was.Record, step)
}

// awaits reports whether a lane holds what a tombstone or a marker was to end: the latest value of
// its key, or a record of its transaction.
func (l *lane) awaits(end *view.Record) bool {
	return slices.ContainsFunc(l.Has, func(r *view.Record) bool {
		if r.Offset >= end.Offset || r.Kind != view.KindValue {
			return false
		}
		if end.Kind == view.KindTombstone {
			return !r.NoKey && r.Key == end.Key && l.newest(r)
		}
		return r.Txn && r.Pid == end.Pid
	})
}

// clash tells that two replicas hold different records at one offset: their histories part there.
func (s *scene) clash(o int64) bool {
	var first *view.Record
	for i := range s.lanes {
		r := s.lanes[i].Has.At(o)
		if r == nil || r.Kind == view.KindEmpty {
			continue
		}
		if l := &s.lanes[i]; l.Had.At(o) == nil && s.play.Comes(&l.Log, o) < 1 {
			continue // it is still on its way
		}
		if first != nil && (first.Key != r.Key || first.Value != r.Value || first.Kind != r.Kind) {
			return true
		}
		first = r
	}
	return false
}

// undead tells that a replica still gives out what has been put an end to: the tombstone or marker
// that did so cannot reach it any more.
func (s *scene) undead(l *lane, r *view.Record) bool {
	for i := range s.copies.Misses {
		m := &s.copies.Misses[i]
		if m.Step > s.in.Told() || m.Node != l.Node || m.Topic != s.topic || m.Part != s.part ||
			r.Offset >= m.Offset || r.Kind != view.KindValue {
			continue
		}
		switch {
		case m.Kind == view.KindTombstone && m.Key == r.Key && !r.NoKey && l.newest(r),
			m.Kind == view.KindAbort && r.Txn && r.Pid == m.Pid && !l.Aborted(r),
			m.Kind == view.KindCommit && r.Txn && r.Pid == m.Pid &&
				(l.Undecided(r) || l.Aborted(r)):
			return true
		}
	}
	return false
}

// unfolded returns the offsets that explain why replicas disagree: what a replica has missed,
// the records that this left behind, and the values that replaced them. At a stop about
// tombstones it adds theirs, even if they have been removed.
func (s *scene) unfolded() map[int64]bool {
	offsets := map[int64]bool{}
	for i := range s.copies.Misses {
		if m := &s.copies.Misses[i]; m.Step <= s.in.Step.N && m.Topic == s.topic &&
			m.Part == s.part {
			offsets[m.Offset] = true
		}
	}
	for i := range s.lanes {
		for _, r := range s.lanes[i].stale {
			offsets[r.Offset] = true
			if row, ok := s.lanes[i].dirty.Rows[r.Key]; ok {
				offsets[row.Offset] = true
			}
		}
	}
	if s.in.Cue.Parts.ShowsHere(partTombstones) {
		for i := range s.copies.Held {
			if c := &s.copies.Held[i]; c.Kind == view.KindTombstone && c.Topic == s.topic &&
				c.Part == s.part {
				offsets[c.Offset] = true
			}
		}
	}
	return offsets
}

// newest tells that a lane has no later record of a record's key.
func (l *lane) newest(r *view.Record) bool {
	for i := len(l.Has) - 1; i >= 0 && l.Has[i].Offset > r.Offset; i-- {
		if l.Has[i].Key == r.Key && !l.Has[i].NoKey {
			return false
		}
	}
	return true
}
