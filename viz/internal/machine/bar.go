package machine

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// BarID names the group of the time bar's rail, over which a page lays its slider.
const BarID = "time-bar"

// The sizes of the time bar, in points.
const (
	barRow, railRow, playRoom          = 54, 28, 44
	knobRadius, pinRadius, harmRadius  = 7, 4, 6
	railThickness, labelRise, harmRoom = 2, 3, 6
)

// Bar is a machine's time. Its places are shares of its length.
type Bar struct {
	// End is how far the clock has been.
	Now, End float32
	// Pins has the moves in order, and then the harms.
	Pins []Pin
	// Line is the command to which a drag appends its share.
	Name, Line string
}

// Pin is a move or a harm.
type Pin struct {
	At           float32
	Verb, Object string
	Harm         bool
	// Missed marks a move that could not be made in the world on screen.
	Missed bool
}

// Label names the pin.
func (p Pin) Label() string { return strings.TrimSpace(p.Verb + " " + p.Object) }

func (b *Bar) draw(k ui.Kit, row draw.Box) {
	_, row = row.CutTop(harmRoom, 0)
	rail, _ := row.Pad(knobRadius, 0).CutTop(railRow, 0)
	place := func(share float32) draw.Pt {
		return draw.P(draw.Lerp(rail.X, rail.Right(), share), rail.Mid().Y)
	}
	note(k, BarID, b.Name, rail, func() {
		k.Line(draw.Edge(k.T.Line, railThickness), place(0), place(1))
		k.Line(draw.Edge(k.T.Line.Mix(k.T.Mute, 0.5), railThickness), place(0), place(b.End))
		k.Line(draw.Edge(k.T.Ink, railThickness), place(0), place(b.Now))
		for _, pin := range b.Pins {
			pin.draw(k, place(pin.At))
		}
		k.Circle(place(b.Now), knobRadius, draw.Fill(k.T.Ink))
		b.labelHarm(k, rail)
		b.labelMoves(k, rail)
		k.Hit(draw.Hit{Box: rail, Line: b.Line, Say: b.Name, Drag: draw.DragX, Hi: 1})
	})
}

func (p Pin) draw(k ui.Kit, at draw.Pt) {
	switch {
	case p.Harm:
		k.Poly(draw.Fill(k.T.Gone.Edge),
			draw.P(at.X-harmRadius, at.Y), draw.P(at.X, at.Y-harmRadius),
			draw.P(at.X+harmRadius, at.Y), draw.P(at.X, at.Y+harmRadius))
	case p.Missed:
		k.Icon(ui.Cross, at, 2*harmRadius, k.T.Ink)
	default:
		k.Circle(at, pinRadius, draw.Fill(k.T.Card).Edged(k.T.Ink, 1.4))
	}
}

// labelHarm names the latest one, above the rail.
func (b *Bar) labelHarm(k ui.Kit, rail draw.Box) {
	if len(b.Pins) == 0 || !b.Pins[len(b.Pins)-1].Harm {
		return
	}
	words := k.T.Words(theme.Tiny).Bold().In(k.T.Gone.Edge)
	row := draw.B(rail.X, rail.Mid().Y-knobRadius-labelLeading, rail.W, labelLeading)
	for _, l := range placeLabels(b.Pins[len(b.Pins)-1:], words, row) {
		k.TextIn(l.box, l.Label(), words)
	}
}

// labelMoves names the latest ones under the rail, and ties each name to its pin.
func (b *Bar) labelMoves(k ui.Kit, rail draw.Box) {
	words := k.T.Words(theme.Tiny).In(k.T.Mute)
	moves := slices.DeleteFunc(slices.Clone(b.Pins), func(p Pin) bool { return p.Harm })
	row := draw.B(rail.X, rail.Bottom()-labelRise, rail.W, labelLeading)
	for _, l := range placeLabels(joined(moves, words, row.W), words, row) {
		words.Strike = l.Missed
		k.TextIn(l.box, l.Label(), words)
		x := draw.Lerp(row.X, row.Right(), l.At)
		nearest := min(max(x, l.box.X+rowGap), l.box.Right()-rowGap)
		k.Line(draw.Edge(k.T.Line.Mix(k.T.Mute, 0.5), 1).MayCross(),
			draw.P(x, rail.Mid().Y+pinRadius), draw.P(nearest, row.Y))
	}
}

type pinLabel struct {
	Pin
	box draw.Box
}

// placeLabels fits those of the last pins into a row, each as near to its pin as it can be. It
// skips none between two others, which would tell another story.
func placeLabels(pins []Pin, words draw.Words, row draw.Box) (labels []pinLabel) {
	const gap = 12
	free, right := row.W, row.Right()
	for _, pin := range slices.Backward(pins) {
		width := min(words.Width(pin.Label())+1, row.W)
		if width > free {
			break
		}
		x := min(draw.Lerp(row.X, row.Right(), pin.At)-width/2, right-width)
		labels = append(labels, pinLabel{Pin: pin, box: draw.B(x, row.Y, width, row.H)})
		free, right = free-width-gap, x-gap
	}
	slices.Reverse(labels)
	left := row.X
	for i := range labels {
		labels[i].box.X = max(labels[i].box.X, left)
		left = labels[i].box.Right() + gap
	}
	return labels
}

// joined gives one label to neighbours that make the same move on different objects.
func joined(pins []Pin, words draw.Words, railWidth float32) (list []Pin) {
	for _, pin := range pins {
		if n := len(list); n > 0 {
			last := &list[n-1]
			isNear := (pin.At-last.At)*railWidth < words.Width(pin.Label())+rowGap
			if isNear && last.Verb == pin.Verb && last.Missed == pin.Missed &&
				!strings.Contains(last.Object, pin.Object) {
				last.Object += ", " + pin.Object
				last.At = pin.At
				continue
			}
		}
		list = append(list, pin)
	}
	return list
}
