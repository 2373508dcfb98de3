package zoom

import (
	"highwater/viz/draw"
	"highwater/viz/stage/layers"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Bar is a screen under a row of controls.
type Bar struct {
	Inner view.Screen
	// Crumbs lead through the zoom levels. Their Tip is a short label for a narrow stage.
	Crumbs []view.Button
	// Views lead to other pictures of the same world. They stand at the right, as far as they fit.
	Views []view.Button
}

const (
	barHeight = 28
	barGap    = 6
)

// Draw implements view.Screen.
func (bar Bar) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	if in.Chrome != view.Plate && len(bar.Crumbs)+len(bar.Views) > 0 {
		var row draw.Box
		row, area = area.CutTop(barHeight, min(area.H/45, 12))
		k.At(draw.UI, func() { bar.drawRow(k, row.Pad(layers.Margin(area), 0)) })
	}
	bar.Inner.Draw(k, in, area, f)
}

func (bar Bar) drawRow(k ui.Kit, row draw.Box) {
	if len(bar.Crumbs) > 0 {
		drawCrumbs(k, row, bar.Crumbs)
		return
	}
	rest := row
	const padding = 20
	words := k.T.Words(theme.Body).At(draw.Middle)
	for _, b := range bar.Views {
		if width := words.Width(b.Label) + padding; width <= rest.W {
			var box draw.Box
			box, rest = rest.CutRight(width, barGap)
			drawSwitch(k, box, b, b.Label, words)
		}
	}
}

func buttonWidth(k ui.Kit, b view.Button) float32 {
	return k.T.Words(theme.Body).Width(b.Label) + 34
}

func rowWidth(k ui.Kit, list []view.Button) (width float32) {
	for _, b := range list {
		width += buttonWidth(k, b) + barGap
	}
	return width
}

func drawCrumbs(k ui.Kit, row draw.Box, crumbs []view.Button) {
	words, padding, gap := k.T.Words(theme.Body).At(draw.Middle), float32(20), float32(20)
	narrow := rowWidth(k, crumbs) > row.W
	if narrow {
		words, padding, gap = words.Size(theme.Small), 12, 12
	}
	for i, c := range crumbs {
		label := c.Label
		if narrow {
			label = c.Tip
		}
		var box draw.Box
		box, row = row.CutLeft(words.Width(label)+padding, gap)
		if i > 0 {
			k.Icon(ui.Right, draw.P(box.X-gap/2, box.Mid().Y), 9, k.T.Mute)
		}
		drawSwitch(k, box, c, label, words)
	}
}

// drawSwitch draws a button that leads to a picture, and is filled while that is shown.
func drawSwitch(k ui.Kit, box draw.Box, b view.Button, label string, words draw.Words) {
	style, ink := draw.Fill(k.T.Card).Edged(k.T.Wood, 1), k.T.Ink
	if b.On {
		style, ink = draw.Fill(k.T.Wood), k.T.Pale
	}
	k.Rect(box, style.Round(8))
	k.TextIn(box, label, words.In(ink))
	k.Hit(draw.Hit{Box: box, Line: b.Line, Say: b.Label})
}
