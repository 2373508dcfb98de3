package trace

import (
	"errors"
	"fmt"
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/world"
)

// A clock step lets time pass without a command, and holds everything that happened meanwhile. The
// resulting world does not depend on how the time is divided, so adjacent clock steps can be folded
// into one. That keeps the timeline and the link of a long-running cluster small.

const (
	// clockWorkMax bounds the work of all clock steps, and so the time that a link takes to open.
	clockWorkMax = 1_500_000
	// idleWorkEvery makes time count as work even if nothing happens in it.
	idleWorkEvery = 50 * api.Millisecond
	// clockEventsMax is how many routine events, and how many others, a clock step keeps.
	clockEventsMax = 256
)

// ErrClockLimit is returned when the clock has run as long as one history allows.
var ErrClockLimit = errors.New("the clock has reached the limit of one history")

// IsClock reports whether the entry is a clock step. Its Text is then the duration.
func (e Entry) IsClock() bool {
	return e.RunOn && e.Text != "" && e.Text[0] >= '0' && e.Text[0] <= '9'
}

// RunClock adds a clock step of the given length.
func (p *Player) RunClock(span api.Span) error { return p.addClockStep(span, false) }

// RunClockToEvent is like RunClock, but ends the step as soon as something has happened.
func (p *Player) RunClockToEvent(span api.Span) error { return p.addClockStep(span, true) }

func (p *Player) replayClock(e Entry) error {
	span, err := api.ParseSpan(e.Text)
	if err != nil {
		return err
	}
	return p.RunClock(span)
}

func (p *Player) addClockStep(span api.Span, toEvent bool) error {
	t := &p.t
	switch {
	case span <= 0:
		return fmt.Errorf("the clock cannot run for %s: expected a positive duration", span)
	case len(t.journal.Lines) >= LinesMax || t.clockWork >= clockWorkMax:
		return ErrClockLimit
	}
	start, work := p.run.W.Now, p.run.Work
	step := runClock(p.run, span, toEvent, clockWorkMax-t.clockWork)
	if err := p.run.Err; err != nil {
		p.takeBack(*p)
		return err
	}
	passed := api.Span(step.At - start)
	t.clockWork += p.run.Work - work
	t.appendClock(step, passed)
	if p.stepsSinceSnapshot() >= snapEvery || passed > api.Second {
		p.extraSnaps = 0
		p.snapshot()
	}
	if passed < span && !toEvent {
		return ErrClockLimit
	}
	return nil
}

func (t *Timeline) appendClock(step event.Step, span api.Span) {
	entry := Entry{At: len(t.steps), Text: span.String(), RunOn: true}
	step.N = len(t.steps) + 1
	t.journal.Lines = append(t.journal.Lines, entry)
	t.commands = append(t.commands, parsedEntry{clock: span})
	t.steps = append(t.steps, step)
}

// runClock advances a run, a second at a time, until the span or the budget of work is used up.
func runClock(r *sim.Run, span api.Span, toEvent bool, budget int64) event.Step {
	start, end, work := r.W.Now, r.W.Now.Add(span), r.Work
	merged := event.Step{N: r.Steps + 1, Cause: clockCause(span), Hash: r.Chain}
	for r.W.Now < end && r.Work-work < budget && r.Err == nil {
		from := r.W.Now
		r.Wait = sim.Wait{Kind: world.WaitTime, From: from, Until: min(end, from.Add(api.Second))}
		for step, ok := sim.Next(r); ok; step, ok = sim.Next(r) {
			if r.Wait.Kind == world.WaitNone {
				step.Events = slices.DeleteFunc(step.Events,
					func(e event.Event) bool { return e.Kind == event.Waited })
			} else if toEvent && len(merged.Events) == 0 {
				end = max(r.W.Now, start+1)
				r.Wait.Until, merged.Cause = end, step.Cause
			}
			mergeStep(&merged, step)
		}
		r.Work += int64(api.Span(r.W.Now-from) / idleWorkEvery)
	}
	r.Steps, r.Chain = merged.N, merged.Hash
	merged.Hash += uint64(r.W.Now) // the same however the time was divided
	merged.At, merged.Events = r.W.Now, latestEvents(merged.Events)
	return merged
}

func clockCause(span api.Span) event.Cause {
	return event.Cause{Kind: event.CauseLine, Line: "wait " + span.String()}
}

// mergeStep adds a step's events to another's, and the first violation of each invariant.
func mergeStep(into *event.Step, step event.Step) {
	into.At = step.At
	into.Events = append(into.Events, step.Events...)
	if len(into.Events) > 8*clockEventsMax {
		into.Events = latestEvents(into.Events)
	}
	for _, v := range step.Broken {
		same := func(o event.Violation) bool { return o.Name == v.Name }
		if !slices.ContainsFunc(into.Broken, same) {
			into.Broken = append(into.Broken, v)
		}
	}
}

