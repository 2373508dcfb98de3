package logfiles

import (
	"cmp"
	"maps"
	"slices"

	"highwater/core/log"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

const (
	cellsMost = 24 // the records that may get a cell, unless the stop keeps more
	keptMost  = 64
)

// Wanted lists the records of the subject that may get a cell, also removed ones. Those that are
// pointed at lose it last, then those that the stop names, those that it keeps, and the newest.
func (s *Log) Wanted() (list []stage.Worded) {
	keep, pointedAt := s.kept(), s.pointedAt()
	isEarlier := map[int64]bool{} // removed before the scene
	for _, r := range s.ReplacedIn(0, s.In.Cue.Scene.From) {
		isEarlier[r.Offset] = !keep.Has(r.Offset)
	}
	records, counts := s.history().records, map[stage.Weight]int{}
	for _, offset := range slices.Backward(slices.Sorted(maps.Keys(records))) {
		r, weight := records[offset], stage.CutRecent
		switch {
		case offset >= s.After.EndOffset || !s.Follows(r) || isEarlier[offset]:
			continue
		case slices.Contains(pointedAt, offset):
			weight = stage.CutFocus
		case s.Stresses(r):
			weight = stage.CutNamed
		case keep.Has(offset):
			weight = stage.CutMark
		}
		counts[weight]++
		if counts[weight] <= cellsMost || weight == stage.CutMark {
			sign, _ := logview.Sign(s.In.Theme, logview.Kind(r.Kind))
			list = append(list, stage.Worded{Offset: offset, Key: r.Key, Value: s.ValueOf(r),
				Signs: []string{sign}, Weight: weight})
		}
	}
	return list
}

// kept is the offsets that the stop keeps in view.
func (s *Log) kept() view.Offsets {
	keep := s.In.Cue.Keep
	keep.To = min(keep.To, keep.From+keptMost)
	return keep
}

// pointedAt lists the offsets of the selected record and of the one in focus.
func (s *Log) pointedAt() (offsets []int64) {
	for _, q := range []view.Selection{s.In.Select, s.In.Cue.Focus} {
		if q.Kind == view.SelectRecord {
			offsets = append(offsets, q.ID)
		}
	}
	return offsets
}

// history is what this replica holds at any time in the run, by offset.
type history struct {
	records  map[int64]*view.Record
	versions map[int64]int
	updates  bool // some key has a second value
}

func (s *Log) history() *history {
	if s.past != nil {
		return s.past
	}
	s.past = &history{records: map[int64]*view.Record{}, versions: map[int64]int{}}
	counts := map[string]int{}
	for i := 0; s.In.Copies != nil && i < len(s.In.Copies.Held); i++ {
		c := &s.In.Copies.Held[i]
		if c.Node != s.Node || c.Topic != s.Topic || c.Part != s.Part {
			continue
		}
		s.past.records[c.Offset] = &c.Record
		if !c.NoKey && c.Kind == view.KindValue {
			counts[c.Key]++
			s.past.versions[c.Offset] = counts[c.Key]
			s.past.updates = s.past.updates || counts[c.Key] > 1
		}
	}
	if len(s.past.records) == 0 { // the run is live, or too long to be remembered
		start, end := s.Ends()
		s.recall(start)
		s.recall(end)
	}
	return s.past
}

// Original is the record that was written at an offset, or nil if that is not known.
func (s *Log) Original(offset int64) *view.Record { return s.history().records[offset] }

// recall adds to the history the records of a log that may get a cell: the newest ones of the
// subject, and those that the stop keeps or points at. It reads no more of the log than that takes.
func (s *Log) recall(l *log.Log) {
	found := 0
	add := func(r *view.Record) {
		s.past.records[r.Offset] = r
		if s.Follows(r) {
			found++
		}
	}
	keep := s.kept()
	for i := len(l.Segments) - 1; i >= 0; i-- {
		seg := &l.Segments[i]
		for j := len(seg.Batches) - 1; j >= 0 && found < cellsMost; j-- {
			s.In.Cache.Each(seg, seg.Batches[j].BaseOffset, seg.Batches[j].NextOffset(), add)
		}
	}
	for i := range l.Segments {
		s.In.Cache.Each(&l.Segments[i], keep.From, keep.To, add)
		for _, offset := range s.pointedAt() {
			s.In.Cache.Each(&l.Segments[i], offset, offset+1, add)
		}
	}
}

// Held returns how many records column i has at this moment, and the first of them.
func (s *Log) Held(columns []stage.Column, i int) (count int, first *view.Record) {
	c, l := columns[i], s.Now()
	switch {
	case c.From >= s.Before.EndOffset,
		s.Sweep == nil && s.Before.LogStart == s.After.LogStart && c.To > s.Before.EndOffset,
		s.Sweep != nil && s.SweptPast(columns, i):
		l = s.After
	case s.Sweep != nil:
		l = s.Before
	}
	if !c.Single() {
		c.To = min(c.To, s.UpTo)
	}
	c.From = max(c.From, l.LogStart)
	count, first = s.HeldIn(l.Segments, c)
	if l != s.After && first != nil { // the step's writes come before its pass
		count += int(max(min(c.To, s.UpTo)-l.EndOffset, 0))
	}
	return count, first
}

// HeldIn is Held for some files.
func (s *Log) HeldIn(segments []log.Segment, c stage.Column) (count int, first *view.Record) {
	for j := range segments {
		seg := &segments[j]
		for k := view.BatchAt(seg, c.From); k < len(seg.Batches); k++ {
			batch := &seg.Batches[k]
			if batch.BaseOffset >= c.To {
				break
			} else if first != nil && batch.LastOffset() < c.To {
				count += int(batch.Count)
				continue
			}
			records := s.In.Cache.Batch(batch).Records
			for n := range records {
				if r := &records[n]; c.From <= r.Offset && r.Offset < c.To {
					count, first = count+1, cmp.Or(first, r)
				}
			}
		}
	}
	return count, first
}
