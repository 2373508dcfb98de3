package incidentview

import (
	"highwater/viz/draw"
	"highwater/viz/internal/incident"
	"highwater/viz/theme"
)

const (
	chartHeight  = 46
	chartColumns = 2
	chartGap     = 14
)

// charts draws the charts at the bottom of a box if they leave a height free, and returns the rest.
func (p painter) charts(b draw.Box, free float32) draw.Box {
	rows := (len(p.Charts) + chartColumns - 1) / chartColumns
	height := float32(rows)*chartHeight + lineHeight + 2*sectionPadding
	if rows == 0 || b.H-height < free {
		return b
	}
	inner, rest := p.section(b, height)
	note, inner := inner.CutBottom(lineHeight, 0)
	p.TextIn(note, p.in.Say("page.incident-simulated"), p.T.Words(theme.Tiny).In(p.T.Mute))
	pitch := (inner.W + chartGap) / chartColumns
	for i, chart := range p.Charts {
		column, row := float32(i%chartColumns), float32(i/chartColumns)
		p.chart(chart, draw.B(inner.X+float32(column*pitch), inner.Y+float32(row*chartHeight),
			pitch-chartGap, chartHeight-4))
	}
	return rest
}

func (p painter) chart(c incident.Chart, b draw.Box) {
	p.Hit(draw.Hit{Box: b, Tip: "*" + c.Title + ".* " + c.Help, Say: c.Title + " " + c.Now})
	title, plot := b.CutTop(15, 3)
	title.W -= p.TextIn(title, c.Now, p.T.Words(theme.Tiny).Bold().At(draw.End)) + 4
	p.TextIn(title, c.Title, p.T.Words(theme.Tiny).In(p.T.Mute))
	p.Rect(draw.B(plot.X, plot.Bottom()-1, plot.W, 1), draw.Fill(p.T.Line))
	x := func(i int) float32 {
		return draw.Lerp(plot.X, plot.Right(), float32(i)/float32(max(len(c.Values)-1, 1)))
	}
	for _, i := range p.Marks {
		p.Line(draw.Edge(p.T.Flight.Edge, 1).Dashed(2, 3), draw.P(x(i), plot.Y),
			draw.P(x(i), plot.Bottom()))
	}
	var run []draw.Pt
	for i, value := range c.Values {
		if value != incident.NoValue {
			share := min(float32(value)/float32(c.Max), 1)
			run = append(run, draw.P(x(i), draw.Lerp(plot.Bottom()-3, plot.Y, share)))
		}
		if value != incident.NoValue && i+1 < len(c.Values) {
			continue
		}
		if len(run) == 1 {
			p.Circle(run[0], 1, draw.Fill(p.T.Ink))
		}
		p.Line(draw.Edge(p.T.Ink, 1.5), run...)
		run = run[:0]
	}
}
