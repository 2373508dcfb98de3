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

// dataIn returns a log's local records from one offset up to another, without control records.
func dataIn(l *log.Log, from, to int64) iter.Seq[*record.Record] {
	return func(yield func(*record.Record) bool) {
		for b := range batchesIn(l, from, to) {
			records, _ := b.Records() // a corrupt batch has none
			for i := 0; i < len(records) && !b.Control(); i++ {
				if r := &records[i]; from <= r.Offset && r.Offset < to && !yield(r) {
					return
				}
			}
		}
	}
}

// recordAt is nil if a cleaner has removed the record, or the batch is corrupt.
func recordAt(b *record.Batch, offset int64) *record.Record {
	records, _ := b.Records()
	for i := range records {
		if records[i].Offset == offset {
			return &records[i]
		}
	}
	return nil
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
