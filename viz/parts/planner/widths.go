package planner

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
)

// The widths of a picture, in points.
const (
	columnGap  = 28 // between the brokers and a column of cards, for arrows
	laneWidth  = 16 // for arrows that run along the brokers
	narrowEdge = 6  // inside a broker without a column for its name
	nameGap    = 10
	outcomeGap = 22
)

// divideWidth shares the width among the clients and the brokers. It reports whether the
// arrangement leaves the brokers enough.
func (d *draft) divideWidth() bool {
	area := d.stage.Area
	d.makeBlocks()
	d.chooseColumns()
	rows := d.brokers.Width.Usual
	if d.tight {
		rows = d.brokers.Width.Least
	}
	left, right := d.margin(draw.Left), d.margin(draw.Right)
	middle := Row{Size: d.frame() + max(d.brokers.Width.Most, rows), Least: d.frame() + rows,
		Priority: fit.Essential}
	if d.producerCards.inColumn() || d.consumerCards.inColumn() {
		if left.Least+middle.Least+right.Least > area.W {
			return false
		}
	} else {
		middle.Least = min(middle.Least, area.W-left.Size-right.Size)
	}
	widths := fit.Table[struct{}]{left, middle, right}.Fit(area.W, fit.Demands{}).Table
	whole := min(max(widths.Total(), d.rowsWidth()), area.W)
	d.Body = draw.B(area.X+widths[0].Size, 0, whole-widths[0].Size-widths[2].Size, 0)
	d.Rows = max(d.Body.W-d.frame(), 1)
	d.spreadBlock(&d.producerCards, area.X+whole)
	d.spreadBlock(&d.consumerCards, area.X+whole)
	d.Record = d.cast.Record.X
	cards, _ := d.consumerCards.rows(d.consumerCards.clients, d.consumerCards.width)
	d.limitRecord(cards)
	return true
}

func (d *draft) makeBlocks() {
	sizer := cardSizer{cast: d.cast, theme: d.stage.Theme, record: d.cast.RecordLeast,
		crowded: d.tight, cramped: d.cramped, ease: 1, feet: d.stage.Demands.Feet}
	d.producerCards = cardBlock{cardSizer: sizer, clients: d.cast.Producers}
	d.consumerCards = cardBlock{cardSizer: sizer, clients: d.cast.Consumers}
	d.producerCards.side, d.consumerCards.side = d.producers, d.consumers
	if d.producers == draw.Right {
		d.consumerCards.clients = slices.Concat(d.cast.Producers, d.cast.Consumers)
		d.consumerCards.side = draw.Right
		d.producerCards.clients, d.producerCards.side = nil, draw.Up
	}
}

// chooseColumns puts the brokers' names and outcomes beside their rows, if those keep enough width.
func (d *draft) chooseColumns() {
	const besideLeast, besideAlways, shortOutcome, shortHeight = 460, 600, 120, 60
	b, width := d.brokers, d.stage.Area.W
	if b.Names == NamesAbove {
		return
	}
	if d.narrowNames {
		d.Name = b.NameLeast.X
		return
	}
	d.Name, d.Outcome = b.Name.X+nameGap, b.Note.X
	for _, owners := range b.Owners {
		size, _ := d.cast.outcomeSize(d.stage.Theme, owners, shortOutcome)
		if size.Y > shortHeight {
			size, _ = d.cast.outcomeSize(d.stage.Theme, owners, outcomeWidth+cardGap)
		}
		d.Outcome = max(d.Outcome, size.X)
	}
	if d.Outcome > 0 {
		d.Outcome += outcomeGap
	}
	hasRoom := d.frame()+b.Width.Least <= width || width >= besideAlways && !d.stage.Grows
	if (width < besideLeast || !hasRoom) && d.producers == draw.Up && d.consumers == draw.Down {
		d.Name, d.Outcome = 0, 0
		if b.Names == NamesBeside {
			d.Name, d.narrowNames = b.NameLeast.X, true
		}
	}
}

// edge is the padding at a broker's left and right.
func (d *draft) edge() float32 {
	if d.Name == 0 && !d.hasWideHead() || d.narrowNames {
		return narrowEdge
	}
	return nodeview.Padding
}

