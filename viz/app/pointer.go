package app

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/sim/line"
	"highwater/viz/draw"
)

// PointerKind is what a pointer did.
type PointerKind uint8

// The kinds of pointer events; a click acts on release over the thing that was pressed.
const (
	PointerMove PointerKind = iota
	PointerDown
	PointerUp
	PointerLeave
	PointerCancel
)

// pointer is where the pointer is and what it holds.
type pointer struct {
	at      draw.Pt
	in      bool
	down    bool
	pressed draw.Hit // what was under it when it went down
	held    bool     // pressed is valid
	gripped bool     // it went down on what a move drags
	from    draw.Pt  // where it was at the last event
}

// hovered is what the pointer has found in the open lesson's picture.
type hovered struct {
	named []string // the objects that the word under it names
	tip   string
	arrow string // the command of the state machine's arrow under it
}

// Pointer takes a pointer event in frame coordinates, performs the line that the hit under it
// says, and returns that line ("" if there is none).
func (s *Session) Pointer(x, y float32, kind PointerKind) string {
	p := &s.pointer
	p.from, p.at = p.at, draw.P(x, y)
	switch kind {
	case PointerLeave, PointerCancel:
		p.in, p.down, p.held = false, false, false
		s.hover(nil)
		return ""
	case PointerDown:
		p.down, p.gripped = true, s.output.hasGripAt(p.at)
		h := s.under()
		p.held = h != nil
		if h != nil {
			p.pressed = *h
			if h.Drag == draw.DragX || h.Drag == draw.DragY {
				return s.drag(true)
			}
		}
	case PointerUp:
		line := s.release()
		p.down, p.held = false, false
		if s.menuOpen() || p.pressed.Layer == draw.Over && line != "" {
			return line
		}
		tip := s.definitionAt(p.at)
		if h := s.under(); h != nil && h.Line == "" {
			tip = cmp.Or(h.Tip, tip)
		}
		if tip != "" && !p.in { // a tap has no hover
			s.hovered.tip, s.output.built = tip, false
		}
		return line
	default:
		p.in = true
		if p.down && p.held && p.pressed.Drag == draw.DragPan {
			return s.pan()
		}
		if p.down && p.held && (p.pressed.Drag == draw.DragX || p.pressed.Drag == draw.DragY) {
			return s.drag(false)
		}
	}
	s.hover(s.under())
	return ""
}

// under is the topmost hit of the last frame under the pointer.
func (s *Session) under() *draw.Hit {
	if s.output.size.X == 0 {
		return nil
	}
	return s.output.frame().HitAt(s.pointer.at)
}

// drag says the held hit's line with the value under the pointer, or moves the scroll bar.
func (s *Session) drag(pressed bool) string {
	h := &s.pointer.pressed
	if s.Column().Box.Has(h.Box.Mid()) {
		s.Column().Drag(s.pointer.at, pressed)
		return ""
	}
	line := h.Line
	if !strings.HasSuffix(line, "=") {
		line += " "
	}
	line += fmt.Sprintf("%.3f", h.At(s.pointer.at))
	_ = s.Do(line)
	return line
}

// pan says the held hit's line with the distance that the pointer has moved.
func (s *Session) pan() string {
	line := fmt.Sprintf("%s %.1f", s.pointer.pressed.Line, s.pointer.from.X-s.pointer.at.X)
	_ = s.Do(line)
	return line
}

// release clicks what was pressed, if the pointer is still over it.
func (s *Session) release() string {
	p := &s.pointer
	h := s.under()
	if p.held && s.run().Live() && s.Column().Box.Has(p.at) && p.pressed.Box.Has(p.at) {
		h = &p.pressed // the panel may have moved on with the clock
	}
	if h != nil && p.gripped && strings.HasPrefix(h.Line, "move ") {
		p.pressed, p.held = *h, true // a drag ends as a click on its target
	}
	if p.down && (!p.held || p.pressed.Line == "") &&
		(h == nil || h.Line == "" && h.Layer != draw.Over) {
		s.dismiss()
	}
	if p.held && p.pressed.Drag == draw.DragPan {
		s.closeMenu()
	}
	if !p.held || h == nil || h.Line != p.pressed.Line || h.Drag != draw.NoDrag || h.Off ||
		h.Line == "" {
		return ""
	}
	return s.click(h)
}

