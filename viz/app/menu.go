package app

import (
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/viz/app/actions"
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const (
	menuPanel = "verbs" // the panel name of an open menu
	indexMenu = "*"     // the object name of the menu that lists all objects
)

// Menu is the open menu of an object.
type Menu struct {
	Line  string     `json:"line"` // opens this page of the menu
	Title string     `json:"title"`
	Back  string     `json:"back"` // returns to the previous page; empty on the first
	Items []MenuItem `json:"items"`
	// Anchor is x, y, width and height of the object on the stage; zero if it is not drawn.
	Anchor [4]float32 `json:"anchor"`
}

// MenuItem is an entry of a menu. One with neither a Line nor a Reason is a heading.
type MenuItem struct {
	ID      string `json:"id"`
	Label   string `json:"label"`
	Line    string `json:"line"`
	Opens   bool   `json:"opens"`   // leads to another page instead of acting
	Current bool   `json:"current"` // the value in effect
	Reason  string `json:"reason"`  // why it is disabled; empty if it is not
}

func (item MenuItem) isHeading() bool { return item.Line == "" && item.Reason == "" }

// menuPage is an object and a path of submenu IDs, separated by slashes.
type menuPage struct{ object, path string }

func (p menuPage) line() string { return strings.TrimSpace("menu " + p.object + " " + p.path) }

type menuState struct {
	panel string // the open list or menu: "", "lessons", "keys", "link", "verbs" and so on
	item  int    // its entry at which the arrows stand

	trail   []menuPage // the pages that led to the open one, which is last
	anchor  draw.Box
	cache   menuCache
	problem string // why the last button's command failed
	note    string // follows the caption from the opening of a link until the next command
	// problemSeconds is how long a running machine has shown the problem.
	problemSeconds float32
}

func (s *snapshot) menuOpen() bool { return s.menu.panel == menuPanel && len(s.menu.trail) > 0 }

// held reports that time stands still, so that a moving object can be clicked and acted on.
func (s *snapshot) held() bool {
	if s.timeMenuOpen() && s.playhead.Seeking() {
		return false // one of its steps is playing
	}
	return s.menuOpen() || s.pointer.held && strings.HasPrefix(s.pointer.pressed.Line, "select ")
}

func (s *snapshot) timeMenuOpen() bool {
	return s.menuOpen() &&
		s.menu.trail[len(s.menu.trail)-1] == menuPage{object: indexMenu, path: timeMenu}
}

// stepsInMenu reports whether a verb leaves the Time menu open, so that it can be repeated.
func (s *Session) stepsInMenu(verb string) bool {
	return s.timeMenuOpen() && (verb == "step" || verb == "back")
}

// menuCommand performs the menu verb.
func (s *Session) menuCommand(l line.Line) error {
	if l.Value("thing") == "" {
		s.closeMenu()
		return nil
	}
	page := menuPage{l.Value("thing"), l.Value("page")}
	if err := s.openMenu(page); err != nil {
		return err
	}
	items := s.menuStatus().Items
	s.focusItem(items, min(int(l.Number("item", 0)), len(items)-1), 1)
	return nil
}

// focusItem highlights an entry or, if that is a heading, its neighbour in a direction.
func (s *Session) focusItem(items []MenuItem, i, direction int) {
	count := len(items)
	if items[(i+count)%count].isHeading() {
		i += direction
	}
	s.menu.item = (i + count) % count
}

func (s *Session) openMenu(page menuPage) error {
	s.reachObject(page.object)
	if _, items := s.menuItems(page); len(items) == 0 {
		return s.refuse("error.no-menu")
	}
	if !s.menuOpen() {
		s.menu.trail, s.menu.anchor = nil, draw.Box{}
		for _, hit := range s.output.frame().Hits {
			if hit.Line == "select "+page.object || hit.Line == page.line() {
				s.menu.anchor = hit.Box
				break
			}
		}
	}
	if i := slices.Index(s.menu.trail, page); i >= 0 {
		s.menu.trail = s.menu.trail[:i]
	}
	s.menu.trail = append(s.menu.trail, page)
	if page.object != indexMenu {
		s.selectedName = page.object
	}
	s.menu.panel, s.menu.item, s.hovered.tip = menuPanel, 0, ""
	s.changed()
	return nil
}

// reachObject finishes the step being animated if that step creates the object, or is the user's
// own command: acting before its end would discard it.
func (s *Session) reachObject(name string) {
	n, still := s.playhead.Step()
	if still && !s.playhead.Seeking() || n == s.run().Timeline.Len() {
		return
	}
	sel, exists := actions.ParseObject(name, s.playhead.World())
	if sel.Kind == view.SelectMessage {
		exists = s.playhead.World().Message(sel.ID) != nil
	}
	if command, own := s.run().LastCommand(); own && command.At == n || !exists &&
		name != indexMenu {
		s.playhead.Beat = s.run().Plan.Beat(n + 1)
	}
}

func (s *Session) closeMenu() {
	if s.menuOpen() {
		s.menu.panel = ""
		s.changed()
	}
}

// leaveMenu closes the menu before a command runs. An action applies to the moment on screen, so
// the animation that the menu was holding is abandoned.
func (s *Session) leaveMenu(onWorld bool) {
	if s.menuOpen() && onWorld {
		s.playhead.Abandon()
	}
	s.menu.problem, s.menu.problemSeconds, s.menu.note = "", 0, ""
	s.closeMenu()
}

// clickObject opens the menu of a clicked object. A second click closes it.
func (s *Session) clickObject(name string, box draw.Box) {
	again := s.menuOpen() && s.menu.trail[0].object == name
	s.dismiss()
	if again {
		return
	}
	if s.openMenu(menuPage{object: name}) != nil {
		_ = s.Do("select " + name) // it has no actions; Status reports any error
	}
	const reach = 80 // a larger object gets its menu near the pointer
	at := s.pointer.at
	s.menu.anchor = box.Meet(draw.B(at.X-reach, at.Y-reach/2, 2*reach, reach))
}

// dismiss closes the menu and clears the selection.
func (s *Session) dismiss() {
	s.closeMenu()
	if s.selectedName != "" {
		s.selectedName = ""
		s.changed()
	}
}

func (s *snapshot) menuStatus() *Menu {
	if !s.menuOpen() {
		return nil
	}
	trail, box := s.menu.trail, s.menu.anchor
	page := trail[len(trail)-1]
	m := &Menu{Line: page.line(), Anchor: [4]float32{box.X, box.Y, box.W, box.H}}
	m.Title, m.Items = s.menuItems(page)
	if len(trail) > 1 {
		m.Back = trail[len(trail)-2].line()
	}
	return m
}

// drawnMenu is the open menu for a frame that draws its own controls.
func (s *snapshot) drawnMenu() *view.Menu {
	m := s.menuStatus()
	if m == nil {
		return nil
	}
	out := &view.Menu{Title: m.Title, Line: m.Line, Back: m.Back, Anchor: s.menu.anchor,
		Focus: s.menu.item}
	for _, item := range m.Items {
		b := view.Button{Label: item.Label, Line: item.Line, Tip: item.Reason, On: item.Current,
			Off: item.Reason != ""}
		if item.Opens {
			b.Icon = ui.Right
		}
		out.Items = append(out.Items, b)
	}
	return out
}

// menuKey handles a key while a menu is open, and reports whether it was a menu key.
func (s *Session) menuKey(chord string) bool {
	m := s.menuStatus()
	if m == nil || len(m.Items) == 0 {
		return false
	}
	count := len(m.Items)
	item := m.Items[s.menu.item%count]
	switch chord {
	case "ArrowDown":
		s.focusItem(m.Items, s.menu.item+1, 1)
	case "ArrowUp":
		s.focusItem(m.Items, s.menu.item-1, -1)
	case "Home":
		s.menu.item = 0
	case "End":
		s.menu.item = count - 1
	case "ArrowLeft":
		_ = s.Do(m.Back) // as with every key, Status reports any error
	case "ArrowRight", "Enter", "Space":
		if item.Reason != "" {
			s.announce("walk.off", "name", item.Label, "reason", item.Reason)
		} else if item.Opens || chord != "ArrowRight" {
			_ = s.Do(item.Line)
		}
	default:
		return false
	}
	s.changed()
	return true
}

// hoverMenu moves the menu's highlight to the entry under the pointer.
func (s *Session) hoverMenu(hit *draw.Hit) {
	m := s.menuStatus()
	if m == nil || hit == nil || hit.Layer != draw.Over {
		return
	}
	i := slices.IndexFunc(m.Items, func(item MenuItem) bool {
		return item.Line == hit.Line && item.Label == hit.Say
	})
	if i >= 0 && i != s.menu.item {
		s.menu.item, s.output.built = i, false
	}
}

// selectedPage is the first page of the selected object's menu, or else of the index.
func (s *Session) selectedPage() menuPage {
	if s.selection().Kind == view.SelectNothing {
		return menuPage{object: indexMenu}
	}
	return menuPage{object: s.selectedName}
}