// hasWideHead reports whether a name above the rows leaves room for the usual padding.
func (d *draft) hasWideHead() bool {
	const wideLeast = 576
	return d.brokers.Head > 0 && d.stage.Area.W >= wideLeast
}

// frame is the width of a broker without its rows.
func (d *draft) frame() float32 {
	frame := 2*d.edge() + d.Name + d.Outcome
	if d.narrowNames && d.brokers.AsideLeast > 0 {
		frame += d.brokers.AsideLeast + narrowEdge
	}
	return frame
}

// margin is what stands left or right of the brokers: a column of cards, and lanes for arrows.
func (d *draft) margin(side draw.Side) Row {
	const columnLeast, columnShare = 116, 0.38
	margin := Row{Priority: fit.Essential}
	linksBrokers := side == draw.Right && d.brokers.Linked
	linksProducers := side == draw.Left && d.linked && d.producers == draw.Up &&
		len(d.cast.Producers) > 0
	if linksBrokers || linksProducers {
		margin.Size, margin.Least = laneWidth, laneWidth
	}
	for _, b := range []*cardBlock{&d.producerCards, &d.consumerCards} {
		if b.side == side {
			w := b.columnWidths(b.clients)
			least := max(w.narrow, columnLeast)
			margin.Least += least + columnGap
			margin.Size += max(least, min(w.roomy, d.stage.Area.W*columnShare)) + columnGap
		}
	}
	return margin
}

// rowsWidth is the width that the rows of cards would like the picture to have.
func (d *draft) rowsWidth() float32 {
	const least, plenty = 480, 720
	width := float32(least)
	for _, b := range []*cardBlock{&d.producerCards, &d.consumerCards} {
		w := b.rowWidths(b.clients)
		if !b.inColumn() {
			width = max(width, w.narrow, min(w.wide, plenty))
		}
	}
	return width
}

// spreadBlock gives a block its width. A row leaves out the unnamed clients that would need a
// second one.
func (d *draft) spreadBlock(b *cardBlock, right float32) {
	b.x, b.width = d.stage.Area.X, right-d.stage.Area.X
	switch b.side {
	case draw.Left:
		b.width = d.Body.X - columnGap - b.x
		return
	case draw.Right:
		b.x = d.Body.Right() + columnGap
		if d.brokers.Linked {
			b.x += laneWidth
		}
		b.width = right - b.x
		return
	case draw.Up:
		b.x, b.width = d.Body.X, d.Body.W
	}
	for len(b.clients) > 0 && b.needsSecondRow() {
		rest, least := withoutLeastNeeded(b.clients)
		if least.Named {
			break
		}
		b.clients = rest
		d.hide(least)
	}
	if !d.linked || b.side != draw.Down {
		return
	}
	if cards, _ := b.rows(b.clients, b.width); areStacked(cards) { // their arrows need a lane
		b.x = d.Body.X + nodeview.Padding + laneWidth
		b.width = right - b.x
	}
}

// needsSecondRow looks into the groups only if the block is cramped.
func (b *cardBlock) needsSecondRow() bool {
	clients := b.clients
	if b.cramped && len(clients) == 1 && clients[0].Members != nil {
		return b.rowWidths(clients[0].Members).narrow > b.width-2*groupMargin
	}
	return len(clients) > 1 && b.rowWidths(clients).narrow > b.width
}

// areStacked reports whether a card with records stands behind another.
func areStacked(cards []Card) bool {
	return slices.ContainsFunc(cards, func(c Card) bool {
		return c.behind && (c.Client.Records > 0 || c.Members != nil) || areStacked(c.Members)
	})
}

// limitRecord narrows the records until each card holds all of its own.
func (d *draft) limitRecord(cards []Card) {
	for _, c := range cards {
		d.limitRecord(c.Members)
		if c.Client.Records > 0 {
			width := (c.Box.W - 2*nodeview.Padding) / c.Client.Records
			d.Record = max(min(d.Record, width), d.cast.RecordLeast.X)
		}
	}
}
