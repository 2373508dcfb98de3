package desktop

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// focus is the control of the lesson screen that has the keyboard.
type focus struct {
	// targets are those of the last frame, in the order of Tab: the column's, the picture's, the
	// transport's, those of a history's panel and the toolbar's.
	targets   []target
	at        int      // position in targets, from 1; 0 for none
	byPointer bool     // a drag gave it to a slider
	view      draw.Box // of the column, when the focus was last brought into it
}

// target is a control, with its box in the window.
type target struct {
	draw.Hit
	inColumn bool
}

func (t target) usable() bool { return t.Line != "" && !t.Off }

func (t target) isSlider() bool { return strings.HasPrefix(t.Line, "slide share") }

func (t target) isTimeBar() bool { return strings.HasPrefix(t.Line, "machine share") }

// takesFocus leaves out what has keys of its own: the picture's objects and the timeline. A button
// that cannot be used now keeps the focus that it has.
func (t target) takesFocus() bool {
	switch {
	case t.Layer == draw.Over, strings.HasPrefix(t.Line, "select "),
		strings.HasPrefix(t.Line, "seek"),
		strings.HasPrefix(t.Line, "menu ") && !strings.HasPrefix(t.Line, "menu *"):
		return false
	case t.Drag != draw.NoDrag:
		return t.isSlider() || t.isTimeBar()
	}
	return t.Line != "" || t.Layer == draw.UI
}

// likeness tells how surely a target is one of an earlier frame. A button may change its command,
// its label or its place, but not all three.
func (t target) likeness(old target) (n int) {
	if t.Line == old.Line && t.Line != "" {
		n += 3
	}
	if t.Say == old.Say {
		n += 3
	}
	if t.Box.X == old.Box.X && t.Box.Y == old.Box.Y {
		n++
	}
	if !t.inColumn && t.Box.X == old.Box.X && t.Box.W == old.Box.W { // on a resized stage
		n++
	}
	return n
}

// lessonTargets lists the controls of the frame that is being built.
func (a *App) lessonTargets() (list []target) {
	area, column := a.layout.content, a.session.Column()
	if a.inner != nil {
		for _, hit := range column.Controls {
			list = append(list, target{hit, true})
		}
		for _, hit := range a.inner.Hits {
			t := target{Hit: hit}
			again := func(other target) bool { return t.usable() && other.Line == t.Line }
			if t.takesFocus() && !column.Box.Has(t.Box.Mid()) && !slices.ContainsFunc(list, again) {
				list = append(list, t)
			}
		}
		slices.SortStableFunc(list[len(column.Controls):], inReadingOrder)
	}
	for i := range list {
		list[i].Box = list[i].Box.Shift(area.X, area.Y)
	}
	for _, hit := range a.kit.Hits {
		if strings.HasPrefix(hit.Line, idPrefix+historyControl) {
			list = append(list, target{Hit: hit})
		}
	}
	for _, hit := range slices.Backward(a.kit.Hits) { // the toolbar is drawn from the right
		if strings.HasPrefix(hit.Line, idPrefix+"toolbar/") || hit.Line == idPrefix+"place" {
			hit.Off = a.controls.byID[hit.Line].click == nil
			list = append(list, target{Hit: hit})
		}
	}
	return list
}

func inReadingOrder(a, b target) int {
	if a.Box.Y < b.Box.Mid().Y && b.Box.Y < a.Box.Mid().Y {
		return cmp.Compare(a.Box.X, b.Box.X)
	}
	return cmp.Compare(a.Box.Y, b.Box.Y)
}

// follow finds the focused control in a new frame. If it is gone, Next gets the focus or, at the
// end of the lesson, the first control that does not discard the learner's work.
func (f *focus) follow(targets []target, fork *app.Fork) {
	old, focused := f.current()
	f.targets, f.at = targets, 0
	best := 0
	for i, t := range targets {
		if n := t.likeness(old); focused && n > best {
			f.at, best = i+1, n
		}
	}
	if !focused || f.byPointer {
		return
	}
	if f.at == 0 {
		f.at = slices.IndexFunc(targets, func(t target) bool { return t.Line == "next" }) + 1
	}
	if t, found := f.current(); !found || t.Line == "next" && t.Off {
		f.at = 0
		f.move(1)
		if t, _ := f.current(); fork != nil && t.Line == fork.Back {
			f.move(1)
		}
	}
}

func (f *focus) current() (t target, focused bool) {
	if f.at == 0 {
		return t, false
	}
	return f.targets[f.at-1], true
}

