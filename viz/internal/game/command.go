package game

import (
	"strconv"

	"highwater/core/api"
	"highwater/core/line"
	"highwater/viz/internal/player"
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
	case "earlier":
		return g.restAt(g.now - api.Second)
	case "later":
		return g.restAt(g.now + api.Second)
	case "why":
		g.toggleWhy()
		return nil
	}
	if next := g.next(); next != nil {
		return next()
	}
	return ErrNothingToShow
}

func worldLine(world int) string { return "machine world=" + strconv.Itoa(world+1) }

// choose shows a world at the same moment or, the first time, from just before the two part.
func (g *scripted) choose(world int) error {
	if world >= len(g.worlds) {
		return ErrNothingToShow
	}
	at := g.now
	if !g.isOpen(world) {
		g.compares, g.show = true, noShow
		if !g.head.Reduced {
			at, g.head.Playing = g.beforeParting(), true
		}
	}
	g.shown = world
	return g.goTo(at)
}

// bar is the stretch of time on the bar. It leaves out a long wait before the first move.
func (g *scripted) bar() (from, length api.Span) {
	const beforeFirstMove, lengthLeast = 4 * api.Second, 15 * api.Second
	if len(g.script) > 0 {
		from = max(min(g.script[0].At-beforeFirstMove, g.now), 0)
	}
	return from, max(g.end-from, lengthLeast)
}

func (g *scripted) scrub(text string) error {
	share, err := strconv.ParseFloat(text, 64)
	if err != nil || !(share >= 0 && share <= 1) {
		return &line.Error{Key: line.ErrChoice, Got: text, Want: "0 … 1"}
	}
	from, length := g.bar()
	at := from + api.Span(share*float64(length))
	return g.restAt(min(at-at%player.TickLength, g.end))
}

func (g *scripted) restAt(at api.Span) error {
	g.show, g.head.Playing = noShow, false
	return g.goTo(at)
}

// toggleWhy holds the clock while the reader reads.
func (g *scripted) toggleWhy() {
	g.explains, g.view = !g.explains, nil
	if g.explains {
		g.resumes = g.head.Playing
		g.head.Pause()
	} else {
		g.head.Playing = g.resumes
	}
}
