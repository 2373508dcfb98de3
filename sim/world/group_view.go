package world

import (
	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/group"
)

// Group is a consumer group as its elected coordinator has it, or last had it. A coordinator that
// is cut off may still have another version, and the members may believe a third.
type Group struct {
	group.Group
	Cluster int
	// Coordinator is 0 while the group's partition of __consumer_offsets has no running leader, or
	// too few in-sync replicas.
	Coordinator api.NodeID
	// Offsets are those in the Ledger for the partitions of subscribed topics. The Ledger has what
	// is replicated, and is read anew with each LeaderEpoch.
	Offsets     []GroupOffset
	Ledger      group.Ledger
	LeaderEpoch int32
	// Expiry is zero while the group has members.
	Expiry Expiry
}

// GroupOffset is a committed offset and its leader epoch; both are -1 if there is none.
type GroupOffset struct {
	api.TP
	Committed int64
	Epoch     int32
	// Pending is set while an open transaction commits another offset.
	Pending bool
	// CommittedAt includes the commits that repeat the offset, which are not in the log.
	CommittedAt api.Time
}

// Expiry is the state of an empty group whose committed offsets expire.
type Expiry struct {
	// EmptySince is when the last member left, and At the check that removes the next offset.
	EmptySince, At api.Time
	// Dead is set once the coordinator has removed all offsets, and the group with them.
	Dead bool
}

// RetainedFrom returns the time from which offsets.retention.minutes counts for an offset of an
// empty group: since it became empty in the classic protocol, and since the commit in KIP-848.
func (g *Group) RetainedFrom(o *GroupOffset) api.Time {
	if g.Classic.On {
		return g.Expiry.EmptySince
	}
	return o.CommittedAt
}

// Offset finds a partition's committed offset. It is nil if the group never subscribed to it.
func (g *Group) Offset(tp api.TP) *GroupOffset {
	for i := range g.Offsets {
		if g.Offsets[i].TP == tp {
			return &g.Offsets[i]
		}
	}
	return nil
}

// State returns the state as kafka-consumer-groups prints it.
func (g *Group) State() string {
	if g.Expiry.Dead {
		return "Dead"
	}
	return g.Group.State()
}

// Accepts reports whether the group takes a member with its protocol and assignors.
func (g *Group) Accepts(m *Member) bool {
	return g.Group.Accepts(m.Config.Classic, m.Config.Strategy)
}

// Session finds the session of a member's present process, or returns nil.
func (g *Group) Session(m *Member) *group.Session { return g.Group.Session(m.MemberID()) }

// Described returns a member's assignment as kafka-consumer-groups --describe shows it. From Kafka
// 4.3 on, that has the partitions which it must give up.
func (w *World) Described(g *Group, s *group.Session) assignor.Set {
	switch {
	case g.Classic.On:
		return s.Synced
	case group.FirstEpoch(w.Clusters[g.Cluster].Config.Log.Rules.Version) > 0:
		return s.Assigned | s.Revoking
	}
	return s.Assigned
}

// sessionEnd is when a session expires, or api.Never if its member is going to renew it.
func (w *World) sessionEnd(s *group.Session) api.Time {
	m := w.MemberByID(s.Client)
	isInGroup := m.Epoch > 0 || m.Rejoining() || !m.Config.Classic && !s.Away && m.InPoll()
	if m.MemberID() == s.MemberID && isInGroup && !m.Silent() && w.ReachesCoordinator(m) {
		return api.Never
	}
	return s.ExpiresAt
}

// sessionConfig names the config of the members' session timeout.
func (g *Group) sessionConfig() string {
	if g.Classic.On {
		return "session.timeout.ms"
	}
	return "group.consumer.session.timeout.ms"
}

// noticesPartitionsAt is the refresh at which a classic group's leader notices new partitions, or
// 0.
func (w *World) noticesPartitionsAt(m *Member) api.Time {
	image := w.Clusters[m.Cluster].Image()
	count := func(topic int32) int { return len(image.Topics[image.Current(topic)].Parts) }
	if m.Epoch == 0 || m.Rejoining() || m.WantsMetadata() || !m.MissesPartitions(count) {
		return 0
	}
	_, next := m.Refresh()
	return next
}
