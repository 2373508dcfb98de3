package logview

import (
	"math"

	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Arrowhead draws the head of a line that leads from a point to the tip, at any slant.
func Arrowhead(k ui.Kit, from, tip draw.Pt, size float32, style draw.Style) {
	dx, dy := tip.X-from.X, tip.Y-from.Y
	length := float32(math.Sqrt(float64(float32(dx*dx) + float32(dy*dy))))
	if length < 1 {
		return
	}
	dx, dy = float32(dx/length*size), float32(dy/length*size)
	k.Poly(style, tip, draw.P(tip.X-dx-dy/2, tip.Y-dy+dx/2), draw.P(tip.X-dx+dy/2, tip.Y-dy-dx/2))
}
