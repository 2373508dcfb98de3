package app

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/incident"
	"highwater/viz/internal/incidentview"
	"highwater/viz/view"
)

// incidentName is the panel that shows the incident over the picture, where it has no room beside.
const incidentName = "incident"

// addIncident gives a frame the "What happened" panel, and takes away what that replaces.
func (s *Session) addIncident(p *view.Panel) {
	s.pointer.scroll.Hide()
	model := s.incidentPanel()
	if model == nil || s.chrome == Plate && len(model.Entries)+len(model.Damage) == 0 {
		return
	}
	p.Incident = incidentview.Panel{Panel: model, Scroll: &s.pointer.scroll}
	p.IncidentButton = view.Button{Label: s.say("page.happened"), Line: incidentview.ToggleLine,
		On: s.menu.panel == incidentName && s.chrome == Full}
	if s.selectedName == "" {
		p.Why = nil
	}
}

// clickIncident handles a click that concerns the panel, and reports whether that was all.
func (s *Session) clickIncident(line string) (done bool) {
	model, at, scroll := s.incidentPanel(), s.pointer.at, &s.pointer.scroll
	switch {
	case model == nil:
		return false
	case !scroll.Has(at):
		return s.showRecords(model, line)
	case line == incidentview.ReportLine:
		return true
	case line == incidentview.PageUpLine:
		scroll.Pages(at, -1)
	case line == incidentview.PageDownLine:
		scroll.Pages(at, 1)
	case slices.ContainsFunc(model.Entries, func(e incident.Entry) bool { return e.Line == line }):
		if scroll.Hold(); s.menu.panel == incidentName {
			s.menu.panel = "" // whoever rewinds wants to see that moment
		}
		return false
	default:
		return false
	}
	s.changed()
	return true
}

// showRecords opens the panel for a counter in the picture. It reports whether the counter's list
// is open already, so that its command must not close it.
func (s *Session) showRecords(model *incident.Panel, line string) (open bool) {
	i := slices.IndexFunc(model.Damage, func(d incident.Damage) bool { return d.ListLine == line })
	if i < 0 {
		return false
	}
	s.menu.panel = incidentName
	s.changed()
	return len(model.Damage[i].Records) > 0
}

// wheelIncident scrolls the panel if a point is in it.
func (s *Session) wheelIncident(at draw.Pt, dy float32) bool {
	const pointsPerRow = 40
	p := &s.pointer
	if !p.scroll.Has(at) {
		return false
	}
	p.wheeled += dy
	rows := int(p.wheeled / pointsPerRow)
	p.wheeled -= float32(rows * pointsPerRow)
	p.scroll.Rows(at, rows)
	return true
}
