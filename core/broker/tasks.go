package broker

import (
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
)

// taskKinds are the background tasks, in the order in which they run when they are due together.
var taskKinds = [...]event.TimerKind{event.TimerRetention, event.TimerProducerExpiry,
	event.TimerCleaner, event.TimerRemoteLog, event.TimerFileDelete}

// Tasks are the background tasks of a broker and when each is due. Checks that could do nothing are
// left out: a task that found nothing is due again when time alone gives it something to do, and a
// change of the logs arms it anew.
type Tasks struct {
	// Started and CleanerPhase are the moments from which the periodic tasks count.
	Started, CleanerPhase api.Time
	// due is when each runs next, and timed when it would if nothing had stirred it.
	due, timed [len(taskKinds)]api.Time
	// Topics is when the sources of mirrors are asked what their topics are like, Groups when they
	// are asked where their groups are.
	Topics, Groups api.Time
	// offsets is the next check at which a committed offset can expire.
	offsets api.Time
}

func idleTasks() Tasks {
	t := Tasks{Topics: api.Never, Groups: api.Never, offsets: api.Never}
	for i := range t.due {
		t.due[i], t.timed[i] = api.Never, api.Never
	}
	return t
}

// start schedules the tasks of a broker that has just started. The cleaner's threads look at once;
// the retention check first waits for log.initial.task.delay.ms (LogManager.startup).
func (t *Tasks) start(now api.Time, b *Broker) {
	*t = idleTasks()
	t.Started, t.CleanerPhase = now, now
	t.rearm(now, b)
	for _, r := range b.Replicas {
		t.files(r)
	}
	for i := range b.Deleted {
		b.Deleted[i].Renamed = now // nobody has written down how long they have waited
	}
	t.directories(b)
}

// wakeCleaner starts the threads of the cleaner anew.
func (t *Tasks) wakeCleaner(now api.Time) {
	t.CleanerPhase = now
	t.due[slices.Index(taskKinds[:], event.TimerCleaner)] = now
}

// rearm makes every periodic task due at its next turn.
func (t *Tasks) rearm(now api.Time, b *Broker) {
	if !b.Up {
		return
	}
	for i, k := range taskKinds {
		if k != event.TimerFileDelete {
			t.due[i] = min(t.due[i], t.grid(now, b, k))
		}
	}
}

// Stirred makes every periodic task due at its next turn: something has happened to the logs.
func (b *Broker) Stirred(now api.Time) { b.Tasks.rearm(now, b) }

// grid is the next moment after now at which a periodic task is due.
func (t *Tasks) grid(now api.Time, b *Broker, k event.TimerKind) api.Time {
	base, every := t.Started, b.Config.RetentionCheckMS
	switch k {
	case event.TimerRetention:
		base = base.Add(api.Span(b.Config.InitialDelayMS) * api.Millisecond)
	case event.TimerCleaner:
		if base, every = t.CleanerPhase, b.Config.CleanerBackoffMS; !b.Config.Log.CleanerEnabled {
			return api.Never // nor does retention look at compacted logs (LogManager.cleanupLogs)
		}
	case event.TimerProducerExpiry:
		every = b.Config.ExpiryCheckMS
	case event.TimerRemoteLog:
		if every = b.Config.RemoteTaskMS; b.Store == nil {
			return api.Never
		}
	}
	return next(base, every, now)
}

// next is the first of base, base+every, base+2·every … after now.
func next(base api.Time, everyMS int64, now api.Time) api.Time {
	if base > now {
		return base
	}
	every := max(api.Time(everyMS)*api.Time(api.Millisecond), 1)
	return base + ((now-base)/every+1)*every
}

// again schedules a periodic task after it ran: at its turn, or when nothing can come of it before
// the moment quiet, at its turn then.
func (t *Tasks) again(now api.Time, b *Broker, k event.TimerKind, quiet api.Time) {
	at := t.grid(now, b, k)
	switch {
	case quiet == api.Never:
		at = api.Never
	case quiet > at:
		at = t.grid(quiet-1, b, k)
	}
	i := slices.Index(taskKinds[:], k)
	t.due[i], t.timed[i] = at, at
}

// deletion is the place of the task that removes files and directories whose delay is over.
const deletion = len(taskKinds) - 1

// deletes makes that task due at a time, unless it is sooner.
func (t *Tasks) deletes(at api.Time) { t.due[deletion] = min(t.due[deletion], at) }

// files makes it due when the first .deleted file has waited long enough.
func (t *Tasks) files(r *Replica) {
	for _, d := range r.Log.Doomed {
		t.deletes(api.FromMS(d.Due))
	}
}

// task runs one background task.
func (b *Broker) task(now api.Time, k event.TimerKind, e *effect.Effects) {
	switch k {
	case event.TimerRetention:
		b.Tasks.again(now, b, k, b.retentionCheck(now, e))
	case event.TimerCleaner:
		b.cleanerWakes(now, e)
	case event.TimerProducerExpiry:
		b.Tasks.again(now, b, k, b.expireProducers(now, e))
	case event.TimerRemoteLog:
		b.Tasks.again(now, b, k, b.manageRemote(now, e))
	case event.TimerFileDelete:
		b.deleteFiles(now, e)
	}
}

