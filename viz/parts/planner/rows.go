package planner

import (
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
)

// groupMargin is the space between a group's edge and its members, in points.
const groupMargin = 6

// rowWidths are those of some cards in one row.
func (s cardSizer) rowWidths(clients []Client) cardWidths {
	sum := cardWidths{narrow: -cardGap, wide: -cardGap}
	for i := range clients {
		w := s.widths(&clients[i])
		sum.narrow += w.narrow + cardGap
		sum.wide += w.wide + cardGap
	}
	return sum
}

// columnWidths are those of some cards above each other.
func (s cardSizer) columnWidths(clients []Client) (most cardWidths) {
	for i := range clients {
		w := s.widths(&clients[i])
		most.narrow, most.roomy = max(most.narrow, w.narrow), max(most.roomy, w.roomy)
	}
	return most
}

func (s cardSizer) groupWidths(c *Client) cardWidths {
	const margins = 2 * groupMargin
	outcome, _ := s.cast.outcomeSize(s.theme, c.Owners, outcomeWidth)
	own, members := max(s.nameWidth(c)+nodeview.Padding, outcome.X), s.columnWidths(c.Members)
	return cardWidths{narrow: max(own, members.narrow) + margins,
		roomy: max(own, members.roomy) + margins,
		wide:  max(own, s.rowWidths(c.Members).wide) + margins}
}

// group lays out a group: its name, its members, its lines and its outcome.
func (s cardSizer) group(c *Client, width float32) Card {
	gap := s.height(cardGapLeast, groupMargin)
	card := Card{Client: c, Side: s.side}
	card.Name = draw.B(nodeview.Padding, 1, width-2*nodeview.Padding,
		s.height(nameHeightLeast, nodeview.NameHeight))
	outcome, _ := s.cast.outcomeSize(s.theme, c.Owners, anyWidth)
	if c.OutcomeBesideName && outcome.X > 0 && s.nameWidth(c)+cardGap+outcome.X <= card.Name.W {
		card.Name.H = max(card.Name.H, outcome.Y+2*outcomeAir)
		card.Outcome, card.Name = card.Name.CutRight(outcome.X, cardGap)
	}
	inner := draw.B(groupMargin, card.Name.Bottom(), width-2*groupMargin, 0)
	s.inGroup = true
	members, height := s.rows(c.Members, inner.W)
	for _, member := range members {
		card.Members = append(card.Members, member.shifted(inner.X, inner.Y))
	}
	inner.Y += height + gap/2
	for range c.Lines {
		line := draw.B(nodeview.Padding, inner.Y, card.Name.W,
			s.height(lineHeightLeast, lineHeight))
		card.Lines, inner.Y = append(card.Lines, line), line.Bottom()
	}
	if card.Outcome.Empty() {
		inner.H = s.outcomeHeight(c, inner.W)
		card.Outcome = inner
	}
	card.Box = draw.B(0, 0, width, inner.Bottom()+gap/2)
	return card
}

// rows lays out cards from left to right, in as many rows as they need.
func (s cardSizer) rows(clients []Client, width float32) (cards []Card, height float32) {
	for len(clients) > 0 {
		if cards != nil {
			height += s.height(cardGapLeast, cardGap)
		}
		n := s.abreast(clients, width)
		var x, rowHeight float32
		for i, own := range s.shareRow(clients[:n], width) {
			card := s.card(&clients[i], own).shifted(x, height)
			card.behind = s.side == draw.Down && height > 0 || s.side == draw.Up && n < len(clients)
			cards = append(cards, card)
			x += own + cardGap
			rowHeight = max(rowHeight, card.Box.H)
		}
		for i := len(cards) - n; i < len(cards); i++ {
			cards[i].Box.H = rowHeight
		}
		clients = clients[n:]
		height += rowHeight
	}
	return cards, height
}

// abreast counts the cards that begin a row. In a column, each has its own row, so that an arrow
// can reach it.
func (s cardSizer) abreast(clients []Client, width float32) int {
	n := 1
	for n < len(clients) && !s.inColumn() && s.rowWidths(clients[:n+1]).narrow <= width {
		n++
	}
	return n
}

// shareRow divides a row among its cards. Those with an outcome or several records fill it.
func (s cardSizer) shareRow(clients []Client, width float32) []float32 {
	shares, sum := make([]float32, len(clients)), s.rowWidths(clients)
	var filling []int
	for i := range clients {
		c := &clients[i]
		hasSeveral := c.Records > 1 || c.Members != nil
		if s.inColumn() || s.inGroup || hasSeveral || s.hasOutcome(c) {
			filling = append(filling, i)
		}
	}
	equal := (width+cardGap)/float32(len(clients)) - cardGap
	allEqual := len(filling) == len(clients) && s.columnWidths(clients).narrow <= equal
	for i := range clients {
		w := s.widths(&clients[i])
		switch {
		case allEqual, sum.narrow > width:
			shares[i] = equal
		case sum.wide > width:
			shares[i] = draw.Lerp(w.narrow, w.wide, (width-sum.narrow)/(sum.wide-sum.narrow))
		default:
			shares[i] = w.wide
		}
	}
	for _, i := range filling {
		if !allEqual && sum.wide < width {
			shares[i] += (width - sum.wide) / float32(len(filling))
		}
	}
	return shares
}

// cardBlock is the cards on one side of the brokers.
type cardBlock struct {
	cardSizer
	clients []Client
	// x and width are its place across the stage.
	x, width float32
}

func (b *cardBlock) heightAt(ease float32) float32 {
	s := b.cardSizer
	s.ease = ease
	_, height := s.rows(b.clients, b.width)
	return height
}

// within lays out the cards as large as a height allows.
func (b *cardBlock) within(room float32) (cards []Card, height float32) {
	const step, rounding = 0.125, 0.01
	s := b.cardSizer
	for s.ease = 1; ; s.ease -= step {
		cards, height = s.rows(b.clients, b.width)
		if height <= room+rounding || s.ease == 0 {
			return cards, height
		}
	}
}
