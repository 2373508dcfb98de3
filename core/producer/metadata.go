package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/key"
	"highwater/core/why"
)

// Bootstrap tells the client of brokers to ask (bootstrap.servers). It knows no topic yet, and not
// which brokers they are: it will have other connections to the same ones when it does.
func (c *Client) Bootstrap(brokers []int32) {
	for _, id := range brokers {
		c.addNode(api.Bootstrap(id))
	}
	c.Meta.Wanted, c.Meta.bootstrapping = true, true
}

// Warm gives the client metadata and standing connections, as if it had been at work for long. The
// world must hold the same connections.
func (c *Client) Warm(now api.Time, topics []api.TopicMeta, leaders []api.Leader, brokers []int32) {
	for _, id := range brokers {
		n := c.addNode(id)
		n.Link, n.SetupBy, n.refused = connection.Connected, api.Never, false
	}
	c.learn(topics, leaders)
	c.Meta.UpdatedAt, c.Meta.TriedAt, c.Meta.Wanted = now, now, false
	c.Meta.bootstrapping, c.Meta.rebootstrapAt = false, 0
}

// mayAsk tells whether a node is one to ask for metadata. A client with metadata uses an address of
// bootstrap.servers only for a broker that it has never heard of.
func (c *Client) mayAsk(n *Node) bool {
	broker, channel := api.Address(n.ID)
	if channel != api.BootstrapChannel {
		return !c.Meta.bootstrapping
	}
	_, known := c.Node(broker)
	return c.Meta.bootstrapping || !known
}

// learn is Metadata.update. A partition that is not named has no leader any more: its topic was
// deleted, or who answers has not heard of it yet.
func (c *Client) learn(topics []api.TopicMeta, leaders []api.Leader) (changed int64) {
	for _, m := range topics {
		t := c.topic(m.Topic)
		if !t.Known || t.Partitions != m.Partitions {
			t.Known, t.Partitions = true, m.Partitions
			changed++
		}
	}
	for _, l := range leaders {
		if c.learnLeader(l) {
			changed++
		}
	}
	c.Meta.Leaders = slices.DeleteFunc(c.Meta.Leaders, func(known api.Leader) bool {
		gone := !slices.ContainsFunc(leaders, func(l api.Leader) bool { return l.TP == known.TP })
		changed += int64(key.Flag(gone))
		return gone
	})
	return changed
}

// wantMetadata is Metadata.requestUpdate. An answer that is already on its way satisfies it.
func (c *Client) wantMetadata() { c.Meta.Wanted = true }

// metadataAt is when the next update falls due (Metadata.timeToNextUpdate): at once when one is
// wanted, else by age, but never within the back-off.
func (c *Client) metadataAt() api.Time {
	at := c.Meta.UpdatedAt + api.Time(c.Config.MetadataMaxAgeMS)*millisecond
	if c.Meta.Wanted {
		at = 0
	}
	return max(at, c.Meta.AllowedAt)
}

// refreshedIdle counts the refreshes as done that an idle client makes in the background every
// metadata.max.age.ms: nobody wakes it for them here. The simulator has told it any news that
// changes where a record ends up.
func (c *Client) refreshedIdle(now api.Time) {
	age, most := now-c.Meta.UpdatedAt, api.Time(c.Config.MetadataMaxAgeMS)*millisecond
	if c.Meta.UpdatedAt > 0 && most > 0 && age >= most && !c.Meta.Wanted && c.Idle() {
		c.Meta.UpdatedAt = now - age%most
	}
}

// metadataDue is NetworkClient.DefaultMetadataUpdater.isUpdateDue: no other request goes before it.
func (c *Client) metadataDue(now api.Time) bool {
	return c.Meta.Request == 0 && now >= c.metadataAt()
}

// updateMetadata is DefaultMetadataUpdater.maybeUpdate.
func (c *Client) updateMetadata(now api.Time, e *Effects) {
	isDue := c.metadataDue(now)
	if isDue {
		c.planRebootstrap(now)
	}
	// The time of an idle client may be out of date: see EndIdling.
	if c.isRebootstrapDue(now) && !c.Idle() || isDue && c.allBackOff(now) {
		c.rebootstrap()
	}
	if !isDue {
		return
	}
	id := c.leastLoaded(now)
	n, known := c.Node(id)
	switch {
	case !known:
		return
	case n.Link == connection.Connected:
		c.Meta.Request, c.Meta.Node = c.send(
			now,
			api.Request{Kind: api.FetchMetadata, Node: id},
			e,
		), id
	case n.Link == connection.Disconnected:
		c.connect(now, n, e)
	}
}

// metadataFailed is Metadata.failedUpdate: the next attempt waits exponentially longer.
func (c *Client) metadataFailed(now api.Time) {
	c.Meta.Request, c.Meta.Node = 0, api.NoNode
	c.Meta.TriedAt = now
	c.Meta.Attempts++
	c.Meta.Same = 0
	c.Meta.AllowedAt = now + api.Time(c.metadataBackoffMS(c.Meta.Attempts))*millisecond
}

func (c *Client) metadataBackoffMS(count int32) int64 {
	return c.jittered(c.Config.RetryBackoffMS, c.Config.RetryBackoffMaxMS, max(count-1, 0))
}

// onMetadata is DefaultMetadataUpdater.handleSuccessfulResponse. Answers that bring nothing new
// while something is wanted are asked for less and less often (KIP-580).
func (c *Client) onMetadata(now api.Time, r api.Response, e *Effects) {
	for _, id := range r.Brokers {
		c.addNode(id)
	}
	for i := range c.Nodes {
		c.Nodes[i].refused = false
	}
	changed := c.learn(r.Topics, r.Leaders)
	m := &c.Meta
	m.Request, m.Node, m.Attempts = 0, api.NoNode, 0
	m.UpdatedAt, m.TriedAt, m.bootstrapping, m.rebootstrapAt = now, now, false, 0
	m.Wanted = slices.ContainsFunc(r.Leaders, func(l api.Leader) bool {
		t, known := c.Topic(l.TP.Topic)
		return l.Node == api.NoNode && known && t.usedAt != 0 // LEADER_NOT_AVAILABLE
	})
	if changed > 0 {
		m.Same = 0
	} else {
		m.Same++
	}
	m.AllowedAt = now + api.Time(c.metadataBackoffMS(m.Same))*millisecond
	e.note(Note{Kind: NoteMetadata, Node: r.Node, A: changed})
}

// onLeaderHint takes the leader that a NOT_LEADER_OR_FOLLOWER or FENCED_LEADER_EPOCH answer names
// (KIP-951).
func (c *Client) onLeaderHint(l api.Leader, e *Effects) {
	if known := c.Leader(l.TP); known.Epoch < 0 || l.Epoch <= known.Epoch {
		return
	}
	c.addNode(l.Node)
	c.learnLeader(l)
	e.note(Note{Kind: NoteMetadata, TP: l.TP, Node: l.Node, A: 1, Why: why.LeaderHint})
}
