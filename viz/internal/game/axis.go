package game

import (
	"slices"

	"highwater/core/api"
	"highwater/internal/gameplay"
)

const (
	// Of a long pause, the time bar has only the first pauseHead and the last pauseTail.
	pauseHead, pauseTail = 16 * api.Second, 4 * api.Second
	axisLeast            = 15 * api.Second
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

// axis maps the clock to the time bar, on which idle time takes no room.
type axis struct {
	gaps   []gap
	length api.Span
}

// gap is a time that the bar leaves out.
type gap struct{ from, to api.Span }

func (g *scripted) axis() (a axis) {
	events := append(g.events(), g.end)
	if c := g.comparison; c != nil && c.verdict != undecided {
		events = append(events, c.at)
		slices.Sort(events)
	}
	from := pauseHead
	if g.hasMoves() {
		from = 0
	}
	for _, event := range events {
		if to := event - pauseTail; to > from {
			a.gaps = append(a.gaps, gap{from: from, to: to})
		}
		from = event + pauseHead
	}
	a.length = max(a.place(g.end), axisLeast)
	return a
}

// place is how far along the bar a time lies.
func (a axis) place(at api.Span) api.Span {
	place := at
	for _, g := range a.gaps {
		place -= max(min(at, g.to)-g.from, 0)
	}
	return place
}

func (a axis) share(at api.Span) float32 { return float32(a.place(at)) / float32(a.length) }

// time is the inverse of share.
func (a axis) time(share float64) api.Span {
	at := api.Span(share * float64(a.length))
	for _, g := range a.gaps {
		if at >= g.from {
			at += g.to - g.from
		}
	}
	return at
}
