package game

import (
	"fmt"

	"highwater/book/gameplay"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/parts/machine"
)

// price is what a design costs. Every design of a round goes through the same trial, apart from the
// game on screen, so their prices can be compared whatever the ghost or the reader does.
type price map[i18n.Lang][]subject.Outcome

// measurePrice plays the trial of the design on screen, once.
func (l *level) measurePrice() error {
	r, round, key := l.record(), l.rules(), designLine(l.design)
	if len(round.Trial) == 0 || r.prices[key] != nil {
		return nil
	}
	script, end, err := gameplay.ParseScript(round.Trial)
	if err != nil {
		return fmt.Errorf("trial=: %w", err)
	}
	course := gameplay.NewCourse(l.worlds[0].stop(), l.home().Timeline, gameplay.Tick)
	course.Follow(script)
	moment, err := course.At(end)
	if err != nil {
		return fmt.Errorf("trial=: %w", err)
	}
	if r.prices == nil {
		r.prices = map[string]price{}
	}
	r.prices[key] = price{}
	for _, lang := range languages {
		r.prices[key][lang] = round.Price(moment.World, moment.Timeline, string(lang))
	}
	return nil
}

// price keeps its rows, without their values, for a design that Kafka refuses.
func (w levelWriter) price() machine.Price {
	p := machine.Price{Basis: w.say("level.price", "basis", w.words(w.rules().Basis)),
		IsUrgent: w.state.is(choosing, refused)}
	for _, row := range w.record().prices[designLine(w.rules().Design)][w.game.lang] {
		if w.state.is(refused) {
			row.Text, row.Tone = "—", subject.Plain
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}
