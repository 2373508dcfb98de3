package game

import (
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"

	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/parts/machine"
)

// board prints what stands around the picture.
func (r *reader) board() string {
	var out strings.Builder
	row := func(name string, items ...string) {
		if text := strings.Join(items, " | "); text != "" {
			fmt.Fprintf(&out, "  %-7s %s\n", name, text)
		}
	}
	b, clock := r.view().Panel.Board, "rests"
	r.checkCards(b)
	if r.head.Playing {
		clock = "runs"
	}
	fmt.Fprintln(&out, clock, "at", r.head.Run.Clocked(r.head.Told()))
	row("title", b.Title)
	for _, dare := range b.Dares {
		if dare.Next && b.Title == "" {
			row("dare", dare.Say)
		}
	}
	row("line", b.Line)
	row("why", b.Because)
	row("moves", pinTexts(b.Bar.Moves)...)
	row("pins", pinTexts(b.Bar.Results)...)
	if saved := r.view().Panel.Saved; saved.Records != nil {
		row("marked", fmt.Sprint(saved.Records))
	}
	for _, card := range b.Cards {
		if card.Press.Chosen {
			row("card >", card.Press.Name)
		} else {
			row("card", card.Press.Name)
		}
	}
	if level := b.Level; level != nil {
		printLevel(level, row)
	}
	row("button", b.Action.Label)
	row("button", b.Restore.Label)
	return out.String()
}

// checkCards holds every board to two rules: all cards have the same measures in the same order,
// and each harm on the chosen card has a pin.
func (r *reader) checkCards(b *machine.Board) {
	pins := strings.Join(pinTexts(b.Bar.Results), " | ")
	for _, card := range b.Cards {
		for i, row := range card.Ordered() {
			assert.Equal(r.t, b.Cards[0].Ordered()[i].Note, row.Note)
			if card.Press.Chosen && row.Tone == subject.Bad {
				assert.Contains(r.t, pins, markup.Plain(row.Note))
			}
		}
	}
}

func printLevel(level *machine.Level, row func(name string, items ...string)) {
	var chosen, won []string
	for _, value := range slices.Concat(level.Dials...) {
		if value.Chosen {
			chosen = append(chosen, value.Label)
		}
	}
	for _, tab := range level.Rounds {
		if tab.IsWon {
			won = append(won, tab.Press.Label)
		}
	}
	row("dials", chosen...)
	row("ghost", level.Ghost)
	for _, promise := range level.Promises {
		row("promise", promise.Title, strings.TrimSpace(
			promise.Status+" ["+string(promise.Tone)+"] "+promise.Excess))
	}
	row("ruling", strings.TrimSpace(level.Ruling.Title+" "+level.Ruling.Text))
	for _, cost := range level.Price.Rows {
		if level.Price.IsUrgent {
			row("price", cost.Labelled())
		}
	}
	for _, try := range level.Tries {
		row("try", try.Press.Label, try.Result)
	}
	row("won", won...)
	row("buttons", slices.DeleteFunc([]string{level.Main.Label, level.Other.Label,
		level.Help.Label}, func(label string) bool { return label == "" })...)
}

// pinTexts has each pin's place on the bar.
func pinTexts(pins []machine.Pin) (texts []string) {
	for _, pin := range pins {
		text := strings.TrimSpace(fmt.Sprintf("%.0f%% %s", 100*pin.At, pin.Label()))
		if pin.Tone != "" {
			text += " [" + string(pin.Tone) + "]"
		}
		if pin.Missed {
			text += " [not here]"
		}
		texts = append(texts, text)
	}
	return texts
}
