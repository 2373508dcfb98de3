package planner

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
)

// The planner's own rows. A warning names those that have found no room.
const (
	rowProducers = "producers"
	rowConsumers = "consumers"
	rowPadding   = "padding"
	rowNames     = "names"
	rowOutcome   = "outcome"
	rowFoot      = "buttons-"
	rowGap       = "gaps"
)

// rowRecords ends the name of a row that has the cells of a log.
const rowRecords = "records"

// divideHeight fits all rows into the stage, and places everything.
func (d *draft) divideHeight() {
	rows := d.brokers.Rows(d.Columns)
	d.producerCards.record = cmp.Or(rows.Record, d.cast.Record)
	d.consumerCards.record = d.producerCards.record
	inside := make([][]Row, len(rows.Inside))
	for i := range inside {
		inside[i] = d.brokerRows(i, &rows)
	}
	gap := Row{Name: rowGap, Size: d.cast.spacing(4, 10), Least: 4, Priority: fit.Essential}
	between := append([]Row{gap}, rows.Between...)
	table := slices.Concat(rows.Header, []Row{d.blockRow(&d.producerCards)}, rows.Above,
		rows.Over, slices.Concat(inside...), slices.Repeat(between, max(len(inside)-1, 0)),
		rows.Below, []Row{d.blockRow(&d.consumerCards)})
	plan := countedByName(table).Fit(d.stage.Area.H, d.stage.Demands)
	d.Lacking, d.Dropped = plan.Lacking, append(d.Dropped, plan.Dropped...)
	for _, row := range plan.Table {
		if row.Size == 0 {
			d.omitted++
		}
		d.overflow += float32((row.Least - min(row.Size, row.Least)) * float32(row.Count))
	}
	for _, row := range between {
		d.Gap += plan.Size(row.Name)
	}
	d.place(&rows, inside, plan.Table)
}

// countedByName has each row once, with the number of times that the picture has it.
func countedByName(rows []Row) (table fit.Table[struct{}]) {
	for _, row := range rows {
		i := slices.IndexFunc(table, func(known Row) bool { return known.Name == row.Name })
		switch {
		case row.Size == 0:
		case i < 0:
			row.Count = 1
			table = append(table, row)
		default:
			table[i].Count++
		}
	}
	return table
}

// linkRoom is the usual and the least height between the brokers and a row of cards.
func (d *draft) linkRoom(side draw.Side) (usual, least float32) {
	const plain, linked, labelled, linkedLeast, aboveLane = 14, 32, 22, 16, 6
	switch {
	case !d.linked:
		return plain, plain
	case side == draw.Up, d.cast.UnlinkedConsumers:
		return d.cast.spacing(aboveLane, plain), aboveLane
	case d.cast.LinksHaveLabel:
		return labelled, linkedLeast
	}
	return d.cast.spacing(linkedLeast, linked), linkedLeast
}

// blockRow is the row of the cards above or below the brokers. It has no size if they are beside.
func (d *draft) blockRow(b *cardBlock) Row {
	if b.inColumn() || len(b.clients) == 0 {
		return Row{}
	}
	links, linksLeast := d.linkRoom(b.side)
	row := Row{Name: rowConsumers, Size: b.heightAt(1) + links, Least: b.heightAt(0) + linksLeast,
		Priority: KeepConsumers,
		Named:    slices.ContainsFunc(b.clients, func(c Client) bool { return c.Named })}
	if b.side == draw.Up {
		row.Name, row.Priority = rowProducers, KeepProducers
		if row.Named {
			row.Priority = KeepNamedProducers
		}
	}
	return row
}

