package app

import (
	"slices"

	"highwater/viz/parts/incidentview"
	"highwater/viz/view"
	"highwater/viz/words/incident"
)

// incidentName is the panel that shows the incident over the picture, where it has no room beside.
const incidentName = "incident"

// addIncident gives a frame the "What happened" panel, and takes away what that replaces.
func (s *snapshot) addIncident(p *view.Panel) {
	model := s.incidentPanel()
	if model == nil || s.chrome == Plate && model.Outcome == nil {
		return
	}
	p.Incident = incidentview.Panel{Panel: model, Column: s.column,
		Unfolded: s.reader.opened[incidentview.DetailsKey]}
	if s.figure.Caption == nil {
		p.News = s.newsBeside(p.Caption)
	}
	if model.Outcome != nil && p.News == "" {
		p.Outcome = model.Outcome.Headline
	}
	p.IncidentButton = view.Button{Label: s.say("page.happened"), Line: incidentview.ToggleLine,
		On: s.menu.panel == incidentName}
	if s.selectedName == "" {
		p.Why = nil
	}
}

// clickIncident handles a click that concerns the panel, and reports whether that was all.
func (s *Session) clickIncident(line string) (done bool) {
	model := s.incidentPanel()
	switch {
	case model == nil:
		return false
	case !s.Column().Box.Has(s.pointer.at):
		return s.showRecords(model, line)
	}
	return line == incidentview.ReportLine
}

// showRecords opens the panel for a counter in the picture. It reports whether the counter's list
// is open already, so that its command must not close it.
func (s *Session) showRecords(model *incident.Panel, line string) (open bool) {
	i := slices.IndexFunc(model.Damage, func(d incident.Damage) bool { return d.ListLine == line })
	if i < 0 {
		return false
	}
	s.menu.panel, s.Column().Offset = incidentName, 0
	s.changed()
	return len(model.Damage[i].Records) > 0
}
