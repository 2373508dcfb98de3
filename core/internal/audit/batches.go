package audit

import (
	"iter"
	"slices"

	"highwater/core/log"
	"highwater/core/record"
)

// batchesIn returns a log's local batches that overlap the offsets from one up to another.
func batchesIn(l *log.Log, from, to int64) iter.Seq[*record.Batch] {
	return func(yield func(*record.Batch) bool) {
		for i := max(l.SegmentIndex(from), 0); i < len(l.Segments) && from < to; i++ {
			s := &l.Segments[i]
			for j := s.Find(from); j < len(s.Batches); j++ {
				if s.Batches[j].BaseOffset >= to || !yield(&s.Batches[j]) {
					return
				}
			}
		}
	}
}

// recordsOf counts a batch's records from one offset up to another.
func recordsOf(b *record.Batch, from, to int64) (n int64) {
	if from <= b.BaseOffset && b.LastOffset() < to {
		return int64(b.Count)
	}
	for _, r := range decode(b.Bytes) {
		if from <= r.Offset && r.Offset < to {
			n++
		}
	}
	return n
}

// aborted is the aborted transactions of a log.
type aborted struct {
	log  *log.Log
	txns []log.AbortedTxn
}

func abortedIn(l *log.Log) aborted {
	return aborted{log: l, txns: l.CollectAborted(0, l.LogStart, l.EndOffset)}
}

func (x aborted) has(b *record.Batch) bool {
	return b.Transactional() && slices.ContainsFunc(x.txns, func(t log.AbortedTxn) bool {
		return t.ProducerID == b.ProducerID && t.FirstOffset <= b.BaseOffset &&
			b.BaseOffset <= t.LastOffset
	})
}

func (x aborted) at(offset int64) bool {
	if len(x.txns) == 0 {
		return false
	}
	for b := range batchesIn(x.log, offset, offset+1) {
		return x.has(b)
	}
	return false
}