// place gives everything its box, once the rows have their heights.
func (d *draft) place(rows *Rows, inside [][]Row, heights fit.Table[struct{}]) {
	d.rows = map[string]draw.Box{}
	top := d.placeRows(rows.Header, d.stage.Area, heights)
	d.Producers = d.placeRow(&d.producerCards, top, heights.Size(rowProducers))
	top += heights.Size(rowProducers)
	room := d.stage.Area.Bottom() - top - heights.Size(rowConsumers)
	left, leftHeight := d.fitColumn(&d.producerCards, room)
	right, rightHeight := d.fitColumn(&d.consumerCards, room)
	d.Body.H = heights.Total() - (top - d.stage.Area.Y) - heights.Size(rowConsumers)
	band := max(d.Body.H, leftHeight, rightHeight)
	d.Body.Y = top + (band-d.Body.H)/2
	logs := d.placeBody(rows, inside, heights)
	level := func(height float32) float32 { // with the logs
		return max(min(logs.Mid().Y-height/2, top+band-height), top)
	}
	d.Producers = append(d.Producers, shifted(left, d.producerCards.x, level(leftHeight))...)
	for _, card := range shifted(right, d.consumerCards.x, level(rightHeight)) {
		isIt := func(c Client) bool { return c.Name == card.Client.Name }
		if d.producers == draw.Right && slices.ContainsFunc(d.cast.Producers, isIt) {
			d.Producers = append(d.Producers, card)
		} else {
			d.Consumers = append(d.Consumers, card)
		}
	}
	d.Consumers = append(d.Consumers,
		d.placeRow(&d.consumerCards, top+band, heights.Size(rowConsumers))...)
}

// placeBody places the brokers with the rows above and below them, and returns the box around their
// records.
func (d *draft) placeBody(rows *Rows, inside [][]Row, heights fit.Table[struct{}]) (logs draw.Box) {
	rest := d.Body
	rest.Y = d.placeRows(rows.Above, rest, heights)
	for i, own := range inside {
		var gap float32
		if i > 0 {
			gap = d.Gap
		}
		if rows.Over != nil && rows.Over[i].Size > 0 {
			gap += heights.Size(rows.Over[i].Name)
		}
		broker := d.placeBroker(own, rest.Y+gap, heights)
		broker.GapAbove = gap
		for j, row := range rows.Inside[i] {
			if strings.HasSuffix(row.Name, rowRecords) {
				logs = logs.Join(broker.Rows[j])
			}
		}
		d.Brokers = append(d.Brokers, broker)
		rest.Y = broker.Box.Bottom()
	}
	d.placeRows(rows.Below, rest, heights)
	return cmp.Or(logs, d.Body)
}

// placeRows stacks some rows from the top of a box, and returns where they end.
func (d *draft) placeRows(rows []Row, b draw.Box, heights fit.Table[struct{}]) float32 {
	for _, row := range rows {
		b.H = heights.Size(row.Name)
		d.rows[row.Name] = b
		b.Y += b.H
	}
	return b.Y
}

// placeRow places a block above or below the brokers, as far from them as its row allows.
func (d *draft) placeRow(b *cardBlock, top, height float32) []Card {
	if b.inColumn() {
		return nil
	}
	if height == 0 {
		d.hidden += len(b.clients)
		return nil
	}
	_, links := d.linkRoom(b.side)
	cards, used := b.within(height - links)
	if b.side == draw.Down {
		top += height - used
	}
	return shifted(cards, b.x, top)
}

// fitColumn lays out a block that stands beside the brokers, without the cards that do not fit.
func (d *draft) fitColumn(b *cardBlock, room float32) (cards []Card, height float32) {
	if !b.inColumn() {
		return nil, 0
	}
	d.Lacking = max(d.Lacking, b.heightAt(1)-room)
	for len(b.clients) > 0 && b.heightAt(0) > room {
		var least *Client
		b.clients, least = withoutLeastNeeded(b.clients)
		d.hide(least)
	}
	return b.within(room)
}

func shifted(cards []Card, dx, dy float32) []Card {
	for i := range cards {
		cards[i] = cards[i].shifted(dx, dy)
	}
	return cards
}
