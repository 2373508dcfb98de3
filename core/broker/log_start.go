package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// DeleteRecords moves the start of a partition that the broker leads, and reports whether it was
// allowed to (Partition.deleteRecordsOnLeader).
func (b *Broker) DeleteRecords(now api.Time, tp api.TP, offset int64, e *effect.Effects) bool {
	r := b.own(tp)
	x := about(event.Refused, b.ID, r)
	if b.readOnly(r) {
		x.Code, x.Why = errcode.ReadOnlyTopic, why.MirrorReadOnly
		eventview.RefusedFields{Wanted: int64(r.Mirror.State)}.Put(&x)
		e.Tell(x)
		return false
	}
	before := r.Log.LogStart
	x.Code, x.Why = r.log().DeleteRecords(offset)
	if x.Code != errcode.None {
		eventview.RefusedFields{Wanted: r.Log.HW, Got: offset}.Put(&x)
		e.Tell(x)
		return false
	}
	b.startRaised(now, r, before, why.None, e)
	b.wakeFetches(now, tp)
	b.measure(now, r, e)
	return true
}

// LiveFollowers are those that a leader's response to DeleteRecords waits for, in sync or not: all
// that are not fenced (Partition.lowWatermarkIfLeader).
func (b *Broker) LiveFollowers(r *Replica) (live []api.NodeID) {
	for _, f := range r.Books {
		if known := b.Image.Broker(f.ID); known != nil && !known.Fenced {
			live = append(live, f.ID)
		}
	}
	return live
}

// HasDeleted reports whether some followers' fetches have told a leader that their logs start at
// an offset or later (DelayedDeleteRecords.tryComplete).
func (r *Replica) HasDeleted(followers []api.NodeID, offset int64) bool {
	for _, id := range followers {
		if f := r.book(id); f != nil && f.Start < offset {
			return false
		}
	}
	return true
}

// staleStart is a partition's entry in log-start-offset-checkpoint while that lags behind the log.
// It has the time of the next checkpoint, so that no timer has to write one.
type staleStart struct {
	offset int64
	until  api.Time
}

// startRaised tells of a log start that has moved without a segment's deletion. Only memory has it
// until the next checkpoint (LogManager.checkpointLogStartOffsets).
func (b *Broker) startRaised(now api.Time, r *Replica, from int64, w why.Why, e *effect.Effects) {
	if now >= r.staleStart.until {
		first := b.after(b.Tasks.Started, b.Config.InitialDelayMS)
		r.staleStart = staleStart{offset: from, until: next(first, checkpointMS, now)}
	}
	x := about(event.LogStartMoved, b.ID, r)
	x.From, x.To, x.Why = from, r.Log.LogStart, w
	e.Tell(x)
}

// loadLogStart sets a log start back to its checkpoint, if a crash came before the next one.
func (b *Broker) loadLogStart(r *Replica, e *effect.Effects) {
	x := about(event.LogStartMoved, b.ID, r)
	x.From, x.Why = r.Log.LogStart, why.StartNotCheckpointed
	if r.staleStart.until != 0 {
		r.log().RestoreLogStart(r.staleStart.offset)
	}
	r.staleStart, x.To = staleStart{}, r.Log.LogStart
	if x.To != x.From {
		e.Tell(x)
	}
}
