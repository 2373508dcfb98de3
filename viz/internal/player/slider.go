package player

import (
	"slices"

	"highwater/core/lesson"
	"highwater/internal/subject"
	"highwater/viz/i18n"
)

// SliderAhead returns the parameter of the slider at the stop that a moment rests at or is heading
// for, with that stop. The parameter is nil if there is none.
func (r *Run) SliderAhead(beat float32) (*lesson.Param, int) {
	i := r.StopAhead(beat)
	if r.Forked || i >= len(r.Stops) {
		return nil, i
	}
	for k := range r.Lesson.Params {
		if p := &r.Lesson.Params[k]; p.Name == r.Stops[i].Slider {
			return p, i
		}
	}
	return nil, i
}

// withValue plays a run with another value of a parameter.
func (lib *Library) withValue(r *Run, p *lesson.Param, value string) (*Run, error) {
	return lib.Play(r.Lesson, r.Variant, WithSetting(slices.Clone(r.Settings), p.Name, value))
}

// NextUnprepared returns, once, each run that a slider leads to, and then nil.
func (lib *Library) NextUnprepared(r *Run, p *lesson.Param) *Run {
	for _, value := range p.Values {
		if other, err := lib.withValue(r, p, value); err == nil && !other.derived.prepared {
			other.derived.prepared = true
			return other
		}
	}
	return nil
}

// Outcomes plays a run with each value of a parameter, and returns the outcome of each at a stop.
// The runs stay in the library, so moving the slider then simulates nothing. A value that cannot be
// played has no outcome; choosing it reports why.
func (lib *Library) Outcomes(r *Run, p *lesson.Param, stop string,
	lang i18n.Lang) []subject.Outcome {
	outcomes := make([]subject.Outcome, len(p.Values))
	for i, value := range p.Values {
		other, err := lib.withValue(r, p, value)
		if err != nil {
			continue
		}
		if at := other.FindStop(stop); at >= 0 {
			outcomes[i] = other.OutcomeAt(other.StopBeat(at), lang)
		}
	}
	return outcomes
}
