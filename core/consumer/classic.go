package consumer

import (
	"cmp"
	"slices"

	"highwater/core/api"
)

// Phase is the state of a classic group's rebalance.
type Phase uint8

// Phases.
const (
	stable     Phase = iota
	Preparing        // the coordinator waits for every member's JoinGroup request
	Completing       // it waits for the leader's assignment
)

// Classic is what the coordinator keeps for group.protocol=classic. A Session's Epoch is the
// generation of its assignment, and Revoking what its member has to give up when it receives that.
type Classic struct {
	On    bool
	Phase Phase
	// Deadline ends the Preparing phase: the initial delay, or else the rebalance timeout. After
	// that phase it ends the wait for SyncGroup requests, and is 0 once all have come.
	Deadline api.Time
	// Initial is set while a group that was empty waits for more members, and Grown if one came.
	Initial, Grown bool
	// Leader computes the assignment. It stays until it leaves or misses a join phase.
	Leader api.NodeID
	// Replaced is a static member that returned while its earlier process was Unsynced. The
	// coordinator still waits for the old member ID, so the Deadline starts a rebalance.
	Replaced api.NodeID
}

// Resumes reports whether a member's JoinGroup request would get it the assignment of its instance
// ID without a rebalance: the group must be stable, and go on selecting the same assignor.
func (g *Group) Resumes(m *Member) bool {
	s := g.Instance(m)
	if s == nil || m.Epoch != 0 || g.Classic.Phase != stable || s.Topic != m.Topic {
		return false
	}
	after := Group{Sessions: slices.Clone(g.Sessions)}
	after.Instance(m).TakeOver(m)
	return after.selectAssignor() == g.selectAssignor()
}

// JoinClassic handles a JoinGroup request.
func (g *Group) JoinClassic(m *Member, now api.Time) {
	empty, resumes := len(g.Sessions) == 0, g.Resumes(m)
	s := cmp.Or(g.Session(m), g.Instance(m))
	if s == nil {
		s = g.add(m)
		g.Classic.Grown = g.Classic.Initial
		if g.Leads(s) {
			g.Classic.Leader = 0 // that was the client's earlier process, with another member ID
		}
	} else if g.Leads(s) {
		g.Classic.Leader = m.ID
	}
	s.TakeOver(m)
	s.HeardAt, s.ExpiresAt = now, api.Never
	if resumes {
		g.resume(s)
		return
	}
	s.Topic, s.Epoch, s.Assigned, s.Revoking = m.Topic, m.Epoch, m.Partitions(), 0
	s.Joined = true
	if empty {
		g.Classic = Classic{On: true, Phase: Preparing, Initial: true,
			Deadline: now.Add(initialRebalanceDelay)}
	}
	g.prepareRebalance(now)
}

// resume gives a session to a new process, which knows nothing of what the old one still had to do.
// Partitions that the old one had to give up stay without an owner until the next rebalance.
func (g *Group) resume(s *Session) {
	if s.Unsynced {
		g.Classic.Replaced = s.Client
	}
	for _, other := range g.subscribers(s.Topic) {
		other.Target &^= s.Revoking
	}
	s.Revoking = 0
}

// Leads reports whether a session is that of the leader.
func (g *Group) Leads(s *Session) bool { return s.Client == g.Classic.Leader }

// SkipAssignment is what a static leader does when it resumes: it takes the present partition
// counts as those that the assignment was made for. It reports whether any count differed.
func (g *Group) SkipAssignment(partitions func(topic int32) int) (differed bool) {
	for i := range g.Sessions {
		s := &g.Sessions[i]
		differed = differed || s.Partitions != partitions(s.Topic)
		s.Partitions = partitions(s.Topic)
	}
	return differed
}

