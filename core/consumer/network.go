package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/errcode"
)

// Defaults of the configs for connections.
const (
	reconnectBackoffMS = 50     // reconnect.backoff.ms
	setupTimeoutMS     = 10_000 // socket.connection.setup.timeout.ms
	setupTimeoutMaxMS  = 30_000 // socket.connection.setup.timeout.max.ms
	maxInFlight        = 100
)

// network is ConsumerNetworkClient with its NetworkClient. No list of requests changes in place.
type network struct {
	nodes []node
	// unsent wait for their connections, since their SentAt.
	unsent []api.Request
	// inbox is what the sockets have, and no thread has read yet.
	inbox []arrival
	// unwanted are the connections that the next poll closes (disconnectAsync).
	unwanted []int32
	// ended are the requests whose handlers have yet to run (pendingCompletion).
	ended       []ending
	lastRequest api.RequestID
}

// node is the connection to a broker, under one of the IDs that the client has for it.
type node struct {
	id int32
	connection.State
	// rests says that the fetch on it stands for all that would follow it in vain.
	rests bool
	// hasSession says that the broker leaves partitions without news out of its Fetch responses.
	hasSession bool
}

// ending is a request with its response. One that has never come has only its Code.
type ending struct {
	request  api.Request
	response *api.Response
}

// arrival is a response, or else the news that a connection stands or is gone.
type arrival struct {
	node     int32
	response *api.Response
	link     connection.Link
}

// OnConnect tells that the connection to a node stands.
func (c *Client) OnConnect(node int32) { c.arrive(arrival{node: node, link: connection.Connected}) }

// OnDisconnect tells that the connection to a node, or the attempt, is gone.
func (c *Client) OnDisconnect(node int32) { c.arrive(arrival{node: node}) }

// OnResponse tells that a response has come from a node.
func (c *Client) OnResponse(node int32, r *api.Response) {
	c.arrive(arrival{node: node, response: r})
}

func (c *Client) arrive(a arrival) { c.inbox = append(slices.Clip(c.inbox), a) }

// node finds or adds a connection. Adding one moves the others.
func (c *Client) node(id int32) *node {
	for i := range c.nodes {
		if c.nodes[i].id == id {
			return &c.nodes[i]
		}
	}
	c.nodes = append(c.nodes, node{id: id})
	return &c.nodes[len(c.nodes)-1]
}

// isUnavailable reports whether a node is in its reconnect backoff.
func (t turn) isUnavailable(id int32) bool {
	n := t.node(id)
	return n.Link == connection.Disconnected && t.now < n.RetryAt
}

func (t turn) leastLoaded() int32 {
	nodes := func(yield func(int32, *connection.State) bool) {
		for i := range t.meta.brokers {
			id := t.meta.brokers[(t.firstBroker+i)%len(t.meta.brokers)]
			if !yield(id, &t.node(id).State) {
				return
			}
		}
	}
	return connection.LeastLoaded(t.now, maxInFlight, nodes)
}

// send queues a request (ConsumerNetworkClient.send).
func (t turn) send(to int32, kind api.RequestKind, body api.Body) api.RequestID {
	t.unsent = append(slices.Clip(t.unsent), t.newRequest(to, kind, body))
	t.e.goesOn = true
	return t.lastRequest
}

func (t turn) newRequest(to int32, kind api.RequestKind, body api.Body) api.Request {
	const joinTimeoutLapseMS = 5000
	t.lastRequest++
	r := api.Request{ID: t.lastRequest, Kind: kind, Node: to, SentAt: t.now,
		TimeoutMS: requestTimeoutMS, Body: body}
	if kind == api.JoinGroup {
		r.TimeoutMS = max(r.TimeoutMS, t.Config.MaxPollInterval.MS()+joinTimeoutLapseMS)
	}
	return r
}

// awaits reports whether a node has yet to respond to a request that a test accepts.
func (c *Client) awaits(id int32, accepts func(api.Request) bool) bool {
	isQueued := func(r api.Request) bool { return r.Node == id && accepts(r) }
	return slices.ContainsFunc(c.node(id).InFlight, accepts) ||
		slices.ContainsFunc(c.unsent, isQueued)
}

func (t turn) write(r api.Request) {
	n := t.node(r.Node)
	r.SentAt = t.now
	n.InFlight = append(slices.Clip(n.InFlight), r)
	t.e.Requests = append(t.e.Requests, r)
}

func (t turn) connect(id int32) {
	if n := t.node(id); n.CanConnect(t.now) {
		n.Begin(t.now, connection.ExponentialMS(setupTimeoutMS, setupTimeoutMaxMS, n.SetupFailures))
		t.e.Connect = append(t.e.Connect, id)
	}
}

// poll is ConsumerNetworkClient.poll without a timeout: it writes, reads, and then runs the
// handlers. NetworkClient does not read while it has aborted requests to report.
func (t turn) poll() {
	t.runHandlers()
	hasAborted := false
	for _, id := range t.unwanted {
		hasAborted = hasAborted || len(t.node(id).InFlight) > 0
		t.failUnsent(errcode.NetworkException, func(r *api.Request) bool { return r.Node == id })
		t.disconnect(id)
	}
	t.unwanted = nil
	t.trySend()
	if !hasAborted {
		t.updateMetadata()
		t.receive()
	}
	t.failUnsent(errcode.NetworkException,
		func(r *api.Request) bool { return t.node(r.Node).Link == connection.Disconnected })
	t.trySend()
	t.failUnsent(errcode.RequestTimedOut,
		func(r *api.Request) bool { return t.now >= connection.Deadline(r) })
	t.runHandlers()
}

