package player

import (
	"highwater/book/lesson"
	"highwater/sim/trace"
)

// Tried returns a run of the same lesson whose timeline has one thing changed, with its own stops.
func (r *Run) Tried(tl *trace.Timeline, stops []lesson.Stop, isHarmless bool) *Run {
	tried := &Run{Lesson: r.Lesson, Variant: r.Variant, Settings: r.Settings, Timeline: tl,
		Stops: stops, Forked: true, ForkStep: tl.Len(), OwnFrom: len(tl.Journal().Lines),
		IsTry: true, IsHarmless: isHarmless, base: r.Home(), walk: tl.Walk(), caches: r.caches}
	tried.finish()
	return tried
}

// Reword changes the lines of a try's stops, which are known only once its run can be read.
func (r *Run) Reword(lineOf func(stop int) lesson.Say) {
	for i := range r.Stops {
		r.Stops[i].Line = lineOf(i)
		r.Stops[i].Say, r.Stops[i].Watch = r.Stops[i].Line, lesson.Say{}
	}
	r.derived.words = stopWords{}
}
