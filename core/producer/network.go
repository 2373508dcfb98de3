package producer

import (
	"highwater/core/api"

	"highwater/core/errcode"
	"highwater/core/why"
)

// usable is NetworkClient.ready: whether a request can be put on the connection to a node now. If
// there is none, it is opened.
func (c *Client) usable(now api.Time, node int32, e *Effects) bool {
	n := c.addNode(node)
	n.ReadyAt = now
	if n.Link == Disconnected {
		c.connect(now, n, e)
		return false
	}
	if n.Link != Connected || c.metadataDue(now) || !c.canSendMore(n) {
		return false
	}
	n.DrainedAt = now
	return true
}

// canSendMore is InFlightRequests.canSendMore; a send is fully written at once here.
func (c *Client) canSendMore(n *Node) bool { return len(n.InFlight) < int(c.Config.MaxInFlight) }

// connect is NetworkClient.initiateConnect, unless the reconnect back-off holds.
func (c *Client) connect(now api.Time, n *Node, e *Effects) bool {
	if n.Link != Disconnected || now < n.RetryAt {
		return false
	}
	n.Link, n.TriedAt, n.refused = Connecting, now, false
	setup := c.jittered(c.Config.SetupTimeoutMS, c.Config.SetupTimeoutMaxMS, n.SetupFailures)
	n.SetupBy = now + api.Time(setup+1)*millisecond
	e.Connect = append(e.Connect, n.ID)
	e.note(Note{Kind: NoteConnect, Node: n.ID, A: int64(n.Failures)})
	return true
}

// OnConnect tells that the connection to a node stands (NetworkClient.handleConnections).
func (c *Client) OnConnect(now api.Time, node int32) Effects {
	var e Effects
	n, known := c.Node(node)
	if c.Closed || !known || n.Link != Connecting {
		return e
	}
	n.Link, n.Failures, n.SetupFailures, n.SetupBy = Connected, 0, 0, api.Never
	e.note(Note{Kind: NoteConnected, Node: node})
	return e
}

// OnDisconnect tells that the connection to a node, or the attempt, is gone.
func (c *Client) OnDisconnect(now api.Time, node int32) Effects {
	var e Effects
	n, known := c.Node(node)
	if c.Closed || !known || n.Link == Disconnected {
		return e
	}
	reason := why.ConnectionLost
	if n.Link == Connecting {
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
	if n.Link == Connecting {
		n.SetupFailures++
	} else {
		n.SetupFailures = 0
	}
	n.Link, n.SetupBy = Disconnected, api.Never
	n.Failures++
	if n.TriedAt != 0 { // a connection from Warm was never attempted
		n.TriedAt = now
	}
	c.coordinatorLost(node)
	wait := c.jittered(c.Config.ReconnectBackoffMS, c.Config.ReconnectBackoffMaxMS, n.Failures-1)
	n.RetryAt = now + api.Time(wait)*millisecond
	lost := n.InFlight
	n.InFlight = nil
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
		case n.Link == Connecting && now >= n.SetupBy:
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
	return len(n.InFlight) > 0 && now >= deadline(&n.InFlight[0])
}

// deadline is the first millisecond at which a request is older than its timeout.
func deadline(r *api.Request) api.Time { return r.SentAt + api.Time(r.TimeoutMS+1)*millisecond }

// leastLoaded is NetworkClient.leastLoadedNode: a connected node with the fewest requests, else one
// that is being connected, else of those that may be connected the one that was tried longest ago,
// so that a client finds the only broker that lives. The lowest id wins a tie.
func (c *Client) leastLoaded(now api.Time) int32 {
	const connecting, disconnected = 1 << 20, 1 << 21
	best, least := api.NoNode, disconnected+1
	var tried api.Time
	for i := range c.Nodes {
		if !c.mayAsk(&c.Nodes[i]) {
			continue
		}
		n, load := &c.Nodes[i], disconnected+1
		switch {
		case n.Link == Connected && c.canSendMore(n):
			load = len(n.InFlight)
		case n.Link == Connecting:
			load = connecting
		case n.Link == Disconnected && now >= n.RetryAt:
			load = disconnected
		}
		if load < least || load == disconnected && least == load && n.TriedAt < tried {
			best, least, tried = n.ID, load, n.TriedAt
		}
	}
	return best
}
