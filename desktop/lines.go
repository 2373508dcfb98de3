package desktop

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

// lines is a field of several lines, which wrap and have numbers. Its changes can be undone.
type lines struct {
	field
	// words and width are those of the last drawing, so that the keys move through the rows that
	// the reader sees.
	words draw.Words
	width float32
	// versions are the texts that undoing and redoing go through, and version is the present one.
	versions []version
	version  int
	reveal   bool // the caret is to be scrolled into view
}

// version is a text of the field with its caret.
type version struct {
	text  string
	caret int
	// isTyping says that a letter of a word has made it. The word's next letter replaces it.
	isTyping bool
}

const maxVersions = 100

// open begins with another text, which undoing cannot leave.
func (l *lines) open(text string) {
	l.set(text)
	l.caret, l.anchor = 0, 0
	l.versions, l.version = []version{{text: text}}, 0
}

// record notes a change of the text.
func (l *lines) record() {
	next, last := version{text: l.String(), caret: l.caret}, l.versions[l.version]
	l.reveal = true
	if next.text == last.text {
		return
	}
	next.isTyping = l.caret > 0 && l.text[l.caret-1] > ' ' &&
		len(l.text) == utf8.RuneCountInString(last.text)+1
	kept := l.versions[:l.version+1]
	if next.isTyping && last.isTyping && next.caret == last.caret+1 {
		kept = kept[:l.version]
	}
	l.versions = keepLast(append(kept, next), maxVersions)
	l.version = len(l.versions) - 1
}

// travel undoes a change with step -1, and redoes one with step 1.
func (l *lines) travel(step int) {
	l.version = min(max(l.version+step, 0), len(l.versions)-1)
	v := l.versions[l.version]
	l.set(v.text)
	l.caret, l.anchor = v.caret, v.caret
}

// selectLine takes the number of a line, counted from 1.
func (l *lines) selectLine(number int) {
	l.anchor, l.caret = l.lineAround(0)
	for ; number > 1 && l.caret < len(l.text); number-- {
		l.anchor, l.caret = l.lineAround(l.caret + 1)
	}
}

// textRow is as much of a line as fits the field's width.
type textRow struct {
	line            int // counted from 1
	from, to        int // positions in the text
	isFirst, isLast bool
}

// holds gives the position between two rows of a line to the second.
func (r textRow) holds(at int) bool { return r.from <= at && (at < r.to || at == r.to && r.isLast) }

func (l *lines) rows() (rows []textRow) {
	at := 0
	for number, line := range strings.Split(l.String(), "\n") {
		parts := wrap(line, l.words, l.width)
		for i, part := range parts {
			from := at
			at += utf8.RuneCountInString(part)
			rows = append(rows, textRow{line: number + 1, from: from, to: at, isFirst: i == 0,
				isLast: i == len(parts)-1})
		}
		at++
	}
	return rows
}

// offset is how far from the start of its row a position is drawn.
func (l *lines) offset(r textRow, at int) float32 {
	return l.words.Width(string(l.text[r.from:at]))
}

// positionIn is the position of a row that is nearest to an offset.
func (l *lines) positionIn(r textRow, offset float32) int {
	at := r.from + positionAt(l.text[r.from:r.to], offset, l.words)
	if !r.holds(at) {
		at--
	}
	return at
}

var rowSteps = map[string]int{"ArrowUp": -1, "ArrowDown": 1, "PageUp": -12, "PageDown": 12}

// editLines applies a key that only a field of several lines has, and reports whether it is one.
func (l *lines) editLines(chord string) bool {
	key, extends := strings.CutPrefix(chord, "Shift+")
	switch {
	case chord == "Enter":
		l.insert("\n")
	case chord == "Control+KeyZ":
		l.travel(-1)
	case chord == "Control+Shift+KeyZ", chord == "Control+KeyY":
		l.travel(1)
	case rowSteps[key] != 0 && l.width > 0:
		rows := l.rows()
		from := slices.IndexFunc(rows, func(r textRow) bool { return r.holds(l.caret) })
		to := min(max(from+rowSteps[key], 0), len(rows)-1)
		l.caret = l.positionIn(rows[to], l.offset(rows[from], l.caret))
		if !extends {
			l.anchor = l.caret
		}
	default:
		return false
	}
	return true
}

