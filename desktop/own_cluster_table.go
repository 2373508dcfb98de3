package desktop

import (
	"fmt"
	"strings"

	cluster "highwater/ops/layout"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// drawLayoutTable draws the result of a check. expanded are the rows that list their topics.
func (a *App) drawLayoutTable(c *column, table *cluster.Table, expanded map[int]bool) {
	t := c.kit.T
	small := t.Words(theme.Small).In(t.Mute)
	c.verbatim(table.Verdict, t.Words(theme.Lead).Bold())
	c.buttons(action{label: a.say("page.layout-open"), run: a.linkOpener(table.Link), on: true},
		action{label: a.say("layout.change"), run: a.changeCluster(func() {})})
	if table.Reduced != "" {
		c.verbatim(table.Reduced, small)
	}
	if table.LeftOut != "" {
		c.verbatim(table.LeftOut, small)
	}
	a.drawLayoutRows(c, table, expanded)
}

// drawLayoutRows draws what follows the verdict.
func (a *App) drawLayoutRows(c *column, table *cluster.Table, expanded map[int]bool) {
	t := c.kit.T
	small := t.Words(theme.Small).In(t.Mute)
	if table.Judgement != cluster.Fails {
		a.drawAssumptions(c, table.Assumptions)
	}
	c.verbatim(table.Scope+" "+a.say("page.layout-click"), small)
	nameWidth := c.width * 0.25
	stacked := c.width-nameWidth < float32(100*len(table.Columns)) // one cell below the other
	c.y += 8
	if stacked {
		nameWidth = 0
	} else {
		c.cells(nameWidth, table.Columns, small, func(int, draw.Box) {})
	}
	for i, row := range table.Rows {
		name := *c
		if !stacked {
			name.width = nameWidth - 8
		}
		name.verbatim(row.Title, t.Words(theme.Body).Bold())
		name.verbatim(row.Configs, small)
		if len(row.Topics) > 0 {
			a.clickable(draw.B(c.x, c.y, name.width, name.y-c.y), fmt.Sprint("topics/", i),
				row.Title,
				func() { expanded[i], a.dirty = !expanded[i], true })
		}
		if stacked {
			c.y = name.y
			for n, cell := range row.Cells {
				effects := strings.ReplaceAll(strings.Join(cell.Lines, ", "), ", (", " (")
				cell.Lines = []string{table.Columns[n] + ": " + effects}
				a.drawLayoutCells(c, 0, fmt.Sprint(i, "/", n), []cluster.Cell{cell})
				c.y += 4
			}
		} else {
			a.drawLayoutCells(c, nameWidth, fmt.Sprint(i), row.Cells)
		}
		c.y = max(c.y, name.y) + 6
		if expanded[i] {
			c.verbatim(strings.Join(row.Topics, ", "), t.Words(theme.Small))
			c.y += 6
		}
		c.causes(nameWidth, row.Causes)
	}
	if table.Judgement == cluster.Fails { // then the causes matter more
		a.drawAssumptions(c, table.Assumptions)
	}
	c.heading(a.say("page.layout-notes"))
	for _, note := range table.Notes {
		c.verbatim(note, small)
		c.y += 4
	}
}

// drawAssumptions lists what is not known. A click on a command copies it.
func (a *App) drawAssumptions(c *column, assumptions []cluster.Assumption) {
	if len(assumptions) == 0 {
		return
	}
	t := c.kit.T
	c.y += 8
	c.verbatim(a.say("page.layout-assumptions"), t.Words(theme.Body).Bold())
	for i, assumption := range assumptions {
		c.verbatim(assumption.Text, t.Words(theme.Small))
		if command := assumption.Command; command != "" {
			c.copyable(fmt.Sprint("command/", i), command)
		}
		c.y += 6
	}
}

// causes draws why the cells of a row fail, below them.
func (c *column) causes(indent float32, causes []cluster.Cause) {
	below, words := *c, c.kit.T.Words(theme.Small)
	below.x, below.width = c.x+indent, c.width-indent
	for _, cause := range causes {
		below.verbatim(cause.Why, words)
		below.verbatim(cause.Cure, words.Bold())
		below.y += 8
	}
	c.y = below.y
}

func (a *App) drawLayoutCells(c *column, indent float32, row string, cells []cluster.Cell) {
	t := c.kit.T
	var texts []string
	for _, cell := range cells {
		texts = append(texts, strings.TrimSpace(strings.Join(cell.Lines, "\n")+"\n"+cell.Culprits))
	}
	c.cells(indent, texts, t.Words(theme.Small), func(i int, b draw.Box) {
		colours := map[cluster.Level]theme.Pair{cluster.LevelOK: t.Live,
			cluster.LevelPartial: t.Wait, cluster.LevelStop: t.Gone, cluster.LevelLoss: t.Gone,
			cluster.LevelAssumed: {Fill: t.Card, Edge: t.Line}}[cells[i].Level]
		edge := float32(1)
		if a.clickable(b, fmt.Sprint("cell/", row, "/", i), texts[i],
			a.linkOpener(cells[i].Link)) {
			edge = 2
		}
		c.kit.Rect(b, draw.Fill(colours.Fill).Edged(colours.Edge, edge).Round(6))
	})
}

// cells draws texts side by side, in boxes of equal size.
func (c *column) cells(indent float32, texts []string, w draw.Words, behind func(int, draw.Box)) {
	const gap, padding = 4, 6
	width, lines := (c.width-indent)/float32(len(texts)), 1
	inner := width - gap - 2*padding
	for _, text := range texts {
		lines = max(lines, len(wrap(text, w, inner)))
	}
	row := c.row(float32(lines)*theme.Leading(w.Px) + 2*padding)
	if !c.visible(row) {
		return
	}
	for i, text := range texts {
		b := draw.B(row.X+indent+float32(i)*width, row.Y, width-gap, row.H)
		behind(i, b)
		(&column{App: c.App, x: b.X + padding, y: b.Y + padding, width: inner, view: c.view}).
			verbatim(text, w)
	}
}

func (a *App) linkOpener(link string) func() {
	return func() { a.reportOpenError(a.openLink(link)) }
}
