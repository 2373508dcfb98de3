package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/text/i18n"
)

// parting is the result of Figure.Parting for the run with the author's value.
type parting struct {
	anchor *Run
	stop   string
}

// Parting is the stop after which the runs of the figure's control part, or -1. A setting makes the
// worlds differ from the start, so that counts only if no stop is told differently.
func (f *Figure) Parting(lib *Library, r *Run) int {
	p := f.Controlled(r.Lesson)
	if p == nil || r.Forked {
		return -1
	}
	if anchor := f.Anchor(lib, r); f.parting.anchor != anchor {
		f.parting = parting{anchor: anchor, stop: f.findParting(anchor, f.RunsOf(lib, anchor, p))}
	}
	if f.parting.stop == "" {
		return -1
	}
	return r.FindStop(f.parting.stop)
}

func (f *Figure) findParting(r *Run, runs []*Run) string {
	stops := f.Span(r).Stops
	worldsDiffer := func(runs []*Run, stop int) bool { return r.DiffersFrom(runs, r.Steps[stop]) }
	for _, differs := range []func([]*Run, int) bool{r.isToldDifferently, worldsDiffer} {
		for i := 1; i < len(stops); i++ {
			if differs(runs, stops[i]) {
				return r.Stops[stops[i-1]].ID
			}
		}
	}
	return ""
}

// isToldDifferently reports whether one of some runs has another line or outcome at a stop.
func (r *Run) isToldDifferently(runs []*Run, stop int) bool {
	outcome := r.OutcomeAt(r.StopBeat(stop), i18n.EN)
	return slices.ContainsFunc(runs, func(other *Run) bool {
		i := other.FindStop(r.Stops[stop].ID)
		return i < 0 || other.Stops[i].Line != r.Stops[stop].Line ||
			other.OutcomeAt(other.StopBeat(i), i18n.EN) != outcome
	})
}

// DiffersFrom reports whether one of some runs has another world at a step.
func (r *Run) DiffersFrom(runs []*Run, step int) bool {
	return step > 0 && slices.ContainsFunc(runs, func(other *Run) bool {
		return other.Timeline.Len() < step ||
			other.Timeline.Step(step).Hash != r.Timeline.Step(step).Hash
	})
}

// HasCards reports whether a control switches a bare figure between two runs.
func (f *Figure) HasCards(r *Run, p *lesson.Param, stop int) bool {
	form := r.FormOf(p, stop)
	return f.IsBare() && (form == subject.Switch || form == subject.Buttons) &&
		len(f.Ticks(r, p)) == 2
}
