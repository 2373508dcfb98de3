package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// Defaults of the configs that cannot be set.
const (
	requestTimeoutMS  = 30_000 // request.timeout.ms, and the timeout of close
	retryBackoffMS    = 100    // retry.backoff.ms
	retryBackoffMaxMS = 1000   // retry.backoff.max.ms, and reconnect.backoff.max.ms
	retryBackoff      = retryBackoffMS * api.Millisecond
	requestTimeout    = requestTimeoutMS * api.Millisecond

	// APITimeout is default.api.timeout.ms.
	APITimeout = api.Minute
	// FetchBytes is max.partition.fetch.bytes.
	FetchBytes = 1 << 20
)

// Client is a KafkaConsumer that subscribes to one topic: its beliefs, connections and timers.
type Client struct {
	ID          api.NodeID
	Incarnation int32
	Name, Group string
	Topic       int32
	Config      Config
	// PollTimeout is what the application passes to poll. No pause inside poll is longer.
	PollTimeout api.Span

	// Epoch is the generation of its assignment or its member epoch, and 0 outside the group.
	Epoch int32
	// Identity is what groupMetadata returns. It stays when the member leaves its group.
	Identity api.Member
	// Owned is sorted by partition.
	Owned []Position
	// Denied is set while it may not read the topic, and Rejected once another process holds its
	// group.instance.id, which is fatal.
	Denied, Rejected bool
	// Closed is set when close has returned.
	Closed bool

	network
	meta metadata
	membership
	classic       classicState
	async         asyncState
	commits       commits
	offsetFetch   offsetFetch
	offsetFetchAt api.Time
	// truncated are the positions for which the next poll throws. The list does not change in
	// place.
	truncated []Position
	buffer    []fetched
	resting   Routines
}

// Begin starts a new process, which knows only the brokers in bootstrap.servers.
func (c *Client) Begin(now api.Time, brokers []int32) {
	c.forget()
	c.Incarnation++
	for _, id := range brokers {
		c.meta.bootstrap = append(c.meta.bootstrap, api.Bootstrap(id))
	}
	c.meta.brokers, c.meta.isWanted = c.meta.bootstrap, true
	c.commits.autoAt = now.Add(c.Config.CommitInterval)
	c.pollDeadline = now.Add(c.Config.MaxPollInterval)
	c.classic.needsRejoin, c.classic.needsPrepare = c.Config.Classic, true
}

// forget ends the process.
func (c *Client) forget() {
	*c = Client{ID: c.ID, Incarnation: c.Incarnation, Name: c.Name, Group: c.Group, Topic: c.Topic,
		Config: c.Config, PollTimeout: c.PollTimeout,
		membership: membership{coordinator: api.NoNode, generation: api.NoGeneration}}
	c.Identity = api.Member{Group: c.Group, InstanceID: c.Config.InstanceID,
		Generation: api.NoGeneration}
}

// Clone returns a copy that shares only what never changes in place.
func (c *Client) Clone() Client {
	d := *c
	d.Owned, d.buffer = slices.Clone(c.Owned), slices.Clone(c.buffer)
	d.nodes, d.meta.partitions = slices.Clone(c.nodes), slices.Clone(c.meta.partitions)
	return d
}

// TP names a partition of the client's topic.
func (c *Client) TP(partition int32) api.TP { return api.TP{Topic: c.Topic, Partition: partition} }

// Effects is everything that a turn asks of the world, or tells it.
type Effects struct {
	Close, Connect []int32
	Requests       []api.Request
	// Events have a broker's node.id as their Peer, or 0 for the group's coordinator.
	Events []event.Event
	// Polled is what poll has returned.
	Polled []Polled
	// Resumed are the partitions whose committed offsets have become valid positions.
	Resumed []int32
	// HasAssignment says that it has taken an assignment, even an empty one.
	HasAssignment bool

	// goesOn says that another turn may find more to do.
	goesOn bool
}

// None reports whether the turn did nothing.
func (e *Effects) None() bool {
	return !e.goesOn && len(e.Close)+len(e.Connect)+len(e.Requests)+len(e.Events)+len(e.Polled) == 0
}

