package view

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
)

// The sizes of the cards, in points.
const (
	cardGap, cardPadding = 8, 5
	cardName, cardLine   = 22, 17
	// Arrows run in the gap between the logs and a column or a row.
	columnGap, rowGap = 28, 14
	// The widths at which a column's words are wrapped.
	columnText, columnOutcome = 136, 168
)

// ClientPlan is the places of the clients for a whole scene.
type ClientPlan struct {
	// Left, Right, Above and Below are the room that the cards take around the logs, and Notice is
	// that of the weakened rules, at the very top. A screen drops a row by setting it to 0.
	Left, Right, Above, Below, Notice float32
	// AboveNamed and BelowNamed are set if that row has a client that the story needs.
	AboveNamed, BelowNamed bool

	area   draw.Box
	cards  []clientCard // placed from the corner of their side
	filter func(*Action) bool
}

// PlanClients finds places for the scene's clients that pass a filter. Writers stand left of the
// logs and readers right, if that leaves the logs their width. Otherwise they share one column, or
// stand above and below. It reads only Stops.
func PlanClients(in *Input, area draw.Box, logsWidth float32, weakened []string,
	filter func(*Action) bool) ClientPlan {
	p := ClientPlan{area: area, filter: filter, Notice: in.noticeHeight(weakened, area.W)}
	cards := castClients(in, filter)
	for i := range cards {
		cards[i].sizeForColumn(in)
	}
	writers, readers := byRole(cards)
	switch spare := max(area.W-logsWidth, 0); {
	case columnWidth(writers)+columnWidth(readers) <= spare:
		p.Left = p.stack(in, writers, draw.Left)
		p.Right = p.stack(in, readers, draw.Right)
	case columnWidth(cards) <= spare:
		p.Right = p.stack(in, cards, draw.Right)
	default:
		p.Above, p.AboveNamed = p.line(in, writers, draw.Up)
		p.Below, p.BelowNamed = p.line(in, readers, draw.Down)
	}
	return p
}

// Around returns the cards of a moment, around the box of the logs. Call it before drawing those.
func (p ClientPlan) Around(in *Input, logs draw.Box, weakened []string) *Clients {
	c := &Clients{in: in, logs: logs, weakened: weakened,
		notice: draw.B(p.area.X, logs.Y-p.Above-p.Notice, p.area.W, p.Notice)}
	for _, card := range p.cards {
		corner, shown := p.corner(card.side, logs)
		if !shown {
			continue
		}
		card.box = card.box.Shift(corner.X, corner.Y)
		in.Need(p.area.Bottom(), card.box.Bottom())
		for _, history := range in.clientHistories() {
			if history.name == card.name {
				card.id, card.actions = history.all[0].Client, passing(history.shown, p.filter)
			}
		}
		c.cards = append(c.cards, card)
	}
	in.clients = c
	return c
}

// corner is where the cards of a side begin. Writers stand near the first log, which usually leads.
func (p ClientPlan) corner(side draw.Side, logs draw.Box) (at draw.Pt, shown bool) {
	const ruler = 22
	var height float32
	for _, card := range p.cards {
		if card.side == side {
			height = max(height, card.box.Bottom())
		}
	}
	inArea := func(y float32) float32 {
		return max(min(y, p.area.Bottom()-height), logs.Y)
	}
	switch side {
	case draw.Up:
		return draw.P(logs.X, logs.Y-p.Above), p.Above >= height
	case draw.Down:
		return draw.P(logs.X, logs.Bottom()+p.Below-height), p.Below >= height
	case draw.Left:
		return draw.P(logs.X-p.Left, inArea(logs.Y+ruler)), true
	}
	return draw.P(logs.Right()+columnGap, inArea(logs.Mid().Y+(ruler-height)/2)), true
}

// within gives the logs all that the cards leave of an area.
func (p ClientPlan) within(in *Input, area draw.Box, weakened []string) (*Clients, draw.Box) {
	const logsLeast = 130
	if area.H-p.Above-p.Below < logsLeast && !in.Bare {
		p.Above, p.Below = 0, 0
	}
	top := p.Notice + p.Above
	logs := draw.B(area.X+p.Left, area.Y+top, area.W-p.Left-p.Right, area.H-top-p.Below)
	return p.Around(in, logs, weakened), logs
}

func columnWidth(cards []clientCard) (width float32) {
	for _, card := range cards {
		width = max(width, card.box.W+columnGap)
	}
	return width
}

// leastNeeded is the index of the first card with the lowest rank.
func leastNeeded(cards []clientCard) (least int) {
	for i := range cards {
		if cards[i].rank < cards[least].rank {
			least = i
		}
	}
	return least
}

