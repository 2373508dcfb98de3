package game

import (
	"errors"
	"fmt"

	"highwater/book/gameplay"
	"highwater/core/api"
)

// show is a playback that ends by itself.
type show int

const (
	noShow show = iota
	showSolution
	showTour // it goes on with a replay
	showReplay
	showAttack // the ghost's, in a level
)

const (
	// leadIn is how long before a move a replay begins.
	leadIn = api.Second
	// aftermath is for how long a move or a harm is worth watching.
	aftermath = 12 * api.Second
	// A replay runs at hurriedPace, unless a move or a harm is less than closeLook behind it.
	closeLook   = 2500 * api.Millisecond
	hurriedPace = 3
	// firstLook takes its place for moves that the reader has not seen before.
	firstLook = 7 * api.Second
	// replayedMax is how many moves before its point a replay shows.
	replayedMax = 16
)

// ErrNothingToShow says that there are neither moves nor a solution to play.
var ErrNothingToShow = errors.New("there is nothing to show")

// solvable is the current dare if it is open and has a solution, and otherwise nil.
func (g *scripted) solvable() *Dare {
	if len(g.dares) == 0 || g.hasWonCurrent() || len(g.dares[g.current].Solution) == 0 {
		return nil
	}
	return &g.dares[g.current]
}

// solve plays the open dare's solution, in place of the reader's moves.
func (g *scripted) solve() error {
	if next := g.comingDare(); next >= 0 && !g.dares[next].Won {
		if err := g.beginDare(next); err != nil {
			return err
		}
	}
	dare := g.solvable()
	if dare == nil {
		return ErrNothingToShow
	}
	script, length, err := gameplay.ParseScript(dare.Solution)
	if err != nil {
		return err
	}
	g.shelve()
	g.clear(dare.world)
	if err := g.load(script, length); err != nil {
		return err
	}
	g.author = byLesson
	if met := g.worlds[g.shown].course.Met(dare.ID); met == nil || met.At > length {
		return errors.Join(fmt.Errorf("the solution= of task %s does not meet its until=", dare.ID),
			g.goTo(length))
	}
	return g.begin(showSolution, 0)
}

// load plays a script to its end unseen, so that all its notes are known.
func (g *scripted) load(script gameplay.Script, end api.Span) error {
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
	if !g.hasMoves() {
		if err := g.solve(); err != nil {
			return err
		}
	}
	if !g.hasMoves() {
		return ErrNothingToShow
	}
	g.listDares()
	g.shown, g.compares = g.first, false
	g.comparison = nil
	return g.begin(showTour, g.script[0].At-leadIn)
}

// beforeMoves is shortly before those that lead up to a time.
func (g *scripted) beforeMoves(at api.Span) api.Span {
	first := max(len(g.script.Until(at))-replayedMax, 0)
	return min(g.script[first].At, at) - leadIn
}

// begin starts a show. Without motion, it goes to its end.
func (g *scripted) begin(kind show, from api.Span) error {
	g.show, g.restsAt = kind, 0
	if kind == showSolution || kind == showAttack {
		g.showEndsAt = g.end
	}
	g.head.Playing = true
	if g.head.Reduced {
		return g.endShow()
	}
	return g.goTo(from)
}

// showEnd is where a solution ends, or a tour leaves its first world.
func (g *scripted) showEnd() api.Span {
	const lingering = 2 * settling // the line of the harm is to be read
	if g.show != showTour {
		return g.end
	}
	if last := g.accidentAt(); last != noHarm {
		return min(max(last, g.script.End())+lingering, g.end)
	}
	return min(g.script.End()+aftermath, g.end)
}

func (g *scripted) endShow() error {
	if g.show == showReplay {
		_, err := g.restOnPoint(g.comparison.deadline)
		return err
	}
	goesOn := g.show == showTour && g.hasUnseenWorld()
	err := g.goTo(g.showEnd())
	g.show, g.head.Playing = noShow, false
	if err != nil || !goesOn {
		return err
	}
	return g.compare()
}

// continueShow ends a show when its time is up, and skips its long pauses.
func (g *scripted) continueShow() error {
	if g.show == noShow {
		return nil
	}
	if g.show != showReplay && g.now >= g.showEnd() {
		return g.endShow()
	}
	last, next := g.eventsAround(g.now)
	if g.show == showReplay {
		next = min(next, g.comparison.at)
	}
	if g.restsAt > g.now {
		next = min(next, g.restsAt)
	}
	if g.head.Playing && g.now > last+aftermath && g.now < next-leadIn {
		return g.goTo(next - leadIn)
	}
	return nil
}

func (g *scripted) Pace() float32 {
	if g.show == noShow || g.show == showSolution {
		return 1
	}
	last, next := g.eventsAround(g.now)
	isEnding := g.show == showTour && g.now >= g.showEnd()-closeLook
	if g.show == showAttack && g.now < last+firstLook {
		return 1
	}
	if g.now < last+closeLook || next < g.end && g.now >= next-leadIn || isEnding {
		return 1
	}
	return hurriedPace
}

// next is the next part of a talk, or nil: finish what is playing, solve a dare, compare, or go on
// to the next dare.
func (g *scripted) next() func() error {
	switch coming := g.comingDare(); {
	case g.show != noShow:
		return g.endShow
	case g.solvable() != nil:
		return g.solve
	case g.hasUnseenWorld() && g.hasMoves():
		return g.compare
	case coming >= 0 && !g.dares[coming].Won:
		return g.takeNextDare
	}
	return nil
}
