package conversation

import (
	"cmp"
	"slices"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/chain"
	"highwater/sim/trace"
)

// index adds a happening to those in which explain/chain looks for causes, and notes which turn
// tells each of its events.
func (r *reader) index(h *trace.Happening, turns []*Turn) {
	n := len(r.happenings) + 1
	events := r.indexOwnEvents(n, slices.Clip(h.Events), turns)
	for i := range events {
		at := chain.Ref{Step: n, Event: i}
		if r.turnOf[at] != nil {
			continue
		}
		if teller := r.tellerOf(&events[i], h, turns); teller != nil {
			r.turnOf[at] = teller
		}
	}
	if len(events) > 0 {
		r.happenings = append(r.happenings,
			event.Step{N: n, At: h.At, Cause: h.Cause, Events: events})
	}
}

// indexOwnEvents ties each turn of happening n to its own event. If a turn has a reason but the
// core has emitted no event for it, an event is added. It returns the events with those additions.
func (r *reader) indexOwnEvents(n int, events []event.Event, turns []*Turn) []event.Event {
	for _, t := range turns {
		switch {
		case t.Event.Kind != event.None:
		case t.Name == Lost && has(events, event.Lost):
			t.ref.Event = slices.IndexFunc(events,
				func(e event.Event) bool { return e.Kind == event.Lost })
		case t.Event.Why != why.None:
			t.ref.Event, events = len(events), append(events, t.Event)
		default:
			continue
		}
		t.ref.Step = n
		r.turnOf[t.ref] = t
	}
	return events
}

// tellerOf is the turn that stands for an event which has no turn of its own, or nil.
func (r *reader) tellerOf(e *event.Event, h *trace.Happening, turns []*Turn) *Turn {
	switch {
	case e.Kind == event.Arrived && len(turns) > 0 && turns[0].Kind == Message:
		return turns[0]
	case e.Kind == event.LogStartMoved && e.Why != why.None:
		return first(turns, func(t *Turn) bool {
			return (t.Name == RemoveSegment || t.Name == RemoteRemoved) &&
				t.Event.Topic == e.Topic && t.Event.Part == e.Part
		})
	case h.Cause.Kind == event.CauseLine && r.command != nil && r.command.Name != Call:
		return r.command
	case e.Kind == event.ClientMade:
		return r.lastCommandOf(e.Node)
	}
	return nil
}

// causesOf lists the turns on which a turn rests directly: those that explain/chain finds for its
// event, and those that have set it off by a message. It looks through housekeeping, and through
// events without a turn, to the causes behind them.
func (ch *chooser) causesOf(t *Turn) []*Turn {
	list, isKnown := ch.causes[t]
	if isKnown {
		return list
	}
	var add func(*Turn)
	var explain func(chain.Ref)
	add = func(cause *Turn) {
		if whole := cause.whole(); whole == t {
			explain(cause.ref)
		} else if whole.Address.Compare(t.Address) < 0 && !slices.Contains(list, whole) {
			list = append(list, whole)
		}
	}
	explain = func(at chain.Ref) {
		if at.Step == 0 {
			return
		}
		for _, ref := range chain.Causes(ch.happenings, ch.end, at) {
			if cause := ch.turnOf[ref]; cause != nil && cause != t && cause.role > housekeeping {
				add(cause)
			} else {
				explain(ref)
			}
		}
	}
	if !t.restsOnResponse() {
		explain(t.ref)
	}
	for _, cause := range t.after {
		if cause.role > housekeeping && !cause.has(forgotten) && t.Name != Down {
			add(cause)
		}
	}
	ch.causes[t] = list
	return list
}

// causesMax is how many causes a press names.
const causesMax = 2

// toldCauses lists the nearest presses on which a turn rests. If the turn rests on A and B, and B
// itself rests on A, then A is left out. If that A is a move, B takes its position in the list, so
// that causesMax does not cut off the way to the move.
func (ch *chooser) toldCauses(t *Turn) (list []Address) {
	nearest := ch.nearestTold(t, map[*Turn]bool{})
	for _, cause := range nearest {
		restsOnIt := func(other *Turn) bool { return slices.Contains(ch.causesOf(other), cause) }
		if later := first(nearest, restsOnIt); later != nil && cause.role == move {
			cause = later
		}
		if first(nearest, restsOnIt) == nil && len(list) < causesMax &&
			!slices.Contains(list, cause.Address) {
			list = append(list, cause.Address)
		}
	}
	return list
}

// nearestTold follows a turn's causes back until each way reaches a press. If the author has folded
// a cause, a press of the same kind in the cause's happening stands for it. Without such a press,
// whatever lies behind the folded cause comes last in the list.
func (ch *chooser) nearestTold(t *Turn, met map[*Turn]bool) []*Turn {
	var near, far []*Turn
	for _, cause := range ch.causesOf(t) {
		if cause.isFoldedByAuthor() && !cause.Address.SharesHappening(t.Address) {
			cause = cmp.Or(latest(ch.turns, func(o *Turn) bool {
				return ch.told[o] && o.Kind == cause.Kind &&
					o.Address.SharesHappening(cause.Address)
			}), cause)
		}
		if met[cause] {
			continue
		}
		met[cause] = true
		switch {
		case ch.told[cause]:
			near = append(near, cause)
		case cause.isFoldedByAuthor():
			far = append(far, ch.nearestTold(cause, met)...)
		default:
			near = append(near, ch.nearestTold(cause, met)...)
		}
	}
	return append(near, far...)
}
