package app

import (
	"highwater/sim/line"
	"highwater/viz/app/actions"
	"highwater/viz/view"
)

// pick selects a thing by its name: b1, t-0/b1/412 (a record), t-0/b1/412.log (a segment), m12.
// The parts may stand in any order; nothing lets go.
func (s *Session) pick(thing string) error {
	if _, ok := actions.ParseObject(thing, s.playhead.World()); !ok && thing != "" {
		return &line.Error{Key: line.ErrChoice, Got: thing,
			Want: "b1, t-0/b1/412, t-0/b1/412.log, m12"}
	}
	if s.selectedName == thing {
		thing = ""
	}
	s.selectedName = thing
	s.changed()
	return nil
}

// selection is what is selected now; a thing that the present world does not have is not.
func (s *snapshot) selection() view.Selection {
	if s.selectedName == "" {
		return view.Selection{}
	}
	sel, ok := actions.ParseObject(s.selectedName, s.playhead.World())
	if !ok {
		return view.Selection{}
	}
	return sel
}
