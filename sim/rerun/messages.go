package rerun

import (
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// meaning is what a command such as "drop last" was about. With another setting, the same words
// would name another message.
type meaning struct {
	// typed is the command as it was given, or empty for one that is about no message.
	typed string
	// fault waits for the message of the same record. Its Send is 0 for any other message.
	fault network.Pending
	// Any other message must be under way at the same time, between the same nodes.
	from, to api.NodeID
	kind     api.RequestKind
	isAnswer bool
}

// aboutMessage returns the command of a line that drops or delays a message in flight.
func aboutMessage(l line.Line) (c world.Command, ok bool) {
	if l.Verb != "drop" && l.Verb != "delay" {
		return c, false
	}
	c, err := l.Command()
	return c, err == nil && c.How == ""
}

// meaningOf reads such a command, which was given in a world. For the message of a record, it also
// returns the command that waits for that message, and the producer.
func meaningOf(typed string, c world.Command, w *world.World) (m meaning, named, producer string) {
	message := sim.MessageOf(w, &c)
	m = meaning{typed: typed, from: message.From, to: message.To, kind: message.Request.Kind,
		isAnswer: message.Answer, fault: faultOfRecord(w, message)}
	if m.fault.Send == 0 {
		return m, "", ""
	}
	m.fault.Delay = c.Span
	waits := world.Command{Verb: c.Verb, How: "response", Who: w.Name(m.fault.Client),
		First: m.fault.Send, Count: m.fault.Attempt, Span: c.Span}
	if m.fault.IsRequest {
		waits.How = "request"
	}
	return m, line.Format(waits), waits.Who
}

// faultOfRecord names a Produce message by its first record. The result is zero if no application's
// producer knows that request any more.
func faultOfRecord(w *world.World, m *network.Message) network.Pending {
	client := m.From
	if m.Answer {
		client = m.To
	}
	p := w.Producer(w.Name(client))
	if p == nil || p.Client.Closed || m.Request.Kind != api.Produce {
		return network.Pending{}
	}
	first := &m.Request.Parts[0]
	fault := network.Pending{Client: client, IsRequest: !m.Answer, Send: first.Sends[0], Attempt: 1}
	i := slices.IndexFunc(p.Client.Batches, func(b producer.Batch) bool {
		return b.ID == first.Batch && b.Request == m.Request.ID
	})
	switch {
	case i >= 0:
		fault.Attempt += int64(p.Client.Batches[i].Attempts)
	case m.Request.Acks != 0: // only then is a batch done as soon as it has been sent
		return network.Pending{}
	}
	return fault
}

func starts(l line.Line, producer string) bool {
	return (l.Verb == "producer" || l.Verb == "restart") && l.Value("client") == producer
}

// underWay gives a command the number that its message has in another run. It reports false if no
// such message is under way there.
func (m meaning) underWay(w *world.World, given *command) (trace.Entry, bool) {
	entry := given.entry
	if m.typed == "" {
		return entry, true
	}
	c, _ := aboutMessage(given.line)
	isMeant := func(x *network.Message) bool {
		if m.fault.Send != 0 {
			own := faultOfRecord(w, x)
			own.Delay = m.fault.Delay
			return own == m.fault && w.Net.OnTheWay(x.ID) != nil
		}
		return x.From == m.from && x.To == m.to && x.Request.Kind == m.kind &&
			x.Answer == m.isAnswer && w.Net.OnTheWay(x.ID) != nil
	}
	if named := sim.MessageOf(w, &c); named != nil && isMeant(named) {
		return entry, true
	}
	messages := w.Net.Messages
	i := slices.IndexFunc(messages, isMeant)
	if i < 0 {
		return entry, false
	}
	c.Who, c.Peer, c.Msg = "", "", messages[i].ID
	entry.Text = line.Format(c)
	return entry, true
}
