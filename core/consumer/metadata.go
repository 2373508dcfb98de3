package consumer

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/log"
)

// rebootstrapTrigger is metadata.recovery.rebootstrap.trigger.ms (KIP-1102), which has to be
// exceeded.
const rebootstrapTrigger = 5*api.Minute + api.Millisecond

// metadata is what the client believes about the cluster (ConsumerMetadata). Only partitions
// changes in place.
type metadata struct {
	// brokers are the nodes that it may ask.
	brokers, bootstrap []int32
	// others are the topics of the other members, while it leads its group.
	others []int32
	// counts has the topics of the last request, with the numbers that their names had then.
	counts     topicCounts
	partitions []partitionLeader

	// isAwaited is set while a thread waits for the next update (awaitMetadataUpdate).
	isWanted, isAsking, isAwaited bool
	// failures and repeats count the attempts and the responses in a row that brought nothing.
	failures, repeats                 int32
	updatedAt, triedAt, rebootstrapAt api.Time
}

// topicCounts are the numbers of partitions in one Metadata response (MetadataSnapshot).
type topicCounts []topicCount

type topicCount struct {
	asked int32
	api.TopicMeta
}

// leader is a partition's broker and leader epoch. Its node is api.NoNode if none is known.
type leader struct{ node, epoch int32 }

// noLeader stands for a partition that the metadata lacks.
var noLeader = leader{node: api.NoNode, epoch: log.UndefinedEpoch}

// partitionLeader also has the highest leader epoch that the client has met in any response.
type partitionLeader struct {
	leader
	seenEpoch int32
}

// Warm gives a new client metadata and standing connections, so that a history need not wait for
// them. The world must hold the same connections.
func (c *Client) Warm(now api.Time, a *api.Response, connected []int32) {
	for _, id := range connected {
		c.node(id).Establish()
	}
	turn{Client: c, now: now}.onMetadata(c.MetadataRequest(), a)
}

// MetadataRequest is what the client would ask now.
func (c *Client) MetadataRequest() *api.MetadataRequest {
	return &api.MetadataRequest{Topics: append([]int32{c.Topic}, c.meta.others...),
		AllowsCreation: c.Config.AllowsAutoCreate}
}

// PartitionCount is how many partitions the client believes a topic to have.
func (c *Client) PartitionCount(topic int32) int { return c.meta.counts.of(topic) }

func (counts topicCounts) of(topic int32) int {
	for _, known := range counts {
		if known.asked == topic || known.Topic == topic {
			return int(known.Partitions)
		}
	}
	return 0
}

// leaderOf is Metadata.currentLeader. Metadata that is older than an epoch which the client has met
// names none (KIP-320).
func (c *Client) leaderOf(partition int32) leader {
	if int(partition) >= len(c.meta.partitions) {
		return noLeader
	}
	p := c.meta.partitions[partition]
	if p.epoch != p.seenEpoch || !slices.Contains(c.meta.brokers, p.node) {
		return leader{node: api.NoNode, epoch: p.seenEpoch}
	}
	return p.leader
}

// Leader is the node.id of a partition's leader as the client believes, or api.NoNode.
func (c *Client) Leader(partition int32) int32 { return c.leaderOf(partition).node }

// seeEpoch is Metadata.updateLastSeenEpochIfNewer.
func (m *metadata) seeEpoch(partition, epoch int32) {
	if int(partition) < len(m.partitions) && epoch > m.partitions[partition].seenEpoch {
		m.partitions[partition].seenEpoch, m.isWanted = epoch, true
	}
}

// takeHint takes the leader that a refusal names (KIP-951).
func (c *Client) takeHint(partition int32, hint leader) {
	m := &c.meta
	if int(partition) < c.PartitionCount(c.Topic) && hint.epoch > c.leaderOf(partition).epoch {
		m.partitions[partition] = partitionLeader{leader: hint, seenEpoch: hint.epoch}
		if !slices.Contains(m.brokers, hint.node) {
			m.brokers = append(slices.Clip(m.brokers), hint.node)
			slices.Sort(m.brokers)
		}
		if p := c.position(partition); p != nil {
			c.followLeader(p)
		}
	}
}

// dueAt is Metadata.timeToNextUpdate.
func (m *metadata) dueAt(maxAge api.Span) api.Time {
	expiry := m.updatedAt.Add(maxAge)
	allowed := max(m.triedAt.Add(backoff(m.failures)),
		min(m.triedAt.Add(backoff(m.repeats)), expiry))
	if m.isWanted {
		return allowed
	}
	return max(allowed, expiry)
}

