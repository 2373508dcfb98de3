package logrow

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Wire is the gap between two logs, in which fetch requests and their responses travel.
type Wire struct {
	ui.Kit
	In  *view.Input
	Gap draw.Box
	Px  float32
	// Below is set if the log that fetches is under the other one.
	Below bool
	// Left places a card of some width that is about an offset.
	Left func(offset int64, width float32) float32
}

// Draw draws the messages that travel before and after the step. It returns where the last card
// begins, or else the gap's right edge.
func (w Wire) Draw(before, after []cluster.Fetch) (left float32) {
	left = w.Gap.Right()
	if w.In.Phase >= 1 {
		before = after
	}
	for _, f := range before {
		if cluster.Travels(after, f.ID) {
			left = w.Card(&f, 0.5, 1)
		} else if p := theme.Clamp(w.In.Phase / max(w.In.Beat.Still(), 0.3)); p < 1 {
			left = w.Card(&f, 0.5+theme.InOut(p)*0.5, 1-p*p)
		}
	}
	for _, f := range after {
		if !cluster.Travels(before, f.ID) {
			p := theme.Phase(w.In.Phase, 0.7, 1)
			left = w.Card(&f, theme.Out(p)*0.5, p)
		}
	}
	return left
}

// Card draws a message, if it fits. way is 0 at its sender and 1 at its receiver. It returns where
// the card begins, or else the gap's right edge.
func (w Wire) Card(f *cluster.Fetch, way, alpha float32) (left float32) {
	const margins, arrowAt, textAt = 34, 14, 25
	gap, ink := w.Gap, w.T.Flight
	text, offset := strip.Saying(w.In, f)
	height := min(gap.H-2, w.Px+13)
	words := w.T.Words(min(w.Px, height-4)).Bold().In(ink.Edge)
	width := words.Width(text) + margins
	if words.Px < theme.Tiny || words.Px > height-3 || width > gap.W {
		return gap.Right()
	}
	side, tip := draw.Down, float32(5)
	if w.Below != f.Answer {
		side, tip, way = draw.Up, -tip, 1-way
	}
	b := draw.B(min(max(w.Left(offset, width), gap.X), gap.Right()-width),
		draw.Lerp(gap.Y+1, gap.Bottom()-1-height, way), width, height)
	paint := func() {
		w.Rect(b, ink.Style(1.6, 8))
		w.Triangle(draw.P(b.X+arrowAt, b.Mid().Y+tip), side, 10, draw.Fill(ink.Edge))
		w.TextIn(draw.B(b.X+textAt, b.Y, width-textAt-2, height), text, words)
	}
	group := draw.Group{ID: fmt.Sprint("fetch ", f.Follower, f.ID), Role: draw.RoleMessage,
		Say: text,
		Box: b, Names: subject.PartPrefix + "fetch"}
	w.Group(group, func() { w.Faded(alpha, func() { w.At(draw.Fx, paint) }) })
	if f.ID != 0 {
		w.Hit(draw.Hit{Box: ui.Target(b), Line: "select " + cluster.MessageName(f.ID), Tip: text,
			Say: text})
	}
	return b.X
}
