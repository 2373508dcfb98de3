package scene

import (
	"slices"
	"strings"
	"unicode"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/parts/column"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// prose writes a paragraph whose commands are buttons, and whose keys have their colours.
func (c panel) prose(text string, words draw.Words) {
	if text == "" {
		return
	}
	first, leading := len(c.Ops), theme.Leading(words.Px)
	box := c.Text(text, words)
	c.Y += column.Gap
	for i := first; i < len(c.Ops); i++ {
		if op := &c.Ops[i]; op.Face == op.Face.Mono() {
			if ink, isKey := c.in.KeyInk(op.Text); isKey {
				op.Fill = ink
			}
		}
	}
	if len(c.in.Panel.Commands) == 0 {
		return
	}
	// Wrapping splits a code span into pieces; counting letters tells which span a piece is from.
	source, index, remaining := strings.Split(text, "`"), -1, 0
	for row, wrapped := range font.Wrap(words.Face, words.Px, text, box.W) {
		for _, span := range wrapped.Spans {
			if !span.Code {
				continue
			}
			for remaining <= 0 && index+2 < len(source) {
				index += 2
				remaining = letters(source[index])
			}
			remaining -= letters(span.Text)
			y := box.Y + float32(float32(row)*leading)
			if index >= 0 {
				c.commandButton(draw.B(box.X+span.X-1, y+1, span.W+1.5, leading-1), source[index])
			}
		}
	}
}

// commandButton draws a button under a code span, if the span is a command.
func (c panel) commandButton(box draw.Box, code string) {
	i := slices.IndexFunc(c.in.Panel.Commands, func(b view.Button) bool { return b.Label == code })
	if i < 0 {
		return
	}
	b, style := c.in.Panel.Commands[i], draw.Fill(c.T.Card).Edged(c.T.Wood, 1)
	if b.Off {
		style = draw.Edge(c.T.Line, 1).Dashed(4, 3)
	}
	c.At(draw.Boxes, func() { c.Rect(box, style.Round(5).MayCross()) })
	c.Control(box, sayOf(b))
}

func letters(text string) (n int) {
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

// goal writes a task. An open one stands out, with its hints and what is said about the attempts.
func (c panel) goal(goal view.Goal) {
	if goal.Done {
		const tick, indent = 12, 20
		c.Card(c.T.Live.Style(1, 0), draw.RGBA{}, func() {
			at := draw.P(c.X+tick/2, c.Y+theme.Leading(c.Body.Px)/2)
			c.At(draw.Boxes, func() { c.Icon(ui.Check, at, tick, c.T.Live.Edge) })
			c.Inset(indent, 0, func() { c.prose(goal.Text, c.Body) })
		})
		return
	}
	c.Card(draw.Fill(c.T.Card).Edged(c.T.Wood, 1.4), draw.RGBA{}, func() {
		if c.Width > figureWidth {
			c.Beside(sayOf(goal.Hint), func() { c.prose(goal.Text, c.lead.Bold()) })
		} else {
			c.prose(goal.Text, c.lead.Bold())
			c.buttons(goal.Hint)
		}
		for hint := range strings.SplitSeq(goal.Hints, "\n") {
			c.prose(hint, c.Body)
		}
		ink := c.T.Wait.Edge
		if goal.UndoLine != "" {
			ink = c.T.Gone.Edge
		}
		c.prose(goal.Feedback, c.Body.In(ink))
		c.buttons(view.Button{Label: c.in.Say("page.try-again"), Line: goal.UndoLine, On: true})
	})
}
