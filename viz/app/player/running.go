package player

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/trace"
)

// Running returns a played history as a live scenario whose clock can go on from its end. The
// commands that only make the cluster, or else those above its goal, set the scene. All later ones
// are the reader's own.
func (r *Run) Running() *Run {
	live := *r.Lesson
	live.ClockRuns, live.Screen = true, "cluster"
	written := r.Home()
	sceneEnd := max(cmp.Or(written.Goal.Step, written.Stops[0].Step), 1)
	for written.Timeline.ClockSpan(sceneEnd) > 0 { // it may be folded later
		sceneEnd--
	}
	if r.Forked {
		sceneEnd = max(min(sceneEnd, r.ForkStep), 1)
	}
	stop := lesson.Stop{ID: written.Stops[0].ID, Step: sceneEnd, Sandbox: true,
		Picture: lesson.Picture{Subject: &subject.Subject{All: true}}}
	written.giveGoal(&stop)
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

// PlayFromGoal plays a running history from its goal line on. Its time passes in ticks, so
// that it moves as it would have under the reader's presses.
func (p *Playhead) PlayFromGoal() error {
	r := p.Run
	again := trace.NewPlayer(r.Timeline, r.Steps[0])
	for _, entry := range r.Timeline.Journal().Lines {
		if entry.At < r.Steps[0] || entry.IsClock() {
			continue
		}
		err := tickTo(again, r.TimeAfter(entry.At))
		if err == nil {
			err = again.Again(entry, trace.StepsMax)
		}
		if err != nil {
			return err
		}
	}
	if err := tickTo(again, r.TimeAfter(r.Timeline.Len())); err != nil {
		return err
	}
	p.Run = r.continued(again.Timeline().WithBoundary(again.Len()))
	goalAt := r.Written.TimeAfter(r.Written.Goal.Step)
	p.Rest(p.Run.Plan.Beat(p.Run.Timeline.StepAt(goalAt)))
	p.Playing = true
	return nil
}

func tickTo(p *trace.Player, end api.Time) (err error) {
	for err == nil && p.World().Now < end {
		err = p.RunClock(min(TickLength, api.Span(end-p.World().Now)))
	}
	return err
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
