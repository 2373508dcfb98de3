package disk

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a consumer's card, in points.
const (
	cardName                 = 104
	cardGap                  = 12
	cardPadding              = 7
	cardLeast                = logview.RecordHeightLeast + 12
	cardOutcome              = 320 // the greatest width of its outcome
	cardsMost, cardCellsMost = 3, 8
)

// card is the room of a consumer throughout a scene.
type card struct {
	name    string
	cells   int
	outcome draw.Pt
}

// cardLayout has the cards side by side, or else stacked.
type cardLayout struct {
	part    part
	cards   []card
	cell    draw.Pt
	width   float32 // of all side by side
	stacked bool
}

func (c *cardLayout) pitch() float32 { return c.cell.X + logview.RecordGap }

// widthOf is that of a card with its name, its records and its outcome in one row.
func (c *cardLayout) widthOf(of card) float32 {
	return cardName + float32(float32(of.cells)*c.pitch()) + of.outcome.X + 3*cardPadding
}

// consumers lists those that show their records or own an outcome at some stop.
func (l *layout) consumers() (cards []card) {
	outcomeWidth := min(l.box.W-cardName-4*cardPadding, cardOutcome)
	for _, s := range l.stops {
		for _, r := range s.readers(s.in.Step.N) {
			own := card{name: s.in.After.Name(r.Client)}
			if s.in.Scene != nil {
				own.outcome = s.in.OutcomeRoom(outcomeWidth, own.name)
			}
			if s.showsTable(r) {
				rows, _ := s.heldBy(r, r.To, cardCellsMost)
				own.cells = len(rows)
			} else if own.outcome.Y == 0 {
				continue
			}
			i := slices.IndexFunc(cards, func(c card) bool { return c.name == own.name })
			if i >= 0 {
				cards[i].cells = max(cards[i].cells, own.cells)
			} else {
				cards = append(cards, own)
			}
		}
	}
	return cards[max(len(cards)-cardsMost, 0):]
}

// showsTable reports whether a consumer's records are drawn. Records without keys make no table.
func (s *shot) showsTable(r *view.Reading) bool {
	isWanted := !s.inBytes && s.draws("table") && s.followsClient(s.in.After.Name(r.Client))
	return isWanted && (r.Keyed() || r.Records == 0 && s.form() != asTiers)
}

func (l *layout) layOutCards() cardLayout {
	c := cardLayout{cards: l.consumers(), cell: draw.P(cellUsual, logview.RecordHeight)}
	if len(c.cards) == 0 {
		return c
	}
	if l.grid != nil {
		c.cell = l.grid.cell
	} else if l.largest((*shot).remotePart).Size > 0 && !l.wide {
		c.cell.X = tierCellNarrow
	}
	c.part = part{Name: "table", Priority: cardsPriority, Draw: (*shot).drawCards,
		Named: l.anyStop(func(s *shot) bool { return s.asks("table") })}
	c.width = -cardGap
	usual, least := c.cell.Y+2*cardPadding, float32(cardLeast)
	for _, own := range c.cards {
		c.width += c.widthOf(own) + cardGap
		c.part.Named = c.part.Named || own.outcome.Y > 0
		height := max(own.outcome.Y, c.cell.Y)
		if c.widthOf(own) > l.box.W && own.cells > 0 {
			height = max(own.outcome.Y, nodeview.NameHeight) + c.cell.Y + lineGap
		}
		usual = max(usual, height+2*cardPadding)
	}
	c.part.Size, c.part.Least = usual+cardGap, least+lineGap
	c.stacked = c.width > l.box.W && !l.wide
	if c.stacked {
		c.part.Size *= float32(len(c.cards))
		c.part.Least *= float32(len(c.cards))
	}
	return c
}

// hasCard reports whether a consumer is drawn as a card.
func (s *shot) hasCard(id api.NodeID) bool {
	return s.layout.rows.Size("table") > 0 && slices.ContainsFunc(s.layout.cards.cards,
		func(c card) bool { return c.name == s.in.After.Name(id) })
}

// drawCards draws the consumers, after the log from which their records come.
func (s *shot) drawCards(row draw.Box) {
	c := &s.layout.cards
	gap := draw.Lerp(lineGap, cardGap, theme.Phase(row.H, c.part.Least, c.part.Size))
	height, squeeze := row.H/float32(len(c.cards)), min(row.W/c.width, 1)
	row = row.Pad(max(row.W-c.width, 0)/2, 0)
	for _, own := range c.cards {
		var b draw.Box
		if c.stacked {
			b, row = row.CutTop(height, 0)
		} else {
			b, row = row.CutLeft(c.widthOf(own)*squeeze, cardGap*squeeze)
		}
		_, b = b.CutTop(gap, 0)
		if s.layout.brokerStart > 0 { // the gap faces the broker
			b.Y -= gap
		}
		s.drawCard(own, b)
	}
}

