package desktop

import (
	"cmp"
	"slices"
	"strings"

	"highwater/desktop/figure"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// pageHand is what the pointer and the keyboard can reach on a page, as of the last frame.
type pageHand struct {
	stops []pageStop // in the order of Tab, in view or not
	// focus has no id unless the keyboard is on a control. That may have gone from its index.
	focus pageStop
	index int
	// operated is the id of the control that got the last input, or that opened the dialog.
	operated string

	ties    []tiePlace
	pointed tie
	// carried is the object that is being dragged to a move's target.
	carried carried

	tip    string // the definition of the word under the pointer or the focus
	tipFor draw.Box
}

// pageStop is a control of a page.
type pageStop struct {
	id, label string
	box       draw.Box
	press     func()
	// enter and nudge may be nil. They follow the arrival of the pointer or the focus, and ← and →.
	enter func()
	nudge func(by int)
	// drag, if set, replaces press for the pointer.
	drag func(at draw.Pt, first bool)
	tie  tie
	// movesOf is the id of the figure whose move it makes, if it does, and waits is set in a scene.
	movesOf string
	waits   bool
	aside   bool // it does not scroll with the text
}

// tie is an object of a figure, which terms point at.
type tie struct {
	figure int
	object string
}

type tiePlace struct {
	tie
	box draw.Box
}

// lit is the tie under the pointer, or else that of the focus.
func (h *pageHand) lit() tie { return cmp.Or(h.pointed, h.focus.tie) }

// pointAt lights the smallest term or object at a point, and reports whether that is a change.
func (h *pageHand) pointAt(at draw.Pt) bool {
	var found tiePlace
	for _, t := range h.ties {
		if t.box.Has(at) && (found.box.Empty() || t.box.W*t.box.H < found.box.W*found.box.H) {
			found = t
		}
	}
	changed := h.pointed != found.tie
	h.pointed = found.tie
	return changed
}

// begin forgets the last frame.
func (p *page) begin() {
	p.hand.stops, p.hand.ties, p.hand.tip = p.hand.stops[:0], p.hand.ties[:0], ""
	p.selection.paragraphs = p.selection.paragraphs[:0]
	for i := range p.cues {
		p.cues[i].still.wanted = figure.Look{}
	}
	for i := range p.figures {
		f := &p.figures[i]
		f.share, f.reached, f.question = 0, nil, draw.Box{}
		f.pin.isBeside, f.hasStillInView = false, false
	}
}

// offerToKeyboard puts a control in the order of Tab. A link that takes two lines is offered twice,
// and is one stop.
func (c pageColumn) offerToKeyboard(stop pageStop) {
	hand := &c.page.hand
	if n := len(hand.stops); n == 0 || hand.stops[n-1].id != stop.id {
		hand.stops = append(hand.stops, stop)
	}
	if c.visible(stop.box) && hand.focus.id == stop.id && c.dialog == nil {
		ringed := stop.box
		if stop.drag != nil {
			ringed = ringed.Pad(0, max(ringed.H-sliderRing, 0)/2)
		}
		c.ring(ringed)
	}
}

// offerButtons draws a row of buttons that Tab reaches.
func (c pageColumn) offerButtons(actions ...action) {
	for i, b := range c.buttons(actions...) {
		label := actions[i].label
		c.offerToKeyboard(pageStop{id: "button/" + label, label: label, box: b,
			press: actions[i].run})
	}
}

// offer gives a control to the pointer and the keyboard, and reports whether the pointer is on it.
func (c pageColumn) offer(stop pageStop) (hovered bool) {
	c.offerToKeyboard(stop)
	if !c.visible(stop.box) {
		return false
	}
	pointer := control{click: stop.press, enter: stop.enter, cursor: "pointer"}
	if stop.drag != nil {
		pointer = control{drag: stop.drag, cursor: "grab"}
	}
	return c.register(stop.box, "page/"+stop.id, stop.label, pointer)
}

// follow finds the focus in a new frame. That of a move which has gone passes to the one in its
// place, or to a scene's next. Otherwise it waits for its control to return.
func (h *pageHand) follow() {
	old := h.focus
	for _, isHeir := range []func(pageStop) bool{
		func(s pageStop) bool { return s.id == old.id },
		func(s pageStop) bool { return s.movesOf == old.movesOf && old.box.Has(s.box.Mid()) },
		func(s pageStop) bool { return s.movesOf == old.movesOf && s.waits },
	} {
		if i := slices.IndexFunc(h.stops, isHeir); i >= 0 {
			h.focus, h.index = h.stops[i], i
			return
		}
		if old.movesOf == "" {
			return
		}
	}
}

// current is the focused control, if the last frame has it.
func (h *pageHand) current() (stop pageStop, present bool) {
	if h.focus.id == "" || h.index >= len(h.stops) || h.stops[h.index].id != h.focus.id {
		return stop, false
	}
	return h.stops[h.index], true
}

// tab goes to the next control, or with -1 to the one before. A focus that the reader has scrolled
// away from starts again from the top of the view.
func (h *pageHand) tab(step int, view draw.Box) {
	count := len(h.stops)
	_, present := h.current()
	switch inView := h.focus.aside || !h.focus.box.Meet(view).Empty(); {
	case count == 0:
		return
	case h.focus.id == "" || !inView:
		h.index = max(slices.IndexFunc(h.stops,
			func(s pageStop) bool { return !s.aside && s.box.Bottom() > view.Y }), 0)
		h.index += min(step, 0)
	case present || step < 0:
		h.index += step
	}
	h.index = (h.index + count) % count
	h.operated = h.stops[h.index].id
	h.focus = h.stops[h.index]
	if h.focus.enter != nil {
		h.focus.enter()
	}
}

// pointInPage follows the pointer. A press gives the focus to a slider, and takes it from anything
// else.
func (a *App) pointInPage(at draw.Pt, id string, pressed bool) {
	p := a.shownPage()
	if p == nil || a.dialog != nil {
		return
	}
	p.hand.operated = cmp.Or(a.pointer.pressed, id)
	a.dirty = p.hand.pointAt(at) || a.dirty
	if !pressed {
		return
	}
	p.hand.focus = pageStop{}
	p.selection.finding = p.selection.finding && strings.HasPrefix(id, idPrefix+"field/")
	for i, stop := range p.hand.stops {
		if stop.nudge != nil && idPrefix+"page/"+stop.id == id && a.screen == pageScreen {
			p.hand.focus, p.hand.index = stop, i
		}
	}
}

var nudgeKeys = map[string]int{"ArrowLeft": -1, "ArrowRight": 1}

// pageKey operates the open page, and reports whether it has used the key.
func (a *App) pageKey(chord string) bool {
	if a.screen != pageScreen || a.dialog != nil {
		return false
	}
	p := a.book.page
	stop, focused := p.hand.current()
	switch {
	case !a.isTalking() && a.selectionKey(p, chord):
	case a.focusedField() != nil && !strings.HasPrefix(chord, "Page"):
		return false
	case tabSteps[chord] != 0:
		a.tabInPage(p, tabSteps[chord])
	case chord == "Escape" && p.hand.focus.id != "":
		p.hand.focus = pageStop{}
	case focused && stop.nudge != nil && nudgeKeys[chord] != 0:
		stop.nudge(nudgeKeys[chord])
	case p.hand.focus.id != "" && (chord == "Enter" || chord == "Space"):
		if focused && stop.press != nil {
			stop.press()
		}
	case a.isTalking():
		return a.talkKey(chord)
	default:
		return scrollByKey(&p.scroller, chord)
	}
	return true
}

func (a *App) tabInPage(p *page, step int) {
	if a.isTalking() {
		p.hand.tab(step, a.layout.window)
		return
	}
	p.hand.tab(step, p.scroller.Box)
	switch stop := p.hand.focus; {
	case stop.id == "":
	case stop.aside:
		p.contents.Reveal(stop.box)
	case strings.HasPrefix(stop.id, figurePrefix):
		p.revealControl(stop)
	default:
		p.scroller.Reveal(stop.box)
	}
}

// RepeatsPaging reports whether a held PgUp or PgDn goes on. In a talk, it turns one slide.
func (a *App) RepeatsPaging() bool { return a.screen == pageScreen && !a.isTalking() }

// pageShare is how far PgDn scrolls, in heights of the view.
const pageShare = 0.9

// scrollByKey scrolls as a key asks, and reports whether it does.
func scrollByKey(area *scroll.Area, chord string) bool {
	screen := area.Box.H * pageShare
	distance := map[string]float32{"PageDown": screen, "Space": screen, "PageUp": -screen,
		"Shift+Space": -screen, "Home": -scrollEnd, "End": scrollEnd}[chord] + scrollKeys[chord]
	area.By(distance)
	return distance != 0
}

// finishPage draws what lies over a page, once its controls are known.
func (a *App) finishPage(p *page) {
	before := p.hand.focus.id
	p.hand.follow()
	if p.hand.focus.id != before {
		a.dirty = true
	}
	if p.hand.tip != "" {
		a.kit.At(draw.Over, func() { a.drawDefinition(p.hand.tip, p.hand.tipFor) })
	}
}

// drawDefinition stands above its word where there is room, so that it covers what has been read.
func (a *App) drawDefinition(text string, word draw.Box) {
	const widthMost, margin, radius = 380, 12, 10
	t, window := a.kit.T, a.layout.content.Inset(margin)
	words, leading := t.Words(lineSize).In(t.Paper), theme.Leading(lineSize)
	width := min(widthMost, window.W-2*margin)
	b := draw.B(0, 0, width+2*margin, draw.RichHeight(text, words, width, leading)+2*margin)
	b.X = min(max(word.Mid().X-b.W/2, window.X), window.Right()-b.W)
	b.Y = word.Y - margin/2 - b.H
	if b.Y < window.Y {
		b.Y = word.Bottom() + margin/2
	}
	a.kit.Rect(b, draw.Fill(t.Ink).Round(radius))
	a.kit.Rich(b.Inset(margin), text, words, leading, draw.RGBA{})
}
