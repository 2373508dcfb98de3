package theme

import (
	"cmp"

	"highwater/viz/draw"
)

// Page is the colours of the page around a figure. Those that are not given are zero.
type Page struct{ Accent, Text, Ground draw.RGBA }

// OnPage returns a copy whose neutral colours follow the page's, by default those of a plain white
// or dark page. The tints of keys and states keep their meaning, and high contrast is left alone.
func (t *Theme) OnPage(c Page) *Theme {
	if t.High {
		return t
	}
	t = new(*t)
	white := draw.Hex(0xFFFFFF)
	ground, text := cmp.Or(c.Ground, white), cmp.Or(c.Text, draw.Hex(0x1F2328))
	t.Card = ground.Mix(white, 0.6)
	if t.Dark {
		ground, text = cmp.Or(c.Ground, draw.Hex(0x1B1C1F)), cmp.Or(c.Text, draw.Hex(0xE8E9EB))
		t.Card = ground.Mix(text, 0.05)
	}
	t.Paper, t.Pale, t.Ink = ground, ground, text
	t.Panel, t.Line = ground.Mix(text, 0.04), ground.Mix(text, 0.24)
	t.Mute, t.Wood = text.Mix(ground, 0.24), text.Mix(ground, 0.26)
	t.Hatch = draw.RGBA{R: text.R, G: text.G, B: text.B, A: t.Hatch.A}
	t.Focus = t.Focus.Mix(text, 0.1) // a recording tells it from Flight only by its colour
	t.Plain = Pair{Fill: ground.Mix(text, 0.09), Edge: t.Mute}
	if c.Accent.A > 0 {
		t.Focus, t.Wood = c.Accent, c.Accent
		for i := 0; i < 10 && draw.Contrast(t.Focus, t.Card) < draw.ContrastMin; i++ {
			t.Focus = t.Focus.Mix(text, 0.15) // notes are written in it
			t.Wood = t.Focus
		}
	}
	return t
}
