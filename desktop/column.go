package desktop

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/parts/scroll"
	"highwater/viz/theme"
)

// scrollEnd is an offset past any content.
const scrollEnd = 1 << 20

const scrollBarWidth = scroll.BarWidth

// column lays content out from top to bottom, and skips drawing what is out of view.
type column struct {
	*App
	x, y, width float32
	view        draw.Box
	target      draw.Box // to be scrolled into view
}

// scroll draws a scrolling area and returns the height of its content.
func (a *App) scroll(id string, s *scroll.Area, b draw.Box, content func(*column)) float32 {
	const margin = 2
	a.controls.scrollers = append(a.controls.scrollers, s)
	c := &column{App: a, x: b.X + scrollBarWidth, width: b.W - 2*scrollBarWidth, view: b}
	s.Draw(a.kit, b, func(top float32) float32 {
		c.y = top + margin
		content(c)
		return c.y + margin
	})
	if !c.target.Empty() && !b.Holds(c.target, 0) {
		s.Reveal(c.target.Pad(0, min(c.target.H-b.H, 0)/2)) // in the middle, with its neighbours
	}
	a.dirty = a.dirty || s.Stale()
	if s.Overflows() {
		a.register(s.DrawBar(a.kit), id+"/scroll", "", control{drag: s.Drag})
	}
	return s.Height
}

// row takes the next box of the column.
func (c *column) row(height float32) draw.Box {
	c.y += height
	return draw.B(c.x, c.y-height, c.width, height)
}

func (c *column) visible(b draw.Box) bool { return !b.Meet(c.view).Empty() }

func (c *column) heading(text string) {
	c.y += 10
	c.rich(text, c.kit.T.Words(theme.Lead).Bold())
}

func (c *column) paragraph(text string) { c.rich(text, c.kit.T.Words(theme.Body)) }

func (c *column) hint(text string) { c.rich(text, c.kit.T.Words(theme.Body).In(c.kit.T.Mute)) }

// rich draws a paragraph with `code` and *emphasis*.
func (c *column) rich(text string, w draw.Words) {
	leading := theme.Leading(w.Px)
	if b := c.row(draw.RichHeight(text, w, c.width, leading) + 8); c.visible(b) {
		c.kit.Rich(b, text, w, leading, draw.RGBA{})
	}
}

// verbatim draws text that has no markup: output, paths and errors.
func (c *column) verbatim(text string, w draw.Words) {
	for _, line := range wrap(text, w, c.width) {
		if b := c.row(theme.Leading(w.Px)); c.visible(b) {
			c.kit.TextIn(b, line, w)
		}
	}
}

// wrap breaks text at spaces where it can, and keeps indentation.
func wrap(text string, w draw.Words, width float32) (lines []string) {
	for line := range strings.SplitSeq(text, "\n") {
		start, space, used := 0, 0, float32(0)
		for i, r := range line {
			advance := font.Measure(w.Face, w.Px, string(r))
			if used+advance > width-1 && i > start {
				end := i
				if space > start {
					end = space
				}
				lines = append(lines, line[start:end])
				start, used = end, w.Width(line[end:i])
			}
			used += advance
			if r == ' ' || r == '.' && space <= start && used > width/2 {
				space = i + 1
			}
		}
		lines = append(lines, line[start:])
	}
	return lines
}

// buttons draws a row of buttons that wraps, and returns their boxes.
func (c *column) buttons(actions ...action) (boxes []draw.Box) {
	return c.buttonsNamed("button/", actions...)
}

// buttonsNamed is buttons whose IDs have a prefix of their own.
func (c *column) buttonsNamed(prefix string, actions ...action) (boxes []draw.Box) {
	var rest draw.Box
	for _, act := range actions {
		width := min(c.buttonWidth(act.label), c.width)
		if width > rest.W {
			rest = c.row(buttonHeight+8).Pad(0, 4)
		}
		b := draw.B(rest.X, rest.Y, width, rest.H)
		c.button(b, prefix+act.label, act)
		boxes = append(boxes, b)
		rest.X, rest.W = rest.X+width+8, rest.W-width-8
	}
	return boxes
}

// choice registers a list entry for the mouse and the arrow keys. It reports whether either is on
// the entry.
func (c *column) choice(b draw.Box, id, label string, run func()) bool {
	list := &c.controls
	list.choices = append(list.choices, run)
	inTopList := c.dialog == nil || c.view == c.dialog.scroller.Box
	selected := inTopList && len(list.choices) == list.selected
	if selected && list.reveal {
		c.target, list.reveal = b, false
	}
	return c.clickable(b, id, label, run) || selected
}

func (c *column) highlight(b draw.Box) {
	c.kit.Rect(b, draw.Fill(c.kit.T.Card).Edged(c.kit.T.Wood, 1).Round(6))
}
