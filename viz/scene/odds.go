package scene

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// odds draws how often something happened, a bar for each value of the parameter.
func odds(k ui.Kit, in *view.Input, area draw.Box) {
	t, o := in.Theme, in.Odds
	area = area.Pad(min(24, area.W/30), 12)
	head, rest := area.CutTop(28, 4)
	small := t.Words(theme.Body).In(t.Mute)
	note, rest := rest.CutBottom(textHeight(o.Note, small, rest.W), 6)
	axis, rest := rest.CutBottom(textHeight(o.Axis, small, rest.W)+2, 4)
	labels, plot := rest.CutBottom(22, 2)
	write(k, head, o.Title, t.Words(min(theme.Title, head.W/24)).Bold())
	paragraph(k, axis, o.Axis, small.In(t.Ink))
	paragraph(k, note, o.Note, small)
	_, plot = plot.CutTop(22, 0) // for the number over the highest bar
	k.At(draw.Boxes, func() {
		k.Line(draw.Edge(t.Wood, 2), draw.P(plot.X, plot.Bottom()),
			draw.P(plot.Right(), plot.Bottom()))
	})
	w := plot.W / float32(len(o.Bars))
	for i := range o.Bars {
		b := &o.Bars[i]
		x := plot.X + float32(i)*w
		bar(k, in, b, draw.B(x, plot.Y, w, plot.H).Pad(w/8, 0))
		write(k, draw.B(x, labels.Y, w, labels.H), b.Label, t.Words(theme.Lead).At(draw.Middle))
	}
}

// bar fills a share of its column.
func bar(k ui.Kit, in *view.Input, b *view.Bar, column draw.Box) {
	t := in.Theme
	box := column
	box.H = column.H * b.Share
	box.Y = column.Bottom() - box.H
	k.At(draw.Boxes, func() {
		if box.H > 1 {
			k.Rect(box, t.Gone.Style(1.6, min(6, box.H/2)))
		}
	})
	text := fmt.Sprintf("%.0f%%", 100*b.Share)
	write(k, draw.B(column.X-8, box.Y-21, column.W+16, 19), text,
		t.Words(min(theme.Lead, column.W/2.4)).Bold().In(t.Gone.Edge).At(draw.Middle))
	k.Hit(draw.Hit{Box: column.Pad(0, -20), Line: b.Line, Tip: b.Tip, Say: b.Tip})
}
