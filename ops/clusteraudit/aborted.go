package clusteraudit

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/core/record"
)

type abortedTransaction = kmsg.FetchResponseTopicPartitionAbortedTransaction

// abortedList reconstructs a replica's transaction index from the aborted lists of its
// read_committed fetches. Consumers filter by these lists, not by the markers. Only for batches
// at or above the last stable offset, which come without a list, does the marker decide.
type abortedList struct {
	open map[int64]*transaction
	// entries holds the .txnindex entries for the markers of the last chunk.
	entries []byte
	// conflict is the first batch that the list and the replica's own marker disagree about.
	conflict *listConflict
}

type listConflict struct {
	offset, producer int64
	// served says that consumers get the batch although it was aborted, and not the reverse.
	served bool
}

// transaction holds the offsets of its first batch, and of the first that consumers get and skip.
type transaction struct{ first, served, skipped int64 }

const noOffset = -1

// follow goes through a chunk as the Java consumer's CompletedFetch does.
func (l *abortedList) follow(c chunk) {
	l.entries = l.entries[:0]
	if !c.transactional {
		return
	}
	listed := slices.SortedFunc(slices.Values(c.aborted), func(a, b abortedTransaction) int {
		return cmp.Compare(a.FirstOffset, b.FirstOffset)
	})
	skippingFrom := map[int64]int64{} // by producer
	for rest := c.data; len(rest) > 0; {
		batch, _ := record.Parse(rest) // newChunk has parsed it.
		rest = rest[batch.Size():]
		for ; len(listed) > 0 && listed[0].FirstOffset <= batch.LastOffset(); listed = listed[1:] {
			skippingFrom[listed[0].ProducerID] = listed[0].FirstOffset
		}
		from, skipping := skippingFrom[batch.ProducerID]
		if !batch.Transactional() {
			continue
		}
		if !batch.Control() {
			l.add(&batch, batch.BaseOffset < c.listedBelow, skipping)
			continue
		}
		// A damaged marker is reported by the comparison.
		if marker, err := record.ParseControl(batch); err == nil && marker.EndsTransaction() {
			abort := marker.Type == record.ControlAbort
			if abort && skipping {
				delete(skippingFrom, batch.ProducerID)
				l.transaction(&batch).first = from // Its first batches may have been compacted.
			}
			l.end(&batch, abort)
		}
	}
}

// transaction returns the open transaction of a batch's producer, and opens one if necessary.
func (l *abortedList) transaction(batch *record.Batch) *transaction {
	if l.open == nil {
		l.open = map[int64]*transaction{}
	}
	if l.open[batch.ProducerID] == nil {
		l.open[batch.ProducerID] = &transaction{first: batch.BaseOffset, served: noOffset,
			skipped: noOffset}
	}
	return l.open[batch.ProducerID]
}

func (l *abortedList) add(batch *record.Batch, listed, skipped bool) {
	switch t := l.transaction(batch); {
	case !listed || batch.Count == 0:
	case skipped && t.skipped == noOffset:
		t.skipped = batch.BaseOffset
	case !skipped && t.served == noOffset:
		t.served = batch.BaseOffset
	}
}

func (l *abortedList) end(marker *record.Batch, abort bool) {
	t := l.open[marker.ProducerID]
	if t == nil {
		return
	}
	delete(l.open, marker.ProducerID)
	wrong := t.skipped
	if abort {
		wrong = t.served
	}
	if wrong != noOffset && l.conflict == nil {
		l.conflict = &listConflict{offset: wrong, producer: marker.ProducerID, served: abort}
	}
	switch {
	case t.served == noOffset && (abort || t.skipped != noOffset):
	case t.served != noOffset && t.skipped > t.served:
		t.first = t.skipped
	default:
		return
	}
	lastStable := marker.NextOffset()
	for _, other := range l.open {
		lastStable = min(lastStable, other.first)
	}
	l.entries = append(l.entries, 0, 0) // the version
	for _, field := range []int64{marker.ProducerID, t.first, marker.BaseOffset, lastStable} {
		l.entries = binary.BigEndian.AppendUint64(l.entries, uint64(field))
	}
}