// runHandlers is firePendingCompletedRequests.
func (t turn) runHandlers() {
	ended := t.ended
	t.ended = nil
	for i := range ended {
		t.complete(&ended[i].request, ended[i].response)
	}
}

// takeUnsent takes the requests out of the queue that a function deals with.
func (t turn) takeUnsent(takes func(*api.Request) bool) {
	queued := t.unsent
	t.unsent = nil
	for i := range queued {
		if !takes(&queued[i]) {
			t.unsent = append(t.unsent, queued[i])
		}
	}
}

// trySend writes what it can. A Metadata request that is due goes first (NetworkClient.isReady).
func (t turn) trySend() {
	t.takeUnsent(func(r *api.Request) bool {
		t.connect(r.Node)
		n := t.node(r.Node)
		isReady := n.Link == connection.Connected && len(n.InFlight) < maxInFlight &&
			!t.isMetadataDue()
		if isReady {
			t.write(*r)
		}
		return isReady
	})
}

func (t turn) failUnsent(code errcode.Code, fails func(*api.Request) bool) {
	t.takeUnsent(func(r *api.Request) bool {
		hasFailed := fails(r)
		if hasFailed {
			t.end(*r, &api.Response{Code: code})
		}
		return hasFailed
	})
}

// receive is the rest of NetworkClient.poll: it reads the sockets, and gives up what is overdue.
func (t turn) receive() {
	inbox := t.inbox
	t.inbox = nil
	for _, a := range inbox {
		if a.response != nil {
			t.takeResponse(t.node(a.node), a.response)
		}
	}
	for _, a := range inbox {
		isGone := a.response == nil && a.link == connection.Disconnected
		if isGone && t.node(a.node).Link != connection.Disconnected {
			t.lose(a.node)
			t.onServerDisconnect()
		}
	}
	for _, a := range inbox {
		if n := t.node(a.node); a.link == connection.Connected && n.Link == connection.Connecting {
			n.Establish()
			t.e.goesOn = true
		}
	}
	for i := 0; i < len(t.nodes); i++ {
		if n := &t.nodes[i]; t.now >= n.deadline() {
			t.disconnect(n.id)
			t.onServerDisconnect()
		}
	}
	t.rebootstrapIfDue()
}

func (t turn) takeResponse(n *node, response *api.Response) {
	isAnswered := func(r api.Request) bool { return r.ID == response.Request }
	if i := slices.IndexFunc(n.InFlight, isAnswered); i >= 0 {
		r := n.InFlight[i]
		n.InFlight, n.rests = slices.Concat(n.InFlight[:i], n.InFlight[i+1:]), false
		t.end(r, response)
	}
}

// deadline is when the attempt to connect, or a request, has taken too long.
func (n *node) deadline() api.Time {
	if n.Link == connection.Connecting {
		return n.SetupBy
	}
	at := api.Never
	for i := 0; i < len(n.InFlight) && !n.rests; i++ {
		at = min(at, connection.Deadline(&n.InFlight[i]))
	}
	return at
}

func (c *Client) networkTimers(consider func(bool, ...api.Time)) {
	for i := range c.nodes {
		n := &c.nodes[i]
		consider(true, n.deadline())
		consider(n.Link == connection.Disconnected, n.RetryAt)
	}
	for i := range c.unsent {
		consider(true, connection.Deadline(&c.unsent[i]))
	}
}

// disconnect closes a connection from this side.
func (t turn) disconnect(id int32) {
	if t.node(id).Link != connection.Disconnected {
		t.e.Close = append(t.e.Close, id)
		t.lose(id)
	}
}

// lose fails the requests of a connection that is gone (NetworkClient.processDisconnection).
func (t turn) lose(id int32) {
	n := t.node(id)
	n.rests = false
	lost := n.End(t.now,
		connection.ExponentialMS(reconnectBackoffMS, retryBackoffMaxMS, n.Failures))
	for _, r := range lost {
		t.end(r, &api.Response{Code: errcode.NetworkException})
	}
	t.e.goesOn = true
}

// end takes a request's response. NetworkClient itself handles that to Metadata, at once.
func (t turn) end(r api.Request, a *api.Response) {
	t.e.goesOn = true
	if q, isOwn := r.Body.(*api.MetadataRequest); isOwn {
		t.onMetadata(q, a)
		return
	}
	t.ended = append(slices.Clip(t.ended), ending{request: r, response: a})
}

// complete hands a response to whoever has asked.
func (t turn) complete(r *api.Request, a *api.Response) {
	t.e.goesOn = true
	switch q := r.Body.(type) {
	case *api.FindCoordinatorRequest:
		t.onCoordinator(r.ID, a)
	case *api.GroupRequest:
		t.onGroupResponse(r, q, a)
	case *api.FetchRequest:
		got, _ := a.Body.(*api.FetchResponse)
		switch r.Kind {
		case api.Fetch:
			t.onFetched(r.Node, q, got)
		default:
			t.onOffsets(r, q, got)
		}
	}
}