// stack adds a column without the cards that do not fit, and returns the width taken.
func (p *ClientPlan) stack(in *Input, cards []clientCard, side draw.Side) float32 {
	width, y := columnWidth(cards), float32(0)
	for i := range cards {
		cards[i].side = side
		cards[i].box = draw.B(0, y, width-columnGap, cards[i].box.H)
		y += cards[i].box.H + cardGap
	}
	if len(cards) > 0 && y-cardGap > p.area.H-p.Notice && !in.Bare {
		least := leastNeeded(cards)
		return p.stack(in, slices.Delete(cards, least, least+1), side)
	}
	p.cards = append(p.cards, cards...)
	return width
}

// line adds a row of cards, or more if the story needs them all. It returns the height taken.
func (p *ClientPlan) line(in *Input, cards []clientCard, side draw.Side) (float32, bool) {
	if len(cards) == 0 {
		return 0, false
	}
	height, fits := flowCards(in, cards, p.area.W, true)
	if !fits {
		height, fits = flowCards(in, cards, p.area.W, false)
	}
	if least := leastNeeded(cards); !fits && cards[least].rank < cardRejected {
		return p.line(in, slices.Delete(cards, least, least+1), side)
	}
	named := false
	for _, card := range cards {
		card.side = side
		named = named || card.rank >= cardRejected
		p.cards = append(p.cards, card)
	}
	return height + rowGap, named
}

// flowCards places cards from left to right, and reports whether one row holds them.
func flowCards(in *Input, cards []clientCard, width float32, inline bool) (float32, bool) {
	const narrow = 600 // the width up to which a lone card with a body fills its row
	var at draw.Pt
	var height float32
	fits := true
	for i := range cards {
		card := &cards[i]
		card.sizeForRow(in, width, inline)
		if at.X+card.box.W > width {
			fits = false
			if i > 0 {
				at = draw.P(0, height+cardGap)
			}
		}
		if card.box.W > width || len(cards) == 1 && card.body.X > 0 && width <= narrow {
			card.body.X = max(card.body.X+width-card.box.W, 0)
			card.box.W = width
		}
		card.box.X, card.box.Y = at.X, at.Y
		at.X += card.box.W + cardGap
		height = max(height, card.box.Bottom())
	}
	return height, fits
}

// sizeForColumn puts the name, the role, the status and the body above each other.
func (card *clientCard) sizeForColumn(in *Input) {
	width := max(card.nameWidth(in), card.heldWidth, columnText)
	text := textSize(in, card.statuses, width)
	role := textSize(in, []string{card.role}, anyWidth)
	card.sizeBody(in, max(width, columnOutcome))
	card.box.W = max(card.nameWidth(in), text.X, role.X, card.body.X) + 2*nodeview.Padding
	card.box.H = cardName + role.Y + text.Y + 2*cardPadding
	if card.body.Y > 0 {
		card.box.H += card.body.Y + 2*cardPadding
	}
}

// sizeForRow puts the body beside the words. The status takes the place of the role.
func (card *clientCard) sizeForRow(in *Input, width float32, inline bool) {
	wrapAt := float32(columnText)
	card.inline = inline && card.heldWidth == 0 && card.rank != cardOwner && !card.hasGroup()
	if card.inline {
		wrapAt = anyWidth
	}
	text := textSize(in, card.statuses, wrapAt)
	text.X = max(text.X, textSize(in, []string{card.role}, anyWidth).X)
	if card.hasGroup() {
		text.Y += cardLine
	}
	head := draw.P(max(card.nameWidth(in), text.X), cardName+max(text.Y, cardLine))
	if card.inline {
		head = draw.P(card.nameWidth(in)+cardGap+text.X, cardName)
	}
	card.box.W = head.X + 2*nodeview.Padding
	if card.sizeBody(in, width-card.box.W-cardGap); card.body.X > 0 {
		card.box.W += cardGap + card.body.X
	}
	card.box.H = max(head.Y, card.body.Y) + 2*cardPadding
}

func (card *clientCard) sizeBody(in *Input, width float32) {
	card.body = draw.Pt{}
	if card.rank == cardOwner {
		card.body = in.OutcomeRoom(width, card.name, card.group)
	}
	if card.heldWidth > 0 {
		card.body = draw.P(max(card.body.X, card.heldWidth), max(card.body.Y, heldHeight))
	}
}

func (card *clientCard) nameWidth(in *Input) float32 {
	return nodeview.Client.Width(nodeview.NameSize) +
		in.Theme.Words(nodeview.NameSize).Bold().Width(card.name) + 1
}

// anyWidth is one at which no text is wrapped.
const anyWidth = 10_000

// textSize is the room for any one of some texts, wrapped at a width.
func textSize(in *Input, texts []string, width float32) (size draw.Pt) {
	words := in.Theme.Words(theme.Body)
	for _, text := range texts {
		for i, line := range cardLines(text, words, width) {
			size = draw.P(max(size.X, words.Width(line)+1), max(size.Y, float32(i+1)*cardLine))
		}
	}
	return size
}

// cardLines wraps a text, only between words.
func cardLines(text string, words draw.Words, width float32) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && words.Width(lines[last]+" "+word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}
