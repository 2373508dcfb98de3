package desktop

import (
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// The side panels, named by the text keys of their titles.
const (
	consoleTab = "desktop.console"
	stateTab   = "page.state"
	stepsTab   = "page.steps" // it takes the whole window
	notesTab   = "desktop.notes"
	historyTab = "page.history-lines" // only the sandbox has it
)

var tabs = []string{consoleTab, stateTab, stepsTab, notesTab}

type panel struct {
	tab      string // empty while closed
	scroller scroll.Area
	version  int // of the session, when the fields below were read
	step     int
	tables   []app.Table
}

func (a *App) panelVisible() bool {
	return a.screen == lessonScreen && a.panel.tab != ""
}

func (a *App) togglePanel(tab string) {
	if tab == stepsTab {
		a.panel.tab = ""
		a.do("steps")
		return
	}
	if tab == consoleTab && a.showsHistory() { // its field stands under the lines
		a.closeDialog()
		a.console.focused = !a.consoleFocused()
		a.panel, a.history.focused, a.history.yields = panel{tab: historyTab}, false, false
		a.panel.scroller.Offset = scrollEnd
		return
	}
	if a.panel.tab == tab {
		tab = ""
	}
	a.closeDialog()
	a.panel = panel{tab: tab, version: -1, step: -1}
	a.console.focused = tab == consoleTab
	if a.console.focused {
		a.panel.scroller.Offset = scrollEnd
	}
}

// refreshPanel rereads the session after a change; during playback, once per step.
func (a *App) refreshPanel() {
	p, status := &a.panel, a.session.Status()
	if p.version == status.Version || status.Playing && p.step == status.Step {
		return
	}
	p.version, p.step, a.dirty = status.Version, status.Step, true
	switch {
	case p.tab == stateTab:
		p.tables = a.session.Tables()
	case a.consoleFocused() && !status.Playing:
		a.console.completer.typed, a.console.completer.words = "", nil
	}
}

func (a *App) drawPanel(b draw.Box) {
	t := a.kit.T
	a.kit.Rect(b, draw.Fill(t.Paper).Edged(t.Line, 1))
	a.register(b, "panel", "", control{})
	if standsBeside := a.panel.tab == historyTab && !a.layout.content.Empty(); standsBeside {
		_, b = b.CutTop(controlsGap, 0) // the toolbar's button closes it
	} else {
		var title draw.Box
		title, b = b.CutTop(buttonHeight+14, 0)
		a.titleBar(title.Pad(scrollBarWidth, 7), "panel", a.say(a.panel.tab),
			func() { a.panel.tab = "" })
	}
	switch a.panel.tab {
	case consoleTab:
		a.drawConsole(b)
	case historyTab:
		a.drawHistory(b)
	case stateTab:
		a.scroll("panel", &a.panel.scroller, b, (*column).state)
	case notesTab:
		a.scroll("panel", &a.panel.scroller, b, (*column).notes)
	}
}

func (c *column) state() {
	t := c.kit.T
	for _, check := range c.session.Status().Invariants {
		c.rich(check.Text, t.Words(theme.Body).In(t.Gone.Edge))
	}
	if len(c.panel.tables) == 0 {
		c.hint(c.say("stage.empty"))
	}
	for _, table := range c.panel.tables {
		c.heading(table.Title)
		var marks []string
		for _, mark := range table.Watermarks {
			marks = append(marks, mark[0]+" *"+mark[1]+"*")
		}
		if len(marks) > 0 {
			c.hint(strings.Join(marks, " · "))
		}
		c.table(table.Columns, table.Rows)
		if table.More != "" {
			c.hint(table.More)
		}
		var files []app.Row
		for _, f := range table.Files {
			files = append(files,
				app.Row{Cells: []string{f.Name, f.Size, f.Label}, Line: f.Line, On: f.On})
		}
		c.table(nil, files)
	}
}

// table draws rows that select their object when clicked. Cells wrap if the columns do not fit.
func (c *column) table(header []string, rows []app.Row) {
	const padding = 4
	t := c.kit.T
	if len(rows) == 0 {
		return
	}
	if header != nil {
		rows = append([]app.Row{{Cells: header}}, rows...)
	}
	widths := columnWidths(rows, t.Words(theme.Small), c.width, 2*padding+2)
	for i, row := range rows {
		words, lines := t.Words(theme.Small), 1
		if i == 0 && header != nil {
			words = words.In(t.Mute)
		}
		for j, cell := range row.Cells {
			if room := widths[j] - 2*padding; words.Width(cell) > room-1 {
				lines = max(lines, len(wrap(cell, words, room)))
			}
		}
		b := c.row(float32(lines)*theme.Leading(words.Px) + 2*padding)
		if !c.visible(b) {
			continue
		}
		c.kit.Rect(draw.B(b.X, b.Bottom()-1, b.W, 1), draw.Fill(t.Line.Fade(0.6)))
		if row.Line != "" && c.clickable(b, row.Line, "", func() { c.do(row.Line) }) || row.On {
			c.highlight(b)
		}
		for j, text := range row.Cells {
			cell := column{App: c.App, x: b.X + padding, y: b.Y + padding,
				width: widths[j] - 2*padding, view: c.view}
			cell.verbatim(text, words)
			b.X += widths[j]
		}
	}
	c.y += 10
}

// columnWidths fills the total width. If it is too small, the widest columns give way.
func columnWidths(rows []app.Row, w draw.Words, total, padding float32) []float32 {
	var widths []float32
	for _, row := range rows {
		for i, cell := range row.Cells {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], w.Width(cell)+padding)
		}
	}
	spare := float32(-1)
	for limit := total; spare < 0 && limit > 1; limit *= 0.95 {
		spare = total
		for i := range widths {
			widths[i] = min(widths[i], limit)
			spare -= widths[i]
		}
	}
	for i := range widths {
		widths[i] += spare / float32(len(widths))
	}
	return widths
}
