package game

import (
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/bare"
	"highwater/viz/parts/machine"
)

// speech cuts a board into the sentences of which a screen reader hears the new ones.
func (w writer) speech(b *machine.Board) *bare.Speech {
	s := &bare.Speech{Stop: w.reachedStop().At.MS()}
	if press := w.pressAt(w.now); press >= 0 && (w.isUnderWay() || w.now == w.ending()) {
		s.Move = w.say("embed.move-of", "n", press+1, "move", w.pinOf(w.script[press]).Label())
	}
	for _, dare := range b.Dares {
		if dare.Done || dare.Next {
			addSentence(s, dare.Say, dare.Done && w.isWonHere())
		}
	}
	if b.Title != "" {
		addSentence(s, b.Title+".", true)
	}
	for _, card := range b.Cards {
		for i, row := range card.Ordered() {
			switch {
			case !card.Press.Chosen:
			case w.compares && i == 0 && !w.isUnderWay(): // what the two worlds are compared by
				addSentence(s, markup.Escape(card.Title)+": "+row.Labelled()+".", true)
			default:
				addSentence(s, row.Labelled()+".", row.Tone == subject.Bad)
			}
		}
	}
	if b.Level != nil {
		addLevel(s, b.Level)
	}
	if w.restsMidway() {
		addSentence(s, w.say("embed.midway", "button", w.say("embed.go-on")), false)
	}
	return s
}

// isWonHere is false in a replay with the fix, which has a result of its own.
func (w writer) isWonHere() bool {
	return w.hasWonCurrent() && w.worlds[w.shown].course.Met(w.dares[w.current].ID) != nil
}

func addLevel(s *bare.Speech, l *machine.Level) {
	if l.Ruling.Title != "" {
		addSentence(s, l.Ruling.Title+" "+l.Ruling.Text, true)
	}
	for _, p := range l.Promises {
		status := p.Status
		if p.Excess != "" {
			status += ". " + p.Excess
		}
		addSentence(s, markup.Escape(status)+" ("+p.Title+").",
			p.Tone == subject.Bad || p.Tone == subject.Good)
	}
	for _, row := range l.Price.Rows {
		addSentence(s, row.Labelled()+".", false)
	}
}

func addSentence(s *bare.Speech, text string, isResult bool) {
	if isResult {
		s.Results = append(s.Results, markup.Plain(text))
	} else {
		s.Details = append(s.Details, markup.Plain(text))
	}
}
