package logview

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const (
	largestText = 19 // the size of a key in a very large cell
	lineGap     = 2  // the least room between a key and its value
	// A cell is at least so many times as high and as wide as the size of its key.
	heightPerText, widthPerText = 3.2, 4.2
)

// HeightForLabel is the height from which a cell of some width has its largest label.
func HeightForLabel(width float32) float32 { return width / widthPerText * heightPerText }

// Label writes the key above the value, as large as both fit. A low cell has them on one line.
func (c Cell) Label(k ui.Kit, b draw.Box, ink draw.RGBA) {
	least := max(k.T.Least, theme.Tiny)
	if b.H < least+4 || c.Quiet {
		return
	}
	room := textRoom(b)
	px := c.Px
	if px == 0 {
		px = float32(int(max(min(b.H/heightPerText, b.W/widthPerText, largestText), theme.Body)))
	}
	lines := c.lines(k.T, room, max(min(px, b.H/2-1), least), ink)
	if len(lines) == 3 && b.H < 3*(least+5) {
		key := lines[0].text + " ∅" // the sign of a tombstone makes room for the note
		if lines[1].null && lines[0].words.Size(theme.Tiny).Width(key) <= room {
			lines[0].text, lines[0].words = key, Fitting(key, room, lines[0].words)
			lines[1] = lines[2]
		}
		lines = lines[:2]
	}
	if len(lines) == 2 && b.H < 2*(least+lineGap) {
		joined := lines[0].text + " " + lines[1].text
		if lines[1].null {
			joined += "∅"
		}
		lines = lines[:1]
		if lines[0].words.Width(joined) <= room {
			lines[0].text = joined
		}
	}
	step := min((b.H-3)/float32(max(len(lines), 1)), max(px, least)*1.35)
	y := b.Mid().Y - step*float32(len(lines))/2
	k.At(draw.Labels, func() {
		for i, l := range lines {
			row := draw.B(b.X, y+float32(i)*step, b.W, step).Pad(0, -1) // room for descenders
			radius := min(px/2.6, step/3, b.W/4)
			if l.null && c.Marks&absent != 0 {
				absentNull(k, row.Mid(), radius, ink)
			} else if l.null {
				Null(k, row.Mid(), radius)
			} else {
				k.TextIn(row, l.text, l.words.Size(max(min(l.words.Px, step-2), theme.Tiny)))
			}
		}
	})
}

// textRoom is the width that a cell has for its words.
func textRoom(b draw.Box) float32 { return b.W - 2 - 3*theme.Clamp((b.W-30)/10) }

// Holds reports whether a cell in a box has room for a word in its first line.
func Holds(t *theme.Theme, b draw.Box, word string) bool {
	return t.Words(theme.Tiny).Bold().Width(word) <= textRoom(b)
}

// absentNull is the sign of a tombstone that is not in the log. It is struck out, as a value is.
func absentNull(k ui.Kit, m draw.Pt, radius float32, ink draw.RGBA) {
	pen := draw.Edge(ink, 1).MayCross()
	k.Circle(m, radius, pen)
	k.Line(pen, draw.P(m.X-radius, m.Y+radius), draw.P(m.X+radius, m.Y-radius))
	k.Line(pen, draw.P(m.X-radius-4, m.Y), draw.P(m.X+radius+4, m.Y))
}

// line is a line of a cell: a text or the sign of a null value.
type line struct {
	text  string
	words draw.Words
	null  bool
}

// lines returns the key, the value and the note, each if it fits a width.
func (c Cell) lines(t *theme.Theme, room, px float32, ink draw.RGBA) []line {
	lines := make([]line, 0, 3)
	plain := t.Words(px).At(draw.Middle)
	if c.Caption[0] != "" {
		return c.captionLines(plain.Size(min(px, theme.Title)).In(ink), room)
	}
	keyWords := Fitting(c.Key, room, plain.Bold().In(ink))
	noteWords := Fitting(c.Note, room-2, plain.Size(max(px-4, theme.Tiny)).In(ink))
	hasNote := c.Note != "" && noteWords.Width(c.Note) <= room-2
	if c.Marks&(Removed|Lost) != 0 || c.Marks&Missed != 0 && !hasNote {
		keyWords = keyWords.Struck()
	}
	if key, _ := Shorten(keyWords, c.Key, c.Prefix[0], room); key != "" {
		lines = append(lines, line{text: key, words: keyWords})
	}
	if c.Marks&absent != 0 {
		plain = plain.In(ink).Struck()
	}
	if c.Kind == Tombstone {
		lines = append(lines, line{null: true})
	} else if c.Marks&absent == 0 || !hasNote || len(lines) == 0 {
		w := Fitting(c.Value, room, plain)
		if value, _ := Shorten(w, c.Value, c.Prefix[1], room); value != "" {
			lines = append(lines, line{text: value, words: w})
		}
	}
	if hasNote {
		lines = append(lines, line{text: c.Note, words: noteWords})
	}
	return lines
}

