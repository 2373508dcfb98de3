package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

// reportWaits emits an event for each new wait of a member that no other event shows. It makes
// no step of its own, because links count steps.
func (r *Run) reportWaits(s *step) {
	var waits []event.Event
	for i := range s.w.Members {
		waits = append(waits, s.silentWaits(&s.w.Members[i])...)
	}
	for _, e := range waits {
		if !slices.Contains(r.waits, e) {
			s.emit(e)
		}
	}
	r.waits = waits
}

func (s *step) silentWaits(m *world.Member) (waits []event.Event) {
	if !m.Polling() {
		return nil
	}
	g := s.groupOf(m)
	needsCoordinator := m.Epoch == 0
	for _, p := range m.Owned {
		switch leader, r, wait := s.w.FetchSource(m, &p); wait {
		case consumer.UnstableOffset:
			waits = append(waits, unstableOffset(m.ID, m.TP(p.Partition)))
		case consumer.StaleLeaderEpoch:
			waits = append(waits, staleMetadata(m.ID, leader, r, p.Epoch))
		case consumer.NoLatestOffset:
			waits = append(waits, offsetNotAvailable(m.ID, r))
		case consumer.NoCoordinator:
			needsCoordinator = true
		}
		if e, isUnread := s.remoteWait(m, p); isUnread {
			waits = append(waits, e)
		}
		o := g.Offset(m.TP(p.Partition))
		needsCoordinator = needsCoordinator ||
			m.Config.AutoCommit && o != nil && p.Offset != o.Committed
	}
	e, blocked := s.underMinISR(m.Cluster, m.Group)
	if !blocked {
		e, blocked = s.offsetsOffline(m.Cluster, m.Group)
	}
	if blocked && needsCoordinator {
		e.Node = m.ID
		waits = append(waits, e)
	}
	return waits
}

// offsetsOffline returns the event for a client whose group has no coordinator and is not about to
// get one: no replica of its partition of __consumer_offsets can lead, or the leader is down and no
// quorum can replace it.
func (s *step) offsetsOffline(cluster int, group string) (e event.Event, blocked bool) {
	tp := s.offsetsPartition(cluster, group)
	p := s.w.Clusters[cluster].Image().Partition(tp)
	if p == nil { // findCoordinator has told why
		return e, false
	}
	absent := p.Replicas[0]
	if leader := s.w.Broker(p.Leader); leader != nil {
		if leader.Up || !s.noQuorum(cluster) {
			return e, false
		}
		absent = leader.ID
	} else if len(p.ELR) > 0 {
		absent = p.ELR[0]
	}
	fields := eventview.GroupBlockedFields{OffsetsPartition: tp.Partition, Absent: absent}
	return fields.Event(event.Event{Topic: -1, Group: group,
		Code: errcode.CoordinatorNotAvailable, Why: why.OffsetsOffline}), true
}

// underMinISR returns the event for a client whose group coordinator runs but cannot write, because
// its partition of __consumer_offsets has too few in-sync replicas.
func (s *step) underMinISR(cluster int, group string) (e event.Event, blocked bool) {
	tp := s.offsetsPartition(cluster, group)
	id, r := s.w.ActiveLeader(cluster, tp)
	if r == nil {
		return e, false
	}
	p := s.w.Clusters[cluster].Image().Partition(tp)
	least := p.MinISR(r.Log.Config)
	if len(r.ISR) >= least {
		return e, false
	}
	absent := slices.IndexFunc(p.Replicas, func(id api.NodeID) bool {
		return !slices.Contains(r.ISR, id)
	})
	fields := eventview.GroupBlockedFields{InSync: int64(len(r.ISR)), MinISR: int64(least),
		OffsetsPartition: tp.Partition, Absent: p.Replicas[absent]}
	return fields.Event(event.Event{Peer: id, Topic: -1, Group: group,
		Code: errcode.CoordinatorNotAvailable, Why: why.OffsetsUnderMinISR}), true
}

// unstableOffset says that a consumer does not get its position, because an open transaction
// commits another one (OffsetFetch with require_stable, KIP-447).
func unstableOffset(id api.NodeID, tp api.TP) event.Event {
	return event.Event{Kind: event.Refused, Node: id, Topic: tp.Topic, Part: tp.Partition, From: -1,
		To: -1, Code: errcode.UnstableOffsetCommit, Why: why.OffsetsUnstable}
}
