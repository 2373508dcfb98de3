package nodeview

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Shape is the sign before a name that tells what kind of thing it is.
type Shape uint8

// The shapes.
const (
	NoShape Shape = iota
	Server
	DarkServer // one that is offline
	Client
	File
)

// shapeGap is the space between a shape and the name after it, in points.
const shapeGap = 5

// Width is the room that the shape takes before words of a size.
func (s Shape) Width(px float32) float32 {
	if s == NoShape {
		return 0
	}
	return px + shapeGap
}

// Before draws the shape at the start of a row of words of a size, and returns the rest of the row.
func (s Shape) Before(k ui.Kit, row draw.Box, px float32) draw.Box {
	size := min(px, row.H)
	s.Draw(k, draw.B(row.X, row.Mid().Y-size/2, size, size))
	_, rest := row.CutLeft(s.Width(px), 0)
	return rest
}

// Draw fills a box with the shape.
func (s Shape) Draw(k ui.Kit, b draw.Box) {
	outline := draw.Fill(k.T.Card).Edged(k.T.Wood, 1.3)
	at := func(x, y float32) draw.Pt { return draw.P(b.X+float32(x*b.W), b.Y+float32(y*b.H)) }
	k.At(draw.Labels, func() {
		switch s {
		case Server:
			drawRack(k, b, outline, k.T.Wood)
		case DarkServer:
			drawRack(k, b, k.T.Off().Style(1.3, 0).Edged(k.T.Mute, 1.3), draw.RGBA{})
		case Client: // a laptop
			screen, base := at(0.14, 0.12), at(0, 0.78)
			k.Rect(draw.B(screen.X, screen.Y, b.W*0.72, b.H*0.56), outline.Round(1.5))
			k.Rect(draw.B(base.X, base.Y, b.W, b.H*0.14), draw.Fill(k.T.Wood).Round(1))
		case File: // a sheet with a folded corner
			k.Poly(outline, at(0.14, 0.04), at(0.56, 0.04), at(0.86, 0.34), at(0.86, 0.96),
				at(0.14, 0.96))
			k.Poly(draw.Fill(k.T.Wood), at(0.56, 0.04), at(0.86, 0.34), at(0.56, 0.34))
		}
	})
}

// drawRack draws a stack of flat units, each with a lamp if that has a colour.
func drawRack(k ui.Kit, b draw.Box, style draw.Style, lamp draw.RGBA) {
	const threeUnitsFrom, gap = 26, 1.5
	units := float32(2)
	if b.H >= threeUnitsFrom {
		units = 3
	}
	height := (b.H - float32(gap*(units-1))) / units
	for i := range int(units) {
		unit := draw.B(b.X, b.Y+float32(float32(i)*(height+gap)), b.W, height)
		k.Rect(unit, style.Round(2))
		if lamp.A > 0 {
			k.Circle(draw.P(unit.X+float32(b.W/4), unit.Mid().Y), height/5, draw.Fill(lamp))
		}
	}
}
