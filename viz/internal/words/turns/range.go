package turns

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/internal/model/conversation"
	"highwater/viz/internal/player"
)

// Range is steps First to Last of a run. It begins in the world after step First-1.
type Range struct{ First, Last int }

// RangeAt is what to step through from a moment: a figure's range, the scene around the moment, or
// on a running clock the accident or the latest command.
func RangeAt(r *player.Run, f *player.Figure, beat float32) Range {
	switch step := r.Complete(beat); {
	case r.Live():
		return liveRange(r, step)
	case r.Forked && step > r.ForkStep:
		return Range{First: r.ForkStep + 1, Last: r.Timeline.Len()}
	case f.HasRange(r):
		span := f.Span(r)
		steps := Range{First: r.Complete(span.First) + 1, Last: r.Complete(span.Last)}
		// A scene's first picture may already show a request that has been handled.
		if len(span.Stops) > 0 {
			if scene := r.SceneAt(span.Stops[0]); scene.Name != "" &&
				r.StopsOf(scene.Name)[0] == span.Stops[0] {
				steps.First = min(steps.First, scene.From+1)
			}
		}
		if steps.First <= steps.Last {
			return steps
		}
	}
	return SceneRange(r, r.SceneAt(r.StopAhead(beat)).Name)
}

// SceneRange covers a scene from its mark to its last stop. A run without stops is one scene.
func SceneRange(r *player.Run, scene string) Range {
	stops := r.StopsOf(scene)
	if len(stops) == 0 {
		return Range{First: 1, Last: r.Timeline.Len()}
	}
	return Range{First: r.SceneAt(stops[0]).From + 1, Last: r.Steps[stops[len(stops)-1]]}
}

// recent is how far back a running cluster is opened if nothing has gone wrong.
const recent = api.Minute

// liveRange begins at the last move before the harmed record was sent, or else with that record.
func liveRange(r *player.Run, last int) Range {
	tl, start := r.Timeline, r.Home().Timeline.Len()
	if len(r.Home().Steps) > 0 {
		start = r.Home().Steps[0]
	}
	at := r.TimeAfter(last)
	first := tl.StepAt(at.Add(-recent))
	if d := harm(r.World(last)); d != nil {
		at = min(d.At, d.Records[0].At)
		first = tl.StepAt(at.Add(-api.Second))
	}
	for _, entry := range tl.Journal().Lines {
		if !entry.RunOn && entry.At >= start && entry.At < last &&
			r.TimeAfter(entry.At) >= at.Add(-recent) {
			if first = min(first, entry.At+1); at == r.TimeAfter(last) {
				first = entry.At + 1
			}
			break
		}
	}
	return Range{First: max(first, start+1), Last: last}
}

// harm is the first damage that names a record, or nil.
func harm(w *world.World) *world.Damage {
	for _, d := range w.Damage() {
		if len(d.Records) > 0 {
			return &d
		}
	}
	return nil
}

// focusOf is what the scene at the end of a range draws. In an accident it is the harmed record.
func focusOf(r *player.Run, steps Range) conversation.Focus {
	stop := 0
	for stop < len(r.Steps)-1 && r.Steps[stop] < steps.Last {
		stop++
	}
	scene, w := r.SceneAt(stop), r.World(steps.Last)
	focus := conversation.Focus{Cast: scene.Cast, Stressed: scene.Play,
		HidesSegments: len(r.Stops) > 0 && r.ScreenAt(stop) != "stage" &&
			!slices.Contains(scene.Play, event.Rolled.String())}
	if d := harm(w); d != nil && r.Live() {
		focus.Subject = harmed(d)
	} else if !r.Live() {
		focus.Subject = r.SceneSubject(stop, w)
	}
	return focus
}

func harmed(d *world.Damage) *subject.Subject {
	s, record := &subject.Subject{}, &d.Records[0]
	for _, offset := range []int64{record.Offset, record.Related} {
		if offset >= 0 {
			s.Offsets = append(s.Offsets, subject.Offsets{First: offset, Last: offset,
				Partition: &subject.Partition{Topic: d.Topic, Index: d.Partition}})
		}
	}
	if record.Key != "" {
		s.Keys = []subject.Key{{Name: record.Key, Value: record.Value, HasValue: true}}
	}
	return s
}
