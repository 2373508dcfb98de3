package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// writtenRange is records that an application was told are written, and that are not yet lost.
type writtenRange struct {
	Range
	// cluster is responsible for them, and origin wrote them.
	cluster, origin int
	// failedOver is set from a failover until the destination's leader is seen.
	failedOver bool
	// leftBehind records were missing at a failover, so their origin is responsible again.
	leftBehind bool
	// deposed records came from a broker that was no longer the leader. Until a leader is seen to
	// have them, a log that starts behind them is no evidence that they merely expired.
	deposed bool
	// unanswered records were sent with acks=0, so no broker has acknowledged them.
	unanswered bool
}

// unwritten is a batch that was reported as sent under acks=0 and has not reached a log.
type unwritten struct {
	message, records int64
	tp               api.TP
	cluster          int
	producer         string
	data             []byte
	sender           Call // without its Send
	sends            []int64
}

// SentWithoutAck notes a batch of a request with acks=0, which the application takes as written.
func (a *Audit) SentWithoutAck(message int64, producer api.NodeID, name string, cluster int,
	part *api.RequestPart) {
	a.unwritten = append(a.unwritten, unwritten{message: message, records: int64(part.Data.Count),
		tp: part.TP, cluster: cluster, producer: name, data: part.Data.Bytes,
		sender: a.RunningCall(producer, 0), sends: part.Sends})
}

func (a *Audit) reachedLog(w *Write) {
	if i := slices.IndexFunc(a.unwritten, func(u unwritten) bool {
		return u.message == w.Message && u.tp == w.TP
	}); i >= 0 {
		a.unwritten = slices.Delete(a.unwritten, i, i+1)
		a.watch(writtenRange{Range: w.Range, cluster: w.Cluster, origin: w.Cluster,
			deposed: w.Deposed, unanswered: true})
	}
}

// Acked notes that a producer was told the offset of a record.
func (a *Audit) Acked(producer api.NodeID, cluster int, tp api.TP, batch api.BatchID,
	offset int64) {
	a.Acknowledged++
	w := a.stream(a.running(producer), tp).latest
	for w != nil && (w.Batch != batch || offset < w.From || offset >= w.To) {
		w = w.previous
	}
	if w != nil { // the response to a retry may have no offset
		acked := Range{TP: tp, From: offset, To: offset + 1, Epoch: w.Epoch}
		a.watch(writtenRange{Range: acked, cluster: cluster, origin: w.Cluster, deposed: w.Deposed})
	}
}

// watch adds records to those that must not be lost.
func (a *Audit) watch(next writtenRange) {
	for i := len(a.written) - 1; i >= 0; i-- {
		r := &a.written[i]
		if r.isLike(&next) && r.From <= next.From && next.From <= r.To {
			r.To = max(r.To, next.To)
			return
		}
	}
	a.written = append(a.written, next)
}

// isLike reports whether two ranges were written to the same log and in the same way.
func (r *writtenRange) isLike(other *writtenRange) bool {
	return r.isIn(other.cluster, other.TP, other.Epoch) && r.origin == other.origin &&
		r.deposed == other.deposed && r.unanswered == other.unanswered &&
		r.leftBehind == other.leftBehind
}

func (r *writtenRange) isIn(cluster int, tp api.TP, epoch int32) bool {
	return r.cluster == cluster && r.TP == tp && r.Epoch == epoch
}

// FindUnwritten counts as lost the records under acks=0 whose request is gone and reached no log.
func (a *Audit) FindUnwritten(now api.Time, exists func(message int64) bool) {
	a.makerBatches = slices.DeleteFunc(a.makerBatches,
		func(b MakerBatch) bool { return !exists(b.Message) })
	a.unwritten = slices.DeleteFunc(a.unwritten, func(u unwritten) bool {
		gone := !exists(u.message)
		if gone {
			a.report(Damage{Kind: Lost, Cluster: u.cluster, TP: u.tp, At: now, Count: u.records,
				From: -1, To: -1, Cause: Cause{Reason: neverWritten, Client: u.producer}},
				log.UndefinedEpoch, u.describe)
		}
		return gone
	})
}