// captionLines returns the lines of the caption or, if one does not fit, the other alone.
func (c Cell) captionLines(w draw.Words, room float32) (lines []line) {
	w = w.Bold()
	for _, text := range c.Caption {
		words := Fitting(text, room, w)
		if text != "" && words.Width(text) <= room {
			lines = append(lines, line{text: text, words: words})
		}
		w.Face = font.Sans
	}
	return lines
}

// Fitting is the largest size up to that of w in which a text fits.
func Fitting(text string, room float32, w draw.Words) draw.Words {
	least := max(w.Least, theme.Tiny)
	for w.Px > least && w.Width(text) > room {
		w.Px--
	}
	w.Px = max(w.Px, least)
	return w
}

// FirstFitting is the first text that fits a width, or else the last one.
func FirstFitting(w draw.Words, room float32, texts ...string) (text string) {
	for _, text = range texts {
		if w.Width(text) <= room {
			break
		}
	}
	return text
}

// Placeholder writes a text in the middle of an area that has nothing to show yet.
func Placeholder(k ui.Kit, area draw.Box, text string) {
	w := k.T.Words(theme.Lead).In(k.T.Mute).At(draw.Middle)
	k.At(draw.Labels, func() { k.TextIn(area, text, w) })
}

// Whole writes the first of the texts that fits a box uncut, and returns its width; 0 if none fits.
func Whole(k ui.Kit, b draw.Box, w draw.Words, texts ...string) (width float32) {
	for _, text := range texts {
		if w := Fitting(text, b.W, w); w.Width(text) <= b.W {
			k.At(draw.Labels, func() { width = k.TextIn(b, text, w) })
			break
		}
	}
	return width
}

// Shorten shortens a name to a width: it leaves out parts of what all names begin with, from the
// left, then cuts at the right, or before the last digits of a numbered name. An ellipsis marks the
// cut, unless only the name's own part fits. ok is false if not even one character fits.
func Shorten(w draw.Words, s, prefix string, room float32) (string, bool) {
	if s == "" || w.Width(s) <= room {
		return s, true
	}
	if len(prefix) > 0 && len(s) >= len(prefix) && s[:len(prefix)] == prefix {
		for i := 1; i <= len(prefix); i++ {
			b := prefix[i-1]
			last := i == len(prefix)
			isSeparator := b == '-' || b == '_' || b == '.' || b == '/'
			if isSeparator || last {
				switch t := s[i:]; {
				case t == "":
				case w.Width("…"+t) <= room:
					return "…" + t, true
				case last && w.Width(t) <= room:
					return t, true
				}
			}
		}
	}
	for i := len(strings.TrimRight(s, "0123456789")); i > 0 && i < len(s)-1; i++ {
		if w.Width("…"+s[i:]) <= room {
			return "…" + s[i:], true
		}
	}
	cut := font.Ellipsis(w.Face, w.Px, s, room)
	if w.Width(cut) > room || len([]rune(cut)) < 3 {
		return "", false
	}
	return cut, true
}

// ShortenPartition cuts the topic of a name such as order_events-0 to a width, and keeps its
// number.
func ShortenPartition(w draw.Words, name string, room float32) string {
	topic := strings.TrimSuffix(strings.TrimRight(name, "0123456789"), "-")
	number := name[len(topic):]
	w = w.Size(max(w.Least, theme.Tiny))
	return font.Ellipsis(w.Face, w.Px, topic, room-w.Width(number)-0.01) + number
}

// Null draws the sign of a record without a value.
func Null(k ui.Kit, c draw.Pt, r float32) {
	ink := draw.Edge(k.T.Ink, 1.3)
	k.Circle(c, r, ink)
	k.Line(ink, draw.P(c.X-r*0.95, c.Y+r*0.95), draw.P(c.X+r*0.95, c.Y-r*0.95))
}