func (t turn) isMetadataDue() bool {
	return !t.meta.isAsking && t.now >= t.meta.dueAt(t.Config.MetadataMaxAge())
}

func (m *metadata) fail(now api.Time) { m.triedAt, m.failures, m.repeats = now, m.failures+1, 0 }

// onServerDisconnect is DefaultMetadataUpdater.handleServerDisconnect.
func (t turn) onServerDisconnect() {
	if t.isMetadataDue() {
		t.meta.fail(t.now)
	}
	t.meta.isWanted = true
}

// rebootstrap forgets the topics and their leaders, and turns to bootstrap.servers again (KIP-899).
// That counts as an update.
func (t turn) rebootstrap() {
	m := &t.meta
	t.e.goesOn = t.e.goesOn || m.isAwaited || t.PartitionCount(t.Topic) > 0
	m.brokers, m.rebootstrapAt = m.bootstrap, t.now.Add(rebootstrapTrigger)
	m.counts = []topicCount{{asked: t.Topic, TopicMeta: api.TopicMeta{Topic: t.Topic}}}
	m.isWanted, m.isAwaited = true, false
	for i := range m.partitions {
		m.partitions[i].leader = noLeader
	}
}

// rebootstrapIfDue is NetworkClient.handleRebootstrap, for a client that has long had no response.
func (t turn) rebootstrapIfDue() {
	if t.now < t.meta.rebootstrapAt.OrNever() {
		return
	}
	for _, id := range t.meta.brokers {
		if t.node(id).Link != connection.Disconnected {
			t.disconnect(id)
			t.onServerDisconnect()
		}
	}
	t.rebootstrap()
	t.e.goesOn = true
}

// updateMetadata is DefaultMetadataUpdater.maybeUpdate.
func (t turn) updateMetadata() {
	m := &t.meta
	if !t.isMetadataDue() {
		return
	}
	m.rebootstrapAt = cmp.Or(m.rebootstrapAt, t.now.Add(rebootstrapTrigger))
	isConnected := func(id int32) bool { return t.node(id).Link == connection.Connected }
	if t.leastLoaded() == api.NoNode && !slices.ContainsFunc(m.brokers, isConnected) {
		t.rebootstrap()
	}
	switch id := t.leastLoaded(); {
	case id == api.NoNode:
	case isConnected(id):
		m.isAsking = true
		t.write(t.newRequest(id, api.FetchMetadata, t.MetadataRequest()))
	default:
		t.connect(id)
	}
}

// onMetadata is Metadata.update. A topic that is unknown, or lacks a leader, is asked for again.
func (t turn) onMetadata(q *api.MetadataRequest, a *api.Response) {
	m := &t.meta
	m.isAsking = false
	if len(a.Brokers) == 0 {
		m.fail(t.now)
		return
	}
	if t.now >= m.updatedAt.Add(t.Config.MetadataMaxAge()) {
		m.repeats = 0
	}
	hadTopicID := t.PartitionCount(t.Topic) > 0
	m.brokers, m.counts, m.isWanted = a.Brokers, nil, !slices.Equal(q.Topics[1:], m.others)
	m.updatedAt, m.triedAt, m.rebootstrapAt, m.failures = t.now, t.now, 0, 0
	m.isAwaited = false
	m.repeats++
	for i, topic := range a.Topics {
		m.counts = append(m.counts, topicCount{asked: q.Topics[i], TopicMeta: topic})
		m.isWanted = m.isWanted || topic.Partitions == 0
	}
	if a.Topics[0].Topic != t.Topic { // it has another topic ID, and its epochs start anew
		t.Topic, m.partitions = a.Topics[0].Topic, nil
	}
	for i := len(a.Leaders); i < len(m.partitions); i++ {
		m.partitions[i].leader = noLeader
	}
	for i, l := range a.Leaders {
		if i == len(m.partitions) {
			m.partitions = append(m.partitions, partitionLeader{seenEpoch: log.UndefinedEpoch})
		}
		if !hadTopicID {
			m.partitions[i].seenEpoch = log.UndefinedEpoch
		}
		if l.Epoch > m.partitions[i].seenEpoch {
			m.repeats = 0
		}
		if l.Epoch >= m.partitions[i].seenEpoch {
			m.partitions[i] = partitionLeader{leader: leader{node: l.Node, epoch: l.Epoch},
				seenEpoch: l.Epoch}
		}
		m.isWanted = m.isWanted || l.Node == api.NoNode
	}
}
