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
	width := float32(CleanerWidth)
	if room.W < width {
		width = CleanerLeast
	}
	CleanerSaying(k, draw.B(max(room.Right()-width, room.X), room.Y, width, room.H), name)
}

// The parts of the cleaner's arrow, in points.
const cleanerPoint, cleanerBroom, cleanerMargin = 10, 14, 6

// CleanerWidthFor is the width of a cleaner that holds a text.
func CleanerWidthFor(t *theme.Theme, text string) float32 {
	return t.Words(theme.Body).Bold().Width(text) + cleanerPoint + cleanerBroom + 3*cleanerMargin
}

// CleanerSaying draws the cleaner's arrow in the whole of a room, with a text if that fits.
func CleanerSaying(k ui.Kit, room draw.Box, text string) {
	const broom, margin = cleanerBroom, cleanerMargin
	_, box := room.CutRight(cleanerPoint, 0)
	ink, y := k.T.Pale, room.Mid().Y
	k.At(draw.Boxes, func() {
		k.Poly(draw.Fill(k.T.Wait.Edge),
			draw.P(box.X, box.Y), draw.P(box.Right(), box.Y), draw.P(room.Right(), y),
			draw.P(box.Right(), box.Bottom()), draw.P(box.X, box.Bottom()))
		Broom(k, draw.B(box.X+margin, y-broom/2, broom, broom), ink)
	})
	_, label := box.CutLeft(margin+broom, margin)
	Whole(k, label, k.T.Words(theme.Body).Bold().In(ink), text)
}
