package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

const (
	// accountLengthMax is how many characters a machine's line may have.
	accountLengthMax = 140
	// solutionMax is how long a dare's solution may take. It is recorded, and made into a GIF.
	solutionMax = api.Minute
)

// Game is what a machine with cards declares.
type Game struct {
	// Worlds is the parameter whose two values are compared, or nil if there is only one world.
	Worlds *Param

	rows    []outcome
	account outcome
	rescues []outcomeCase
	causes  []outcomeCase
	round   *Round
}

// Account says what is going on in w, the world after a step, and why. cause is the kind of event
// that has led to it. Each may be empty.
func (g *Game) Account(w *world.World, tl *trace.Timeline, step int,
	lang string) (text, because, cause string) {
	history := timelinePrefix{tl, step}
	result, c := g.account.withCase("", w, history, lang)
	// It stays empty if the reader has removed what one of its facts is about.
	because, _ = facts(w, history, c.because.In(lang), lang)
	return result.Text, because, c.cause
}

// NamedHarm is the harm= of the sentence that holds in w, the world after a step: that of a broken
// promise, or else that of the Account. It may be empty.
func (g *Game) NamedHarm(w *world.World, tl *trace.Timeline, step int) string {
	history, said := timelinePrefix{tl, step}, g.account
	for i := 0; g.round != nil && i < len(g.round.Promises); i++ {
		if p := &g.round.Promises[i]; g.rows[p.Row].of("", w, history, "en").Tone == subject.Bad {
			said.cases = slices.DeleteFunc(slices.Clone(g.causes),
				func(c outcomeCase) bool { return c.breaks != p.Name })
			break
		}
	}
	_, c := said.withCase("", w, history, "en")
	return c.namedHarm
}

// bindGame gives a stop the game that its line declares, if any.
func (r *runner) bindGame(s *Stop, ln line.Line, w *world.World) error {
	card, hasCard := ln.Get("card")
	worlds, account := ln.Value("worlds"), ln.Value("account")
	switch {
	case !hasCard && worlds == "" && account == "":
		return nil
	case !r.Lesson.IsMachine():
		return errors.New("card=, account= and worlds= need a machine: clock=running, and a move")
	case len(card.Vals) == 0 || len(card.Vals) > cardRowsMax:
		return fmt.Errorf("expected card=(HARM) or card=(HARM, …, PRICE), with the names of up to "+
			"%d outcomes", cardRowsMax)
	}
	g := &Game{Worlds: r.Lesson.param(worlds)}
	s.Game = g
	if worlds != "" {
		value, _ := r.Lesson.value(worlds, r.Set)
		if p := g.Worlds; p == nil || len(p.Values) != 2 || !slices.Contains(p.Values, value) {
			return fmt.Errorf("worlds=%s: expected a param with two values=, set to one of them",
				worlds)
		}
	}
	for _, name := range card.Vals {
		row, err := r.gameOutcome(name, w, outcomeLengthMax)
		if err != nil {
			return err
		}
		row.labelRow()
		g.rows = append(g.rows, row)
	}
	var err error
	g.account, err = r.gameOutcome(account, w, accountLengthMax)
	isLevel := r.Lesson.IsLevel()
	return cmp.Or(err, g.takeRescues(card.Vals, isLevel), g.takeCauses(card.Vals, isLevel))
}

// gameOutcome resolves an outcome against the machine's first world. Without a name it is empty.
func (r *runner) gameOutcome(name string, w *world.World, lengthMax int) (outcome, error) {
	o, known := r.outcomes[name]
	if !known && name != "" {
		return o, fmt.Errorf("no outcome %.40q is declared above", name)
	}
	o.cases = slices.Clone(o.cases)
	history := timelinePrefix{r.player.Timeline(), r.player.Len()}
	for i := range o.cases {
		c := &o.cases[i]
		if c.owner != "" {
			return o, fmt.Errorf("outcome %s: a machine's card or account takes no owner=", name)
		}
		_, becauseErr := withFacts(w, history, c.because)
		if err := cmp.Or(c.bind(w, history, lengthMax), becauseErr); err != nil {
			return o, fmt.Errorf("outcome %s: %w", name, err)
		}
	}
	return o, nil
}

// checkGameMoves refuses a move that could not be made in two worlds at once.
func checkGameMoves(stop *Stop) error {
	for _, move := range stop.Moves {
		if _, isSet := valuesSetBy(move.Commands); isSet && stop.Game != nil {
			return fmt.Errorf("move %s: with card=, a move cannot set a param; use worlds=",
				move.ID)
		}
		if stop.Game == nil && slices.ContainsFunc(move.Commands, isPause) {
			return fmt.Errorf("move %s: a pause in do= needs a machine with card=", move.ID)
		}
	}
	return nil
}

// isPause reports whether an item of a move's do= is a time for which the clock runs.
func isPause(item string) bool {
	span, err := api.ParseSpan(item)
	return err == nil && span > 0
}

func checkSolution(stop *Stop, items []string) error {
	if len(items) > 0 && stop.Game == nil {
		return errors.New("solution= needs a machine with card= on its sandbox line")
	}
	return checkScript(stop, "solution", items)
}

// checkScript requires that each item is a pause, or one of the stop's moves with its object.
func checkScript(stop *Stop, argument string, items []string) error {
	var length api.Span
	for _, item := range items {
		id, object, _ := strings.Cut(item, " ")
		isNamed := func(m Move) bool {
			kinds := []string{subject.AnyRequest, subject.AnyResponse, subject.AnyRecord}
			return m.ID == id && (object == "" || object == m.On || slices.Contains(kinds, m.On))
		}
		if pause, err := api.ParseSpan(item); err == nil && pause >= 0 {
			length += pause
		} else if !slices.ContainsFunc(stop.Moves, isNamed) {
			return fmt.Errorf("%s=: %.40q is neither a time such as 2s, nor a move that is "+
				"declared above, with its object", argument, item)
		}
		if length > solutionMax {
			return fmt.Errorf("%s=: it may take at most %s", argument, solutionMax)
		}
	}
	return nil
}
