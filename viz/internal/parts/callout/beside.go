package callout

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// Beside finds free room of a size next to the first of the objects that is in the picture, and
// draws the line that joins them.
func Beside(k ui.Kit, objects []string, size draw.Pt, stage draw.Box,
	ink draw.RGBA) (draw.Box, bool) {
	const gap = 8
	object, found := find(k.Frame, objects)
	if !found {
		return draw.Box{}, false
	}
	taken := occupiedIn(k.Frame, stage, true)
	at, ok := taken.place(object, size, gap, stage)
	if ok {
		k.At(draw.UI, func() { pointer(k, at, ink, false) })
	}
	return at.box, ok
}
