package logview

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// The size of a tile: its greatest width in points, and its share of a cell's height.
const (
	tileWidthMost = RecordWidth
	tileHeight    = 0.92
)

// TileBox is where a quiet cell is drawn in the box of a full one.
func TileBox(b draw.Box) draw.Box {
	return b.Pad(max(b.W-tileWidthMost, 0)/2, b.H*(1-tileHeight)/2)
}

// drawTile draws a record that is not the subject: neutral and without words. It keeps the
// shape of its kind, and the marks of damage.
func (c Cell) drawTile(k ui.Kit, b draw.Box) {
	t := k.T
	b = TileBox(b)
	style := draw.Fill(t.Card.Mix(t.Mute, 0.3))
	switch {
	case c.Marks&(Lost|Missed|Duplicate) != 0:
		style, _ = c.style(t)
	case c.Marks&Removed != 0:
		style = draw.Edge(t.Card.Mix(t.Mute, 0.5), 1).Dashed(2, 3)
	case c.Kind == Tombstone:
		style = draw.Edge(t.Mute, 1.4).Dashed(4, 3)
	case c.Marks&Unreadable != 0 || c.Kind == Empty:
		style = draw.Edge(t.Card.Mix(t.Mute, 0.5), 1)
	case t.High:
		style = style.Edged(t.Mute, 1)
	}
	k.At(draw.Boxes, func() {
		if word, _ := Sign(t, c.Kind); word != "" {
			k.Diamond(b.Mid(), min(b.W, b.H)/2, style)
			return
		}
		k.Rect(b, style.Round(min(5, b.W/4)))
		if c.Marks&Open != 0 {
			k.Hatch(b.Inset(1), min(5, b.W/4), t.Hatch)
		}
	})
	k.At(draw.Fx, func() { c.Overlay(k, b) })
}
