package stepview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/font"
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
	if v.IsResult && v.Sheet == NoSheet && p.lane.X >= p.words.X && p.lane.Y < p.words.Y &&
		p.diagram.Empty() { // its words are the longest, and it leaves the lane above them empty
		p.words.Y, p.words.H = p.lane.Y, p.words.Bottom()-p.lane.Y
	}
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
		first := len(k.Ops)
		paragraph(k, paragraph(k, b, v.Headline, head), v.Detail, body)
		v.underlineTerms(k, k.Ops[first:])
		v.drawLinks(k, links, p.diagram.Empty())
	})
}

// underlineTerms marks the first use of each term that a newcomer may not know.
func (v *View) underlineTerms(k ui.Kit, ops []draw.Op) {
	const below, dot = 3, 2
	marked := map[string]bool{}
	for _, op := range ops {
		for _, m := range v.Terms.Find(op.Text) {
			if m.Entry.Basic || marked[m.Entry.ID] {
				continue
			}
			marked[m.Entry.ID] = true
			at := func(i int) draw.Pt {
				return draw.P(op.X+font.Measure(op.Face, op.Px, op.Text[:i]), op.Y+below)
			}
			k.Line(draw.Edge(k.T.Mute, 1).Dashed(dot, dot).MayCross(), at(m.Start), at(m.End))
		}
	}
}

// linkRows lists the ways to word the links, from the fullest to the briefest.
func (v *View) linkRows(withList bool) [][]ui.Say {
	var list, faults ui.Say
	if withList {
		list = ui.Say{Name: v.Say("steps.list"), Line: List.Line()}
	}
	if len(v.WhatIf) > 0 {
		faults = ui.Say{Name: v.Say("steps.faults"), Line: Faults.Line()}
	}
	why := ui.Say{Name: v.Say("steps.why"), Line: v.Why.Line, Tip: v.Why.Tip}
	briefest := []ui.Say{list, why, faults}
	if v.Sheet == List {
		briefest = []ui.Say{list, v.Unfold}
	}
	if v.Return.Line != "" {
		return [][]ui.Say{{list, v.Why, faults, v.Return}, {list, why, v.Return}}
	}
	return [][]ui.Say{slices.Concat([]ui.Say{list, v.Why}, v.WhatIf, []ui.Say{v.Unfold}),
		{list, v.Why, faults, v.Unfold}, {list, why, faults, v.Unfold}, briefest}
}

func (v *View) drawLinks(k ui.Kit, row draw.Box, withList bool) {
	const apart = 22
	var links []ui.Say
	words := k.T.Words(theme.Lead).Bold().In(k.T.Flight.Edge)
	overflows := func() bool {
		width := float32(-apart)
		for _, link := range links {
			width += words.Width(link.Name) + 1 + apart
		}
		return width > row.W
	}
	for _, offered := range v.linkRows(withList) {
		links = slices.DeleteFunc(offered, func(link ui.Say) bool { return link.Line == "" })
		if !overflows() {
			break
		}
	}
	for words.Px > theme.Tiny && overflows() {
		words.Px--
	}
	for _, link := range links {
		var b draw.Box
		b, row = row.CutLeft(words.Width(link.Name)+1, apart)
		k.TextIn(b, link.Name, words)
		press(k, b.Pad(-gap, 0), link)
	}
}
