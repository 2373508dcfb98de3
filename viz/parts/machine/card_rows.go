package machine

import (
	"slices"

	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The heights of the rows of a card's table, in points. On a narrow card, the price's value stands
// under its label.
const leadRow, tableRow, priceGap = 23, 16, 1

// isTable reports whether the card has labels and values, and not a headline and a price.
func (c *Card) isTable() bool { return len(c.Rows) > 2 || len(c.Rows) > 0 && c.Rows[0].Note != "" }

// Ordered returns the rows as they stand on the card.
func (c *Card) Ordered() []subject.Outcome {
	if !c.isTable() || c.Lead >= len(c.Rows) {
		return c.Rows
	}
	return slices.Concat(c.Rows[c.Lead:c.Lead+1], c.Rows[:c.Lead], c.Rows[c.Lead+1:])
}

// height is that of the card among some on a stage.
func (c *Card) height(stageWidth float32, among int) float32 {
	if !c.isTable() {
		return CardHeight(stageWidth)
	}
	rows := len(c.Rows) - 1
	if stageWidth < inLineFrom && among > 1 {
		rows++
	}
	return float32(2*cardInset + titleRow + leadRow + rows*tableRow + priceGap + 2*cardAir)
}

// drawTable gives the last row all the room that the others leave.
func (c *Card) drawTable(k ui.Kit, room draw.Box) {
	const spaciousFrom = 220
	label, leadLabel := k.T.Words(theme.Tiny), k.T.Words(theme.Body)
	if room.W >= spaciousFrom {
		label, leadLabel = leadLabel, k.T.Words(theme.Lead)
	}
	for i, row := range c.Ordered() {
		value := k.T.Words(theme.Body).Bold()
		isQuiet := i > 0 && row.Tone == subject.Good
		if isQuiet {
			value = label
		}
		if isQuiet || row.Tone != c.Tone() { // another colour would be pale on the card's
			row.Tone = subject.Plain
		}
		var place draw.Box
		switch i {
		case 0:
			place, room = room.CutTop(leadRow, 0)
			drawRow(k, place, row, leadLabel, k.T.Words(theme.Title).Bold())
		case len(c.Rows) - 1:
			_, place = room.CutTop(priceGap, 0)
			drawRow(k, place, row, label, value)
		default:
			place, room = room.CutTop(tableRow, 0)
			drawRow(k, place, row, label, value)
		}
	}
}

func drawRow(k ui.Kit, b draw.Box, row subject.Outcome, label, value draw.Words) {
	name, text := markup.Plain(row.Note), markup.Plain(row.Text)
	value = value.In(verdict.Ink(k.T, row.Tone)).At(draw.End)
	if b.H > leadRow+1 {
		above, below := b.CutTop(b.H/2, 0)
		k.TextIn(above, name, shrunk(label, name, b.W))
		k.TextIn(below, text, shrunk(value, text, b.W).At(draw.Start))
		return
	}
	value = shrunk(value, text, b.W-label.Size(theme.Tiny).Width(name))
	_, left := b.CutRight(k.TextIn(b, text, value), invite.Gap/2)
	k.TextIn(left, name, shrunk(label, name, left.W))
}

// shrunk is the largest size of some words, down to the smallest, in which a text fits.
func shrunk(words draw.Words, text string, width float32) draw.Words {
	for words.Px > theme.Tiny && words.Width(text) > width {
		words.Px--
	}
	return words
}