// move goes to the next control that can be used, or with step -1 to the one before.
func (f *focus) move(step int) {
	count, at := len(f.targets), f.at-1
	if f.at == 0 && step < 0 {
		at = 0
	}
	for range count {
		at = (at + step + count) % count
		if f.targets[at].usable() {
			f.at, f.byPointer = at+1, false
			return
		}
	}
}

// pointAt gives the focus to a slider that the pointer presses, and takes it from anything else.
func (f *focus) pointAt(at draw.Pt) {
	f.byPointer = true
	pressed := func(t target) bool { return t.isSlider() && t.Box.Has(at) }
	f.at = slices.IndexFunc(f.targets, pressed) + 1
}

// focusActive reports whether the lesson has the keyboard, and not a dialog, a menu, a form or the
// console.
func (a *App) focusActive() bool {
	if a.screen != lessonScreen {
		return false
	}
	isTakenOver := a.dialog != nil || a.focusedField() != nil
	return !isTakenOver && a.session.Status().Menu == nil && a.sheet() == nil
}

// drawFocus rings the focused control.
func (a *App) drawFocus() {
	if a.screen != lessonScreen {
		a.focus = focus{}
		return
	}
	a.focus.follow(a.lessonTargets(), a.session.Status().Fork)
	t, focused := a.focus.current()
	if !focused || !a.focusActive() {
		return
	}
	view := a.layout.window
	if t.inColumn {
		view = a.session.Column().Box.Shift(a.layout.content.X, a.layout.content.Y)
	}
	if view != a.focus.view { // the window or its text has changed size
		a.focus.view, a.dirty = view, true
		a.revealFocus()
	}
	if t.isSlider() || t.isTimeBar() {
		t.Box = t.Box.Pad(0, (t.Box.H-sliderRing)/2)
	}
	a.kit.Clipped(view, func() { a.ring(t.Box) })
}

// sliderRing is the height inside a slider's ring, which passes between its labels.
const sliderRing = 20

func (a *App) revealFocus() {
	if t, _ := a.focus.current(); t.inColumn {
		a.session.Column().Reveal(t.Box.Shift(-a.layout.content.X, -a.layout.content.Y))
	}
}

// previewFocus rests the pointer on a focused command of a mirror, which then shows what it would
// delete.
func (a *App) previewFocus() {
	t, _ := a.focus.current()
	kind, at := app.PointerLeave, t.Box.Shift(-a.layout.content.X, -a.layout.content.Y).Mid()
	if strings.HasPrefix(t.Line, "do mirror ") {
		kind = app.PointerMove
	}
	a.session.Pointer(at.X, at.Y, kind)
}

const ringWidth = 2.5

// ring shows that a control has the keyboard.
func (a *App) ring(b draw.Box) {
	const apart, radius = 3, 12
	a.kit.Rect(b.Inset(-apart), draw.Edge(a.kit.T.Focus, ringWidth).Round(radius).MayCross())
}

var (
	sliderKeys = map[string]string{"ArrowLeft": "slide less", "ArrowDown": "slide less",
		"ArrowRight": "slide more", "ArrowUp": "slide more"}
	timeBarKeys = map[string]string{"ArrowLeft": "machine back", "ArrowRight": "machine forward",
		"Home": "machine share=0", "End": "machine share=1", "Enter": "toggle", "Space": "toggle"}
	scrollKeys = map[string]float32{"ArrowUp": -60, "ArrowDown": 60} // points
)

// focusKey moves the focus or gives it a key, and reports whether the key was used.
func (a *App) focusKey(chord string) bool {
	t, focused := a.focus.current()
	switch {
	case !a.focusActive():
		return false
	case tabSteps[chord] != 0:
		a.focus.move(tabSteps[chord])
		a.revealFocus()
		a.previewFocus()
	case !focused:
		return false
	case chord == "Escape":
		a.focus.at = 0
		a.previewFocus()
	case t.isTimeBar() && timeBarKeys[chord] != "":
		a.do(timeBarKeys[chord])
	case t.isSlider() && sliderKeys[chord] != "":
		a.do(sliderKeys[chord])
	case t.isSlider() && chord == "Enter":
		a.showOwnValue()
	case scrollKeys[chord] != 0:
		a.session.Column().By(scrollKeys[chord])
	case !t.isSlider() && (chord == "Enter" || chord == "Space"):
		a.pressTarget(t)
	default:
		return false
	}
	return true
}

func (a *App) pressTarget(t target) {
	switch {
	case !t.usable():
	case strings.HasPrefix(t.Line, idPrefix):
		a.controls.byID[t.Line].click()
	case t.Line == reportCommand:
		a.copyReport()
	default:
		a.do(t.Line)
		a.replaceSessionPanel()
	}
}
