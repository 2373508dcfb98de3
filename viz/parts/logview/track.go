package logview

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Role is what a log is to its partition.
type Role uint8

// The roles.
const (
	Follower Role = iota
	Leader
	Mirrored // a read-only copy of another cluster's log
	Offline
)

// Offset writes the offsets [from, to) of a column into a box above or below it.
func Offset(k ui.Kit, b draw.Box, from, to int64, px float32) {
	w := k.T.Data(max(min(px, b.H-3), theme.Tiny)).In(k.T.Mute).At(draw.Middle)
	if to == from+1 {
		Whole(k, b.Pad(1, 0), w, fmt.Sprint(from))
	} else {
		Whole(k, b.Pad(2, 0), w, fmt.Sprintf("%d–%d", from, to-1), fmt.Sprint(from, "…"))
	}
}

// Gap stands for n offsets that are left out. With 0 it has no number.
func Gap(k ui.Kit, b draw.Box, n int64, w draw.Words) {
	const dots, twoLines = "···", 28
	count := fmt.Sprint(n)
	w = w.Size(max(min(w.Px, b.H-2), w.Least, theme.Tiny)).At(draw.Middle)
	line := b.Pad(0, min(b.H-w.Px-2, 0)/2)
	switch {
	case n == 0:
		Whole(k, line, w, dots, "·")
	case b.H < twoLines || w.Width(dots+" "+count) <= b.W:
		Whole(k, line, w, dots+" "+count, "+"+count, dots, "·")
	default:
		above, below := b.Pad(0, (b.H-twoLines)/2).CutTop(twoLines/2, 0)
		Whole(k, above, w, dots, "·")
		Whole(k, below, w, count)
	}
}

// CutLink draws a network link that is down: a broken line with a cross in the middle.
func CutLink(k ui.Kit, from, to draw.Pt) {
	ink, m := k.T.Gone.Edge, draw.P((from.X+to.X)/2, (from.Y+to.Y)/2)
	r := min(max(draw.Length([]draw.Pt{from, to}, false)/3, 6), 10)
	k.At(draw.Links, func() { k.Line(draw.Edge(ink, 2).Dashed(4, 3), from, to) })
	k.At(draw.Fx, func() {
		k.Circle(m, r, draw.Fill(ink))
		k.Icon(ui.Cross, m, r, k.T.Pale)
	})
}
