package article

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// Text art that is copied from a page loses its runs of spaces. An outline can put them back.

// inColumns aligns the words that begin with a mark: the first of each line under one another, and
// so on. A listing that still has a run of spaces or a tab is the author's own layout, and stays.
func inColumns(lines, marks []string) []string {
	const gap = 2
	isLaidOut := func(line string) bool {
		return strings.Contains(strings.TrimSpace(line), "  ") || strings.Contains(line, "\t")
	}
	if len(marks) == 0 || slices.ContainsFunc(lines, isLaidOut) {
		return lines
	}
	widths := map[int]int{}
	for _, line := range lines {
		cells := cellsOf(line, marks)
		for column, cell := range cells[:len(cells)-1] {
			if cell != "" {
				widths[column] = max(widths[column], utf8.RuneCountInString(cell)+gap)
			}
		}
	}
	aligned := make([]string, len(lines))
	for i, line := range lines {
		for column, cell := range cellsOf(line, marks) {
			aligned[i] += fmt.Sprintf("%-*s", widths[column], cell)
		}
		aligned[i] = strings.TrimRight(aligned[i], " ")
	}
	return aligned
}

// cellsOf cuts a line before each marked word. The first cell is empty if the line begins with one.
func cellsOf(line string, marks []string) []string {
	cells := []string{""}
	for word := range strings.FieldsSeq(line) {
		if slices.ContainsFunc(marks, func(m string) bool { return strings.HasPrefix(word, m) }) {
			cells = append(cells, "")
		}
		last := &cells[len(cells)-1]
		*last = strings.TrimSpace(*last + " " + word)
	}
	return cells
}
