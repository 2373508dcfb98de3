package sim

import (
	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// refreshGroup follows the coordinator, and starts the timeout of members that have gone silent. A
// new coordinator gives every member a full session.
func (s *step) refreshGroup(g *consumer.Group) {
	coordinator, offsets := s.coordinator(g)
	if coordinator != g.Coordinator {
		g.Coordinator, g.LoadedTo = coordinator, -1
		for i := range g.Sessions {
			g.Sessions[i].HeardAt, g.Sessions[i].ExpiresAt = s.w.Now, api.Never
		}
	}
	if coordinator == 0 {
		return
	}
	s.loadOffsets(g, offsets.Log)
	for i := range g.Sessions {
		session := &g.Sessions[i]
		m := s.w.MemberByID(session.Client)
		holdsSession := session.Of(m) && (m.Epoch > 0 || m.Rejoining)
		alive := holdsSession && !m.Silent() && s.w.ReachesCoordinator(m)
		c := &session.Config
		if !alive && !session.Joined && session.ExpiresAt == api.Never {
			missed := nextPeriod(session.HeardAt, c.HeartbeatInterval(), s.w.Now)
			session.ExpiresAt = missed.Add(c.SessionTimeout() - c.HeartbeatInterval())
		}
	}
	s.scheduleExpiry(g)
}

func (s *step) partitionCount(m *world.Member) int {
	return len(s.w.Clusters[m.Cluster].Image().Topics[m.Topic].Parts)
}

// currentTopic follows a name to a topic that was created again, or is another cluster's own.
func (s *step) currentTopic(cluster int, topic int32) int32 {
	image := s.w.Clusters[cluster].Image()
	if t := &image.Topics[topic]; !t.Exists() && image.TopicIndex(t.Name) >= 0 {
		return image.TopicIndex(t.Name)
	}
	return topic
}

// needsHeartbeat reports whether a heartbeat would arrive and change something.
func (s *step) needsHeartbeat(m *world.Member) bool {
	if !s.w.ReachesCoordinator(m) {
		return false
	}
	g := s.groupOf(m)
	session, owned := g.Session(m), m.Partitions()
	if session == nil || m.Epoch == 0 {
		return m.InPoll() && !m.Rejected && g.Accepts(m)
	}
	switch {
	case session.ExpiresAt != api.Never:
		return true
	case session.Partitions != s.partitionCount(m),
		owned == 0 && m.Topic != s.currentTopic(m.Cluster, m.Topic): // its topic has changed
		return true
	}
	hasNewAssignment := m.InPoll() && owned != session.Assigned
	return g.Reconcile(*session, m.Reported()) != *session || hasNewAssignment
}

// heartbeat is one ConsumerGroupHeartbeat exchange, and the member's reaction to the response.
func (s *step) heartbeat(m *world.Member) {
	if len(m.Owned) == 0 {
		m.Topic = s.currentTopic(m.Cluster, m.Topic)
	}
	g, partitions := s.groupOf(m), s.partitionCount(m)
	session := g.Session(m)
	if session == nil || m.Epoch == 0 && m.Config.InstanceID != "" {
		session = s.join(m)
		if session == nil {
			return
		}
	}
	if session.Topic != m.Topic {
		session.Topic, session.Target, session.Assigned, session.Revoking = m.Topic, 0, 0, 0
		g.Rebalance(m.Topic, partitions)
	} else if session.Partitions != partitions {
		g.Rebalance(m.Topic, partitions)
	}
	*session = g.Reconcile(*session, m.Reported())
	session.HeardAt, session.ExpiresAt = s.w.Now, api.Never
	m.Epoch, m.LastHeartbeat = session.Epoch, s.w.Now
	s.reconcile(m, session)
}

// join gives a member a session, or returns nil. A static member takes over that of its instance.
func (s *step) join(m *world.Member) *consumer.Session {
	s.revoke(m, m.Partitions(), why.MemberFenced)
	g := s.groupOf(m)
	session, reason := g.Instance(m), why.StaticReturned
	switch {
	case session == nil:
		session, reason = g.Join(m, s.partitionCount(m)), why.MemberSubscribed
	case session.Away || session.Of(m):
		session.TakeOver(m)
	default:
		m.Rejected, m.Epoch = true, 0
		e := s.memberEvent(event.PollFailed, m, why.InstanceUnreleased)
		e.Topic = m.Topic
		s.emit(e)
		return nil
	}
	m.Epoch = g.Epoch
	s.emit(s.memberEvent(event.MemberJoined, m, reason))
	return session
}

// reconcile takes a member to the assignment of its last heartbeat, which happens only in poll.
func (s *step) reconcile(m *world.Member, session *consumer.Session) {
	if !m.InPoll() || m.Partitions() == session.Assigned {
		return
	}
	s.autoCommit(m)
	s.revoke(m, m.Partitions()&^session.Assigned, why.TargetMoved)
	s.assign(m, session.Assigned&^m.Partitions())
	m.HeartbeatAt = s.w.Now.Add(2 * s.w.Net.Latency) // the acknowledgement is sent at once
}

func (s *step) assign(m *world.Member, partitions consumer.Set) {
	g, reason := s.groupOf(m), why.PartitionReleased
	if m.Config.Classic {
		reason = why.ClassicAssigned
	}
	for n := range int32(s.partitionCount(m)) {
		if g.Offset(m.TP(n)) == nil {
			g.Offsets, g.LoadedTo = append(g.Offsets, consumer.Offset{TP: m.TP(n)}), -1
		}
		if partitions.Has(n) {
			p := world.Position{Partition: n, Offset: -1, Epoch: -1}
			m.Owned, m.Trend = append(m.Owned, p), consumer.Trend{}
			s.w.EditAudit().Owned(s.w.Now, m.Cluster, m.Group, m.TP(n))
			e := s.partitionEvent(event.PartitionAssigned, m, &p, reason)
			s.emit(e)
			s.reportAssignment(&e, m)
		}
	}
	sorting.Stable(m.Owned, func(a, b world.Position) int {
		return int(a.Partition - b.Partition)
	})
	s.refreshGroup(g)
}

func (s *step) revoke(m *world.Member, partitions consumer.Set, reason why.Why) {
	s.noteUnowned(m, partitions)
	var kept []world.Position
	for _, p := range m.Owned {
		if partitions.Has(p.Partition) {
			m.Trend = consumer.Trend{}
			s.emit(s.partitionEvent(event.PartitionRevoked, m, &p, reason))
		} else {
			kept = append(kept, p)
		}
	}
	m.Owned = kept
}

// leave gives up all partitions and the membership.
func (s *step) leave(m *world.Member, reason why.Why) {
	s.revoke(m, m.Partitions(), reason)
	s.tellCoordinator(m, reason)
}

// tellCoordinator ends a membership. If the coordinator is unreachable, the session must time out.
// So does that of a static member, which keeps its assignment meanwhile.
func (s *step) tellCoordinator(m *world.Member, reason why.Why) {
	m.Epoch, m.Rejoining, m.Step = 0, false, consumer.NotJoining
	g := s.groupOf(m)
	switch {
	case !s.canCommit(m):
	case m.Config.InstanceID == "":
		s.endSession(g, *g.Session(m), reason)
	case !m.Config.Classic:
		g.Session(m).Away, g.Session(m).Revoking = true, 0
	}
}

func (s *step) endSession(g *consumer.Group, session consumer.Session, reason why.Why) {
	phase := g.Classic.Phase
	g.Remove(session, s.w.Now)
	left := eventview.MemberLeftFields{GroupEpoch: int64(g.Epoch)}
	if reason == why.ClassicTimedOut {
		left.SessionTimeoutMS = session.Config.SessionTimeout().MS()
		if m := s.w.MemberByID(session.Client); session.Of(m) && m.Silent() {
			left.WasJoining = true
		}
	}
	e := left.Event(event.Event{Node: session.Client, Peer: g.Coordinator, Topic: -1,
		Group: g.Name, Why: reason})
	s.emit(e)
	s.tellRebalance(g, phase, session.Client, why.MembersChanged)
}
