package fate

import (
	"cmp"
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// closeLogs reads from the last world which records each log has, and what keeps each from being
// removed.
func (l *Ledger) closeLogs(end *world.World) {
	for b := range end.AllBrokers() {
		for _, own := range b.Replicas {
			id := replicaID{broker: b.ID, TP: own.TP()}
			present := l.written(end, id, 0, math.MaxInt64, 0)
			if present == nil {
				continue
			}
			judge(present, own.Log)
			l.logOf[id].noteHolds(b.Holds(end.Now, own), own.Log)
		}
	}
	sorting.Stable(l.table.logs, func(a, b *replica) int {
		return cmp.Or(cmp.Compare(a.broker.Cluster(), b.broker.Cluster()), a.TP.Compare(b.TP),
			cmp.Compare(a.broker, b.broker))
	})
	l.commitFollowers(end)
	l.compareLogs(end)
}

// noteHolds gives each held record the broker's reason for keeping it.
func (r *replica) noteHolds(holds []trace.Decision, l *log.Log) {
	rollSkew := r.rollSkew(l)
	for _, hold := range holds {
		for _, held := range r.between(hold.Offsets[0], hold.Offsets[0]+1) {
			if hold.Event.Why == why.BoundByActiveSegment {
				held.RollSkewMS = rollSkew
			}
			held.Hold = &hold
			if hold.Others != nil {
				held.Successor = r.rowAt(hold.Others[0])
			}
		}
	}
}

// rollSkew is how many milliseconds the active segment's first timestamp lay after the call that
// sent it, or 0. segment.ms counts from that timestamp.
func (r *replica) rollSkew(l *log.Log) int64 {
	active := l.ActiveSegment()
	first, hasFirst := active.FirstTimestamp()
	for _, w := range r.between(active.BaseOffset, l.EndOffset) {
		if hasFirst && w.row.Timestamp == first {
			return max(w.row.SkewMS, 0)
		}
	}
	return 0
}

// judge gives each record of a log the state in which a consumer would find it.
func judge(present []*write, l *log.Log) {
	isGiven := map[int64]bool{}
	world.Poll(l, true, l.LogStart, func(r *record.Record) bool {
		isGiven[r.Offset] = true
		return true
	})
	aborted := l.CollectAborted(0, l.LogStart, l.EndOffset)
	for _, w := range present {
		switch {
		case w.Offset < l.LogStart:
			w.IsOnDisk = true
			continue
		case isGiven[w.Offset], w.row.Marker != "" && w.Offset < l.HW:
			w.State = Readable
		case w.Offset >= l.HW:
			w.State = Uncommitted
		case w.Offset >= l.LastStableOffset() && !isAborted(l, aborted, w.Offset):
			w.State = Undecided
		case l.OnlyRemote(w.Offset) && w.row.ProducerID < 0: // the poll has stopped at a gap
			w.State = Readable
		default:
			w.State = Aborted
		}
		w.Removal, w.Successor, w.IsRemote = nil, nil, l.OnlyRemote(w.Offset)
	}
}

func isAborted(l *log.Log, aborted []log.AbortedTxn, offset int64) bool {
	s := l.Holding(offset)
	b := s.Batch(s.Find(offset))
	return b.Transactional() && slices.ContainsFunc(aborted, func(t log.AbortedTxn) bool {
		return t.ProducerID == b.ProducerID && t.FirstOffset <= offset && offset <= t.LastOffset
	})
}

// commitFollowers counts a follower's record as committed if any replica knows that it is. A
// follower learns the high watermark only with its next fetch, and that delay says nothing about
// the record.
func (l *Ledger) commitFollowers(end *world.World) {
	type placed struct {
		Place
		row    *Row
		offset int64
	}
	isCommitted := map[placed]bool{}
	for _, r := range l.table.logs {
		for _, w := range r.byOffset {
			if w.State != Uncommitted {
				isCommitted[placed{Place: r.place(), row: w.row, offset: w.Offset}] = true
			}
		}
	}
	for _, r := range l.table.logs {
		leader, _ := end.ActiveLeader(r.broker.Cluster(), r.TP)
		if leader == r.broker || r.in(end) == nil {
			continue
		}
		informed := r.in(end).Log.Clone()
		for _, w := range r.between(informed.HW, informed.EndOffset) {
			if !isCommitted[placed{Place: r.place(), row: w.row, offset: w.Offset}] {
				break
			}
			informed.SetHW(w.Offset + 1)
		}
		if informed.HW > r.in(end).Log.HW {
			judge(slices.DeleteFunc(slices.Clone(r.byOffset),
				func(w *write) bool { return !w.IsThere() }), informed)
		}
	}
}

// compareLogs completes the cells that depend on another log.
func (l *Ledger) compareLogs(end *world.World) {
	type placed struct {
		Place
		row *Row
	}
	replacedBy, startMovedBy := map[*Row]*Row{}, map[placed]*event.Event{}
	for _, r := range l.table.logs {
		for _, w := range r.byOffset {
			if w.Removal != nil && w.Successor != nil && w.Successor != w.row {
				replacedBy[w.row] = w.Successor
			} else if w.Removal != nil && w.Removal.Why != why.LeaderStartMoved &&
				w.Removal.Kind != event.RecordRemoved {
				startMovedBy[placed{r.place(), w.row}] = w.Removal
			}
		}
	}
	for _, r := range l.table.logs {
		leader, _ := end.ActiveLeader(r.broker.Cluster(), r.TP)
		isSettled := r.isSettled(end)
		for _, w := range r.byOffset {
			if cause := startMovedBy[placed{r.place(), w.row}]; cause != nil && w.Removal != nil &&
				w.Removal.Why == why.LeaderStartMoved { // name why the leader's log start has moved
				w.Removal = cause
			}
			if w.IsThere() && w.Successor == nil && !w.row.Tombstone && replacedBy[w.row] != nil {
				w.Missed = l.missedTombstone(r, w.row, replacedBy)
			}
			if w.Hold != nil && !isSettled {
				w.Hold.Event.Time = 0
			} else if w.Hold != nil && leader != r.broker && r.in(end).Log.Config.Delete {
				w.followTime(l.logOf[replicaID{broker: leader, TP: r.TP}])
			}
		}
	}
}

// missedTombstone is the tombstone that a replica should have got for a record, and never has. In
// other logs it has replaced the record, perhaps after some updates. It is nil if there is none.
func (l *Ledger) missedTombstone(r *replica, row *Row, replacedBy map[*Row]*Row) *Row {
	for range len(replacedBy) { // retries can make two rows replace each other
		row = replacedBy[row]
		if row == nil || r.of[row] != nil {
			return nil
		} else if row.Tombstone {
			break
		}
	}
	isUpstream := l.table.upstreamOf(r.place())
	if row.Tombstone && row.Step > 0 && slices.ContainsFunc(l.table.logs,
		func(other *replica) bool { return isUpstream[other.place()] && other.of[row] != nil }) {
		return row
	}
	return nil
}

// upstreamOf is the set of a partition and all those that are copied to it, directly or not.
func (t *Table) upstreamOf(at Place) map[Place]bool {
	isUpstream := map[Place]bool{at: true}
	for range t.routes { // each round goes at least one route further back
		for _, way := range t.routes {
			isUpstream[way.source] = isUpstream[way.source] || isUpstream[way.target]
		}
	}
	return isUpstream
}

// isSettled reports whether nothing but time will change a log. Only then is it known when a hold
// ends. Otherwise a write may be under way, or the replica may have yet to catch up.
func (r *replica) isSettled(end *world.World) bool {
	_, leader := end.ActiveLeader(r.broker.Cluster(), r.TP)
	own := r.in(end)
	if own == nil || leader == nil || end.Broker(r.broker).Life.Phase != broker.Running {
		return false
	}
	isInSync := own.LeaderEpoch == leader.LeaderEpoch && slices.Contains(leader.ISR, r.broker)
	hasCaughtUp := own.Log.EndOffset == leader.Log.EndOffset &&
		own.Log.LogStart >= leader.Log.LogStart
	isAllDecided := leader.Log.LastStableOffset() == leader.Log.EndOffset
	return isInSync && hasCaughtUp && isAllDecided && !expectsWrites(end)
}

// expectsWrites reports whether some producer will write without another command.
func expectsWrites(w *world.World) bool {
	return len(w.Traffic) > 0 ||
		slices.ContainsFunc(w.Producers, func(p *world.Producer) bool { return p.Pending() > 0 })
}

// followTime lets a follower's hold on a record end no later than the leader's, since a follower
// takes over its leader's log start offset.
func (w *write) followTime(leader *replica) {
	var until api.Time
	for _, own := range leader.between(w.Offset, w.Offset+1) {
		if own.Hold != nil && own.IsThere() {
			until = own.Hold.Event.Time
		}
	}
	w.Hold.Event.Time = min(w.Hold.Event.Time, until)
}
