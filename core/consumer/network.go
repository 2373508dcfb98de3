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
	inbox       []arrival
	lastRequest api.RequestID
}

// node is the connection to a broker, under one of the IDs that the client has for it.
type node struct {
	id int32
	connection.State
	// rests says that the fetch on it stands for all that would follow it in vain.
	rests bool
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
func (c *Client) OnResponse(node int32, r *api.Response) { c.arrive(arrival{node: node, response: r}) }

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
	return connection.LeastLoaded(t.now, maxInFlight, func(yield func(int32, *connection.State) bool) {
		for _, id := range t.meta.brokers {
			if !yield(id, &t.node(id).State) {
				return
			}
		}
	})
}

// send queues a request (ConsumerNetworkClient.send).
func (t turn) send(to int32, kind api.RequestKind, body api.Body) api.RequestID {
	t.unsent = append(slices.Clip(t.unsent), t.newRequest(to, kind, body))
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

// transmit is ConsumerNetworkClient.trySend and checkDisconnects. A Metadata request that is due
// goes before all others (NetworkClient.isReady).
func (t turn) transmit() {
	t.updateMetadata()
	queued := t.unsent
	t.unsent = nil
	for _, r := range queued {
		t.connect(r.Node)
		switch link := t.node(r.Node).Link; {
		case link == connection.Disconnected:
			t.complete(&r, &api.Response{Code: errcode.NetworkException})
		case link == connection.Connected && !t.isMetadataDue():
			t.write(r)
		case t.now >= r.SentAt+api.FromMS(r.TimeoutMS):
			t.complete(&r, &api.Response{Code: errcode.RequestTimedOut})
		default:
			t.unsent = append(t.unsent, r)
		}
	}
}

// receive is NetworkClient.poll: it reads the sockets, and gives up what is overdue.
func (t turn) receive() {
	inbox := t.inbox
	t.inbox = nil
	for _, a := range inbox {
		switch n := t.node(a.node); {
		case a.response != nil:
			t.takeResponse(n, a.response)
		case a.link == connection.Connected && n.Link == connection.Connecting:
			n.Establish()
		case a.link == connection.Disconnected && n.Link != connection.Disconnected:
			t.lose(a.node)
			t.meta.isWanted = true
		}
	}
	for i := 0; i < len(t.nodes); i++ {
		if n := &t.nodes[i]; t.now >= n.deadline() {
			t.disconnect(n.id)
			t.meta.isWanted = true
		}
	}
}

func (t turn) takeResponse(n *node, response *api.Response) {
	isAnswered := func(r api.Request) bool { return r.ID == response.Request }
	if i := slices.IndexFunc(n.InFlight, isAnswered); i >= 0 {
		r := n.InFlight[i]
		n.InFlight, n.rests = slices.Concat(n.InFlight[:i], n.InFlight[i+1:]), false
		t.complete(&r, response)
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
		consider(true, c.unsent[i].SentAt+api.FromMS(c.unsent[i].TimeoutMS))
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
	lost := n.End(t.now, connection.ExponentialMS(reconnectBackoffMS, retryBackoffMaxMS, n.Failures))
	if t.isMetadataDue() {
		t.meta.fail(t.now)
	}
	for i := range lost {
		t.complete(&lost[i], &api.Response{Code: errcode.NetworkException})
	}
	t.e.goesOn = true
}

// complete hands a response to whoever has asked. One that has never come has only its Code.
func (t turn) complete(r *api.Request, a *api.Response) {
	t.e.goesOn = true
	switch q := r.Body.(type) {
	case *api.MetadataRequest:
		t.onMetadata(q, a)
	case *api.FindCoordinatorRequest:
		t.onCoordinator(a)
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
