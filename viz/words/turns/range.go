package turns

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/explain/subject"
	"highwater/viz/app/player"
)

// Range is steps First to Last of a run. It begins in the world after step First-1.
type Range struct {
	First, Last int
	// Follow, unless it is empty, names the record that the reader asks about.
	Follow string
	// Branch is set if the range is that of a general "What if", and Written if of a written one.
	Branch  *conversation.Branch
	Written *lesson.WhatIf
	// Verdict is that of a game at the range's end.
	Verdict player.Verdict
	// IsWhole says that it is a whole lesson, whatever its scenes are.
	IsWhole bool
	// Fates is its table, or nil until that has been needed.
	Fates *Fates

	// A Branch takes these from the conversation that it has left.
	stage        *subject.Cast
	offersFaults bool
	// endings is nil until they have been read.
	endings *Endings
}

// RangeAt is what to step through from a moment: a figure's range, the scene around the moment, or
// all that has happened on a running clock.
func RangeAt(r *player.Run, f *player.Figure, beat float32) Range {
	switch step := r.Complete(beat); {
	case r.Live() && len(r.Home().Steps) > 0:
		return Range{First: r.Home().Steps[0] + 1, Last: step}
	case r.Forked && step > r.ForkStep:
		return Range{First: r.ForkStep + 1, Last: r.Timeline.Len()}
	case f.HasRange(r):
		span := f.Span(r)
		steps := Range{First: r.Complete(span.First) + 1, Last: r.Complete(span.Last)}
		// A scene's first picture may already show a request that has been handled.
		if len(span.Stops) > 0 {
			if scene := r.SceneAt(span.Stops[0]); scene.Name != "" &&
				r.StopsOf(scene.Name)[0] == span.Stops[0] {
				steps.First = min(steps.First, SceneRange(r, scene.Name).First)
			}
		}
		if steps.First <= steps.Last {
			return steps
		}
	}
	return SceneRange(r, r.SceneAt(r.StopAhead(beat)).Name)
}

// SceneRange covers a scene's story, with the writes that lead to its first stop.
// A run without stops is one scene.
func SceneRange(r *player.Run, scene string) Range {
	stops := r.StopsOf(scene)
	if len(stops) == 0 {
		return Range{First: 1, Last: r.Timeline.Len()}
	}
	whole := Range{First: r.SceneAt(stops[0]).From + 1, Last: r.Steps[stops[len(stops)-1]]}
	story := slices.DeleteFunc(stops, func(i int) bool { return !player.InStory(&r.Stops[i]) })
	if len(story) == 0 || r.Steps[story[0]] == r.Steps[story[len(story)-1]] {
		return whole
	}
	whole.Last = r.Steps[story[len(story)-1]]
	if !concernsRecords(r, whole.First, r.Steps[story[0]]) {
		whole.First = r.Steps[story[0]] + 1
	}
	return whole
}

// concernsRecords reports whether some steps send, write or judge an application's record.
func concernsRecords(r *player.Run, first, last int) bool {
	kinds := []event.Kind{event.ClientAppended, event.Appended, event.RecordKept}
	for step := first; step <= last; step++ {
		for _, e := range r.Timeline.Step(step).Events {
			if slices.Contains(kinds, e.Kind) &&
				!fate.IsInternal(r.World(last), e.Topic) {
				return true
			}
		}
	}
	return false
}
