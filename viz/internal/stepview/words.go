package stepview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func heightOf(text string, w draw.Words, width float32) float32 {
	if text == "" {
		return 0
	}
	return draw.RichHeight(text, w, width, theme.Leading(w.Px))
}

// paragraph returns what is left of the box.
func paragraph(k ui.Kit, b draw.Box, text string, w draw.Words) draw.Box {
	_, rest := b.CutTop(k.Rich(b, text, w, theme.Leading(w.Px), draw.RGBA{}), gap/2)
	return rest
}

// drawWords sets the sentences in the largest type that fits, with the links under them.
func (v *View) drawWords(k ui.Kit, p plan) {
	links, b := p.words.CutBottom(linkHeight, 0)
	head, body := k.T.Words(theme.Title).Bold(), k.T.Words(theme.Head)
	if b.W < sideMost {
		head.Px, body.Px = theme.Head, theme.Lead
	}
	for head.Px > theme.Tiny &&
		heightOf(v.Headline, head, b.W)+gap/2+heightOf(v.Detail, body, b.W) > b.H {
		head.Px, body.Px = head.Px-1, max(body.Px-1, theme.Tiny)
	}
	named(k, "words "+v.row().ID, p.words, func() {
		paragraph(k, paragraph(k, b, v.Headline, head), v.Detail, body)
		v.drawLinks(k, links, p.diagram.Empty())
	})
}

// drawLinks names the cause and the faults in full where one row holds them.
func (v *View) drawLinks(k ui.Kit, row draw.Box, withList bool) {
	const apart = 16
	var full, brief []ui.Say
	if withList {
		list := ui.Say{Name: v.Say("steps.list"), Line: List.Line()}
		full, brief = append(full, list), append(brief, list)
	}
	if v.Why.Line != "" {
		full = append(full, v.Why)
		brief = append(brief, ui.Say{Name: v.Say("steps.why"), Line: v.Why.Line, Tip: v.Why.Tip})
	}
	if v.Unfold.Line != "" {
		full, brief = append(full, v.Unfold), append(brief, v.Unfold)
	}
	var faults []ui.Say
	if len(v.WhatIf) > 0 {
		faults = []ui.Say{{Name: v.Say("steps.faults"), Line: Faults.Line()}}
	}
	words := k.T.Words(theme.Lead).Bold().In(k.T.Flight.Edge)
	overflows := func(links []ui.Say) bool {
		width := float32(-apart)
		for _, link := range links {
			width += words.Width(link.Name) + 1 + apart
		}
		return width > row.W
	}
	links := slices.Concat(full, v.WhatIf)
	for _, shorter := range [][]ui.Say{full, brief} {
		if overflows(links) {
			links = slices.Concat(shorter, faults)
		}
	}
	for words.Px > theme.Tiny && overflows(links) {
		words.Px--
	}
	for _, link := range links {
		var b draw.Box
		b, row = row.CutLeft(words.Width(link.Name)+1, apart)
		k.TextIn(b, link.Name, words)
		press(k, b.Pad(-gap, 0), link)
	}
}
