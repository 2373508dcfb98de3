package interval

import (
	"cmp"
	"iter"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/world"
)

type history struct {
	trace  Trace
	world  *world.World
	future *Future
	// since and stop are the steps of the stop before, and of the one that is asked about.
	since, stop int
}

// events yields every event, except those of internal topics.
func (h history) events() iter.Seq2[Moment, *event.Event] {
	return func(yield func(Moment, *event.Event) bool) {
		for n := 1; n <= h.trace.Len(); n++ {
			step := h.trace.Step(n)
			for i := range step.Events {
				e, at := &step.Events[i], step.At
				if h.isInternal(e) {
					continue
				}
				if e.Kind == event.Appended || e.Kind == event.BrokerDown {
					at = cmp.Or(e.Time, at)
				}
				if !yield(Moment{at, n}, e) {
					return
				}
			}
		}
	}
}

func (h history) isInternal(e *event.Event) bool {
	topics := h.world.Topics()
	return e.Topic >= 0 && int(e.Topic) < len(topics) && topics[e.Topic].Internal()
}

// waits has the time from the previous stop to this one.
func (h history) waits(Name) []Interval {
	if h.since >= h.stop {
		return nil
	}
	from := Moment{At: api.Start, Step: max(h.since, 1)}
	if h.since > 0 {
		from.At = h.trace.Step(h.since).At
	}
	return []Interval{{From: from, To: Moment{h.trace.Step(h.stop).At, h.stop}}}
}

// node is the broker or client that a name is about, or 0.
func (h history) node(name Name) api.NodeID { return NodeOf(h.world, name) }

// NodeOf returns the broker or client that a name is about, or 0 if the world has none.
func NodeOf(w *world.World, name Name) api.NodeID {
	switch name.Kind.Argument() {
	case BrokerArgument:
		for b := range w.AllBrokers() {
			if b.ID.String() == name.Of {
				return b.ID
			}
		}
	case ClientArgument:
		if p := w.Producer(name.Of); p != nil {
			return p.ID
		}
		if c := w.Consumer(name.Of); c != nil {
			return c.ID
		}
		if m := w.Member(name.Of); m != nil {
			return m.ID
		}
	}
	return 0
}

type match func(*event.Event) bool

// at matches events of some kinds at the node that a name is about, or at any if it names none.
func (h history) at(name Name, kinds ...event.Kind) match {
	node := h.node(name)
	return func(e *event.Event) bool {
		return slices.Contains(kinds, e.Kind) && (name.Of == "" || e.Node == node)
	}
}

func (m match) and(other match) match {
	return func(e *event.Event) bool { return m(e) && other(e) }
}

// pairing says which events make an interval. One event can end an interval and start the next.
type pairing struct {
	starts, ends match
	// cancels and marks may be nil. A new start cancels too.
	cancels, marks match
	// perNode keeps the intervals of different nodes apart.
	perNode bool
	// untilOffset lets only an event end it that reaches the last offset of its start.
	untilOffset bool
	config      string
}

// note applies an event to an open interval, and reports whether that is over.
func (p *pairing) note(v *Interval, moment Moment, e *event.Event) bool {
	if p.perNode && v.Node != e.Node {
		return false
	}
	starts := p.starts(e)
	if p.marks != nil && !starts && p.marks(e) {
		v.Marks = append(v.Marks, moment)
	}
	switch {
	case p.ends(e) && (!p.untilOffset || e.To >= v.start.To):
		v.To = moment
	case starts, p.cancels != nil && p.cancels(e):
		v.Cancelled = moment
	default:
		return false
	}
	return true
}

func (h history) pair(p pairing) (all []Interval) {
	var open []int
	for moment, e := range h.events() {
		open = slices.DeleteFunc(open, func(i int) bool { return p.note(&all[i], moment, e) })
		if p.starts(e) {
			open = append(open, len(all))
			all = append(all, Interval{Node: e.Node, From: moment, Config: p.config,
				Stalled: e.Kind == event.BrokerPaused, pairing: &p, start: e})
		}
	}
	return all
}
