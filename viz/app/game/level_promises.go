package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
)

// shownBreach is nil for a harm that the ghost does on its way, with faults that the promise need
// not survive.
func (l *level) shownBreach(promise int) *gameplay.Note {
	breach := l.breach(promise)
	if breach == nil || l.state.is(refused) ||
		!l.state.is(byHand) && !l.isCovered(promise, breach) {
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

// hasKeptAwaitedRow reports whether a row has turned good without a harm on the way. Faults that
// its promise need not survive can do such a harm even to a winner.
func (l *level) hasKeptAwaitedRow(a *accident) bool {
	if a.awaitedRow == nil {
		return false
	}
	isAwaited := func(p lesson.Promise) bool { return p.Row == *a.awaitedRow }
	return l.breach(slices.IndexFunc(l.rules().Promises, isAwaited)) == nil
}

func (w levelWriter) resultPins() (pins []machine.Pin) {
	for i := range w.rules().Promises {
		if breach := w.shownBreach(i); breach != nil {
			pins = append(pins, machine.Pin{At: w.game.scale.Share(breach.At), Tone: subject.Bad,
				Verb: w.harmWords(breach.Row)})
		}
	}
	if a := w.state.playing; a != nil && w.hasEnded() && w.hasKeptAwaitedRow(a) {
		pins = append(pins, machine.Pin{At: w.game.scale.Share(a.end), Tone: subject.Good,
			Verb: markup.Plain(w.worlds[0].rows(w.game.lang)[*a.awaitedRow].Labelled())})
	}
	return pins
}

func (w levelWriter) promises() (cards []machine.Promise) {
	for i, p := range w.rules().Promises {
		card := machine.Promise{Title: w.words(p.Title), Faults: w.words(p.Faults)}
		card.Status, card.Tone = w.status(i)
		card.Press.Name = markup.Plain(card.Title+" ("+card.Faults+"). ") + card.Status
		if w.state.is(byHand) || card.Tone == subject.Warn {
			card.Excess = w.excess(i)
		}
		if card.Excess != "" {
			card.Press.Name += ". " + card.Excess
		}
		if w.showsVerdicts() && w.rules().Verdict(w.design, &p).Accident != nil {
			card.Press.Line = "machine attack promise=" + p.Name
		}
		cards = append(cards, card)
	}
	return cards
}

// excess names the limit of a promise that the moves on screen have passed. It is empty if they
// have passed none, or broke the promise before they did.
func (w levelWriter) excess(promise int) string {
	if breach := w.breach(promise); breach != nil && w.isCovered(promise, breach) {
		return ""
	}
	made := w.script.Until(w.now).Moves()
	counted, most := w.promise(promise).Excess(made)
	if counted == nil {
		return ""
	}
	key := "level.excess"
	if most == 0 {
		key = "level.excess-unnamed"
	} else if slices.Min(counted) != slices.Max(counted) {
		key = "level.excess-mixed"
	}
	move := w.game.pinOf(w.script[slices.Index(made, counted[0])]).Verb
	return w.say(key, "move", move, "n", len(counted), "most", most)
}

// ruling is zero until the answer that no design holds has been judged.
func (w levelWriter) ruling() machine.Ruling {
	if !w.isClaimJudged() || !w.isSearched() {
		return machine.Ruling{}
	}
	designs := len(w.rules().Designs())
	if w.isProven() {
		return machine.Ruling{Tone: subject.Good, Title: w.say("level.proven", "n", designs),
			Text: cmp.Or(w.words(w.rules().Conclusion), w.say("level.none", "n", designs))}
	}
	return machine.Ruling{Tone: subject.Warn, Title: w.say("level.disproven"),
		Text: w.say("level.possible", "n", len(w.winners()), "of", designs)}
}

// status is that of a promise. What has happened on screen comes before the stored verdict.
func (w levelWriter) status(promise int) (string, subject.Tone) {
	verdict, breach := w.rules().Verdict(w.design, w.promise(promise)), w.shownBreach(promise)
	isTarget := w.state.playing != nil && w.state.playing.promise == promise
	row := w.worlds[0].rows(w.game.lang)[w.promise(promise).Row]
	isInTrouble := row.Tone == subject.Warn || row.Tone == subject.Bad
	isKnownBroken := w.showsVerdicts() && verdict.Accident != nil && !w.state.is(byHand)
	switch {
	case w.state.is(refused):
		return w.say("level.status-refused"), subject.Warn
	case breach != nil && w.isCovered(promise, breach):
		return w.harmWords(breach.Row), subject.Bad
	case breach != nil:
		return w.harmWords(breach.Row), subject.Warn
	case isInTrouble && !isKnownBroken && w.excess(promise) != "":
		return markup.Plain(row.Labelled()), subject.Warn
	case w.state.is(byHand) && w.excess(promise) != "":
		return w.say("level.status-unharmed"), subject.Plain
	case isTarget && !w.hasEnded():
		return cmp.Or(markup.Plain(row.Labelled()), w.say("level.status-attacked")), subject.Plain
	case !w.showsVerdicts() && isTarget:
		return w.say("level.status-survived"), subject.Plain
	case !w.showsVerdicts():
		return w.say("level.status-untried"), subject.Plain
	case verdict.Accident != nil:
		return w.say("level.status-broken"), subject.Bad
	case verdict.Attacks == 0:
		return w.say("level.status-untried"), subject.Plain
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
		promise := w.words(w.promise(w.brokenIn(design)).Title)
		harm = cmp.Or(harm, w.say("level.try-broken", "promise", promise))
		return markup.Plain(harm), subject.Bad
	case w.rules().Holds(design):
		return w.say("level.status-holds"), subject.Good
	}
	return w.say("level.status-untried"), subject.Plain
}
