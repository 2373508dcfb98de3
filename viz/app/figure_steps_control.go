package app

import (
	"slices"

	"highwater/book/lesson"
	"highwater/sim/line"
	"highwater/text/sorting"
	"highwater/viz/app/stepper"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
)

// A scene's control stays while its steps are open. Closing them brings back the earlier value.

// stepsParam is nil if there is no control, or if another value would drop the reader's commands.
func (s *snapshot) stepsParam() *lesson.Param {
	if r := s.run(); s.figure.IsBare() && !r.Live() && !r.Forked {
		return s.figure.Controlled(r.Lesson)
	}
	return nil
}

// setInSteps tells the same range with another value.
func (s *Session) setInSteps(l line.Line) error {
	told := s.steps
	if err := s.set(l); err != nil {
		return err
	}
	if err := s.openSteps(stepper.Start, ""); err != nil {
		return err
	}
	s.steps.Continue(told, s.lang)
	return nil
}

// controlInSteps lists the value with which the steps were opened, the nearest that ends otherwise,
// and then the rest by their distance. So even a narrow figure offers both outcomes.
func (s *snapshot) controlInSteps() (control stepview.Control) {
	p := s.stepping.control
	if p == nil {
		return control
	}
	opened := s.stepping.first.Head.Run
	values, still := s.figure.Values(opened, p), ""
	if i := s.figure.StillStop(opened); i >= 0 {
		still = opened.Stops[i].ID
	}
	positions := s.at(opened, 0).positionsOf(p, values, still)
	for i, position := range positions {
		control.Values = append(control.Values, stepview.Value{Place: i, Say: ui.Say{
			Name: plain(position.Label), Line: position.Line,
			On: values[i] == s.run().ValueOf(p.Name, p.Default)}})
	}
	own := max(slices.Index(values, opened.ValueOf(p.Name, p.Default)), 0)
	distance := func(v stepview.Value) int { return max(v.Place-own, own-v.Place) }
	sorting.Stable(control.Values,
		func(a, b stepview.Value) int { return distance(a) - distance(b) })
	endsOtherwise := func(v stepview.Value) bool {
		return positions[v.Place].Tone != positions[own].Tone
	}
	if other := slices.IndexFunc(control.Values, endsOtherwise); other > 1 {
		value := control.Values[other]
		control.Values = slices.Insert(slices.Delete(control.Values, other, other+1), 1, value)
	}
	control.Label = plain(s.renamed(p.Title))
	// A written branch plays its own commands, whichever value the story had.
	control.IsHidden = s.steps != nil && s.steps.IsWritten()
	return control
}
