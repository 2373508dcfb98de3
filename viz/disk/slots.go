package disk

import (
	"math"
	"slices"

	"highwater/core/log"
	"highwater/viz/internal/logview"
	"highwater/viz/view"
)

const (
	cellsLeast, cellsMax = 3, 24 // the records that get a cell, unless the stop keeps more
	keptMax              = 64    // of the records that a stop keeps in view
	segmentsMax          = 12    // more are drawn as bars
	// wholeLogMax is the length up to which the places of deleted records stay in the picture.
	wholeLogMax = 40
)

// cellOffsets lists the offsets of the subject that may get a cell, also those of removed records.
// The first ones are dropped last: those that are pointed at, those that the stop names, those that
// it keeps, and then the newest. stressed counts the first two kinds.
func (s *scene) cellOffsets() (offsets []int64, stressed int) {
	_, end := s.ends()
	var pointed, named, kept, others []int64
	keep, pointedAt := s.kept(), s.pointedAt()
	for offset, r := range s.history().records {
		switch {
		case offset >= max(end.EndOffset, s.after.EndOffset) || !s.follows(r):
		case slices.Contains(pointedAt, offset):
			pointed = append(pointed, offset)
		case s.stressed(r):
			named = append(named, offset)
		case keep.Has(offset):
			kept = append(kept, offset)
		default:
			others = append(others, offset)
		}
	}
	stressing := newest(named, cellsMax)
	offsets = slices.Concat(newest(pointed, cellsMax), stressing, newest(kept, keptMax))
	return append(offsets, newest(others, cellsMax-len(offsets))...), len(pointed) + len(stressing)
}

// newest returns at most some of the highest offsets, in descending order.
func newest(offsets []int64, most int) []int64 {
	slices.Sort(offsets)
	slices.Reverse(offsets)
	return offsets[:max(min(len(offsets), most), 0)]
}

// kept is the offsets that the stop keeps in view.
func (s *scene) kept() view.Offsets {
	keep := s.in.Cue.Keep
	keep.To = min(keep.To, keep.From+keptMax)
	return keep
}

// pointedAt lists the offsets of the selected record and of the one in focus.
func (s *scene) pointedAt() (offsets []int64) {
	for _, q := range []view.Selection{s.in.Select, s.in.Cue.Focus} {
		if q.Kind == view.SelectRecord {
			offsets = append(offsets, q.ID)
		}
	}
	return offsets
}

// slots cuts the log into cells for some offsets, tiles, and piles of more than some tiles. It
// returns nil for too many segments.
func (s *scene) slots(singles []int64, tiles int) []slot {
	start, end := s.ends()
	from, to := min(start.LogStart, s.before.LogStart), max(end.EndOffset, s.after.EndOffset)
	var bases []int64
	for _, l := range []*log.Log{start, end, s.before, s.after} {
		for i := range l.Segments {
			bases = append(bases, l.Segments[i].BaseOffset)
		}
	}
	slices.Sort(bases)
	if bases = slices.Compact(bases); len(bases) > segmentsMax || len(bases) == 0 {
		return nil
	}
	var cuts []int64
	for _, p := range s.pointers(s.in.AtStop()) {
		cuts = append(cuts, p.Offset)
	}
	for _, unread := range s.unread(s.in.AtStop()) {
		cuts = append(cuts, unread.From)
	}
	from = slices.Min(append(cuts, from))
	// Beside a segment of the subject, an earlier deletion would pass for this stop's.
	if to <= wholeLogMax && len(s.subject.Segments) == 0 {
		from = 0
	}
	bases = append(bases, from)
	if slices.Contains(bases, to) {
		to++ // an empty active segment
	}
	fold := logview.Fold{From: from, To: to, Most: math.MaxInt}
	fold.Keep(singles...)
	fold.Cut(append(cuts, bases...)...)
	fold.Spread(tiles)
	var slots []slot
	for _, offsets := range logview.Columns[view.Offsets](&fold) {
		slots = append(slots, slot{Offsets: offsets, first: slices.Contains(bases, offsets.From),
			followed: offsets.To == offsets.From+1 && slices.Contains(singles, offsets.From)})
	}
	return append(slots, stagedSlots(slots, start, end, s.before, s.after)...)
}

// stagedSlots repeats the slots that a file left by an interrupted cleaner pass covers.
func stagedSlots(slots []slot, logs ...*log.Log) (out []slot) {
	i := slices.IndexFunc(logs, func(l *log.Log) bool { return len(l.Staged) > 0 })
	for j := 0; i >= 0 && j < len(logs[i].Staged); j++ {
		seg, count := &logs[i].Staged[j], len(out)
		for _, x := range slots {
			if x.To > seg.BaseOffset && x.From < max(view.SegEnd(seg), seg.BaseOffset+1) {
				x.staged, x.first = true, len(out) == count
				out = append(out, x)
			}
		}
	}
	return out
}

// history is what this replica holds at any time in the run, by offset.
type history struct {
	records  map[int64]*view.Record
	versions map[int64]int
	updates  bool // some key has a second value
}

func (s *scene) history() *history {
	if s.past != nil {
		return s.past
	}
	s.past = &history{records: map[int64]*view.Record{}, versions: map[int64]int{}}
	counts := map[string]int{}
	for i := 0; s.in.Copies != nil && i < len(s.in.Copies.Held); i++ {
		c := &s.in.Copies.Held[i]
		if c.Node != s.node || c.Topic != s.topic || c.Part != s.part {
			continue
		}
		if s.past.records[c.Offset] = &c.Record; !c.NoKey && c.Kind == view.KindValue {
			counts[c.Key]++
			s.past.versions[c.Offset] = counts[c.Key]
			s.past.updates = s.past.updates || counts[c.Key] > 1
		}
	}
	if len(s.past.records) == 0 { // the run is live, or too long to be remembered
		start, end := s.ends()
		s.recall(start)
		s.recall(end)
	}
	return s.past
}

// original is the record that was written at an offset, or nil if that is not known.
func (s *scene) original(offset int64) *view.Record { return s.history().records[offset] }

// recall adds to the history the records of a log that may get a cell: the newest ones of the
// subject, and those that the stop keeps or points at. It reads no more of the log than that takes.
func (s *scene) recall(l *log.Log) {
	found := 0
	add := func(r *view.Record) {
		if s.past.records[r.Offset] = r; s.follows(r) {
			found++
		}
	}
	keep := s.kept()
	for i := len(l.Segments) - 1; i >= 0; i-- {
		seg := &l.Segments[i]
		for j := len(seg.Batches) - 1; j >= 0 && found < cellsMax; j-- {
			s.in.Cache.Each(seg, seg.Batches[j].BaseOffset, seg.Batches[j].NextOffset(), add)
		}
	}
	for i := range l.Segments {
		s.in.Cache.Each(&l.Segments[i], keep.From, keep.To, add)
		for _, offset := range s.pointedAt() {
			s.in.Cache.Each(&l.Segments[i], offset, offset+1, add)
		}
	}
}
