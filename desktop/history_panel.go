package desktop

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
)

// historyControl begins the IDs of the panel's controls, which Tab reaches.
const historyControl, linesControl = "history/", historyControl + "lines"

func (a *App) linesAction() action {
	return action{label: a.say(historyTab), keys: "Ctrl E", on: a.panel.tab == historyTab,
		run: func() {
			if a.panel.tab == historyTab {
				a.panel.tab = ""
			} else {
				a.editLines()
			}
		}}
}

// drawHistory fills the panel of a history's lines.
func (a *App) drawHistory(b draw.Box) {
	h, shown, t := &a.history, a.session.Status().History, a.kit.T
	if shown == nil {
		return
	}
	top := &column{App: a, x: b.X + scrollBarWidth, y: b.Y, width: b.W - 2*scrollBarWidth, view: b}
	b = a.drawLinesField(b)
	isPictured := !h.isEdited()
	top.historyButtons()
	_, b = b.CutTop(top.y-b.Y, 0)
	// The state stands under the lines, so that they do not move when the reader begins to type.
	state, words := a.linesState(isPictured)
	overflowed := h.scroller.Overflows()
	isPinned := state != "" && overflowed
	if isPinned {
		height := float32(len(wrap(state, words, top.width)))*theme.Leading(words.Px) + controlsGap
		var footer draw.Box
		footer, b = b.CutBottom(height, 0)
		top.y = footer.Y + controlsGap/2
		top.verbatim(state, words)
	}
	a.scroll("panel", &h.scroller, b, func(c *column) {
		c.historyLines(shown, isPictured)
		c.y += controlsGap
		if state != "" && !isPinned {
			c.verbatim(state, words)
			c.y += controlsGap
		}
		quiet := t.Words(theme.Body).In(t.Mute)
		if file := a.ownLessons[lesson.LinesID]; file != nil {
			c.verbatim(a.say("desktop.history-file", "name", filepath.Base(file.path)), quiet)
			c.y += controlsGap
		}
		if isPictured {
			c.verbatim(shown.Credit, quiet)
			c.y += controlsGap
		}
	})
	a.dirty = a.dirty || overflowed != h.scroller.Overflows()
}

// linesState says why the picture is not that of the lines. It is empty if it is.
func (a *App) linesState(isPictured bool) (string, draw.Words) {
	h, t := &a.history, a.kit.T
	words := t.Words(theme.Body).Bold()
	switch {
	case h.isStopped:
		return a.say("page.history-stopped"), words
	case h.errors != nil && h.refused == h.lines.String():
		return a.say("page.history-refused"), words.In(t.Gone.Edge)
	case !isPictured:
		return a.say("desktop.history-not-run"), words
	}
	return "", draw.Words{}
}

// drawLinesField puts the command field at the foot of the lines, and returns what is left for
// them. Its answers and its completions take room only while it has the keyboard.
func (a *App) drawLinesField(b draw.Box) draw.Box {
	const consoleShare = 0.55
	if a.console.focused {
		console, rest := b.CutBottom(b.H*consoleShare, 0)
		a.kit.Rect(draw.B(console.X, console.Y, console.W, 1), draw.Fill(a.kit.T.Line))
		a.drawConsole(console)
		return rest
	}
	field, rest := b.CutBottom(promptHeight, 0)
	a.drawField(field.Pad(scrollBarWidth, promptPadding), &a.console.input, a.say("page.line"),
		a.kit.T.Data(theme.Body))
	return rest
}

// sandboxAction is a control of the sandbox. It acts in the picture, so that must be in view.
func (a *App) sandboxAction(control app.Control) action {
	return action{label: font.Plain(control.Label), off: control.Off, run: func() {
		a.runEdits()
		a.history.focused, a.history.yields = false, true
		a.do(control.Line)
		a.replaceSessionPanel()
	}}
}

func (c *column) historyButtons() {
	h, drafts := &c.history, c.settings.Drafts
	var list []action
	if h.isEdited() {
		list = append(list, action{label: c.say("page.run"), run: c.runLines, on: true})
	} else if sandbox := c.session.Status().Sandbox; sandbox != nil { // a bare figure has none
		for _, tool := range sandbox.Tools {
			list = append(list, c.sandboxAction(tool))
		}
	}
	if last := len(drafts) - 1; last >= 0 && h.draft == "" && drafts[last] != h.lines.String() {
		list = append(list, action{label: c.say("desktop.history-to-draft"),
			run: func() { c.openDraft(drafts[last]) }})
	}
	offers := slices.DeleteFunc(slices.Clone(h.errors),
		func(note lessonfile.Note) bool { return note.Offer == "" })
	if len(offers) > 1 && h.refused == h.lines.String() {
		list = append(list,
			action{label: c.say("page.history-offers"), run: func() { c.takeOffers(offers...) }})
	}
	c.buttonsNamed(historyControl, list...)
}

