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

// classicMove is what a member of the classic protocol has to do next.
type classicMove uint8

const (
	noMove    classicMove = iota
	beat                  // a heartbeat, which may bring news; the background thread sends it
	joinGroup             // in poll
	syncGroup             // in poll
)

func (s *step) nextClassicMove(m *world.Member) classicMove {
	g := s.groupOf(m)
	session, move := g.Session(m), noMove
	switch {
	case !s.w.ReachesCoordinator(m) || m.Rejected || m.Silent():
		return noMove
	case hasJoinResponse(m, session):
		return syncGroup
	case session == nil && m.Epoch > 0 && !m.Rejoining:
		return beat
	case session == nil, m.Epoch == 0 && !m.Rejoining:
		if g.Accepts(m) || len(m.Owned) > 0 {
			move = joinGroup
		}
	case session.Joined, g.Classic.Phase == consumer.Completing:
	case session.Epoch != m.Epoch:
		move = syncGroup
	case m.Rejoining:
		move = joinGroup
	}
	switch {
	case move != noMove && m.InPoll():
		return move
	case session == nil || m.Epoch == 0 && !m.Rejoining:
	case session.ExpiresAt != api.Never, g.Classic.Phase == consumer.Preparing && !m.Rejoining:
		return beat
	}
	return noMove
}

// hasJoinResponse reports whether the coordinator has answered a JoinGroup request, and the member
// has not read that yet.
func hasJoinResponse(m *world.Member, session *consumer.Session) bool {
	return m.Step == consumer.JoinSent && (session == nil || !session.Joined)
}

// pollReturnsAtOnce reports whether a member in poll has records for a batch, and so does not wait
// for the coordinator. An eager member gets no records during a rebalance.
func (s *step) pollReturnsAtOnce(m *world.Member) bool {
	if m.Processing == 0 || m.Config.Strategy.Eager() {
		return false
	}
	return slices.ContainsFunc(m.Owned, func(p world.Position) bool {
		_, l := s.source(m, &p)
		return l != nil && s.hasRecords(m, p, l)
	})
}

// answerJoin lets a member that waits in poll follow its JoinGroup response with a SyncGroup
// request. Only the leader's, which carries the assignment, takes a step of its own.
func (s *step) answerJoin(m *world.Member) {
	if m.Step != consumer.JoinSent || !m.InPoll() || !s.w.ReachesCoordinator(m) {
		return
	}
	g := s.groupOf(m)
	assigns := g.Classic.Phase == consumer.Completing && g.Classic.Leader == m.ID
	if hasJoinResponse(m, g.Session(m)) && !assigns {
		s.sendSync(m)
	}
}

// releaseHung takes the partitions from a silent member that hangs and has been removed, as missing
// a poll does for one whose heartbeat thread runs.
func (s *step) releaseHung(m *world.Member) {
	if m.Hung && m.Silent() && s.groupOf(m).Session(m) == nil {
		s.leave(m, why.MemberFenced)
	}
}

// scheduleClassic sets the timers of a classic member's next move and of its metadata refresh.
func (s *step) scheduleClassic(m *world.Member) {
	now := s.w.Now
	switch s.nextClassicMove(m) {
	case noMove:
		m.HeartbeatAt = api.Never
	case beat:
		m.HeartbeatAt = min(m.HeartbeatAt,
			nextPeriod(m.LastHeartbeat, m.Config.HeartbeatInterval(), now))
	default:
		m.HeartbeatAt = min(m.HeartbeatAt, now.Add(s.w.Net.Latency))
	}
	if s.missesPartitions(m) {
		m.MetadataAt = min(orNever(m.MetadataAt), s.nextRefresh(m))
	} else {
		m.MetadataAt = 0
	}
}

