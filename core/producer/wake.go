package producer

import (
	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/errcode"
	"highwater/core/why"
)

// Wake is when RunOnce has something to do if nothing else happens before; Never if it has not. It
// is always after now: call it when RunOnce has answered with no effects.
func (c *Client) Wake(now api.Time) api.Time {
	at := api.Never
	if c.Closed {
		return at
	}
	consider := func(t api.Time) {
		if t > now {
			at = min(at, t)
		}
	}
	busy := len(c.Calls) > 0 || c.lacksProducerID() || c.Txn.busy()
	for i := range c.Partitions {
		p := &c.Partitions[i]
		if len(p.Deque) > 0 {
			_, until := c.sendable(now, p, c.Batch(p.Deque[0]))
			consider(until)
		}
	}
	for i := range c.Batches {
		if c.Batches[i].Final == Pending {
			consider(c.expiresAt(&c.Batches[i]))
			busy = true
		}
	}
	c.wakeNodes(busy, consider)
	if c.wait.phase == awaitingNode {
		consider(c.wait.readyBy)
	} else if c.wait.phase != notWaiting {
		consider(*c.sleepEnd())
	}
	if len(c.Calls) > 0 {
		consider(c.callDeadline(&c.Calls[0]))
	}
	c.wakeTxn(consider)
	return at
}

func (c *Client) wakeNodes(busy bool, consider func(api.Time)) {
	if busy = busy || c.Meta.Wanted; busy && c.Meta.Request == 0 {
		consider(c.metadataAt())
	}
	consider(c.Meta.rebootstrapAt)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		if len(n.InFlight) > 0 {
			consider(connection.Deadline(&n.InFlight[0]))
		}
		switch {
		case n.Link == connection.Connecting:
			consider(n.SetupBy)
		case n.Link == connection.Disconnected && busy:
			consider(n.RetryAt)
		}
	}
}

// RetryTimers lets a caller read and move the times of the attempts to connect and to get metadata.
func (c *Client) RetryTimers(visit func(name string, number int64, times ...*api.Time)) {
	visit("metadata", 0, &c.Meta.TriedAt, &c.Meta.AllowedAt)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		visit("node", int64(n.ID), &n.TriedAt, &n.RetryAt, &n.SetupBy)
	}
}

// lacksProducerID tells that the client asks for a producer id by itself; with a transactional.id
// the application does, by initTransactions.
func (c *Client) lacksProducerID() bool {
	return c.idempotent() && !c.transactional() && !c.ProducerID.Valid()
}

// Idle tells whether the application has an answer for everything it has sent.
func (c *Client) Idle() bool {
	if len(c.Calls) > 0 || c.Txn.busy() {
		return false
	}
	for i := range c.Batches {
		if c.Batches[i].Final == Pending {
			return false
		}
	}
	return true
}

// Hold says why the head of a partition's deque is not on the wire; the zero value when there is
// nothing to send or nothing in its way.
type Hold struct {
	Why   why.Why
	Batch api.BatchID
	Until api.Time // when waiting ends by itself; Never when it does not
	First int32    // the sequence that must go first, or that the hole ends before
}

// Holds explains the head of a partition's deque, in the order in which the sender looks.
func (c *Client) Holds(now api.Time, tp api.TP) Hold {
	p, used := c.Partition(tp)
	if !used || len(p.Deque) == 0 {
		return Hold{}
	}
	head := c.Batch(p.Deque[0])
	h := Hold{Batch: head.ID, Until: api.Never}
	leader := c.Leader(tp)
	reason, until := c.sendable(now, p, head)
	held, first := c.held(p, head)
	switch {
	case leader.Node == api.NoNode:
		h.Why = why.HoldNoLeader
	case p.Muted:
		h.Why = why.HoldMuted
	case head.backsOff(now):
		h.Why, h.Until = why.HoldBackoff, until
	case reason == why.None:
		h.Why, h.Until = why.HoldLinger, until
	case held == why.HoldNoProducerID || held == why.HoldTxnPartition:
		h.Why = held
	default:
		h.Why, h.Until = c.holdsNode(now, leader.Node)
		if h.Why == why.None && held != why.None {
			h.Why, h.First = held, first
		}
	}
	return h
}

func (c *Client) holdsNode(now api.Time, node int32) (why.Why, api.Time) {
	n, known := c.Node(node)
	switch {
	case !known || n.Link != connection.Connected:
		until := api.Never
		if known && n.Link == connection.Disconnected && n.RetryAt > now {
			until = n.RetryAt
		}
		return why.HoldConnection, until
	case !c.canSendMore(n):
		return why.HoldInFlight, api.Never
	case c.metadataDue(now):
		return why.MetadataStale, api.Never
	}
	return why.None, api.Never
}

// Pending returns the number of records that the application has sent and has no result for.
func (c *Client) Pending() int64 {
	n := int64(len(c.Calls))
	for i := range c.Batches {
		b := &c.Batches[i]
		for j := range b.Records {
			if b.Final == Pending && !b.Records[j].refused {
				n++
			}
		}
	}
	return n
}

// Crash ends the client at once, as the death of its process does: whatever it held is gone and
// nobody is told. It returns how many records had no answer yet.
func (c *Client) Crash() (lost int64) {
	lost = c.Pending()
	c.Closed = true
	c.Calls, c.Batches, c.BufferUsed = nil, nil, 0
	for i := range c.Partitions {
		p := &c.Partitions[i]
		p.Deque, p.Net, p.Tracked = nil, nil, nil
	}
	for i := range c.Nodes {
		n := &c.Nodes[i]
		n.InFlight, n.Link, n.SetupBy = nil, connection.Disconnected, api.Never
	}
	c.Meta.Request, c.InitRequest, c.wait = 0, 0, senderWait{}
	c.Txn.Queue, c.Txn.Waiting, c.Txn.InFlight, c.Txn.Call = nil, false, 0, TxnCall{}
	return lost
}

// New is a producer that has not done anything: it knows no broker, no leader, and has no producer
// id. The configuration must come from Validate.
func New(name string, config Config, seed uint64) Client {
	return Client{Name: name, Config: config, Rand: api.Rand(seed), ProducerID: none(),
		Txn: Txn{
			Coordinator:      api.NoNode,
			GroupCoordinator: api.NoNode,
		}, InitNode: api.NoNode, Fatal: errcode.None, Meta: Metadata{Node: api.NoNode},
		NextSend: 1, NextBatch: 1, NextRequest: 1}
}

func none() api.PIDEpoch { return api.PIDEpoch{PID: api.NoProducerID, Epoch: api.NoProducerEpoch} }
