package player

import (
	"cmp"
	"slices"

	"highwater/core/lesson"
	"highwater/internal/base/subject"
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

// OutcomeWith plays a run with another value of a parameter, and returns its outcome at a stop. The
// run stays in the library, so moving the slider there simulates nothing. A value that cannot be
// played has no outcome; choosing it reports why.
func (lib *Library) OutcomeWith(r *Run, p *lesson.Param, value, stop string,
	lang i18n.Lang) subject.Outcome {
	if other, err := lib.withValue(r, p, value); err == nil && other.FindStop(stop) >= 0 {
		return other.OutcomeAt(other.StopBeat(other.FindStop(stop)), lang)
	}
	return subject.Outcome{}
}

// Values are those of a parameter that the reader can step through: the listed ones, the author's
// own in a figure, and the one in effect. Only a parameter with a unit has any but the first.
func (f *Figure) Values(r *Run, p *lesson.Param) []string {
	values := p.Values
	if p.Name == f.Control {
		values = withOwn(p, values, f.ControlValue)
	}
	return withOwn(p, values, r.ValueOf(p.Name, p.Default))
}

func withOwn(p *lesson.Param, values []string, own string) []string {
	if p.Range.Unit == "" || slices.Contains(values, own) {
		return values
	}
	at, listed := slices.BinarySearchFunc(values, own,
		func(a, b string) int { return cmp.Compare(p.Number(a), p.Number(b)) })
	if listed {
		return values
	}
	return slices.Insert(slices.Clone(values), at, own)
}

// Ticks are the Values that divide a slider's axis. One that the reader has dragged to lies between
// them, so that the axis stays in place.
func (f *Figure) Ticks(r *Run, p *lesson.Param) []string {
	values, own := f.Values(r, p), r.ValueOf(p.Name, p.Default)
	at := slices.Index(values, own)
	inRange := func(i int) bool {
		return i >= 0 && i < len(values) && p.Range.Has(p.Number(values[i]))
	}
	if f.IsBare() || slices.Contains(p.Values, own) || !inRange(at-1) || !inRange(at+1) {
		return values
	}
	return p.Values
}
