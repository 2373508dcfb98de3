package game

import (
	"strconv"

	"highwater/core/api"
	"highwater/sim/line"
	"highwater/viz/app/player"
)

// Do performs the command "machine".
func (g *scripted) Do(l line.Line) error {
	if world := l.Number("world", 0); world > 0 {
		return g.choose(int(world) - 1)
	}
	if share := l.Value("share"); share != "" {
		return g.scrub(share)
	}
	switch l.Value("action") {
	case "solve":
		return g.solve()
	case "tour":
		return g.tour()
	case "back":
		return g.stopBack()
	case "forward":
		return g.stopForward()
	case "advance":
		return advanceTalk(func() *scripted { return g }, g.next())
	case "earlier":
		return g.restAt(g.now - api.Second)
	case "later":
		return g.restAt(g.now + api.Second)
	case "replay":
		return g.compare()
	case "dare":
		return g.takeNextDare()
	case "restore":
		return g.restore()
	}
	if next := g.next(); next != nil {
		return next()
	}
	return ErrNothingToShow
}

func worldLine(world int) string { return "machine world=" + strconv.Itoa(world+1) }

// choose shows a world at the same moment or, the first time, replays the moves in it.
func (g *scripted) choose(world int) error {
	switch {
	case world >= len(g.worlds):
		return ErrNothingToShow
	case g.isOpen(world):
	case g.hasMoves():
		return g.compare()
	default:
		g.compares, g.head.Playing = true, !g.head.Reduced
	}
	g.shown = world
	return g.goTo(g.now)
}

func (g *scripted) scrub(text string) error {
	share, err := strconv.ParseFloat(text, 64)
	if err != nil || !(share >= 0 && share <= 1) {
		return &line.Error{Key: line.ErrChoice, Got: text, Want: "0 … 1"}
	}
	at := g.axis().Time(share)
	if c := g.comparison; c != nil && max(at-c.at, c.at-at) <= lookEvery { // a hand is not exact
		return g.restAt(min(c.at, g.end))
	}
	return g.restAt(min(at-at%player.TickLength, g.end))
}

// restAt pauses at a time. From before the point of a replay, playing leads to that point again.
func (g *scripted) restAt(at api.Span) error {
	g.head.Playing = false
	if g.show != showReplay {
		g.show = noShow
	} else if rests, err := g.restOnPoint(at); rests || err != nil {
		return err
	}
	if c := g.comparison; c != nil && c.verdict != undecided {
		g.restsAt = c.at
	}
	return g.goTo(at)
}
