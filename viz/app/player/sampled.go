package player

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/view"
)

// source is the history that the screens of one partition derive their data from.
func (r *Run) source() view.Source {
	if !r.OnClusterScreen() {
		return rereadHistory{Walk: r.walk, run: r}
	}
	if r.sampled == nil || len(r.sampled) > sampledMax {
		r.sampled = sampledWorlds{}
	}
	return &sampledHistory{Walk: r.Timeline.Walk(), run: r}
}

// rereadHistory keeps the worlds that it has replayed. Several readers go through a run from its
// first step, and go again through each run that a learner continues it with.
type rereadHistory struct {
	*trace.Walk
	run *Run
}

func (h rereadHistory) World(n int) *world.World {
	r, c := h.run, h.run.caches
	if n == 0 {
		return h.Walk.World(0)
	}
	if c.rereadOf != r.Home() || len(c.reread) > sampledMax {
		c.rereadOf, c.reread = r.Home(), sampledWorlds{}
	}
	id := identify(h.Timeline, n)
	if c.reread[id] == nil {
		for _, stop := range r.Steps {
			if stop < n && !r.Forked {
				r.worldAfter(stop) // it is on the way, and the layout will need it
			}
		}
		c.reread[id] = r.worldAfter(n)
	}
	return c.reread[id]
}

// sampledWorlds are worlds that were replayed, so that the next reader or tick need not.
type sampledWorlds map[sampledStep]*world.World

// sampledStep identifies a step and all that led to it.
type sampledStep struct {
	n    int
	at   api.Time
	hash uint64
}

func identify(t *trace.Timeline, n int) sampledStep {
	step := t.Step(n)
	return sampledStep{n: n, at: step.At, hash: step.Hash}
}

const sampledMax = 1024

// sampledHistory is a history that is cheap to read again after every tick. It omits the producers'
// bookkeeping, and gives all ticks in a row the world of the last one. In the sandbox, the steps of
// one command share a world in the same way.
type sampledHistory struct {
	*trace.Walk
	run      *Run
	from, to int
	world    *world.World
}

func (h *sampledHistory) Step(n int) event.Step {
	step := h.Walk.Step(n)
	isSend := func(e event.Event) bool { return e.Kind == event.ClientAppended }
	if slices.ContainsFunc(step.Events, isSend) {
		step.Events = slices.DeleteFunc(slices.Clone(step.Events), isSend)
	}
	if h.ClockSpan(n) > 0 || strings.HasPrefix(step.Cause.Line, "jump") {
		step.Cause.Kind = event.CauseTimer // its writes may not have been acknowledged
	}
	return step
}

func (h *sampledHistory) World(n int) *world.World {
	if h.world == nil || n < h.from || n > h.to {
		h.from, h.to = n, n
		for h.to < h.Len() && h.together(h.to) {
			h.to++
		}
		h.world = h.after(h.to)
	}
	return h.world
}

// together reports whether step n shares its world with the next one.
func (h *sampledHistory) together(n int) bool {
	if h.ClockSpan(n) > 0 || h.ClockSpan(n+1) > 0 {
		return h.ClockSpan(n) > 0 && h.ClockSpan(n+1) > 0
	}
	return n > 0 && h.run.Live() && h.Walk.Step(n+1).Cause.Kind != event.CauseLine
}

func (h *sampledHistory) after(n int) *world.World {
	switch {
	case n == 0:
		return h.Walk.World(0)
	case n == h.Len():
		return h.run.walk.World(n) // it follows the playhead, and so has little to replay
	}
	id := identify(h.Timeline, n)
	if h.run.sampled[id] == nil {
		h.run.sampled[id] = h.Walk.World(n)
	}
	return h.run.sampled[id]
}