// later is the moment at which ms is over, or Never if that is beyond all time.
func later(ms, plus int64) api.Time {
	if ms < 0 || plus > math.MaxInt64/2000-ms {
		return api.Never
	}
	return api.FromMS(ms + plus)
}

// ahead is Never for a moment that has passed: what a task has left undone by then waits for a
// change, and not for time.
func ahead(now, at api.Time) api.Time {
	if at.MS() < now.MS() {
		return api.Never
	}
	return at
}

// retentionCheck is kafka-log-retention: every log without compact (LogManager.cleanupLogs). It
// returns the earliest moment at which time alone gives it something to do.
func (b *Broker) retentionCheck(now api.Time, e *effect.Effects) (quiet api.Time) {
	quiet = api.Never
	for i := range b.Replicas {
		if !b.Replicas[i].config().Compact {
			b.retain(now, i, e)
			quiet = min(quiet, ahead(now, retentionFrom(b.Replicas[i].Log)))
		}
	}
	return quiet
}

// retentionFrom is the earliest moment at which time alone lets retention remove something.
func retentionFrom(l *log.Log) api.Time {
	first, ms := &l.Segments[0], l.Config.LocalRetentionMS()
	if !l.Config.Delete && !l.Config.Copies() || ms < 0 || l.AwaitsCopy() ||
		len(l.Segments) == 1 && first.Size == 0 {
		return api.Never
	}
	return later(first.LargestTimestamp()+1, ms)
}

// retain runs UnifiedLog.deleteOldSegments on a replica and tells what came of it.
func (b *Broker) retain(now api.Time, i int, e *effect.Effects) {
	r := b.Own(i)
	before := r.Log.Segments
	res := r.log().DeleteOldSegments(now.MS())
	firstBatches := firstBatchTimes(before[:len(res.Removed)])
	b.rolled(r, res.Rolls, e)
	if res.LogStart != res.LogStartBefore {
		x := about(event.LogStartMoved, b.ID, r)
		x.From, x.To = res.LogStartBefore, res.LogStart
		if len(res.Removed) > 0 {
			first := &res.Removed[0]
			x.Why, x.A, x.B, x.C = first.Why, first.A, first.B, first.C
		}
		e.Tell(x)
		b.wakeFetches(now, r.TP())
		b.measure(now, r, e)
	}
	for _, rm := range res.Removed {
		x := about(event.SegmentRemoved, b.ID, r)
		x.From, x.To, x.Why = rm.Base, rm.Next-1, rm.Why
		x.A, x.B, x.C, x.D = rm.A, rm.B, rm.C, rm.Size
		x.Time = firstBatches[rm.Base]
		e.Tell(x)
	}
	b.reportKept(r, res.Kept, e)
	e.Work += int64(len(res.Removed))
	b.Tasks.files(r)
}

// firstBatchTimes has the timestamp of each segment's first batch, by base offset.
func firstBatchTimes(segments []log.Segment) map[int64]api.Time {
	times := make(map[int64]api.Time, len(segments))
	for i := range segments {
		if s := &segments[i]; len(s.Batches) > 0 {
			times[s.BaseOffset] = api.FromMS(s.Batches[0].MaxTimestamp)
		}
	}
	return times
}

// deleteFiles removes the .deleted files whose delay is over.
func (b *Broker) deleteFiles(now api.Time, e *effect.Effects) {
	b.Tasks.due[deletion] = api.Never
	for i := range b.Replicas {
		if len(b.Replicas[i].Log.Doomed) == 0 {
			continue
		}
		r := b.Own(i)
		for _, d := range r.log().DeleteDoomed(now.MS()) {
			b.fileGone(r, &d, why.FileDeleteDelay, e)
		}
		b.Tasks.files(r)
	}
	b.deleteDirectories(now, e)
}

// fileGone tells that a .deleted file has left the disk; its indexes go without a word.
func (b *Broker) fileGone(r *Replica, d *log.DoomedFile, w why.Why, e *effect.Effects) {
	if !strings.HasSuffix(d.Name, ".log"+log.SuffixDeleted) {
		return
	}
	x := about(event.FileGone, b.ID, r)
	x.From, x.A, x.B, x.Why = d.Base, d.Size, d.Due-d.DeletedAt, w
	e.Tell(x)
}

// expireProducers forgets idle producers (ProducerStateManager.removeExpiredProducers).
func (b *Broker) expireProducers(now api.Time, e *effect.Effects) (quiet api.Time) {
	quiet = api.Never
	for i := range b.Replicas {
		if len(b.Replicas[i].Log.Producers.Entries) == 0 {
			continue
		}
		r := b.Own(i)
		ms := now.MS()
		for _, p := range r.log().ExpireProducers(ms) {
			x := about(event.ProducerExpired, b.ID, r)
			x.A, x.B, x.C = p.ID, ms-p.LastTimestamp, r.config().ProducerIDExpirationMs
			x.Why = why.ProducerExpired
			e.Tell(x)
		}
		for j := range r.Log.Producers.Entries {
			quiet = min(quiet, ahead(now, later(r.Log.Producers.Entries[j].LastTimestamp,
				r.config().ProducerIDExpirationMs)))
		}
	}
	return quiet
}
