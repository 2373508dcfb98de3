package player

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/explain/subject"
)

// SceneAt is the scene on the way to a stop, which may be the one after the last.
func (r *Run) SceneAt(stop int) subject.Scene {
	if declared := r.stopInForce(stop); declared != nil {
		return declared.Scene
	}
	return subject.Scene{}
}

// ScreenAt names the screen that draws the way to a stop.
func (r *Run) ScreenAt(stop int) string { return cmp.Or(r.SceneAt(stop).Screen, r.Lesson.Screen) }

// SceneNames lists the scenes that have a mark.
func (r *Run) SceneNames() (names []string) {
	for i := range r.Stops {
		if name := r.Stops[i].Scene.Name; name != "" {
			names = append(names, name)
		}
	}
	return slices.Compact(names)
}

// StopsOf lists the stops of a scene.
func (r *Run) StopsOf(scene string) (stops []int) {
	for i := range r.Stops {
		if r.Stops[i].Scene.Name == scene {
			stops = append(stops, i)
		}
	}
	return stops
}

// Climax is the stop whose outcome a control is judged by, seen from one of its scene's stops.
func (r *Run) Climax(stop int) int {
	scene := r.SceneAt(stop)
	if scene.Control == "" {
		return stop
	}
	if climax := lesson.Climax(r.Stops, scene.Name); climax >= 0 {
		return climax
	}
	return stop
}

// SharesStop reports whether another run has come to a stop in the same way, and draws it alike.
func (r *Run) SharesStop(other *Run, stop int) bool {
	step := r.Steps[stop]
	if step == 0 || stop >= len(other.Stops) || other.Steps[stop] != step {
		return false
	}
	own, theirs := &r.Stops[stop], &other.Stops[stop]
	return r.Timeline.Step(step).Hash == other.Timeline.Step(step).Hash && own.ID == theirs.ID &&
		own.Outcome == "" && reflect.DeepEqual(own.Picture, theirs.Picture)
}

// FormOf is the look of a parameter's control at a stop.
func (r *Run) FormOf(p *lesson.Param, stop int) subject.Form {
	if scene := r.SceneAt(stop); scene.Control == p.Name {
		return scene.Form
	}
	const choices = 3 // two are labelled at the ends of a rail, and more buttons would not fit
	isNumber := func(value string) bool { return strings.IndexAny(value, "-0123456789") == 0 }
	if len(p.Values) == choices && !slices.ContainsFunc(p.Values, isNumber) {
		return subject.Buttons // names have no order to slide along
	}
	return subject.Handle
}

// ShownStops are those stops of a scene whose pictures the figure can show.
func (f *Figure) ShownStops(r *Run, scene string) []int {
	stops := r.StopsOf(scene)
	if !f.HasRange(r) {
		return stops
	}
	span := f.Span(r)
	first, last := r.StopAhead(span.First), r.StopAhead(span.Last)
	return slices.DeleteFunc(stops, func(i int) bool { return i < first || i > last })
}

// Controls are the parameters that the reader can change within a scene.
func (f *Figure) Controls(r *Run, scene string) (params []*lesson.Param) {
	for i := 0; i < len(r.Lesson.Params) && !r.IsTry; i++ {
		p := &r.Lesson.Params[i]
		slides := slices.ContainsFunc(r.Stops, func(stop lesson.Stop) bool {
			return stop.Scene.Name == scene && stop.Slider == p.Name
		})
		if f.IsBare() && p.Name == f.Control || !f.IsBare() && slides {
			params = append(params, p)
		}
	}
	return params
}

// RunsOf returns the runs between which some controls switch, the given one among them. Their order
// does not depend on the value in effect.
func (f *Figure) RunsOf(lib *Library, r *Run, controls ...*lesson.Param) (runs []*Run) {
	included := false
	for _, p := range controls {
		for _, value := range f.Values(r, p) {
			if value == r.ValueOf(p.Name, p.Default) && !r.Forked {
				runs, included = append(runs, r), true
				continue
			}
			// A value that cannot be played is reported when it is chosen.
			if other, err := lib.withValue(r, p, value); err == nil {
				runs = append(runs, other)
			}
		}
	}
	if !included {
		runs = append(runs, r)
	}
	return runs
}

// SceneAround names the scene that has begun before a step, and has a stop after it, or is empty.
func (r *Run) SceneAround(step int) string {
	for i := range r.Stops {
		if stop := &r.Stops[i]; stop.Scene.From < step && step < stop.Step {
			return stop.Scene.Name
		}
	}
	return ""
}

// EnterScene rests at the end of a copy of a fork that is drawn as a scene of its lesson. A fork
// that leaves the lesson before that scene's first stop would otherwise be the previous scene's.
func (p *Playhead) EnterScene(name string) {
	r := *p.Run
	stops := r.Home().StopsOf(name)
	if len(stops) == 0 || len(r.StopsOf(name)) > 0 {
		return
	}
	first := r.Home().Stops[stops[0]]
	first.Step = min(first.Step, r.ForkStep+1)
	r.Stops = append(slices.Clip(r.Stops), first)
	r.finish()
	p.Run = &r
	p.Rest(r.Plan.Total)
}
