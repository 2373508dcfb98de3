package forecast

import (
	"cmp"
	"math"
)

// voidsGuarantee names a setting that is not modelled and decides a whole answer, or is "".
// A setting that only rolls segments sooner breaks no guarantee.
func (t Topic) voidsGuarantee(kind Kind) string {
	g := t.guarantee(kind)
	var stopsCleaner string
	if t.compacts() && (g.most != endless || g.rule == "value-lag") {
		// An index that fills up during a pass makes the partition uncleanable.
		stopsCleaner = t.smallIndex(smallestBatch)
	}
	switch {
	case kind == RecordAge:
		return t.firstGiven(RemoteStorage)
	case kind == PartitionSize:
		return cmp.Or(t.firstGiven(RemoteStorage, InternalSegment, Preallocate), stopsCleaner)
	case kind == ValueGone && g.rule == "value-lag":
		return cmp.Or(stopsCleaner, t.smallOffsetMap())
	case kind == ValueGone:
		return stopsCleaner
	}
	return ""
}

// Deciding names the configs from which the guarantees follow.
func (t Topic) Deciding() (names []string) {
	for _, f := range fields {
		isMinor := f.Rare && f.Name != CleanerEnable && f.Name != RemoteStorage ||
			f.Name == FileDeleteDelay
		isLag := f.Name == MinLag || f.Name == MaxLag // they can conflict under any policy
		if isLag || f.Matters(t.Policy()) && !f.Workload && !isMinor {
			names = append(names, f.Name)
		}
	}
	return names
}

// voidsTypical names a setting that is not modelled and decides the typical ranges, or is "".
func (t Topic) voidsTypical() string {
	if t.limit(SegmentJitter) > t.rollTime()/100 {
		return SegmentJitter
	}
	return cmp.Or(t.firstGiven(InternalSegment), t.smallIndex(t.Value(RecordSize)),
		t.smallOffsetMap())
}

// smallestBatch is the size of a batch's header.
const smallestBatch = 61

// smallIndex names a setting with which an index is full before its segment, or is "". With the
// defaults, an index suffices for the largest segment.
func (t Topic) smallIndex(batchBytes int64) string {
	const timeIndexEntry = 12 // bytes; the last slot is reserved
	entries := t.Value(IndexBytes)/timeIndexEntry - 1
	if entries*max(t.Value(IndexInterval), batchBytes) >= t.Value(SegmentBytes) {
		return ""
	}
	return t.firstGiven(IndexBytes, IndexInterval)
}

// smallOffsetMap names a setting that leaves the cleaner's map too small for the keys, or is "".
func (t Topic) smallOffsetMap() string {
	const slotBytes, loadPercent = 24, 90
	bytes := min(t.Value(CleanerBuffer)/max(t.Value(CleanerThreads), 1), math.MaxInt32)
	keys := t.Value(LiveData) / t.Value(RecordSize)
	if !t.compacts() || keys <= bytes/slotBytes*loadPercent/100 {
		return ""
	}
	return t.firstGiven(CleanerBuffer, CleanerThreads)
}

func (t Topic) firstGiven(names ...string) string {
	for _, name := range names {
		if t.Has(name) {
			return name
		}
	}
	return ""
}
