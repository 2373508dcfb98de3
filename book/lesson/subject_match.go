package lesson

import (
	"errors"
	"slices"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/sim/world"
)

// subjectItem is one item of a subject=, as a subject of its own.
type subjectItem struct {
	*subject.Subject
	text string
	line int
}

// isIn reports whether anything in a world matches the item.
func (item subjectItem) isIn(w *world.World) bool {
	return item.isHeld(w) || anyLog(w, func(l *log.Log) bool {
		return item.isInRange(w, l, 0, l.EndOffset)
	})
}

// isHeld is the part of isIn that decodes no batch: offsets, segments, and the records that
// producers still hold.
func (item subjectItem) isHeld(w *world.World) bool {
	return item.isBeingSent(w) || anyLog(w, func(l *log.Log) bool {
		return slices.ContainsFunc(item.Offsets, func(o subject.Offsets) bool {
			return o.First < l.EndOffset
		}) || slices.ContainsFunc(item.Segments, func(base int64) bool {
			return l.Segments[max(l.SegmentIndex(base), 0)].BaseOffset == base
		})
	})
}

func (item subjectItem) isBeingSent(w *world.World) bool {
	for _, p := range w.Producers {
		for _, call := range p.Client.Calls {
			if item.hasKey(&call.Record) {
				return true
			}
		}
		for _, batch := range p.Client.Batches {
			for _, sent := range batch.Records {
				if item.hasKey(&sent.Record) {
					return true
				}
			}
		}
	}
	return false
}

// isAppended reports whether a step's events appended a batch that matches the item.
func (item subjectItem) isAppended(w *world.World, events []event.Event) bool {
	return slices.ContainsFunc(events, func(e event.Event) bool {
		if e.Kind != event.Appended {
			return false
		}
		replica := w.Broker(e.Node).Replica(e.Topic, e.Part)
		return replica != nil && item.isInRange(w, replica.Log, e.From, e.To)
	})
}

// isInRange looks for the item's key or transaction in the batches between two offsets.
func (item subjectItem) isInRange(w *world.World, l *log.Log, first, last int64) bool {
	if len(item.Keys)+len(item.Transactions) == 0 {
		return false
	}
	for i := max(l.SegmentIndex(first), 0); i < len(l.Segments); i++ {
		segment := &l.Segments[i]
		for n := max(segment.Find(first), 0); n < segment.BatchCount(); n++ {
			batch := segment.Batch(n)
			if batch.BaseOffset > last {
				return false
			}
			if item.isInBatch(w, batch) {
				return true
			}
		}
	}
	return false
}

var errMatched = errors.New("a record matches")

func (item subjectItem) isInBatch(w *world.World, batch *record.Batch) bool {
	if len(item.Transactions) > 0 {
		p := w.Producer(item.Transactions[0])
		return p != nil && batch.Transactional() && batch.ProducerID == p.Client.ProducerID.PID
	}
	return errors.Is(batch.Walk(&record.Scratch{}, func(r *record.Record) error {
		if item.hasKey(r) {
			return errMatched
		}
		return nil
	}), errMatched)
}

func (item subjectItem) hasKey(r *record.Record) bool {
	return len(item.Keys) > 0 &&
		item.HasRecord(subject.Record{Key: string(r.Key), Value: string(r.Value)})
}

func anyLog(w *world.World, match func(*log.Log) bool) bool {
	for b := range w.AllBrokers() {
		for _, replica := range b.Replicas {
			if match(replica.Log) {
				return true
			}
		}
	}
	return false
}
