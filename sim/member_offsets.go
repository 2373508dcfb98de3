package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/txn"
	"highwater/core/why"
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

// coordinator returns the active leader of a group's partition of __consumer_offsets, if it has
// enough in-sync replicas to write.
func (s *step) coordinator(g *consumer.Group) (api.NodeID, *broker.Replica) {
	if _, blocked := s.underMinISR(g.Cluster, g.Name); blocked {
		return 0, nil
	}
	return s.w.ActiveLeader(g.Cluster, s.offsetsPartition(g.Cluster, g.Name))
}

// loadOffsets rereads the log after a change of coordinator, or a write that no member made.
func (s *step) loadOffsets(g *consumer.Group, l *log.Log) {
	if g.LoadedTo == l.EndOffset {
		return
	}
	g.LoadedTo = l.EndOffset
	for i := range g.Offsets {
		o := &g.Offsets[i]
		last, timestamp, stable := group.Latest(l, g.Name, s.w.Topics()[o.Topic].Name, o.Partition)
		if last.Offset < o.Committed && timestamp < o.CommittedAt.MS() { // no later write did that
			s.w.EditAudit().CommitLost(g.Cluster, g.Name, o.TP)
		}
		if last.Offset >= 0 {
			o.CommittedAt = max(o.CommittedAt, api.FromMS(timestamp))
		}
		o.Committed, o.Epoch, o.Pending = last.Offset, last.Epoch, !stable
	}
}

// canCommit reports whether the coordinator is reachable and knows the member.
func (s *step) canCommit(m *world.Member) bool {
	return s.w.ReachesCoordinator(m) && s.groupOf(m).Session(m) != nil
}

// uncommitted reports whether a position can be committed and differs from the group's offset.
func (s *step) uncommitted(m *world.Member, p world.Position) bool {
	g, tp := s.groupOf(m), m.TP(p.Partition)
	return p.Offset >= 0 && p.Offset != g.Offset(tp).Committed && !m.Denied &&
		s.w.Broker(g.Coordinator).Image.Partition(tp) != nil
}

func (s *step) needsAutoCommit(m *world.Member) bool {
	return m.Config.AutoCommit && s.canCommit(m) &&
		slices.ContainsFunc(m.Owned, func(p world.Position) bool { return s.uncommitted(m, p) })
}

func (s *step) autoCommit(m *world.Member) {
	s.renewOffsets(m, m.Config.AutoCommit)
	if s.needsAutoCommit(m) {
		s.commitPositions(m)
	}
}

// commitProcessed is the commitSync of an application that has processed all that it has polled,
// or that does not wait for that.
func (s *step) commitProcessed(m *world.Member) {
	if (m.CommitsFirst || m.Config.CommitSync && !m.Busy()) && s.canCommit(m) {
		s.commitPositions(m)
	}
}

// commitLate is the commitSync, without arguments, of a member that has left its group for not
// polling. The classic client throws. That of KIP-848 returns normally, and stores nothing.
func (s *step) commitLate(m *world.Member) {
	e := s.memberEvent(event.NothingCommitted, m, why.CommitWithoutPositions)
	e.Topic, e.From, e.To = m.Topic, -1, -1
	if m.Config.Classic {
		e.Kind, e.Code, e.Why = event.Refused, errcode.UnknownMemberID, why.PollIntervalExceeded
	}
	s.emit(e)
}

// commitPositions writes the positions that have changed to __consumer_offsets.
func (s *step) commitPositions(m *world.Member) {
	g := s.groupOf(m)
	s.refreshGroup(g)
	if g.Coordinator == 0 {
		return
	}
	s.renewOffsets(m, true)
	before := g.LoadedTo
	for _, p := range m.Owned {
		if !s.uncommitted(m, p) {
			continue
		}
		e := s.partitionEvent(event.OffsetCommitted, m, &p, why.None)
		o := g.Offset(m.TP(p.Partition))
		s.broker(g.Coordinator, func(b *broker.Broker, out *effect.Effects) {
			e.Code = b.CommitOffset(s.w.Now, g.Name, api.TxnOffset{TP: o.TP,
				CommittedOffset: p.Offset, CommittedLeaderEpoch: p.Epoch}, out)
		})
		if e.Code == errcode.None {
			o.Committed, o.Epoch, o.CommittedAt = p.Offset, p.Epoch, s.w.Now
		}
		s.emit(e)
	}
	// The caches of all groups in this log are still valid.
	_, written := s.coordinator(g)
	for i := range s.w.Groups {
		other := &s.w.Groups[i]
		if _, r := s.coordinator(other); r != nil && r == written && other.LoadedTo == before {
			other.LoadedTo = r.Log.EndOffset
		}
	}
}

// sendPositions is sendOffsetsToTransaction with a member's positions.
func (s *step) sendPositions(m *world.Member) (txnCall, error) {
	if !m.Running || s.groupOf(m).Session(m) == nil {
		return nil, &line.Error{Key: line.ErrCannotCommit, Got: m.Name}
	}
	var offsets []api.TxnOffset
	for _, p := range m.Owned {
		if p.Offset >= 0 {
			offsets = append(offsets, api.TxnOffset{TP: m.TP(p.Partition),
				CommittedOffset: p.Offset, CommittedLeaderEpoch: p.Epoch})
		}
	}
	return func(c *producer.Client, now api.Time) (producer.TxnCallID, producer.Effects) {
		return c.SendOffsets(now, producer.Group{ID: m.Group, GenerationID: -1}, offsets)
	}, nil
}
