package conversation

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// toldByEvent lists the verbs whose event says more than the command does.
var toldByEvent = map[string][]event.Kind{
	"stop": {event.BrokerDown}, "kill": {event.BrokerDown}, "start": {event.BrokerUp},
	"consume": {event.ConsumerRead}, "elect": {event.LeaderChanged},
	"clean": {event.CleanStarted, event.CleanSkipped}, "isr": {event.ISRChanged},
	"commit": {event.OffsetCommitted}, "lookup": {event.LookedUp},
	"produce": {event.Appended, event.ClientFailed}, "drop": {event.Faulted},
	"txn": {event.TxnState}, "wipe": {event.Truncated},
}

// commandNames has the verbs that are an application's ordinary work, and those that only arrange
// what a later turn tells. Any other is a move.
var commandNames = map[string]Name{"produce": Call, "send": Call, "txn": Call, "traffic": Call,
	"cluster": Setup, "producer": Setup, "flush": Setup, "offsets": Setup}

// withCommand puts the turn of a command before the decisions that it causes, and makes the actions
// among them a part of it. A wait, a jump and a command that is toldByEvent get no turn.
func (r *reader) withCommand(h *trace.Happening, decisions []*Turn, w *world.World) []*Turn {
	verb, _, _ := strings.Cut(h.Cause.Line, " ")
	events := r.timeline.Step(h.Step).Events
	tells := func(e event.Event) bool { return slices.Contains(toldByEvent[verb], e.Kind) }
	if verb == "wait" || verb == "jump" || slices.ContainsFunc(events, tells) {
		if d := first(decisions, called(Leader, LeavesISR, JoinsISR)); d != nil {
			d.whole().traits |= anyBroker
			d.whole().role = move
			latest(decisions, called(d.Name)).whole().role = move // of several elections
		}
		return decisions
	}
	t := r.ofCommand(h, w)
	r.demoteStaging(t, h, decisions, w)
	for _, d := range decisions {
		d.follow(t)
		if d.Kind == Action {
			d.partOf = t
		}
	}
	r.command = t
	if t.Name == Command {
		r.commands = append(r.commands, t)
	}
	r.noteRestart(t, h.Events)
	return slices.Insert(decisions, 0, t)
}

// ofCommand is the turn of a command, with the records that it sends or deletes.
func (r *reader) ofCommand(h *trace.Happening, w *world.World) *Turn {
	verb, arguments, _ := strings.Cut(h.Cause.Line, " ")
	t := &Turn{Kind: Action, Verb: verb, Event: event.Event{Topic: -1}}
	t.call(Command)
	if commandNames[verb] != "" {
		t.call(commandNames[verb])
	}
	if len(h.Events) > 0 {
		t.From = h.Events[0].Node
	}
	if name, _, _ := strings.Cut(arguments, " "); verb == "restart" && w.Member(name) != nil {
		t.From = w.Member(name).ID // it may start only later
	}
	if t.Name == Call {
		t.Event.Node = t.From
		for i := range h.Decisions {
			if d := &h.Decisions[i]; d.Verdict == decision.Sends {
				r.collect(&t.Records)(r.sent(h, w, d))
			}
		}
	}
	for _, e := range h.Events {
		if e.Kind == event.LogStartMoved && verb == "delete-records" {
			t.Records = r.inLog(r.kept, e.Node, api.TP{Topic: e.Topic, Partition: e.Part}, e.From,
				e.To-1)
		}
	}
	if verb == "raw" { // the broker's verdict has its own turn
		t.traits |= early
	}
	return t
}

// demoteStaging renames a command that only prepares what later turns tell, so that it is no move:
// a new order of the same replicas, a topic made before the first record, or a command with which a
// lesson stages a lost message or ends a follower's delay.
func (r *reader) demoteStaging(t *Turn, h *trace.Happening, decisions []*Turn, w *world.World) {
	verb, events := t.Verb, r.timeline.Step(h.Step).Events
	onlyReorders := verb == "reassign" && !slices.ContainsFunc(events, movesReplica) &&
		len(decisions) == 0
	isEarlyTopic := verb == "topic" && r.Scene == nil && len(r.typed) == 0
	if onlyReorders || isEarlyTopic {
		t.call(Setup)
	}
	if r.Scene != nil && r.Branch == nil {
		if verb == "drop-request" || verb == "drop-response" {
			t.call(Setup)
		} else if verb == "slow" && t.From.IsBroker() && w.Broker(t.From).FetchDelay == 0 {
			t.call(Repair)
		}
	}
}

func movesReplica(e event.Event) bool {
	moved := eventview.Reassigned(&e)
	return e.Kind == event.Reassigned && moved.Adding+moved.Removing > 0
}

// noteSends marks the records that commands send, as opposed to those of the background traffic.
func (r *reader) noteSends(h *trace.Happening, w *world.World) {
	r.hasTraffic = r.hasTraffic || len(w.Traffic) > 0
	for i := 0; h.Cause.Kind == event.CauseLine && i < len(h.Decisions); i++ {
		if d := &h.Decisions[i]; d.Verdict == decision.Sends {
			id := r.Walker.Sent(w, d).ID
			r.typed[id], r.dated[id] = true, d.Record.Timestamp >= 0 && r.Scene == nil
		}
	}
}

// sent is the record of a call, with the partition and the time that it has got at once.
func (r *reader) sent(h *trace.Happening, w *world.World, call *trace.Decision) Record {
	record := r.Walker.Sent(w, call)
	if record.Timestamp < 0 {
		record.Timestamp = h.At.MS()
	}
	if row := r.ledger.Row(record.ID); row != nil {
		record.Partition = row.Partition
	}
	return record
}

// noteRestart gives a command that ends a producer's process the records that were still pending in
// it. If the command starts a new process, the batches of the old one are forgotten.
func (r *reader) noteRestart(t *Turn, events []event.Event) {
	for _, e := range events {
		if e.Kind == event.ClientMade { // it numbers its batches anew
			r.batches = slices.DeleteFunc(r.batches,
				func(b *batch) bool { return b.id.client == e.Node })
		}
		if e.Kind != event.ClientGone || r.kept.Producer(r.kept.Name(e.Node)) == nil {
			continue
		}
		t.note(PendingSends, eventview.ClientGone(&e).PendingSends)
		r.Walker.Pending(r.kept, e.Node, r.collect(&t.Records))
	}
}