// linesLook is what the owner of a field of lines adds to it.
type linesLook struct {
	id, label string
	focused   bool
	focus     func()
	// tint is the background of a line, and under draws what belongs to it.
	tint  func(line int) draw.RGBA
	under func(c *column, line int)
}

// lines draws a field that is as high as its text.
func (c *column) lines(l *lines, look linesLook) {
	const padding, numberGap, leastRows = 6, 10, 4
	t := c.kit.T
	numbers := t.Data(theme.Small).In(t.Mute).At(draw.End)
	count := max(strings.Count(l.String(), "\n")+1, 10)
	gutter := padding + numbers.Width(strconv.Itoa(count)) + numberGap
	text := *c
	text.x, text.width, text.y = c.x+gutter, c.width-gutter-padding, c.y+padding
	l.words, l.width = t.Data(theme.Body), text.width
	rows, leading := l.rows(), theme.Leading(l.words.Px)

	// The ground lies under the rows, but its height is known only after them.
	ground, hit := len(c.kit.Ops), len(c.kit.Hits)
	var tops []float32
	for _, r := range rows {
		b := text.row(leading)
		tops = append(tops, b.Y)
		if l.reveal && r.holds(l.caret) {
			text.target, l.reveal = b, false
		}
		if c.visible(b) {
			if tint := look.tint(r.line); tint != (draw.RGBA{}) {
				c.kit.Rect(draw.B(c.x+1, b.Y, c.width-2, b.H), draw.Fill(tint))
			}
			if r.isFirst {
				c.kit.TextIn(draw.B(c.x, b.Y, gutter-numberGap, b.H), strconv.Itoa(r.line), numbers)
			}
			c.textRow(l, r, b, look.focused)
		}
		if r.isLast {
			look.under(&text, r.line)
		}
	}
	c.target = text.target
	b := c.row(max(text.y-c.y, leastRows*leading) + padding)
	style := draw.Fill(t.Card).Edged(t.Line, 1)
	if look.focused {
		style = style.Edged(t.Focus, 1.5)
	}
	over, overHits := slices.Clone(c.kit.Ops[ground:]), slices.Clone(c.kit.Hits[hit:])
	c.kit.Ops, c.kit.Hits = c.kit.Ops[:ground], c.kit.Hits[:hit]
	c.kit.Rect(b, style.Round(8))
	c.register(b, look.id, look.label, control{cursor: "text", click: look.focus,
		drag: func(at draw.Pt, first bool) {
			look.focus()
			below, _ := slices.BinarySearch(tops, at.Y)
			now := l.rows() // a key may have changed the text since it was drawn
			l.caret = l.positionIn(now[min(max(below, 1), len(now))-1], at.X-text.x)
			if first {
				l.anchor = l.caret
			}
			l.reveal = !first
		}})
	c.kit.Ops, c.kit.Hits = append(c.kit.Ops, over...), append(c.kit.Hits, overHits...)
}

func (c *column) textRow(l *lines, r textRow, b draw.Box, focused bool) {
	const lineBreakWidth, caretWidth = 4, 1.5
	t := c.kit.T
	if from, to := l.selection(); focused && from < to && from <= r.to && to > r.from {
		left, right := l.offset(r, max(from, r.from)), l.offset(r, min(to, r.to))
		if to > r.to && r.isLast {
			right += lineBreakWidth
		}
		c.kit.Rect(draw.B(b.X+left, b.Y, right-left, b.H), draw.Fill(t.Focus.Fade(0.25)))
	}
	words := l.words
	if start, _ := l.lineAround(r.from); start < len(l.text) && l.text[start] == '#' {
		words = words.In(t.Mute)
	}
	c.kit.Text(b.X, draw.Baseline(b, words.Face, words.Px), string(l.text[r.from:r.to]), words)
	if focused && r.holds(l.caret) {
		c.kit.Rect(draw.B(b.X+l.offset(r, l.caret), b.Y+1, caretWidth, b.H-2),
			draw.Fill(t.Ink).MayCross())
	}
}
