package scene

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// stepByStep draws one turn of the conversation. A page has a header and a bar of its own.
func stepByStep(k ui.Kit, in *view.Input) {
	area := draw.B(0, 0, in.W, in.H)
	if in.Chrome == view.Full {
		var strip draw.Box
		if !in.NoHeader {
			strip, area = area.CutTop(headerHeight, 0)
			header(k, in, strip)
		}
		if !in.Steps.Figure.IsImage {
			strip, area = area.CutBottom(transportHeight, 0)
			band(k, strip, strip.Y)
			k.At(draw.UI, func() { stepBar(k, in, strip.Pad(stageOver, stageUnder)) })
		}
	}
	picture := func(b draw.Box) { onStage(k, in, premise(k, in, b), view.FormFigure) }
	if in.Steps.Figure.IsImage {
		in.Steps.DrawImage(k, area, picture)
	} else {
		in.Steps.Draw(k, area, picture)
	}
}

// stepBar has Back and Next step, the way out, and between them as much of the position as fits.
func stepBar(k ui.Kit, in *view.Input, row draw.Box) {
	const padding, nextWidth, positionWidth, railLeast = 24, 136, 72, 100
	v, words := in.Steps, k.T.Words(theme.Body).Bold()
	button := func(b draw.Box, s ui.Say) {
		flatButton(k, b, view.Button{Label: s.Name, Line: s.Line, On: s.On, Off: s.Off},
			words, b.H/2)
	}
	back, row := row.CutLeft(navWidth, buttonGap)
	next, row := row.CutLeft(nextWidth, buttonGap)
	leave, row := row.CutRight(words.Width(v.Leave.Name)+padding, buttonGap)
	position, rail := row.CutRight(positionWidth, 0)
	button(back, v.Back)
	button(next, v.Next)
	button(leave, v.Leave)
	if quiet := k.T.Words(theme.Body).In(k.T.Mute); quiet.Width(v.Position) < position.W {
		k.TextIn(position, v.Position, quiet.At(draw.Middle))
	}
	if rail.W >= railLeast && len(v.Rows) > 1 {
		stepRail(k, in, rail.Pad(padding/2, 0))
	}
}

func stepRail(k ui.Kit, in *view.Input, b draw.Box) {
	const dot, thumb, stroke = 3.5, 7, 2
	v := in.Steps
	last := len(v.Rows) - 1
	at := func(i int) draw.Pt { return draw.P(b.X+b.W*float32(i)/float32(last), b.Mid().Y) }
	k.Line(draw.Edge(k.T.Line, stroke), at(0), at(last))
	k.Line(draw.Edge(k.T.Ink, stroke), at(0), at(v.At))
	for i := 0; i <= last && b.W/float32(last) > 2*thumb; i++ {
		style := draw.Fill(k.T.Ink).Edged(k.T.Ink, 1)
		if i > v.At {
			style.Fill = k.T.Card
		}
		k.Circle(at(i), dot, style)
	}
	k.Circle(at(v.At), thumb, draw.Fill(k.T.Ink))
	k.Hit(draw.Hit{Box: b, Line: "steps to=", Say: v.Position, Drag: draw.DragX, Hi: float32(last)})
}