// turn is a client at work, with the moment and the effects that all its methods need.
type turn struct {
	*Client
	now api.Time
	e   *Effects
}

// RunOnce is one turn of the client's threads, in which nothing waits. An application that is not
// in poll leaves only the background thread and a blocking call.
func (c *Client) RunOnce(now api.Time, isInPoll bool) (e Effects) {
	t := turn{Client: c, now: now, e: &e}
	c.skipRested(now)
	isInPoll = isInPoll && !c.InCall() && !c.Rejected
	if c.Closed || !c.readsNetwork(isInPoll) {
		return e
	}
	if c.Config.Classic {
		t.runClassic(isInPoll)
		return e
	}
	t.poll()
	t.runAsync(isInPoll)
	t.continueCall()
	t.poll()
	t.continueClose()
	return e
}

// readsNetwork reports whether any thread serves the sockets. A classic member's heartbeat thread
// is off while it joins.
func (c *Client) readsNetwork(isInPoll bool) bool {
	return isInPoll || c.InCall() || !c.Config.Classic || c.classic.beats()
}

// Wake is when RunOnce next has something to do by itself, once it has nothing to do now.
func (c *Client) Wake(now api.Time, isInPoll bool) api.Time {
	at := api.Never
	consider := func(isSet bool, timers ...api.Time) {
		for _, timer := range timers {
			if isSet && timer > now {
				at = min(at, timer)
			}
		}
	}
	isInPoll = isInPoll && !c.InCall() && !c.Rejected
	if c.Closed || !c.readsNetwork(isInPoll) {
		return at
	}
	c.networkTimers(consider)
	consider(c.resting&Refreshes == 0, c.meta.dueAt(c.Config.MetadataMaxAge()))
	consider(true, c.meta.rebootstrapAt, c.findAt, c.commits.closeBy)
	consider(c.commits.sync.isActive(), c.commits.sync.retryAt, c.commits.sync.deadline)
	consider(c.beats() && c.resting&Heartbeats == 0, c.heartbeatAt, c.classic.sessionEnd)
	consider(c.beats() && !isInPoll, c.pollDeadline, c.classic.lookUpAt)
	consider(isInPoll && c.Config.AutoCommit && c.resting&Commits == 0, c.commits.autoAt)
	consider(isInPoll, c.classic.retryAt, c.classic.prepareBy, c.offsetFetchAt, c.async.offsetsBy)
	consider(true, c.async.commit.retryAt)
	for i := range c.Owned {
		consider(isInPoll, c.Owned[i].retryAt)
	}
	return at
}

// pause is when a thread that sleeps inside poll for retry.backoff.ms goes on.
func (t turn) pause() api.Time { return t.now.Add(min(retryBackoff, t.PollTimeout)) }

// backoff is the pause after some failures in a row (KIP-580).
func backoff(failures int32) api.Span {
	ms := connection.ExponentialMS(retryBackoffMS, retryBackoffMaxMS, max(failures-1, 0))
	return api.Span(ms) * api.Millisecond
}

func (c *Client) event(kind event.Kind, reason why.Why) event.Event {
	e := event.Event{Kind: kind, Node: c.ID, Topic: -1, Group: c.Group, Why: reason}
	eventview.MemberFields{Epoch: int64(c.Epoch)}.Put(&e)
	return e
}

// PartitionEvent is an event about one of the client's positions.
func (c *Client) PartitionEvent(kind event.Kind, p *Position, reason why.Why) event.Event {
	e := c.event(kind, reason)
	e.Topic, e.Part, e.From, e.To = c.Topic, p.Partition, p.Offset, p.Offset
	return e
}

func (t turn) tell(e event.Event) { t.e.Events = append(t.e.Events, e) }

// throw tells that poll throws for a reason that concerns no single partition.
func (t turn) throw(code errcode.Code, reason why.Why) {
	e := t.event(event.PollFailed, reason)
	e.Topic, e.Code = t.Topic, code
	t.tell(e)
}