// latestEvents keeps the last clockEventsMax routine events, and as many of the others.
func latestEvents(events []event.Event) []event.Event {
	if len(events) <= clockEventsMax {
		return events
	}
	kept := make([]event.Event, 0, clockEventsMax)
	routine, others := 0, 0
	for i := len(events) - 1; i >= 0; i-- {
		count := &others
		if Routine(events[i].Kind) {
			count = &routine
		}
		*count++
		if *count <= clockEventsMax {
			kept = append(kept, events[i])
		}
	}
	slices.Reverse(kept)
	return kept
}

// Routine reports whether events of a kind keep occurring as long as clients send and retry.
func Routine(kind event.Kind) bool {
	switch kind {
	case event.Appended, event.Fetched, event.HighWatermarkMoved, event.LastStableMoved,
		event.Sent, event.Arrived, event.Connected, event.Disconnected, event.OffsetCommitted,
		event.MemberFetched, event.Refused, event.FetchRefused, event.GroupOffset:
		return true
	}
	return kind >= event.ClientAppended && kind <= event.SendDone
}

// entriesBefore counts the journal entries that steps 1 to n come from.
func (t *Timeline) entriesBefore(n int) int {
	lines := t.journal.Lines
	return sort.Search(len(lines), func(i int) bool { return lines[i].At >= n })
}

// ClockSpan is the length of step n if it is a clock step, and otherwise 0.
func (t *Timeline) ClockSpan(n int) api.Span {
	if i := t.entriesBefore(n) - 1; i >= 0 && t.journal.Lines[i].IsClock() {
		return t.commands[i].clock
	}
	return 0
}

// Pin keeps the clock steps so far from being folded, because a lesson's stops refer to them.
func (p *Player) Pin() { p.t.pinned = p.Len() }

// Unpinned returns the same history, in which all clock steps can be folded and split again.
func (t *Timeline) Unpinned() *Timeline {
	out := *t
	out.pinned = 0
	return &out
}

// ClockStart returns the last step up to n that is pinned or is not a clock step.
func (t *Timeline) ClockStart(n int) int {
	for i := t.entriesBefore(n) - 1; n > t.pinned && t.journal.Lines[i].IsClock(); i-- {
		n--
	}
	return n
}

// WithBoundary returns the same history, in which FoldClock does not merge step n with later ones.
func (t *Timeline) WithBoundary(n int) *Timeline {
	at := t.Step(n).At
	if slices.Contains(t.boundaries, at) {
		return t
	}
	out := *t
	out.boundaries = append(slices.Clip(t.boundaries), at)
	return &out
}

func (t *Timeline) boundariesUpTo(n int) []api.Time {
	return slices.DeleteFunc(slices.Clone(t.boundaries),
		func(at api.Time) bool { return n == 0 || at > t.Step(n).At })
}

// FoldClock returns the timeline up to step end, with the clock steps that lead up to it merged
// into one, except for the last keep of them. It does not merge across a boundary.
func (t *Timeline) FoldClock(end, keep int) *Timeline {
	first, last := t.ClockStart(end), end-keep
	if last <= first {
		first = end
	}
	out, entries := *t, t.entriesBefore(first)
	out.pinned, out.boundaries = min(t.pinned, end), t.boundariesUpTo(end)
	out.steps, out.commands = slices.Clone(t.steps[:first]), slices.Clone(t.commands[:entries])
	out.journal.Lines = slices.Clone(t.journal.Lines[:entries])
	out.snaps = slices.DeleteFunc(slices.Clone(t.snaps), func(s snap) bool { return s.at > first })
	var merged event.Step
	var span api.Span
	for n := first + 1; n <= end; n++ {
		s := t.snapAt(n)
		if n > last {
			out.appendClock(t.Step(n), t.ClockSpan(n))
		} else {
			mergeStep(&merged, t.Step(n))
			span += t.ClockSpan(n)
		}
		foldEnds := n == last || n < last && slices.Contains(t.boundaries, t.Step(n).At)
		if foldEnds {
			merged.Cause, merged.Hash = clockCause(span), t.Step(n).Hash
			merged.Events = latestEvents(merged.Events)
			out.appendClock(merged, span)
			if n == last || span > t.ClockSpan(n) { // an earlier fold may have been thinned out
				s = snap{at: n, run: t.run(n)}
			}
			merged, span = event.Step{}, 0
		}
		if (foldEnds || n > last) && s.at == n {
			out.snaps = append(out.snaps, snap{at: out.Len(), entry: len(out.commands), run: s.run})
		}
	}
	return &out
}
