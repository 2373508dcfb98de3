package logview

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The widths of the cleaner, in points. The least holds only its broom.
const CleanerWidth, CleanerLeast = 90, 34

// Cleaner draws the log cleaner as an arrow, whose tip is at the right end of a room.
func Cleaner(k ui.Kit, room draw.Box, name string) {
	const point, broom, margin = 10, 14, 6
	width := float32(CleanerWidth)
	if room.W < width {
		width = CleanerLeast
	}
	box := draw.B(max(room.Right()-width, room.X), room.Y, width-point, room.H)
	ink, y := k.T.Pale, room.Mid().Y
	k.At(draw.Boxes, func() {
		k.Poly(draw.Fill(k.T.Wait.Edge),
			draw.P(box.X, box.Y), draw.P(box.Right(), box.Y), draw.P(box.X+width, y),
			draw.P(box.Right(), box.Bottom()), draw.P(box.X, box.Bottom()))
		Broom(k, draw.B(box.X+margin, y-broom/2, broom, broom), ink)
	})
	_, label := box.CutLeft(margin+broom, margin)
	Whole(k, label, k.T.Words(theme.Body).Bold().In(ink), name)
}
