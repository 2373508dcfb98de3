package scene

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/parts/machine"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of the sandbox, in points.
const (
	verdictShare, verdictLeast, verdictMost = 0.26, 124, 200
	detailsBesideFrom                       = 860
	timeButtonHeight                        = 32
)

// onSandbox reports whether the frame is of free play, and has its controls.
func onSandbox(in *view.Input) bool {
	return in.Panel != nil && in.Panel.OnSandbox && in.Dialog == nil
}

// sandbox draws the picture with its time bar, and under it the verdict. The details of an
// incident take the verdict's place: beside the picture, or over it where there is no room.
func sandbox(k ui.Kit, in *view.Input) {
	stage := draw.B(0, 0, in.W, in.H)
	if !in.NoHeader {
		var strip draw.Box
		strip, stage = stage.CutTop(headerHeight, 0)
		header(k, in, strip)
	}
	var said draw.Box
	switch {
	case !in.Panel.IncidentButton.On:
		said, stage = stage.CutBottom(verdictHeight(k, in), 0)
	case in.W >= detailsBesideFrom:
		said, stage = stage.CutRight(wordsLeast+wordsMargin, 0)
	default:
		words(k, in, stage)
		return
	}
	_, stage = stage.CutTop(stageUnder, 0)
	row, picture := stage.CutBottom(machine.BarRow, 0)
	if in.TimeBar != nil { // it takes that row itself
		picture = stage
	}
	onStage(k, in, premise(k, in, picture), formOf(in))
	k.At(draw.UI, func() { timeButtons(k, in, row) })
	words(k, in, said)
}

// verdictHeight does not depend on the verdict, so that the picture's buttons keep their places. A
// task and a narrow frame need more. Two runs have no buttons, and give way to long words.
func verdictHeight(k ui.Kit, in *view.Input) float32 {
	height := min(max(in.H*verdictShare, verdictLeast), verdictMost)
	if len(in.Panel.Goals) > 0 || in.W < figureWidth {
		height = height * 4 / 3
	}
	if in.Twin != nil {
		c := newPanel(k, in, draw.B(0, 0, in.W, in.H))
		height = max(height, min(c.Height(func() { c.verdict(nil) })+wordsOver, in.H/2))
	}
	return float32(int(height))
}

// timeButtons draws Play at the left of the time bar, and its other buttons at the right.
func timeButtons(k ui.Kit, in *view.Input, row draw.Box) {
	const margin, padding = 12, 20
	p, words := in.Panel, k.T.Words(theme.Body)
	row = row.Pad(margin, (row.H-timeButtonHeight)/2)
	k.Round(draw.B(row.X, row.Y, row.H, row.H), p.Transport[play].Icon,
		sayOf(p.Transport[play]))
	if !barHasButtons(in) {
		return
	}
	for _, it := range slices.Backward(p.ActionBar) {
		var b draw.Box
		b, row = row.CutRight(words.Width(it.Label)+padding, buttonGap)
		flatButton(k, b, it, words, b.H/2)
	}
}

func barHasButtons(in *view.Input) bool {
	width := in.W
	if in.Panel.IncidentButton.On {
		width -= wordsLeast + wordsMargin
	}
	return width >= machine.ToolsFrom
}

// sandboxWords writes the verdict with its buttons, or its details.
func (c panel) sandboxWords() {
	p := c.in.Panel
	if p.IncidentButton.On {
		c.incident()
		return
	}
	offers := p.Offers
	if !barHasButtons(c.in) && c.in.Twin == nil {
		offers = slices.Concat(offers, p.ActionBar)
	}
	var buttons []ui.Say
	for _, offer := range offers {
		buttons = append(buttons, sayOf(offer))
	}
	c.verdict(buttons)
	c.offered()
	c.selection()
}

// verdict writes the next goal of a task, and then the verdict.
func (c panel) verdict(buttons []ui.Say) {
	p := c.in.Panel
	if !barHasButtons(c.in) && c.in.Twin != nil { // the way back must not scroll out of view
		c.buttons(p.ActionBar...)
	}
	if open := slices.IndexFunc(p.Goals, func(g view.Goal) bool { return !g.Done }); open >= 0 {
		c.goal(p.Goals[open])
	} else if len(p.Goals) > 0 {
		c.goal(p.Goals[len(p.Goals)-1])
	}
	verdict := column.Verdict{Headline: p.Outcome, Text: p.Caption, News: p.News,
		Tone: subject.Tone(p.OutcomeTone)}
	verdict.Write(c.Column, buttons)
}
