package layers

import (
	"maps"
	"slices"

	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/view"
)

// misses tells that a replica lacks a tombstone or a marker for good, and is the worse for it: its
// fetch has passed that offset. A replica that never held what the record was to end, such as a new
// one, misses nothing.
func (s *partition) misses(l *lane, o int64, was *view.Copy) bool {
	if was == nil || was.Kind == view.KindValue || o >= l.Now.EndOffset ||
		l.Has.At(o) != nil && l.Has.At(o).Kind == was.Kind {
		return false
	}
	step := s.in.Told()
	if s.copies.MissOf(l.Node, s.topic, s.part, o, step) != nil {
		return len(l.stale) > 0 || s.awaits(l, &was.Record)
	}
	return l.Has.At(o) == nil && !s.copies.Had(l.Node, s.topic, s.part, &was.Record, step) &&
		s.awaits(l, &was.Record)
}

// endingIn is the key under which a cache has the core's answer about an ending and a log.
type endingIn struct {
	ending world.Ending
	log    *log.Log
}

// awaits reports whether a lane holds what a tombstone or a marker was to end.
func (s *partition) awaits(l *lane, was *view.Record) bool {
	type awaited endingIn
	ending, ok := was.Ending()
	return ok && view.Memo(s.in.Cache, awaited{ending: ending, log: l.After},
		func() bool { return ending.Ends(l.After) != nil })
}

// clash tells that two replicas hold different records at one offset: their histories part there.
func (s *partition) clash(o int64) bool {
	var first *log.Log
	for i := range s.lanes {
		r := s.lanes[i].Has.At(o)
		if r == nil || r.Kind == view.KindEmpty {
			continue
		}
		if l := &s.lanes[i]; l.Had.At(o) == nil && s.play.Comes(&l.Log, o) < 1 {
			continue // it is still on its way
		}
		if first != nil && world.Diverge(first, s.lanes[i].After, o) {
			return true
		}
		first = s.lanes[i].After
	}
	return false
}

// staleIn lists the records whose tombstone or marker cannot reach a replica any more.
func (s *partition) staleIn(l *lane) (stale []*view.Record) {
	for i := range s.copies.Misses {
		m := &s.copies.Misses[i]
		if m.Step > s.in.Told() || m.Node != l.Node || m.Topic != s.topic || m.Part != s.part {
			continue
		}
		ending, _ := m.Ending()
		for _, offset := range view.Memo(s.in.Cache, endingIn{ending: ending, log: l.Now},
			func() []int64 { return ending.Stale(l.Now) }) {
			if r := l.Has.At(offset); r != nil {
				stale = append(stale, r)
			}
		}
	}
	return stale
}

// isStale reports whether a record of the lane is among its stale ones.
func (l *lane) isStale(r *view.Record) bool {
	return slices.ContainsFunc(l.stale, func(s *view.Record) bool { return s.Offset == r.Offset })
}

// unfolded returns the offsets that explain why replicas disagree: what a replica has missed,
// the records that this left behind, and the values that replaced them. At a stop about
// tombstones it adds theirs, even if they have been removed.
func (s *partition) unfolded() map[int64]bool {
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
			if row, ok := s.tableOf(s.lanes[i].Now, false).Rows[r.Key]; ok {
				offsets[row.Offset] = true
			}
		}
	}
	if s.in.Cue.Parts.ShowsHere(partTombstones) {
		maps.Copy(offsets, s.tombstones())
	}
	return offsets
}

func (s *partition) tombstones() map[int64]bool {
	offsets := map[int64]bool{}
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; c.Kind == view.KindTombstone && c.Topic == s.topic &&
			c.Part == s.part {
			offsets[c.Offset] = true
		}
	}
	return offsets
}

// namedTombstones are those that a stop asks for, unless they would crowd out its subject.
func (s *partition) namedTombstones() map[int64]bool {
	const tombstonesMost = 6
	if !s.in.Cue.Parts.Wants(partTombstones) {
		return nil
	} else if all := s.tombstones(); len(all) <= tombstonesMost {
		return all
	}
	return nil
}
