package audit

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// unseen is offsets of a partition at which a consumer gets no record. Once they are deleted, the
// log no longer says so. Clones share the immutable list.
type unseen struct {
	interval
	// aborted is set for the batches of an aborted transaction, which only read_committed hides.
	aborted bool
	// marker is the offset of the control batch that they belong to, or 0 if they were compacted.
	marker   int64
	previous *unseen
}

// NoteMarkers is for the batches that a leader has committed, if Served is not told of them.
func (a *Audit) NoteMarkers(cluster int, tp api.TP, l *log.Log, from, to int64) {
	a.history(cluster, tp).noteMarkers(l, from, to)
}

// noteMarkers remembers the control batches that have been committed, and what they have aborted.
// They replace whatever an earlier leader had from there on.
func (h *history) noteMarkers(l *log.Log, from, to int64) {
	for h.markers != nil && h.markers.marker >= from {
		h.markers = h.markers.previous
	}
	for b := range batchesIn(l, from, to) {
		if !b.Control() {
			continue
		}
		marker := b.BaseOffset
		h.markers = &unseen{interval: offsetsOf(b), marker: marker, previous: h.markers}
		for _, t := range l.CollectAborted(0, marker, marker+1) {
			if t.LastOffset == marker {
				h.noteAborted(l, t)
			}
		}
	}
}

func (h *history) noteAborted(l *log.Log, t log.AbortedTxn) {
	for b := range batchesIn(l, t.FirstOffset, t.LastOffset) {
		if b.Transactional() && b.ProducerID == t.ProducerID {
			h.markers = &unseen{interval: offsetsOf(b), aborted: true, marker: t.LastOffset,
				previous: h.markers}
		}
	}
}

func offsetsOf(b *record.Batch) interval { return interval{b.BaseOffset, b.LastOffset() + 1} }

func (h *history) noteCompacted(offset int64) {
	next := unseen{interval: interval{offset, offset + 1}, previous: h.compacted}
	if last := h.compacted; last != nil && last.to == offset {
		next.from, next.previous = last.from, last.previous
	}
	h.compacted = &next
}

// withRecords leaves out of some deleted offsets those at which a group would have got nothing.
func (a *Audit) withRecords(cluster int, tp api.TP, gaps []interval,
	readCommitted bool) (rest []interval) {
	if len(gaps) == 0 {
		return nil
	}
	var without []interval
	h := a.pastOf(cluster, tp)
	for _, u := range []*unseen{h.markers, h.compacted} {
		for ; u != nil; u = u.previous {
			if u.to > gaps[0].from && (readCommitted || !u.aborted) {
				without = append(without, u.interval)
			}
		}
	}
	empty := union(without)
	for _, gap := range gaps {
		rest = append(rest, empty.gaps(gap.from, gap.to)...)
	}
	return rest
}
