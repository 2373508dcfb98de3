package gameplay

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/trace"
)

// A stored world grows with its logs, so a course stores few of the old ones.
const (
	// keepEvery is the time after which a course keeps its place, which bounds a rewind's work.
	keepEvery = 15 * api.Second
	// recentTime is for how long every kept place has its world stored.
	recentTime = 2*api.Minute + keepEvery
	// Of the older places, those around the latest presses have, and a few at even distances.
	recentPresses, evenPlaces = 8, 6
)

func (c *Course) keep() {
	c.step = c.player.Len()
	c.notes = slices.Clip(c.notes) // a branch must not write over the notes of a clone
	c.kept = append(c.kept, c.place)
}

// folded returns another player, in which the ticks since the last kept place are one step.
func (c *Course) folded() *trace.Player {
	tl := c.player.Timeline().FoldClock(c.player.Len(), 0)
	if c.at%keepEvery == 0 {
		tl = tl.WithBoundary(tl.Len()).Thinned(c.worthStoring())
	}
	return trace.NewPlayer(tl, tl.Len())
}

// worthStoring returns the test of the steps whose worlds stay stored.
func (c *Course) worthStoring() func(step int) bool {
	distance := keepEvery
	for distance*evenPlaces < c.at {
		distance *= 2
	}
	var old []int
	var recentFrom int
	for i, p := range c.kept[:len(c.kept)-1] {
		if p.at >= c.at-recentTime {
			break
		}
		next := c.kept[i+1]
		leadsToPress := next.made > p.made && next.made > c.made-recentPresses
		if leadsToPress || p.at%distance == 0 {
			old = append(old, p.step)
		}
		recentFrom = next.step
	}
	start := c.kept[0].step
	return func(step int) bool {
		return step <= start || step >= recentFrom || slices.Contains(old, step)
	}
}

// Clone returns a course that stays as this one is now.
func (c *Course) Clone() *Course {
	clone := *c
	clone.kept = slices.Clone(c.kept)
	clone.notes = slices.Clone(c.notes)
	clone.player = trace.NewPlayer(c.player.Timeline(), c.player.Len())
	clone.past = nil
	return &clone
}
