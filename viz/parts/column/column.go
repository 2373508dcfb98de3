package column

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Column is the place where the next part is written. It keeps its Scroll from frame to frame.
type Column struct {
	ui.Kit
	X, Y, Width float32
	Body        draw.Words // of buttons and ordinary text
	Paper       bool       // a saved picture, which has no buttons
	Scroll      scroll.Area
}

// Gap is the distance between two parts, in points.
const Gap = 8

const (
	buttonPadX, buttonPadY = 12, 4
	buttonRadius           = 14
	cardPadX, cardPadY     = 12, 10
	cardRadius, cardStripe = 8, 3
)

// Height is the height of what write would write.
func (c *Column) Height(write func()) float32 {
	defer func(before Column) { *c = before }(*c)
	c.Pen, c.Y = draw.On(new(draw.Frame)), 0
	c.Reset(0, 0, draw.RGBA{})
	write()
	return c.Y
}

// Row takes the next box.
func (c *Column) Row(height float32) draw.Box {
	c.Y += height
	return draw.B(c.X, c.Y-height, c.Width, height)
}

// Inset narrows the column while write runs, and returns the full width of what it wrote.
func (c *Column) Inset(left, right float32, write func()) draw.Box {
	b := c.Row(0)
	c.X, c.Width = c.X+left, c.Width-left-right
	write()
	c.X, c.Width, b.H = b.X, b.W, c.Y-b.Y
	return b
}

// Text writes a paragraph with `code` and *emphasis*, and returns its box.
func (c *Column) Text(text string, w draw.Words) draw.Box {
	if text == "" {
		return c.Row(0)
	}
	leading := theme.Leading(w.Px)
	b := c.Row(draw.RichHeight(text, w, c.Width, leading))
	c.At(draw.Labels, func() { c.Rich(b, text, w, leading, draw.RGBA{}) })
	return b
}

// Note is the type of what matters less.
func (c *Column) Note() draw.Words { return c.T.Words(theme.Body).In(c.T.Mute) }

// Paragraph is Text with a gap after it.
func (c *Column) Paragraph(text string, w draw.Words) {
	c.Text(text, w)
	if text != "" {
		c.Y += Gap
	}
}

// Card frames what write writes, whose last part must end with a gap. It has a stripe on the left
// unless that colour is transparent.
func (c *Column) Card(style draw.Style, stripe draw.RGBA, write func()) draw.Box {
	b := c.Inset(cardPadX, cardPadX, func() {
		c.Y += cardPadY
		write()
		c.Y += cardPadY - Gap
	})
	c.At(draw.Back, func() {
		c.Rect(b, style.Round(cardRadius))
		if stripe.A > 0 {
			c.Rect(draw.B(b.X, b.Y, cardStripe, b.H).Pad(0, cardRadius), draw.Fill(stripe))
		}
	})
	c.Y += Gap
	return b
}

// Control makes a box answer to the pointer and the keyboard.
func (c *Column) Control(b draw.Box, s ui.Say) {
	if s.Line == "" || c.Paper {
		return
	}
	hit := draw.Hit{Box: ui.Target(b), Line: s.Line, Tip: s.Tip, Say: s.Name, Off: s.Off}
	c.Scroll.Controls = append(c.Scroll.Controls, hit)
	if c.Scroll.Box.Meet(hit.Box).H >= draw.TargetMin { // a sliver is too small to aim at
		c.At(draw.UI, func() { c.Hit(hit) })
	}
}

// Verbatim keeps the signs of a text from being read as markup.
var Verbatim = strings.NewReplacer("`", "\\`", "*", `\*`).Replace

// ButtonWidth is the width of a button whose label has one line.
func (c *Column) ButtonWidth(label string) float32 {
	return c.Body.Width(label) + 2*(buttonPadX+1)
}

// Buttons writes those that have a line or are off, in rows. A long label wraps.
func (c *Column) Buttons(list ...ui.Say) {
	var free draw.Box // of the current row
	for _, s := range list {
		if s.Line == "" && !s.Off || s.Name == "" || c.Paper {
			continue
		}
		width, leading := min(c.ButtonWidth(s.Name), c.Width), theme.Leading(c.Body.Px)
		label := Verbatim(s.Name)
		height := draw.RichHeight(label, c.Body, width-2*buttonPadX, leading) + 2*buttonPadY
		if width > free.W {
			free = c.Row(height)
			c.Y += Gap
		}
		var b draw.Box
		b, free = free.CutLeft(width, Gap)
		style, w := draw.Fill(c.T.Card).Edged(c.T.Wood, 1), c.Body
		if s.Off {
			style, w = draw.Edge(c.T.Line, 1).Dashed(4, 3), w.In(c.T.Mute)
		} else if s.On {
			style, w = draw.Fill(c.T.Wood), w.In(c.T.Pale)
		}
		c.At(draw.UI, func() {
			c.Rect(b, style.Round(buttonRadius))
			c.Rich(b.Pad(buttonPadX, buttonPadY), label, w, leading, draw.RGBA{})
		})
		c.Control(b, s)
	}
}

// Beside writes a part with a button at its right.
func (c *Column) Beside(button ui.Say, write func()) {
	if button.Line == "" || c.Paper {
		write()
		return
	}
	top, width := c.Y, min(c.ButtonWidth(button.Name), c.Width/2)
	c.Inset(c.Width-width, 0, func() { c.Buttons(button) })
	under := c.Y
	c.Y = top + buttonPadY
	c.Inset(0, width+Gap, write)
	c.Y = max(c.Y, under)
}