func (a *App) examplesAction() action {
	return action{label: a.say("page.history-examples") + "…", run: a.showExamples}
}

// showExamples also lists the scenarios, and the drafts by their first lines.
func (a *App) showExamples() {
	status := a.session.Status()
	var items []action
	for _, example := range status.History.Examples {
		items = append(items,
			action{label: example.Title, run: func() { a.openExample(example.Text) }})
	}
	for i, scenario := range cmp.Or(status.Sandbox, new(app.Sandbox)).Scenarios {
		open := a.sandboxAction(scenario)
		items = append(items, action{label: open.label, apart: i == 0, run: func() {
			a.keepPresses()
			open.run()
		}})
	}
	for i, draft := range slices.Backward(a.settings.Drafts) {
		items = append(items, action{apart: i == len(a.settings.Drafts)-1,
			label: a.say("desktop.history-draft", "n", i+1, "title", titleOf(draft)),
			on:    draft == a.history.lines.String(), run: func() { a.openDraft(draft) }})
	}
	a.closeDialog()
	a.showMenu(a.say("page.history-examples"), draw.P(a.layout.window.W-1, toolbarHeight), items)
	a.dialog.wide = true
}

// historyLines marks the line of the present step, and puts each note under its line.
func (c *column) historyLines(shown *lessonfile.Editor, isPictured bool) {
	h, t := &c.history, c.kit.T
	notes, noted, ink, current := shown.Notes, shown.Text, t.Ink, 0
	if h.errors != nil {
		notes, noted, ink = h.errors, h.refused, t.Gone.Edge
	} else if isPictured {
		current = shown.Line
	}
	byLine := notesByLine(notes, noted, h.lines.String())
	c.lines(&h.lines, linesLook{id: linesControl, label: c.say("desktop.key-history"),
		focused: c.linesFocused(), focus: c.focusLines,
		tint: func(line int) draw.RGBA {
			switch {
			case h.errors != nil && byLine[line] != nil:
				return t.Gone.Edge.Fade(0.12)
			case slices.ContainsFunc(byLine[line], isSkipped):
				return t.Wait.Edge.Fade(0.15)
			case line == current:
				return t.Wood.Fade(0.12)
			}
			return draw.RGBA{}
		},
		under: func(text *column, line int) {
			if line == current && line != h.marked {
				h.marked = line
				text.target = draw.B(text.x, text.y-1, text.width, 1)
			}
			for i, note := range byLine[line] {
				text.lineNote(fmt.Sprint(line, "/", i), note, ink)
			}
		}})
}

func isSkipped(note lessonfile.Note) bool { return note.IsSkipped }

func (c *column) lineNote(id string, note lessonfile.Note, ink draw.RGBA) {
	const gap, indent, barWidth = 4, 10, 2
	t, text := c.kit.T, *c
	text.x, text.y, text.width = c.x+indent, c.y+gap, c.width-indent
	text.verbatim(note.Text, t.Words(theme.Body).In(ink))
	if note.Output != "" {
		text.verbatim(note.Output, t.Data(theme.Small))
	}
	if note.Offer != "" {
		text.y += gap
		text.verbatim(note.Offer, t.Data(theme.Body).Bold())
		text.buttonsNamed(historyControl+id, action{label: c.say("desktop.history-offer"),
			run: func() { c.takeOffers(note) }})
	}
	b := c.row(text.y+gap-c.y).Pad(0, gap)
	c.kit.Rect(draw.B(b.X, b.Y, barWidth, b.H), draw.Fill(ink.Fade(0.5)))
	if !c.target.Empty() && b.Y-c.target.Bottom() <= 2*gap { // its line is being revealed
		c.target.H = b.Bottom() - c.target.Y
	}
}

// notesByLine finds the lines of a text's notes in an edited version of it. The note of a changed
// line stays while it is being corrected, but loses its offer, which would undo the change.
func notesByLine(notes []lessonfile.Note, noted, edited string) map[int][]lessonfile.Note {
	split := func(text string) []string {
		return strings.Split(strings.TrimRight(text, "\n"), "\n")
	}
	before, after := split(noted), split(edited)
	head, tail, common := 0, 0, min(len(before), len(after))
	for head < common && before[head] == after[head] {
		head++
	}
	for tail < common-head && before[len(before)-1-tail] == after[len(after)-1-tail] {
		tail++
	}
	byLine := map[int][]lessonfile.Note{}
	for _, note := range notes {
		note.Line = min(max(note.Line, 1), len(before))
		switch {
		case note.Line+note.More <= head:
		case note.Line > len(before)-tail:
			note.Line += len(after) - len(before)
		case len(before) != len(after):
			continue
		case note.More > 0, before[note.Line-1] != after[note.Line-1]:
			note.Offer = ""
		}
		byLine[note.Line] = append(byLine[note.Line], note)
	}
	return byLine
}
