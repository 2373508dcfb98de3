package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// renewOffsets dates a member's offsets as if it had just committed them, because the commits
// that repeat an offset are not simulated.
func (s *step) renewOffsets(m *world.Member, commits bool) {
	if commits && s.w.ReachesCoordinator(m) && s.groupOf(m).Session(m) != nil {
		s.dateOffsets(m)
	}
}

func (s *step) dateOffsets(m *world.Member) {
	for _, p := range m.Owned {
		if o := s.groupOf(m).Offset(m.TP(p.Partition)); o != nil && o.Committed >= 0 {
			o.CommittedAt = s.w.Now
		}
	}
}

// expires reports whether an offset of an empty group is going to expire.
func expires(o world.GroupOffset) bool { return o.Committed >= 0 && !o.Pending }

// scheduleExpiry finds the periodic check that removes an empty group's next offset.
func (s *step) scheduleExpiry(g *world.Group) {
	config := s.w.Clusters[g.Cluster].Config
	retention := config.OffsetsRetention()
	if len(g.Sessions) > 0 {
		g.Expiry = world.Expiry{}
		return
	}
	g.Expiry.EmptySince = cmp.Or(g.Expiry.EmptySince, s.w.Now)
	due := api.Never
	for i := range g.Offsets {
		if o := &g.Offsets[i]; expires(*o) {
			due, g.Expiry.Dead = min(due, g.RetainedFrom(o).Add(retention)), false
		}
	}
	if due == api.Never {
		g.Expiry.At = 0
	} else if g.Expiry.At < due {
		g.Expiry.At = config.OffsetsCheckAfter(max(due-1, s.w.Now))
	}
}

// expireOffsets writes tombstones for a group's expired offsets, and ends a group without offsets.
func (s *step) expireOffsets(g *world.Group) {
	retention := s.w.Clusters[g.Cluster].Config.OffsetsRetention()
	g.Expiry.At = 0
	for i := range g.Offsets {
		o := &g.Offsets[i]
		if expires(*o) && g.RetainedFrom(o).Add(retention) <= s.w.Now {
			s.expireOffset(g.Coordinator, g.Name, *o)
		}
	}
	_, r := s.w.ActiveLeader(g.Cluster, s.offsetsPartition(g.Cluster, g.Name))
	g.Ledger.Replay(r.Log, r.Log.EndOffset) // nobody waits for the tombstones' replication
	s.loadOffsets(g)
	if !slices.ContainsFunc(g.Offsets,
		func(o world.GroupOffset) bool { return o.Committed >= 0 || o.Pending }) {
		s.broker(g.Coordinator, func(b *broker.Broker, e *effect.Effects) {
			b.DeleteGroup(s.w.Now, g.Name, e)
		})
		g.Expiry.Dead = true
	}
}

// expireOffset writes the tombstone for one committed offset.
func (s *step) expireOffset(coordinator api.NodeID, name string, o world.GroupOffset) {
	cluster := coordinator.Cluster()
	config := s.w.Clusters[cluster].Config
	s.broker(coordinator, func(b *broker.Broker, out *effect.Effects) {
		b.ExpireOffset(s.w.Now, name, s.w.Topics()[o.Topic].Name, o.Partition, out)
	})
	s.w.EditAudit().ShouldResume(cluster, name, o.TP, o.Committed,
		audit.Cause{Reason: audit.OffsetsExpired, Config: "offsets.retention.minutes",
			Value: itoa(config.OffsetsRetentionMinutes)})
	s.emit(eventview.OffsetExpiredFields{RetentionMS: config.OffsetsRetention().MS()}.Event(
		event.Event{Node: coordinator, Topic: o.Topic, Part: o.Partition, Group: name,
			Why: why.OffsetsRetention}))
}

// checkUnsubscribedOffsets is a coordinator's check of the offsets in topics that no member of
// their group has subscribed to: those of consumers with assigned partitions, tools and mirrors.
func (s *step) checkUnsubscribedOffsets(coordinator api.NodeID) {
	image := s.w.Broker(coordinator).Image
	offsets := image.TopicIndex(metadata.ConsumerOffsets)
	for partition := range int32(len(image.Topics[offsets].Parts)) {
		b := s.w.Broker(coordinator)
		if !b.Leads(api.TP{Topic: offsets, Partition: partition}) {
			continue
		}
		for _, c := range group.All(b.Replica(offsets, partition).Log) {
			s.checkUnsubscribedOffset(coordinator, partition, c)
		}
	}
}

// checkUnsubscribedOffset removes an offset that was committed offsets.retention.minutes ago, or
// schedules the check that will. The commit is in the given partition of __consumer_offsets.
func (s *step) checkUnsubscribedOffset(coordinator api.NodeID, partition int32, c group.Commit) {
	b, cluster := s.w.Broker(coordinator), coordinator.Cluster()
	tp := api.TP{Topic: b.Image.TopicIndex(c.Topic), Partition: c.Partition}
	if g := s.w.Group(cluster, c.Group); tp.Topic < 0 || g != nil && g.Offset(tp) != nil {
		return
	}
	offsets := b.Replica(b.Image.TopicIndex(metadata.ConsumerOffsets), partition).Log
	_, timestamp, stable := group.Latest(offsets, c.Group, c.Topic, c.Partition)
	due := api.FromMS(timestamp).Add(b.Config.OffsetsRetention())
	if _, blocked := s.underMinISR(cluster, c.Group); due <= s.w.Now && stable && !blocked {
		s.expireOffset(coordinator, c.Group, world.GroupOffset{TP: tp, Committed: c.Offset.Offset})
		return
	}
	s.w.EditBroker(coordinator).CheckOffsets(s.w.Now, due)
}
