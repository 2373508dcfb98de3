package game

import (
	"cmp"
	"strings"

	"highwater/core/lesson"
	"highwater/internal/base/markup"
	"highwater/internal/base/subject"
	"highwater/internal/gameplay"
	"highwater/viz/internal/machine"
	"highwater/viz/internal/parts/invite"
)

// shownBreach is nil for a harm that the ghost does on its way, with faults that the promise need
// not survive.
func (l *level) shownBreach(promise int) *gameplay.Note {
	breach := l.breach(promise)
	if breach == nil || l.refusal != "" || l.phase != byHand && !l.isCovered(promise, breach) {
		return nil
	}
	return breach
}

// harmWords are those of the latest harm in a row, up to now.
func (w levelWriter) harmWords(row int) (words string) {
	for _, n := range w.notes(0, gameplay.Damaged, w.now) {
		if n.Row == row {
			words = w.words(n.Result)
		}
	}
	if w.worlds[0].harms()[row].Count > 0 { // a time goes on growing
		words = w.worlds[0].rows(w.game.lang)[row].Labelled()
	}
	return markup.Plain(words)
}

func (w levelWriter) breachPins() (pins []machine.Pin) {
	for i := range w.rules().Promises {
		if breach := w.shownBreach(i); breach != nil {
			pins = append(pins, machine.Pin{At: w.game.scale.share(breach.At), Tone: subject.Bad,
				Verb: w.harmWords(breach.Row)})
		}
	}
	return pins
}

func (w levelWriter) promises() (cards []machine.Promise) {
	for i, p := range w.rules().Promises {
		card := machine.Promise{Title: w.words(p.Title), Faults: w.words(p.Faults)}
		card.Status, card.Tone = w.status(i)
		card.Press.Name = markup.Plain(card.Title+" ("+card.Faults+"). ") + card.Status
		if w.isTried() && w.rules().Verdict(w.design, &p).Accident != nil {
			card.Press.Line = "machine attack promise=" + p.Name
		}
		cards = append(cards, card)
	}
	return cards
}

// status is that of a promise. What has happened on screen comes before the stored verdict.
func (w levelWriter) status(promise int) (string, subject.Tone) {
	verdict, breach := w.rules().Verdict(w.design, w.promise(promise)), w.shownBreach(promise)
	isTarget := w.playing != nil && w.playing.promise == promise
	switch {
	case w.refusal != "":
		return w.say("level.status-refused"), subject.Warn
	case breach != nil && w.isCovered(promise, breach):
		return w.harmWords(breach.Row), subject.Bad
	case breach != nil:
		return w.say("level.status-beyond"), subject.Warn
	case w.phase == byHand && !w.promise(promise).Covers(w.script.Until(w.now).Moves()):
		return w.say("level.status-beyond"), subject.Plain
	case isTarget && !w.hasEnded():
		row := w.worlds[0].rows(w.game.lang)[w.promise(promise).Row]
		return cmp.Or(markup.Plain(row.Labelled()), w.say("level.status-attacked")), subject.Plain
	case !w.isTried() && isTarget:
		return w.say("level.status-survived"), subject.Plain
	case !w.isTried():
		return w.say("level.status-untried"), subject.Plain
	case verdict.Accident != nil:
		return w.say("level.status-broken"), subject.Bad
	case verdict.Attacks == 0:
		return w.say("level.status-untried"), subject.Plain
	case w.breach(promise) != nil,
		w.breachPins() != nil && !w.promise(promise).Covers(w.script.Moves()):
		// Green would seem to be about the accident on screen.
		return w.say("level.status-within"), subject.Plain
	case !w.promise(promise).Covers(w.script.Moves()):
		return w.say("level.status-within"), subject.Good
	}
	return w.say("level.status-holds"), subject.Good
}

func (w levelWriter) tries() (tries []machine.Try) {
	for _, design := range w.record().tries {
		var labels, named []string
		for i, dial := range w.rules().Dials {
			labels = append(labels, w.valueLabel(dial, design[i]))
			named = append(named, w.plain(dial.Title)+" "+labels[i])
		}
		var try machine.Try
		try.Result, try.Tone = w.resultOf(design)
		try.Press = invite.Move{Line: designLine(design),
			Label: strings.Join(labels, " · "), Name: strings.Join(named, ", ") + ": " + try.Result,
			Setting: "try", Chosen: w.isDesign(design)}
		tries = append(tries, try)
	}
	return tries
}

func (w levelWriter) resultOf(design lesson.Design) (string, subject.Tone) {
	switch {
	case w.brokenIn(design) >= 0:
		harm := w.words(w.record().harms[designLine(design)])
		return markup.Plain(cmp.Or(harm, w.say("level.try-broken"))), subject.Bad
	case w.rules().Holds(design):
		return w.say("level.status-holds"), subject.Good
	}
	return w.say("level.status-untried"), subject.Plain
}
