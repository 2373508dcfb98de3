package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
)

// rebootstrapTriggerMS is the default of metadata.recovery.rebootstrap.trigger.ms (KIP-1102): for
// so long a client asks for metadata in vain before it rebootstraps, whatever the cause.
const rebootstrapTriggerMS = 300_000

// usualRebootstrapMS is how long Kafka's client keeps its metadata while every broker refuses it,
// by the number of brokers for which it has no batch. It retries the leaders of batches without
// pause, so those are nearly always in their reconnect backoff. It tries the others one at a time,
// and only jitter brings all their backoffs together. These are the medians of
// testdata/outages.txt. With more such brokers, the trigger usually comes first.
var usualRebootstrapMS = [...]int64{0, 750, 13_000, 52_000}

// rebootstrap is Metadata.rebootstrap (KIP-899): the client forgets all topics and leaders, so that
// a send blocks, and turns to bootstrap.servers again. That lists every broker.
func (c *Client) rebootstrap() {
	var brokers []int32
	for i := range c.Nodes {
		broker, _ := api.Address(c.Nodes[i].ID)
		brokers = append(brokers, broker)
	}
	c.Bootstrap(brokers)
	for i := range c.Topics {
		c.Topics[i].Known = false
	}
	c.Meta.Leaders, c.Meta.rebootstrapAt = nil, 0
}

// allBackOff is Kafka's rule for a rebootstrap: every node is in its reconnect backoff. Here an
// attempt to connect to each must have failed first.
func (c *Client) allBackOff(now api.Time) bool {
	for i := range c.Nodes {
		n := &c.Nodes[i]
		backsOff := n.Link == connection.Disconnected && now < n.RetryAt && n.SetupFailures > 0
		if c.mayAsk(n) && !backsOff {
			return false
		}
	}
	return true
}

func (c *Client) isRebootstrapDue(now api.Time) bool {
	return c.Meta.rebootstrapAt != 0 && now >= c.Meta.rebootstrapAt
}

// planRebootstrap sets the time at which a client that needs metadata gives up the brokers that it
// knows. Only a Metadata response calls that off.
func (c *Client) planRebootstrap(now api.Time) {
	mayAccept := func(n Node) bool { return c.mayAsk(&n) && !n.refused }
	if slices.ContainsFunc(c.Nodes, mayAccept) {
		c.rebootstrapWithin(now, rebootstrapTriggerMS)
	} else {
		c.rebootstrapWithin(now, c.patienceMS())
	}
}

func (c *Client) rebootstrapWithin(now api.Time, ms int64) {
	at := now + api.Time(ms)*millisecond
	if !c.Meta.bootstrapping && (c.Meta.rebootstrapAt == 0 || at < c.Meta.rebootstrapAt) {
		c.Meta.rebootstrapAt = at
	}
}

// patienceMS is how long the client keeps its metadata if all brokers refuse it from now on. Kafka
// draws its jitter anew at every look, and so meets its rule by chance. The model takes the median
// instead, so that a history has its usual outcome with any seed.
func (c *Client) patienceMS() int64 {
	unneeded := 0
	for i := range c.Nodes {
		n := &c.Nodes[i]
		waitsForIt := func(p Partition) bool {
			return len(p.Deque) > 0 && c.Leader(p.TP).Node == n.ID
		}
		if c.mayAsk(n) && !slices.ContainsFunc(c.Partitions, waitsForIt) {
			unneeded++
		}
	}
	if !c.Config.Jitter || unneeded >= len(usualRebootstrapMS) {
		return rebootstrapTriggerMS
	}
	return usualRebootstrapMS[unneeded]
}

// LoseCluster tells an idle client that its last broker has gone down. Kafka's would keep trying
// them in the background, but nobody wakes it for that here.
func (c *Client) LoseCluster(now api.Time) {
	c.ForgetIdleTopics(now)
	c.Meta.rebootstrapAt = 0
	c.rebootstrapWithin(now, c.patienceMS())
}

// LoseLink tells an idle client that a broker falls silent. If that was its last one, its next
// refresh gets no answer.
func (c *Client) LoseLink(now api.Time) {
	c.ForgetIdleTopics(now)
	c.refreshedIdle(now)
	c.Meta.rebootstrapAt = 0
	c.rebootstrapWithin(max(now, c.metadataAt()), rebootstrapTriggerMS)
}

// EndIdling makes up for those attempts before an idle client is used again. While the cluster is
// still lost they have failed, and otherwise one is taken to have succeeded.
func (c *Client) EndIdling(now api.Time, isClusterLost bool) {
	switch {
	case !isClusterLost:
		c.Meta.rebootstrapAt = 0
	case c.isRebootstrapDue(now):
		c.rebootstrap()
	}
}
