package trace

import (
	"highwater/sim"
	"highwater/sim/world"
)

// Walk is a timeline for one reader who mostly asks for one moment after the other: it goes on from
// the moment that it was asked for last, where a timeline begins at a snapshot each time.
type Walk struct {
	*Timeline
	run       *sim.Run
	at, entry int
}

// Walk begins to read a timeline.
func (t *Timeline) Walk() *Walk { return &Walk{Timeline: t} }

// World returns the world after step n, as Timeline.World does.
func (w *Walk) World(n int) *world.World {
	if s := w.snapAt(n); w.run == nil || n < w.at || w.at < s.at {
		w.run, w.at, w.entry = s.run.Clone(), s.at, s.entry
	}
	for ; w.at < n; w.at++ {
		w.entry = w.advance(w.run, w.at, w.entry)
	}
	return w.run.W.Clone()
}

// Peek is World for a caller who only reads. It does not copy a world that the timeline has kept.
func (w *Walk) Peek(n int) *world.World {
	if s := w.snapAt(n); s.at == n {
		return s.run.W
	}
	return w.World(n)
}
