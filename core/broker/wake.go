package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/txn"
)

// Wake is when Tick has something to do if nothing else happens before, and what; api.Never if it
// has not.
func (b *Broker) Wake(now api.Time) (api.Time, event.TimerKind) {
	w := waking{at: api.Never}
	if !b.Up || b.Paused {
		return w.at, w.kind
	}
	for i := range b.Produces {
		w.consider(b.Produces[i].Deadline, event.TimerBroker)
	}
	for i := range b.Fetches {
		w.consider(b.Fetches[i].Deadline, event.TimerFetchWait)
	}
	b.wakeFetchers(now, &w)
	b.wakeTransactions(now, &w)
	b.wakeGroups(&w)
	b.wakeController(&w)
	for _, r := range b.Replicas {
		if r.Coordinator != nil {
			w.consider(r.Coordinator.Wake(), event.TimerCompaction)
		}
		if r.Mirror != nil {
			w.consider(r.Mirror.Wake(), event.TimerMirror)
		}
		if r.Copying.Due != 0 {
			w.consider(r.Copying.Due, event.TimerCopied)
		}
	}
	w.consider(min(b.Tasks.Topics, b.Tasks.Groups), event.TimerMirror)
	w.consider(b.Tasks.offsets, event.TimerOffsetExpiry)
	for i, at := range b.Tasks.due {
		w.consider(min(at, b.Tasks.timed[i]), taskKinds[i])
	}
	return w.at, w.kind
}

// waking finds what is due first; of things due at the same moment the one that was considered
// first.
type waking struct {
	at   api.Time
	kind event.TimerKind
}

func (w *waking) consider(at api.Time, k event.TimerKind) {
	if at < w.at {
		w.at, w.kind = at, k
	}
}

func (b *Broker) wakeFetchers(now api.Time, w *waking) {
	lagging := false
	for i := range b.Fetchers {
		f := &b.Fetchers[i]
		switch {
		case f.Call.Out():
			w.consider(f.Call.Deadline, event.TimerFetch)
		case f.Call.RetryAt > now && b.anyFollows(f.Leader):
			w.consider(f.Call.RetryAt, event.TimerFetch)
		case b.backoffEnds(now, f):
			w.consider(now, event.TimerFetch)
		}
	}
	for _, r := range b.Replicas {
		if r.source() != 0 && r.DelayedTo > now && !r.Failed {
			w.consider(r.DelayedTo, event.TimerFetch)
		}
		lagging = lagging || r.lagging()
	}
	if lagging {
		w.consider(b.nextISRCheck(now), event.TimerISR)
	}
}

// nextISRCheck is the next turn of isr-expiration. A turn that would remove a follower at this very
// moment must survive anything else that the broker does at the same moment.
func (b *Broker) nextISRCheck(now api.Time) api.Time {
	interval := b.Config.ReplicaLagMS / 2
	isLate := func(r *Replica) bool {
		return r.lagging() && slices.ContainsFunc(r.Books, func(f Book) bool {
			return slices.Contains(r.ISR, f.ID) &&
				!f.CaughtUp(r.Log.EndOffset, now, b.Config.ReplicaLagMS)
		})
	}
	if next(b.Tasks.Started, interval, now-1) == now && slices.ContainsFunc(b.Replicas, isLate) {
		return now
	}
	return next(b.Tasks.Started, interval, now)
}

// backoffEnds reports whether an idle fetcher may retry at this very moment. Its timer must survive
// anything else that the broker does at the same moment.
func (b *Broker) backoffEnds(now api.Time, f *Fetcher) bool {
	return slices.ContainsFunc(b.Replicas, func(r *Replica) bool {
		return r.follows(f.Leader) && !r.Away && max(f.Call.RetryAt, r.DelayedTo) == now
	})
}

func (b *Broker) wakeTransactions(now api.Time, w *waking) {
	for i := range b.Verifies {
		w.consider(b.Verifies[i].wakes(), event.TimerVerify)
	}
	if b.Txn != nil {
		w.consider(b.Txn.Wake(now), event.TimerTxn)
	}
}

