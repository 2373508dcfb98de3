package stepview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// sheetLink returns the link that opens a sheet. The link is zero if the sheet is not offered, or
// if the view is an image.
func (v *View) sheetLink(sheet Sheet, isOffered bool) (link ui.Say) {
	if isOffered && !v.Figure.IsImage {
		link = ui.Say{Name: v.Say("steps." + string(sheet)), Line: sheet.Line()}
	}
	return link
}

func offered(links ...[]ui.Say) []ui.Say {
	return slices.DeleteFunc(slices.Concat(links...),
		func(link ui.Say) bool { return link.Line == "" })
}

func (v *View) fieldsLink() ui.Say {
	return v.sheetLink(Fields, v.Card != nil && len(v.Card.All) > 0)
}

// Menu lists a turn's rarer actions, which stand in a figure's menu or in the sheet More.
func (v *View) Menu() []ui.Say {
	return offered([]ui.Say{v.fieldsLink(), v.Unfold, v.sheetLink(Records, v.Follow != nil)},
		v.Follow)
}

// linkRows lists the ways to word the links in view, from the fullest to the briefest.
func (v *View) linkRows(p plan) [][]ui.Say {
	list := v.sheetLink(List, p.diagram.Empty())
	if v.Sheet == List {
		list.Name = v.Say("steps.picture")
	}
	why := slices.Clone(v.Why)
	for i := range why {
		why[i].Name = v.Say("steps.why")
		if i > 0 {
			why[i].Name = v.Say("steps.why-else")
		}
	}
	first, faults := []ui.Say{list}, []ui.Say{v.sheetLink(Faults, v.WhatIf != nil)}
	if len(v.WhatIf) == 1 && !v.Figure.IsImage { // the branch itself opens on its question
		faults[0].Line = v.WhatIf[0].Line
	}
	last := []ui.Say{v.Return, v.Fold, v.sheetLink(More, !p.hasMenu && len(v.Menu()) > 0)}
	return [][]ui.Say{offered(first, v.Why, v.WhatIf, last), offered(first, v.Why, faults, last),
		offered(first, why, faults, last), offered(first, why[:min(len(why), 1)], faults, last)}
}

func (v *View) drawLinks(k ui.Kit, p plan) {
	const apartMost, apartLeast = 22, 10
	var links []ui.Say
	words, apart := k.T.Words(theme.Lead-1).Bold().In(k.T.Flight.Edge), float32(apartMost)
	overflows := func() bool {
		width := -apart
		for _, link := range links {
			width += words.Width(link.Name) + 1 + apart
		}
		return width > p.links.W
	}
	for _, links = range v.linkRows(p) {
		if !overflows() {
			break
		}
	}
	for words.Px > theme.Tiny && overflows() {
		words.Px, apart = words.Px-1, apartLeast
	}
	named(k, "links "+v.row().ID, p.links, func() {
		row := p.links
		for _, link := range links {
			var b draw.Box
			b, row = row.CutLeft(words.Width(link.Name)+1, apart)
			k.TextIn(b, link.Name, words)
			press(k, b.Pad(-apart/2, 0), link)
		}
	})
}