func (u *unwritten) describe(n int64) (list []Record) {
	for i, r := range decode(u.data)[:n] {
		r.Offset = -1
		list = append(list, Describe(&r, log.UndefinedEpoch))
		list[i].call = &Call{Producer: u.sender.Producer, Life: u.sender.Life, Send: u.sends[i]}
	}
	return list
}

// Leader is the replica that serves a partition. Its Log is nil while the partition is offline.
type Leader struct {
	ID  api.NodeID
	Log *log.Log
	// Mirrors is set while it copies the partition from another cluster.
	Mirrors bool
}

// FindLosses counts, once, the records that were reported as written and that leaders lack. What a
// destination lacks at a failover counts only until its source is seen to serve it.
func (a *Audit) FindLosses(now api.Time, leaderOf func(cluster int, tp api.TP) Leader) {
	remaining := a.written[:0]
	var duplicates []writtenRange
	misses := a.reopenMisses(leaderOf)
	for _, r := range a.written {
		if l := leaderOf(r.cluster, r.TP).Log; l != nil {
			missing := r.Range
			if !r.deposed || r.From >= l.LogStart {
				missing.From, r.deposed = r.keptTo(l), false
			}
			if r.cluster != r.origin && r.displacedIn(l) {
				missing.From = r.From
			}
			if missing.From < missing.To {
				survivors, missed := a.lose(now, &r, missing.From, leaderOf)
				duplicates, misses = append(duplicates, survivors...), append(misses, missed...)
			}
			r.failedOver = false
			r.From, r.To = max(r.From, l.LogStart), missing.From
			if r.From >= r.To {
				continue
			}
		}
		remaining = append(remaining, r)
	}
	a.written = remaining
	for _, r := range duplicates {
		a.watch(r)
	}
	for _, m := range misses {
		a.settle(m, leaderOf(m.write.Cluster, m.TP).Log)
	}
}

// lose counts a range from an offset on, except for the records of which a leader has another copy,
// and those that a failover has missed. It returns both.
func (a *Audit) lose(now api.Time, r *writtenRange, from int64,
	leaderOf func(cluster int, tp api.TP) Leader) (survivors []writtenRange, misses []miss) {
	isKept := func(w *Write) bool {
		l := leaderOf(r.cluster, w.TP).Log
		return l != nil && a.keptIn(w, l)
	}
	copies := a.splitMissing(r, from, isKept, func(w *Write, gone Range) {
		switch leader := leaderOf(r.cluster, r.TP); {
		case r.failedOver && r.cluster != r.origin:
			misses = append(misses, miss{Range: gone, write: w, destination: r.cluster,
				unanswered: r.unanswered, foundAt: now})
		case leader.Mirrors:
			a.countLost(now, r.cluster, gone, w, Cause{Reason: failback})
		default:
			cause := a.history(r.cluster, r.TP).lossCause(w, leader.ID)
			a.countLost(now, r.cluster, gone, w, cause)
		}
	})
	for _, c := range copies {
		survivors = append(survivors, writtenRange{cluster: r.cluster, origin: c.Cluster,
			Range: Origin{Offset: c.offset, Epoch: c.Epoch}.in(c.TP)})
	}
	return survivors, misses
}

// countLost counts some records of a write as lost.
func (a *Audit) countLost(now api.Time, cluster int, r Range, w *Write, cause Cause) {
	cause.Acks = w.Acks
	a.report(Damage{Kind: Lost, Cluster: cluster, TP: r.TP, Cause: cause, At: now,
		Count: r.To - r.From, From: r.From, To: r.To}, r.Epoch,
		func(room int64) []Record { return w.records(r.From, room) })
}

// TopicDeleted stops tracking records that were deleted on purpose.
func (a *Audit) TopicDeleted(cluster int, topic int32) {
	a.misses = slices.DeleteFunc(a.misses,
		func(m miss) bool { return m.write.Cluster == cluster && m.Topic == topic })
	a.written = slices.DeleteFunc(a.written, func(r writtenRange) bool {
		gone := r.cluster == cluster && r.Topic == topic
		if gone {
			a.Discarded += r.To - r.From
		}
		return gone
	})
}
