package incidentview

import (
	"highwater/viz/draw"
	"highwater/viz/internal/incident"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The commands of the panel's own buttons. The session carries out those for paging, and the
// window that owns the clipboard copies the report.
const (
	ToggleLine   = "panel incident"
	ReportLine   = "panel report"
	PageUpLine   = "scroll 0 -1"
	PageDownLine = "scroll 0 1"
)

// Panel is an incident, scrolled as the user has left it.
type Panel struct {
	*incident.Panel
	Scroll *Scroll
}

const (
	margin       = 14
	headerHeight = 40
	buttonHeight = 24
	// twoColumnWidth is the width from which the entries stand beside the rest.
	twoColumnWidth = 600
	// entriesLeast is the height that everything else leaves to the entries.
	entriesLeast = 120
	// entriesShare is what a long outcome leaves to them, so that a trail of causes fits.
	entriesShare = 0.33
	// outcomeShare is what the outcome may take of a panel that is too low for that.
	outcomeShare = 0.5
)

// painter draws the panel into one frame.
type painter struct {
	ui.Kit
	Panel
	in      *view.Input
	buttons bool // a saved picture has none
}

// Draw implements view.Screen.
func (panel Panel) Draw(k ui.Kit, in *view.Input, area draw.Box, _ view.Form) {
	p := painter{Kit: k, Panel: panel, in: in, buttons: in.Chrome != view.Plate}
	p.Scroll.area = area
	k.Rect(area, draw.Fill(k.T.Panel))
	if area.W < in.W {
		k.Rect(draw.B(area.X, area.Y, 1, area.H), draw.Fill(k.T.Line))
	}
	k.At(draw.UI, func() {
		header, body := area.CutTop(headerHeight, 0)
		p.header(header.Pad(margin, (headerHeight-buttonHeight)/2), area.W >= in.W)
		if p.Table != nil {
			p.table(body)
			return
		}
		body = p.starters(body)
		if area.W < twoColumnWidth {
			p.oneColumn(body)
			return
		}
		left, right := body.CutLeft(body.W/2, 0)
		p.damage(left, left.H)
		p.entries(p.upcoming(right))
	})
}

// oneColumn stacks the parts.
func (p painter) oneColumn(b draw.Box) {
	soonest := p.upcomingHeight(p.Upcoming[:min(len(p.Upcoming), 1)], b.W)
	most := max(b.H*outcomeShare, b.H-soonest-max(entriesLeast, b.H*entriesShare))
	p.entries(p.upcoming(p.damage(b, most)))
}

func (p painter) header(b draw.Box, coversPicture bool) {
	if p.buttons && coversPicture {
		var button draw.Box
		button, b = b.CutRight(32, 8)
		name := p.in.Say("page.incident-close")
		p.Tool(button, ui.Cross, "", ui.Say{Line: ToggleLine, Tip: name})
	}
	if p.buttons && len(p.Entries) > 0 {
		b = p.chipAtRight(b, p.in.Say("page.incident-copy"), ReportLine)
	}
	p.TextIn(b, p.in.Say("page.happened"), p.T.Words(theme.Lead).Bold())
}

// chipAtRight draws a button at the right end of a box, and returns the rest of the box.
func (p painter) chipAtRight(b draw.Box, label, line string) draw.Box {
	button, rest := b.CutRight(p.ChipWidth(label), 8)
	button.Y, button.H = button.Mid().Y-buttonHeight/2, buttonHeight
	p.Chip(button, label, ui.Say{Line: line, Name: label})
	return rest
}

// section cuts a part with a rule above it off the bottom of a box.
func (p painter) section(b draw.Box, height float32) (inner, rest draw.Box) {
	part, rest := b.CutBottom(height, 0)
	p.Rect(draw.B(part.X, part.Y, part.W, 1), draw.Fill(p.T.Line))
	return part.Pad(margin, sectionPadding), rest
}

const (
	sectionPadding = 6
	lineHeight     = 17
	upcomingGap    = 4
)

func (p painter) upcomingRow(u incident.Upcoming, width float32) (text, row float32) {
	if p.buttons && u.Line != "" {
		width -= p.ChipWidth(p.in.Say("page.incident-skip")) + 8
	}
	text = draw.RichHeight(u.Text, p.T.Words(theme.Body), width, lineHeight)
	return text, max(text, buttonHeight) + upcomingGap
}

func (p painter) upcomingHeight(list []incident.Upcoming, width float32) float32 {
	if len(list) == 0 {
		return 0
	}
	height := float32(lineHeight + 2*sectionPadding)
	for _, u := range list {
		_, row := p.upcomingRow(u, width-2*margin)
		height += row
	}
	return height
}

// upcoming draws as much as fits of what happens next at the bottom of a box, and returns the rest.
func (p painter) upcoming(b draw.Box) draw.Box {
	list := p.Upcoming
	// The longer the list, the more it must leave to the entries.
	for len(list) > 0 && b.H-p.upcomingHeight(list, b.W) < entriesLeast*(float32(len(list))-0.25) {
		list = list[:len(list)-1]
	}
	if len(list) == 0 {
		return b
	}
	inner, rest := p.section(b, p.upcomingHeight(list, b.W))
	row, inner := inner.CutTop(lineHeight, upcomingGap)
	p.TextIn(row, p.in.Say("page.incident-next"), p.T.Words(theme.Small).Bold().In(p.T.Wait.Edge))
	for _, u := range list {
		text, height := p.upcomingRow(u, inner.W)
		row, inner = inner.CutTop(height-upcomingGap, upcomingGap)
		if p.buttons && u.Line != "" {
			row = p.chipAtRight(row, p.in.Say("page.incident-skip"), u.Line)
		}
		p.Rich(row.Pad(0, (row.H-text)/2), u.Text, p.T.Words(theme.Body), lineHeight, draw.RGBA{})
	}
	return rest
}
