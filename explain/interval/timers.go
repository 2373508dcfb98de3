package interval

import (
	"highwater/core/api"
	"highwater/sim/world"
)

// unreached is the step of a moment that a timer was set for, but that the trace does not have.
const unreached = 1 << 30

// complete adds what only the world at an interval's start knows: its setting, and the end of a
// limit that the trace does not reach.
func (h history) complete(v *Interval) {
	if v.From.Step == 0 {
		return
	}
	rule := v.Kind.rule()
	if rule.readSetting != nil {
		v.last = h.world
		if v.To.Known(h.stop) {
			v.last = h.trace.World(v.To.Step)
		}
		rule.readSetting(v, h.trace.World(v.From.Step))
	}
	if !rule.foreseeable || v.pairing == nil || v.To.Step > 0 || v.Cancelled.Step == v.From.Step {
		return
	}
	lastSeen := h.trace.Step(h.trace.Len()).At
	if v.Cancelled.Step > 0 {
		lastSeen = v.Cancelled.At
	}
	timed := h.runTimers(v)
	// A last attempt takes longer to succeed than to fail.
	const slack = api.Second
	if timed.To.Step == 0 || timed.To.At.Add(slack) < lastSeen { // a command has changed the timer
		return
	}
	v.To = timed.To
	v.Marks = append(v.Marks, timed.Marks[min(len(v.Marks), len(timed.Marks)):]...)
}

// runTimers returns an interval as it goes on if only time passes after its start. The simulator
// decides when each timer fires, so no timeout or backoff is calculated here.
func (h history) runTimers(v *Interval) Interval {
	timed := Interval{start: v.start, Node: v.Node, From: v.From}
	for _, mark := range v.Marks {
		if mark.Known(v.From.Step) {
			timed.Marks = append(timed.Marks, mark)
		}
	}
	for step := range h.future.after(h.trace, v.From.Step) {
		for i := range step.Events {
			e := &step.Events[i]
			if !h.isInternal(e) && v.pairing.note(&timed, Moment{step.At, unreached}, e) {
				return timed
			}
		}
	}
	return timed
}

// readDeadline takes the setting from a countdown of the interval's node, if that is running.
func (v *Interval) readDeadline(w *world.World, kind world.DeadlineKind) {
	for _, d := range w.Deadlines() {
		if d.Kind == kind && d.Node == v.Node {
			v.Config, v.Configured = d.Config, d.Length
		}
	}
}
