package interval

import (
	"iter"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/world"
)

// How far a timer is followed. A limit that takes more stays open.
const (
	timerSpanMax  = 365 * api.Day
	timerStepsMax = 2000
)

// Future keeps what follows a step if only time passes. The runs of a handle's values mostly share
// the step that sets a timer, so they need to follow it only once.
type Future struct {
	origin uint64 // the step's hash, which covers all that led to it
	run    *sim.Run
	steps  []event.Step
}

// after yields the steps that follow step n of a trace, and simulates those that it does not have.
func (f *Future) after(trace Trace, n int) iter.Seq[*event.Step] {
	if origin := trace.Step(n).Hash; f.run == nil || f.origin != origin {
		w := trace.World(n).Clone()
		wait := sim.Wait{Kind: world.WaitTime, From: w.Now, Until: w.Now.Add(timerSpanMax)}
		*f = Future{origin: origin, run: &sim.Run{W: w, Wait: wait}}
	}
	return func(yield func(*event.Step) bool) {
		for i := range timerStepsMax {
			if i == len(f.steps) {
				step, ok := sim.Next(f.run)
				if !ok {
					return
				}
				f.steps = append(f.steps, step)
			}
			if !yield(&f.steps[i]) {
				return
			}
		}
	}
}
