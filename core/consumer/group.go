package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// Group is what a group coordinator knows of one consumer group: its members' sessions, its epoch
// and its committed offsets. For example, a crashed member of "billing" keeps its Session, and so
// its partitions, until its session times out.
//
// The members' own state is elsewhere, and may disagree with this, as in Kafka. The committed
// offsets are only a cache of __consumer_offsets.
type Group struct {
	Name    string
	Cluster int
	Epoch   int32
	// Coordinator is 0 while the group's partition of __consumer_offsets has no running leader.
	Coordinator api.NodeID
	Sessions    []Session
	// Offsets caches __consumer_offsets, up to LoadedTo, for the partitions of subscribed topics.
	Offsets  []Offset
	LoadedTo int64
	// DescribesRevoking says that a described member still has the partitions it must give up.
	DescribesRevoking bool
	// Classic is the state of the classic protocol, in which Epoch is the generation.
	Classic Classic
	// Expiry is zero while the group has members.
	Expiry Expiry
}

// NewGroup returns an empty group. From Kafka 4.3 its epoch starts at 1.
func NewGroup(name string, cluster int, version log.Version) Group {
	if slices.Contains([]log.Version{log.V39, log.V40, log.V41, log.V42}, version) {
		return Group{Name: name, Cluster: cluster}
	}
	return Group{Name: name, Cluster: cluster, Epoch: 1, DescribesRevoking: true}
}

// Described returns a member's assignment as kafka-consumer-groups --describe shows it.
func (g *Group) Described(s *Session) Set {
	if g.Classic.On {
		return s.Synced
	}
	if g.DescribesRevoking {
		return s.Assigned | s.Revoking
	}
	return s.Assigned
}

// Offset is a committed offset and its leader epoch; both are -1 if there is none.
type Offset struct {
	api.TP
	Committed int64
	Epoch     int32
	// Pending is set while an open transaction commits another offset.
	Pending bool
	// CommittedAt includes the commits that repeat the offset, which are not in the log.
	CommittedAt api.Time
}

// Session is the coordinator's view of a member. It outlives a crashed process.
type Session struct {
	// Client and Incarnation stand for the member ID.
	Client      api.NodeID
	Incarnation int32
	Topic       int32
	// Partitions is the topic's partition count when Target was computed.
	Partitions                 int
	Epoch                      int32
	Target, Assigned, Revoking Set
	// HeardAt is the latest simulated heartbeat. ExpiresAt is api.Never while heartbeats arrive.
	HeardAt, ExpiresAt api.Time
	// Name and Config are those of a classic or static member when it joined, and otherwise zero.
	Name   string
	Config Config
	// Joined is set while a classic member waits for the response to its JoinGroup request.
	Joined bool
	// Unsynced is set from the end of the join phase until a classic member's SyncGroup request.
	Unsynced bool
	// Synced is a classic member's last assignment, even if it has revoked that to rejoin.
	Synced Set
	// Away is set when a static member of KIP-848 has left with member epoch -2.
	Away bool
}

// Timeout returns the session timeout and the name of its config.
func (s *Session) Timeout() (api.Span, string) {
	if s.Config.Classic {
		return s.Config.SessionTimeout(), "session.timeout.ms"
	}
	return SessionTimeout, "group.consumer.session.timeout.ms"
}

// TakeOver makes a session that of a member's current process.
func (s *Session) TakeOver(m *Member) {
	s.Client, s.Incarnation, s.Away = m.ID, m.Incarnation, false
	if m.Config.Classic || m.Config.InstanceID != "" {
		s.Name, s.Config = m.Name, m.Config
	}
}

// Instance finds the session with a static member's instance ID, or returns nil.
func (g *Group) Instance(m *Member) *Session {
	for i := range g.Sessions {
		if id := m.Config.InstanceID; id != "" && g.Sessions[i].Config.InstanceID == id {
			return &g.Sessions[i]
		}
	}
	return nil
}

// Accepts reports whether a member has the group's protocol and, if that is classic, an assignor
// that all sessions have. The session of its own earlier process counts too.
func (g *Group) Accepts(m *Member) bool {
	switch {
	case len(g.Sessions) == 0:
		return true
	case g.Classic.On && m.Config.Classic:
		return slices.ContainsFunc(m.Config.Strategy.assignors(), g.supports)
	}
	return g.Classic.On == m.Config.Classic
}

