package network

import "highwater/core/api"

// What falls due on the wire.
type What uint8

const (
	// Nothing is due, ever.
	Nothing What = iota
	// Arrival of a message, or its loss.
	Arrival
	// Standing of a connection that was being made.
	Standing
	// Resetting of a connection.
	Resetting
)

// Due is something that will happen on the wire, to message or connection ID.
type Due struct {
	At   api.Time
	Seq  uint64
	What What
	ID   int64
}

// Before orders what is due; ties are broken by age.
func (d Due) Before(at api.Time, seq uint64) bool {
	return d.At < at || d.At == at && d.Seq < seq
}

// Next is what falls due first; Due.What is Nothing if nothing does.
func (n *Net) Next() Due {
	best := Due{At: api.Never, Seq: ^uint64(0)}
	for i := range n.Messages {
		m := n.Messages[i]
		if !m.Arrived && (m.Due < best.At || m.Due == best.At && m.Seq < best.Seq) {
			best = Due{At: m.Due, Seq: m.Seq, What: Arrival, ID: m.ID}
		}
	}
	if n.waiting == 0 {
		return best
	}
	for i := range n.Conns {
		if d := n.Conns[i].due(); d.What != Nothing && d.Before(best.At, best.Seq) {
			best = d
		}
	}
	return best
}

func (c *Conn) due() Due {
	switch {
	case c.ReadyAt != 0:
		return Due{At: c.ReadyAt, Seq: c.Seq, What: Standing, ID: c.ID}
	case c.ResetAt != 0:
		return Due{At: c.ResetAt, Seq: c.Seq, What: Resetting, ID: c.ID}
	}
	return Due{}
}

// Dues adds everything to a list that falls due on the wire at some time. A message that nobody
// reads does so when it is read.
func (n *Net) Dues(list []Due) []Due {
	for i := range n.Messages {
		if m := n.Messages[i]; !m.Arrived && m.Due != api.Never {
			list = append(list, Due{At: m.Due, Seq: m.Seq, What: Arrival, ID: m.ID})
		}
	}
	return n.moments(list)
}

// moments adds what connections wait for by themselves.
func (n *Net) moments(list []Due) []Due {
	if n.waiting == 0 {
		return list
	}
	for i := range n.Conns {
		if d := n.Conns[i].due(); d.What != Nothing {
			list = append(list, d)
		}
	}
	return list
}

// Heads are what may happen on the wire if its nodes and pipes take their time: of each pipe the
// message in front, unless nobody reads it, and every connection's own moment.
func (n *Net) Heads() []Due {
	out := make([]Due, 0, len(n.Messages)+n.waiting)
	for i := range n.Messages {
		if m := n.Messages[i]; !m.Arrived && m.Due != api.Never && n.inFront(i) {
			out = append(out, Due{At: m.Due, Seq: m.Seq, What: Arrival, ID: m.ID})
		}
	}
	return n.moments(out)
}

// inFront tells that no older message is in the pipe of message i.
func (n *Net) inFront(i int) bool {
	m := n.Messages[i]
	for j := range n.Messages[:i] {
		if x := n.Messages[j]; x.Conn == m.Conn && x.Answer == m.Answer && !x.Arrived {
			return false
		}
	}
	return true
}
