package disk

import (
	"math"
	"slices"

	"highwater/core/log"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

const (
	cellsLeast, cellsMax = 3, 24 // the records that get a cell, unless the stop keeps more
	keptMax              = 64    // of the records that a stop keeps in view
	segmentsMax          = 12    // more are drawn as bars
)

// cellOffsets lists the offsets of a scene's subject that may get a cell, also those of removed
// records. The first ones are dropped last: those that are pointed at, those that a stop names,
// those that it keeps, and then the newest. stressed counts the first two kinds.
func cellOffsets(stops []*shot) (offsets []int64, stressed int) {
	var pointed, named, kept, others []int64
	for _, s := range stops {
		keep, pointedAt := s.kept(), s.pointedAt()
		earlier := map[int64]bool{} // removed before the scene
		for _, r := range s.replacedIn(0, s.in.Cue.Scene.From) {
			earlier[r.Offset] = !keep.Has(r.Offset)
		}
		for offset, r := range s.history().records {
			switch {
			case offset >= s.after.EndOffset || !s.follows(r) || earlier[offset]:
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
	}
	offsets = withNewest(withNewest(nil, pointed, cellsMax), named, cellsMax)
	stressed = len(offsets)
	offsets = withNewest(offsets, kept, keptMax)
	return withNewest(offsets, others, cellsMax-len(offsets)), stressed
}

// withNewest adds to a list at most some of the highest offsets that it lacks, in descending order.
func withNewest(list, offsets []int64, most int) []int64 {
	slices.Sort(offsets)
	for _, offset := range slices.Backward(offsets) {
		if most > 0 && !slices.Contains(list, offset) {
			list = append(list, offset)
			most--
		}
	}
	return list
}

// kept is the offsets that the stop keeps in view.
func (s *shot) kept() view.Offsets {
	keep := s.in.Cue.Keep
	keep.To = min(keep.To, keep.From+keptMax)
	return keep
}

// pointedAt lists the offsets of the selected record and of the one in focus.
func (s *shot) pointedAt() (offsets []int64) {
	for _, q := range []view.Selection{s.in.Select, s.in.Cue.Focus} {
		if q.Kind == view.SelectRecord {
			offsets = append(offsets, q.ID)
		}
	}
	return offsets
}

// outline is the offsets that a log has in a scene, and where a column must begin.
type outline struct {
	view.Offsets
	logs        []*log.Log
	bases, cuts []int64
}

// outlineOf reports false without stops, and for too many segments.
func outlineOf(stops []*shot) (o outline, fits bool) {
	o.logs = logsOf(stops)
	for _, l := range o.logs {
		o.To = max(o.To, l.EndOffset)
		o.cuts = append(o.cuts, l.LogStart)
		for i := range l.Segments {
			o.bases = append(o.bases, l.Segments[i].BaseOffset)
		}
	}
	slices.Sort(o.bases)
	o.bases = slices.Compact(o.bases)
	if len(o.bases) > segmentsMax || len(o.bases) == 0 {
		return o, false
	}
	for _, s := range stops {
		for _, p := range s.pointers() {
			o.cuts = append(o.cuts, p.Offset)
		}
		for _, unread := range s.unread() {
			if unread.From < s.after.LogStart {
				o.cuts = append(o.cuts, unread.From)
			}
		}
	}
	o.From = slices.Min(o.cuts)
	o.bases = append(o.bases, o.From)
	if slices.Contains(o.bases, o.To) {
		o.To++ // an empty active segment
	}
	return o, true
}

// slots cuts the log into cells for some offsets, tiles, and piles of more than some tiles.
func (o *outline) slots(singles []int64, tiles int) (slots []slot) {
	fold := logview.Fold{From: o.From, To: o.To, Most: math.MaxInt}
	fold.Keep(singles...)
	fold.Cut(slices.Concat(o.cuts, o.bases)...)
	fold.Spread(tiles)
	for _, offsets := range logview.Columns[view.Offsets](&fold) {
		slots = append(slots, slot{Offsets: offsets, first: slices.Contains(o.bases, offsets.From),
			followed: offsets.To == offsets.From+1 && slices.Contains(singles, offsets.From)})
	}
	return append(slots, stagedSlots(slots, o.logs...)...)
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

func (s *shot) history() *history {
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
		s.past.records[c.Offset] = &c.Record
		if !c.NoKey && c.Kind == view.KindValue {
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
func (s *shot) original(offset int64) *view.Record { return s.history().records[offset] }

// recall adds to the history the records of a log that may get a cell: the newest ones of the
// subject, and those that the stop keeps or points at. It reads no more of the log than that takes.
func (s *shot) recall(l *log.Log) {
	found := 0
	add := func(r *view.Record) {
		s.past.records[r.Offset] = r
		if s.follows(r) {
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