// prepareRebalance starts a rebalance unless one is under way, and completes its first phase if
// every member has joined.
func (g *Group) prepareRebalance(now api.Time) {
	if g.Classic.Phase != Preparing {
		g.Classic = Classic{On: true, Phase: Preparing, Leader: g.Classic.Leader,
			Deadline: now.Add(g.RebalanceTimeout())}
		for i := range g.Sessions {
			g.Sessions[i].Unsynced = false
		}
	}
	if len(g.Sessions) == 0 || !g.Classic.Initial && len(g.Awaited()) == 0 {
		g.completeJoin(now)
	}
}

// RebalanceTimeout is the longest max.poll.interval.ms of the members.
func (g *Group) RebalanceTimeout() (longest api.Span) {
	for i := range g.Sessions {
		longest = max(longest, g.Sessions[i].Config.MaxPollInterval)
	}
	return longest
}

// Awaited returns the sessions that owe the coordinator a JoinGroup request or, after the Preparing
// phase, a SyncGroup request.
func (g *Group) Awaited() []Session {
	return slices.DeleteFunc(slices.Clone(g.Sessions), func(s Session) bool {
		if g.Classic.Phase == Preparing {
			return s.Joined
		}
		return !s.Unsynced
	})
}

// PassDeadline ends the Preparing phase, in which only static members may still be awaited. It goes
// on if the initial delay brought another member, or if nobody has joined. After that phase, the
// deadline starts a rebalance.
func (g *Group) PassDeadline(now api.Time) {
	switch {
	case g.Classic.Phase != Preparing:
		g.prepareRebalance(now)
	case g.Classic.Grown:
		g.Classic.Grown, g.Classic.Deadline = false, now.Add(initialRebalanceDelay)
	case len(g.Awaited()) == len(g.Sessions):
		g.Classic.Deadline = now.Add(max(g.RebalanceTimeout(), initialRebalanceDelay))
	default:
		g.completeJoin(now)
	}
}

// completeJoin begins a generation. Every session starts anew and owes a SyncGroup request, even
// that of a static member which has not joined.
func (g *Group) completeJoin(now api.Time) {
	g.Epoch++
	if len(g.Sessions) == 0 {
		g.Classic = Classic{On: true}
		return
	}
	var leader api.NodeID
	for i := range g.Sessions {
		s := &g.Sessions[i]
		if s.Joined && (leader == 0 || g.Leads(s)) {
			leader = s.Client
		}
		s.Joined, s.Unsynced = false, true
		s.HeardAt, s.ExpiresAt = now, api.Never
	}
	g.Classic = Classic{On: true, Phase: Completing, Leader: leader,
		Deadline: now.Add(g.RebalanceTimeout())}
}

// ReceiveSync notes a member's SyncGroup request, outside the Preparing phase.
func (g *Group) ReceiveSync(s *Session) {
	s.Unsynced = false
	if len(g.Awaited()) == 0 && g.Classic.Replaced == 0 {
		g.Classic.Deadline = 0
	}
}

// Sync takes the leader's assignment. A partition that a cooperative member still owns is given to
// nobody: that member revokes it and rejoins, and the next rebalance assigns it.
func (g *Group) Sync(partitions func(topic int32) int) {
	g.Classic.Phase = stable
	assign := g.stickyAssignor()
	switch g.selectAssignor() {
	case Range:
		assign = assignRanges
	case RoundRobin:
		assign = assignRoundRobin
	}
	var done []int32
	for i := range g.Sessions {
		topic := g.Sessions[i].Topic
		if slices.Contains(done, topic) {
			continue
		}
		done = append(done, topic)
		subscribers, owned := g.subscribers(topic), Set(0)
		for _, s := range subscribers {
			if s.Config.Strategy.Eager() {
				s.Assigned = 0
			}
			s.Target, s.Partitions, owned = s.Assigned, partitions(topic), owned|s.Assigned
		}
		assign(subscribers, partitions(topic))
		for _, s := range subscribers {
			s.Epoch, s.Revoking = g.Epoch, s.Assigned&^s.Target
			s.Assigned = s.Target &^ (owned &^ s.Assigned)
			s.Synced = s.Assigned
		}
	}
}
