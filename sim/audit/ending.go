package audit

import (
	"slices"

	"highwater/core/log"
)

// Ending is a tombstone or a transaction marker: a record that ends earlier ones. Cleaners remove
// it in time, so it has all that is needed to judge a replica that never got it.
type Ending struct {
	Offset int64
	// Key is the whole key of a tombstone.
	Key string
	// A Marker ends a transaction of ProducerID, and Commits or aborts it.
	Marker, Commits bool
	ProducerID      int64
}

// MissedBy reports whether a log needs the ending, has not come to it, and can no longer get it
// from any of the partition's replicas.
func (e Ending) MissedBy(l *log.Log, replicas []*log.Log) bool {
	if l.EndOffset > e.Offset || slices.ContainsFunc(replicas, e.isIn) {
		return false
	}
	if e.Marker {
		return e.isOpenAt(l, e.Offset)
	}
	return e.Ends(l) != nil
}

func (e Ending) isIn(l *log.Log) bool {
	for b := range batchesIn(l, e.Offset, e.Offset+1) {
		r := recordAt(b, e.Offset)
		if e.Marker {
			return r != nil && b.Control() && b.ProducerID == e.ProducerID
		}
		return r != nil && r.Value == nil && string(r.Key) == e.Key
	}
	return false
}

// isOpenAt reports whether a log has an open transaction of the producer that began by an offset.
func (e Ending) isOpenAt(l *log.Log, offset int64) bool {
	return slices.ContainsFunc(l.Producers.Ongoing, func(t log.Txn) bool {
		return t.ProducerID == e.ProducerID && t.FirstOffset <= offset
	})
}

// Ends returns the offsets of the values in a log that it was to end: the latest of its key, or
// those of its transaction.
func (e Ending) Ends(l *log.Log) (offsets []int64) {
	if e.Marker {
		return e.transactionIn(l)
	}
	for r := range dataIn(l, l.LogStart, l.EndOffset) {
		if r.Key == nil || string(r.Key) != e.Key {
			continue
		}
		offsets = nil
		if r.Value != nil && r.Offset < e.Offset {
			offsets = []int64{r.Offset}
		}
	}
	return offsets
}

func (e Ending) transactionIn(l *log.Log) (offsets []int64) {
	for b := range batchesIn(l, l.LogStart, e.Offset) {
		switch {
		case !b.Transactional() || b.ProducerID != e.ProducerID:
		case b.Control(): // it has ended an earlier transaction
			offsets = nil
		default:
			for r := range dataIn(l, b.BaseOffset, b.NextOffset()) {
				if r.Value != nil {
					offsets = append(offsets, r.Offset)
				}
			}
		}
	}
	return offsets
}

// Stale returns the offsets of the values that a log treats wrongly for having missed the ending.
// A later marker of the same kind puts a transaction right.
func (e Ending) Stale(l *log.Log) []int64 {
	if !e.Marker {
		return e.Ends(l)
	}
	aborted := abortedIn(l)
	return slices.DeleteFunc(e.Ends(l), func(offset int64) bool {
		return !e.isOpenAt(l, offset) && aborted.at(offset) != e.Commits
	})
}
