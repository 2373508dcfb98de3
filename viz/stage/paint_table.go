package stage

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func (t Table) paint(r *rowPainter) {
	box := r.box
	if r.table > 0 {
		box = r.tableBox(r.place.Box.Pad(0, 3))
	}
	switch {
	case box.H < tableRow:
	case t.Instead.Forms != nil:
		t.Instead.write(r.words, box)
	case r.table > 0:
		logview.Part(r.Kit, t.Name, box, func() { t.paintBeside(r.Kit, box) })
	default:
		logview.Part(r.Kit, t.Name, box, func() { t.paintUnder(r.Kit, box) })
	}
}

// columns cuts a row of the table into the key's cell and one cell for each heading.
func (t *Table) columns(k ui.Kit, row draw.Box) (key draw.Box, values []draw.Box) {
	key = row.Pad(4, 0)
	for _, heading := range slices.Backward(t.Headings) {
		var cell draw.Box
		cell, key = key.CutRight(k.T.Words(theme.Tiny).Width(heading)+1, 7)
		values = slices.Insert(values, 0, cell)
	}
	return key, values
}

func (t *Table) paintHeadings(k ui.Kit, row draw.Box) {
	w := k.T.Words(theme.Tiny).In(k.T.Mute)
	key, values := t.columns(k, row)
	logview.Whole(k, key, w, t.Key)
	for i, text := range t.Headings {
		logview.Whole(k, values[i], w.At(draw.Middle), text)
	}
}

// first returns some entries by their keys, so that they keep their order from stop to stop.
func (t *Table) first(n int) []Entry {
	return slices.SortedFunc(slices.Values(t.Entries[:n]),
		func(a, b Entry) int { return strings.Compare(a.Key, b.Key) })
}

// paintBeside gives each entry a row.
func (t *Table) paintBeside(k ui.Kit, b draw.Box) {
	const rowsMost = 6
	shown, rows := len(t.Entries), min(max(int(b.H/tableRow), 1), rowsMost)
	if shown > rows {
		shown = max(rows-1, 1)
	}
	used := float32(max(min(rows, len(t.Entries)), 1))
	row := draw.B(b.X, b.Y, b.W, min(b.H/used, theme.Body+9))
	ground := draw.B(b.X, b.Y, b.W, min(b.H, row.H*used))
	k.At(draw.Back, func() { k.Rect(ground, draw.Fill(k.T.Card).Round(5)) })
	for _, e := range t.first(shown) {
		name, values := t.columns(k, row)
		keyWords, valueWords := e.paintGround(k, row)
		short, _ := logview.Shorten(keyWords, e.Key, t.Prefix, name.W)
		logview.Whole(k, name, keyWords, e.Key, short)
		for i, cell := range values {
			text := e.Values[i]
			if len(values) == 1 && valueWords.Width(text) > cell.W { // borrow what the key leaves
				_, cell = row.Pad(3, 0).CutLeft(min(keyWords.Width(e.Key), name.W), 4)
			}
			w := logview.Fitting(text, cell.W, valueWords).At(draw.Middle)
			k.At(draw.Labels, func() { k.TextIn(cell, text, w) })
		}
		row.Y += row.H
	}
	if more := t.More[shown][len(t.Headings)-1]; more != nil && rows > shown &&
		row.Bottom() <= b.Bottom()+1 {
		logview.Whole(k, row.Pad(4, 0), k.T.Words(theme.Tiny).In(k.T.Mute), more[0])
	}
}

// paintUnder gives each heading a row, under a narrow log.
func (t *Table) paintUnder(k ui.Kit, b draw.Box) {
	const moreWidth = 26
	mute := k.T.Words(theme.Tiny).In(k.T.Mute)
	label := func(e *Entry) string {
		short, _ := logview.Shorten(mute.Bold(), e.Key, t.Prefix, b.W/3)
		return short + ":"
	}
	width := func(e *Entry) (value float32) {
		for _, text := range e.Values {
			value = max(value, mute.Width(text))
		}
		return mute.Bold().Width(label(e)) + 12 + value
	}
	for i := 0; i < len(t.Headings) && t.Entries != nil; i++ {
		head, rest := draw.B(b.X, b.Y+2+float32(float32(i)*tableRow), b.W, tableRow).
			CutLeft(mute.Width(t.Headings[len(t.Headings)-1])+1, 4)
		logview.Whole(k, head, mute, t.Headings[i])
		shown, room := 0, rest.W-moreWidth
		for ; shown < len(t.Entries) && width(&t.Entries[shown]) <= room; shown++ {
			room -= width(&t.Entries[shown]) + 2
		}
		for _, e := range t.first(shown) {
			var cell draw.Box
			cell, rest = rest.CutLeft(width(&e), 2)
			keyWords, valueWords := e.paintGround(k, cell)
			left, right := cell.Pad(3, 0).CutLeft(mute.Bold().Width(label(&e))+1, 3)
			logview.Whole(k, left, keyWords, label(&e))
			logview.Whole(k, right, valueWords, e.Values[i])
		}
		logview.Whole(k, rest, mute, t.More[shown][i]...)
	}
}

// paintGround frames an entry that is marked, and returns the styles of its key and its values.
func (e *Entry) paintGround(k ui.Kit, b draw.Box) (key, value draw.Words) {
	value = k.T.Words(max(min(theme.Body, b.H-4), theme.Tiny))
	key = value.Bold().In(e.Tint.Edge)
	pair := theme.Pair{Fill: k.T.Card, Edge: k.T.Wood}
	if e.Tone != Plain {
		ink := e.Tone.Pair(k.T).Edge
		key, value = key.In(ink), value.In(ink)
	}
	if e.Tone == Bad {
		pair = k.T.Gone
	}
	if e.IsMarked {
		k.At(draw.Boxes, func() { k.Rect(b, pair.Style(1, 4)) })
	}
	return key, value
}
