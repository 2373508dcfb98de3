package fateview

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"highwater/text/markup"
)

func (c Cell) inOneLine() string {
	if c.Note == "" {
		return c.Text
	}
	return c.Text + " (" + c.Note + ")"
}

// Sentences are its Text and its Detail.
func (n Note) Sentences() string { return strings.TrimSpace(n.Text + " " + n.Detail) }

// sentence reads a row aloud.
func (s *Section) sentence(r Row) string {
	parts := []string{r.Cells[0].inOneLine()}
	for i, c := range r.Cells[1:] {
		parts = append(parts, s.Head[i+1].inOneLine()+": "+c.inOneLine())
	}
	return markup.Plain(strings.Join(parts, "; "))
}

// Lines prints it for a terminal. A cell's note stands under its text.
func (t *Table) Lines() []string {
	lines := []string{"== " + t.Title + ". " + t.Moment}
	for _, n := range t.Notes {
		lines = append(lines, "! "+markup.Plain(n.Sentences()))
	}
	for _, s := range t.Sections {
		var grid [][]string
		for _, r := range append([]Row{{Cells: s.Head}}, s.Rows...) {
			var texts, notes []string
			for _, c := range r.Cells {
				texts = append(texts, markup.Plain(c.Text))
				notes = append(notes, "  "+markup.Plain(c.Note))
			}
			grid = append(grid, texts)
			if strings.TrimSpace(strings.Join(notes, "")) != "" {
				grid = append(grid, notes)
			}
		}
		lines = append(append(lines, ""), aligned(grid)...)
	}
	return lines
}

func aligned(grid [][]string) (lines []string) {
	widths := make([]int, len(grid[0]))
	for _, row := range grid {
		for i, text := range row {
			widths[i] = max(widths[i], utf8.RuneCountInString(text))
		}
	}
	for _, row := range grid {
		var line string
		for i, text := range row {
			line += fmt.Sprintf("| %-*s ", widths[i], text)
		}
		lines = append(lines, line+"|")
	}
	return lines
}

// Markdown prints it with the tables of GitHub's dialect.
func (t *Table) Markdown() string {
	blocks := []string{"**" + t.Title + ".** " + t.Moment}
	for _, n := range t.Notes {
		blocks = append(blocks, "> "+markup.Markdown(n.Sentences()))
	}
	// A bar ends a cell even within code.
	bars := strings.NewReplacer(`\|`, `\|`, "|", `\|`)
	row := func(cells []Cell) (line string) {
		for _, c := range cells {
			line += "| " + bars.Replace(markup.Markdown(c.inOneLine())) + " "
		}
		return line + "|"
	}
	for _, s := range t.Sections {
		lines := []string{row(s.Head), strings.Repeat("| --- ", len(s.Head)) + "|"}
		for _, r := range s.Rows {
			lines = append(lines, row(r.Cells))
		}
		blocks = append(blocks, strings.Join(lines, "\n"))
	}
	return strings.Join(blocks, "\n\n") + "\n"
}
