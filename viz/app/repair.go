package app

import (
	"highwater/sim/world"
	"highwater/viz/app/repair"
	"highwater/viz/words/incident"
)

// repairChoices are the buttons of the repairs that apply to a world.
func (s *snapshot) repairChoices(w *world.World, o *world.Outcome) (choices []incident.Choice) {
	for _, r := range repair.Offered(w, o) {
		if r.BetweenSites && s.drill() != nil && !w.IsDark(1) {
			continue // the drill has a button for it, and says when to press that
		}
		choices = append(choices, incident.Choice{Label: s.say("cure-name." + r.Text),
			Price: s.say("cure-price." + r.Text), Line: repairLine(r.ID)})
	}
	return choices
}

func repairLine(id string) string { return "do repair " + id }

// repair gives the commands of a repair, if that applies at the moment on display.
func (s *Session) repair(id string) error {
	s.playhead.Settle()
	w := s.playhead.World()
	for _, r := range repair.Offered(w, new(w.Outcome())) {
		if r.ID == id {
			return s.performAll(r.Commands)
		}
	}
	return s.refuse("error.no-repair")
}
