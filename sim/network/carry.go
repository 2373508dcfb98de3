package network

import (
	"highwater/core/api"
	"highwater/core/why"
)

// Send puts a request on a connection that is open. It returns what is on its way, to be read only.
func (n *Net) Send(now api.Time, conn int64, r api.Request) *Message {
	c := n.editConn(conn)
	m := &Message{From: c.Client, To: c.Node, Request: &r, Response: &noResponse}
	n.put(now, c, m)
	return m
}

// Answer puts the response to a request on the connection that the request came on and frees the
// server's hand. False when there is nobody to hear it; the server learns of that by a reset after
// a round trip, and has the time to read one request more.
func (n *Net) Answer(now api.Time, id int64, r api.Response) (*Message, bool) {
	request := n.Message(id)
	answer := &Message{From: request.To, To: request.From, Answer: true, Request: request.Request,
		Response: &r, Conn: request.Conn}
	c := n.Done(id)
	if c == nil {
		return answer, false
	}
	if !c.Open {
		if c.ResetAt == 0 {
			c.ResetAt, c.Seq = now.Add(2*n.travel(c)), n.Stamp()
			n.waiting++
		}
		return answer, false
	}
	n.put(now, c, answer)
	return answer, true
}

// Way is how long a message travels between two nodes. An application runs beside the cluster that
// it talks to.
func (n *Net) Way(x, y api.NodeID) api.Span {
	if x.IsClient() || y.IsClient() || x.Cluster() == y.Cluster() {
		return n.Latency
	}
	return n.Distance
}

// travel is how long a message of a connection is on its way.
func (n *Net) travel(c *Conn) api.Span { return n.Way(c.Client, c.Node) }

// Done forgets a request that was in hand and returns its connection, nil if that is gone.
func (n *Net) Done(id int64) *Conn {
	m := n.Message(id)
	conn := m.Conn
	n.forget(id)
	c := n.editConn(conn)
	if c != nil {
		c.Busy = 0
	}
	return c
}

// put is the one place where delay, loss and cuts act on what leaves: a pipe never overtakes, a
// stalled connection holds everything up, and over a cut link a message leaves and does not arrive.
func (n *Net) put(now api.Time, c *Conn, m *Message) {
	last, broken := &c.LastUp, c.BrokenUp
	if m.Answer {
		last, broken = &c.LastDown, c.BrokenDown
	}
	next := &n.NextMessage
	if c.OfConsumer() {
		next = &n.nextOfConsumers
	} else if c.Internal() {
		next = &n.NextInternal
	}
	m.ID = *next
	*next++
	m.Conn, m.Seq = c.ID, n.Stamp()
	m.Sent, m.Due = now, max(now.Add(n.travel(c)), *last, c.StalledTo)
	*last = m.Due
	switch {
	case n.IsCut(c.Client, c.Node):
		m.Lost = why.LinkCut
		n.breakCut(c, m.Answer)
	case broken:
		m.Lost = why.BehindLost
	}
	m.owner = n.owner()
	n.Messages = append(n.Messages, m)
}

// breakConn says that nothing more arrives in one direction of a connection.
func (n *Net) breakConn(c *Conn, answer bool) {
	c.BrokenUp = c.BrokenUp || !answer
	c.BrokenDown = c.BrokenDown || answer
}

// breakCut is breakConn for what a cut link has lost. Producers' connections go on when the link is
// healed; the others notice a reset then, and connect anew.
func (n *Net) breakCut(c *Conn, answer bool) {
	if c.Internal() {
		n.breakConn(c, answer)
	}
}

// Deliver ends the journey of a message: it arrives, or breaks. A request that arrives stays, in
// the socket's buffer, until it is read; everything else is forgotten.
func (n *Net) Deliver(id int64) (m Message, arrived bool) {
	m = *n.Message(id)
	if m.Lost == why.None && n.IsCut(m.From, m.To) {
		m.Lost = why.LinkCut
		if c := n.editConn(m.Conn); c != nil {
			n.breakCut(c, m.Answer)
		}
	}
	switch {
	case m.Lost != why.None:
		n.forget(id)
		n.sweep(m.Conn)
		return m, false
	case m.Answer:
		n.forget(id)
		return m, true
	}
	c := n.editConn(m.Conn)
	if c == nil {
		n.forget(id)
		return m, true
	}
	n.changeMessage(id).Arrived = true
	c.Queue = append(c.Queue[:len(c.Queue):len(c.Queue)], id)
	return m, true
}

// Read takes the next request of a connection out of the socket's buffer, unless the server has one
// in hand: the next one is not read before the response to the last one is written (SocketServer,
// Processor.processCompletedSends).
func (n *Net) Read(conn int64) (m *Message, ok bool) {
	c := n.Conn(conn)
	if c == nil || c.Busy != 0 || len(c.Queue) == 0 {
		n.sweep(conn)
		return nil, false
	}
	c = n.editConn(conn)
	c.Busy, c.Queue = c.Queue[0], c.Queue[1:]
	return n.Message(c.Busy), true
}
