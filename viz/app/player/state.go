package player

import (
	"slices"
	"sync"

	"highwater/book/lesson"
	"highwater/explain/interval"
	"highwater/sim/world"
	"highwater/viz/stage/layers"
	"highwater/viz/view"
)

// caches are shared by all runs of a library.
type caches struct {
	records *view.Cache
	// states are the last ones asked for: an animation needs the same two in every frame.
	states [6]*State
	oldest int
	// reread has the worlds of one lesson's run, rereadOf, and of the runs that continue it.
	reread   sampledWorlds
	rereadOf *Run
	// future is that of the timer that was last followed in a run of futureOf.
	future   interval.Future
	futureOf *lesson.Lesson
}

// State is the world after a step, with what follows from it, each computed when first needed.
type State struct {
	Run   *Run
	Step  int
	World *world.World // to be read only

	Cleanings func() []view.Cleaning  // what the cleaner says of the logs
	Deadlines func() []world.Deadline // the waits of the world
	Summary   func() *layers.Summary  // what the cluster screen shows of it
}

// State returns the state after step n.
func (r *Run) State(n int) *State {
	c := r.caches
	for _, state := range c.states {
		if state != nil && state.Run == r && state.Step == n {
			return state
		}
	}
	state := r.StateOf(n, r.worldAfter(n))
	c.states[c.oldest] = state
	c.oldest = (c.oldest + 1) % len(c.states)
	return state
}

// StateOf is the state of a world at the end of step n, or within the next one.
func (r *Run) StateOf(n int, w *world.World) *State {
	return &State{Run: r, Step: n, World: w, Deadlines: sync.OnceValue(w.Deadlines),
		Cleanings: sync.OnceValue(func() []view.Cleaning { return view.Cleanings(w) }),
		Summary:   sync.OnceValue(func() *layers.Summary { return layers.Summarize(w) })}
}

// worldAfter keeps the worlds of a lesson's stops, which every layout of a scene reads.
func (r *Run) worldAfter(step int) *world.World {
	stop := slices.Index(r.Steps, step)
	if stop < 0 || r.Forked {
		return r.walk.Peek(step)
	}
	if r.derived.stopWorlds == nil {
		r.derived.stopWorlds = make([]*world.World, len(r.Steps))
	}
	if r.derived.stopWorlds[stop] == nil {
		r.derived.stopWorlds[stop] = r.walk.Peek(step)
	}
	return r.derived.stopWorlds[stop]
}

// World returns the world after step n, to be read only.
func (r *Run) World(n int) *world.World { return r.State(n).World }

// Records is the cache of decoded records.
func (r *Run) Records() *view.Cache { return r.caches.records }

func (c *caches) futureIn(l *lesson.Lesson) *interval.Future {
	if c.futureOf != l {
		c.futureOf = l
		c.future = interval.Future{}
	}
	return &c.future
}
