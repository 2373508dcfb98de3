package conversation

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/trace"
	"highwater/core/world"
	"highwater/internal/model/protocol"
)

// A window ends with the step in which it has cost windowWork, and so does the reading of one step.
// A happening costs 1, and a turn, which keeps a world, costs turnWork.
const (
	windowWork = 20_000
	turnWork   = 8
)

// Read returns the conversation of steps first to last. Of a long range it reads one window, and
// the next begins at Last+1. The end of a step that is too long becomes a Fold with no content.
func Read(tl *trace.Timeline, first, last int, focus Focus) *Conversation {
	c := &Conversation{First: max(first, 1), Last: min(last, tl.Len())}
	if c.First > c.Last {
		return c
	}
	start := tl.World(c.First - 1)
	r := reader{timeline: tl, first: c.First, start: start, kept: start, since: focus.Since,
		senders:  map[int64]Address{},
		requests: map[*api.Request]int{}, batches: map[batchID]batch{},
		leaders: map[route]api.NodeID{}, missedMarker: map[api.NodeID]bool{},
		makerOffsets: map[makerPlace]int64{}}
	tl.Observe(c.First, c.Last, r.before, r.after)
	c.Last = r.at.Step
	end := Turn{Address: Address{Step: c.Last, Happening: r.at.Happening + 1},
		After: tl.World(c.Last)}
	end.At = end.After.Now
	if r.stepWork > windowWork {
		end.Kind, end.Name = Fold, "too-long"
	}
	c.Turns, c.end = choose(r.turns, &focus, r.start, end), end
	for i := range c.Turns {
		c.Turns[i].Cause = r.toldCause(c, i)
		c.Turns[i].Faults = faults(tl, &c.Turns[i])
	}
	return c
}

// reader cuts happenings into turns, whatever the focus.
type reader struct {
	timeline       *trace.Timeline
	first          int // the step
	turns          []Turn
	at             Address
	work, stepWork int

	since   api.Time
	start   *world.World     // before the first turn
	kept    *world.World     // the latest copy
	message protocol.Message // of the happening under way

	senders  map[int64]Address    // by message
	requests map[*api.Request]int // indexes of turns
	batches  map[batchID]batch
	leaders  map[route]api.NodeID // to which the latest batch went
	// missedMarker has the followers that have fetched past the place of a removed marker.
	missedMarker map[api.NodeID]bool
	makerOffsets map[makerPlace]int64
}

func (r *reader) before(h trace.Happening, w *world.World) bool {
	if h.Step != r.at.Step {
		if r.work > windowWork {
			return false
		}
		r.stepWork = 0
	}
	r.at = Address{Step: h.Step, Happening: h.Index}
	if h.At < r.since {
		return true
	}
	if r.since > r.start.Now {
		r.start = w.Clone()
		r.kept = r.start
	}
	if h.Message != nil {
		r.message = protocol.Describe(w, h.Message)
	}
	if h.Message != nil && !r.message.Idle || h.Cause.Kind == event.CauseTimer &&
		(h.Cause.Timer == event.TimerCleaner || h.Cause.Timer == event.TimerRetention) {
		r.kept = w.Clone()
	}
	return true
}

func (r *reader) after(h trace.Happening, w *world.World) bool {
	if h.At < r.since {
		return true
	}
	turns := slices.Concat(r.decisions(&h, w), leaderDecisions(&h, r.kept, w),
		takeovers(&h, r.kept, w), r.rewinds(w))
	switch {
	case h.Message != nil && (!r.message.Idle || len(turns) > 0 || isLate(&h)):
		turns = slices.Insert(turns, 0, r.delivery(&h, turns))
	case h.Cause.Kind == event.CauseLine && !h.Resumed:
		turns = r.withCommand(&h, turns)
	}
	if len(turns) > 0 {
		r.add(&h, turns, w.Clone())
	}
	cost := 1 + turnWork*len(turns)
	r.work, r.stepWork = r.work+cost, r.stepWork+cost
	return r.stepWork <= windowWork
}

