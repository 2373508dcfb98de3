package trace

import (
	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/observe"
	"highwater/sim/world"
)

// Happening is a command's own effect, a timer, or the arrival or loss of a message, within a step.
type Happening = observe.Happening

// Decision is what a node has reported within a happening.
type Decision = decision.Report

// Observe plays steps first to last again on a clone, and reports their happenings in order. Steps
// that the timeline lacks are ignored. Either function may be nil, or return false to stop at once.
//
// Before gets a happening without its effects, and after gets all of it. A command that resumes and
// does nothing is announced to before only, and the next happening takes its Index.
//
// The happening may be kept. The world is only lent for reading: Clone it to keep it. The world
// after the last happening of step n equals World(n).
func (t *Timeline) Observe(first, last int, before, after func(Happening, *world.World) bool) {
	first, last = max(first, 1), min(last, t.Len())
	if first > last {
		return
	}
	defer recoverStop()
	run, entry := t.run(first-1), t.entriesBefore(first-1)
	run.Observer = &observe.Observer{World: run.W, Before: orStop(before), After: orStop(after)}
	for n := first; n <= last; n++ {
		t.beginObserved(run, n, entry)
		entry = t.advance(run, n-1, entry)
		run.Observer.EndStep()
	}
}

// beginObserved starts step n, which continues a wait, runs the clock, or gives a command.
func (t *Timeline) beginObserved(run *sim.Run, n, entry int) {
	switch {
	case t.entriesBefore(n) == entry:
		run.Observer.BeginStep(n, event.Cause{Kind: event.CauseLine, Line: run.Wait.Line}, false)
	case t.journal.Lines[entry].IsClock():
		run.Observer.BeginStep(n, clockCause(t.commands[entry].clock), true)
	default:
		command := event.Cause{Kind: event.CauseLine, Line: line.Format(*t.commands[entry].command)}
		run.Observer.BeginStep(n, command, false)
		run.Observer.Begin(command, nil)
	}
}

// stopReplay unwinds the simulator, whose commands cannot end halfway. It never leaves Observe
// or While.
type stopReplay struct{}

func recoverStop() {
	if p := recover(); p != nil && p != (stopReplay{}) {
		panic(p)
	}
}

// While calls play, which gives commands to the player. Now and then, even within a command, it
// tells goOn the time reached, unless that is nil. If goOn says no, While returns false at once,
// and the player must be discarded. A retracing player may finish without asking.
func (p *Player) While(goOn func(api.Time) bool, play func()) (isFinished bool) {
	const pulsesPerCall = 500
	pulses := 0
	if goOn != nil {
		p.run.Pulse = func(now api.Time) {
			pulses++
			if pulses%pulsesPerCall == 0 && !goOn(now) {
				panic(stopReplay{})
			}
		}
		defer func() { p.run.Pulse = nil }()
		defer recoverStop()
	}
	play()
	return true
}

func orStop(report func(Happening, *world.World) bool) func(Happening, *world.World) {
	return func(h Happening, w *world.World) {
		if report != nil && !report(h, w) {
			panic(stopReplay{})
		}
	}
}
