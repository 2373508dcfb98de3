package consumer

import (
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
	// Deadline ends the Preparing phase: the initial delay, or else the rebalance timeout.
	Deadline api.Time
	// Initial is set while a group that was empty waits for more members, and Grown if one came.
	Initial, Grown bool
	// Leader computes the assignment.
	Leader api.NodeID
}

// JoinClassic handles a JoinGroup request. A static member that returns to a stable group gets its
// old assignment without a rebalance.
func (g *Group) JoinClassic(m *Member, now api.Time) {
	s, empty := g.Session(m), len(g.Sessions) == 0
	if s == nil {
		s = g.Instance(m)
	}
	if s == nil {
		s = g.add(m)
		g.Classic.Grown = g.Classic.Initial
	} else if m.Epoch == 0 && g.Classic.Phase == stable && s.Revoking == 0 && s.Topic == m.Topic &&
		s.Config.Strategy == m.Config.Strategy {
		s.TakeOver(m)
		s.HeardAt, s.ExpiresAt = now, api.Never
		return
	}
	s.TakeOver(m)
	s.Topic, s.Epoch, s.Assigned, s.Revoking = m.Topic, m.Epoch, m.Partitions(), 0
	s.Joined, s.HeardAt, s.ExpiresAt = true, now, api.Never
	if empty {
		g.Classic = Classic{On: true, Phase: Preparing, Initial: true,
			Deadline: now.Add(initialRebalanceDelay)}
	}
	g.prepareRebalance(now)
}

// prepareRebalance starts a rebalance unless one is under way, and completes its first phase if
// every member has joined.
func (g *Group) prepareRebalance(now api.Time) {
	if g.Classic.Phase != Preparing {
		g.Classic = Classic{On: true, Phase: Preparing, Deadline: now.Add(g.RebalanceTimeout())}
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

// Awaited returns the sessions that have not joined the rebalance.
func (g *Group) Awaited() []Session {
	return slices.DeleteFunc(slices.Clone(g.Sessions), func(s Session) bool { return s.Joined })
}

// PassDeadline ends the Preparing phase, in which only static members may still be awaited. It goes
// on if the initial delay brought another member, or if nobody has joined.
func (g *Group) PassDeadline(now api.Time) {
	switch {
	case g.Classic.Grown:
		g.Classic.Grown, g.Classic.Deadline = false, now.Add(initialRebalanceDelay)
	case len(g.Awaited()) == len(g.Sessions):
		g.Classic.Deadline = now.Add(max(g.RebalanceTimeout(), initialRebalanceDelay))
	default:
		g.completeJoin(now)
	}
}

func (g *Group) completeJoin(now api.Time) {
	g.Epoch++
	g.Classic = Classic{On: true}
	for i := range slices.Backward(g.Sessions) {
		if s := &g.Sessions[i]; s.Joined {
			s.Joined, s.HeardAt = false, now
			g.Classic.Phase, g.Classic.Leader = Completing, s.Client
		}
	}
}

// Sync takes the leader's assignment. A partition that a cooperative member still owns is given to
// nobody: that member revokes it and rejoins, and the next rebalance assigns it.
func (g *Group) Sync(partitions func(topic int32) int) {
	g.Classic.Phase = stable
	assign := g.stickyAssignor()
	if g.selectsRange() {
		assign = assignRanges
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

// Assignor returns the name of a classic group's assignor, or "" while it has no members.
func (g *Group) Assignor() string {
	switch {
	case len(g.Sessions) == 0:
		return ""
	case g.selectsRange():
		return "range"
	}
	return "cooperative-sticky"
}

// selectsRange holds the members' vote among the assignors that all of them have.
func (g *Group) selectsRange() bool {
	votes := 0
	for i := range g.Sessions {
		switch s := g.Sessions[i].Config.Strategy; s {
		case Range, CooperativeSticky:
			return s == Range
		case RangeThenCooperative:
			votes++
		}
	}
	return 2*votes >= len(g.Sessions)
}
