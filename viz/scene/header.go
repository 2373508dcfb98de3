package scene

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// header draws the strip with the lesson's name, its variants and the tools.
func header(k ui.Kit, in *view.Input, b draw.Box) {
	t, p := in.Theme, in.Panel
	k.Rect(b, draw.Fill(t.Panel))
	k.Line(draw.Edge(t.Line, 1), draw.P(b.X, b.Bottom()), draw.P(b.Right(), b.Bottom()))
	if p == nil {
		return
	}
	inner := draw.B(b.X, b.Y, b.W, headerHeight).Pad(24, 11)
	right := tools(k, in, inner)
	if b.H > headerHeight {
		variants(k, in, draw.B(inner.X, b.Y+headerHeight-6, inner.W, variantsHeight-4))
	}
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

// tools draws the buttons at the right end and returns where they begin.
func tools(k ui.Kit, in *view.Input, b draw.Box) float32 {
	x := b.Right()
	list := in.Panel.Tools
	k.At(draw.UI, func() {
		for i := len(list) - 1; i >= 0; i-- {
			it := list[i]
			w := float32(38)
			if it.Icon == ui.NoIcon {
				w = max(38, in.Theme.Words(theme.Body).Width(it.Label)+18)
			}
			label := it.Label
			if it.Icon != ui.NoIcon {
				label = ""
			}
			x -= w
			k.Tool(draw.B(x, b.Y, w, b.H), it.Icon, label, ui.Say{Line: it.Line, Tip: it.Tip,
				Name: it.Label, On: it.On, Off: it.Off})
			x -= 6
		}
	})
	return x
}

// variants draws the lesson's variants in a row of their own.
func variants(k ui.Kit, in *view.Input, b draw.Box) {
	w := in.Theme.Words(theme.Body).Bold()
	total := float32(0)
	for _, v := range in.Panel.Variants {
		total += w.Width(v.Label) + 32
	}
	x, scale := b.X, min(1, b.W/total)
	k.At(draw.UI, func() {
		for _, v := range in.Panel.Variants {
			width := float32((w.Width(v.Label) + 32) * scale)
			k.Pill(draw.B(x, b.Y, width-4, b.H), v.Label, ui.Say{Line: v.Line, On: v.On, Tip: v.Tip,
				Name: v.Label})
			x += width
		}
	})
}

// transport draws the strip with the buttons, the one timeline, the speeds and the clock, and under
// the timeline what lasts.
func transport(k ui.Kit, in *view.Input, b draw.Box) {
	t := in.Theme
	k.Rect(b, draw.Fill(t.Panel))
	k.Line(draw.Edge(t.Line, 1), draw.P(b.X, b.Y), draw.P(b.Right(), b.Y))
	if in.Panel == nil {
		return
	}
	row := draw.B(b.X+24, b.Y+12, b.W-48, 40)
	used := float32(0)
	k.At(draw.UI, func() { used = buttons(k, in, row, row.H) })
	_, rest := row.CutLeft(used, 24)
	rest = clock(k, in, rest)
	if in.W >= underWidth {
		rest = speeds(k, in, rest)
	}
	lanes(k, in, &rest, b)
	slider(k, in, rest.Pad(10, 4))
}

// clock writes how much time has passed at the right end, and returns what is left.
func clock(k ui.Kit, in *view.Input, b draw.Box) draw.Box {
	w := in.Theme.Words(theme.Body).In(in.Theme.Mute)
	room, rest := b.CutRight(min(max(w.Width(in.Panel.Clock), 130), b.W*0.3), 20)
	k.At(draw.Labels, func() { k.TextIn(room, in.Panel.Clock, w) })
	return rest
}

// speeds draws the factors of playback at the right end, and returns what is left.
func speeds(k ui.Kit, in *view.Input, b draw.Box) draw.Box {
	t := in.Theme
	const wide = 34
	list := in.Panel.Speeds
	room, rest := b.CutRight(float32(len(list))*wide, 20)
	k.At(draw.UI, func() {
		for i, sp := range list {
			box := draw.B(room.X+float32(i)*wide, room.Mid().Y-12, wide-1, 24)
			w := t.Words(theme.Small).In(t.Mute).At(draw.Middle)
			if sp.On {
				k.Rect(box, draw.Fill(t.Card).Edged(t.Wood, 1).Round(12))
				w = w.In(t.Ink).Bold()
			}
			k.TextIn(box, sp.Label, w)
			k.Hit(draw.Hit{Box: box, Line: sp.Line, Tip: sp.Tip, Say: sp.Tip})
		}
	})
	return rest
}