// nextRefresh is when a member next asks for metadata. An unknown topic, in the response to a fetch
// or to that request, makes it ask again after retry.backoff.ms.
func (s *step) nextRefresh(m *world.Member) api.Time {
	const retryBackoff = 100 * api.Millisecond
	periodic := nextPeriod(m.StartedAt, m.Config.MetadataMaxAge(), s.w.Now)
	if s.w.Clusters[m.Cluster].Image().Topics[m.Topic].Exists() {
		return periodic
	}
	return min(periodic, s.w.Now.Add(retryBackoff))
}

// missesPartitions reports whether a metadata refresh would make a member rejoin. The leader alone
// watches the number of partitions; for a topic that is not its own, the first subscriber does.
func (s *step) missesPartitions(m *world.Member) bool {
	g := s.groupOf(m)
	session := g.Session(m)
	if session == nil || m.Epoch == 0 || m.Rejoining {
		return false
	}
	watcher := slices.IndexFunc(g.Sessions,
		func(x consumer.Session) bool { return x.Topic == m.Topic && g.Leads(&x) })
	if watcher < 0 {
		watcher = slices.IndexFunc(g.Sessions,
			func(x consumer.Session) bool { return x.Topic == m.Topic })
	}
	return &g.Sessions[watcher] == session && session.Partitions != s.partitionCount(m) ||
		len(m.Owned) == 0 && m.Topic != s.currentTopic(m.Cluster, m.Topic)
}

// moveClassic makes a member's next move. What follows from it in the same poll happens at once.
func (s *step) moveClassic(m *world.Member) {
	g := s.groupOf(m)
	switch s.nextClassicMove(m) {
	case beat:
		session := g.Session(m)
		if session != nil {
			session.HeardAt, session.ExpiresAt = s.w.Now, api.Never
		}
		m.LastHeartbeat = s.w.Now
		m.Rejoining = m.Rejoining || session == nil || g.Classic.Phase == consumer.Preparing
		if s.nextClassicMove(m) == joinGroup {
			s.joinClassic(m)
		}
	case joinGroup:
		s.joinClassic(m)
	case syncGroup:
		s.syncClassic(m)
	}
}

// joinClassic commits, revokes what the protocol demands, and sends a JoinGroup request.
func (s *step) joinClassic(m *world.Member) {
	g := s.groupOf(m)
	session := g.Session(m)
	if session == nil && m.Rejoining && g.Instance(m) != nil {
		s.fenceInstance(m)
		return
	}
	if session == nil || m.Epoch == 0 {
		s.revoke(m, m.Partitions(), why.MemberFenced)
		m.Epoch = 0
	}
	if !g.Accepts(m) {
		m.Rejoining, m.Step = false, consumer.NotJoining
		return
	}
	if m.Step == consumer.NotJoining && m.Config.AutoCommit {
		s.autoCommit(m)
		if s.pollReturnsAtOnce(m) {
			m.Step = consumer.CommitSent
			return
		}
	}
	if m.Config.Strategy.Eager() {
		s.revoke(m, m.Partitions(), why.EagerRebalance)
	}
	if len(m.Owned) == 0 {
		m.Topic = s.currentTopic(m.Cluster, m.Topic)
	}
	s.sendJoin(m)
}

func (s *step) sendJoin(m *world.Member) {
	g := s.groupOf(m)
	session, instance := g.Session(m), g.Instance(m)
	reason := why.MembersChanged
	switch {
	case session == nil && instance == nil:
		s.emit(s.memberEvent(event.MemberJoined, m, why.ClassicJoined))
	case m.Epoch == 0 && !m.Rejoining:
		returned := why.StaticReturned
		if g.Resumes(m) && g.Leads(instance) && g.SkipAssignment(s.partitionCounts(g)) {
			returned = why.AssignmentSkipped
		}
		s.emit(s.memberEvent(event.MemberJoined, m, returned))
	case m.Epoch == 0:
	case session.Revoking != 0:
		reason = why.PartitionsRevoked
	default:
		reason = why.MetadataChanged
	}
	phase := g.Classic.Phase
	m.Rejoining, m.Step = true, consumer.JoinSent
	g.JoinClassic(m, s.w.Now)
	s.tellRebalance(g, phase, m.ID, reason)
}

