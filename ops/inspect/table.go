package inspect

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// textWidth is the width that sentences are folded to.
const textWidth = 98

// table lays out rows in columns. A column whose head begins with > stands to the right.
type table struct {
	head []string
	rows [][]string
	// limit is how many rows are kept, 0 for all; more counts the others.
	limit int
	more  int64
}

func (t *table) add(cells ...string) {
	if t.limit > 0 && len(t.rows) == t.limit {
		t.more++
		return
	}
	for i := range cells {
		cells[i] = Visible(cells[i])
	}
	t.rows = append(t.rows, cells)
}

// titled gives a title, the table, and how many rows are not in it; nothing for no rows.
func (t *table) titled(title string) []string {
	if len(t.rows) == 0 {
		return nil
	}
	c := newColumns(t.head)
	for _, row := range t.rows {
		c.fit(row)
	}
	lines := []string{title, c.row(c.names)}
	for _, row := range t.rows {
		lines = append(lines, c.row(row))
	}
	if t.more > 0 {
		lines = append(lines, moreRows(t.more))
	}
	return lines
}

func moreRows(n int64) string { return fmt.Sprintf("  … and %s more", group(n)) }

// columns are the widths of a table.
type columns struct {
	names  []string
	widths []int
	right  []bool
}

func newColumns(head []string) *columns {
	c := &columns{names: make([]string, len(head)), widths: make([]int, len(head)),
		right: make([]bool, len(head))}
	for i, h := range head {
		c.names[i], c.right[i] = strings.CutPrefix(h, ">")
	}
	c.fit(c.names)
	return c
}

// fit makes the columns as wide as a row needs.
func (c *columns) fit(row []string) {
	for i, cell := range row {
		c.widths[i] = max(c.widths[i], utf8.RuneCountInString(cell))
	}
}

// row lays out a row with two spaces before it and between its columns.
func (c *columns) row(row []string) string {
	var b strings.Builder
	for i, cell := range row {
		pad := strings.Repeat(" ", max(c.widths[i]-utf8.RuneCountInString(cell), 0))
		b.WriteString("  ")
		if c.right[i] {
			b.WriteString(pad + cell)
		} else {
			b.WriteString(cell + pad)
		}
	}
	return strings.TrimRight(b.String(), " ")
}

// Fold breaks a sentence into lines, each after an indent, but not between a number and its unit
// where a no-break space stands.
func Fold(indent, text string) []string {
	var out []string
	line := indent
	for word := range strings.SplitSeq(Visible(text), " ") {
		word = unbroken.Replace(word)
		if word == "" {
			continue
		}
		if len(line) > len(indent) && utf8.RuneCountInString(line)+1+len(word) > textWidth {
			out = append(out, line)
			line = indent
		}
		if len(line) > len(indent) {
			line += " "
		}
		line += word
	}
	return append(out, line)
}

// unbroken writes the no-break spaces of numbers as what a terminal can search for.
var unbroken = strings.NewReplacer("\u00a0", " ", "\u202f", " ")

// group writes a number with thin groups of three digits.
func group(n int64) string {
	digits := strconv.FormatInt(n, 10)
	sign := ""
	if n < 0 {
		sign, digits = "-", digits[1:]
	}
	var b strings.Builder
	for i, d := range digits {
		if i > 0 && (len(digits)-i)%3 == 0 {
			b.WriteByte(' ')
		}
		b.WriteRune(d)
	}
	return sign + b.String()
}

// plural writes a count with its noun.
func plural(n int64, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return group(n) + " " + many
}

// Clock writes milliseconds since 1970 as a UTC time.
func Clock(ms int64) string {
	return time.UnixMilli(ms).UTC().Format("2006-01-02 15:04:05.000")
}
