package inventory

import (
	"fmt"
	"slices"
	"time"

	"highwater/book/lesson"
	"highwater/book/link"
)

// explore looks where run does not: between the stops of a scene, after the moves of a task, and
// deeper into each world of a machine. It leaves the session anywhere in the figure.
func (t tour) explore() error {
	if err := t.OpenLink(t.link); err != nil {
		return err
	}
	run := t.History()
	switch {
	case run.Lesson.IsMachine():
		return t.exploreWorlds(run.Stops[0].Game)
	case t.FigureReport().Goal != nil:
		return t.tryTask(run.Stops[max(t.Status().StopIndex, 0)].Moves)
	}
	return t.withEachValue(t.visitTransitions)
}

func (t tour) visitTransitions(asOpened bool) error {
	const parts = 6 // of each transition
	stops := t.FigureReport().Stops
	for i := 1; i < len(stops); i++ {
		from, to := float64(stops[i-1].Beat), float64(stops[i].Beat)
		for part := 1.0; part < parts; part++ {
			if err := t.Do(fmt.Sprintf("seek beat=%.3f", from+(to-from)*part/parts)); err != nil {
				return err
			}
			if err := t.look(sight{passing: asOpened, aside: true}); err != nil {
				return err
			}
		}
	}
	return nil
}

// tryTask makes each move from the start.
func (t tour) tryTask(moves []lesson.Move) error {
	for _, move := range moves {
		if err := t.OpenLink(t.link); err != nil {
			return err
		}
		if t.Do("move "+move.ID) != nil { // it belongs to a later task
			continue
		}
		if err := t.Do("end"); err != nil {
			return err
		}
		if err := t.look(sight{move: move.ID, aside: true}); err != nil {
			return err
		}
	}
	return nil
}

// exploreWorlds takes nil for a machine without cards.
func (t tour) exploreWorlds(game *lesson.Game) error {
	if game == nil || t.History().Lesson.IsLevel() {
		return t.pressEverything()
	}
	worlds := 1
	if game.Worlds != nil {
		worlds = len(game.Worlds.Values)
	}
	if err := t.watchDares(worlds); err != nil {
		return err
	}
	for world := 1; world <= worlds; world++ {
		if err := t.OpenLink(t.link); err != nil {
			return err
		}
		if err := t.Do(worldLine(world)); err != nil {
			return err
		}
		if err := t.pressEverything(); err != nil {
			return err
		}
	}
	return nil
}

func worldLine(world int) string { return fmt.Sprint("machine world=", world) }

// pressEverything plays one game in which each move is made several times, also one that only
// another move brings.
func (t tour) pressEverything() error {
	const (
		pressesMax = 20
		timesEach  = 3
		afterMove  = 1500 * time.Millisecond
	)
	pressed := map[string]int{}
	t.picture() // the offer is that of the latest frame
	for range pressesMax {
		next, fewest := "", timesEach
		for _, move := range t.FigureReport().Offer.Moves {
			if id, _ := moveOf(move.Line); id != "" && !move.Chosen && pressed[move.Line] < fewest {
				next, fewest = move.Line, pressed[move.Line]
			}
		}
		if next == "" {
			break
		}
		pressed[next]++
		if t.Do(next) != nil { // a refusal draws nothing
			continue
		}
		if err := t.watch(afterMove, sight{aside: true}); err != nil {
			return err
		}
	}
	return nil
}

// watchDares plays the solution of each dare in every world.
func (t tour) watchDares(worlds int) error {
	const stepsMax = 16 // more than a talk takes for three dares
	if err := t.OpenLink(t.link); err != nil {
		return err
	}
	var games []string
	for range stepsMax {
		if t.Do("machine next") != nil { // there is no more to show
			break
		}
		if err := t.look(sight{aside: true}); err != nil {
			return err
		}
		games = withGame(games, t.Link())
	}
	for _, link := range games {
		for world := 1; world <= worlds; world++ {
			if err := t.scrub(link, world); err != nil {
				return err
			}
		}
	}
	return nil
}

// withGame adds the link of a game with moves. It replaces an earlier moment of the same game.
func withGame(games []string, game string) []string {
	movesOf := func(game string) string { return link.MustParse(game).Get("moves") }
	if movesOf(game) == "" {
		return games
	}
	isSame := func(earlier string) bool { return movesOf(earlier) == movesOf(game) }
	return append(slices.DeleteFunc(games, isSame), game)
}

// scrub goes along the time bar of a game in one world.
func (t tour) scrub(link string, world int) error {
	const looks = 30
	if err := t.OpenLink(link); err != nil {
		return err
	}
	if err := t.Do(worldLine(world)); err != nil {
		return err
	}
	for i := 1.0; i <= looks; i++ {
		if err := t.Do(fmt.Sprintf("machine share=%.3f", i/looks)); err != nil {
			return err
		}
		if err := t.look(sight{aside: true}); err != nil {
			return err
		}
	}
	return nil
}
