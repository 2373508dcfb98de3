package network

import (
	"slices"

	"highwater/core/api"
	"highwater/core/why"
)

// Open makes a connection that stands at once.
func (n *Net) Open(client, node api.NodeID, channel api.Channel) *Conn {
	id := &n.NextConn
	if !client.IsClient() {
		id = &n.NextInternal
	}
	c := &Conn{ID: *id, Client: client, Node: node, Channel: channel, Open: true,
		owner: n.owner()}
	n.Conns = append(n.Conns, c)
	*id++
	return c
}

// Connect begins to make a connection: it stands, or is refused, after one round trip. Over a cut
// link nothing ever comes back.
func (n *Net) Connect(now api.Time, client, node api.NodeID, channel api.Channel) {
	c := &Conn{ID: n.NextConn, Client: client, Node: node, Channel: channel, owner: n.owner()}
	n.Conns = append(n.Conns, c)
	n.NextConn++
	if !n.IsCut(client, node) {
		n.expect(now, c)
	}
}

// ConnectConsumer is Connect for a member of a group, or Open if it starts warm.
func (n *Net) ConnectConsumer(now api.Time, client, node api.NodeID, channel api.Channel,
	isWarm bool) {
	c := &Conn{ID: n.nextOfConsumers, Client: client, Node: node, Channel: channel, Open: isWarm,
		owner: n.owner()}
	n.Conns = append(n.Conns, c)
	n.nextOfConsumers++
	if !isWarm && !n.IsCut(client, node) {
		n.expect(now, c)
	}
}

// expect sets the moment at which a connection that is being made stands or is refused.
func (n *Net) expect(now api.Time, c *Conn) {
	n.settle(c)
	c.ReadyAt, c.Seq = now.Add(2*n.travel(c)), n.Stamp()
	n.waiting++
}

// settle takes the moment of a connection away.
func (n *Net) settle(c *Conn) {
	if c.ReadyAt != 0 || c.ResetAt != 0 {
		n.waiting--
	}
	c.ReadyAt, c.ResetAt = 0, 0
}

// Ready ends the making of a connection: the caller says whether the server is there.
func (n *Net) Ready(id int64, there bool) (c *Conn, open bool) {
	c = n.editConn(id)
	if c == nil || c.Open || c.Gone {
		return nil, false
	}
	n.settle(c)
	c.Open = there && !n.IsCut(c.Client, c.Node)
	return c, c.Open
}

// Close closes a connection. What the server has in hand goes on. When the client closes, what it
// had sent before still arrives; otherwise everything on the way breaks. A server that closes reads
// no more.
func (n *Net) Close(id int64, reason why.Why) {
	c := n.editConn(id)
	byClient := reason == why.ConnClosedByClient || reason == why.ClientIsGone
	for i := range n.Messages {
		m := n.Messages[i]
		if m.Conn == id && !m.Arrived && m.Lost == why.None && (m.Answer || !byClient) {
			n.change(i).Lost = why.ConnClosed
		}
	}
	n.settle(c)
	c.Open, c.Gone = false, true
	if reason == why.ConnClosedByBroker {
		n.dropQueue(c)
	}
	n.sweep(id)
}

// dropQueue forgets what lies unread in the buffer of a socket, and returns it.
func (n *Net) dropQueue(c *Conn) []Message {
	queue := c.Queue
	c.Queue = nil
	var lost []Message
	for _, id := range queue {
		if m := n.Message(id); m != nil {
			lost = append(lost, *m)
			n.forget(id)
		}
	}
	return lost
}

// Reset is when the server learns that the peer it has answered is gone: what lies in the buffer,
// and what is still on its way, will not be read.
func (n *Net) Reset(id int64) (lost []Message) {
	c := n.editConn(id)
	if c == nil {
		return nil
	}
	n.settle(c)
	lost = n.dropQueue(c)
	for i := range n.Messages {
		m := n.Messages[i]
		if m.Conn == id && !m.Arrived && m.Lost == why.None {
			n.change(i).Lost = why.ConnReset
		}
	}
	n.sweep(id)
	return lost
}

// sweep forgets a closed connection on which nothing more will arrive and nothing is being done.
func (n *Net) sweep(id int64) {
	c := n.Conn(id)
	if c == nil || !c.Gone || c.Busy != 0 || len(c.Queue) > 0 {
		return
	}
	for i := range n.Messages {
		if m := n.Messages[i]; m.Conn == id && !m.Answer && m.Lost == why.None {
			return
		}
	}
	if c.ReadyAt != 0 || c.ResetAt != 0 {
		n.waiting--
	}
	n.Conns = slices.DeleteFunc(n.Conns, func(x *Conn) bool { return x.ID == id })
}

// ServerGone is the death of a node's process: its connections are gone, what it had read or
// received is gone, and what is on the way to it breaks. It returns the connections that others had
// opened to it, which hear of it.
func (n *Net) ServerGone(node api.NodeID) (closed []Conn) {
	for i := range n.Conns {
		c := n.Conns[i]
		if c.Node == node && !c.Gone {
			closed = append(closed, *c)
		}
	}
	for i := range n.Messages {
		m := n.Messages[i]
		if (m.To == node || m.From == node && !m.Answer && n.opened(m.Conn, node)) &&
			m.Lost == why.None {
			n.change(i).Lost = why.BrokerIsDown
		}
	}
	n.Messages = slices.DeleteFunc(n.Messages, func(m *Message) bool {
		return m.Arrived && m.To == node
	})
	for i := range n.Messages {
		m := n.Messages[i]
		if m.Answer && m.From == node && m.Lost == why.None {
			n.change(i).Lost = why.ConnClosed
		}
	}
	n.Conns = slices.DeleteFunc(n.Conns, func(x *Conn) bool {
		if x.Node == node && (x.ReadyAt != 0 || x.ResetAt != 0) {
			n.waiting--
		}
		return x.Node == node
	})
	return closed
}

// opened tells that a connection was opened by a node.
func (n *Net) opened(conn int64, node api.NodeID) bool {
	c := n.Conn(conn)
	return c != nil && c.Client == node
}

// OpenedBy are the connections that a node has opened and not closed.
func (n *Net) OpenedBy(node api.NodeID) []Conn {
	var out []Conn
	for i := range n.Conns {
		if c := n.Conns[i]; c.Client == node && !c.Gone {
			out = append(out, *c)
		}
	}
	return out
}

// ClientGone closes everything that a broker had opened: its process is gone. What is in the
// buffers of the servers is dropped when they find out.
func (n *Net) ClientGone(node api.NodeID) {
	for i := 0; i < len(n.Conns); {
		c := n.Conns[i]
		if c.Client != node || c.Gone {
			i++
			continue
		}
		id := c.ID
		n.Close(id, why.ClientIsGone)
		if i < len(n.Conns) && n.Conns[i].ID == id {
			i++
		}
	}
}
