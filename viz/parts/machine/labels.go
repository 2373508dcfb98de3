package machine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/draw"
)

// labelGap is the least distance between two labels, and strayMax the most from a label to its pin.
const labelGap, strayMax = 12, 56

// LabelOf names some moves: one move with its objects, or its number, or else only their number.
func LabelOf(pins []Pin, countMoves func(int) string) string {
	const objectsMax = 3
	var objects []string
	for _, pin := range pins {
		if pin.Verb != pins[0].Verb {
			return countMoves(len(pins))
		}
		if !slices.Contains(objects, pin.Object) {
			objects = append(objects, pin.Object)
		}
	}
	if len(objects) == len(pins) && len(pins) <= objectsMax {
		return Pin{Verb: pins[0].Verb, Object: strings.Join(objects, ", ")}.Label()
	}
	return fmt.Sprintf("%s ×%d", pins[0].Verb, len(pins))
}

// pinLabel names neighbouring pins, of which either all or none are missed.
type pinLabel struct {
	pins []Pin
	text string
	box  draw.Box
}

// ends returns the places of the first pin and the last in a row.
func (l *pinLabel) ends(row draw.Box) (from, to float32) {
	return draw.Lerp(row.X, row.Right(), l.pins[0].At),
		draw.Lerp(row.X, row.Right(), l.pins[len(l.pins)-1].At)
}

// place puts each label as near to its pins as it can be, and reports whether all are near enough.
func place(labels []pinLabel, words draw.Words, row draw.Box) bool {
	right := row.Right()
	for i := len(labels) - 1; i >= 0; i-- {
		l := &labels[i]
		from, to := l.ends(row)
		width := min(words.Width(l.text)+1, row.W)
		l.box = draw.B(min((from+to-width)/2, right-width), row.Y, width, row.H)
		right = l.box.X - labelGap
	}
	left, areNear := row.X, true
	for i := range labels {
		l := &labels[i]
		from, to := l.ends(row)
		l.box.X = max(l.box.X, left)
		left = l.box.Right() + labelGap
		areNear = areNear && max(l.box.X-to, from-l.box.Right()) <= strayMax
	}
	return areNear && left-labelGap <= row.Right()+0.5
}

// moveLabels names the moves in a row. Where that is crowded, neighbours share a label. It skips
// none between two others, which would tell another story.
func (b *Bar) moveLabels(words draw.Words, row draw.Box) (labels []pinLabel) {
	for _, pin := range b.Moves {
		labels = append(labels, pinLabel{pins: []Pin{pin}, text: pin.Label()})
	}
	for {
		fits := place(labels, words, row)
		switch i, belongTogether := closestPair(labels, row); {
		case fits && !belongTogether:
			return labels
		case i < 0:
			labels = labels[1:]
		default:
			pins := slices.Concat(labels[i].pins, labels[i+1].pins)
			labels = slices.Replace(labels, i, i+2,
				pinLabel{pins: pins, text: LabelOf(pins, b.CountMoves)})
		}
	}
}

// closestPair returns the first of the two labels to join, or -1. They belongTogether if they are
// near, and have the same move or are one burst of moves.
func closestPair(labels []pinLabel, row draw.Box) (first int, belongTogether bool) {
	first, least := -1, row.W+1
	for i := 0; i+1 < len(labels); i++ {
		left, right := &labels[i], &labels[i+1]
		_, from := left.ends(row)
		to, _ := right.ends(row)
		switch {
		case left.pins[0].Missed != right.pins[0].Missed:
		case left.verb() == right.verb() && to-from < right.box.W+labelGap:
			return i, true
		case (left.verb() == "" || right.verb() == "") && to-from < labelGap:
			return i, true
		case to-from < least:
			first, least = i, to-from
		}
	}
	return first, false
}

// verb is that of all its pins, or else empty.
func (l *pinLabel) verb() string {
	if slices.ContainsFunc(l.pins, func(p Pin) bool { return p.Verb != l.pins[0].Verb }) {
		return ""
	}
	return l.pins[0].Verb
}

// resultLabels names the results in a row. The first ones give way.
func (b *Bar) resultLabels(words draw.Words, row draw.Box) []pinLabel {
	named := slices.DeleteFunc(slices.Clone(b.Results), func(p Pin) bool { return p.Verb == "" })
	for ; ; named = named[1:] {
		var labels []pinLabel
		for _, pin := range named {
			labels = append(labels, pinLabel{pins: []Pin{pin}, text: pin.Label()})
		}
		sorting.Stable(labels,
			func(x, y pinLabel) int { return cmp.Compare(x.pins[0].At, y.pins[0].At) })
		if place(labels, words, row) || len(labels) == 0 {
			return labels
		}
	}
}
