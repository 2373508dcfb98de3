package network

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/why"
)

// Net is everything on the wire at one moment.
type Net struct {
	// Latency is how long a message travels between any two nodes, Distance from one cluster to
	// another.
	Latency, Distance api.Span
	// Conns, and Messages on the way or in the buffer of a socket, in the order they were made. One
	// that a clone may hold is changed in a copy of its own: see edit and change.
	Conns    []*Conn
	Messages []*Message
	Cuts     []Cut
	// pending are the faults that wait for their messages. They never change in place.
	pending []pending

	NextConn, NextMessage int64
	// NextInternal numbers what brokers and controllers have among themselves.
	NextInternal int64
	// nextOfConsumers numbers what the members of groups have with brokers, from firstOfConsumers.
	nextOfConsumers int64
	// NextSeq breaks ties between what falls due at the same moment.
	NextSeq uint64
	// waiting counts connections that have a moment of their own: they are being made, or will be
	// reset.
	waiting int
	// mine marks the connections and messages that no clone holds.
	mine *mark
}

// mark tells one owner from another; two are never at the same place.
type mark struct{ _ byte }

// FirstInternal is the id of the first message between brokers and controllers; clients' messages
// have smaller ones.
const FirstInternal int64 = 1 << 48

// firstOfConsumers is above all of those. A member's traffic goes on all the time, as that of
// brokers does, and so counts as internal.
const firstOfConsumers int64 = 1 << 56

// New is a wire that nothing is on.
func New() Net {
	return Net{NextConn: 1, NextMessage: 1, NextInternal: FirstInternal, NextSeq: 1,
		nextOfConsumers: firstOfConsumers}
}

// Clone shares the connections and messages until either side changes one.
func (n *Net) Clone() Net {
	if n.mine != nil {
		n.mine = nil
	}
	c := *n
	c.Conns, c.Messages = slices.Clone(n.Conns), slices.Clone(n.Messages)
	c.Cuts = slices.Clip(n.Cuts)
	return c
}

// owner is the mark of what this wire alone holds.
func (n *Net) owner() *mark {
	if n.mine == nil {
		n.mine = new(mark)
	}
	return n.mine
}

// edit returns connection i so that it may be changed.
func (n *Net) edit(i int) *Conn {
	if c := n.Conns[i]; c.owner != n.owner() {
		own := *c
		own.owner = n.mine
		n.Conns[i] = &own
	}
	return n.Conns[i]
}

// Own makes copies of everything that a clone may hold.
func (n *Net) Own() {
	for i := range n.Conns {
		n.edit(i)
	}
	for i := range n.Messages {
		n.change(i)
	}
}

// editConn returns a connection so that it may be changed, nil if there is none.
func (n *Net) editConn(id int64) *Conn {
	for i, c := range n.Conns {
		if c.ID == id {
			return n.edit(i)
		}
	}
	return nil
}

// change returns message i so that it may be changed.
func (n *Net) change(i int) *Message {
	if m := n.Messages[i]; m.owner != n.owner() {
		own := *m
		own.owner = n.mine
		n.Messages[i] = &own
	}
	n.Messages[i].kept = key.Kept{}
	return n.Messages[i]
}

// changeMessage returns a message so that it may be changed.
func (n *Net) changeMessage(id int64) *Message {
	for i, m := range n.Messages {
		if m.ID == id {
			return n.change(i)
		}
	}
	return nil
}

// Conn is a connection.
type Conn struct {
	ID int64
	// Client opened it and sends requests, Node answers. Client may be a broker.
	Client, Node api.NodeID
	Channel      api.Channel
	Open         bool
	// Gone says that it is closed, though what the server has in hand goes on.
	Gone bool
	// BrokenUp and BrokenDown say that a message was lost on the way to the server or back: TCP
	// delivers in order, so nothing behind it arrives either.
	BrokenUp, BrokenDown bool
	// Queue are requests that have arrived in the socket's buffer; they never change in place. Busy
	// is the one that the server has in hand, 0 if none.
	Queue []int64
	Busy  int64
	// LastUp and LastDown are the latest dues in each direction.
	LastUp, LastDown api.Time
	// StalledTo is until when nothing moves; 0 if it does.
	StalledTo api.Time
	// ReadyAt is when it stands or is refused, ResetAt when the server learns that its peer is
	// gone; 0 if neither. Seq breaks ties.
	ReadyAt, ResetAt api.Time
	Seq              uint64

	owner *mark
}

