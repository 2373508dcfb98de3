package game

import (
	"slices"

	"highwater/book/gameplay"
	"highwater/core/api"
)

// A game's stops are its start, those after each move, and the ending of a show. The clock runs
// through them, unless the reader steps, gives a talk or wants no motion.

const (
	// beforeMove is how long before the next move a stop lies at the latest.
	beforeMove = 3 * gameplay.Tick
	// A result that comes less than beforeEnding before the ending of a show gives way to that.
	beforeEnding = 6 * api.Second
)

// pressIn names a press of the script in one world.
type pressIn struct{ world, press int }

// stopsOf lists those between a press and the next in the world on screen, in order.
func (g *scripted) stopsOf(press int) []gameplay.Stop {
	from, limit := g.script[press].At, gameplay.ScriptMax
	if press+1 < len(g.script) {
		if g.script[press+1].At == from { // no moment has it alone
			return nil
		}
		limit = max(g.script[press+1].At-beforeMove, from)
	}
	key := pressIn{world: g.shown, press: press}
	if g.stops[key] == nil {
		g.stops[key] = g.worlds[g.shown].course.StopsAfter(from, limit)
	}
	stops := slices.Clone(g.stops[key])
	var harmedRows []int
	for _, n := range g.notes(g.shown, gameplay.Damaged, limit) {
		if n.At < from || slices.Contains(harmedRows, n.Row) {
			continue
		}
		harmedRows = append(harmedRows, n.Row)
		if n.At > stops[len(stops)-1].At { // a late harm
			stops = append(stops, gameplay.Stop{At: min(n.At+settling, limit)})
		}
	}
	if ending := g.ending(); ending > 0 && g.pressAt(ending) == press {
		earliest := ending
		if c := g.comparison; c != nil && g.shown == c.fixed {
			earliest = c.earliest // so the stops are the same before and after its verdict
		}
		stops = append(slices.DeleteFunc(stops, func(s gameplay.Stop) bool {
			return s.At >= earliest || !s.IsMidway && s.At > earliest-beforeEnding
		}), gameplay.Stop{At: ending})
	}
	return stops
}

// pressAt is the index of the last press up to a time, or -1.
func (g *scripted) pressAt(at api.Span) int { return len(g.script.Until(at)) - 1 }

// ending is where the script's show rests, or 0. A replay that is under way may yet rest later.
func (g *scripted) ending() api.Span {
	if c := g.comparison; c != nil && g.shown == c.fixed {
		return c.at
	}
	return g.showEndsAt
}

// stopUpTo is the last stop that is not after a time.
func (g *scripted) stopUpTo(at api.Span) gameplay.Stop {
	for press := g.pressAt(at); press >= 0; press-- {
		for _, stop := range slices.Backward(g.stopsOf(press)) {
			if stop.At <= at {
				return stop
			}
		}
	}
	return gameplay.Stop{}
}

// reachedStop is the latest of the last move, or zero on the way to its first. It does not look
// ahead right after a press, whose picture must not wait.
func (g *scripted) reachedStop() (reached gameplay.Stop) {
	press := g.pressAt(g.now)
	if press < 0 || g.now < g.script[press].At+lookEvery {
		return reached
	}
	for _, stop := range g.stopsOf(press) {
		if stop.At <= g.now {
			reached = stop
		}
	}
	return reached
}

// nextStop is the time of the first one ahead. After the last, the cluster runs on to another.
func (g *scripted) nextStop() api.Span {
	for press := max(g.pressAt(g.now), 0); press < len(g.script); press++ {
		for _, stop := range g.stopsOf(press) {
			if stop.At > g.now {
				return stop.At
			}
		}
	}
	return g.worlds[g.shown].course.StopsAfter(g.now, gameplay.ScriptMax)[0].At
}

// endsShow reports whether a show is playing that is over at a time.
func (g *scripted) endsShow(at api.Span) bool {
	if g.show == showReplay {
		return at >= g.comparison.at
	}
	return g.show != noShow && at >= g.showEnd()
}

// restOnStop leaves a show open, so that the play button goes on with it.
func (g *scripted) restOnStop(at api.Span) (err error) {
	if g.endsShow(at) {
		err = g.endShow()
	} else {
		g.restsAt = 0
		if g.show == noShow {
			g.restsAt = g.ending()
		}
		err = g.goTo(at)
	}
	g.head.Playing = false
	return err
}

func (g *scripted) stopForward() error { return g.restOnStop(g.nextStop()) }

func (g *scripted) stopBack() error { return g.restOnStop(g.stopUpTo(g.now - 1).At) }

// isUnderWay reports whether moves, or the ending that they lead to, lie ahead.
func (g *scripted) isUnderWay() bool {
	return g.show != noShow || g.now < max(g.script.End(), g.ending())
}

// restsMidway reports whether a reader without motion has to ask for the result of their move.
func (g *scripted) restsMidway() bool {
	return g.head.Reduced && !g.isUnderWay() &&
		g.reachedStop() == gameplay.Stop{At: g.now, IsMidway: true}
}

// playStop plays up to the next stop. Every press counts, so it first finishes one that is playing.
func (g *scripted) playStop() error {
	if g.head.Playing || g.head.Reduced {
		if err := g.stopForward(); err != nil || g.head.Reduced || !g.isUnderWay() {
			return err
		}
	}
	if at := g.nextStop(); !g.endsShow(at) {
		g.restsAt = at
	}
	g.head.Playing = true
	return nil
}

// advanceTalk is one press of a speaker: the next stop, or else what next begins, up to its first.
// That may replace the game, which is therefore asked for again.
func advanceTalk(game func() *scripted, next func() error) error {
	if game().isUnderWay() {
		return game().playStop()
	}
	if next == nil {
		return ErrNothingToShow
	}
	head := game().head
	isReduced := head.Reduced
	head.Reduced = false // or a show would go straight to its ending
	err := next()
	head.Reduced = isReduced
	if err != nil || game().show == noShow {
		head.Playing = head.Playing && !isReduced
		return err
	}
	head.Playing = false
	return game().playStop()
}
