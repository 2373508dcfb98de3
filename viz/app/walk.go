package app

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/view"
)

// Walking is for those who have no pointer: the things on the stage are visited in reading order,
// each is selected and named, and its verbs and its events are one key away.

// thing is something on the stage that can be selected.
type thing struct{ name, say string }

// things are what the picture shows, in reading order. A thing that is drawn in several places is
// one thing.
func (s *Session) things() []thing {
	if s.output.size.X == 0 {
		s.output.size = draw.P(1280, 800)
	}
	var out []thing
	seen := map[string]bool{}
	for _, h := range s.Frame(s.output.size.X, s.output.size.Y).Hits {
		name, ok := strings.CutPrefix(h.Line, "select ")
		if !ok || h.Off || h.Drag != draw.NoDrag || seen[name] {
			continue
		}
		seen[name] = true
		out = append(out, thing{name, h.Say})
	}
	return out
}

// walk selects the next thing or the one before; while a list is open it walks in the list.
func (s *Session) walk(by int) error {
	if n := s.listLen(); n > 0 {
		s.menu.item = (s.menu.item + by + n) % n
		s.changed()
		return nil
	}
	list := s.things()
	if len(list) == 0 {
		return s.refuse("error.nothing-here")
	}
	at := -1
	for i := range list {
		if list[i].name == s.selectedName {
			at = i
		}
	}
	switch {
	case at < 0 && by < 0:
		at = len(list) - 1
	case at < 0:
		at = 0
	default:
		at = (at + by + len(list)) % len(list)
	}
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
	steps := s.run().StepsOf(&sel)
	for i := range steps {
		n := steps[i]
		if by < 0 {
			n = steps[len(steps)-1-i]
		}
		if by > 0 && n > now || by < 0 && n < now {
			s.rest(s.run().Plan.Beat(n))
			s.announce("follow.said", "text", plain(s.tell(s.run(), n)))
			return nil
		}
	}
	if by > 0 {
		return s.refuse("error.no-later-event")
	}
	return s.refuse("error.no-earlier-event")
}

// eventBeats are the moments of the selected thing's events, for the timeline.
func (s *Session) eventBeats() []float32 {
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

// listLen is how many entries the open list has that the arrows can reach.
func (s *Session) listLen() int {
	if s.chrome != Full {
		return 0 // the page shows lists, and its focus walks them
	}
	if d := s.dialog(); d != nil {
		return len(d.Items)
	}
	return 0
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
	if s.listLen() == 0 {
		return false
	}
	d := s.dialog()
	it := d.Items[min(s.menu.item, len(d.Items)-1)]
	if it.Off {
		s.announce("walk.off", "name", it.Label, "reason", it.Tip)
		return true
	}
	s.menu.panel = ""
	s.changed()
	_ = s.Do(it.Line)
	return true
}

// escape closes the open list, or lets go of what is selected, and reports whether there was
// anything to leave.
func (s *Session) escape() bool {
	if s.menu.panel == "" && s.selectedName == "" {
		return false
	}
	if s.menu.panel != "" {
		s.menu.panel = ""
	} else {
		s.selectedName = ""
	}
	s.changed()
	return true
}
