package scene

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const (
	navWidth  = 88
	buttonGap = 6
)

// buttons draws Back, Play and Next in a row and returns its width. A panel without navigation gets
// all of its transport buttons instead.
func buttons(k ui.Kit, in *view.Input, b draw.Box, size float32) float32 {
	x := b.X
	for _, it := range transportButtons(in.Panel) {
		say := ui.Say{Line: it.Line, Tip: it.Tip, Name: it.Label, Off: it.Off, On: it.On}
		box := draw.B(x, b.Y, buttonWidth(it, size), size)
		if it.Icon == ui.NoIcon {
			navButton(k, box, it)
		} else {
			k.Round(box, it.Icon, false, say)
		}
		x += box.W + buttonGap
	}
	return x - buttonGap - b.X
}

func transportButtons(p *view.Panel) []view.Button {
	const play = 2
	if len(p.Navigation) < 2 || len(p.Transport) <= play {
		return p.Transport
	}
	return []view.Button{p.Navigation[0], p.Transport[play], p.Navigation[1]}
}

func buttonWidth(it view.Button, size float32) float32 {
	if it.Icon == ui.NoIcon {
		return navWidth
	}
	return size
}

// buttonsWidth is the width that buttons will take.
func buttonsWidth(p *view.Panel, size float32) float32 {
	width := float32(-buttonGap)
	for _, it := range transportButtons(p) {
		width += buttonWidth(it, size) + buttonGap
	}
	return width
}

func navButton(k ui.Kit, b draw.Box, it view.Button) {
	style, ink := draw.Fill(k.T.Card).Edged(k.T.Line, 1), k.T.Ink
	switch {
	case it.Off:
		style, ink = draw.Edge(k.T.Line, 1).Dashed(4, 3), k.T.Mute
	case it.Line == "next":
		style, ink = draw.Fill(k.T.Wood), k.T.Pale
	}
	k.Rect(b, style.Round(b.H/2))
	k.TextIn(b.Pad(8, 0), it.Label, k.T.Words(theme.Body).Bold().In(ink).At(draw.Middle))
	k.Hit(draw.Hit{Box: b, Line: it.Line, Tip: it.Tip, Say: it.Label, Off: it.Off})
}
