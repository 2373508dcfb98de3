package planner

import (
	"slices"
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
)

// Broker is the place of a broker.
type Broker struct {
	Box, Name draw.Box
	// GapAbove is the free height over its box.
	GapAbove float32
	// NameInLine is set if the name's place is a single line above the rows.
	NameInLine bool
	// Aside is the place of the note and the outcome. Outcome is the rest of it, and is empty if it
	// is too small: the outcome then stands under the picture.
	Aside, Outcome draw.Box
	// Rows has a box for each of the screen's rows. One that has found no room has no height.
	Rows []draw.Box
}

// headRows and footRows are how many of a broker's rows come before and after the screen's own.
const headRows, footRows = 3, 3

// outcomeAir is the space between an outcome and the rows, in points.
const outcomeAir = 2

// headAir is that under a name with a Head.
const headAir = 5

// nameBesideOutcome is the most that a name takes of the row that it shares with an outcome.
const nameBesideOutcome = 122

func (d *draft) nameWidthAbove() float32 {
	if d.brokers.Head > 0 {
		return min(d.brokers.Head, d.Rows/2)
	}
	return min(d.brokers.Name.X+cardGap, nameBesideOutcome)
}

// hasOutcomesBelow reports whether names above the rows leave the outcomes to the brokers' feet.
// Under a note, an outcome takes a row of its own, and at the foot it shares that of the buttons.
func (d *draft) hasOutcomesBelow() bool {
	const sharedLeast = 520 // the width in which an outcome stands beside a whole line
	return d.cast.Dense && d.brokers.Note.Y > 0 || d.brokers.Head > 0 && d.Rows < sharedLeast
}

// brokerRows puts a broker's padding, name and outcome around the screen's rows.
func (d *draft) brokerRows(i int, rows *Rows) []Row {
	const nameRow, nameRowLeast, crampedPadding = 25, 21, 2
	padding := Row{Name: rowPadding, Size: d.cast.spacing(4, 7), Least: 4, Priority: fit.Essential}
	if rows.Cramped {
		padding.Least = crampedPadding
	}
	name := Row{Name: rowNames, Priority: fit.Essential}
	if d.Name == 0 {
		name.Size, name.Least = min(nameRow, d.brokers.Name.Y), nameRowLeast
		if d.brokers.NameRow > 0 {
			name.Size, name.Least = d.brokers.NameRow, d.brokers.NameRow
		}
	}
	if d.brokers.Head > 0 {
		name.Size += headAir
	}
	// An outcome without a column stands beside a name that is above the rows, or else under them.
	above := Row{Name: rowOutcome, Priority: KeepOutcomes, Named: true}
	under, owners := above, slices.Concat(d.brokers.Owners...)
	switch owns := d.cast.hasOutcome(d.brokers.Owners[i]); {
	// Such a name is only a title.
	case !owns && d.brokers.Names == NamesAbove && d.brokers.Head == 0:
		name.Priority = 0
	case !owns, d.Outcome > 0:
	case d.brokers.Head > 0 && !d.hasOutcomesBelow():
		size, least := d.cast.outcomeSize(d.stage.Theme, owners, d.Rows-d.nameWidthAbove())
		above.Size = max(size.Y+headAir-name.Size, 1)
		above.Least = max(least-name.Least, 1)
	case d.Name == 0 && !d.hasOutcomesBelow():
		size, least := d.cast.outcomeSize(d.stage.Theme, owners, d.Rows-d.nameWidthAbove())
		size.Y = max(size.Y+outcomeAir+d.brokers.Note.Y, d.brokers.Name.Y)
		least = max(min(least+d.brokers.Note.Y, d.brokers.Name.Y), d.brokers.NameLeast.Y)
		above.Size, above.Least = max(size.Y-name.Size, 1), max(least-min(name.Least, name.Size), 1)
	default:
		size, least := d.cast.outcomeSize(d.stage.Theme, owners, d.Name+d.Rows)
		under.Size, under.Least = size.Y+outcomeAir, least
		if d.brokers.Head > 0 {
			under.Size += headAir
		}
	}
	foot := Row{Name: rowFoot + strconv.Itoa(i), Priority: fit.Essential,
		Size: d.stage.Demands.Feet.Of(d.brokers.Owners[i]...)}
	return slices.Concat([]Row{padding, name, above}, rows.Inside[i], []Row{under, foot, padding})
}

func (d *draft) placeBroker(rows []Row, top float32, heights fit.Table[struct{}]) Broker {
	const asideMargin, nameMargin, outcomeLeast = 3, 1.5, 36
	row := draw.B(d.Body.X+d.edge()+d.Name, top, d.Rows, 0)
	boxes := make([]draw.Box, len(rows))
	for i := range rows {
		row.H = 0
		if rows[i].Size > 0 {
			row.H = heights.Size(rows[i].Name)
		}
		boxes[i] = row
		row.Y += row.H
	}
	b := Broker{Box: draw.B(d.Body.X, top, d.Body.W, row.Y-top),
		Rows: boxes[headRows : len(boxes)-footRows]}
	under, inner := boxes[len(boxes)-footRows], b.Box.Pad(d.edge(), 0)
	if under.H > 0 || d.Name > 0 {
		b.Outcome = draw.B(inner.X, under.Y+outcomeAir, inner.W, under.H)
	}
	hasOutcome := true
	name, outcome := boxes[1], boxes[2]
	if d.Name == 0 {
		name.H += outcome.H
		b.Name, b.Aside = name.CutLeft(d.nameWidthAbove(), 0)
		hasOutcome = outcome.H > 0
		if !hasOutcome {
			b.Name, b.NameInLine = name, true
		} else if d.brokers.Head > 0 {
			size, _ := d.cast.outcomeSize(d.stage.Theme, slices.Concat(d.brokers.Owners...),
				b.Aside.W)
			b.Aside, b.Name = name.CutRight(size.X+1, cardGap)
			b.Aside.H = min(b.Aside.H, max(size.Y, nodeview.NameHeight))
			b.NameInLine = true
		}
	} else {
		foot := boxes[len(boxes)-footRows+1]
		inner.H -= under.H + foot.H
		b.Name, _ = inner.Pad(0, nameMargin).CutLeft(d.Name-nameGap/2, 0)
		aside := max(d.Outcome-outcomeGap, 0)
		if d.narrowNames {
			aside = d.brokers.AsideLeast
		}
		b.Aside, _ = inner.Pad(0, asideMargin).CutRight(aside, 0)
		hasOutcome = d.Outcome > 0 && b.Aside.H-d.brokers.Note.Y >= outcomeLeast
	}
	if hasOutcome {
		_, b.Outcome = b.Aside.CutTop(d.brokers.Note.Y, 0)
	}
	return b
}
