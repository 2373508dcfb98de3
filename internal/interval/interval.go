package interval

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/world"
)

// Trace is the steps of a run, counted from 1.
type Trace interface {
	Len() int
	Step(n int) event.Step
}

// Moment is a time, and the step from which it is known. That step can come long before the time.
type Moment struct {
	At   api.Time
	Step int
}

// Known reports whether the moment is known once a step is complete.
func (m Moment) Known(step int) bool { return m.Step > 0 && m.Step <= step }

// Interval is something that lasts.
type Interval struct {
	Kind Kind
	Node api.NodeID
	// From is zero if the interval does not begin, and To if the trace has no end for it.
	From, To Moment
	// Cancelled is when it ceased to matter, without reaching its end.
	Cancelled Moment
	// Marks are moments within it: failed attempts, or the pass that set a delete horizon.
	// MarksMax is how many attempts are allowed.
	Marks    []Moment
	MarksMax int64
	// Config is the setting that determines the length, and Configured its value, if it is a time.
	Config     string
	Configured api.Span
	// Stalled says that an offline broker's process is only suspended, and Marker that the record
	// is a transaction marker and not a tombstone.
	Stalled, Marker bool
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
}

// Find returns an interval for each name. The first is the latest of its kind, and the others are
// those that begin nearest to it. Their ends may lie after the stop.
func Find(trace Trace, q Query) []Interval {
	h := history{trace: trace, world: q.World, since: q.Previous, stop: q.Stop}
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

// Foresee completes a limit that its own run never reached, from another run that did. It reports
// whether it could.
func (v *Interval) Foresee(other *Interval) bool {
	length, ended := other.Length()
	if !ended || v.From.Step == 0 || v.To.Step > 0 || !v.Kind.Foreseeable() {
		return false
	}
	const never = 1 << 30 // a step that no trace has
	v.To = Moment{At: v.From.At.Add(length), Step: never}
	v.Marks = slices.Clone(v.Marks)
	for _, m := range other.Marks[min(len(v.Marks), len(other.Marks)):] {
		v.Marks = append(v.Marks, Moment{At: v.From.At + m.At - other.From.At, Step: never})
	}
	return true
}
