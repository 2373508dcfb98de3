package producer

import (
	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/errcode"
	"highwater/core/why"
)

// usable is NetworkClient.ready: whether a request can be put on the connection to a node now. If
// there is none, it is opened.
func (c *Client) usable(now api.Time, node int32, e *Effects) bool {
	n := c.addNode(node)
	n.ReadyAt = now
	if n.Link == connection.Disconnected {
		c.connect(now, n, e)
		return false
	}
	if n.Link != connection.Connected || c.metadataDue(now) || !c.canSendMore(n) {
		return false
	}
	n.DrainedAt = now
	return true
}

// canSendMore is InFlightRequests.canSendMore; a send is fully written at once here.
func (c *Client) canSendMore(n *Node) bool { return len(n.InFlight) < int(c.Config.MaxInFlight) }

// connect is NetworkClient.initiateConnect, unless the reconnect back-off holds.
func (c *Client) connect(now api.Time, n *Node, e *Effects) bool {
	if !n.CanConnect(now) {
		return false
	}
	n.refused = false
	n.Begin(now, c.jittered(c.Config.SetupTimeoutMS, c.Config.SetupTimeoutMaxMS, n.SetupFailures))
	e.Connect = append(e.Connect, n.ID)
	e.note(Note{Kind: NoteConnect, Node: n.ID, A: int64(n.Failures)})
	return true
}

// OnConnect tells that the connection to a node stands (NetworkClient.handleConnections).
func (c *Client) OnConnect(now api.Time, node int32) Effects {
	var e Effects
	n, known := c.Node(node)
	if c.Closed || !known || n.Link != connection.Connecting {
		return e
	}
	n.Establish()
	e.note(Note{Kind: NoteConnected, Node: node})
	return e
}

// OnDisconnect tells that the connection to a node, or the attempt, is gone.
func (c *Client) OnDisconnect(now api.Time, node int32) Effects {
	var e Effects
	n, known := c.Node(node)
	if c.Closed || !known || n.Link == connection.Disconnected {
		return e
	}
	reason := why.ConnectionLost
	if n.Link == connection.Connecting {
		reason, n.refused = why.ConnectionRefused, true
	}
	c.disconnected(now, node, errcode.NetworkException, reason, &e)
	c.runCalls(now, &e)
	return e
}

// disconnected is ClusterConnectionStates.disconnected and NetworkClient.cancelInFlightRequests:
// every request on the connection fails, oldest first.
func (c *Client) disconnected(
	now api.Time,
	node int32,
	code errcode.Code,
	reason why.Why,
	e *Effects,
) {
	n, _ := c.Node(node)
	wait := c.jittered(c.Config.ReconnectBackoffMS, c.Config.ReconnectBackoffMaxMS, n.Failures)
	lost := n.End(now, wait)
	c.coordinatorLost(node)
	e.note(Note{Kind: NoteDisconnect, Node: node, A: int64(len(lost)), B: wait, Why: reason,
		Code: code})
	if c.metadataDue(now) {
		c.metadataFailed(now)
	}
	for _, r := range lost {
		c.cancel(now, r, code, e)
	}
	c.wantMetadata()
}

// cancel gives up one request of a lost connection.
func (c *Client) cancel(now api.Time, r api.Request, code errcode.Code, e *Effects) {
	switch r.Kind {
	case api.Produce:
		for _, part := range r.Parts {
			c.answer(now, part, api.ResponsePart{TP: part.TP, Code: code, BaseOffset: api.NoOffset,
				LogStartOffset: api.NoOffset}, why.None, e)
		}
	case api.InitProducerID:
		if c.transactional() {
			c.txnLost(r, code, e)
		} else {
			c.retryInit()
		}
	case api.FetchMetadata:
		c.metadataFailed(now)
	default:
		c.txnLost(r, code, e)
	}
}

// poll does what NetworkClient.poll does by the clock, in its order: first metadata, then requests
// that are overdue and connections that do not come up.
func (c *Client) poll(now api.Time, e *Effects) {
	c.updateMetadata(now, e)
	for i := range c.Nodes {
		n := &c.Nodes[i]
		switch {
		case n.Link == connection.Connecting && now >= n.SetupBy:
			e.Close = append(e.Close, n.ID)
			c.disconnected(now, n.ID, errcode.NetworkException, why.ConnectionRefused, e)
		case c.overdue(now, n):
			e.note(Note{Kind: NoteTimeout, Node: n.ID, A: int64(n.InFlight[0].ID),
				B: (now - n.InFlight[0].SentAt).MS(), Why: why.RequestOverdue})
			e.Close = append(e.Close, n.ID)
			c.disconnected(now, n.ID, errcode.RequestTimedOut, why.RequestOverdue, e)
		}
	}
}

// overdue is InFlightRequests.hasExpiredRequest. All requests of a client have the same timeout, so
// the oldest one decides.
func (c *Client) overdue(now api.Time, n *Node) bool {
	return len(n.InFlight) > 0 && now >= connection.Deadline(&n.InFlight[0])
}

// leastLoaded chooses among the nodes that may be asked. The lowest id wins a tie.
func (c *Client) leastLoaded(now api.Time) int32 {
	return connection.LeastLoaded(now, int(c.Config.MaxInFlight),
		func(yield func(int32, *connection.State) bool) {
			for i := range c.Nodes {
				if n := &c.Nodes[i]; c.mayAsk(n) && !yield(n.ID, &n.State) {
					return
				}
			}
		})
}
