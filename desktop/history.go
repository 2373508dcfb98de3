package desktop

import (
	"regexp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/book/link"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
)

// history is the editor beside a history's picture. Its lines need not be those of the picture:
// they may be changed, refused or stopped. Whatever the reader has put into them is also one of the
// drafts in the settings, so another text can replace them without loss.
type history struct {
	lines    lines
	scroller scroll.Area
	focused  bool
	// yields says that the panel closes if the window has no room for the picture beside it.
	yields bool
	// draft is the one that the lines are, which a further change replaces. It may be "".
	draft string
	// pictured is the text in the picture when the lines last followed it, or "" for a lesson.
	pictured string
	// opened is the text to which presses and the clock had added by then.
	opened string
	// hasPresses says that they have added something which no draft need have yet.
	hasPresses bool
	// refused is the text that has the errors. isStopped says that its run was not waited for.
	refused   string
	errors    []lessonfile.Note
	isStopped bool
	marked    int // the line of the step that was last scrolled into view

	ahead *playingAhead
	// isRequired is set while flags are applied. They need the history at once, or its error.
	isRequired bool
}

func newHistory() (h history) {
	h.lines.hasLines = true
	h.lines.open("")
	return h
}

const maxDrafts = 10

// showsHistory reports whether a history is on screen.
func (a *App) showsHistory() bool {
	return a.screen == lessonScreen && a.session.Status().History != nil
}

func (a *App) linesFocused() bool {
	return a.dialog == nil && a.panelVisible() && a.panel.tab == historyTab && a.history.focused
}

// followHistory gives the editor the lines of a history that has come into the picture, and opens
// its panel if that hides nothing.
func (a *App) followHistory() {
	h, shown := &a.history, a.session.Status().History
	isOther := shown == nil || titleOf(shown.Text) != titleOf(h.pictured) ||
		shown.Opened != h.opened && h.draft == ""
	if isOther {
		a.keepPresses()
	}
	switch {
	case shown == nil:
		h.pictured = ""
		if a.panel.tab == historyTab {
			a.panel.tab = ""
		}
		return
	case shown.Text == h.pictured:
	case h.pictured != "" && !isOther:
		a.followPresses(shown)
	default:
		if h.pictured == "" && !a.presenting {
			a.panel = panel{tab: historyTab}
			h.focused = false
			h.yields = true
		}
		a.setLines(shown.Text)
	}
	h.pictured, h.opened = shown.Text, shown.Opened
	a.noteEdits()
	status := a.session.Status()
	h.hasPresses = status.CanUndo || h.hasPresses && status.Turn != nil
}

// noteEdits tells the session how the lines stand to its picture.
func (a *App) noteEdits() {
	h := &a.history
	var errors []lessonfile.Note
	if h.refused == h.lines.String() {
		errors = h.errors
	}
	a.session.NoteEdits(h.isEdited(), errors)
}

// refusesToShare plays the reader's edits. If the picture still has other lines, it says why.
func (a *App) refusesToShare() bool {
	if !a.showsHistory() {
		return false
	}
	a.runEdits()
	a.noteEdits()
	reason := a.session.Unplayed()
	if reason != "" {
		a.notify(markup.Plain(reason))
	}
	return reason != ""
}

// titleOf is the first line of a history, without the mark of a comment.
func titleOf(text string) string {
	title, _, _ := strings.Cut(strings.TrimLeft(text, "#\n "), "\n")
	return title
}

// isEdited reports whether the lines differ from those in the picture.
func (h *history) isEdited() bool { return trimmed(h.lines.String()) != trimmed(h.pictured) }

// trimmed is a text without the spaces and the empty lines that the simulator drops.
func trimmed(text string) string {
	return strings.Trim(spacesAtEnd.ReplaceAllString(text, ""), "\n")
}

var spacesAtEnd = regexp.MustCompile(`(?m)[ \t]+$`)

// goesOnFrom reports whether a text has all lines of an earlier one, but for its running clock.
func goesOnFrom(text, earlier string) bool {
	return strings.HasPrefix(text, lastClock.ReplaceAllString(earlier, ""))
}

var lastClock = regexp.MustCompile(`\nclock \S+$`)

