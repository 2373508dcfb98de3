package incidentview

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/column"
	"highwater/viz/internal/incident"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// entries writes the events, the latest first, so that new ones appear without scrolling.
func (p painter) entries() {
	var report ui.Say
	if len(p.Entries) > 0 {
		report = p.button("page.incident-copy", ReportLine)
	}
	p.Beside(report, func() { p.title("page.happened") })
	if len(p.Entries) == 0 {
		p.Paragraph(p.in.Say("page.incident-empty"), p.Note())
	}
	for i, e := range slices.Backward(p.Entries) {
		if e.Later && p.Paper {
			continue
		}
		if p.entry(&e); e.Later && i > 0 && !p.Entries[i-1].Later { // the moment on display
			p.Rect(p.Row(2), draw.Fill(p.T.Wood))
		}
	}
	p.Paragraph(p.Omitted, p.Note())
}

// entry writes an event, with its time and "Why?" before it, and the reasons if they are open.
func (p painter) entry(e *incident.Entry) {
	const pad, stripeWidth, timeLeast = 4, 3, 36
	words, stripe, ground := p.Body, draw.RGBA{}, draw.RGBA{}
	switch {
	case e.Later:
		words = p.Note()
	case e.Tone == "action":
		words, stripe, ground = words.Bold(), p.T.Flight.Edge, p.T.Flight.Fill
	case e.Tone == "warning":
		stripe = p.T.Wait.Edge
	case e.Tone == "damage":
		words, stripe = words.In(p.T.Gone.Edge), p.T.Gone.Edge
	}
	small, label := p.T.Words(theme.Small), p.in.Say("page.incident-why")
	indent, top := max(small.Width(label), small.Width(e.Time), timeLeast)+column.Gap, p.Y
	time := draw.B(p.X, top+pad, indent, theme.Leading(words.Px))
	p.At(draw.Labels, func() { p.TextIn(time, e.Time, small) })
	p.Y += pad
	p.Inset(indent, 0, func() {
		p.Control(p.Text(e.Text, words), ui.Say{Line: e.Line, Name: e.Text})
	})
	if why := time.Shift(0, time.H); e.Why.Line != "" && !p.Paper {
		p.At(draw.Labels, func() {
			why.W = p.TextIn(why, label, small)
			p.Rect(draw.B(why.X, why.Bottom()-1, why.W, 1), draw.Fill(p.T.Wood))
		})
		p.Control(why, ui.Say{Line: e.Why.Line, Name: label})
		p.Y = max(p.Y, why.Bottom())
	}
	p.Y += pad
	row := draw.B(p.X-column.Gap, top, p.Width+column.Gap, p.Y-top)
	p.Rect(row, draw.Fill(ground))
	p.Rect(draw.B(row.X, row.Y, stripeWidth, row.H), draw.Fill(stripe))
	if len(e.Why.Reasons) > 0 {
		p.Card(draw.Fill(p.T.Card), p.T.Wood, func() {
			for _, reason := range e.Why.Reasons {
				p.Paragraph(reason, p.Body)
			}
		})
	}
}
