package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
	"highwater/viz/words/damage"
)

func (w writer) worldName(world int) string {
	param := w.worlds[world].stop().Game.Worlds
	if param == nil {
		return w.say("machine.result")
	}
	label := w.worlds[world].home.Played.Rename(param.Labels[world].In(string(w.lang)))
	return cmp.Or(label, param.Name+"="+param.Values[world])
}

// rowsOf is the card of a world now, except that a replay leaves the first result in view.
func (w writer) rowsOf(world int) []subject.Outcome {
	if c := w.comparison; c != nil && world == c.harmed && world != w.shown && w.now < c.resultAt {
		return c.result[w.lang]
	}
	return w.worlds[world].rows(w.lang)
}

func (w writer) cards() (cards []machine.Card) {
	for i := range w.worlds {
		cards = append(cards, machine.Card{Title: markup.Plain(w.worldName(i)),
			Closed: !w.isOpen(i), Rows: w.rowsOf(i)})
	}
	lead := w.leadingRow(cards)
	for i := range cards {
		card := &cards[i]
		card.Lead = lead
		if card.Closed {
			card.Press = w.invitation(i)
			card.Press.Name = card.Title + ": " + card.Press.Label
			continue
		}
		if missed := len(w.notes(i, gameplay.Missed, w.now)); missed > 0 {
			card.Remark = w.say("machine.skipped", "n", missed)
		} else if i != w.first && w.hasMoves() && w.now == w.end && w.agree(cards) {
			card.Remark = w.say("machine.same")
		}
		card.Press = invite.Move{Line: worldLine(i), Setting: card.Title, Chosen: i == w.shown,
			Name: describeCard(card)}
	}
	return cards
}

// leadingRow is the first that is a harm on an open card, or else the one that the dare is about.
func (w writer) leadingRow(cards []machine.Card) int {
	for row := range cards[0].Rows {
		for _, card := range cards {
			if !card.Closed && row < len(card.Rows) && card.Rows[row].Tone == subject.Bad {
				return row
			}
		}
	}
	if len(w.dares) == 0 {
		return 0
	}
	return w.worlds[w.shown].stop().Game.RowOf(w.dares[w.current].Task)
}

func describeCard(card *machine.Card) string {
	var said []string
	for _, row := range card.Ordered() {
		said = append(said, row.Labelled())
	}
	said = slices.DeleteFunc(append(said, card.Remark),
		func(text string) bool { return text == "" })
	return card.Title + ": " + markup.Plain(strings.Join(said, ", "))
}

// agree compares the two worlds, also in what their cards do not tell. A warning is no result yet.
func (w writer) agree(cards []machine.Card) bool {
	left, right := w.worlds[0].moment.World, w.worlds[1].moment.World
	isWarning := func(row subject.Outcome) bool { return row.Tone == subject.Warn }
	differsIn := func(kind string) bool {
		return damage.Total(left.Counters(), nil, kind) != damage.Total(right.Counters(), nil, kind)
	}
	return slices.Equal(cards[0].Rows, cards[1].Rows) &&
		!slices.ContainsFunc(cards[0].Rows, isWarning) &&
		!slices.ContainsFunc(damage.Kinds[:], differsIn) &&
		left.AtRisk(left.WritingSite()).Records == right.AtRisk(right.WritingSite()).Records
}

// invitation is the button on the card of a world that the reader has not seen.
func (w writer) invitation(world int) invite.Move {
	if !w.hasMoves() {
		return w.button(worldLine(world), "machine.try")
	}
	button := w.button(worldLine(world), "machine.replay")
	if w.author != byReader {
		button = w.button(worldLine(world), "machine.replay-these")
	}
	button.Urges = w.hasWonCurrent() && w.show == noShow
	return button
}