// followPresses writes what a press, the clock or Undo has done into the lines and their draft. It
// leaves the lines alone while the reader is changing them.
func (a *App) followPresses(shown *lessonfile.Editor) {
	h := &a.history
	if h.isEdited() && shown.Opened == h.opened {
		return
	}
	isLonger := strings.Count(shown.Text, "\n") > strings.Count(h.pictured, "\n")
	h.lines.open(shown.Text)
	h.errors, h.isStopped, a.dirty = nil, false, true
	if !goesOnFrom(shown.Text, h.pictured) {
		h.draft = "" // it keeps the lines that Undo or a rewind has dropped
	} else if h.draft != "" {
		a.keepDraft()
	}
	if isLonger {
		h.lines.selectLine(strings.Count(shown.Text, "\n") + 1)
		h.lines.anchor, h.lines.reveal = h.lines.caret, true
	}
}

// keepPresses saves what presses have written, before other lines take its place.
func (a *App) keepPresses() {
	if a.history.hasPresses {
		a.history.hasPresses = false
		a.keepDraft()
	}
}

// setLines puts a text into the editor.
func (a *App) setLines(text string) {
	h := &a.history
	h.errors, h.isStopped, a.dirty = nil, false, true
	if text != h.lines.String() {
		h.lines.open(text)
		h.draft, h.marked, h.scroller.Offset = "", 0, 0
	}
}

// keepDraft saves the lines as the latest draft.
func (a *App) keepDraft() {
	h, text := &a.history, lesson.WithoutSecrets(a.history.lines.String())
	drafts := slices.DeleteFunc(slices.Clone(a.settings.Drafts),
		func(draft string) bool { return draft == h.draft || draft == text })
	h.draft = ""
	if strings.TrimSpace(text) != "" && len(h.lines.text) <= h.lines.maxLength() {
		h.draft = text
		drafts = append(drafts, text)
	}
	a.settings.Drafts = keepLast(drafts, maxDrafts)
}

func (a *App) linesChanged() {
	a.history.lines.record()
	a.keepDraft()
}

// openSandbox opens its start. The drafts are in the list of examples.
func (a *App) openSandbox() {
	if a.needHistory() {
		a.openExample(a.session.Status().History.Examples[0].Text)
		a.panel = panel{tab: historyTab}
	}
}

// needHistory shows the history that was open last, or else the first example, and reports whether
// it could. The lines stay as they are.
func (a *App) needHistory() bool {
	if a.session.Status().History == nil {
		a.reportOpenError(a.session.OpenLink(link.To(lesson.LinesID).String()))
	}
	shown := a.session.Status().History
	if shown != nil {
		a.history.pictured, a.history.opened = shown.Text, shown.Opened
		a.show(lessonScreen)
	}
	return shown != nil
}

// editLines opens the panel of the lines, and gives them the keyboard.
func (a *App) editLines() {
	a.panel, a.dirty = panel{tab: historyTab}, true
	a.history.yields = false
	a.focusLines()
}

// focusLines stops the clock, which would write into the lines too.
func (a *App) focusLines() {
	a.history.focused, a.console.focused, a.focus.at = true, false, 0
	a.do("pause")
	a.followHistory()
}

// runEdits plays the lines if the reader has changed them since they were last played or refused.
func (a *App) runEdits() {
	h, text := &a.history, a.history.lines.String()
	isRefused := h.errors != nil && h.refused == text
	if a.showsHistory() && h.isEdited() && !isRefused && strings.TrimSpace(text) != "" {
		caret, yields := h.lines.caret, h.yields
		a.runLines()
		h.lines.caret, h.yields = min(caret, len(h.lines.text)), yields
		h.lines.anchor = h.lines.caret
	}
}

// openDraft runs a text that is the reader's own.
func (a *App) openDraft(text string) {
	a.keepPresses()
	a.setLines(text)
	a.keepDraft()
	a.history.focused = false // the keys now turn the steps
	a.runLines()
}

func (a *App) openExample(text string) {
	a.keepPresses()
	a.history.focused = false
	a.setLines(text)
	a.runLines()
}

// runLines plays the editor's text, which no longer follows a file.
func (a *App) runLines() {
	delete(a.ownLessons, lesson.LinesID)
	a.runHistory(app.Source{Name: "history", Text: a.history.lines.String()})
}

// openHistoryFile watches a file even if it is refused, so that saving a correction runs it.
func (a *App) openHistoryFile(file *lessonFile) {
	a.ownLessons[lesson.LinesID] = file
	a.setLines(lesson.Normalize([]byte(file.source.Text)))
	a.history.focused = false
	a.runHistory(file.source)
}

