package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// settleTime is how long a jump simulates every retry of a producer after a change, and before it
// ends. It exceeds the default request, delivery, session and transaction timeouts.
const settleTime = 7 * api.Minute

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
// nothing has changed for settleTime, producers retry only at growing intervals.
func (s *step) jump(span, gap api.Span) error {
	if span <= 0 {
		return &line.Error{Key: line.ErrNoTime, Want: "jump 1h"}
	}
	s.rearm()
	s.quiet = true
	start, end := s.w.Now, s.w.Now.Add(span)
	s.jumpEnd, s.thinning = end, thinning{gap: gap, end: end}
	if gap <= 0 {
		s.shiftTraffic(span)
	}
	for changedAt := start; s.w.Now < end && s.fell < fallsMax; {
		now := s.w.Now
		next, _ := s.nextAt()
		idle, settled := api.Span(now-changedAt), now.Add(settleTime)
		until := min(max(next, settled), end)
		if idle >= settleTime && next <= settled && end > settled {
			until = min(now.Add(idle/4), end.Add(-settleTime))
			s.holdRetries(until)
		}
		known := len(s.events)
		s.runToChange(until)
		if len(s.events) > known {
			changedAt = s.w.Now
			s.countLosses()
		}
		s.holdRetries(0)
	}
	s.observer.Resume()
	e := plain(event.Waited, 0)
	e.From, e.To = int64(start), int64(s.w.Now)
	if gap <= 0 && slices.ContainsFunc(s.w.Traffic, isUnsteady) {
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

// holdRetries postpones the producers' retries to a time, or releases them if it is 0.
func (s *step) holdRetries(until api.Time) {
	if until == s.retriesAt {
		return
	}
	s.observer.Resume()
	s.retriesAt = until
	s.renewAlarms()
}

func (s *step) renewAlarms() {
	for _, a := range slices.Clone(s.w.Alarms) {
		s.alarm(a.Node)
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

// runToChange advances to a time, or to the first event before it.
func (s *step) runToChange(until api.Time) {
	for known := len(s.events); len(s.events) == known; {
		if _, isDue := s.advance(until); !isDue {
			s.passTo(until)
			return
		}
	}
}