// add gives the turns of a happening their addresses and worlds.
func (r *reader) add(h *trace.Happening, turns []Turn, after *world.World) {
	rest := slices.Clone(h.Events)
	for i, t := range turns {
		if i > 0 && t.Cause == (Address{}) && t.Name != turns[0].Name {
			if t.Cause = r.at; turns[i-1].Event.Kind != event.Rolled {
				t.Cause.Cut = 1
			}
		}
		r.at.Cut++
		t.Address, t.At, t.Before = r.at, h.At, r.kept
		switch last := i == len(turns)-1; {
		case r.kept == after:
		case !last && t.Event.Kind == event.Rolled && !t.has(early):
			r.kept, t.Events = rolled(r.kept, &t), []event.Event{t.Event}
			rest = slices.DeleteFunc(rest, func(e event.Event) bool { return e == t.Event })
		case last || t.Kind != Message && !t.has(early):
			r.kept, t.Events, rest = withoutLaterWrites(r.kept, after, &t, turns[i+1:]), rest, nil
		}
		if t.After = r.kept; t.Event.Kind == event.Translated {
			r.mergeTranslation(&t)
		}
		r.turns = append(r.turns, t)
	}
	for i := range h.Sent {
		r.senders[h.Sent[i].ID] = r.at
	}
}

// toldByEvent lists the verbs whose event says more than the command does.
var toldByEvent = map[string][]event.Kind{
	"stop": {event.BrokerDown}, "kill": {event.BrokerDown}, "start": {event.BrokerUp},
	"consume": {event.ConsumerRead}, "elect": {event.LeaderChanged},
	"clean": {event.CleanStarted, event.CleanSkipped}, "isr": {event.ISRChanged},
	"commit": {event.OffsetCommitted}, "lookup": {event.LookedUp},
	"produce": {event.Appended, event.ClientFailed}, "drop": {event.Faulted},
	"txn": {event.TxnState}, "wipe": {event.Truncated},
}

// routineVerbs are an application's ordinary work, which upsets nothing.
var routineVerbs = []string{"produce", "send", "txn", "producer", "traffic"}

// preparingVerbs only arrange what a later turn tells.
var preparingVerbs = []string{"flush", "drop-response", "offsets"}

// withCommand puts a command before its decisions, and folds the actions that it consists of.
func (r *reader) withCommand(h *trace.Happening, decisions []Turn) []Turn {
	verb, _, _ := strings.Cut(h.Cause.Line, " ")
	tells := func(e event.Event) bool { return slices.Contains(toldByEvent[verb], e.Kind) }
	if verb == "wait" || verb == "jump" ||
		slices.ContainsFunc(r.timeline.Step(h.Step).Events, tells) {
		return decisions
	}
	for i := range decisions {
		if d := &decisions[i]; d.Kind == Action {
			d.rule = rule{}
		}
	}
	t := Turn{Kind: Action, Event: event.Event{Topic: -1, Group: h.Cause.Line}}
	if len(h.Events) > 0 {
		t.From = h.Events[0].Node
	}
	if t.call("command"); slices.Contains(routineVerbs, verb) {
		t.call("command-routine")
		if t.Event.Node = t.From; verb != "txn" {
			t.Event.Group = verb
		}
	}
	if verb == "send" && lingers(r.kept, t.From) {
		t.Case = "lingers"
	}
	if verb == "raw" { // the broker's verdict has its own turn
		t.traits |= early
	}
	addsReplica := func(e event.Event) bool { return e.Kind == event.Reassigned && e.B+e.C > 0 }
	if slices.Contains(preparingVerbs, verb) ||
		verb == "reassign" && !slices.ContainsFunc(r.timeline.Step(h.Step).Events, addsReplica) {
		t.rule = rule{}
	}
	return slices.Insert(decisions, 0, t)
}

// recall makes sure that the latest turn of a name is told, now that its consequence is known.
func (r *reader) recall(name string) {
	for i := len(r.turns) - 1; i >= 0; i-- {
		if r.turns[i].Name == name {
			r.turns[i].rank = essential
			return
		}
	}
}
