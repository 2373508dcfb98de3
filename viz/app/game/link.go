package game

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/core/api"
)

// clock=2s~1 is one step before the end of the moves that were made at 2 s.
const backSeparator = "~"

// tour=on plays the moves in both worlds, and tour=done is where their replay rests.
const tourOn, tourDone = "on", "done"

func (g *scripted) movesUntil(end api.Span) string {
	if g.linkedMoves == "" {
		g.linkedMoves = gameplay.PackItems(g.script.Items())
	}
	rest := end - g.script.End()
	moves := g.linkedMoves + gameplay.ItemSeparator + rest.String()
	return strings.TrimPrefix(moves, gameplay.ItemSeparator)
}

func (g *scripted) Link(string) Link { return g.linkWith(g.stateKeys) }

func (g *scripted) linkWith(keys func(add func(name, value string))) Link {
	first := g.worlds[g.first].home
	link := Link{Run: first, Place: first.Stops[0].ID, Keys: keys}
	if step := g.head.Told(); step < g.head.Run.Home().Steps[0] { // in its setup
		link.Place = first.PlaceOf(step)
	}
	return link
}

// stateKeys adds the keys of a link that opens the game as it is.
func (g *scripted) stateKeys(add func(name, value string)) {
	if g.end > 0 || len(g.script) > 0 {
		add("moves", g.movesUntil(g.end))
	}
	if back := g.stepsAhead(); back > 0 {
		add("clock", g.now.String()+backSeparator+strconv.Itoa(back))
	} else if g.now < g.end {
		add("clock", g.now.String())
	}
	if g.compares {
		add("world", strconv.Itoa(g.shown+1))
	}
	var won []string
	for _, dare := range g.dares {
		if dare.Won {
			won = append(won, dare.ID)
		}
	}
	if won != nil {
		add("won", gameplay.PackItems(won))
	}
	if g.current != g.likelyDare() {
		add("dare", g.dares[g.current].ID)
	}
	if g.isOnPoint() {
		add("tour", tourDone)
	}
}

// likelyDare is the current one in a link that names none: the first that is open, though one that
// is won stays until the other world has been seen.
func (g *scripted) likelyDare() int {
	open := slices.IndexFunc(g.dares, func(d Dare) bool { return !d.Won })
	switch {
	case open < 0:
		return max(len(g.dares)-1, 0)
	case open > 0 && g.hasUnseenWorld():
		return open - 1
	}
	return open
}

// stepsAhead counts the steps of this instant's moves that a lesson's page has stepped back over.
func (g *scripted) stepsAhead() (n int) {
	tl, step := g.head.Run.Timeline, g.head.Told()
	for step >= g.head.Run.Home().Steps[0] && step+n < tl.Len() && tl.ClockSpan(step+n+1) == 0 {
		n++
	}
	return n
}

// stepBack is the inverse of stepsAhead.
func (g *scripted) stepBack(clock string) error {
	_, text, found := strings.Cut(clock, backSeparator)
	if !found {
		return nil
	}
	most := g.head.Told() - g.head.Run.Home().Steps[0]
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 || n > most {
		return fmt.Errorf("expected from 0 to %d steps after %s", most, backSeparator)
	}
	g.head.Beat = g.head.Run.Plan.Beat(g.head.Told() - n)
	return g.Follow()
}

// hasMoves reports whether there is anything to share.
func (g *scripted) hasMoves() bool { return len(g.script) > 0 }

// tourKeys adds those of a link that plays the moves, in one world and then in the other.
func (g *scripted) tourKeys(add func(name, value string)) {
	last, _ := g.eventsAround(g.end)
	add("moves", g.movesUntil(max(g.script.End()+aftermath, min(g.end, last+aftermath))))
	add("tour", tourOn)
}

// Open applies the keys of a link to a new game, and reports those that it cannot.
func (g *scripted) Open(keys link.Link, invalid func(key string, err error)) {
	apply := func(key string, open func(value string) error) {
		if value := keys.Get(key); value != "" {
			if err := open(value); err != nil {
				invalid(key, err)
			}
		}
	}
	apply("world", g.openWorld)
	apply("moves", g.openMoves)
	apply("clock", g.openClock)
	apply("won", g.openWon)
	if cmp.Or(keys.Get("world"), keys.Get("moves"), keys.Get("clock"), keys.Get("won")) != "" {
		if err := g.openMoment(); err != nil {
			invalid("moves", err)
		} else {
			apply("clock", g.stepBack)
		}
	}
	for i := range g.dares {
		g.dares[i].isUntold = false
	}
	g.current, g.restsAt = g.likelyDare(), 0
	apply("dare", g.openDare)
	apply("tour", g.openTour)
	g.view = nil
}

func (g *scripted) openMoment() error {
	beat, isInSetup := g.head.Beat, g.head.Told() < g.head.Run.Home().Steps[0]
	g.head.Playing = false
	err := g.goTo(g.now)
	if err == nil && isInSetup && g.now == 0 { // the lesson's timeline keeps the moves ahead
		err = g.goTo(g.end)
		g.head.Beat = beat
		err = cmp.Or(err, g.Follow())
	}
	return err
}

func (g *scripted) openWorld(text string) error {
	world, err := strconv.Atoi(text)
	if err != nil || world < 1 || world > len(g.worlds) {
		return fmt.Errorf("expected a number from 1 to %d", len(g.worlds))
	}
	g.shown, g.compares = world-1, len(g.worlds) > 1
	return nil
}

func (g *scripted) openMoves(text string) error {
	script, end, err := gameplay.ParseScript(gameplay.UnpackItems(text))
	if err != nil {
		return err
	}
	for _, p := range script {
		if p.Move != gameplay.Typed && g.moveOf(p) == nil {
			return fmt.Errorf("the machine has no move %.40q", p.Move)
		}
	}
	if err := g.load(script, end); err != nil {
		g.setScript(nil)
		return err
	}
	g.now = end
	return nil
}

func (g *scripted) openClock(text string) error {
	text, _, _ = strings.Cut(text, backSeparator)
	at, err := api.ParseSpan(text)
	if err != nil || at < 0 || at > g.end {
		return fmt.Errorf("expected a time from 0s to %s", g.end)
	}
	g.now = at
	return nil
}

func (g *scripted) openWon(text string) error {
	for _, id := range gameplay.UnpackItems(text) {
		if err := g.openDare(id); err != nil {
			return err
		}
		g.dares[g.current].Won = true
	}
	return nil
}

func (g *scripted) openDare(id string) error {
	if g.dareIndex(id) < 0 {
		return fmt.Errorf("the machine has no dare %.40q", id)
	}
	g.current = g.dareIndex(id)
	return nil
}

func (g *scripted) openTour(text string) error {
	switch {
	case text == tourOn:
		g.author = bySender
		return g.tour()
	case text != tourDone || !g.compares || !g.hasMoves():
		return errors.New("expected tour=on, or tour=done with moves= and world=")
	}
	g.shown = 1 - g.shown
	if err := g.compare(); err != nil || g.show == noShow {
		return err
	}
	return g.endShow()
}

// moveOf returns the declaration of a press's move in any world, or nil.
func (g *scripted) moveOf(p gameplay.Press) *lesson.Move {
	for _, w := range g.worlds {
		moves := w.stop().Moves
		i := slices.IndexFunc(moves, func(m lesson.Move) bool { return m.ID == p.Move })
		if i >= 0 {
			return &moves[i]
		}
	}
	return nil
}
