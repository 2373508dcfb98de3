package desktop

import (
	"slices"
	"strings"
	"unicode"

	"highwater/book/lesson"
	"highwater/viz/draw"
)

// maxFieldLength leaves room for a link with a long history.
const maxFieldLength = 1 << 16

// field is a text editor. The selection runs between anchor and caret.
type field struct {
	text          []rune
	caret, anchor int
	shift         float32 // horizontal scroll
	hasLines      bool    // it keeps line breaks, and takes as much text as a history may have
}

func (f *field) String() string { return string(f.text) }

func (f *field) set(text string) {
	f.text = []rune(text)
	f.caret, f.anchor = len(f.text), len(f.text)
}

func (f *field) selection() (from, to int) { return min(f.caret, f.anchor), max(f.caret, f.anchor) }

// insert replaces the selection. It reports false, and changes nothing, if the text is too long.
func (f *field) insert(text string) bool {
	runes := []rune(strings.Map(func(r rune) rune {
		switch {
		case f.hasLines && (r == '\n' || !unicode.IsControl(r)): // a key may have any character
		case unicode.IsSpace(r):
			return ' '
		case !unicode.IsPrint(r):
			return -1
		}
		return r
	}, text))
	from, to := f.selection()
	if len(runes) > 0 && len(f.text)-(to-from)+len(runes) > f.maxLength() {
		return false
	}
	f.text = slices.Replace(f.text, from, to, runes...)
	f.caret, f.anchor = from+len(runes), from+len(runes)
	return true
}

func (f *field) maxLength() int {
	if f.hasLines {
		return lesson.BytesMax
	}
	return maxFieldLength
}

// lineAround returns where the line with a position begins and ends.
func (f *field) lineAround(at int) (from, to int) {
	for from = at; from > 0 && f.text[from-1] != '\n'; {
		from--
	}
	for to = at; to < len(f.text) && f.text[to] != '\n'; {
		to++
	}
	return from, to
}

// neighbour returns the position one character or one word from the caret; step is 1 or -1.
func (f *field) neighbour(step int, byWord bool) int {
	at := f.caret + step
	startsWord := func(i int) bool {
		return unicode.IsSpace(f.text[i-1]) && !unicode.IsSpace(f.text[i])
	}
	for byWord && at > 0 && at < len(f.text) && !startsWord(at) {
		at += step
	}
	return min(max(at, 0), len(f.text))
}

// edit applies an editing key and reports whether the chord is one.
func (f *field) edit(chord string) bool {
	key := chord[strings.LastIndex(chord, "+")+1:]
	extend := strings.Contains(chord, "Shift+")
	byWord := strings.Contains(chord, "Control+") || strings.Contains(chord, "Alt+")
	from, to := f.selection()
	step, edge := 1, to
	if key == "ArrowLeft" || key == "Backspace" {
		step, edge = -1, from
	}
	switch key {
	case "ArrowLeft", "ArrowRight":
		f.caret = f.neighbour(step, byWord)
		if from < to && !extend {
			f.caret = edge
		}
	case "Home":
		f.caret, _ = f.lineAround(f.caret)
		if byWord {
			f.caret = 0
		}
	case "End":
		_, f.caret = f.lineAround(f.caret)
		if byWord {
			f.caret = len(f.text)
		}
	case "Backspace", "Delete":
		if from == to {
			f.caret = f.neighbour(step, byWord)
		}
		f.insert("")
	default:
		if chord != "Control+KeyA" {
			return false
		}
		f.anchor, f.caret, extend = 0, len(f.text), true
	}
	if !extend {
		f.anchor = f.caret
	}
	return true
}

// positionAt returns the caret position nearest to x, measured from the start of the text.
func positionAt(text []rune, x float32, w draw.Words) int {
	for i, r := range text {
		width := w.Width(string(r))
		if x < width/2 {
			return i
		}
		x -= width
	}
	return len(text)
}

const fieldHeight, fieldPadding = 36, 10

func (a *App) drawField(b draw.Box, f *field, placeholder string, w draw.Words) {
	a.drawFieldText(b, f, placeholder, w)
	a.register(b, "field/"+placeholder, placeholder, control{cursor: "text",
		drag: func(at draw.Pt, first bool) {
			a.history.focused = false
			a.console.focused = f == &a.console.input
			if a.dialog != nil {
				a.dialog.field = f
			}
			f.caret = positionAt(f.text, at.X-b.X-fieldPadding+f.shift, w)
			if first {
				f.anchor = f.caret
			}
		}})
}

func (a *App) drawFieldText(b draw.Box, f *field, placeholder string, w draw.Words) {
	k, t, inner := a.kit, a.kit.T, b.Pad(fieldPadding, 7)
	focused := a.focusedField() == f
	style := draw.Fill(t.Card).Edged(t.Line, 1)
	if focused {
		style = style.Edged(t.Focus, 1.5)
	}
	k.Rect(b, style.Round(8))
	offset := func(i int) float32 { return w.Width(string(f.text[:i])) }
	caret := offset(f.caret)
	f.shift = max(0, caret-inner.W, min(f.shift, caret, offset(len(f.text))-inner.W))
	left := inner.X - f.shift
	k.Clipped(inner.Inset(-2), func() {
		if from, to := f.selection(); focused && from < to {
			k.Rect(draw.B(left+offset(from), inner.Y, offset(to)-offset(from), inner.H),
				draw.Fill(t.Focus.Fade(0.25)))
		}
		if len(f.text) == 0 {
			k.TextIn(inner.Pad(3, 0), placeholder, t.Words(w.Px).In(t.Mute))
		}
		k.Text(left, draw.Baseline(inner, w.Face, w.Px), f.String(), w)
		if focused {
			k.Rect(draw.B(left+caret, inner.Y+2, 1.5, inner.H-4), draw.Fill(t.Ink).MayCross())
		}
	})
}
