package player

import (
	"highwater/book/lesson"
	"slices"
)

// thresholdSearch is the search of a slider at a stop, under the other values of a run.
type thresholdSearch struct {
	of  *lesson.Lesson
	key string
	*lesson.Search
}

// Search returns the search for the thresholds of a slider, which goes on where it was left. It is
// nil if the parameter has no unit.
func (lib *Library) Search(r *Run, p *lesson.Param, stop string) *lesson.Search {
	if p.Range.Unit == "" {
		return nil
	}
	key := runKey(r.Lesson, r.Variant, WithSetting(slices.Clone(r.Settings), p.Name, stop))
	if lib.search == nil || lib.search.of != r.Lesson || lib.search.key != key {
		lib.search = &thresholdSearch{of: r.Lesson, key: key,
			Search: r.Lesson.Search(p, stop, r.Variant, r.Settings)}
	}
	return lib.search.Search
}