// runHistory plays the text of the lines. If it is refused, it stays in them with its errors.
func (a *App) runHistory(src app.Source) {
	h := &a.history
	h.errors, h.isStopped = nil, false
	a.reportOpenError(a.playAhead(src, func() error {
		if !lessonfile.HasOnlyCommands([]byte(src.Text)) {
			a.refuseLines([]lessonfile.Note{{Line: 1,
				Text: a.say("desktop.history-is-lesson", "extension", ".lesson")}})
		} else if err := a.session.OpenLesson(src); err != nil {
			a.refuseLines(a.session.LineErrors(err))
		} else {
			a.showPlayed()
		}
		return nil
	}))
}

// showPlayed follows a run of the lines. The simulator may have cleaned them of a post's marks.
func (a *App) showPlayed() {
	h, text := &a.history, a.session.Status().History.Text
	if h.pictured == "" && !a.presenting {
		a.panel = panel{tab: historyTab}
	}
	h.pictured, h.opened, h.yields = text, a.session.Status().History.Opened, true
	if h.isEdited() {
		caret := h.lines.caret
		h.lines.set(text)
		h.lines.caret = min(caret, h.lines.caret)
		h.lines.anchor = h.lines.caret
		h.lines.record()
		if h.draft != "" {
			a.keepDraft()
		}
	}
	a.show(lessonScreen)
}

func (a *App) refuseLines(errors []lessonfile.Note) {
	h := &a.history
	if a.needHistory() {
		h.refused, h.errors = h.lines.String(), errors
		h.lines.selectLine(errors[0].Line)
		h.lines.anchor, h.lines.reveal = h.lines.caret, true
		a.editLines()
	}
}

// takeOffers replaces lines with what their notes offer, and runs the result. The notes ascend.
func (a *App) takeOffers(notes ...lessonfile.Note) {
	l := &a.history.lines
	for _, note := range slices.Backward(notes) {
		l.selectLine(note.Line)
		first := l.anchor
		l.selectLine(note.Line + note.More)
		l.anchor = first
		if !l.insert(note.Offer) {
			a.notify(a.say("desktop.too-long", "n", l.maxLength()))
			a.linesChanged()
			return
		}
	}
	a.linesChanged()
	a.runLines()
}

// historyKey reports whether a history's editor has used a key.
func (a *App) historyKey(chord string) bool {
	h := &a.history
	if a.dialog != nil || !a.showsHistory() {
		return false
	}
	switch focused := a.linesFocused(); {
	case chord == "Control+Enter", chord == "Control+NumpadEnter":
		a.runLines()
	case chord == "Control+KeyE" && focused:
		a.panel.tab = ""
	case chord == "Control+KeyE":
		a.editLines()
	case !focused:
		return false
	case chord == "Escape":
		a.runEdits()
		h.focused = false
	case tabSteps[chord] != 0:
		h.focused = false
		a.focus.at = 1 + slices.IndexFunc(a.focus.targets,
			func(t target) bool { return t.Line == idPrefix+linesControl })
		a.focus.move(tabSteps[chord])
	case a.fieldKey(&h.lines.field, chord):
		h.lines.reveal = true
	default:
		before := h.lines.String()
		if !h.lines.editLines(chord) {
			a.shortcut(chord)
		} else {
			h.lines.reveal = true
			if h.lines.String() != before {
				a.linesChanged()
			}
		}
		if chord == "Enter" {
			a.runEdits()
		}
	}
	return true
}

// escapeHistory closes what is open in the sandbox's picture, or else goes to the screen before.
func (a *App) escapeHistory() {
	if !a.session.Key("Escape") {
		a.leaveHistory()
	}
	a.replaceSessionPanel()
}

func (a *App) leaveHistory() {
	switch {
	case a.presenting || a.system.Fullscreen():
		a.present(false)
	case a.canGoBack():
		a.goBack()
	default:
		a.showStart()
	}
}

// historyAction is what the window does in place of a command of a history's picture, or nil.
func (a *App) historyAction(command string) func() {
	if !a.showsHistory() {
		return nil
	}
	if src := a.session.HistoryOpenedBy(command); src.Text != "" {
		return func() {
			a.reportOpenError(a.playAhead(src, func() error { return a.session.Do(command) }))
		}
	}
	return nil
}

// pressedHistoryAction is the historyAction of the button on which the pointer ends a press.
func (a *App) pressedHistoryAction(at draw.Pt, kind app.PointerKind) func() {
	if a.inner == nil {
		return nil
	}
	var command string
	if hit := a.inner.HitAt(draw.P(at.X-a.layout.content.X, at.Y-a.layout.content.Y)); hit != nil {
		command = hit.Line
	}
	if kind == app.PointerDown {
		a.pointer.pressedCommand = command
	}
	if kind != app.PointerUp || command != a.pointer.pressedCommand {
		return nil
	}
	return a.historyAction(command)
}
