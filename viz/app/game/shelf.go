package game

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/core/api"
)

// shelfMax is how many replaced accidents can be brought back. Each keeps its worlds in memory.
const shelfMax = 5

// accidentAt is when the moves last did harm or met a dare in an open world, or else noHarm.
func (g *scripted) accidentAt() api.Span {
	last := g.lastHarm()
	for world := range g.worlds {
		if met := g.notes(world, gameplay.Met, g.end); met != nil && g.isOpen(world) {
			last = max(last, met[len(met)-1].At)
		}
	}
	return last
}

// shelve keeps the round if it has an accident, before something replaces it.
func (g *scripted) shelve() {
	if !g.hasMoves() || g.accidentAt() == noHarm {
		return
	}
	kept := g.round
	kept.worlds = nil
	for _, w := range g.worlds {
		kept.worlds = append(kept.worlds, side{home: w.home, course: w.course.Clone()})
	}
	others := slices.DeleteFunc(slices.Clone(g.shelf),
		func(r round) bool { return slices.Equal(r.script, g.script) })
	g.shelf = append(others[max(len(others)+1-shelfMax, 0):], kept)
}

// restore brings the latest accident back, and rests on it. The one that it replaces goes behind
// the others, so that further presses reach each in turn.
func (g *scripted) restore() error {
	last := len(g.shelf) - 1
	if last < 0 {
		return ErrNothingToShow
	}
	wanted, others := g.shelf[last], g.shelf[:last]
	g.shelf = nil
	g.shelve()
	g.shelf = append(g.shelf, others...)
	g.round = wanted
	g.show, g.restsAt = noShow, 0
	g.head.Playing = false
	if c := g.comparison; c != nil && c.verdict != undecided {
		g.shown = c.fixed
		return g.goTo(c.at)
	} else if c != nil {
		g.shown, g.comparison = c.harmed, nil
	}
	return g.goTo(max(g.accidentAt(), g.script.End()) + settling)
}
