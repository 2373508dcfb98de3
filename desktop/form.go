package desktop

import (
	"slices"
	"strings"

	"highwater/viz/form"
	"highwater/viz/parts/scroll"
)

// sheet is a form on display: the box's, or the session's.
type sheet struct {
	// id tells one form from the next, which starts with a fresh formState.
	id       string
	fields   []form.Field
	question *form.Question
	// answer takes the place of the picture. It may be nil.
	answer *form.Answer
	// set returns why a value was refused, or "".
	set func(item form.Field, text string) (problem string)
	// paste takes configs. It may be nil.
	paste func(text string)
	close action
	// ways are the places of the box that stand above the headline.
	ways []form.Part
	// above and below draw what stands around the fields, middle what follows the answer's
	// headline, and under what follows its parts. Each may be nil.
	above, below, middle, under func(*column)
	// isSingle gives the answer the whole width, and folds the fields under it.
	isSingle bool
}

// formStop is a field or a button that Tab reaches.
type formStop struct {
	id    string
	item  *form.Field // nil for a button
	press func()      // nil for a field that takes text
}

// formState is where the reader is in the sheet on display.
type formState struct {
	id    string
	stops []formStop // of the last frame
	at    formStop   // has the keyboard
	input field      // the text of that stop
	// reveal scrolls to that stop in the next frame.
	reveal bool
	// problem is about the field with the name blamed, or else about the whole sheet.
	problem, blamed             string
	note                        string // about the last paste
	unfolded                    bool   // a card's remedy, or all symptoms under a list
	procedure                   string // the open one, and the part that names it
	advanced, details, settings bool
	fields, answer              scroll.Area
}

func (f *formState) typing() bool { return f.at.item != nil && f.at.press == nil }

// focusOn gives the keyboard to a stop, and selects its text.
func (f *formState) focusOn(stop formStop) {
	f.at = stop
	if f.typing() {
		f.input.set(stop.item.Value)
		f.input.anchor = 0
	}
}

// sheet returns the form on display, or nil.
func (a *App) sheet() (s *sheet) {
	switch a.screen {
	case answerScreen:
		s = a.boxSheet()
	case lessonScreen:
		s = a.sessionSheet()
	}
	if s == nil {
		a.form, a.ownValue = formState{}, false
	} else if s.id != a.form.id {
		a.form = formState{id: s.id}
	}
	return s
}

// formActive reports whether a form has the keyboard, and not a dialog, a menu or the console.
func (a *App) formActive() bool {
	inMenu := a.screen == lessonScreen && a.session.Status().Menu != nil
	return a.sheet() != nil && a.dialog == nil && !a.consoleFocused() && !inMenu
}

// setField reports whether the value was taken.
func (a *App) setField(item form.Field, text string) bool {
	s := a.sheet()
	if s == nil { // it closed while a list of choices was open
		return false
	}
	problem := s.set(item, text)
	a.form.problem, a.form.blamed, a.form.note, a.dirty = problem, item.Name, "", true
	return problem == ""
}

// commitField applies what was typed, and reports whether the field can be left.
func (a *App) commitField() bool {
	f := &a.form
	if !f.typing() || f.input.String() == f.at.item.Value {
		return true
	}
	if !a.setField(*f.at.item, f.input.String()) {
		f.reveal = true
		return false
	}
	f.focusOn(f.at) // the next frame brings the value as it was read
	return true
}

var choiceSteps = map[string]int{"ArrowRight": 1, "ArrowLeft": -1}

// formKey reports whether the form on display has used a key.
func (a *App) formKey(chord string) bool {
	if !a.formActive() {
		return false
	}
	f, s := &a.form, a.sheet()
	switch item := f.at.item; {
	case chord == "Escape" && f.typing() && f.input.String() != item.Value:
		f.focusOn(f.at)
		f.problem = ""
	case chord == "Escape":
		s.close.run()
	case chord == "Alt+ArrowLeft" && a.canGoBack() && !f.typing():
		a.goBack()
	case tabSteps[chord] != 0:
		a.moveInForm(tabSteps[chord])
	case f.typing() && chord == "Enter":
		a.commitField()
	case f.at.press != nil && (chord == "Enter" || chord == "Space"):
		f.at.press()
	case item != nil && item.Choices != nil && choiceSteps[chord] != 0:
		count := len(item.Choices)
		next := slices.Index(item.Choices, item.Value) + choiceSteps[chord]
		a.setField(*item, item.Choices[(next+count)%count])
	case f.typing() && a.fieldKey(&f.input, chord), a.shortcut(chord):
	case a.screen == answerScreen && chord == "Control+KeyC":
		a.copyAnswerLink()
	case s.answer == nil && f.at.id == "":
		return false // the picture beside it keeps its keys
	default:
		area := &f.fields
		if s.answer != nil {
			area = &f.answer
		}
		scrollByKey(area, chord)
	}
	return true
}

// moveInForm goes to the next stop, or with step -1 to the one before. It wraps around.
func (a *App) moveInForm(step int) {
	if !a.commitField() {
		return
	}
	if shown := &a.frames[a.front]; shown.W > 0 {
		a.build(shown.W, shown.H) // the value may have changed the stops
	}
	f := &a.form
	at := slices.IndexFunc(f.stops, func(s formStop) bool { return s.id == f.at.id })
	if at < 0 && step < 0 {
		at = 0
	}
	if count := len(f.stops); count > 0 {
		f.focusOn(f.stops[(at+step+count)%count])
	}
	f.reveal, a.dirty = true, true
}

// pointInForm applies what was typed when the pointer presses another control.
func (a *App) pointInForm(id string) {
	if strings.HasPrefix(id, idPrefix+"form/") {
		a.console.focused = false
	}
	if a.formActive() && !strings.HasPrefix(id, idPrefix+"field/") && a.commitField() {
		a.form.at = formStop{}
	}
}
