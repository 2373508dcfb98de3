package stepview

import (
	"slices"
	"strings"

	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// drawSheet draws what the reader has opened, under a title that closes it.
func (v *View) drawSheet(k ui.Kit, b draw.Box) {
	ground(k, b)
	if v.Sheet == List { // its link closes it
		v.drawAround(k, b.Inset(gap/2))
		return
	}
	title, body := b.Pad(margin, 0).CutTop(titleRow, 0)
	body.H -= gap
	named(k, string(v.Sheet), b, func() {
		var name string
		switch v.Sheet {
		case Fields:
			name = v.Card.Title
			drawFields(k, body, v.Card.All)
		case Faults:
			name = v.Say("steps.faults")
			drawButtons(k, body, v.WhatIf)
		case More:
			name = v.Say("steps.more")
			drawButtons(k, body, v.Menu())
		case Definitions:
			name = v.Say("steps.terms")
			drawDefinitions(k, body, v.definitions())
		}
		v.drawTitle(k, title, name)
	})
}

const titleRow = 40

func (v *View) drawTitle(k ui.Kit, row draw.Box, name string) {
	const iconSize = 14
	icon, words := row.CutRight(iconSize, gap)
	k.TextIn(words, name, k.T.Words(theme.Lead).Bold())
	if !v.fates.IsHome {
		k.Icon(ui.Cross, icon.Mid(), iconSize, k.T.Ink)
		press(k, row.Pad(-margin, 0), ui.Say{Line: v.Sheet.Line(), Name: v.Say("ui.close")})
	}
}

// definitions explains each underlined term of the turn, in markup.
func (v *View) definitions() (list []string) {
	text := markup.Plain(strings.Join([]string{v.Headline, v.Detail, v.numbers(), v.Heading}, " "))
	for _, m := range v.Terms.Find(text) {
		entry := "*" + markup.Plain(m.Entry.Name) + "*: " + m.Entry.Definition
		if !m.Entry.Basic && !slices.Contains(list, entry) {
			list = append(list, entry)
		}
	}
	return list
}

// drawDefinitions lists as many definitions as fit. It uses smaller type if they do not all fit.
func drawDefinitions(k ui.Kit, b draw.Box, list []string) {
	words, gaps := k.T.Words(theme.Lead), float32(len(list)*gap)
	for words.Px > theme.Tiny && heightOf(strings.Join(list, "\n"), words, b.W)+gaps > b.H {
		words.Px--
	}
	for _, text := range list {
		if height := heightOf(text, words, b.W); height <= b.H {
			paragraph(k, b, text, words)
			_, b = b.CutTop(height, gap)
		}
	}
}

func (f Field) width(t *theme.Theme, px float32) float32 {
	return t.Data(px).Width(f.Name) + gap + t.Words(px).Bold().Width(f.Value) + 1
}

func (f Field) draw(k ui.Kit, b draw.Box, px float32) {
	value := k.T.Words(px).Bold()
	name, _ := b.CutLeft(max(b.W-value.Width(f.Value)-gap-1, b.W/2)+1, 0)
	_, b = b.CutLeft(k.TextIn(name, f.Name, k.T.Data(px).In(k.T.Mute)), gap)
	k.TextIn(b, f.Value, value)
}

// drawFields puts each field's meaning under it, unless there is room only for the values.
func drawFields(k ui.Kit, b draw.Box, fields []Field) {
	const rowMost, valueMost, twoLinesLeast = 46, 22, 26
	height := max(min(b.H/float32(len(fields)), rowMost), theme.Body)
	for _, f := range fields[:min(len(fields), int((b.H+1)/height))] {
		row := draw.B(b.X, b.Y, b.W, height)
		b.Y += height
		if height >= twoLinesLeast {
			row.H = min(height/2, valueMost)
			words := k.T.Words(min(theme.Body, float32(int(row.H))-lineWidth))
			under := draw.B(row.X, row.Bottom(), row.W, words.Px+lineWidth)
			k.TextIn(under, f.Meaning, fitted(f.Meaning, words, row.W))
		}
		px := min(theme.Lead, float32(int(row.H))-lineWidth)
		for px > theme.Tiny && f.width(k.T, px) > b.W {
			px--
		}
		f.draw(k, row, px)
	}
}

// drawButtons lists as many buttons as fit. It uses smaller type if they do not all fit.
func drawButtons(k ui.Kit, b draw.Box, buttons []ui.Say) {
	words, padding := k.T.Words(theme.Lead), float32(gap)
	var needed float32
	for _, s := range buttons {
		needed += heightOf(markup.Escape(s.Name), words, b.W-2*margin) + 2*padding + gap/2
	}
	if needed > b.H {
		words.Px, padding = theme.Body, gap/2
	}
	for _, s := range buttons {
		text := markup.Escape(s.Name)
		height := heightOf(text, words, b.W-2*margin) + 2*padding
		if height > b.H {
			return
		}
		var button draw.Box
		button, b = b.CutTop(height, gap/2)
		k.Rect(button, draw.Fill(k.T.Paper).Edged(k.T.Wood, 1).Round(radius))
		paragraph(k, button.Pad(margin, padding), text, words)
		press(k, button, s)
	}
}
