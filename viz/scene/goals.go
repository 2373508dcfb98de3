package scene

import (
	"slices"
	"strings"
	"unicode"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// prose draws a text whose commands are buttons, and whose keys have their colours.
func (c *column) prose(box draw.Box, text string, words draw.Words, leading float32) {
	first := len(c.Ops)
	c.At(draw.Labels, func() { c.Rich(box, text, words, leading, draw.RGBA{}) })
	for i := first; i < len(c.Ops); i++ {
		if op := &c.Ops[i]; op.Face == op.Face.Mono() {
			if ink, isKey := c.in.KeyInk(op.Text); isKey {
				op.Fill = ink
			}
		}
	}
	if len(c.in.Panel.Commands) == 0 || c.in.Chrome == view.Plate {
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
			if y := box.Y + float32(float32(row)*leading); index >= 0 {
				c.commandButton(draw.B(box.X+span.X-1, y+1, span.W+1.5, leading-1), source[index])
			}
		}
	}
}

// commandButton draws a button under a code span, if the span is a command.
func (c *column) commandButton(box draw.Box, code string) {
	i := slices.IndexFunc(c.in.Panel.Commands, func(b view.Button) bool { return b.Label == code })
	if i < 0 {
		return
	}
	b, style := c.in.Panel.Commands[i], draw.Fill(c.T.Card).Edged(c.T.Wood, 1)
	if b.Off {
		style = draw.Edge(c.T.Line, 1).Dashed(4, 3)
	}
	c.At(draw.Boxes, func() {
		c.Rect(box, style.Round(5).MayCross())
		c.Hit(draw.Hit{Box: ui.Target(box), Line: b.Line, Tip: b.Tip, Say: code, Off: b.Off})
	})
}

func letters(text string) (n int) {
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

const (
	goalIndent = 24
	goalGap    = 4
)

// goalText is the box of a task's text at the current position.
func (c *column) goalText(goal view.Goal) draw.Box {
	width, least := c.w-goalIndent, float32(0)
	if goal.Hint.Line != "" {
		width, least = width-c.ChipWidth(goal.Hint.Label)-8, 24
	}
	height := textHeight(goal.Text, c.T.Words(theme.Body), width)
	return draw.B(c.x+goalIndent, c.y, width, max(height, least))
}

// feedbackText is the box of what is said about the attempts, at the current position.
func (c *column) feedbackText(goal view.Goal) draw.Box {
	box := draw.B(c.x+goalIndent, c.y, c.w-goalIndent, 0)
	if goal.UndoLine != "" {
		box.W, box.H = box.W-c.ChipWidth(c.in.Say("ui.undo"))-8, 24
	}
	if goal.Feedback != "" {
		box.H = max(box.H, textHeight(goal.Feedback, c.T.Words(theme.Body), box.W))
	}
	return box
}

// feedback says why a task is still open, and offers Undo if it can no longer be completed.
func (c *column) feedback(goal view.Goal) {
	box, ink := c.feedbackText(goal), c.T.Wait.Edge
	if label := c.in.Say("ui.undo"); goal.UndoLine != "" {
		ink = c.T.Gone.Edge
		c.At(draw.UI, func() {
			c.Chip(draw.B(box.Right()+8, c.y, c.ChipWidth(label), 24), label,
				ui.Say{Line: goal.UndoLine, Name: label, On: true})
		})
	}
	if goal.Feedback != "" {
		c.prose(box, goal.Feedback, c.T.Words(theme.Body).In(ink), theme.Leading(theme.Body))
	}
	c.y += box.H
}

func (c *column) goalsHeight(goals []view.Goal) (height float32) {
	for _, goal := range goals {
		height += c.goalText(goal).H + c.feedbackText(goal).H + goalGap
	}
	return height
}

// fittingGoals drops tasks until the rest fit: first completed ones, then the last ones.
func (c *column) fittingGoals(height float32) []view.Goal {
	goals := c.in.Panel.Goals
	for len(goals) > 0 && c.goalsHeight(goals) > height {
		if goals[0].Done {
			goals = goals[1:]
		} else {
			goals = goals[:len(goals)-1]
		}
	}
	return goals
}

// goals draws the tasks with their check marks and hint buttons.
func (c *column) goals(goals []view.Goal) {
	leading := theme.Leading(theme.Body)
	for _, goal := range goals {
		box, mark := c.goalText(goal), draw.P(c.x+8, c.y+leading/2)
		c.At(draw.UI, func() {
			if goal.Done {
				c.Circle(mark, 8, draw.Fill(c.T.Live.Edge))
				c.Icon(ui.Check, mark, 9, c.T.Card)
			} else {
				c.Circle(mark, 7, draw.Edge(c.T.Mute, 1.5))
			}
			if hint := goal.Hint; hint.Line != "" {
				c.Chip(draw.B(box.Right()+8, c.y, c.ChipWidth(hint.Label), 24), hint.Label,
					ui.Say{Line: hint.Line, Name: hint.Label, On: hint.On})
			}
		})
		c.prose(box, goal.Text, c.T.Words(theme.Body), leading)
		c.y += box.H
		c.feedback(goal)
		c.y += goalGap
	}
}
