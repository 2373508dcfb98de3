package stage

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Words are texts that follow each other.
type Words struct {
	ID, Names string
	Texts     []Text
}

// Text is a line of words in several lengths, the fullest first. Without forms, there is none.
type Text struct {
	// ID makes it a note of its own, for the picture's description and for prose that has Names.
	ID, Names string
	Forms     []string
	Tone      Tone
	// Ink is the colour of a key, in place of the tone's.
	Ink                      draw.RGBA
	IsBold, IsStruck, IsData bool
	// IsLarge gives it the size of a name.
	IsLarge bool
	Anchor  draw.Anchor
	// Line is the command that a click on it gives. Say names that click, if its words do not.
	Line, Say, Tip string
	IsSelected     bool
}

// styled gives the text the size and the colour of its tone.
func (text Text) styled(t *theme.Theme) nodeview.Text {
	words := t.Words(theme.Body)
	if text.IsData {
		words = t.Data(theme.Body)
	} else if text.IsLarge {
		words = t.Words(nodeview.NameSize)
	}
	words = words.In(cmp.Or(text.Ink, text.Tone.Pair(t).Edge)).At(text.Anchor)
	if text.IsBold {
		words = words.Bold()
	}
	words.Strike = text.IsStruck
	return nodeview.Text{Forms: text.Forms, Words: words}
}

func (text Text) group(b draw.Box) draw.Group {
	return draw.Group{ID: text.ID, Role: draw.RoleNote, Names: text.Names, Box: b}
}

// write writes the first form that fits, and returns its width.
func (text Text) write(k ui.Kit, b draw.Box) (width float32) {
	switch {
	case text.Forms == nil:
	case text.ID == "":
		width = text.styled(k.T).Write(k, b)
	default:
		k.Group(text.group(b), func() { width = text.styled(k.T).Write(k, b) })
	}
	if width > 0 && text.Anchor == draw.Start {
		b.W = width
		nodeview.Ring(k, b.Pad(-cellGap, -1), text.IsSelected)
		text.offer(k, b)
	}
	return width
}

// offer makes a box the text's target, if it has a command or a tip.
func (text Text) offer(k ui.Kit, b draw.Box) {
	if text.Line+text.Tip != "" && b.H >= draw.TargetMin*2/3 {
		b = ui.Target(b)
		b = b.Shift(max(-b.X, 0), min(k.H-b.Bottom(), 0))
		k.Hit(draw.Hit{Box: b, Line: text.Line, Tip: text.Tip,
			Say: cmp.Or(text.Say, cmp.Or(text.Forms...))})
	}
}

func (w Words) paint(r *rowPainter) { r.box = w.drawLine(r.words, r.box) }

// drawLine writes the texts that fit a row. It returns the rest of that.
func (w *Words) drawLine(k ui.Kit, row draw.Box) draw.Box {
	k.Group(draw.Group{ID: w.ID, Role: draw.RoleNote, Names: w.Names, Box: row}, func() {
		for _, text := range w.Texts {
			if width := text.write(k, row); width > 0 {
				_, row = row.CutLeft(width, sideGap)
			}
		}
	})
	return row
}

// set places the texts like words in a paragraph, and returns its height.
func (w *Words) set(t *theme.Theme, area draw.Box, write func(draw.Box, Text)) float32 {
	const gap, below = 14, 4
	if w.Texts == nil {
		return 0
	}
	row := draw.B(area.X, area.Y, area.W, textRow)
	for _, text := range w.Texts {
		width := text.styled(t).Words.Width(text.Forms[0])
		if width > row.W && row.X > area.X {
			row = draw.B(area.X, row.Bottom(), area.W, textRow)
		}
		write(row, text)
		_, row = row.CutLeft(width, gap)
	}
	return row.Bottom() + below - area.Y
}

func (w *Words) height(t *theme.Theme, width float32) float32 {
	return w.set(t, draw.Box{W: width}, func(draw.Box, Text) {})
}

func (w *Words) drawParagraph(k ui.Kit, area draw.Box) {
	if area.H > 0 {
		k.Group(draw.Group{ID: w.ID, Role: draw.RoleNote, Names: w.Names, Box: area}, func() {
			w.set(k.T, area, func(b draw.Box, text Text) { text.write(k, b) })
		})
	}
}
