package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// A running log that is cleaned up has three kinds of columns: a record, a pile of records that
// have no room, and the outline of a removed one. Only removed offsets are ever left out.

// keptColumns chooses up to count columns.
func (s *partition) keptColumns(count int) []stage.Column {
	const searched = 64
	end := s.end
	kept := s.survivors(searched)
	telling, removed := s.tellingOffsets(kept)
	wanted := slices.Concat(telling, kept[:min(len(kept), count)], removed, latest(end, count))
	if len(kept) == searched {
		_, l := longestLog(s.flow.World, s.at, s.tp())
		kept = append(kept, l.LogStart) // the first pile has all earlier ones
	}
	slices.Reverse(kept)
	var singles []int64
	for _, offset := range wanted {
		if i, has := slices.BinarySearch(singles, offset); !has && offset < end {
			singles = slices.Insert(singles, i, offset)
			if len(columnsOf(singles, kept)) > count {
				singles = slices.Delete(singles, i, i+1)
			}
		}
	}
	return columnsOf(singles, kept)
}

// columnsOf gives each single offset a column, and one to the kept ones between two of them. Both
// lists ascend.
func columnsOf(singles, kept []int64) []stage.Column {
	columns := make([]stage.Column, 0, 2*len(singles)+1)
	pile := func(count int) {
		if count > 0 {
			columns = append(columns, stage.Column{From: kept[0], To: kept[count-1] + 1})
		}
	}
	for _, offset := range singles {
		before, isKept := slices.BinarySearch(kept, offset)
		pile(before)
		kept = kept[before:]
		if isKept {
			kept = kept[1:]
		}
		columns = append(columns, stage.Column{From: offset, To: offset + 1})
	}
	pile(len(kept))
	return columns
}

// tellingOffsets lists those that a line may speak of, the most important first, and those that the
// latest passes have removed. kept descends.
func (s *partition) tellingOffsets(kept []int64) (telling, removed []int64) {
	var named, limits []int64
	telling = slices.Concat(kept[:min(len(kept), 1)], s.activeOffsets(kept))
	for i := range s.lanes {
		l := &s.lanes[i]
		harmed, pass := s.harmedIn(l.Node), s.flow.World.Cleanup(l.Node, s.tp()).Pass
		for _, r := range harmed.revived {
			telling = append(telling, r.Offset, r.Related)
		}
		for _, r := range harmed.forgotten {
			telling = append(telling, r.Offset)
		}
		named = append(named, s.newestNamed(l.After, kept)...)
		removed = append(removed, pass.Offsets()...)
		named = append(named, s.removedTombstones(l.Node)...)
		if l.agreed != nil && l.agreed.MTRO > 0 { // its line needs a column's edge
			limits = append(limits, int64(l.agreed.MTRO)-1)
		}
	}
	slices.Reverse(removed)
	return slices.Concat(s.saved, telling, named, limits), removed
}

// removedTombstones lists those of a replica's latest pass. A level's move or a step may bring
// several passes, so there all recent offsets count.
func (s *partition) removedTombstones(id api.NodeID) (offsets []int64) {
	const recent = 32
	cleanup := s.flow.World.Cleanup(id, s.tp())
	searched := cleanup.Pass.Offsets()
	if (s.flow.isLevel() || s.in.InSteps) && cleanup.LongestTombstone > 0 {
		searched = latest(endOffset(s.flow.World, s.at, s.tp()), recent)
	}
	for _, offset := range searched {
		if was, _ := cleanup.Written(offset); was.Tombstone {
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// activeOffsets lists the newest of the active segment, if the picture shows how that fills.
func (s *partition) activeOffsets(kept []int64) []int64 {
	_, l := longestLog(s.flow.World, s.at, s.tp())
	newest := slices.Clone(kept[:min(len(kept), filePlaces)])
	return slices.DeleteFunc(newest, func(offset int64) bool {
		return !s.in.Cue.Parts.Names(partSegments) || offset < l.ActiveSegment().BaseOffset
	})
}

// newestNamed finds, in a log, the newest record of each key that the stop singles out.
func (s *partition) newestNamed(l *log.Log, kept []int64) (offsets []int64) {
	if s.in.Cue.Spotlight == nil {
		return nil
	}
	named := *s.in.Cue.Spotlight
	named.All = false
	cue := view.Cue{Subject: &named}
	var keys []string
	for _, offset := range kept {
		r := logrow.RecordAt(s.in, l, offset)
		if r != nil && !slices.Contains(keys, r.Key) && cue.About(s.topic, s.part, r) {
			keys = append(keys, r.Key)
			offsets = append(offsets, offset)
		}
	}
	return offsets
}

// survivors lists, backwards, the newest offsets that some replica of a compacted partition still
// has, so that an old key stays in view.
func (s *partition) survivors(count int) (offsets []int64) {
	for n := range s.lanes {
		l, limit := s.lanes[n].After, len(offsets)+count
		for i := 0; i < len(l.Segments) && len(offsets) < limit; i++ {
			batches := l.Segments[len(l.Segments)-1-i].Batches
			for j := len(batches) - 1; j >= 0 && len(offsets) < limit; j-- {
				records := s.in.Cache.Batch(&batches[j]).Records
				for _, record := range records[max(len(records)-count, 0):] {
					offsets = append(offsets, record.Offset)
				}
			}
		}
	}
	slices.Sort(offsets)
	slices.Reverse(offsets)
	offsets = slices.Compact(offsets)
	return offsets[:min(len(offsets), count)]
}
