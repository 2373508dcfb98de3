package desktop

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

var (
	columnGap = regexp.MustCompile(`\t| {3,}`)
	// heading matches the heading of a column, and headingLine the first line of a table.
	heading     = regexp.MustCompile(`[A-Z#][A-Z-]+(?: \(ID\))?`)
	headingLine = regexp.MustCompile(`^` + heading.String() + `(?: +` + heading.String() + `)+$`)
)

// fitColumns lays out a tool's output for lines of so many characters. It shortens tabs and
// padding, and continues a wide table with its further columns below, so that they stay aligned.
func fitColumns(output string, width int) string {
	var fitted []string
	for lines := strings.Split(output, "\n"); len(lines) > 0; {
		if !headingLine.MatchString(lines[0]) {
			fitted = append(fitted, columnGap.ReplaceAllString(lines[0], "  "))
			lines = lines[1:]
			continue
		}
		columns := tableColumns(lines)
		fitted = append(fitted, fitTable(columns, width)...)
		lines = lines[len(columns[0]):]
	}
	return strings.Join(fitted, "\n")
}

// tableColumns cuts lines where the headings in the first one begin. The table ends before a line
// that is empty, or that has no space before a column.
func tableColumns(lines []string) [][]string {
	headings := heading.FindAllStringIndex(lines[0], -1)
	columns := make([][]string, len(headings))
	for _, line := range lines {
		rest := []rune(line)
		if line == "" || slices.ContainsFunc(headings[1:], func(at []int) bool {
			return at[0] <= len(rest) && rest[at[0]-1] != ' '
		}) {
			break
		}
		for i, at := range slices.Backward(headings) {
			start := min(at[0], len(rest))
			columns[i] = append(columns[i], strings.TrimSpace(string(rest[start:])))
			rest = rest[:start]
		}
	}
	return columns
}

// fitTable puts as many columns side by side as fit, and the others below after an empty line.
func fitTable(columns [][]string, width int) (lines []string) {
	const gap = 2
	rows, used := len(columns[0]), 0
	lines = make([]string, rows)
	for _, cells := range columns {
		longest := 0
		for _, cell := range cells {
			longest = max(longest, utf8.RuneCountInString(cell))
		}
		if used > 0 && used+longest > width {
			lines, used = append(lines, make([]string, 1+rows)...), 0
		}
		for i, cell := range cells {
			line := &lines[len(lines)-rows+i]
			if cell != "" {
				*line += strings.Repeat(" ", used-utf8.RuneCountInString(*line)) + cell
			}
		}
		used += longest + gap
	}
	return lines
}