// Internal tells a connection that is not of an application's producer.
func (c *Conn) Internal() bool { return !c.Client.IsClient() || c.OfConsumer() }

// OfConsumer tells a connection of a group's member.
func (c *Conn) OfConsumer() bool { return c.ID >= firstOfConsumers }

// Message is a request or a response on the wire.
type Message struct {
	ID       int64
	Conn     int64
	From, To api.NodeID
	Answer   bool
	// Arrived says that it waits in the socket's buffer or is in hand.
	Arrived bool
	// Sent and Due are when it leaves and when it arrives. A lost one breaks at Due. Seq breaks
	// ties.
	Sent, Due api.Time
	Seq       uint64
	// Lost is why it will break on the way; why.None if it will arrive.
	Lost why.Why
	// Request is what is asked, also in an answer; Response what is answered. They never change.
	Request  *api.Request
	Response *api.Response

	owner *mark
	// kept is what it gives to keys, until it is changed.
	kept key.Kept
}

// MessageName is m4 for a message of a client, r4 for one among brokers and controllers, and g4
// for one of a group's member.
func MessageName(id int64) string {
	if id >= firstOfConsumers {
		return "g" + strconv.FormatInt(id-firstOfConsumers+1, 10)
	}
	if id >= FirstInternal {
		return "r" + strconv.FormatInt(id-FirstInternal+1, 10)
	}
	return "m" + strconv.FormatInt(id, 10)
}

// Internal tells a message that is not of an application's producer.
func (m *Message) Internal() bool { return m.ID >= FirstInternal }

// OfConsumer tells a message of a group's member.
func (m *Message) OfConsumer() bool { return m.Conn >= firstOfConsumers }

// noResponse is the response of a request.
var noResponse api.Response

// Cut says that two nodes cannot reach each other; A is the smaller id.
type Cut struct{ A, B api.NodeID }

// NewCut is a cut between two nodes; all clients of a process are cut off with it.
func NewCut(x, y api.NodeID) Cut {
	x, y = x.Process(), y.Process()
	return Cut{A: min(x, y), B: max(x, y)}
}

// IsCut tells whether the link between two nodes is cut.
func (n *Net) IsCut(x, y api.NodeID) bool {
	return len(n.Cuts) > 0 && slices.Contains(n.Cuts, NewCut(x, y))
}

// Stamp gives out the next number to break ties with.
func (n *Net) Stamp() uint64 {
	n.NextSeq++
	return n.NextSeq - 1
}

// Conn finds a connection by id, to be read only.
func (n *Net) Conn(id int64) *Conn {
	for i := range n.Conns {
		if n.Conns[i].ID == id {
			return n.Conns[i]
		}
	}
	return nil
}

// Between finds the open connection of one node to another on a channel.
func (n *Net) Between(client, node api.NodeID, channel api.Channel) *Conn {
	for i := range n.Conns {
		c := n.Conns[i]
		if c.Client == client && c.Node == node && c.Channel == channel && c.Open {
			return c
		}
	}
	return nil
}

// Message finds a message, to be read only.
func (n *Net) Message(id int64) *Message {
	for i := range n.Messages {
		if n.Messages[i].ID == id {
			return n.Messages[i]
		}
	}
	return nil
}

// forget removes a message.
func (n *Net) forget(id int64) {
	for i := range n.Messages {
		if n.Messages[i].ID == id {
			n.Messages = slices.Delete(n.Messages, i, i+1)
			return
		}
	}
}
