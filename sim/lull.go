package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/trait"
)

// LullTime is how long brokers' retries are told once nothing else happens.
//
// Most timers are set only when they can change something. A retry is different, since only trying
// shows that it fails. So retries are then watched for as long again, and if they keep a rhythm,
// whole periods of it are skipped.
const LullTime = 10 * api.Minute

// lull is the time in which brokers have only repeated their failures.
type lull struct {
	since api.Time
	// failures are the kinds of failed attempts that have been told. They never change in place.
	failures []event.Event
}

// watch has the values that the brokers' retry timers have taken in a lull.
type watch struct {
	values map[retryTimer][]api.Time
	// skipAt is when they are next searched for rhythms.
	skipAt api.Time
	// failed counts the watches before it that found none. Each is twice as long as the last.
	failed int
}

// retryTimer names one of the times of broker.RetryTimers.
type retryTimer struct {
	node   api.NodeID
	name   string
	number int64
	field  int
}

// followLull looks at the events after the known ones, and drops the failures that need no telling.
func (s *step) followLull(cause event.Cause, known int) {
	isJump, isOld, isChange := s.jumpEnd != 0, s.w.Now > s.lull.since.Add(LullTime), false
	fresh := slices.DeleteFunc(s.events[known:], func(e event.Event) bool {
		isRepeated := s.noteFailure(e)
		isChange = isChange || !isRepeated
		return isRepeated && (isJump || isOld && !isChange)
	})
	s.events = s.events[:known+len(fresh)]
	if isChange {
		s.lull.since = s.w.Now
	}
	if isChange || produces(cause.Node) && (isJump || cause.Node == cause.Node.Process()) {
		s.watch = watch{} // what a client does may have no event
	}
}

// noteFailure reports whether an event is a failure that the lull has had, and remembers it. A jump
// remembers it after the lull too.
func (s *step) noteFailure(e event.Event) bool {
	if !isFailure(e) {
		if s.jumpEnd == 0 {
			s.lull.failures = nil
		}
		return false
	}
	failure := event.Event{Kind: e.Kind, Node: e.Node, Peer: e.Peer, Topic: e.Topic, Part: e.Part,
		Why: e.Why, Code: e.Code}
	if slices.Contains(s.lull.failures, failure) {
		return true
	}
	s.lull.failures = append(slices.Clip(s.lull.failures), failure)
	return false
}

func isFailure(e event.Event) bool {
	switch e.Kind {
	case event.MirrorState: // a write that timed out is retried with the same state
		return e.From == e.To
	case event.SendDone, event.ClientFailed:
		return false
	}
	return e.Code != errcode.None || e.Kind.Has(trait.Retried)
}

// skipRetries moves the retry timers on by whole periods, to shortly before a time or whatever else
// is due first. The last period is played, so the brokers are then as if all had been.
func (s *step) skipRetries(until api.Time) {
	now := s.w.Now
	s.lull.since = cmp.Or(s.lull.since, now)
	if now <= s.lull.since.Add(LullTime) {
		return
	}
	s.watchRetries()
	if now < s.watch.skipAt || s.w.Net.Next().At <= now.Add(LullTime) {
		return
	}
	var loops []loop
	s.eachRetryTimer(func(timer retryTimer, at *api.Time) {
		if values := s.watch.values[timer]; len(values) > 2 {
			loops = append(loops, loop{at, *at, values, periodOf(now, values)})
		}
	})
	if slices.ContainsFunc(loops, func(l loop) bool { return l.period == 0 }) {
		s.watch = watch{failed: s.watch.failed + 1}
		return
	}
	for _, l := range loops {
		*l.timer = api.Never
	}
	until = min(until, s.w.Net.Next().At)
	for _, a := range s.w.Alarms {
		at, _ := s.wake(a.Node)
		until = min(until, at)
	}
	for _, l := range loops {
		period := l.period
		for _, other := range loops { // one that drives a slower one must stay in step with it
			if other.period%l.period == 0 {
				period = max(period, other.period)
			}
		}
		l.skip(max((until-now)/period-1, 0) * period)
	}
	s.watch.skipAt = until.Add(LullTime)
	s.renewAlarms()
}

// loop is a retry timer that keeps a rhythm, with its present value and those before.
type loop struct {
	timer  *api.Time
	at     api.Time
	values []api.Time
	period api.Time
}

func (l loop) skip(by api.Time) {
	*l.timer = l.at
	if isSet(l.at) {
		*l.timer += by
	}
	for i := range l.values {
		l.values[i] += by
	}
}

func (s *step) watchRetries() {
	if s.watch.values == nil {
		s.watch.values = map[retryTimer][]api.Time{}
		s.watch.skipAt = s.w.Now.Add(LullTime << s.watch.failed)
	}
	s.eachRetryTimer(func(timer retryTimer, at *api.Time) {
		if seen := s.watch.values[timer]; isSet(*at) && (seen == nil || seen[len(seen)-1] != *at) {
			s.watch.values[timer] = append(seen, *at)
		}
	})
}

// eachRetryTimer visits those of the brokers and of the MirrorMakers' producers. An application's
// producer has jitter, so its retries keep no rhythm. Nor do those that a jump thins out.
func (s *step) eachRetryTimer(visit func(retryTimer, *api.Time)) {
	var node api.NodeID
	each := func(name string, number int64, times ...*api.Time) {
		for i, at := range times {
			visit(retryTimer{node, name, number, i}, at)
		}
	}
	for b := range s.w.AllBrokers() {
		node = b.ID
		s.w.EditBroker(node).RetryTimers(each)
	}
	for i := 0; i < len(s.w.Makers) && s.jumpEnd == 0; i++ {
		for _, p := range s.w.Makers[i].Clients {
			node = p.ID
			s.client(node).Client.RetryTimers(each)
		}
	}
}

func isSet(at api.Time) bool { return at != 0 && at != api.Never }

// periodOf is the shortest time after which a timer's values have always repeated. It is 0 if they
// have not, or not for all of the last LullTime.
func periodOf(now api.Time, values []api.Time) api.Time {
	for n := 1; 2*n < len(values); n++ {
		period, i := values[n]-values[0], n
		for i < len(values) && values[i]-values[i-n] == period {
			i++
		}
		if i == len(values) {
			if values[i-1]+2*period < max(now, values[0].Add(LullTime)) {
				return 0
			}
			return period
		}
	}
	return 0
}
