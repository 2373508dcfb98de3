package compare

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"strings"

	"highwater/core/log"
	"highwater/ops/inspect"
)

// txnIndexEntry is the size of an entry of a .txnindex.
const txnIndexEntry = 34

// indexedSegment says whether a segment's .txnindex, present or not, is what its broker serves.
type indexedSegment struct {
	base    int64
	indexed bool
}

// indexedSegments finds the segments whose .txnindex counts, and returns those files.
//
// A broker rebuilds a missing .txnindex only when it recovers the segment: after a crash, or if the
// .index is missing too (LogSegment.sanityCheck). So a segment with neither file, as in a copy of
// the .log files alone, is judged by its markers.
func indexedSegments(files []inspect.File) (list []indexedSegment, indexes []inspect.File) {
	byName := map[string]*inspect.File{}
	for i := range files {
		byName[files[i].Name] = &files[i]
	}
	for _, f := range inspect.Logs(files) {
		stem := strings.TrimSuffix(f.Name, ".log")
		s := indexedSegment{inspect.BaseOffset(f.Name), byName[stem+".index"] != nil}
		if index := byName[stem+".txnindex"]; index != nil {
			s.indexed = whole(index)
			if s.indexed {
				indexes = append(indexes, *index)
			}
		}
		list = append(list, s)
	}
	return list, indexes
}

// whole reports whether all entries of a .txnindex can be read.
func whole(index *inspect.File) bool {
	if index.Data == nil || index.Denied {
		return false
	}
	entries := int64(0)
	inspect.Aborted([]inspect.File{*index}, func(log.AbortedTxn) { entries++ })
	return entries == index.Size/txnIndexEntry
}

// readIndexes makes the transaction indexes decide what is aborted, as they do for consumers, who
// filter by the broker's list of aborted transactions and not by the markers.
func (s *side) readIndexes(files []inspect.File) {
	segments, indexes := indexedSegments(files)
	indexed := func(marker int64) bool {
		i := sort.Search(len(segments), func(i int) bool { return segments[i].base > marker })
		return i > 0 && segments[i-1].indexed && marker < s.End
	}
	served, producers := spans{}, slices.Clone(s.txns.producers)
	inspect.Aborted(indexes, func(t log.AbortedTxn) {
		if !indexed(t.LastOffset) {
			return
		}
		if served[t.ProducerID] == nil && s.txns.aborted[t.ProducerID] == nil {
			producers = append(producers, t.ProducerID)
		}
		served[t.ProducerID] = append(served[t.ProducerID], span{t.FirstOffset, t.LastOffset})
	})
	for _, producer := range producers {
		list := served[producer]
		for _, x := range s.txns.aborted[producer] {
			if !indexed(x.last) {
				list, s.MarkersOnly = append(list, x), s.MarkersOnly || x.last < s.End
			}
		}
		// Wrong entries may be out of order, or overlap.
		slices.SortFunc(list, func(a, b span) int { return cmp.Compare(a.last, b.last) })
		first := int64(math.MaxInt64)
		for i := len(list) - 1; i >= 0; i-- {
			first = min(first, list[i].first)
			list[i].first = first
		}
		if !slices.Equal(list, s.txns.aborted[producer]) {
			s.txns.served[producer] = list
		}
	}
}
