package view

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Times is the label of n folded records.
func Times[N int | int64](n N) string { return fmt.Sprint("×", n) }

// Token draws a message in flight, centred on a point.
func Token(k ui.Kit, at draw.Pt, text string, pair theme.Pair, px float32) {
	w := k.T.Words(px).Bold()
	width := w.Width(text) + 14
	x := max(min(at.X-width/2, k.W-width-8), 8)
	nodeview.InFlight(k, func() { k.Tag(x, at.Y-px/2-5, px+10, text, pair, w) })
}
