package view

import (
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/ui"
)

// FitText shortens a name to a width: it leaves out parts of what all names begin with, from the
// left, then cuts at the right. ok is false if not even one character fits.
func FitText(w draw.Words, s, prefix string, room float32) (string, bool) {
	return logview.Shorten(w, s, prefix, room)
}

// Null draws the sign of a record without a value.
func Null(k ui.Kit, c draw.Pt, r float32) {
	logview.Null(k, c, r)
}
