package desktop

import (
	"errors"
	"strings"

	"highwater/book/lesson"
)

// Copy puts text on the clipboard and reports whether that worked. If not, the text goes to the
// terminal and can still be pasted within the app.
func (a *App) Copy(text string) bool {
	a.copied = text
	if err := a.system.WriteClipboard(text); err != nil {
		a.system.Log(text)
		a.notify(a.clipboardProblem(err) + " " + a.say("desktop.copied-locally"))
		return false
	}
	a.notify(a.say("front.copied"))
	return true
}

func (a *App) clipboardProblem(err error) string {
	if errors.Is(err, ErrNoTool) {
		return a.say("desktop.no-clipboard", "tools", "xclip, xsel, wl-clipboard")
	}
	return a.say("desktop.clipboard-failed", "error", err.Error())
}

// paste types the clipboard into the focused field, or opens it if it is a link.
func (a *App) paste() {
	text, err := a.system.ReadClipboard()
	if err != nil {
		a.notify(a.clipboardProblem(err))
		text = a.copied
		if text == "" || !errors.Is(err, ErrNoTool) {
			return
		}
	}
	if a.dialog != nil && a.dialog.pasteFile != nil {
		a.dialog.pasteFile(text)
		return
	}
	if a.linesFocused() {
		a.Type(lesson.Normalize([]byte(text)))
		return
	}
	if a.dialog == nil && lesson.IsHistory([]byte(text)) {
		a.openDraft(lesson.Normalize([]byte(text)))
		return
	}
	if a.pasteConfigs(text) {
		return
	}
	if len(text) > 4*maxFieldLength {
		a.notify(a.say("desktop.too-long", "n", maxFieldLength))
		return
	}
	f, trimmed := a.focusedField(), strings.TrimSpace(lesson.NormalizePaste([]byte(text)))
	switch {
	case a.dialog != nil && a.dialog.paste != nil:
		a.dialog.paste(trimmed)
	case f == &a.console.input && strings.Contains(trimmed, "\n"):
		a.runScript(trimmed)
	case isLink(trimmed) && (f == nil || f == &a.catalog.query || f == &a.form.input):
		a.reportOpenError(a.openLink(trimmed))
	case f == nil && a.screen == lessonScreen:
		a.notify(a.say("desktop.not-a-link"))
	default:
		a.Type(strings.Trim(text, "\r\n"))
	}
}

// pasteConfigs gives a text to the box or to the open form, and reports whether either took it. A
// link, or a value for the field that has the keyboard, is left to the caller.
func (a *App) pasteConfigs(text string) bool {
	trimmed := strings.TrimSpace(strings.TrimPrefix(text, "\ufeff"))
	isValue := a.form.typing() && !strings.ContainsAny(trimmed, "=:\n")
	switch {
	case a.dialog != nil, trimmed == "", isLink(trimmed) && !strings.Contains(trimmed, "\n"):
		return false
	case a.screen == startScreen:
		a.pasteIntoBox(text)
	case a.formActive() && a.sheet().paste != nil && !isValue:
		a.sheet().paste(text)
	default:
		return false
	}
	return true
}
