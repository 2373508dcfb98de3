package scene

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

const choiceGap = 8

// choiceBoxes places a choice at the column's position: its label before the options if they fit
// in one row with it, and otherwise above them.
func (c *column) choiceBoxes(group view.ChoiceGroup) (label, options draw.Box) {
	words := c.labelFont()
	label = draw.B(c.x, c.y, words.Width(group.Label)+2, chipHeight)
	width := label.W + 2
	for _, option := range group.Options {
		width += choiceGap + c.ChipWidth(option.Label)
	}
	if width <= c.w {
		return label, draw.B(label.Right()+choiceGap, c.y, c.w-label.W-choiceGap, chipHeight)
	}
	label.W, label.H = min(label.W, c.w), 20
	return label, draw.B(c.x, label.Bottom()+2, c.w, c.chipsHeight(group.Options, c.w))
}

func (c *column) labelFont() draw.Words { return c.T.Words(theme.Small).Bold().In(c.T.Mute) }

func (c *column) choicesHeight(groups []view.ChoiceGroup) (height float32) {
	for _, group := range groups {
		_, options := c.choiceBoxes(group)
		height += options.Bottom() - c.y + choiceGap
	}
	return height
}

// choices draws the labelled choices that fit.
func (c *column) choices(groups []view.ChoiceGroup) {
	for _, group := range groups {
		label, options := c.choiceBoxes(group)
		if options.Bottom() > c.end {
			return
		}
		write(c.Kit, label, group.Label, c.labelFont())
		c.chips(group.Options, options)
		c.y = options.Bottom() + choiceGap
	}
}
