package view

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Whole writes the first of the texts that fits a box uncut, and returns its width; 0 if none fits.
func Whole(k ui.Kit, b draw.Box, w draw.Words, texts ...string) (width float32) {
	return logview.Whole(k, b, w, texts...)
}

// Times is the label of n folded records.
func Times[N int | int64](n N) string { return fmt.Sprint("×", n) }

// InFlight lifts everything that do draws above the rest of the stage.
func InFlight(k ui.Kit, do func()) { nodeview.InFlight(k, do) }

// Token draws a message in flight, centred on a point.
func Token(k ui.Kit, at draw.Pt, text string, pair theme.Pair, px float32) {
	w := k.T.Words(px).Bold()
	width := w.Width(text) + 14
	x := max(min(at.X-width/2, k.W-width-8), 8)
	InFlight(k, func() { k.Tag(x, at.Y-px/2-5, px+10, text, pair, w) })
}

// Stack draws n folded records as a pile of cards.
func Stack(k ui.Kit, b draw.Box, n int, style draw.Style, px float32) {
	logview.Pile(k, b, n, style, px)
}

// Badge writes a text on a solid ground in a row, as near to x as the row allows.
func Badge(k ui.Kit, row draw.Box, x float32, text string, ground draw.RGBA) {
	w := k.T.Words(max(min(row.H-5, theme.Body), theme.Tiny)).Bold().In(k.T.Pale)
	b := draw.B(x, row.Y, w.Width(text)+12, row.H)
	b.X = max(min(x, row.Right()-b.W), row.X)
	k.At(draw.UI, func() {
		k.Rect(b, draw.Fill(ground).Round(4))
		k.TextIn(b, text, w.At(draw.Middle))
	})
}
