package desktop

import (
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
)

func (a *App) focusedField() *field {
	switch {
	case a.dialog != nil:
		return a.dialog.field
	case a.screen == startScreen:
		return &a.catalog.query
	case a.screen == pageScreen && a.book.page.selection.finding && !a.isTalking():
		return &a.book.page.selection.query
	case a.consoleFocused():
		return &a.console.input
	case a.linesFocused():
		return &a.history.lines.field
	case a.formActive() && a.form.typing():
		return &a.form.input
	}
	return nil
}

func (a *App) consoleFocused() bool {
	hasField := a.panel.tab == consoleTab || a.panel.tab == historyTab
	return a.panelVisible() && hasField && a.console.focused
}

// Type takes the characters that the keyboard layout produced.
func (a *App) Type(text string) {
	defer a.guardLesson()
	a.dirty = true
	switch f := a.focusedField(); {
	case a.blank:
	case f != nil:
		if !f.insert(text) {
			a.notify(a.say("desktop.too-long", "n", f.maxLength()))
		}
		a.fieldChanged()
	case a.screen == filesScreen && a.dialog == nil:
		a.inspector.Type(text)
	}
}

func (a *App) fieldChanged() {
	if a.focusedField() == &a.catalog.query {
		a.search(a.catalog.query.String())
		if a.screen == startScreen {
			a.readQuery()
		}
	} else if a.linesFocused() {
		a.linesChanged()
	} else if a.screen == pageScreen && a.dialog == nil {
		a.book.page.find(a.book.page.selection.anchor)
	} else {
		a.controls.selected = 0
	}
}

var tabSteps = map[string]int{"Tab": 1, "Shift+Tab": -1}

// Key takes a key with its modifiers, such as "Control+Shift+KeyO".
func (a *App) Key(chord string) bool {
	defer a.guardLesson()
	defer a.guardInput()
	if p := a.shownPage(); p != nil && a.dialog == nil {
		p.hand.operated = p.hand.focus.id
	}
	a.dirty = true
	if chord == "NumpadEnter" || chord == "Shift+Enter" {
		chord = "Enter"
	}
	if p := a.pointer; p.inContent && !p.heldByContent { // a resting pointer's tooltip goes
		a.pointAtContent(draw.Pt{}, app.PointerLeave)
	}
	f := a.focusedField()
	switch {
	case chord == "Control+KeyQ":
		a.quit()
	case a.blank:
		a.blank = false
	case chord == "Escape" && a.escapeSteps():
	case a.historyKey(chord), a.formKey(chord), a.focusKey(chord), a.pageKey(chord):
	case chord == "Alt+ArrowLeft" && a.canGoBack():
		a.goBack()
	case chord == "Escape":
		a.escape()
	case a.dialog != nil && a.dialog.key != nil && a.dialog.key(chord):
	case a.dialog == nil && a.screen == startScreen && !a.catalog.searching() &&
		nudgeKeys[chord] != 0:
		a.nudgeHook(nudgeKeys[chord])
	case f != nil && a.fieldKey(f, chord), a.shortcut(chord):
	case a.dialog != nil || a.screen == startScreen:
		a.listKey(chord)
	case f != nil && a.screen == pageScreen:
	case f != nil && !strings.HasPrefix(chord, "Page") && !strings.HasPrefix(chord, "Control"):
		a.consoleKey(chord)
	case a.canPresent() && (chord == "KeyB" || chord == "Period"):
		a.blank = true
	case a.screen == pageScreen:
		return false
	case a.screen == lessonScreen && chord == "Backquote":
		a.togglePanel(consoleTab)
	default:
		defer a.replaceSessionPanel()
		return a.content().Key(chord)
	}
	return true
}

