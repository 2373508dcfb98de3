package network

import (
	"slices"

	"highwater/core/api"
	"highwater/core/why"
)

// Drop loses a message that is on the way, and everything behind it: TCP delivers in order, so a
// connection by itself never reorders, and what comes after a hole is as good as lost. It breaks
// half way.
func (n *Net) Drop(now api.Time, id int64) {
	lost := n.changeMessage(id)
	lost.Lost = why.DroppedByCommand
	lost.Due, lost.Seq = max(now, (lost.Sent+lost.Due)/2), n.Stamp()
	for i := range n.Messages {
		m := n.Messages[i]
		if m.Conn == lost.Conn && m.Answer == lost.Answer && m.ID > lost.ID && !m.Arrived &&
			m.Lost == why.None {
			n.change(i).Lost = why.BehindLost
		}
	}
	if c := n.editConn(lost.Conn); c != nil {
		n.breakConn(c, lost.Answer)
	}
}

// Hold keeps everything in one direction of a connection that is due at a moment or after it until
// another: a pipe keeps its order.
func (n *Net) Hold(conn int64, answer bool, from, until api.Time) {
	n.holdFrom(0, conn, answer, from, until)
}

// Delay holds a message and those behind it on its connection. Messages ahead of it arrive on time,
// even if they are due at the same moment.
func (n *Net) Delay(id int64, by api.Span) {
	m := n.Message(id)
	n.holdFrom(id, m.Conn, m.Answer, m.Due, m.Due.Add(by))
}

func (n *Net) holdFrom(firstID, conn int64, answer bool, from, until api.Time) {
	for i := range n.Messages {
		m := n.Messages[i]
		if m.ID >= firstID && m.Conn == conn && m.Answer == answer && !m.Arrived &&
			m.Due >= from && m.Due < until {
			m = n.change(i)
			m.Due, m.Seq = until, n.Stamp()
		}
	}
	c := n.editConn(conn)
	switch {
	case c == nil:
	case answer:
		c.LastDown = max(c.LastDown, until)
	default:
		c.LastUp = max(c.LastUp, until)
	}
}

// HastenFetches makes the delayed fetch responses to a broker arrive by a time.
func (n *Net) HastenFetches(to api.NodeID, by api.Time) {
	for i, m := range n.Messages {
		c := n.Conn(m.Conn)
		if m.To == to && m.Answer && m.Due > by && m.Due != api.Never && c != nil &&
			c.Channel == api.FetchChannel {
			m = n.change(i)
			m.Due, m.Seq = by, n.Stamp()
			n.editConn(c.ID).LastDown = by
		}
	}
}

// Stall lets nothing move on a connection until a moment.
func (n *Net) Stall(conn int64, until api.Time) {
	c := n.editConn(conn)
	c.StalledTo = max(c.StalledTo, until)
	id, to := c.ID, c.StalledTo
	n.Hold(id, false, 0, to)
	n.Hold(id, true, 0, to)
}

// Sever cuts the link between two nodes.
func (n *Net) Sever(cut Cut) { n.Cuts = append(n.Cuts[:len(n.Cuts):len(n.Cuts)], cut) }

// Heal joins a link that was cut. Connections that were being made over it go on: the next SYN gets
// through. It returns the connections between brokers that have lost something: their
// retransmissions are answered by a reset.
func (n *Net) Heal(now api.Time, cut Cut) (broken []Conn) {
	n.Cuts = slices.DeleteFunc(slices.Clone(n.Cuts), func(k Cut) bool { return k == cut })
	for i := range n.Conns {
		c := n.Conns[i]
		if NewCut(c.Client, c.Node) != cut || c.Gone {
			continue
		}
		if !c.Open {
			n.expect(now, n.edit(i))
		} else if c.Internal() && (c.BrokenUp || c.BrokenDown) {
			broken = append(broken, *c)
		}
	}
	return broken
}

// OnTheWay finds a message that has neither arrived nor been lost: by its id, the oldest of the
// clients' with First, the newest with Last.
func (n *Net) OnTheWay(id int64) *Message {
	var found *Message
	for i := range n.Messages {
		m := n.Messages[i]
		if m.Arrived || m.Lost != why.None || id > 0 && m.ID != id || id < 0 && m.Internal() {
			continue
		}
		if found = m; id != Last {
			break
		}
	}
	return found
}

// OnLink finds the oldest message on the way from one node to another.
func (n *Net) OnLink(from, to api.NodeID) *Message {
	for i := range n.Messages {
		m := n.Messages[i]
		if m.From == from && m.To == to && !m.Arrived && m.Lost == why.None {
			return m
		}
	}
	return nil
}

// First and Last stand for the oldest and the newest message of clients on the way.
const (
	First int64 = -1
	Last  int64 = -2
)

// Pause keeps an answer in the buffer of a socket that nobody reads, Resume lets what has piled up
// for a node be read.
func (n *Net) Pause(id int64) { n.changeMessage(id).Due = api.Never }

// Resume lets the answers arrive that a node has not read.
func (n *Net) Resume(now api.Time, node api.NodeID) {
	for i := range n.Messages {
		if m := n.Messages[i]; m.To == node && m.Due == api.Never {
			m = n.change(i)
			m.Due, m.Seq = now, n.Stamp()
		}
	}
}

// ServedBy are the connections that a node answers on.
func (n *Net) ServedBy(node api.NodeID) (ids []int64) {
	for i := range n.Conns {
		if n.Conns[i].Node == node {
			ids = append(ids, n.Conns[i].ID)
		}
	}
	return ids
}
