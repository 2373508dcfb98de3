package invite

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// linePitch is the height of one line of a row, in points.
const linePitch = Height + haloedGap

// lines breaks the buttons into as many lines as a width requires.
func (ms Moves) lines(t *theme.Theme, width float32) (lines []Moves) {
	for len(ms) > 0 {
		n := 1
		for n < len(ms) && ms[:n+1].Width(t) < width-2*haloWidth {
			n++
		}
		lines, ms = append(lines, ms[:n]), ms[n:]
	}
	return lines
}

// RowHeight is what DrawRow needs in a width.
func (ms Moves) RowHeight(t *theme.Theme, width float32) float32 {
	return float32(len(ms.lines(t, width)) * linePitch)
}

// DrawRow draws the buttons in the middle of a row that belongs to no object.
func (ms Moves) DrawRow(k ui.Kit, row draw.Box) {
	for _, line := range ms.lines(k.T, row.W) {
		var b draw.Box
		b, row = row.CutTop(linePitch, 0)
		line.Draw(k, b.Pad(max((b.W-line.Width(k.T)-1)/2, haloWidth), 0))
	}
}
