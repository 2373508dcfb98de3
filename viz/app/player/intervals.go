package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/explain/interval"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// partOfInterval names the optional parts that stand for intervals of the time strip.
var partOfInterval = map[interval.Kind]string{interval.Retries: "retries",
	interval.Away: "downtime", interval.Tombstone: "time-axis", interval.Horizon: "time-axis",
	interval.Fencing: "timers", interval.UntilCleaner: "timers"}

// foundIntervals are those of one stop. A frame of a transition asks for two stops.
type foundIntervals struct {
	names []interval.Name
	list  []interval.Interval
}

// StopStep is the step of a stop, or the last one for the stop after the last.
func (r *Run) StopStep(stop int) int {
	if stop < len(r.Stops) {
		return r.Steps[stop]
	}
	return r.Timeline.Len()
}

// Intervals returns those of the time strip on the way to a stop, which may be the one after the
// last. A task has only what the learner starts.
func (f *Figure) Intervals(r *Run, stop int) []interval.Interval {
	declared := r.stopInForce(stop)
	if declared == nil || r.Live() {
		return nil
	}
	parts, step := f.override(r.partsAt(stop, f.Full)), r.StopStep(stop)
	names, _ := interval.Parse(declared.Picture.Time) // the lesson has checked them
	if declared.Picture.Time == nil {
		names = r.intervalsOfParts(&parts, step)
	}
	previous := 0
	if stop > 0 {
		previous = r.Steps[stop-1]
	}
	names = slices.DeleteFunc(names, func(name interval.Name) bool {
		return slices.Contains(parts.Hidden, partOfInterval[name.Kind])
	})
	if len(names) == 0 || len(names) == 1 && names[0].Kind == interval.Wait { // it races nothing
		return nil
	}
	found := r.derived.intervals[stop]
	if !slices.Equal(found.names, names) {
		query := interval.Query{Names: names, Stop: step, Previous: previous, World: r.World(step),
			Future: r.caches.futureIn(r.Lesson)}
		if declared.Sandbox {
			query.After = declared.Step
		}
		found = foundIntervals{names: names, list: interval.Find(r.Timeline, query)}
		if r.derived.intervals == nil {
			r.derived.intervals = map[int]foundIntervals{}
		}
		r.derived.intervals[stop] = found
	}
	if declared.Picture.Time == nil && found.list[0].From.Step == 0 {
		return nil
	}
	return found.list
}

// intervalsOfParts is the strip of a stop without time=, which its optional parts ask for.
func (r *Run) intervalsOfParts(parts *subject.Parts, step int) (names []interval.Name) {
	if parts.Arrangement == subject.Sites && parts.Shows("retries") {
		return []interval.Name{{Kind: interval.Retries}}
	}
	if parts.Arrangement != subject.Logs || !parts.Shows("time-axis") {
		return nil
	}
	w := r.World(step)
	if topic := cluster.Topic(w, cluster.FirstTopic(w)); topic == nil || !topic.Config.Compact {
		return nil
	}
	if name := r.absentConsumer(w, step); name != "" && parts.Shows("downtime") {
		names = append(names, interval.Name{Kind: interval.Away, Of: name})
	}
	return append(names, interval.Name{Kind: interval.Tombstone},
		interval.Name{Kind: interval.Horizon})
}

// absentConsumer is the subject's consumer, or else the first that resumes where it stopped.
func (r *Run) absentConsumer(w *world.World, step int) string {
	about := r.stopInForce(r.StopAhead(r.Plan.Beat(step))).Picture.Subject
	for _, c := range cluster.ConsumerList(w) {
		if named := about != nil && len(about.Clients) > 0; named && about.HasClient(c.Name) ||
			!named && c.Group != "" {
			return c.Name
		}
	}
	return ""
}

// IntervalsByValue returns the intervals at a stop for each tick of a parameter. A value that
// cannot be played has none.
func (f *Figure) IntervalsByValue(lib *Library, r *Run, p *lesson.Param,
	stop string) [][]interval.Interval {
	ticks := f.Ticks(r, p)
	all := make([][]interval.Interval, len(ticks))
	for i, value := range ticks {
		if other, err := lib.withValue(r, p, value); err == nil && other.FindStop(stop) >= 0 {
			all[i] = f.Intervals(other, other.FindStop(stop))
		}
	}
	return all
}