func (b *Broker) anyFollows(leader api.NodeID) bool {
	for _, r := range b.Replicas {
		if r.follows(leader) && !r.Away {
			return true
		}
	}
	return false
}

func (b *Broker) wakeController(w *waking) {
	l := &b.Life
	switch {
	case l.Call.Out():
		w.consider(l.Call.Deadline, event.TimerLife)
	case !l.Steady:
		w.consider(l.NextAt, event.TimerLife)
	}
	if b.News.Out() {
		w.consider(b.News.Deadline, event.TimerRequest)
	} else {
		w.consider(b.News.RetryAt, event.TimerRequest)
	}
	if b.Alter.Out() {
		w.consider(b.Alter.Deadline, event.TimerRequest)
		return
	}
	for _, r := range b.Replicas {
		if r.Proposed.open() {
			w.consider(b.Alter.RetryAt, event.TimerRequest)
		}
	}
}

// RetryTimers lets a caller read and move the times of all that the broker may try again and again.
// The name and the number say whose they are.
func (b *Broker) RetryTimers(visit func(name string, number int64, times ...*api.Time)) {
	visit("heartbeat", 0, &b.Life.SentAt, &b.Life.Call.Deadline)
	visit("controller", 0, &b.News.Deadline, &b.Alter.Deadline, &b.Alter.RetryAt)
	visit("sources", 0, &b.Tasks.Topics, &b.Tasks.Groups)
	for i := range deletion {
		if b.Tasks.due[i] < b.Tasks.timed[i] { // a failing write stirs the tasks each time
			visit("task", int64(i), &b.Tasks.due[i])
		}
	}
	if b.Txn != nil {
		visit("transactions", 0, &b.Txn.RetryAt, &b.Txn.AbortAt, &b.Txn.ExpireAt)
	}
	for i := range b.Produces {
		visit("write", int64(i), &b.Produces[i].Deadline)
	}
	for i := range b.Fetchers {
		f := &b.Fetchers[i]
		visit("fetcher", int64(f.Leader), &f.Call.Deadline, &f.Call.RetryAt)
	}
	for i := range b.Fetches {
		visit("fetch", int64(b.Fetches[i].Replica), &b.Fetches[i].At, &b.Fetches[i].Deadline)
	}
	for i := range b.Replicas {
		r := b.Own(i)
		visit("replica", int64(i), &r.DelayedTo)
		if m := r.Mirror; m != nil {
			visit("mirror", int64(i), &m.Deadline, &m.RetryAt, &m.RefreshAt)
		}
	}
}

// Tick does what is due at a moment: one thing.
func (b *Broker) Tick(now api.Time, kind event.TimerKind, e *effect.Effects) {
	switch kind {
	case event.TimerBroker:
		b.expireProduce(now, e)
	case event.TimerFetchWait:
		b.expireFetch(now, e)
	case event.TimerFetch:
		b.retryFetch(now, e)
		b.mirror(now, e) // a source may have been silent for too long
	case event.TimerISR:
		for i, r := range b.Replicas {
			if r.Role == Leader {
				b.shrinkISR(now, b.Own(i), e)
			}
		}
	case event.TimerLife:
		b.retryLife(now, e)
	case event.TimerRequest:
		b.retryController(now, e)
	case event.TimerVerify:
		b.verifyAgain(now, e)
	case event.TimerCompaction:
		b.askReplicas(now, e)
	case event.TimerMirror:
		b.askSources(now, e)
		b.overdueMirrors(now)
		b.mirror(now, e)
	case event.TimerTxn:
		b.coordinate(now, e, func(c *txn.Coordinator) txn.Effects { return c.RunOnce(now) })
	case event.TimerConsumer:
		b.tickGroups(now, e)
	case event.TimerCopied:
		b.finishCopies(now, e)
	case event.TimerOffsetExpiry:
		b.Tasks.offsets, e.OffsetsDue = api.Never, true
	default:
		b.task(now, kind, e)
	}
}
