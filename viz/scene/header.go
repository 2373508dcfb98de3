package scene

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// header draws the strip with the lesson's name and the tools.
func header(k ui.Kit, in *view.Input, b draw.Box) {
	t, p := in.Theme, in.Panel
	band(k, b, b.Bottom())
	if p == nil {
		return
	}
	inner := draw.B(b.X, b.Y, b.W, headerHeight).Pad(24, 11)
	right := toolButtons(k, p, inner)
	left := draw.B(inner.X, inner.Y, right-16-inner.X, inner.H)
	k.At(draw.Labels, func() {
		part := t.Words(theme.Body).In(t.Mute)
		title := t.Words(theme.Head).Bold()
		need := part.Width(p.Part) + 26 + title.Width(p.Title)
		if need <= left.W && p.Part != "" {
			w := k.TextIn(left, p.Part, part)
			k.Icon(ui.Right, draw.P(left.X+w+13, left.Mid().Y), 9, t.Mute)
			_, left = left.CutLeft(w+26, 0)
		}
		k.TextIn(left, p.Title, title)
	})
}

// toolButtons draws the tools from right to left, and returns where they begin. A reader gets only
// the first.
func toolButtons(k ui.Kit, p *view.Panel, b draw.Box) float32 {
	const width = 38
	icons := []ui.Icon{ui.Menu, ui.Share, ui.Undo, ui.Split}
	if p.Reading {
		icons = icons[:1]
	}
	x := b.Right()
	k.At(draw.UI, func() {
		for _, icon := range icons {
			i := slices.IndexFunc(p.Tools, func(t view.Button) bool { return t.Icon == icon })
			if i >= 0 {
				k.Tool(draw.B(x-width, b.Y, width, b.H), icon, sayOf(p.Tools[i]))
				x -= width + buttonGap
			}
		}
	})
	return x
}
