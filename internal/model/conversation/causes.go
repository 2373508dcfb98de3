package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/chain"
	"highwater/core/event"
	"highwater/core/trace"
	"highwater/core/why"
)

// toldCause is the earlier press that explains press i: by the core's chain of causes, or else by
// the messages that led to it.
func (r *reader) toldCause(c *Conversation, i int) Address {
	t := &c.Turns[i]
	if t.Name == "down" { // the operator has caused it, and not the exchange that prepares it
		return Address{}
	}
	for j := i - 1; j >= 0; j-- {
		if t.restsOn(&c.Turns[j]) {
			return c.Turns[j].Address
		}
	}
	if n := slices.Index(r.timeline.Step(t.Address.Step).Events, t.Event); n >= 0 {
		for _, link := range chain.Of(r.timeline, t.Address.Step, n)[1:] {
			for j := i - 1; j >= 0; j-- {
				if c.Turns[j].tells(&link) {
					return c.Turns[j].Address
				}
			}
		}
	}
	for at := t.Cause; at != (Address{}); {
		cause, j := &r.turns[search(r.turns, at)], c.Find(at)
		if j < i && (c.Turns[j].Address == at || cause.Shows()) {
			return c.Turns[j].Address
		}
		at = cause.Cause
	}
	return Address{}
}

// restsOn knows the nearest cause of some kinds of turn, which a chain or a message would pass by.
func (t *Turn) restsOn(earlier *Turn) bool {
	e := &earlier.Event
	if e.Kind == event.Translated && t.Event.Why == why.RecordsReread { // in the copy's topic
		return e.Group == t.Event.Group && e.To == t.Event.From
	}
	if e.Topic >= 0 && t.Event.Topic >= 0 && earlier.partition() != t.partition() {
		return false
	}
	switch t.Name {
	case "produce-again":
		return e.Kind == event.ClientRetry && e.Node == t.From && earlier.hasRecordsOf(t)
	case "produce", "produce-numbered":
		return t.Case == "new-leader" && e.Kind == event.LeaderChanged
	case "duplicate":
		return e.Kind == event.Appended && e.From == t.Event.From
	case "append-again", "truncate":
		return earlier.Kind == Message && earlier.Address == t.Cause
	case "p-timeout":
		return earlier.Name == "lost" && (earlier.From == t.From || earlier.To == t.From)
	case "p-fail":
		return earlier.Name == "p-timeout" && e.Node == t.From ||
			earlier.Name == "refuse" && e.Peer == t.From
	case "refuse":
		return t.Event.Why == why.SequenceBehind && earlier.Case == "evicts"
	case "position-reset":
		return t.Test != nil && e.Kind == event.SegmentRemoved
	case "txn-decided":
		return t.Event.Why == why.None && earlier.Name == "end-txn" && earlier.To == t.From
	case "fetch-behind", "fetch-diverging":
		return e.Node == t.From && (e.Kind == event.BrokerUp || e.Kind == event.Truncated)
	case "fetched-diverging":
		return e.Kind == event.LeaderChanged && e.Node == t.From
	case "copy-marker":
		return earlier.Name == "fetched-gap" && earlier.To == t.From
	case "isr-joined":
		return earlier.Name == "caught-up" && e.Peer == t.Event.Node
	case "hw-waits":
		return earlier.Name == "command" && earlier.From == t.Event.Peer
	case "drop":
		if t.Event.Why == why.EmptyNotNeeded {
			return e.Kind == event.ProducerExpired
		}
		if t.Event.Why == why.RecordAborted {
			return earlier.Name == "append-marker" && e.From == t.Event.B
		}
		return t.Event.Why == why.RecordSuperseded && e.From <= t.Event.A && t.Event.A <= e.To &&
			(e.Kind == event.Appended || e.Kind == event.Fetched && e.Node == t.From)
	case "mirror":
		return t.Case == "" && (earlier.Name == "command" || earlier.From == t.From ||
			earlier.Name == "epoch-raised")
	case "lookup":
		return earlier.Name == "lookup-index"
	case "announce-removable-offsets", "clean-held":
		return earlier.Name == "limits" || earlier.Name == "limit-held"
	case "limits":
		return earlier.Name == "collect-clean-offsets-response" || earlier.Case == "reassigned"
	case "epoch-raised":
		return earlier.Name == "bump-leader-epochs"
	case "maker-rewound", "takes-over":
		return e.Kind == event.LeaderChanged
	case "metadata-refused", "metadata-accepted":
		return e.Kind == event.GroupOffset
	case "group-offset", "translated":
		return e.Kind == event.OffsetCommitted
	case "read", "member-fetched":
		return t.readRestsOn(earlier)
	}
	return false
}

func (t *Turn) hasRecordsOf(other *Turn) bool {
	return slices.EqualFunc(t.Records, other.Records,
		func(a, b Record) bool { return a.Key == b.Key && a.Value == b.Value })
}

func (t *Turn) readRestsOn(earlier *Turn) bool {
	switch e := &earlier.Event; {
	case t.Case == "differs" || t.Case == "blocked":
		return earlier.Name == "copy-marker" || earlier.Name == "fetched-gap"
	case e.Kind == event.RemoteRead:
		return e.Node == t.From && e.From == t.Event.From
	case t.Case == "gap":
		return earlier.Name == "drop"
	case t.Case == "filtered":
		return earlier.Name == "append-marker"
	case t.Event.Why == why.RecordsReread:
		return slices.ContainsFunc(earlier.Events, func(e event.Event) bool {
			return e.Kind == event.GroupOffset || e.Why == why.ConsumerCrashed
		})
	default:
		return e.Node == t.Event.Peer && (e.Kind == event.Appended && e.To+1 == t.Event.To ||
			e.Kind == event.HighWatermarkMoved && e.To == t.Event.To)
	}
}

func (t *Turn) tells(link *chain.Link) bool {
	return t.Address.Step == link.Step && (t.Event == link.Event ||
		t.Kind != Decision && slices.Contains(t.Events, link.Event))
}

// faults offers to lose the response to a write, and to switch off the broker that a turn needs.
func faults(tl *trace.Timeline, t *Turn) (list []Fault) {
	offer := func(verb string, node api.NodeID) {
		list = append(list, Fault{Name: verb, Node: node, Step: t.Address.Step - 1,
			Command: verb + " " + t.After.Name(node)})
	}
	server := t.From
	if m := t.Wire; m != nil && !m.Answer && m.Lost == why.None {
		if m.To.IsBroker() {
			server = m.To
		}
		if m.Request.Kind == api.Produce && m.Request.Acks != 0 && m.From.IsClient() &&
			t.After.Clone().Net.DropNextResponse(m.From, 0) { // false if that is pending
			offer("drop-response", m.From)
		}
	}
	restarts := func(e event.Event) bool {
		return e.Kind == event.ClusterMade || e.Kind == event.BrokerUp && e.Node == server
	}
	// Between messages, an outage would only put off a broker's own housework.
	exchanges := t.Wire != nil || t.Event.Kind == event.Appended || t.Event.Kind == event.Duplicate
	if server.IsBroker() && exchanges && t.After.Broker(server).Up &&
		!slices.ContainsFunc(tl.Step(t.Address.Step).Events, restarts) {
		offer("kill", server)
		list[len(list)-1].Repair = "start " + t.After.Name(server)
	}
	return list
}
