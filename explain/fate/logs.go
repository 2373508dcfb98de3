package fate

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

type replicaID struct {
	broker api.NodeID
	api.TP
}

func (id replicaID) place() Place { return Place{Cluster: id.broker.Cluster(), TP: id.TP} }

func (id replicaID) in(w *world.World) *broker.Replica {
	if b := w.Broker(id.broker); b != nil {
		return b.Replica(id.Topic, id.Partition)
	}
	return nil
}

// replica has every write that a broker's log has taken, also those that it no longer has.
type replica struct {
	replicaID
	of map[*Row][]*write
	// byOffset leaves out those whose offsets were truncated.
	byOffset []*write
	// startMove is the latest move of its log start offset, or nil. It is the Removal of the
	// records that a fetch brings below that offset.
	startMove *event.Event
}

// write is a Cell in the making. It is Removed until the last world shows otherwise.
type write struct {
	Cell
	row *Row
}

func (l *Ledger) replica(id replicaID) *replica {
	if l.logOf[id] == nil {
		l.logOf[id] = &replica{replicaID: id, of: map[*Row][]*write{}}
		l.table.logs = append(l.table.logs, l.logOf[id])
	}
	return l.logOf[id]
}

func (r *replica) search(offset int64) (index int, isFound bool) {
	return slices.BinarySearchFunc(r.byOffset, offset,
		func(w *write, offset int64) int { return cmp.Compare(w.Offset, offset) })
}

// between are the writes from one offset up to another.
func (r *replica) between(from, to int64) []*write {
	first, _ := r.search(from)
	end, _ := r.search(to)
	return r.byOffset[first:max(first, end)]
}

func (r *replica) rowAt(offset int64) *Row {
	if i, isFound := r.search(offset); isFound {
		return r.byOffset[i].row
	}
	return nil
}

// written notes the records at some offsets of a log, and returns them.
func (l *Ledger) written(w *world.World, id replicaID, from, last int64, step int) (list []*write) {
	if IsInternal(w, id.Topic) || id.in(w) == nil {
		return nil
	}
	r := l.replica(id)
	l.walk.Log(id.place(), id.in(w).Log, from, last, func(got Record) {
		isHandBuilt := l.table.byID[got.ID] == nil && !got.ID.Producer.IsClient()
		row := l.row(got, id.broker.Cluster())
		if isHandBuilt {
			row.Step, row.At = step, w.Now
		} else if row.Offset < 0 {
			if got.Timestamp != row.Timestamp {
				row.SkewMS = 0
			}
			row.Offset, row.Timestamp, row.ProducerID = got.Offset, got.Timestamp, got.ProducerID
		}
		i, isKnown := r.search(got.Offset)
		if !isKnown || r.byOffset[i].row != row {
			next := &write{row: row, Cell: Cell{State: Removed, Offset: got.Offset,
				SkewMS: row.SkewMS, firstAt: l.firstWrite(id, row, got.Offset, w.Now)}}
			if got.Offset < id.in(w).Log.LogStart {
				next.Removal = r.startMove
			}
			r.byOffset = slices.Insert(r.byOffset, i, next)
			r.of[row] = append(slices.DeleteFunc(r.of[row], wasTruncated), next)
		}
		list = append(list, r.byOffset[i])
	})
	return list
}

// firstWrite is the time at which the first replica of a partition got a record at an offset. It is
// now if no replica has had the record there yet.
func (l *Ledger) firstWrite(id replicaID, row *Row, offset int64, now api.Time) api.Time {
	for _, r := range l.table.logs {
		if r.place() != id.place() {
			continue
		}
		for _, w := range r.of[row] {
			if w.Offset == offset {
				return w.firstAt
			}
		}
	}
	return now
}

// wasTruncated reports whether a truncation has removed a write. If the log gets the same record
// again, the new write replaces this one.
func wasTruncated(w *write) bool { return w.Removal != nil && w.Removal.Kind == event.Truncated }

// noteLog notes the records that an event adds to a replica's log or removes from it.
func (l *Ledger) noteLog(w *world.World, step int, e *event.Event) {
	id := replicaID{broker: e.Node, TP: partitionOf(e)}
	r := l.replica(id)
	if e.Kind == event.Appended || e.Kind == event.Fetched {
		for _, own := range l.written(w, id, e.From, e.To, step) {
			if own.row.Marker == "ABORT" {
				l.noteAbort(r, own, e)
			}
		}
	}
	var affected []*write
	switch e.Kind {
	case event.Appended, event.Duplicate:
		l.noteWrite(r, e)
		return
	case event.RemoteFailed:
		isSame := func(old event.Event) bool { return partitionOf(&old) == id.TP }
		if e.Why == why.StoreFails && !slices.ContainsFunc(l.table.FailedUploads, isSame) {
			l.table.FailedUploads = append(l.table.FailedUploads, *e)
		}
		return
	case event.RecordRemoved:
		affected = r.between(e.From, e.From+1)
	case event.SegmentRemoved, event.RemoteRemoved:
		affected = r.between(e.From, e.To+1)
	case event.LogStartMoved:
		if e.To < e.From {
			for _, back := range r.between(e.To, e.From) {
				if back.Removal != nil && back.Removal.Kind == event.LogStartMoved {
					back.Removal = nil
				}
			}
			return
		}
		affected = r.between(e.From, e.To)
	case event.Truncated:
		kept, _ := r.search(e.To)
		if now := id.in(w); now == nil || e.To > e.From || now.Log.LogStart >= e.To {
			kept = 0
		}
		affected, r.byOffset = r.byOffset[kept:], slices.Clip(r.byOffset[:kept])
	case event.FileSettled, event.RemoteState: // these name no records
		affected = without(r.byOffset, l.written(w, id, 0, math.MaxInt64, step))
	default:
		return
	}
	l.noteRemoval(w, r, e, affected)
}

// noteRemoval gives some writes the event that has removed them, unless they have a better one.
func (l *Ledger) noteRemoval(w *world.World, r *replica, e *event.Event, affected []*write) {
	removal := *e
	removal.Time = w.Now
	if e.Kind == event.LogStartMoved {
		r.startMove = &removal
	}
	l.table.noteIdle(w, &removal)
	for _, gone := range affected {
		if gone.Removal == nil || yields(gone.Removal, &removal) {
			gone.Removal = &removal
			if e.Why == why.RecordSuperseded {
				gone.Successor = r.rowAt(eventview.RecordSuperseded(e).Successor)
			}
		}
	}
	if e.Kind == event.LogStartMoved {
		l.noteGaps(w, r, affected)
	}
}

func without(all, some []*write) (rest []*write) {
	isListed := map[*write]bool{}
	for _, w := range some {
		isListed[w] = true
	}
	return slices.DeleteFunc(slices.Clone(all), func(w *write) bool { return isListed[w] })
}

// yields reports whether a later event says better than the first what has removed a record. That
// is so if the first has deleted only a local copy. It is also so if the first is a move of the log
// start offset, which names only the reason of its first segment, and the later one removes the
// record's own segment in the same check.
func yields(first, later *event.Event) bool {
	wasOnlyLocal := eventview.RemovesLocalCopy(first)
	isSameCheck := first.Kind == event.LogStartMoved && later.Kind == event.SegmentRemoved &&
		first.Time == later.Time
	return wasOnlyLocal || isSameCheck && later.Why != why.BelowLogStart
}
