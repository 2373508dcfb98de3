package mirror

import (
	"cmp"
	"slices"

	"highwater/text/sorting"
	"highwater/viz/draw"
)

// shelved is a label that wants to stand around some x. Its box stays empty if it finds no room.
type shelved struct {
	text, short string
	middle      float32
	box         draw.Box
}

// shelve places labels in a row, as near to their places as the others allow. If the row is too
// short, the last ones are shortened, and then left out.
func shelve(labels []shelved, row draw.Box, words draw.Words) {
	const apart = 12
	var placed []*shelved
	for i := range labels {
		placed = append(placed, &labels[i])
	}
	overflows := func() bool {
		total := float32(-apart)
		for _, label := range placed {
			total += words.Width(label.text) + 1 + apart
		}
		return total > row.W
	}
	for _, label := range slices.Backward(placed) {
		if overflows() {
			label.text = cmp.Or(label.short, label.text)
		}
	}
	for overflows() {
		placed = placed[:len(placed)-1]
	}
	sorting.Stable(placed,
		func(a, b *shelved) int { return cmp.Compare(a.middle, b.middle) })
	left, right := row.X, row.Right()
	for _, label := range placed {
		width := words.Width(label.text) + 1
		label.box = draw.B(max(label.middle-width/2, left), row.Y, width, row.H)
		left = label.box.Right() + apart
	}
	for _, label := range slices.Backward(placed) {
		label.box.X = min(label.box.X, right-label.box.W)
		right = label.box.X - apart
	}
}
