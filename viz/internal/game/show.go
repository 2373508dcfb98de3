package game

import (
	"errors"
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/internal/replay"
)

// show is a playback that pauses at the end of the script.
type show int

const (
	noShow show = iota
	oneWorld
	bothWorlds // it goes on in the other world
)

const (
	// leadIn is how long before a move a replay begins.
	leadIn = 2 * api.Second
	// aftermath is for how long a move or a harm is worth watching.
	aftermath = 12 * api.Second
)

// ErrNothingToShow says that there are neither moves nor a solution to play.
var ErrNothingToShow = errors.New("there is nothing to show")

// currentDare is the first that is open. One that is won stays until the other world has been seen.
// It is -1 if there are none.
func (g *scripted) currentDare() int {
	open := slices.IndexFunc(g.dares, func(d Dare) bool { return !d.Won })
	switch {
	case open < 0:
		return len(g.dares) - 1
	case open > 0 && g.hasUnseenWorld():
		return open - 1
	}
	return open
}

// solvable is the current dare if it is open and has a solution, and otherwise nil.
func (g *scripted) solvable() *Dare {
	if i := g.currentDare(); i >= 0 && !g.dares[i].Won && len(g.dares[i].Solution) > 0 {
		return &g.dares[i]
	}
	return nil
}

// solve plays the current dare's solution, in place of the reader's moves.
func (g *scripted) solve() error {
	dare := g.solvable()
	if dare == nil {
		return ErrNothingToShow
	}
	script, length, err := replay.ParseScript(dare.Solution)
	if err != nil {
		return err
	}
	if err := g.load(script, length); err != nil {
		return err
	}
	g.shown = dare.world
	g.compares = g.compares || g.shown != g.first
	if met := g.worlds[g.shown].course.Met(dare.ID); met == nil || met.At > length {
		return errors.Join(fmt.Errorf("the solution= of task %s does not meet its until=", dare.ID),
			g.goTo(length))
	}
	return g.begin(oneWorld, 0)
}

// load plays a script to its end unseen, so that all its notes are known.
func (g *scripted) load(script replay.Script, end api.Span) error {
	g.setScript(script)
	g.end = max(g.end, end)
	for _, w := range g.worlds {
		if _, err := w.course.At(g.end); err != nil {
			return err
		}
	}
	return nil
}

// tour plays the reader's moves, or else a solution, in one world and then in the other.
func (g *scripted) tour() error {
	if len(g.script) == 0 {
		if err := g.solve(); err != nil {
			return err
		}
	}
	for i := range g.dares {
		g.dares[i].Won = false
	}
	g.shown, g.compares = g.first, false
	return g.begin(bothWorlds, g.script[0].At-leadIn)
}

// begin starts a show. Without motion, it goes to its end.
func (g *scripted) begin(kind show, from api.Span) error {
	g.show, g.head.Playing = kind, true
	if g.head.Reduced {
		return g.endShow()
	}
	return g.goTo(from)
}

func (g *scripted) endShow() error {
	goesOn := g.show == bothWorlds && g.hasUnseenWorld()
	g.show, g.head.Playing = noShow, false
	if err := g.goTo(g.end); err != nil || !goesOn {
		return err
	}
	return g.showOtherWorld()
}

func (g *scripted) showOtherWorld() error {
	g.shown, g.compares = 1-g.shown, true
	return g.begin(oneWorld, g.beforeParting())
}

// continueShow ends a show when its time is up, and skips its long pauses.
func (g *scripted) continueShow() error {
	if g.show == noShow {
		return nil
	}
	if g.now >= g.end {
		return g.endShow()
	}
	if last, next := g.eventsAround(g.now); g.now > last+aftermath && g.now < next-leadIn {
		return g.goTo(next - leadIn)
	}
	return nil
}

// eventsAround returns the times of the moves or changes of harm on both sides of a time, or else
// the ends of the script.
func (g *scripted) eventsAround(at api.Span) (last, next api.Span) {
	next = g.end
	add := func(event api.Span) {
		if event <= at {
			last = max(last, event)
		} else {
			next = min(next, event)
		}
	}
	for _, p := range g.script {
		add(p.At)
	}
	for world := range g.worlds {
		for _, n := range g.notes(world, replay.Judged, g.end) {
			add(n.At)
		}
	}
	return last, next
}

// beforeParting is shortly before the move after which the cards first name different harms, or
// else before the latest move.
func (g *scripted) beforeParting() api.Span {
	if len(g.script) == 0 {
		return g.now
	}
	left, right := g.notes(0, replay.Judged, g.end), g.notes(1, replay.Judged, g.end)
	for len(left) > 0 && len(right) > 0 && left[0].Name == right[0].Name {
		left, right = left[1:], right[1:]
	}
	if len(left)+len(right) == 0 {
		return g.script.End() - leadIn
	}
	parting := g.end
	for _, n := range slices.Concat(left, right) {
		parting = min(parting, n.At)
	}
	return max(g.script.Until(parting).End(), parting-aftermath) - leadIn
}

// next is what a talk does next, or nil: finish what is playing, solve a dare, or compare.
func (g *scripted) next() func() error {
	switch {
	case g.show != noShow:
		return g.endShow
	case g.solvable() != nil:
		return g.solve
	case g.hasUnseenWorld() && len(g.script) > 0:
		return g.showOtherWorld
	}
	return nil
}
