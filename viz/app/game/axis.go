package game

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/core/api"
	"highwater/viz/parts/machine"
)

// events lists the times of the moves, and of the harms in all worlds, in order.
func (g *scripted) events() (times []api.Span) {
	for _, p := range g.script {
		times = append(times, p.At)
	}
	for world := range g.worlds {
		for _, n := range g.notes(world, gameplay.Damaged, g.end) {
			times = append(times, n.At)
		}
	}
	slices.Sort(times)
	return times
}

// eventsAround returns the events on both sides of a time, or else the ends of the script.
func (g *scripted) eventsAround(at api.Span) (last, next api.Span) {
	for _, event := range g.events() {
		if event > at {
			return last, event
		}
		last = event
	}
	return last, g.end
}

func (g *scripted) axis() machine.Axis {
	events := append(g.events(), g.end)
	if c := g.comparison; c != nil && c.verdict != undecided {
		events = append(events, c.at)
	}
	return machine.NewAxis(events, g.end, g.hasMoves())
}