// fenceInstance ends the membership of a process whose instance ID another one has taken over.
func (s *step) fenceInstance(m *world.Member) {
	e := s.memberEvent(event.PollFailed, m, why.InstanceFenced)
	e.Topic, e.Code = m.Topic, errcode.FencedInstanceID
	s.emit(e)
	s.revoke(m, m.Partitions(), why.InstanceFenced)
	m.Epoch, m.Step = 0, consumer.NotJoining
	m.Rejected, m.Rejoining = true, false
}

func (s *step) partitionCounts(g *consumer.Group) func(topic int32) int {
	topics := s.w.Clusters[g.Cluster].Image().Topics
	return func(topic int32) int { return len(topics[topic].Parts) }
}

// sendSync reads the JoinGroup response, which turns heartbeats on, and sends a SyncGroup request.
// That fails if the member was removed or another rebalance has begun, and it then has to rejoin.
func (s *step) sendSync(m *world.Member) {
	g := s.groupOf(m)
	session := g.Session(m)
	m.Rejoining, m.Step, m.LastHeartbeat = true, consumer.SyncSent, s.w.Now
	if session == nil {
		return
	}
	session.HeardAt, session.ExpiresAt = s.w.Now, api.Never
	if g.Classic.Phase == consumer.Preparing {
		session.Epoch = m.Epoch // it never gets the assignment of the generation that has ended
		return
	}
	g.ReceiveSync(session)
	if g.Classic.Phase == consumer.Completing && g.Leads(session) {
		g.Sync(s.partitionCounts(g))
	}
}

// syncClassic sends a member's SyncGroup request if it has not, and takes its assignment.
func (s *step) syncClassic(m *world.Member) {
	g := s.groupOf(m)
	session := g.Session(m)
	if m.Step != consumer.SyncSent || session.Unsynced {
		s.sendSync(m)
		if s.pollReturnsAtOnce(m) || s.nextClassicMove(m) != syncGroup {
			return
		}
	}
	// The heartbeats during a batch have told the member of a rebalance that began meanwhile.
	knowsOfNext := g.Classic.Phase == consumer.Preparing && s.pollReturnsAtOnce(m)
	session.HeardAt, session.ExpiresAt = s.w.Now, api.Never
	m.Epoch, m.LastHeartbeat, m.Step = session.Epoch, s.w.Now, consumer.NotJoining
	m.Rejoining = session.Revoking != 0 || knowsOfNext
	s.revoke(m, m.Partitions()&^session.Assigned, why.CooperativeRebalance)
	s.assign(m, session.Assigned&^m.Partitions())
	if m.Rejoining {
		s.joinClassic(m)
	}
}

// tellRebalance emits an event if a classic group has begun a rebalance since it was in a phase.
func (s *step) tellRebalance(g *consumer.Group, before consumer.Phase, member api.NodeID,
	reason why.Why) {
	if before != consumer.Preparing && g.State() != "Stable" && g.Classic.On &&
		len(g.Sessions) > 0 {
		s.emit(eventview.RebalanceStartedFields{Members: int64(len(g.Sessions))}.Event(
			event.Event{Node: member, Peer: g.Coordinator, Topic: -1, Group: g.Name, Why: reason}))
	}
}

// passRebalanceDeadline removes the members that have not sent SyncGroup, or the dynamic members
// that have not rejoined, and goes on.
func (s *step) passRebalanceDeadline(g *consumer.Group) {
	before := g.Classic
	for _, session := range g.Awaited() {
		if before.Phase != consumer.Preparing || session.Config.InstanceID == "" {
			s.endSession(g, session, why.RebalanceTimedOut)
		}
	}
	if g.Classic.Phase == before.Phase && g.Classic.Deadline == before.Deadline {
		g.PassDeadline(s.w.Now)
		s.tellRebalance(g, before.Phase, before.Replaced, why.RebalanceTimedOut)
	}
}
