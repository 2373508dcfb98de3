package picture

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/app"
	"highwater/viz/bare"
)

// Comparison has the values of a figure's control that an image shows, since its reader cannot
// choose between them.
type Comparison struct {
	control *bare.Control
	shown   []int // positions of the control, from the figure's own
	// hasCards says that every frame names both values and their outcomes.
	hasCards bool
}

// Compare chooses both of two cards, a button for each outcome, or a handle's values on both sides
// of a threshold. It returns nil if the session's figure has nothing to compare.
func Compare(s *app.Session, width float32) *Comparison {
	s.Frame(width, s.FigureHeight(width)) // the report tells how the last frame drew the control
	control := s.FigureReport().Control
	if control == nil || control.At < 0 || s.History().Lesson.IsMachine() {
		return nil
	}
	form := subject.Handle
	if control.Handle != nil && control.Handle.Form != "" {
		form = subject.Form(control.Handle.Form)
	}
	c := &Comparison{control: control, hasCards: hasCards(control, form)}
	switch {
	case c.hasCards:
		c.shown = []int{control.At, 1 - control.At}
	case form == subject.Handle:
		c.shown = acrossThreshold(control)
	default:
		c.shown = distinctOutcomes(control)
	}
	if len(c.shown) < 2 {
		return nil
	}
	return c
}

func hasCards(c *bare.Control, form subject.Form) bool {
	isChoice := form == subject.Switch || form == subject.Buttons
	return isChoice && len(c.Positions) == 2 && c.Positions[0].Outcome != "" &&
		c.Positions[1].Outcome != ""
}

func distinctOutcomes(c *bare.Control) []int {
	shown := []int{c.At}
	for i, p := range c.Positions {
		same := func(other int) bool { return c.Positions[other].Outcome == p.Outcome }
		if p.Outcome != "" && !slices.ContainsFunc(shown, same) {
			shown = append(shown, i)
		}
	}
	return shown
}

// acrossThreshold adds the nearest value with another tone, and prefers to set a good outcome
// against one that is not. Where all have one tone, it adds the farthest with another outcome.
func acrossThreshold(c *bare.Control) []int {
	const good = string(subject.Good)
	own := c.Positions[c.At]
	var opposite, toned, worded []int
	for i, p := range c.Positions {
		switch {
		case p.Outcome == "":
		case (p.Tone == good) != (own.Tone == good):
			opposite = append(opposite, i)
		case p.Tone != own.Tone:
			toned = append(toned, i)
		case p.Outcome != own.Outcome:
			worded = append(worded, i)
		}
	}
	byDistance := func(a, b int) int { return max(a-c.At, c.At-a) - max(b-c.At, c.At-b) }
	switch {
	case opposite != nil:
		return []int{c.At, slices.MinFunc(opposite, byDistance)}
	case toned != nil:
		return []int{c.At, slices.MinFunc(toned, byDistance)}
	case worded != nil:
		return []int{c.At, slices.MaxFunc(worded, byDistance)}
	}
	return nil
}

func (c *Comparison) title(position int) string {
	return c.control.Label + ": " + c.control.Positions[position].Label
}

// Results tells each value with its outcome, as plain text.
func (c *Comparison) Results() (list []string) {
	for _, i := range c.shown {
		list = append(list, c.title(i)+" — "+c.control.Positions[i].Outcome)
	}
	return list
}

func (c *Comparison) choose(s *app.Session, position int) error {
	return s.Do(c.control.Positions[position].Line)
}
