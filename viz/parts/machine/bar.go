package machine

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// BarID names the group of the time bar's rail, over which a page lays its slider.
const BarID = "time-bar"

// BarRow is the height of the time bar. From a width of ToolsFrom it leaves room for buttons at its
// right; web/css/sandbox.css has the same numbers, with a scroll bar added to that width.
const BarRow, ToolsFrom, toolsRoom = 54, 680, 250

// The sizes of the time bar's parts, in points.
const (
	railRow, playRoom                  = 28, 44
	knobRadius, pinRadius, harmRadius  = 7, 4, 6
	railThickness, labelRise, harmRoom = 2, 3, 10
	savedRadius                        = 9
)

// Bar is a machine's time. Its places are shares of its length.
type Bar struct {
	// End is how far the clock has been.
	Now, End float32
	// Moves are in the order of time, and Results from the least important to the most.
	Moves, Results []Pin
	// CountMoves words a number of moves.
	CountMoves func(int) string
	// Line is the command to which a drag appends its share.
	Name, Line string
}

// Pin is a move, or with a Tone a result.
type Pin struct {
	At           float32
	Verb, Object string
	Tone         subject.Tone
	// Missed marks what has not happened in the world on screen.
	Missed bool
}

// Label names the pin.
func (p Pin) Label() string { return strings.TrimSpace(p.Verb + " " + p.Object) }

// DrawUnder draws the bar at the foot of a stage, with room for a page's play button at its left,
// and on a wide stage for two more at its right. It returns the rest of the stage.
func (b *Bar) DrawUnder(k ui.Kit, stage draw.Box) draw.Box {
	row, rest := stage.CutBottom(BarRow, 0)
	_, row = row.Pad(margin, 0).CutLeft(playRoom, 0)
	if stage.W >= ToolsFrom {
		_, row = row.CutRight(toolsRoom, 0)
	}
	b.draw(k, row)
	return rest
}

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
		for _, pin := range slices.Concat(b.Moves, b.Results) {
			pin.draw(k, place(pin.At))
		}
		k.Circle(place(b.Now), knobRadius, draw.Fill(k.T.Ink))
		b.labelResults(k, rail)
		b.labelMoves(k, rail)
		k.Hit(draw.Hit{Box: rail, Line: b.Line, Say: b.Name, Drag: draw.DragX, Hi: 1})
	})
}

func (p Pin) draw(k ui.Kit, at draw.Pt) {
	switch {
	case p.Tone == subject.Good: // it shows around the knob, which rests on it
		k.Circle(at, savedRadius,
			draw.Fill(k.T.Live.Fill).Edged(k.T.Live.Edge, railThickness).MayCross())
	case p.Tone != "":
		style := draw.Fill(verdict.Ink(k.T, p.Tone))
		if p.Missed {
			style = draw.Fill(k.T.Card).Edged(verdict.Ink(k.T, p.Tone), 1)
		}
		k.Poly(style,
			draw.P(at.X-harmRadius, at.Y), draw.P(at.X, at.Y-harmRadius),
			draw.P(at.X+harmRadius, at.Y), draw.P(at.X, at.Y+harmRadius))
	case p.Missed:
		k.Icon(ui.Cross, at, 2*harmRadius, k.T.Ink)
	default:
		k.Circle(at, pinRadius, draw.Fill(k.T.Card).Edged(k.T.Ink, 1.4))
	}
}

// labelResults names them above the rail.
func (b *Bar) labelResults(k ui.Kit, rail draw.Box) {
	words := k.T.Words(theme.Tiny).Bold()
	row := draw.B(rail.X, rail.Mid().Y-savedRadius-labelLeading, rail.W, labelLeading)
	for _, l := range b.resultLabels(words, row) {
		k.TextIn(l.box, l.text, words.In(verdict.Ink(k.T, l.pins[0].Tone)))
	}
}

// labelMoves names them under the rail, and ties each name to its first and last pins.
func (b *Bar) labelMoves(k ui.Kit, rail draw.Box) {
	words := k.T.Words(theme.Tiny).In(k.T.Mute)
	row := draw.B(rail.X, rail.Bottom()-labelRise, rail.W, labelLeading)
	for _, l := range b.moveLabels(words, row) {
		words.Strike = l.pins[0].Missed
		k.TextIn(l.box, l.text, words)
		from, to := l.ends(row)
		for _, x := range slices.Compact([]float32{from, to}) {
			nearest := min(max(x, l.box.X+rowGap), l.box.Right()-rowGap)
			k.Line(draw.Edge(k.T.Line.Mix(k.T.Mute, 0.5), 1).MayCross(),
				draw.P(x, rail.Mid().Y+pinRadius), draw.P(nearest, row.Y))
		}
	}
}
