package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/trait"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// settleTime is how long a jump simulates every retry after a change, and before it ends. It
// exceeds the default request, delivery, session and transaction timeouts, and a mirror's backoff.
const settleTime = 7 * api.Minute

// jumper advances time in a single step.
type jumper struct {
	*step
	changedAt api.Time
	// failures are the kinds of failed attempts that the step already shows.
	failures []event.Event
}

// thinning keeps background records at least gap apart until a jump ends. The zero value leaves
// them alone.
type thinning struct {
	gap api.Span
	end api.Time
}

// next is when the record after one is due. The last few of a jump keep their usual interval, so
// that it ends in the usual flow.
func (t thinning) next(now api.Time, usual api.Span) api.Time {
	const lastFew = 3
	return max(now.Add(usual), min(now.Add(t.gap), t.end.Add(-lastFew*usual)))
}

// jump advances time without background traffic, unless that is steady or thinned to a gap. Once
// nothing has changed for settleTime, retry loops run only at growing intervals.
// Retention, compaction and sessions keep their exact times.
func (s *step) jump(span, gap api.Span) error {
	if span <= 0 {
		return &line.Error{Key: line.ErrNoTime, Want: "jump 1h"}
	}
	s.rearm()
	s.quiet = true
	start, end := s.w.Now, s.w.Now.Add(span)
	s.thinning = thinning{gap: gap, end: end}
	if gap <= 0 {
		s.shiftTraffic(span)
	}
	j := jumper{step: s, changedAt: start}
	for s.w.Now < end && s.fell < fallsMax {
		now := s.w.Now
		next, _ := s.nextAt()
		idle, settled := api.Span(now-j.changedAt), now.Add(settleTime)
		if idle < settleTime || next > settled || end <= settled {
			j.run(min(max(next, settled), end))
			continue
		}
		s.holdRetries(min(now.Add(idle/4), end.Add(-settleTime)))
		j.run(s.retriesAt)
		s.holdRetries(0)
	}
	s.observer.Resume()
	e := plain(event.Waited, 0)
	e.From, e.To = int64(start), int64(s.w.Now)
	if s.w.Now < end {
		e.Why = why.TooMuchHappened
		eventview.WaitedFields{Happenings: int64(s.fell)}.Put(&e)
		if gap <= 0 {
			s.shiftTraffic(api.Span(s.w.Now - end))
		}
	} else if gap <= 0 && slices.ContainsFunc(s.w.Traffic, isUnsteady) {
		e.Why = why.TrafficSuspended
	}
	s.emit(e)
	return nil
}

func isUnsteady(t world.Traffic) bool { return !t.Steady }

func (s *step) shiftTraffic(by api.Span) {
	for i := range s.w.Traffic {
		t := &s.w.Traffic[i]
		if t.Steady {
			continue
		}
		t.NextAt = max(t.NextAt, s.w.Now).Add(by)
		s.alarm(t.Producer)
	}
}

// holdRetries postpones all retry timers to a time, or releases them if it is 0.
func (s *step) holdRetries(until api.Time) {
	s.observer.Resume()
	held := s.retriesAt
	s.retriesAt = until
	for _, a := range slices.Clone(s.w.Alarms) {
		s.alarm(a.Node)
	}
	for b := range s.w.AllBrokers() {
		if until == 0 && b.Up && !b.Paused { // a fetcher whose backoff has passed has no timer
			s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
				moveFetchBackoffs(b, held-1, s.w.Now)
				b.Fetch(s.w.Now, e)
			})
		}
	}
}

// firstAttemptTime is how long after its linger.ms a batch keeps its exact timers in a jump.
const firstAttemptTime = 5 * api.Second

// clientWakesInJump is a producer's next timer, postponed while a jump holds retries. A new batch
// is no retry: it lingers and is sent on time.
func (s *step) clientWakesInJump(id api.NodeID) api.Time {
	at := s.clientWakes(id)
	if at >= s.retriesAt {
		return at
	}
	c := &s.client(id).Client
	exact := api.Span(c.Config.LingerMS)*api.Millisecond + firstAttemptTime
	for i := range c.Batches {
		if b := &c.Batches[i]; b.Attempts == 0 && at <= b.CreatedAt.Add(exact) {
			return at
		}
	}
	return s.retriesAt
}

// moveFetchBackoffs reschedules the partitions whose fetch backoff lasts beyond a time. They need
// no timer to retry, because they join the next fetch of the healthy partitions.
func moveFetchBackoffs(b *broker.Broker, beyond, to api.Time) {
	for i, r := range b.Replicas {
		if r.DelayedTo > beyond && (r.Mirror == nil || !b.Throttled(to)) {
			b.Own(i).DelayedTo = to
		}
	}
}

// run advances to a time, or to the first change before it.
func (j *jumper) run(until api.Time) {
	for j.fell < fallsMax {
		j.fell++
		if at, _ := j.nextAt(); at > until {
			j.passTo(until)
			return
		}
		known := len(j.events)
		j.fall()
		fresh := slices.DeleteFunc(j.events[known:], j.repeated)
		j.events = j.events[:known+len(fresh)]
		if len(fresh) > 0 {
			j.changedAt = j.w.Now
			j.countLosses()
			return
		}
	}
}

// repeated reports whether an event is a failure that the jump has already seen, and remembers it.
func (j *jumper) repeated(e event.Event) bool {
	switch e.Kind {
	case event.MirrorState: // a write that timed out is retried with the same state
		if e.From != e.To {
			return false
		}
	case event.SendDone, event.ClientFailed:
		return false
	default:
		if e.Code == errcode.None && !e.Kind.Has(trait.Retried) {
			return false
		}
	}
	failure := event.Event{Kind: e.Kind, Node: e.Node, Peer: e.Peer, Topic: e.Topic, Part: e.Part,
		Why: e.Why, Code: e.Code}
	if slices.Contains(j.failures, failure) {
		return true
	}
	j.failures = append(j.failures, failure)
	return false
}
