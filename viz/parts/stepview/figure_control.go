package stepview

import (
	"highwater/text/markup"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Control is a scene's control under its steps. Each value is another conversation, so it is always
// a row of buttons, also where the scene has a handle.
type Control struct {
	Label string
	// Values are ordered by priority: when room is short, the last ones are left out. The first
	// valuesLeast are always shown.
	Values []Value
	// IsHidden leaves its row empty, so that nothing else in the figure moves.
	IsHidden bool
}

// Value is one button of a Control. Those that get room stand in the order of their Place.
type Value struct {
	ui.Say
	Place int
}

// The sizes of a control, in points, and the most that its label takes of a crowded row.
const (
	valuePadding, valueGap = 8, 4
	controlLabelShare      = 0.42
	// A label fits on two lines if it gets this share of its one-line width.
	twoLinesShare = 0.65
	// So many values are shown even at the cost of the label.
	valuesLeast = 3
)

func (c Control) draw(k ui.Kit, row draw.Box) {
	if len(c.Values) == 0 || c.IsHidden {
		return
	}
	words, row := k.T.Words(theme.Body), row.Pad(0, lineWidth)
	widthOf := func(v Value) float32 {
		return words.Bold().Width(v.Name) + 2*valuePadding + valueGap
	}
	labelWidth, left := words.Width(c.Label)+valueGap, row.W-gap-1
	for _, v := range c.Values {
		left -= widthOf(v)
	}
	if left >= labelWidth*twoLinesShare {
		labelWidth = min(labelWidth, left)
	}
	label, rest := row.CutLeft(min(labelWidth, row.W*controlLabelShare), gap)
	var shown []Value
	var width float32
	for i, v := range c.Values {
		if i >= valuesLeast && width+widthOf(v) > rest.W {
			break
		}
		shown, width = append(shown, v), width+widthOf(v)
	}
	sorting.Stable(shown, func(a, b Value) int { return a.Place - b.Place })
	named(k, "control", row, func() {
		// Values this long are clear without the label, so they take the whole row.
		if width > rest.W {
			rest = row
		} else {
			spare := rest.W - width
			if row.X > k.W/3 { // beside the links, it keeps to the right
				label, rest = label.Shift(spare, 0), rest.Shift(spare, 0)
			}
			writeWithin(k, label, c.Label, words.In(k.T.Mute))
		}
		squeeze := min(rest.W/width, 1)
		for _, v := range shown {
			var button draw.Box
			button, rest = rest.CutLeft(float32(widthOf(v)*squeeze)-valueGap, valueGap)
			fill, ink := k.T.Card, k.T.Ink
			if v.On {
				fill, ink = ink, fill
			}
			k.Rect(button, draw.Fill(fill).Edged(k.T.Mute, 1).Round(radius))
			writeWithin(k, button.Pad(valuePadding-1, 0), v.Name, words.Bold().In(ink))
			v.Name = c.Label + ": " + v.Name
			press(k, button, v.Say)
		}
	})
}

// writeWithin sets plain text in the middle of a box's height, in the largest type that fits.
func writeWithin(k ui.Kit, b draw.Box, text string, w draw.Words) {
	const leadingExtra = 2
	text = markup.Escape(text)
	height := func() float32 { return draw.RichHeight(text, w, b.W, w.Px+leadingExtra) }
	for w.Px > theme.Tiny && height() > b.H {
		w.Px--
	}
	k.Rich(b.Pad(0, max(b.H-height(), 0)/2), text, w, w.Px+leadingExtra, draw.RGBA{})
}
