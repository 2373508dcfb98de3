package player

import (
	"cmp"
	"slices"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/text/i18n"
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
	if r.partial && value == r.ValueOf(p.Name, p.Default) {
		return r, nil
	}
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
	at, listed := slices.BinarySearchFunc(values, p.Number(own),
		func(value string, n int64) int { return cmp.Compare(p.Number(value), n) })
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
	switch {
	case slices.Contains(p.Values, own) || p.Name == f.Control && own == f.ControlValue:
	case f.IsBare() && at > 0 && at < len(values)-1:
		return slices.Delete(slices.Clone(values), at, at+1)
	case inRange(at-1) && inRange(at+1):
		return p.Values
	}
	return values
}

// Anchor is the run for which a figure is measured and laid out. That is the one with the author's
// value, for every value on the control's axis, so that the picture holds still under the handle.
func (f *Figure) Anchor(lib *Library, r *Run) *Run {
	if r.IsMachine() {
		return r.FirstWorld()
	}
	p := f.Controlled(r.Lesson)
	if p == nil || !f.HasRange(r) || r.Forked {
		return r
	}
	anchor, err := lib.withValue(r, p, f.ControlValue)
	if err != nil || len(f.Ticks(r, p)) != len(f.Ticks(anchor, p)) {
		return r
	}
	return anchor
}

// Drag plays a figure's run with a value that the handle passes. Only its range is simulated, and
// the library does not keep it.
func (f *Figure) Drag(lib *Library, r *Run, p *lesson.Param, value string) (*Run, error) {
	if slices.Contains(f.Ticks(r, p), value) {
		return lib.withValue(r, p, value)
	}
	own := r.Lesson.Spelled(WithSetting(slices.Clone(r.Settings), p.Name, value))
	played, err := r.Lesson.PlayUntil(f.To, r.Variant, own, cmp.Or(lib.dragged, r.Timeline))
	if err != nil {
		return nil, err
	}
	lib.dragged = played.Timeline
	dragged := lib.newRun(played, r.Variant, own)
	dragged.partial = true
	return dragged, nil
}

// IsPartial reports whether the run ends with the range of the figure that it was played for.
func (r *Run) IsPartial() bool { return r.partial }
