package player

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/trace"
	"highwater/internal/base/subject"
)

// Running returns a played history as a live scenario whose clock can go on from its end. The
// commands that only make the cluster set the scene, and all later ones are the reader's own.
func (r *Run) Running() *Run {
	live := *r.Lesson
	live.ClockRuns, live.Screen = true, "cluster"
	written := r.Home()
	sceneEnd := max(written.Stops[0].Step, 1)
	if r.Forked {
		sceneEnd = max(min(sceneEnd, r.ForkStep), 1)
	}
	stop := lesson.Stop{ID: written.Stops[0].ID, Step: sceneEnd, Sandbox: true, Declares: true,
		Picture: lesson.Picture{Subject: &subject.Subject{All: true}}}
	whole := r.Timeline.Unpinned().WithBoundary(r.Timeline.Len())
	scene := trace.NewPlayer(whole, sceneEnd).Timeline()
	home := &Run{Lesson: &live, Played: written.Played, Written: written,
		Timeline: scene, walk: scene.Walk(),
		Stops: []lesson.Stop{stop}, caches: r.caches}
	home.finish()
	if sceneEnd == whole.Len() {
		return home
	}
	head := NewPlayhead(new(Figure))
	head.Run = home
	head.Fork(whole, sceneEnd, "")
	head.Run.Before = nil // Undo takes back presses and edits, and not the lines that were opened
	return head.Run
}

// WrittenStops are those stops of the history Written through which a running one passes.
func (r *Run) WrittenStops() []lesson.Stop {
	return slices.DeleteFunc(slices.Clone(r.Written.Stops), func(stop lesson.Stop) bool {
		return stop.Step > r.Timeline.Len() || stop.Step > r.Steps[0] &&
			r.Timeline.Step(stop.Step).Hash != r.Written.Timeline.Step(stop.Step).Hash
	})
}

// Return rests where another playhead of the same figure has been left, with its Undo and Redo.
func (p *Playhead) Return(left Playhead) {
	p.Run, p.undone = left.Run, left.undone
	p.Rest(left.Beat)
}

// StepOfPlace is the inverse of Playhead.Place.
func (r *Run) StepOfPlace(place string) (step int, isKnown bool) {
	if beat, isKnown := r.BeatOf(place); isKnown {
		return r.Complete(beat), true
	}
	text, isRelative := strings.CutPrefix(place, "~")
	span, err := api.ParseSpan(text)
	if !isRelative || err != nil {
		return 0, false
	}
	first := r.Timeline.ClockStart(r.Timeline.Len())
	return r.Timeline.StepAt(r.TimeAfter(first).Add(span)), true
}
