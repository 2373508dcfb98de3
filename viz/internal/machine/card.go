package machine

import (
	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/invite"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a card, in points. On a narrow one, the price may take two lines.
const (
	wideCard, narrowCard = 76, 88
	titleRow, harmRow    = 18, 26
)

// Card is the result of one world.
type Card struct {
	// Title and Remark are plain text.
	Title, Remark string
	Harm, Price   subject.Outcome
	// Closed hides the result behind the button of Press.
	Closed bool
	// Press shows the world. It is Chosen for the one on screen.
	Press invite.Move
}

// CardHeight is that of a card on a stage.
func CardHeight(stageWidth float32) float32 {
	if stageWidth < inLineFrom {
		return narrowCard
	}
	return wideCard
}

func (c *Card) style(t *theme.Theme) draw.Style {
	const dash, gap, chosenEdge = 4, 3, 2
	fill := t.Card
	switch {
	case c.Closed:
		return draw.Fill(fill).Edged(t.Mute, 1).Dashed(dash, gap)
	case !c.Press.Chosen:
		return draw.Fill(fill).Edged(t.Mute, 1)
	case c.Harm.Tone == subject.Good:
		fill = t.Live.Fill
	case c.Harm.Tone == subject.Warn:
		fill = t.Wait.Fill
	case c.Harm.Tone == subject.Bad:
		fill = t.Gone.Fill
	}
	return draw.Fill(fill).Edged(t.Ink, chosenEdge)
}

func (c *Card) draw(k ui.Kit, b draw.Box) {
	note(k, "card-"+c.Title, c.Press.Name, b, func() { c.Paint(k, b) })
	c.Press.Target(k, b)
}

// Paint draws the card without a target.
func (c *Card) Paint(k ui.Kit, b draw.Box) {
	title, rest := b.Pad(boardPadding, invite.Gap).CutTop(titleRow, 0)
	k.Rect(b, c.style(k.T).Round(boardRadius))
	width := k.TextIn(title, c.Title, k.T.Words(theme.Body).Bold())
	if c.Closed {
		spare := max(rest.W-c.Press.Width(k.T), 0)
		c.Press.Paint(k, rest.Pad(spare/2, (rest.H-invite.Height)/2))
		return
	}
	harm, price := rest.CutTop(harmRow, 0)
	priceText, small := c.Price.Text, k.T.Words(theme.Tiny).At(draw.End)
	if _, beside := title.CutLeft(width, invite.Gap); small.Width(c.Remark) <= beside.W {
		k.TextIn(beside, c.Remark, small)
	} else if c.Remark != "" {
		priceText = c.Remark + " · " + priceText
	}
	if priceText == "" {
		harm = rest
	}
	writeFitted(k, harm, c.Harm.Text,
		k.T.Words(theme.Title).Bold().In(verdict.Ink(k.T, c.Harm.Tone)))
	writeFitted(k, price, priceText, k.T.Words(theme.Body))
}
