package machine

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a card, in points. On a narrow one, the price may take two lines.
const (
	wideCard, narrowCard = 76, 88
	titleRow, harmRow    = 18, 26
	cardAir, cardInset   = 1, 4
)

// Card is the result of one world.
type Card struct {
	// Title and Remark are plain text.
	Title, Remark string
	// Rows are the harms and then the price, each with its label as its Note. The one at Lead is
	// drawn first, and large. One or two without labels are a headline and the line under it.
	Rows []subject.Outcome
	Lead int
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
	const paleShare = 0.55
	if c.Closed {
		return draw.Fill(t.Card).Edged(t.Mute, 1).Dashed(dash, gap)
	}
	tint := tintOf(t, subject.Plain)
	if c.Press.Chosen || c.isTable() {
		tint = tintOf(t, c.Tone())
	}
	if c.Press.Chosen {
		return draw.Fill(tint.Fill).Edged(t.Ink, chosenEdge)
	}
	return draw.Fill(t.Card.Mix(tint.Fill, paleShare)).Edged(tint.Edge, 1)
}

func tintOf(t *theme.Theme, tone subject.Tone) theme.Pair {
	switch tone {
	case subject.Good:
		return t.Live
	case subject.Warn:
		return t.Wait
	case subject.Bad:
		return t.Gone
	}
	return theme.Pair{Fill: t.Card, Edge: t.Mute}
}

// Tone is that of its gravest row.
func (c *Card) Tone() subject.Tone { return c.Rows[subject.Gravest(c.Rows)].Tone }

func (c *Card) draw(k ui.Kit, b draw.Box) {
	group := draw.Group{ID: "card-" + c.Title, Role: draw.RoleNote, Say: c.Press.Name, Box: b,
		Names: subject.PartPrefix + "card"}
	k.Group(group, func() { k.At(draw.Labels, func() { c.Paint(k, b) }) })
	c.Press.Target(k, b)
}

// Paint draws the card without a target.
func (c *Card) Paint(k ui.Kit, b draw.Box) {
	title, rest := b.Pad(boardPadding, cardInset).CutTop(titleRow, 0)
	k.Rect(b, c.style(k.T).Round(boardRadius))
	width := k.TextIn(title, c.Title, k.T.Words(theme.Body).Bold())
	if c.Closed {
		spare := max(rest.W-c.Press.Width(k.T), 0)
		c.Press.Paint(k, rest.Pad(spare/2, (rest.H-invite.Height)/2))
		return
	}
	_, beside := title.CutLeft(width, invite.Gap)
	c.drawRemark(k, beside, b)
	if c.isTable() {
		c.drawTable(k, rest)
		return
	}
	headline, below := rest.CutTop(harmRow, 0)
	var price string
	if len(c.Rows) > 1 {
		price = c.Rows[1].Labelled()
	}
	if price == "" {
		headline = rest
	}
	writeFitted(k, headline, c.Rows[0].Text,
		k.T.Words(theme.Title).Bold().In(verdict.Ink(k.T, c.Rows[0].Tone)))
	writeFitted(k, below, price, k.T.Words(theme.Body))
}

// drawRemark puts it beside the title, or else on the card's upper edge.
func (c *Card) drawRemark(k ui.Kit, beside, card draw.Box) {
	const tabHeight = 14
	words := k.T.Words(theme.Tiny)
	width := words.Width(c.Remark)
	if width <= beside.W || c.Remark == "" {
		k.TextIn(beside, c.Remark, words.At(draw.End))
		return
	}
	width = min(width+2*invite.Gap, card.W-boardRadius)
	tab := draw.B(card.Right()-boardRadius-width, card.Y-tabHeight/2, width, tabHeight)
	k.Rect(tab, draw.Fill(k.T.Card).Edged(k.T.Mute, 1).Round(tabHeight/2).MayCross())
	k.TextIn(tab, c.Remark, words.At(draw.Middle))
}
