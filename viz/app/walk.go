package app

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/view"
)

// Walking is for those who have no pointer: the things on the stage are visited in reading order,
// each is selected and named, and its verbs and its events are one key away.

// thing is something on the stage that can be selected.
type thing struct{ name, say string }

// hits are those of the current picture, in a usual size if none has been drawn yet.
func (s *Session) hits() []draw.Hit {
	if s.output.size.X == 0 {
		s.output.size = draw.P(1280, 800)
	}
	return s.Frame(s.output.size.X, s.output.size.Y).Hits
}

// things are what the picture shows, in reading order. A thing that is drawn in several places is
// one thing.
func (s *Session) things() []thing {
	var out []thing
	seen := map[string]bool{}
	for _, h := range s.hits() {
		name, ok := strings.CutPrefix(h.Line, "select ")
		if !ok && !isArrow(name) || h.Off || h.Drag != draw.NoDrag || seen[name] {
			continue
		}
		seen[name] = true
		out = append(out, thing{name, h.Say})
	}
	return out
}

// walk selects the next thing or the one before; while a list is open it walks in the list.
func (s *Session) walk(by int) error {
	if items := s.listItems(); len(items) > 0 {
		s.menu.item = (s.menu.item + by + len(items)) % len(items)
		for _, control := range s.Column().Controls {
			if control.Line == items[s.menu.item].Line {
				s.Column().Reveal(control.Box)
			}
		}
		s.changed()
		return nil
	}
	list := s.things()
	if len(list) == 0 {
		return s.refuse("error.nothing-here")
	}
	at := slices.IndexFunc(list, func(t thing) bool { return t.name == s.selectedName })
	if at < 0 && by < 0 {
		at = 0 // one back from the first is the last
	}
	at = (at + by + len(list)) % len(list)
	s.selectedName = list[at].name
	s.announce("walk.said", "name", list[at].say, "n", at+1, "of", len(list))
	return nil
}

// announce says a sentence to those who do not see the picture.
func (s *Session) announce(key string, args ...any) {
	s.notices.said = s.say(key, args...)
	s.notices.saidID++
	s.changed()
}

// event goes to the next step in which something happens to the selected thing, or to the one
// before.
func (s *Session) event(by int) error {
	sel := s.selection()
	if sel.Kind == view.SelectNothing {
		return s.refuse("error.nothing-selected")
	}
	now, phase := s.run().Plan.At(s.playhead.Beat)
	if phase < 1 && by > 0 {
		now--
	}
	steps, missing := slices.All(s.run().StepsOf(&sel)), "error.no-later-event"
	if by < 0 {
		steps, missing = slices.Backward(s.run().StepsOf(&sel)), "error.no-earlier-event"
	}
	for _, n := range steps {
		if by > 0 && n > now || by < 0 && n < now {
			s.rest(s.run().Plan.Beat(n))
			s.announce("follow.said", "text", plain(s.tell(s.run(), n)))
			return nil
		}
	}
	return s.refuse(missing)
}

// eventBeats are the moments of the selected thing's events, for the timeline.
func (s *snapshot) eventBeats() []float32 {
	sel := s.selection()
	switch sel.Kind {
	case view.SelectNothing, view.SelectBroker, view.SelectClient: // have lanes
		return nil
	}
	var out []float32
	for _, n := range s.run().StepsOf(&sel) {
		out = append(out, s.run().Plan.Beat(n))
	}
	return out
}

// listItems are the entries of the open list that the arrows can reach.
func (s *Session) listItems() []view.Button {
	if d := s.dialog(); d != nil && s.chrome == Full { // a page's own focus walks its lists
		return d.Items
	}
	return nil
}

// openList opens or closes a list. The list of verbs needs something that has verbs.
func (s *Session) openList(name string) error {
	if s.menu.panel == name {
		name = ""
	}
	if name == menuPanel {
		return s.openMenu(s.selectedPage())
	}
	s.menu.panel, s.menu.item = name, 0
	s.changed()
	return nil
}

// enter performs the entry of the open list at which the arrows stand, and reports whether there
// is one.
func (s *Session) enter() bool {
	items := s.listItems()
	if len(items) == 0 && isArrow(s.selectedName) {
		s.pressArrow(s.selectedName)
		return true
	}
	if len(items) == 0 {
		return false
	}
	it := items[min(s.menu.item, len(items)-1)]
	s.menu.panel = ""
	s.changed()
	_ = s.Do(it.Line)
	return true
}

// escape closes the open list, or lets go of what is selected, and reports whether there was
// anything to leave.
func (s *Session) escape() bool {
	switch {
	case s.menu.panel != "":
		s.menu.panel = ""
	case s.selectedName != "":
		s.selectedName = ""
	case s.reader.tuned != "":
		s.reader.tuned = ""
	case s.run().Live() && s.closeControl() != nil:
		return s.Do(s.closeControl().Line) == nil
	default:
		return false
	}
	s.changed()
	return true
}
