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
	case r.Live() && len(r.Home().Steps) > 0:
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

// On a running clock, a move counts as a cause for moveReach. Without one, only the last
// quietReach is told.
const (
	moveReach  = 2 * api.Minute
	quietReach = 3 * api.Second
)

// liveRange begins at the first move that may have led to the harm, or else shortly before it.
// Every move of a machine counts, since one may skip days.
func liveRange(r *player.Run, last int) Range {
	tl, start, at := r.Timeline, r.Home().Steps[0], momentOf(r, last)
	first := tl.StepAt(at)
	for _, entry := range tl.Journal().Lines {
		if entry.RunOn || entry.At < start || entry.At >= last ||
			!r.IsMachine() && r.TimeAfter(entry.At) < at.Add(-moveReach) {
			continue
		}
		if entry.At < first || len(harms(r.World(last))) == 0 {
			first = entry.At + 1
		}
		break
	}
	return Range{First: max(first, start+1), Last: last}
}

// momentOf is shortly before the harmed record was sent, or else before the end of a step.
func momentOf(r *player.Run, step int) api.Time {
	at := r.TimeAfter(step)
	if all := harms(r.World(step)); len(all) > 0 {
		at = min(all[0].At, all[0].Records[0].At)
	}
	return at.Add(-quietReach)
}

// harms are the damages that name a record.
func harms(w *world.World) []world.Damage {
	return slices.DeleteFunc(slices.Clone(w.Damage()),
		func(d world.Damage) bool { return len(d.Records) == 0 })
}

// focusOf is what the scene at the end of a range draws. In an accident it is the harmed record.
func focusOf(r *player.Run, steps Range) conversation.Focus {
	stop := 0
	for stop < len(r.Steps)-1 && r.Steps[stop] < steps.Last {
		stop++
	}
	scene, w := r.SceneAt(stop), r.World(steps.Last)
	focus := conversation.Focus{Cast: scene.Cast, Stressed: scene.Play,
		HidesSegments: len(r.Stops) > 0 && (!r.Live() || r.IsMachine()) &&
			r.ScreenAt(stop) != "stage" &&
			!slices.Contains(scene.Play, event.Rolled.String())}
	if r.ScreenAt(stop) == "producer" {
		focus.HidesFollowers = !slices.Contains(scene.Play, event.Fetched.String())
		focus.Stressed = append(slices.Clip(scene.Play), event.ProducerExpired.String())
	}
	if !r.Live() {
		focus.Subject = r.SceneSubject(stop, w)
		return focus
	}
	focus.Subject = harmed(harms(w))
	if at := momentOf(r, steps.Last); steps.First <= steps.Last &&
		r.Timeline.ClockSpan(steps.First) > 0 && at < r.TimeAfter(steps.First) {
		focus.Since = at
	}
	return focus
}

func harmed(harms []world.Damage) *subject.Subject {
	s := &subject.Subject{}
	for _, d := range harms {
		record := &d.Records[0]
		if record.Key != "" {
			s.Keys = append(s.Keys, subject.Key{Name: record.Key, Value: record.Value,
				HasValue: true})
		}
		for _, offset := range []int64{record.Offset, record.Related} {
			if offset >= 0 {
				s.Offsets = append(s.Offsets, subject.Offsets{First: offset, Last: offset,
					Partition: &subject.Partition{Topic: d.Topic, Index: d.Partition}})
			}
		}
	}
	return s
}