// Recreate forgets an empty group's epoch and protocol.
func (g *Group) Recreate(classic bool) {
	g.Epoch, g.Classic = 0, Classic{On: classic}
	if g.DescribesRevoking && !classic {
		g.Epoch = 1
	}
}

// add gives a member a session. An empty group takes the member's protocol.
func (g *Group) add(m *Member) *Session {
	if g.Classic.On != m.Config.Classic {
		g.Recreate(m.Config.Classic)
	}
	s := Session{Topic: m.Topic, ExpiresAt: api.Never}
	s.TakeOver(m)
	g.Sessions, g.Expiry = append(g.Sessions, s), Expiry{}
	return &g.Sessions[len(g.Sessions)-1]
}

// subscribers returns the sessions that subscribe to a topic.
func (g *Group) subscribers(topic int32) (list []*Session) {
	for i := range g.Sessions {
		if g.Sessions[i].Topic == topic {
			list = append(list, &g.Sessions[i])
		}
	}
	return list
}

// Of reports whether the session belongs to a member's current process.
func (s *Session) Of(m *Member) bool { return s.Client == m.ID && s.Incarnation == m.Incarnation }

// Session finds a member's session, or returns nil.
func (g *Group) Session(m *Member) *Session {
	for i := range g.Sessions {
		if g.Sessions[i].Of(m) {
			return &g.Sessions[i]
		}
	}
	return nil
}

// Offset finds a partition's committed offset. It is nil if the group never subscribed to it.
func (g *Group) Offset(tp api.TP) *Offset {
	for i := range g.Offsets {
		if g.Offsets[i].TP == tp {
			return &g.Offsets[i]
		}
	}
	return nil
}

// Join adds a member whose topic has the given number of partitions.
func (g *Group) Join(m *Member, partitions int) *Session {
	s := g.add(m)
	g.Rebalance(m.Topic, partitions)
	return s
}

// Remove ends a session and frees its partitions.
func (g *Group) Remove(s Session, now api.Time) {
	g.Sessions = slices.DeleteFunc(g.Sessions, func(other Session) bool {
		return other.Client == s.Client && other.Incarnation == s.Incarnation
	})
	if g.Classic.On {
		if g.Leads(&s) {
			g.Classic.Leader = 0
		}
		g.prepareRebalance(now)
	} else {
		g.Rebalance(s.Topic, s.Partitions)
	}
}

// Rebalance starts a new group epoch with a new target assignment for a topic.
func (g *Group) Rebalance(topic int32, partitions int) {
	g.Epoch++
	subscribers := g.subscribers(topic)
	for _, s := range subscribers {
		s.Partitions = partitions
	}
	if len(subscribers) > 0 {
		assignUniformly(subscribers, partitions)
	}
}

// Reconcile returns a session after a heartbeat that reports the owned partitions
// (CurrentAssignmentBuilder). A member keeps its epoch until it has revoked what it must, and gets
// a partition only after the previous owner has released it.
func (g *Group) Reconcile(s Session, owned Set) Session {
	if s.Revoking&owned != 0 {
		return s
	}
	s.Revoking = s.Assigned &^ s.Target & owned
	s.Assigned &= s.Target
	if s.Revoking != 0 {
		return s
	}
	free := s.Target
	for _, other := range g.Sessions {
		if other.Topic == s.Topic {
			free &^= other.Assigned | other.Revoking
		}
	}
	s.Epoch, s.Assigned = g.Epoch, s.Assigned|free
	return s
}

// State returns the state as kafka-consumer-groups prints it.
func (g *Group) State() string {
	switch {
	case g.Expiry.Dead:
		return "Dead"
	case len(g.Sessions) == 0:
		return "Empty"
	case g.Classic.On:
		return [...]string{"Stable", "PreparingRebalance", "CompletingRebalance"}[g.Classic.Phase]
	}
	for _, s := range g.Sessions {
		if s.Epoch != g.Epoch || s.Assigned != s.Target || s.Away {
			return "Reconciling"
		}
	}
	return "Stable"
}
