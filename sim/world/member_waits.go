package world

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/log"
)

// ActiveLeader returns a partition's elected leader, or 0 and nil unless it serves requests.
func (w *World) ActiveLeader(cluster int, tp api.TP) (api.NodeID, *broker.Replica) {
	p := w.Clusters[cluster].Partition(tp.Topic, tp.Partition)
	if p == nil {
		return 0, nil
	}
	if b := w.Broker(p.Leader); b != nil && !b.Paused && b.Leads(tp) {
		return b.ID, b.Replica(tp.Topic, tp.Partition)
	}
	return 0, nil
}

// ReachesCoordinator reports whether a member's heartbeats and commits would be served.
func (w *World) ReachesCoordinator(m *Member) bool {
	coordinator := w.Group(m.Cluster, m.Group).Coordinator
	return m.Running && coordinator != 0 && !w.Net.IsCut(m.ID, coordinator)
}

// MemberWait returns why a member does not read, or does not read one of its partitions, such as
// "no-leader". It is empty if nothing is in the way.
func (w *World) MemberWait(m *Member) consumer.Wait {
	switch {
	case m.StartsAt != 0:
		return consumer.Restarting
	case !m.Running:
		return consumer.Stopped
	case m.Hung:
		return consumer.NotPolling
	case m.Denied:
		return consumer.NotAllowed
	case m.Rejected:
		return consumer.InstanceInUse
	case m.Busy() && m.Epoch == 0:
		return consumer.Overdue
	case !w.Group(m.Cluster, m.Group).Accepts(m):
		return consumer.OtherProtocol
	case len(m.Owned) == 0 && !w.ReachesCoordinator(m):
		return consumer.NoCoordinator
	case len(m.Owned) == 0 && m.Rejoining():
		return consumer.Rebalancing
	case len(m.Owned) == 0:
		return consumer.NoPartitions
	case m.Throws():
		return consumer.PollThrows
	}
	var first consumer.Wait
	for _, p := range m.Owned {
		first = cmp.Or(first, w.PositionWait(m, p))
	}
	return first
}

// PositionWait returns why a polling member does not read one of its partitions.
func (w *World) PositionWait(m *Member, p Position) consumer.Wait {
	leader, r, wait := w.FetchSource(m, &p)
	switch {
	case wait != "":
		return wait
	case p.Paused:
		return consumer.PartitionPaused
	case p.Offset >= m.Config.End(r.Log) && p.Offset < r.Log.HW:
		return consumer.OpenTransaction
	}
	return w.RemoteWait(leader, r.Log, p.Offset)
}

// RemoteWait returns why a leader cannot serve an offset from remote storage, or nothing.
func (w *World) RemoteWait(leader api.NodeID, l *log.Log, offset int64) consumer.Wait {
	switch takes, isServed := w.Broker(leader).RemoteRead(l, offset, consumer.FetchBytes); {
	case isServed:
		return ""
	case takes == 0:
		return consumer.NoRemoteStorage
	}
	return consumer.SlowRemoteStorage
}

// FetchSource returns the leader that a position reads from, or why it cannot be reached yet. For a
// new position it assumes the group's committed offset, which it writes to p.
func (w *World) FetchSource(m *Member, p *Position) (api.NodeID, *broker.Replica, consumer.Wait) {
	tp := m.TP(p.Partition)
	if p.Offset < 0 && p.Seek == "" {
		g := w.Group(m.Cluster, m.Group)
		o := g.Offset(tp)
		if !w.ReachesCoordinator(m) || o == nil {
			return 0, nil, consumer.NoCoordinator
		}
		if o.Pending {
			return 0, nil, consumer.UnstableOffset
		}
		p.Offset, p.Epoch = o.Committed, o.Epoch
	}
	leader, r := w.ActiveLeader(m.Cluster, tp)
	switch {
	case r == nil || w.Net.IsCut(m.ID, leader):
		return 0, nil, consumer.NoLeader
	case p.Epoch > r.LeaderEpoch:
		return leader, r, consumer.StaleLeaderEpoch
	}
	if _, code := r.LatestOffset(); code != errcode.None && m.Config.NeedsLatest(p, r.Log) {
		return leader, r, consumer.NoLatestOffset
	}
	return leader, r, ""
}
