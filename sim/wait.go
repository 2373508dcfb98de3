package sim

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// quietLimit is how long a wait for quiet or for a change lasts at most.
const quietLimit = 30 * api.Day

// fallsMax is how many messages and timers one command may take. Tests give up earlier.
var fallsMax = 1_000_000

// waitRecordsMax is how many records of background traffic the rest of a wait may send.
const waitRecordsMax = 20_000

func (r *Run) beginWait(c world.Command) error {
	span := c.Span
	if c.Wait != world.WaitTime && span == 0 {
		span = quietLimit
	}
	if span <= 0 {
		return &line.Error{Key: line.ErrNoTime, Want: "wait 3s"}
	}
	r.Wait = Wait{Kind: c.Wait, From: r.W.Now, Until: r.W.Now.Add(span), Line: line.Format(c)}
	return nil
}

// Next lets time run to the next step of the wait that is going on. There is none when the world
// stands still, or when the run has got its Err.
func Next(r *Run) (event.Step, bool) { return r.next(false) }

// Rest is Next for all that is left of the wait. Like a burst, its step hides the traffic.
func Rest(r *Run) (event.Step, bool) {
	var records int64
	for _, t := range r.W.Traffic {
		if r.Wait.Kind == world.WaitTime && !(&step{w: r.W}).client(t.Producer).Client.Closed {
			records += int64(api.Span(r.Wait.Until-r.W.Now) / t.Every)
		}
	}
	if records > waitRecordsMax {
		r.Wait.Fell = fallsMax // which refuses it at once
	}
	return r.next(true)
}

func (r *Run) next(isWhole bool) (event.Step, bool) {
	if r.Wait.Kind == world.WaitNone {
		return event.Step{}, false
	}
	s := step{w: r.W, fell: r.Wait.Fell, lull: r.Wait.lull, quiet: isWhole, dated: isWhole,
		observer: r.Observer, pulse: r.Pulse, worked: &r.Work}
	for !r.waitOver(&s) {
		cause, isDue := s.advance(r.Wait.Until)
		if !isDue {
			break
		}
		if len(s.events) == 0 || isWhole {
			s.countLosses() // or the moment of a loss would depend on where the wait ends
			continue
		}
		if r.Wait.Kind == world.WaitQuiet {
			s.deliverSilentMarkers()
		}
		// A step costs more the more there is on the wire: its invariants look at all of it.
		r.Wait.Fell, r.Wait.lull = s.fell+len(r.W.Net.Conns)*len(r.W.Net.Messages)/64, s.lull
		made := r.finish(&s, cause)
		if r.Wait.Kind == world.WaitChange || r.waitOver(&s) {
			r.Wait = Wait{}
		}
		return made, r.Err == nil
	}
	made := r.endWait(&s)
	return made, r.Err == nil
}

// waitOver tells whether what the wait is for has come.
func (r *Run) waitOver(s *step) bool {
	return r.Wait.Kind == world.WaitQuiet && s.calm() && !s.markerArrivesNow()
}

// endWait makes the step in which the rest of a wait passes. A wait for time always ends with one,
// so that whether a wait is over is a fact of the run and never has to be tried out.
func (r *Run) endWait(s *step) event.Step {
	wait := r.Wait
	r.Wait = Wait{}
	e := plain(event.Waited, 0)
	if wait.Kind != world.WaitQuiet || !s.calm() {
		s.passTo(wait.Until)
	}
	s.observer.Resume()
	e.From, e.To = int64(wait.From), int64(r.W.Now)
	s.emit(e)
	return r.finish(s, event.Cause{Kind: event.CauseLine, Line: wait.Line})
}

// runUntil lets everything fall due up to a moment, as part of the step that is being made.
func (s *step) runUntil(t api.Time) {
	for isDue := true; isDue; {
		_, isDue = s.advance(t)
	}
	s.passTo(t)
}

// advance lets happen what is due first, unless that is after a time or the command is past its
// limit. It returns the cause of what followed.
func (s *step) advance(until api.Time) (cause event.Cause, isDue bool) {
	s.skipRetries(max(until, s.jumpEnd))
	if at, _ := s.nextAt(); at > until || s.fell >= fallsMax {
		return event.Cause{}, false
	}
	s.fell++
	known := len(s.events)
	cause = s.fall()
	s.followLull(cause, known)
	return cause, true
}

// firstAlarm is the alarm that rings first, -1 if there is none.
func (s *step) firstAlarm() int {
	best := -1
	for i := range s.w.Alarms {
		a := &s.w.Alarms[i]
		if best < 0 || a.At < s.w.Alarms[best].At ||
			a.At == s.w.Alarms[best].At && a.Seq < s.w.Alarms[best].Seq {
			best = i
		}
	}
	return best
}

// nextAt is when something falls due next; false if nothing ever does.
func (s *step) nextAt() (api.Time, bool) {
	at := s.w.Net.Next().At
	if i := s.firstAlarm(); i >= 0 {
		at = min(at, s.w.Alarms[i].At)
	}
	return at, at != api.Never
}

// fall lets happen what is due first, and returns the cause of what followed.
func (s *step) fall() event.Cause {
	if s.pulse != nil {
		*s.worked, s.work = *s.worked+s.work, 0
		s.pulse(s.w.Now)
	}
	s.observer.End()
	defer s.scheduleMembers()
	d, i := s.w.Net.Next(), s.firstAlarm()
	s.work += 2
	if i < 0 || d.What != network.Nothing && d.Before(s.w.Alarms[i].At, s.w.Alarms[i].Seq) {
		s.w.Now = max(s.w.Now, d.At)
		s.sample()
		return s.falls(d)
	}
	a := s.w.Alarms[i]
	s.w.Now = max(s.w.Now, a.At)
	s.sample()
	return s.ring(a)
}
