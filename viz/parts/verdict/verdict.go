package verdict

import (
	"strings"

	"highwater/explain/subject"
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of an outcome, in points.
const (
	textMost, textLeast = theme.Title, theme.Lead
	textLarge           = 28
	noteSize            = theme.Body
	lineGap             = 4
	linesUsual          = 2
	// widthUnknown is kept for an outcome that a learner has yet to bring about.
	widthUnknown = 150
)

// Ink is the colour of a tone.
func Ink(t *theme.Theme, tone subject.Tone) draw.RGBA {
	switch tone {
	case subject.Good:
		return t.Live.Edge
	case subject.Warn:
		return t.Wait.Edge
	case subject.Bad:
		return t.Gone.Edge
	}
	return t.Ink
}

// paragraph is plain text, broken only between words.
type paragraph struct {
	lines []string
	words draw.Words
	size  draw.Pt
}

func wrap(text string, words draw.Words, width float32) paragraph {
	p := paragraph{words: words.At(draw.Middle)}
	for word := range strings.SplitSeq(markup.Plain(text), " ") {
		last := len(p.lines) - 1
		if last >= 0 && words.Width(p.lines[last]+" "+word) <= width {
			p.lines[last] += " " + word
		} else if word != "" {
			p.lines = append(p.lines, word)
		}
	}
	for _, line := range p.lines {
		p.size.X = max(p.size.X, words.Width(line))
		p.size.Y += words.Px + lineGap
	}
	return p
}

func (p paragraph) draw(k ui.Kit, b draw.Box) {
	for _, line := range p.lines {
		b.H = p.words.Px + lineGap
		k.TextIn(b.Pad(0, -1), line, p.words)
		b.Y += b.H
	}
}

// set returns the note, and the text as large as the rest of a room allows.
func set(t *theme.Theme, o subject.Outcome, room draw.Pt) (note, text paragraph) {
	note = wrap(o.Note, t.Words(noteSize).In(Ink(t, o.Tone)), room.X)
	if o.Large {
		text = wrap(o.Text, t.Words(textLarge).Bold().In(Ink(t, o.Tone)), room.X)
		if len(text.lines) == 1 && text.size.X <= room.X && note.size.Y+text.size.Y <= room.Y {
			return note, text
		}
	}
	for px := float32(textMost); px >= textLeast; px-- {
		text = wrap(o.Text, t.Words(px).Bold().In(Ink(t, o.Tone)), room.X)
		if text.size.X <= room.X && note.size.Y+text.size.Y <= room.Y &&
			len(text.lines) <= linesUsual {
			break
		}
	}
	return note, text
}

// Size is the room that an outcome takes if it may be of some width. A long word makes it wider.
func Size(t *theme.Theme, o subject.Outcome, width float32) draw.Pt {
	const anyHeight, slack = 1000, 1
	if o.Text == "" {
		return draw.P(min(width, widthUnknown), textMost+noteSize+2*lineGap)
	}
	note, text := set(t, o, draw.P(width-slack, anyHeight))
	return draw.P(max(note.size.X, text.size.X)+slack, note.size.Y+text.size.Y)
}

// Draw writes an outcome under its note, in the middle of a box. A low box has no note.
func Draw(k ui.Kit, o subject.Outcome, b draw.Box) {
	if o.Text == "" || b.Empty() {
		return
	}
	say := strings.TrimPrefix(markup.Plain(o.Note)+": "+markup.Plain(o.Text), ": ")
	k.Group(draw.Group{ID: "outcome", Role: draw.RoleOutcome, Say: say, Box: b},
		func() { Write(k, o, b) })
}

// Write sets words like an outcome, in the group that is open.
func Write(k ui.Kit, o subject.Outcome, b draw.Box) {
	note, text := set(k.T, o, draw.P(b.W, b.H+1))
	if note.size.Y+text.size.Y > b.H+1 {
		o.Note = ""
		note, text = set(k.T, o, draw.P(b.W, b.H+1))
	}
	top := b.Shift(0, (b.H-note.size.Y-text.size.Y)/2)
	k.At(draw.Labels, func() {
		note.draw(k, top)
		text.draw(k, top.Shift(0, note.size.Y))
	})
}