// divideCard puts the records beside the name, or else under it. In a card that is too small for
// both, they share their place with the outcome.
func (c *cardLayout) divideCard(own card, b draw.Box) (name, records, outcome draw.Box) {
	inner := b.Pad(cardPadding, min(cardPadding, (b.H-logview.RecordHeightLeast)/3))
	head := max(own.outcome.Y, nodeview.NameHeight)
	name, records = inner.CutLeft(cardName, 0)
	switch {
	case c.widthOf(own) <= b.W+1:
		outcome, records = records.CutRight(own.outcome.X+cardPadding, 0)
	case inner.H >= head+logview.RecordHeightLeast:
		outcome, records = inner.CutTop(head, 0)
		name, outcome = outcome.CutLeft(cardName, 0)
	default:
		outcome = records
	}
	return name, records.Pad(0, max(records.H-c.cell.Y, 0)/2), outcome
}

// drawCard draws a consumer, which is idle until it has read.
func (s *shot) drawCard(own card, b draw.Box) {
	name, records, outcome := s.layout.cards.divideCard(own, b)
	_, decided := s.in.OutcomeTone(own.name)
	actor.Consumer(s.in, s.in.After, own.name).Draw(s.Kit, b, b, func(ui.Kit) {
		status := s.in.Say("disk.consumer")
		for _, r := range s.readers(s.in.Step.N) {
			if s.in.After.Name(r.Client) != own.name {
				continue
			}
			c := cluster.Consumer(s.in.After, r.Client)
			if c != nil && c.Group == "" && !s.reading(r) && !decided {
				status = s.in.Say("disk.has-read", "n", r.Records)
			}
			if !s.showsTable(r) || decided && outcome.Has(records.Mid()) {
				continue
			}
			if omitted := s.drawHeld(r, records); omitted > 0 {
				status = s.in.Say("replicas.more", "n", omitted)
			}
		}
		if !decided || !outcome.Has(records.Mid()) {
			s.drawResponse(own.name, records)
		}
		s.cardTitle(name, own.name, status)
		s.in.DrawOutcome(s.Kit, outcome, own.name)
	})
}

// cardTitle writes a consumer's name, and its status under it or, in a low box, after it.
func (s *shot) cardTitle(b draw.Box, name, status string) {
	b = b.Pad(3, max(b.H/2-labelHeight, 0))
	second := b.Shift(b.W, 0)
	if b.H >= logview.RecordHeightLeast {
		b, second = b.CutTop(b.H/2, 0)
	}
	b = nodeview.Client.Before(s.Kit, b, nodeview.NameSize)
	s.write(b, name, fitting(name, b.W, s.nameWords()))
	if _, decided := s.in.OutcomeTone(name); !decided || second.Y > b.Y {
		logview.Whole(s.Kit, second, s.T.Words(theme.Body).In(s.T.Mute), status)
	}
}

// drawHeld draws a consumer's records as they arrive, and returns how many have no room.
func (s *shot) drawHeld(r *view.Reading, room draw.Box) (omitted int) {
	c := &s.layout.cards
	const gapLeast = 2
	most := int((room.W + gapLeast) / (c.cell.X + gapLeast))
	earlier, _ := s.heldBy(r, r.From, most)
	rows, omitted := s.heldBy(r, r.To, most)
	pitch := min(c.pitch(), (room.W+gapLeast)/float32(max(len(rows), 1)))
	for i := range rows {
		place := draw.B(room.X+float32(float32(i)*pitch), room.Y, c.cell.X, room.H)
		cell, way := s.heldCell(&rows[i], place.W), s.wayToCard(r, rows[i].Offset)
		if way < 1 && i < len(earlier) {
			s.heldCell(&earlier[i], place.W).Draw(s.Kit, place)
		}
		if from, inLog := s.spots[rows[i].Offset]; inLog && way > 0 && way < 1 && !s.in.Reduced {
			nodeview.InFlight(s.Kit, func() {
				cell.Draw(s.Kit, from.Lerp(place,
					theme.InOut(way)))
			})
		} else {
			s.shown(way, func() { cell.Draw(s.Kit, place) })
		}
	}
	return omitted
}