// Aim returns a click on what is at a point of the last frame. It can be made later, when the
// picture has changed.
func (s *Session) Aim(x, y float32) (click func()) {
	var aimed draw.Hit
	if h := s.output.frame().HitAt(draw.P(x, y)); h != nil && !h.Off {
		aimed = *h
	}
	return func() {
		s.pointer.at, s.pointer.pressed = draw.P(x, y), aimed
		if aimed.Drag == draw.DragX || aimed.Drag == draw.DragY {
			s.drag(true)
		} else if aimed.Drag == draw.NoDrag && aimed.Line != "" {
			s.click(&aimed)
		}
	}
}

func (s *Session) click(h *draw.Hit) string {
	line := h.Line
	if name, ok := strings.CutPrefix(line, "select "); ok {
		s.clickObject(name, h.Box)
		return line
	}
	if h.Layer != draw.Over && isArrow(line) {
		s.pressArrow(line)
		return line
	}
	if h.Layer != draw.Over && s.clickIncident(line) {
		return line
	}
	if h.Layer != draw.Over && strings.HasPrefix(line, "menu ") {
		s.closeMenu() // this button opens a menu of its own
	}
	_ = s.Do(line)
	return line
}

// smallTarget is the height up to which an object's own tooltip wins over a term's definition.
const smallTarget = 48

// hover shows what the thing under the pointer says.
func (s *Session) hover(h *draw.Hit) {
	s.hoverArrow(h)
	tip := ""
	if h != nil && s.pointer.in && !s.pointer.down {
		tip = h.Tip
	}
	if s.pointer.in && !s.pointer.down && (tip == "" || h.Box.H > smallTarget) {
		tip = cmp.Or(s.definitionAt(s.pointer.at), tip)
	}
	if s.hoverMenu(h); s.menuOpen() {
		if tip = ""; h != nil && h.Off {
			tip = h.Tip
		}
	}
	if tip != s.hovered.tip {
		s.hovered.tip = tip
		s.output.built = false
	}
}

// point puts the pointer on a thing of the picture by its name, so that what it says is shown; a
// word that names several makes all of them shine. Nothing takes the pointer away.
func (s *Session) point(thing string) error {
	s.hovered.named = nil
	if thing == "" {
		s.pointer.in = false
		s.hover(nil)
		s.changed()
		return nil
	}
	h := s.hitOf(thing)
	s.hovered.named = s.called(thing)
	if h != nil {
		shown := *h
		shown.Tip = cmp.Or(h.Tip, h.Say)
		s.pointer.at, s.pointer.in, s.pointer.down = h.Box.Mid(), true, false
		s.hover(&shown)
	} else if len(s.hovered.named) == 0 {
		return &line.Error{Key: line.ErrChoice, Got: thing, Want: "b1, t-0/b1/412, m12"}
	}
	s.changed()
	return nil
}

// hitOf finds where the picture shows a thing.
func (s *Session) hitOf(thing string) *draw.Hit {
	hits := s.hits()
	for i := range hits {
		if h := &hits[i]; h.Line == "select "+thing && h.Drag == draw.NoDrag {
			return h
		}
	}
	return nil
}

// Wheel scrolls the column, or scrolls or zooms the stage, and reports whether it used the event.
func (s *Session) Wheel(x, y, dx, dy float32, zoom bool) bool {
	s.pointer.at = draw.P(x, y)
	switch {
	case s.Column().Box.Has(s.pointer.at):
		s.Column().By(dy)
		return true
	case zoom && dy < 0:
		s.zoom("in")
	case zoom && dy > 0:
		s.zoom("out")
	case s.view.Zoom > 1 && dx != 0:
		s.view.Pan = min(max(s.view.Pan+dx, 0), 1e7)
	default:
		return false
	}
	s.changed()
	return true
}

// Cursor names the pointer's shape over the last position: "default", "pointer", "grab".
func (s *Session) Cursor() string {
	h := s.under()
	switch {
	case h == nil || h.Off || h.Line == "":
		return "default"
	case h.Drag != draw.NoDrag:
		return "grab"
	}
	return "pointer"
}
