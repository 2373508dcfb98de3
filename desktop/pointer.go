package desktop

import (
	"slices"
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
)

type pointer struct {
	hovered, pressed string // control IDs
	inContent        bool   // the content got the last event
	heldByContent    bool   // the button went down there
	pressedCommand   string // of the content's button on which it did
}

// reportCommand is that of "Copy report", which the player leaves to the window.
const reportCommand = "panel report"

// Pointer takes a mouse or touch event. It returns the command that the content ran, if any.
func (a *App) Pointer(x, y float32, kind app.PointerKind) string {
	defer a.guardLesson()
	defer a.guardInput()
	if a.blank || a.layout.zoom == 0 {
		if kind == app.PointerUp {
			a.blank, a.dirty = false, true
		}
		return ""
	}
	p, at, id := &a.pointer, draw.P(x/a.layout.zoom, y/a.layout.zoom), ""
	left := kind == app.PointerLeave || kind == app.PointerCancel
	if hit := a.frames[a.front].HitAt(draw.P(x, y)); hit != nil && !left && !p.heldByContent &&
		strings.HasPrefix(hit.Line, idPrefix) {
		id = hit.Line
	}
	revealed := at.Y < 6 || a.toolbarRevealed && at.Y < toolbarHeight
	a.dirty = a.dirty || id != p.hovered || kind != app.PointerMove || revealed != a.toolbarRevealed
	a.pointInPage(at, id, kind == app.PointerDown)
	if enter := a.controls.byID[id].enter; enter != nil && id != p.hovered && a.Idle() {
		enter()
	}
	p.hovered, a.toolbarRevealed = id, revealed
	if kind == app.PointerDown {
		a.focus.pointAt(at)
		a.pointInForm(id)
	}
	if left {
		a.release(false)
	}
	if id == "" && p.pressed == "" {
		return a.pointAtContent(at, kind)
	}
	if p.inContent {
		a.pointAtContent(at, app.PointerLeave)
	}
	if kind == app.PointerDown {
		p.pressed = id
	}
	held := a.controls.byID[p.pressed]
	if held.drag != nil {
		held.drag(at, kind == app.PointerDown)
		a.dirty = true
	}
	if kind == app.PointerUp {
		if held.click != nil && p.pressed == id {
			held.click()
		}
		a.release(true)
		a.revealMachine()
	}
	return ""
}

// release ends a press. It is not completed if the pointer has left the window.
func (a *App) release(completed bool) {
	if drop := a.controls.byID[a.pointer.pressed].drop; drop != nil {
		drop(completed)
	}
	a.pointer.pressed = ""
}

func (a *App) pointAtContent(at draw.Pt, kind app.PointerKind) string {
	p, content := &a.pointer, a.content()
	p.inContent = kind != app.PointerLeave
	if kind != app.PointerMove {
		p.heldByContent = kind == app.PointerDown
	}
	if content == nil {
		return ""
	}
	if kind == app.PointerDown {
		if a.linesFocused() {
			a.runEdits()
		}
		a.console.focused, a.history.focused = false, false
	}
	if act := a.pressedHistoryAction(at, kind); act != nil {
		content.Pointer(0, 0, app.PointerCancel)
		act()
		return ""
	}
	defer a.replaceSessionPanel()
	command := content.Pointer(at.X-a.layout.content.X, at.Y-a.layout.content.Y, kind)
	if command == reportCommand {
		a.copyReport()
	}
	return command
}

// Wheel scrolls the list under the pointer, or passes the event to the content.
func (a *App) Wheel(x, y, dx, dy float32, zoom bool) bool {
	defer a.guardLesson()
	const listSpeed = 2
	at, area := draw.P(x/a.layout.zoom, y/a.layout.zoom), a.layout.content
	for _, s := range slices.Backward(a.controls.scrollers) {
		if s.Box.Has(at) || a.dialog != nil || a.screen == startScreen {
			if a.screen == pageScreen && a.dialog == nil && !s.Overflows() { // the contents
				s = &a.book.page.scroller
			}
			s.By(dy * listSpeed)
			a.pointer.hovered, a.dirty = "", true
			a.pointInPage(draw.Pt{}, "", false)
			return true
		}
	}
	content := a.content()
	return content != nil && !a.blank && area.Has(at) &&
		content.Wheel(at.X-area.X, at.Y-area.Y, dx, dy, zoom)
}

// Cursor returns the pointer's shape, as CSS names it.
func (a *App) Cursor() string {
	defer a.guardLesson()
	if a.blank {
		return "none"
	}
	if content := a.content(); content != nil && a.pointer.inContent {
		return content.Cursor()
	}
	return a.controls.byID[a.pointer.hovered].cursor
}
