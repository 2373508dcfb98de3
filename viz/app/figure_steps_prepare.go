package app

import (
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
)

// preparedSteps is a figure's conversation, read and measured before its reader asks for it.
// Nobody has moved in it. It is zero if there is none.
type preparedSteps struct {
	steps   *stepper.Stepper
	framing player.Framing
}

// PrepareSteps does the slow part of opening a bare figure's steps in a width, and changes nothing
// that can be seen. A front end calls it while it is idle.
func (s *Session) PrepareSteps(width float32) {
	if s.steps != nil || !s.stepsThroughWholeRange() || s.comparison.Beside() != nil {
		return
	}
	ahead := s.restingAt(s.run(), s.figure.Span(s.run()).Last)
	ahead.steps = stepper.New(s.texts, ahead.playhead, s.figure, "", player.Verdict{})
	if ahead.steps.IsReading() {
		ahead.steps.Close()
		return
	}
	ahead.stepping = figureSteps{first: ahead.steps, control: s.stepsParam()}
	ahead.fitFigure(width)
	s.prepared = preparedSteps{steps: ahead.steps, framing: s.figure.Framing()}
}

// stepsThroughWholeRange reports whether the steps are the same wherever the figure's playhead is.
func (s *snapshot) stepsThroughWholeRange() bool {
	r := s.run()
	return s.figure.IsBare() && !r.Live() && !r.Forked && len(s.figureScenes()) <= 1
}

// takePrepared returns them only once, and only for the run and the range that they tell.
func (s *Session) takePrepared() *stepper.Stepper {
	p := s.prepared
	s.prepared = preparedSteps{}
	if p.steps == nil || p.steps.Head.Run != s.run() || p.framing != s.figure.Framing() {
		return nil
	}
	return p.steps
}
