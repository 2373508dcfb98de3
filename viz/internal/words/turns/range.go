package turns

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/lesson"
	"highwater/core/world"
	"highwater/internal/base/subject"
	"highwater/internal/model/conversation"
	"highwater/viz/cluster"
	"highwater/viz/internal/player"
)

// Range is steps First to Last of a run. It begins in the world after step First-1.
type Range struct {
	First, Last int
	// Read is the last step of the windows that have been told, or 0.
	Read int
}

// RangeAt is what to step through from a moment: a figure's range, the scene around the moment, or
// on a running clock the accident or the latest command.
func RangeAt(r *player.Run, f *player.Figure, beat float32) Range {
	switch step := r.Complete(beat); {
	case r.Live() && len(r.Home().Steps) > 0:
		first, _ := opening(r, step)
		return Range{First: first, Last: step}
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
				!strings.HasPrefix(cluster.TopicName(r.World(last), e.Topic), "__") {
				return true
			}
		}
	}
	return false
}

// closingStop is the stop of the lesson's own story at which a range ends, or nil.
func closingStop(r *player.Run, steps Range) (closing *lesson.Stop) {
	for i := range r.Stops {
		stop := &r.Stops[i]
		if !r.Forked && !r.Live() && r.Steps[i] == steps.Last && stop.Scene.From < steps.Last &&
			player.InStory(stop) && stop.Line != (lesson.Say{}) {
			closing = stop
		}
	}
	return closing
}

// On a running clock, a move counts as a cause for moveReach. Without one, only the last
// quietReach is told.
const (
	moveReach  = 2 * api.Minute
	quietReach = 3 * api.Second
)

// opening is the step and the time at which to begin on a running clock: the first move that may
// have led to the harm, or else shortly before it. Every move of a machine counts, since one may
// skip days. A record that was on its way at that move is followed from its sending.
func opening(r *player.Run, last int) (first int, at api.Time) {
	tl, start, all := r.Timeline, r.Home().Steps[0], harms(r.World(last))
	if at = r.TimeAfter(last); len(all) > 0 {
		at = all[0].At
	}
	entries := slices.Clone(tl.Journal().Lines)
	if len(all) == 0 && !r.IsMachine() { // without harm, the reader asks about the latest move
		slices.Reverse(entries)
	}
	for _, entry := range entries {
		moved := r.TimeAfter(entry.At)
		if entry.RunOn || entry.At < start || entry.At >= last || moved > at ||
			!r.IsMachine() && strings.HasPrefix(entry.Text, "wait") ||
			!r.IsMachine() && moved < at.Add(-moveReach) {
			continue
		}
		if len(all) == 0 || !onItsWay(r.World(entry.At), &all[0]) {
			return entry.At + 1, moved
		}
		at = moved
		break
	}
	at = at.Add(-quietReach)
	return max(tl.StepAt(at), start+1), at
}

// onItsWay reports whether a harmed record is among the last that its leader has written.
func onItsWay(w *world.World, d *world.Damage) bool {
	if d.Cluster >= len(w.Clusters) || cluster.TopicIn(w, d.Cluster, d.Topic) == nil {
		return false
	}
	leader, offset := w.Clusters[d.Cluster].LeaderReplica(d.Topic, d.Partition), d.Records[0].Offset
	return leader != nil && leader.Log.HW <= offset && offset <= leader.Log.EndOffset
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
			(r.ScreenAt(stop) != "stage" || len(scene.Play) > 0) &&
			!slices.Contains(scene.Play, event.Rolled.String())}
	shows := func(part string) bool {
		return slices.ContainsFunc(r.StopsOf(scene.Name),
			func(i int) bool { return slices.Contains(r.Stops[i].Picture.Show, part) })
	}
	focus.ShowsDisks, focus.ShowsProducerExpiry = shows("disks"), shows("producer-id-timer")
	focus.ShowsMarkerLimit = shows("mxro") && !shows("mtro")
	focus.ShowsMetadata = shows("mirror-metadata") && !r.Forked
	focus.HidesFollowers = len(scene.Cast.Brokers) == 1 && !r.Forked || focus.ShowsDisks
	if r.Forked { // a fault may hand the work to a broker that the scene leaves out
		focus.Cast.Brokers = nil
	}
	focus.ShowsSites = r.ScreenAt(stop) == "mirror" || r.IsMachine() && len(w.Clusters) > 1
	if focus.ShowsRequests = r.ScreenAt(stop) == "producer"; focus.ShowsRequests {
		focus.HidesFollowers = !slices.Contains(scene.Play, event.Fetched.String())
		focus.Stressed = append(slices.Clip(scene.Play), event.ProducerExpired.String())
	}
	if focus.ShowsSites { // a site has one log, unless the scene names its brokers
		focus.HidesFollowers = len(scene.Cast.Brokers) == 0
		focus.ShowsEpochs = focus.HidesFollowers &&
			slices.Contains(scene.Play, event.LeaderChanged.String())
	}
	if !r.Live() || len(r.Home().Steps) == 0 {
		focus.Subject = r.SceneSubject(stop, w)
		return focus
	}
	focus.Subject = harmed(harms(w))
	for _, d := range harms(w) {
		focus.HarmedAt = max(focus.HarmedAt, d.Records[len(d.Records)-1].At)
		if d.Kind == "reordered" && r.IsMachine() { // the overtaking record matters too
			focus.ShowsRequests, focus.Subject = true, nil
		}
	}
	if first, at := opening(r, steps.Last); first == steps.First && steps.Read < first {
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
