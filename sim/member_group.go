package sim

import (
	"math/bits"

	"highwater/core/api"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/txn"
	"highwater/sim/line"
	"highwater/sim/world"
)

// offsetsPartition returns the partition of __consumer_offsets that holds a group. Its Topic is -1
// while the cluster lacks that topic.
func (s *step) offsetsPartition(cluster int, group string) api.TP {
	image := s.w.Clusters[cluster].Image()
	topic := image.TopicIndex(metadata.ConsumerOffsets)
	if topic < 0 {
		return api.TP{Topic: -1}
	}
	return api.TP{Topic: topic,
		Partition: txn.PartitionFor(group, int32(len(image.Topics[topic].Parts)))}
}

// refreshGroup brings the world's view of a group up to date with its elected coordinator.
func (s *step) refreshGroup(g *world.Group) {
	id, r := s.w.ActiveLeader(g.Cluster, s.offsetsPartition(g.Cluster, g.Name))
	g.Coordinator = 0
	if r == nil {
		return
	}
	b := s.w.Broker(id)
	if shard := b.ShardOf(g.Name); shard != nil {
		g.Group = *shard.Group(g.Name)
	}
	if !b.HeldByMinISR(r) {
		g.Coordinator = id
	}
	if g.LeaderEpoch != r.LeaderEpoch {
		g.LeaderEpoch, g.Ledger = r.LeaderEpoch, group.Ledger{ReadTo: -1}
	}
	if to := max(r.Log.HW, r.EpochStart); to > g.Ledger.ReadTo {
		g.Ledger.Replay(r.Log, to)
		s.loadOffsets(g)
	}
	s.scheduleExpiry(g)
}

func (s *step) loadOffsets(g *world.Group) {
	for i := range g.Offsets {
		o := &g.Offsets[i]
		last, timestamp, stable := g.Ledger.Latest(g.Name, s.w.Topics()[o.Topic].Name, o.Partition)
		if last.Offset < o.Committed && timestamp < o.CommittedAt.MS() { // no later write did that
			s.w.EditAudit().CommitLost(g.Cluster, g.Name, o.TP)
		}
		if last.Offset >= 0 {
			o.CommittedAt = max(o.CommittedAt, api.FromMS(timestamp))
		}
		o.Committed, o.Epoch, o.Pending = last.Offset, last.Epoch, !stable
	}
}

// followPartitions adds the partitions that a member knows of to the view of its group.
func (s *step) followPartitions(m *world.Member) {
	g := s.groupOf(m)
	for n := range int32(max(m.PartitionCount(m.Topic), bits.Len64(uint64(m.Partitions())))) {
		if g.Offset(m.TP(n)) == nil {
			g.Offsets = append(g.Offsets, world.GroupOffset{TP: m.TP(n), Committed: -1})
		}
	}
	s.loadOffsets(g)
	s.noteSubscription(m)
}

func (s *step) partitionCount(m *world.Member) int {
	return len(s.w.Clusters[m.Cluster].Image().Topics[m.Topic].Parts)
}

// currentTopic follows a name to a topic that was created again, or is another cluster's own.
func (s *step) currentTopic(cluster int, topic int32) int32 {
	return s.w.Clusters[cluster].Image().Current(topic)
}

// sendPositions is sendOffsetsToTransaction with a member's positions and its groupMetadata.
func (s *step) sendPositions(m *world.Member) (txnCall, error) {
	if !m.Running {
		return nil, &line.Error{Key: line.ErrEnded, Got: m.Name}
	}
	of := producer.Group{ID: m.Group, GenerationID: m.Identity.Generation,
		MemberID: m.Identity.MemberID, InstanceID: m.Identity.InstanceID}
	offsets := m.Processed()
	return func(c *producer.Client, now api.Time) (producer.TxnCallID, producer.Effects) {
		return c.SendOffsets(now, of, offsets)
	}, nil
}
