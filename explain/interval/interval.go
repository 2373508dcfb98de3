package interval

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
)

// Trace is the steps of a run, counted from 1.
type Trace interface {
	Len() int
	Step(n int) event.Step
	World(n int) *world.World
}

// Moment is a time, and the step from which it is known. That step can come long before the time.
type Moment struct {
	At   api.Time
	Step int
}

// Known reports whether the moment is known once a step is complete.
func (m Moment) Known(step int) bool { return m.Step > 0 && m.Step <= step }

// Interval is a stretch of the cluster's time that the strip under a picture draws. For example, a
// broker's outage is one and a tombstone's delete.retention.ms another, and the reader sees which
// ends first.
//
// Its moments come from the trace's events and the world's timers, and are never estimated.
type Interval struct {
	Kind Kind
	Node api.NodeID
	// From is zero if the interval does not begin, and To if no event or timer ends it.
	From, To Moment
	// Cancelled is when it ceased to matter, without reaching its end.
	Cancelled Moment
	// AtStop is the time of the stop that was asked about.
	AtStop Moment
	// Marks are the failed attempts within it, and MarksMax is how many are allowed.
	Marks    []Moment
	MarksMax int64
	// Config is the setting that determines the length, and Configured its value, if it is a time.
	Config     string
	Configured api.Span
	// Timer is when Configured begins to count, in a limit of two parts. It is zero in others.
	Timer Moment
	// Postponed says that compaction had passed the record before, without starting its timer.
	Postponed bool
	// Coordinated says that the record waits for all replicas after its end, until it is Removed.
	Coordinated bool
	Removed     Moment
	// Stalled says that an offline broker's process is only suspended, and Marker that the record
	// is a transaction marker and not a tombstone.
	Stalled, Marker bool

	pairing *pairing     // the events that delimit it; may be nil
	start   *event.Event // the event that began it; may be nil
	// last is the world at its end, or at the stop if it lasts longer. It is set for readSetting.
	last *world.World
}

// Length is the time from its start to its end, if it has both.
func (v *Interval) Length() (api.Span, bool) {
	return api.Span(v.To.At - v.From.At), v.From.Step > 0 && v.To.Step > 0
}

// Query asks for the intervals of a stop. They must begin in the steps After < n ≤ Stop.
type Query struct {
	Names       []Name
	After, Stop int
	// Previous is the step of the stop before.
	Previous int
	// World is the world after step Stop, which has the clients and their configs.
	World *world.World
	// Future, which may be nil, saves work between queries about the runs of one lesson.
	Future *Future
}

// Find returns an interval for each name. The first is the latest of its kind, and the others are
// those that begin nearest to it. Their ends may lie after the stop.
func Find(trace Trace, q Query) []Interval {
	h := history{trace: trace, world: q.World, since: q.Previous, stop: q.Stop, future: q.Future}
	if h.future == nil {
		h.future = new(Future)
	}
	found := make([]Interval, len(q.Names))
	for i, name := range q.Names {
		all := slices.DeleteFunc(name.Kind.rule().find(h, name), func(v Interval) bool {
			return v.From.Step <= q.After || v.From.Step > q.Stop
		})
		switch {
		case len(all) == 0:
			found[i].Node = h.node(name)
		case i > 0 && found[0].From.Step > 0:
			found[i] = nearest(all, found[0].From.At)
		default:
			found[i] = latest(all, q.Stop)
		}
		found[i].Kind = name.Kind
		found[i].AtStop = Moment{At: q.World.Now, Step: q.Stop}
		h.complete(&found[i])
	}
	return found
}

// latest passes over an interval that begins only because the one before it has ended.
func latest(all []Interval, stop int) Interval {
	last := all[len(all)-1]
	if len(all) > 1 && !last.To.Known(stop) && all[len(all)-2].To == last.From {
		return all[len(all)-2]
	}
	return last
}

func nearest(all []Interval, at api.Time) Interval {
	distance := func(v Interval) api.Time { return max(v.From.At-at, at-v.From.At) }
	best := all[0]
	for _, v := range all {
		if distance(v) < distance(best) {
			best = v
		}
	}
	return best
}
