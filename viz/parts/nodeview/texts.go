package nodeview

import (
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/ui"
)

// TextIn is some forms of a text in one style.
func TextIn(words draw.Words, forms ...string) Text { return Text{Forms: forms, Words: words} }

// WriteRow writes texts after each other, up to the first that has no room. It returns the rest of
// the row.
func WriteRow(k ui.Kit, row draw.Box, gap float32, texts ...Text) draw.Box {
	for _, text := range texts {
		form := logview.FirstFitting(text.Words, row.W+0.5, text.Forms...)
		width := text.Words.Width(form)
		if width > row.W+0.5 {
			break
		} else if form != "" {
			k.At(draw.Labels,
				func() { k.TextIn(draw.B(row.X, row.Y, width+1, row.H), form, text.Words) })
			_, row = row.CutLeft(width, gap)
		}
	}
	return row
}

// WriteStack writes texts under each other in the middle of a box, the first ones first where there
// is no room for all.
func WriteStack(k ui.Kit, b draw.Box, texts ...Text) {
	const air, margins = 6, 6
	var fitting []Text
	var line float32
	for _, text := range texts {
		line = max(line, text.Words.Px+air)
		form := logview.FirstFitting(text.Words, b.W-margins, text.Forms...)
		words := logview.Fitting(form, b.W-margins, text.Words).At(draw.Middle)
		if form != "" && words.Width(form) <= b.W-margins+1 &&
			float32(len(fitting)+1)*line <= b.H {
			fitting = append(fitting, TextIn(words, form))
		}
	}
	row := draw.B(b.X+2, b.Mid().Y-float32(float32(len(fitting))*line)/2, b.W-4, line)
	for _, text := range fitting {
		k.At(draw.Labels, func() { k.TextIn(row, text.Forms[0], text.Words) })
		row.Y += line
	}
}
