package desktop

import (
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// control is an area that takes the pointer. Without functions, it only shields what lies below.
type control struct {
	click  func()
	drag   func(at draw.Pt, first bool)
	cursor string
	// enter follows the arrival of the pointer, and drop the end of a drag.
	enter func()
	drop  func(completed bool)
}

// controls are those of the last frame.
type controls struct {
	byID      map[string]control
	scrollers []*scroll.Area
	choices   []func() // what the arrow keys step through, in the topmost list
	selected  int      // position in choices, from 1; 0 for none
	reveal    bool     // scroll to the selected choice
}

func (c *controls) reset() { c.byID, c.scrollers, c.choices = map[string]control{}, nil, nil }

// idPrefix tells the desktop's hits from the content's, which hold commands.
const idPrefix = "@"

// register adds a control to the frame and reports whether the pointer is over it.
func (a *App) register(b draw.Box, id, label string, c control) (hovered bool) {
	a.controls.byID[idPrefix+id] = c
	a.kit.Hit(draw.Hit{Box: b, Line: idPrefix + id, Say: label})
	return a.pointer.hovered == idPrefix+id
}

func (a *App) clickable(b draw.Box, id, label string, click func()) (hovered bool) {
	return a.register(b, id, label, control{click: click, cursor: "pointer"})
}

// action is a button or a menu item.
type action struct {
	label, keys string
	run         func()
	icon        ui.Icon // replaces a button's label, or marks a menu item
	on          bool    // highlighted or checked
	off         bool    // cannot be used now
	apart       bool    // starts a group in a menu
}

const buttonHeight = 30

func (a *App) buttonWidth(label string) float32 {
	return a.kit.T.Words(theme.Body).Width(label) + 22
}

func (a *App) button(b draw.Box, id string, act action) {
	t := a.kit.T
	style, words := draw.Fill(t.Card).Edged(t.Line, 1), t.Words(theme.Body).At(draw.Middle)
	if act.off {
		style, words = draw.Edge(t.Line, 1).Dashed(4, 3), words.In(t.Mute)
		a.register(b, id, act.label, control{})
	} else if a.clickable(b, id, act.label, act.run) {
		style = style.Edged(t.Wood, 1.4)
	}
	if act.on {
		style, words = draw.Fill(t.Wood), words.In(t.Pale)
	}
	a.kit.Rect(b, style.Round(8))
	if act.icon != ui.NoIcon {
		a.kit.Icon(act.icon, b.Mid(), 14, words.Colour)
		if a.pointer.hovered == idPrefix+id && a.dialog == nil {
			a.kit.Tip(b.Mid(), act.label, a.layout.window)
		}
		return
	}
	a.kit.TextIn(b.Pad(4, 0), act.label, words)
}

// titleBar draws a heading with a close button.
func (a *App) titleBar(b draw.Box, id, title string, close func()) {
	t := a.kit.T
	button, rest := b.CutRight(b.H, 8)
	a.kit.TextIn(rest, title, t.Words(theme.Lead).Bold())
	if a.clickable(button, id+"/close", a.say("ui.close"), close) {
		a.kit.Rect(button, draw.Edge(t.Wood, 1).Round(8))
	}
	a.kit.Icon(ui.Cross, button.Mid(), 12, t.Mute)
}
