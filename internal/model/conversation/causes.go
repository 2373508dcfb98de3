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
		if c.Turns[j].partition() == t.partition() && t.restsOn(&c.Turns[j]) {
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

// restsOn knows the causes within a partition that neither a chain nor a message leads to.
func (t *Turn) restsOn(earlier *Turn) bool {
	switch e := &earlier.Event; t.Name {
	case "produce-again":
		return e.Kind == event.ClientRetry && e.Node == t.From
	case "duplicate":
		return e.Kind == event.Appended && e.From == t.Event.From
	case "isr-joined":
		return earlier.Name == "caught-up" && e.Peer == t.Event.Node
	case "read", "member-fetched":
		return t.Event.Why == why.None && e.Node == t.Event.Peer &&
			(e.Kind == event.LeaderChanged ||
				e.Kind == event.HighWatermarkMoved && e.To == t.Event.To)
	}
	return false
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
			t.Before.Clone().Net.DropNextResponse(m.From, 0) { // false if that is pending
			offer("drop-response", m.From)
		}
	}
	restarts := func(e event.Event) bool {
		return e.Kind == event.ClusterMade || e.Kind == event.BrokerUp && e.Node == server
	}
	if server.IsBroker() && t.Kind != Action && t.After.Broker(server).Up &&
		!slices.ContainsFunc(tl.Step(t.Address.Step).Events, restarts) {
		offer("kill", server)
	}
	return list
}
