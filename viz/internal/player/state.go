package player

import (
	"highwater/core/world"
	"highwater/viz/internal/topology"
	"highwater/viz/view"
)

// caches are shared by all runs of a library.
type caches struct {
	records *view.Cache
	// states are the last ones asked for: an animation needs the same two in every frame.
	states [6]*State
	oldest int
}

// State is the world after a step, with what follows from it, each computed when first needed.
type State struct {
	Run   *Run
	Step  int
	World *world.World // to be read only

	cleaning *[]view.Cleaning
	topology *topology.Summary
	waits    *[]world.Deadline
}

// State returns the state after step n.
func (r *Run) State(n int) *State {
	c := r.caches
	for _, state := range c.states {
		if state != nil && state.Run == r && state.Step == n {
			return state
		}
	}
	state := &State{Run: r, Step: n, World: r.walk.World(n)}
	c.states[c.oldest] = state
	c.oldest = (c.oldest + 1) % len(c.states)
	return state
}

// World returns the world after step n, to be read only.
func (r *Run) World(n int) *world.World { return r.State(n).World }

// Records is the cache of decoded records.
func (r *Run) Records() *view.Cache { return r.caches.records }

// Cleanings are what the cleaner says of the logs.
func (k *State) Cleanings() []view.Cleaning {
	if k.cleaning == nil {
		c := view.Cleanings(k.World)
		k.cleaning = &c
	}
	return *k.cleaning
}

// Deadlines are the waits of the world.
func (k *State) Deadlines() []world.Deadline {
	if k.waits == nil {
		waits := k.World.Deadlines()
		k.waits = &waits
	}
	return *k.waits
}

// Summary is what the cluster screen shows of the world.
func (k *State) Summary() *topology.Summary {
	if k.topology == nil {
		k.topology = topology.Summarize(k.World)
	}
	return k.topology
}