func (a *App) fieldKey(f *field, chord string) bool {
	before := f.String()
	from, to := f.selection()
	if from < to && (chord == "Control+KeyC" || chord == "Control+KeyX") {
		a.Copy(string(f.text[from:to]))
		if chord == "Control+KeyX" {
			f.insert("")
		}
	} else if !f.edit(chord) {
		return false
	}
	if f.String() != before {
		a.fieldChanged()
	}
	return true
}

func (a *App) shortcut(chord string) bool {
	switch chord {
	case "F5", "Shift+F5":
		a.present(true)
	case "F11":
		a.toggleFullscreen()
	case "Control+Equal", "Control+Shift+Equal", "Control+NumpadAdd":
		a.setTextSize(a.settings.TextSize + textSizeStep)
	case "Control+Minus", "Control+NumpadSubtract":
		a.setTextSize(a.settings.TextSize - textSizeStep)
	case "Control+Digit0":
		a.setTextSize(100)
	case "Control+KeyO":
		a.chooseAndOpen(OpenFile)
	case "Control+Shift+KeyO":
		a.chooseAndOpen(OpenFolder)
	case "Control+KeyC":
		if !a.hasLink() {
			return false
		}
		a.copyLink()
	case "Control+KeyL":
		a.showOpenLink()
	case "Control+KeyV", "Control+Shift+KeyV", "Shift+Insert":
		a.paste()
	default:
		return a.screen == lessonScreen && a.lessonShortcut(chord)
	}
	return true
}

func (a *App) lessonShortcut(chord string) bool {
	switch chord {
	case "Control+KeyS":
		a.savePicture("png")
	case "Control+KeyF":
		a.showContents()
	case "Control+Digit1", "Control+Digit2", "Control+Digit3", "Control+Digit4":
		a.togglePanel(tabs[chord[len(chord)-1]-'1'])
	default:
		return false
	}
	return true
}

// listKey moves through the open dialog or the start screen.
func (a *App) listKey(chord string) {
	c, s := &a.controls, &a.catalog.scroller
	if a.dialog != nil {
		s = &a.dialog.scroller
	}
	if len(c.choices) == 0 {
		s.By(scrollKeys[chord])
	}
	switch chord {
	case "ArrowDown", "Tab":
		c.selected, c.reveal = min(c.selected+1, len(c.choices)), true
	case "ArrowUp", "Shift+Tab":
		c.selected, c.reveal = max(c.selected-1, 1), true
	case "PageDown":
		s.By(s.Box.H * 0.9)
	case "PageUp":
		s.By(-s.Box.H * 0.9)
	case "Enter":
		if shown := &a.frames[a.front]; shown.W > 0 {
			a.build(shown.W, shown.H) // the list may have changed since the last frame
			a.dirty = true
		}
		if c.selected > 0 && c.selected <= len(c.choices) {
			c.choices[c.selected-1]()
		} else if a.dialog != nil && a.dialog.submit != nil {
			a.dialog.submit()
		}
	}
}

// escape leaves the innermost thing that is open.
func (a *App) escape() {
	switch {
	case a.dialog != nil:
		a.closeDialog()
	case a.screen == startScreen && len(a.catalog.query.text) > 0:
		a.showStart()
	case a.showsHistory() && a.consoleFocused():
		a.console.focused = false
	case a.showsHistory() && a.layout.content.Empty(): // its panel hides it
		a.panel.tab = ""
	case a.showsHistory() && (!a.panelVisible() || a.panel.tab == historyTab):
		a.escapeHistory()
	case a.content() != nil && a.content().Key("Escape"):
		a.replaceSessionPanel()
	case a.panelVisible():
		a.panel.tab = ""
	case a.presenting || a.system.Fullscreen():
		a.present(false)
	case a.screen == pageScreen && a.book.page.scene == nil:
	case a.canGoBack():
		a.goBack()
	case a.screen == startScreen && a.session.Status().History != nil: // Esc has led here
	case a.screen != lessonScreen && a.started:
		a.show(lessonScreen)
	case a.screen == filesScreen:
		a.showStart()
	}
}
