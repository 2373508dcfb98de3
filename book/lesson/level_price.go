package lesson

import (
	"errors"
	"fmt"

	"highwater/explain/subject"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// priceRowsMax is how many fit a phone.
const priceRowsMax = 2

func (r *runner) bindPrice(round *Round, ln line.Line) error {
	names, _ := ln.Get("price")
	trial, _ := ln.Get("trial")
	round.Trial = trial.Vals
	switch {
	case len(names.Vals) > priceRowsMax:
		return fmt.Errorf("price=: expected at most %d outcomes", priceRowsMax)
	case (len(names.Vals) > 0) != (len(trial.Vals) > 0):
		return errors.New("price= and trial= need each other")
	case len(names.Vals) > 0 && round.Basis == (Say{}):
		return errors.New("a round with price= needs a note that says what its trial= does")
	}
	for _, name := range names.Vals {
		row, err := r.gameOutcome(name, r.player.World(), outcomeLengthMax)
		if err != nil {
			return err
		}
		row.labelRow()
		round.price = append(round.price, row)
	}
	return nil
}

// Price tells what the run's design has cost in w, the world at the end of its Trial.
func (r *Round) Price(w *world.World, tl *trace.Timeline, lang string) []subject.Outcome {
	return (&Game{rows: r.price}).Rows(w, tl, lang)
}
