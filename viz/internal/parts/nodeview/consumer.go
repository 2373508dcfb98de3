package nodeview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Consumer is the card of a consumer, with the records that it holds under its name or beside it.
type Consumer struct {
	Card
	Held []Held
	// NameWidth, if set, puts the records beside the name. A low card does that by itself.
	NameWidth float32
	// Margin is the space above and below the card's content, and CellMost the widest that a
	// record gets.
	Margin, CellMost float32
	// Scrolls drops the oldest records, tiles first, until the others can be read.
	Scrolls bool
	// Reduced fades records in, instead of flying them from the log.
	Reduced bool
}

// Held is a record that a consumer has received, or is receiving.
type Held struct {
	// Share is its width beside the others; 0 stands for that of a whole cell or a tile.
	Share    float32
	Cell     logview.Cell
	From     draw.Box // its place in the log; empty if the picture has none
	Progress float32  // of its way from there, from 0 to 1
	// Replaces, if set, stands in its place until it has arrived.
	Replaces *logview.Cell
}

const (
	heldLeast = 32   // the width and the height of a record, in points
	tileShare = 0.34 // of a record's width
)

// Draw draws the card and its records.
func (c Consumer) Draw(k ui.Kit, b draw.Box) {
	title, status, room := c.divide(b)
	k.At(draw.Boxes, func() { c.Card.Draw(k, b, title, status) })
	c.drawHeld(k, room)
}

func (c Consumer) drawHeld(k ui.Kit, room draw.Box) {
	gap, held := min(c.Margin, 4), c.Held
	if c.Scrolls {
		held = c.latest(k.T, room.W+gap)
	}
	unit := min((room.W+gap)/max(units(held), 1), c.CellMost)
	for i, h := range held {
		var place draw.Box
		place, room = room.CutLeft(unit*units(held[i:i+1])-gap, gap)
		if h.Progress < 1 && h.Replaces != nil {
			h.Replaces.Draw(k, place)
		}
		h.draw(k, place, c.Reduced)
	}
}

// The sizes of a card that holds an outcome, in points.
const (
	OwnerWidth          = 214
	OwnerTall, OwnerLow = 130, 88 // its height beside the logs, and under them
)

// DrawOwner draws a card whose records become the outcome once they have arrived, if it is known by
// then. It returns the place for the outcome.
func (c Consumer) DrawOwner(k ui.Kit, b draw.Box, known bool) (outcome draw.Box) {
	const side, top, recordMost = 10, 4, 64
	title, outcome := b.Pad(side, top).CutTop(c.Title.Words.Px+top+2, 0)
	k.At(draw.Boxes, func() { c.Card.Draw(k, b, title, draw.Box{}) })
	if !known {
		room := outcome.Pad(max(outcome.W-OwnerWidth, 0)/2, max((outcome.H-recordMost)/2, top))
		c.drawHeld(k, room)
	}
	return outcome
}

// divide returns the boxes of the title, the status and the records.
func (c Consumer) divide(b draw.Box) (title, status, held draw.Box) {
	const side = 6
	inner, line := b.Pad(side, c.Margin), c.Title.Words.Px+3+c.Margin
	indent, nameWidth := min(c.Margin-2, 4), c.NameWidth
	if title, held = inner.CutTop(line, 0); nameWidth == 0 && held.H >= heldLeast-1 {
		held.H--
		return title.Pad(indent, 0), title.Pad(indent, 0), held
	}
	if nameWidth == 0 {
		name := c.Title.Shape.Width(c.Title.Words.Px) + c.Title.Words.Width(c.Title.Forms[0])
		nameWidth = min(b.W/2, name+indent+2)
	}
	title, held = inner.CutLeft(nameWidth, 4)
	_, title = title.CutLeft(indent, 0)
	if len(c.Status.Forms) > 0 {
		title = title.Pad(0, max(title.H/2-line, 0))
		title, status = title.CutTop(title.H/2, 0)
	}
	return title, status, held
}

// units is the width of some records, in that of a whole cell.
func units(held []Held) (sum float32) {
	for _, h := range held {
		switch {
		case h.Share > 0:
			sum += h.Share
		case h.Cell.Quiet:
			sum += tileShare
		default:
			sum++
		}
	}
	return sum
}

// latest returns the records whose keys and values can be read in a width.
func (c Consumer) latest(t *theme.Theme, width float32) []Held {
	const margins = 7 // that a cell can do without
	held, least := slices.Clone(c.Held), float32(heldLeast)
	for _, h := range held {
		if !h.Cell.Quiet {
			least = max(least, min(h.Cell.Width(t, theme.Body)-margins, c.CellMost))
		}
	}
	for len(held) > 1 && units(held)*least > width {
		oldest := max(slices.IndexFunc(held, func(h Held) bool { return h.Cell.Quiet }), 0)
		held = slices.Delete(held, oldest, oldest+1)
	}
	return held
}

func (h Held) draw(k ui.Kit, place draw.Box, reduced bool) {
	switch {
	case h.Progress >= 1:
		h.Cell.Draw(k, place)
	case h.Progress <= 0:
	case reduced || h.From.Empty():
		k.Faded(h.Progress, func() { h.Cell.Draw(k, place) })
	default:
		InFlight(k, func() { h.Cell.Draw(k, h.From.Lerp(place, theme.InOut(h.Progress))) })
	}
}

// InFlight draws something above the picture, without click targets.
func InFlight(k ui.Kit, paint func()) {
	ops, hits := len(k.Ops), len(k.Hits)
	k.Faded(0.999, paint)
	for i := ops; i < len(k.Ops); i++ {
		k.Ops[i].Layer = draw.UI
	}
	k.Hits = k.Hits[:hits]
}
