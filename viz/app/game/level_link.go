package game

import (
	"errors"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/core/api"
)

// A level's link has round= and design=, and the reader's progress in tries= and won=. by= is the
// phase. The ghost's moves are those of accident=, and the reader's are in moves=.

func (l *level) Link(string) Link { return l.linkTo(l.levelKeys) }

func (l *level) linkTo(keys func(add func(name, value string))) Link {
	link := l.linkWith(keys)
	link.Run = l.opened
	return link
}

func (l *level) designKeys(add func(name, value string)) {
	add("round", l.home().Variant)
	add("design", gameplay.PackItems(l.design))
}

// progressKeys are those that are worth keeping between visits.
func (l *level) progressKeys(add func(name, value string)) {
	if l.home().Variant != l.opened.Variant || !l.isDesign(l.opened.Played.Round().Design) {
		l.designKeys(add)
	}
	var tries, won []string
	for i, round := range l.roundNames() {
		for _, design := range l.records[i].tries {
			tries = append(tries, round+" "+strings.Join(design, " "))
		}
		if l.records[i].isWon {
			won = append(won, round)
		}
	}
	if tries != nil {
		add("tries", gameplay.PackItems(tries))
	}
	if won != nil {
		add("won", gameplay.PackItems(won))
	}
}

func (l *level) levelKeys(add func(name, value string)) {
	l.progressKeys(add)
	if !l.state.is(choosing, refused) {
		add("by", string(l.state.phase))
	}
	if a := l.state.playing; a != nil {
		named := append([]string{l.promise(a.promise).Name}, a.design...)
		add("accident", gameplay.PackItems(named))
		add("clock", l.now.String())
	} else {
		l.stateKeys(add)
	}
}

// sharedKeys open the design, and play the reader's own attack on it, or else the ghost's.
func (l *level) sharedKeys(add func(name, value string)) {
	l.designKeys(add)
	if l.state.is(byHand) && l.hasMoves() {
		l.tourKeys(add)
	} else if !l.state.is(refused) {
		add("by", string(attacking))
	}
}

// Open applies the keys of a link to a new level, and reports those that it cannot.
func (l *level) Open(keys link.Link, invalid func(key string, err error)) {
	isSound := true // the later keys mean nothing with another round or design
	apply := func(key string, open func(value string) error) {
		if value := keys.Get(key); value != "" && isSound {
			if err := open(value); err != nil {
				isSound = false
				invalid(key, err)
			}
		}
	}
	step, isInSetup := l.head.Told(), l.head.Told() < l.head.Run.Home().Steps[0]
	apply("round", l.enterRound)
	apply("design", func(text string) error { return l.setDials(gameplay.UnpackItems(text)) })
	apply("tries", l.openTries)
	apply("won", l.openWonRounds)
	apply("by", func(by string) error {
		return l.openPhase(phase(by), gameplay.UnpackItems(keys.Get("accident")))
	})
	if l.state.playing != nil {
		apply("clock", l.openTime)
	} else if isSound && !l.state.is(refused) {
		if isInSetup { // opening the phase has left the link's place
			l.head.Beat = l.head.Run.Plan.Beat(min(step, l.head.Run.Home().Steps[0]))
		}
		l.scripted.Open(keys.Without("world", "won", "dare"), invalid)
		if l.hasMoves() {
			l.takeOver()
		}
	}
	l.noteVerdict()
	l.view = nil
}

func (l *level) openTries(text string) error {
	for _, item := range gameplay.UnpackItems(text) {
		round, values, _ := strings.Cut(item, " ")
		design := lesson.Design(strings.Fields(values))
		home, err := l.opening(round)
		if err == nil {
			err = checkDesign(home.Played.Round(), design)
		}
		if err != nil {
			return err
		}
		r := &l.records[slices.Index(l.roundNames(), round)]
		isSame := func(other lesson.Design) bool { return slices.Equal(other, design) }
		r.tries = append(slices.DeleteFunc(r.tries, isSame), design)
	}
	for _, design := range l.record().tries {
		if broken := l.brokenIn(design); broken >= 0 {
			l.latest = &accident{design: design, promise: broken}
		}
	}
	return l.recallHarms()
}

func (l *level) openWonRounds(text string) error {
	for _, round := range gameplay.UnpackItems(text) {
		if _, err := l.opening(round); err != nil {
			return err
		}
		l.records[slices.Index(l.roundNames(), round)].isWon = true
	}
	return nil
}

// openPhase takes the promise of the ghost's accident, and then its design.
func (l *level) openPhase(by phase, named []string) error {
	switch {
	case by == claiming:
		err := l.openPhase(attacking, named)
		l.state.claim()
		return err
	case by == byHand:
		return l.handOver()
	case by == attacking && len(named) < 2:
		return l.attack(strings.Join(named, ""))
	case by != attacking && by != repeating || len(named) < 2 || l.state.is(refused):
		return errors.New("expected by=ghost, by=claim, by=reader, or by=replay with accident=")
	}
	promise, err := l.promiseIndex(named[0])
	if err != nil {
		return err
	}
	return l.play(by, &accident{design: named[1:], promise: promise})
}

func (l *level) openTime(text string) error {
	at, err := api.ParseSpan(text)
	if err != nil {
		return err
	}
	return l.restAt(at)
}
