package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"highwater/sim/line"
)

// A level is a machine whose variants are rounds. In each, the reader sets dials to keep promises.

// The limits of a level.
const (
	roundsMax, dialsMax, promisesMax = 4, 4, 2
	dialValuesMax                    = 5
	designsMax                       = 36
)

// Round is what a level declares for the variant and the design of a run.
type Round struct {
	// Brief sets the task, and Conclusion says what its answer teaches.
	Brief, Conclusion Say
	Hints             []Say
	Dials             []*Param
	Promises          []Promise
	// Design is that of the run.
	Design Design
	// Rival, if any, is the design whose accident the ghost tries on a winner.
	Rival Design
	// Configs has an entry for the brokers, and for each topic and client of the run.
	Configs []*Configs
	// Trial has the pauses and moves after which the Price is read, and Basis tells them in words.
	Trial []string
	Basis Say

	price   []outcome
	lesson  *Lesson
	variant string
	// others are the reader's values besides the dials.
	others []Setting
}

// Design has a value for each dial of a round.
type Design []string

// IsLevel reports whether the lesson has rounds.
func (l *Lesson) IsLevel() bool {
	return slices.ContainsFunc(l.Blocks, func(b Block) bool { return b.Verb == "round" })
}

// Round is nil unless the run is that of a level.
func (r *Run) Round() *Round {
	if len(r.Stops) == 0 || r.Stops[0].Game == nil {
		return nil
	}
	return r.Stops[0].Game.round
}

// Designs lists all, also those that Kafka refuses. The last dial turns fastest.
func (r *Round) Designs() []Design {
	designs := []Design{nil}
	for _, dial := range r.Dials {
		var longer []Design
		for _, design := range designs {
			for _, value := range dial.Values {
				longer = append(longer, append(slices.Clip(design), value))
			}
		}
		designs = longer
	}
	return designs
}

// Settings are the values with which the round's variant plays a design, or with nil its first.
func (r *Round) Settings(design Design) []Setting {
	settings := slices.Clone(r.others)
	for i, value := range design {
		settings = append(settings, Setting{Name: r.Dials[i].Name, Value: value})
	}
	return settings
}

// Refusal is the error of a design that Kafka does not accept.
type Refusal struct{ Reason string }

// Error has Kafka's own words.
func (r *Refusal) Error() string { return "rejected by Kafka: " + r.Reason }

// refusalOf is nil unless a broker or a client has refused the configs of a block.
func (r *runner) refusalOf(b *Block, err error) *Error {
	if e, isLine := errors.AsType[*line.Error](err); isLine && e.Key == line.ErrSetting {
		return &Error{File: r.Lesson.Name, Line: b.At, Err: &Refusal{Reason: e.Error()}}
	}
	return r.refusal
}

// checkRounds validates the places and names of a level's blocks.
func (l *Lesson) checkRounds(found *problems) {
	var rounds []string
	for i := range l.Blocks {
		b := &l.Blocks[i]
		switch {
		case b.Verb == "round":
			found.add(b.At, l.checkRoundName(b, &rounds))
		case b.Verb == "promise" && rounds == nil:
			found.add(b.At, errors.New("a promise must follow its round"))
		case b.Verb == "move" && rounds != nil:
			found.add(b.At, errors.New("a level's moves go before its first round"))
		case b.Verb == "configs" && (rounds != nil || !l.IsLevel()):
			found.add(b.At, errors.New("configs belongs to a level, before its first round"))
		case b.Verb == "task" && l.IsLevel():
			found.add(b.At, errors.New("a level has promises in place of tasks"))
		}
	}
	for _, v := range l.Variants {
		if rounds != nil && !slices.Contains(rounds, v.ID) {
			found.add(l.Blocks[0].At, fmt.Errorf("variant %s of the level has no round", v.ID))
		}
	}
}

func (l *Lesson) checkRoundName(b *Block, rounds *[]string) error {
	ln, err := line.Parse(b.Text)
	if err != nil {
		return err
	}
	name := ln.Value("variant")
	err = declare(rounds, "round", name)
	if _, isKnown := l.Variant(name); !isKnown {
		return fmt.Errorf("round %s: no variant of that name is declared above", name)
	}
	if len(*rounds) > roundsMax {
		return fmt.Errorf("too many rounds: at most %d", roundsMax)
	}
	return err
}

// beginRound gives the stop the round of a block, if that is the run's.
func (r *runner) beginRound(b *Block, ln line.Line) error {
	r.openRound = nil
	if ln.Value("variant") != r.Variant.ID {
		return nil
	}
	game := r.Stops[len(r.Stops)-1].Game
	if game == nil || game.Worlds != nil {
		return errors.New("a round needs a machine with card=, and without worlds=")
	}
	round := &Round{lesson: r.Lesson, variant: r.Variant.ID, Configs: r.setup.owners}
	game.round, r.openRound = round, round
	dials, _ := ln.Get("dials")
	err := r.bindDials(round, dials.Vals)
	if rival, isGiven := ln.Get("rival"); isGiven && err == nil {
		round.Rival = rival.Vals
		isRival := func(d Design) bool { return slices.Equal(d, round.Rival) }
		if !slices.ContainsFunc(round.Designs(), isRival) {
			err = errors.New("rival=: expected a value for each dial")
		}
	}
	expand := func(text Say) Say {
		text, textErr := r.expand(text)
		err = cmp.Or(err, textErr)
		return text
	}
	texts := b.say(r.now())
	round.Brief = expand(texts.Say)
	round.Conclusion = expand(texts.Because)
	for _, hint := range texts.Hints {
		round.Hints = append(round.Hints, expand(hint))
	}
	round.Basis = expand(texts.Note)
	return cmp.Or(err, r.bindPrice(round, ln))
}

func (r *runner) bindDials(round *Round, names []string) error {
	if len(names) == 0 || len(names) > dialsMax {
		return fmt.Errorf("dials=: expected 1 to %d params", dialsMax)
	}
	designs := 1
	for _, name := range names {
		dial := r.Lesson.param(name)
		value, _ := r.Lesson.value(name, r.Set)
		switch {
		case dial == nil:
			return fmt.Errorf("dials=: the lesson has no param %.40q", name)
		case slices.Contains(round.Dials, dial):
			return fmt.Errorf("dials=: %s is named twice", name)
		case len(dial.Values) < 2 || len(dial.Values) > dialValuesMax ||
			!slices.Contains(dial.Values, value):
			return fmt.Errorf("dials=: param %s needs 2 to %d values=, and to be set to one of "+
				"them", name, dialValuesMax)
		}
		round.Dials = append(round.Dials, dial)
		round.Design = append(round.Design, value)
		designs *= len(dial.Values)
	}
	round.others = slices.DeleteFunc(slices.Clone(r.own),
		func(s Setting) bool { return slices.Contains(names, s.Name) })
	if designs > designsMax {
		return fmt.Errorf("dials=: they make %d designs; the limit is %d", designs, designsMax)
	}
	return nil
}

// finishRound leaves a level's stop the moves that its promises name.
func finishRound(stop *Stop) error {
	if stop.Game == nil || stop.Game.round == nil {
		return nil
	}
	round := stop.Game.round
	stop.Moves = slices.DeleteFunc(stop.Moves, func(m Move) bool {
		return !slices.ContainsFunc(round.Promises,
			func(p Promise) bool { return slices.Contains(p.Moves, m.ID) })
	})
	if len(stop.Moves) == 0 {
		return fmt.Errorf("round %s needs a promise with moves", round.variant)
	}
	return checkScript(stop, "trial", round.Trial)
}
