package incidentview

import (
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/words/incident"
)

// The commands of the panel's own buttons. The window that owns the clipboard copies the report.
const (
	ToggleLine  = "panel incident"
	ReportLine  = "panel report"
	DetailsKey  = "details" // the argument of why that unfolds the outcome
	detailsLine = "why " + DetailsKey
)

// Panel is an incident, as a part of the frame's column.
type Panel struct {
	*incident.Panel
	Column   *column.Column
	Unfolded bool // the outcome shows its details
}

// painter writes the panel into one frame.
type painter struct {
	*column.Column
	*incident.Panel
	in       *view.Input
	unfolded bool
}

// Draw implements view.Screen. It writes at the column's position, whatever the area.
func (panel Panel) Draw(_ ui.Kit, in *view.Input, _ draw.Box, _ view.Form) {
	p := painter{panel.Column, panel.Panel, in, panel.Unfolded || panel.Column.Paper}
	if in.Panel.IncidentButton.On {
		p.Buttons(p.button("page.incident-close", ToggleLine))
	}
	p.outcome()
	p.again()
	if p.Outcome == nil {
		p.Paragraph(in.Say("incident.quiet"), p.Note())
	} else {
		p.Buttons(p.button("page.incident-copy", ReportLine))
	}
}

func (p painter) button(key, line string) ui.Say { return ui.Say{Name: p.in.Say(key), Line: line} }

// option writes a sentence as a button of the column's width. Without a line it is only a note.
func (p painter) option(text, line string, stripe draw.RGBA) {
	const tighter = 4 // than a card of text
	style := draw.Fill(p.T.Card).Edged(p.T.Wood, 1)
	if line == "" {
		style = draw.Edge(p.T.Line, 1)
	}
	card := p.Card(style, stripe, func() {
		p.Y -= tighter
		p.Paragraph(text, p.Body)
		p.Y -= tighter
	})
	p.Control(card, ui.Say{Line: line, Name: text})
	p.Y -= tighter
}
