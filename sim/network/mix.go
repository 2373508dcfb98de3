package network

import (
	"highwater/core/api"
	"highwater/core/key"
)

// Mix hands the wire to a key. Messages and connections count by the order in which they were made;
// the counters themselves are no part of it, and Seq only breaks ties (see World.Key).
func (n *Net) Mix(k *key.Key) {
	k.Two(int64(n.Latency), int64(len(n.Conns))<<32|int64(len(n.Messages)))
	k.Int(int64(n.Distance))
	for i := range n.Messages {
		m := n.Messages[i]
		m.kept.Mix(k, m)
	}
	for i := range n.Conns {
		n.Conns[i].mix(k)
	}
	k.Int(int64(len(n.Cuts)))
	for _, c := range n.Cuts {
		k.Two(int64(c.A), int64(c.B))
	}
	k.Int(int64(len(n.pending)))
	for _, p := range n.pending {
		k.Two(int64(p.Client)|key.Flag(p.IsRequest)<<32, int64(p.Broker))
		if p.Kind != api.Produce {
			k.Two(int64(p.Kind), int64(p.Delay))
		}
		if p.Send != 0 {
			k.Two(p.Send, p.Attempt)
			k.Two(int64(p.Delay), p.attempts<<1|key.Flag(p.isOver))
			k.Int(int64(p.request))
		}
	}
}

// mix hands over no more than its names and state when nothing happens on the connection, as on
// most of them.
func (c *Conn) mix(k *key.Key) {
	// A pipe's latest due matters while it is still to come.
	up, down, stalled := ahead(k, c.LastUp), ahead(k, c.LastDown), ahead(k, c.StalledTo)
	idle := len(c.Queue) == 0 && c.Busy == 0 && up|down|stalled == 0 && c.due().What == Nothing
	k.ID(key.Conns, c.ID)
	k.Two(int64(c.Client)<<32|int64(c.Node), int64(c.Channel)<<8|key.Flag(c.Open)|
		key.Flag(c.Gone)<<1|key.Flag(c.BrokenUp)<<2|key.Flag(c.BrokenDown)<<3|key.Flag(idle)<<4)
	if idle {
		return
	}
	k.Int(int64(len(c.Queue)))
	for _, id := range c.Queue {
		k.ID(key.Messages, id)
	}
	k.ID(key.Messages, c.Busy)
	k.Two(up, down)
	k.Int(stalled)
	k.Times(int64(c.ReadyAt), int64(c.ResetAt))
}

// ahead is how far a moment is still to come, 0 if it has passed.
func ahead(k *key.Key, t api.Time) int64 { return max(int64(t)-k.Now(), 0) }

// Mix hands the message to a key.
func (m *Message) Mix(k *key.Key) {
	k.ID(key.Messages, m.ID)
	k.ID(key.Conns, m.Conn)
	k.Two(int64(m.From)<<32|int64(m.To), int64(m.Lost)<<8|key.Flag(m.Answer)|
		key.Flag(m.Arrived)<<1)
	k.Times(int64(m.Sent), int64(m.Due))
	owner := m.From
	if m.Answer {
		owner = m.To
		m.Response.Mix(k, owner.Number())
	}
	m.Request.Mix(k, owner.Number())
}
