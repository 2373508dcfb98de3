package app

import (
	"slices"

	"highwater/viz/draw"
)

// PrepareImage finishes what a picture on screen would still work out, and hides the buttons of the
// steps. It is for a session that is not on screen.
func (s *Session) PrepareImage() {
	for !s.History().Lesson.ClockRuns && s.Study(1) { // the thresholds of a slider
	}
	s.HideStepButtons()
}

// ImageFrame is a copy of Frame without a bare figure's handle, which nobody can move in an image.
func (s *Session) ImageFrame(width, height float32) *draw.Frame {
	f := *s.Frame(width, height)
	if s.FigureHeight(width) > 0 {
		f.Ops = slices.DeleteFunc(slices.Clone(f.Ops),
			func(op draw.Op) bool { return f.Groups[op.Group].Role == draw.RoleHandle })
	}
	return &f
}
