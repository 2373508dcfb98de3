package app

import (
	"cmp"
	"slices"

	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/words/incident"
)

// declaredIncidents are those of the variant on screen.
func (s *snapshot) declaredIncidents() []lesson.Incident {
	if !s.run().Live() {
		return nil
	}
	return s.run().Home().Stops[0].Incidents
}

// starters are the incidents to offer. There are none once the user has acted.
func (s *snapshot) starters() (list []incident.Starter) {
	if s.run().Forked || s.replaying() {
		return nil
	}
	for _, declared := range s.declaredIncidents() {
		list = append(list, incident.Starter{ID: declared.ID,
			Text: declared.Title.In(string(s.lang)), Line: "do incident " + declared.ID})
	}
	return list
}

// startIncident gives an incident's commands.
func (s *Session) startIncident(id string) error {
	declared := s.declaredIncidents()
	i := slices.IndexFunc(declared, func(d lesson.Incident) bool { return d.ID == id })
	if i < 0 {
		return s.refuse("error.no-incident")
	}
	return s.performAll(declared[i].Commands)
}

// performAll gives commands as the user's own: all or none, and as one Undo.
func (s *Session) performAll(commands []string) error {
	p := &s.playhead
	p.Settle()
	before := *p
	if start := p.Run.StopBeat(0); p.Beat < start { // the scene is not set yet
		p.Rest(start)
	}
	var first *player.Run
	for _, command := range commands {
		if err := s.perform(command, command); err != nil {
			*p = before
			return err
		}
		first = cmp.Or(first, p.Run)
	}
	p.Run.Before, p.Run.BeforeBeat = first.Before, first.BeforeBeat
	if s.menu.panel == incidentName {
		s.menu.panel = "" // it covers the picture
	}
	return nil
}
