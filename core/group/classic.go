package group

import (
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/eventview"
	"highwater/core/why"
)

// Phase is the state of a classic group's rebalance.
type Phase uint8

// Phases.
const (
	stable     Phase = iota
	Preparing        // the coordinator waits for every member's JoinGroup request
	Completing       // it waits for the leader's assignment, and for its replication
)

// Classic is what the coordinator keeps for group.protocol=classic. A Session's Epoch is the
// generation of its assignment, and Revoking what its member has to give up when it receives that.
type Classic struct {
	On bool
	// Leader computes the assignment. It stays until it leaves or misses a join phase.
	Leader api.MemberID

	Rebalance
}

// Rebalance is the part of a classic group that a new coordinator does not get from the log.
type Rebalance struct {
	Phase Phase
	// Deadline ends the Preparing phase: the initial delay, or else the rebalance timeout. After
	// that phase it ends the wait for SyncGroup requests, and is 0 once all have come.
	Deadline api.Time
	// Initial is set while a group that was empty waits for more members, and Grown if one came.
	Initial, Grown bool
	// Replaced is a static member that returned while its earlier process was Unsynced. The
	// coordinator still waits for the old member ID, so the Deadline starts a rebalance.
	Replaced api.NodeID
	Pending  []PendingMember
}

// PendingMember has got its ID, and a rebalance waits for it to join with that (KIP-394).
type PendingMember struct {
	api.MemberID
	ExpiresAt api.Time
}

func (g *Group) strategies() (list []assignor.Strategy) {
	for i := range g.Sessions {
		list = append(list, g.Sessions[i].Strategy)
	}
	return list
}

// Assignor returns the name of a classic group's assignor, or "" while it has no members.
func (g *Group) Assignor() string {
	if len(g.Sessions) == 0 {
		return ""
	}
	return assignor.Vote(g.strategies()).ProtocolName()
}

// RebalanceTimeout is the longest max.poll.interval.ms of the members.
func (g *Group) RebalanceTimeout() (longest api.Span) {
	for i := range g.Sessions {
		longest = max(longest, g.Sessions[i].RebalanceTimeout)
	}
	return longest
}

// Awaited returns the sessions that owe the coordinator a JoinGroup request or, after the Preparing
// phase, a SyncGroup request.
func (g *Group) Awaited() []Session {
	return slices.DeleteFunc(slices.Clone(g.Sessions), func(s Session) bool {
		if g.Classic.Phase == Preparing {
			return s.Join != 0
		}
		return !s.Unsynced
	})
}

// join is GroupMetadataManager.classicGroupJoin. The number of the message becomes a new ID.
func (c *Call) join(msg int64, q *api.GroupRequest) {
	if !c.Accepts(true, q.Subscription.Strategy) {
		c.refuse(msg, errcode.InconsistentGroupProtocol)
		return
	}
	if !c.Classic.On {
		c.Epoch, c.Classic = 0, Classic{On: true}
	}
	id := api.MemberID{Client: q.Client, Incarnation: q.Incarnation, Number: msg}
	isPending := func(p PendingMember) bool { return p.MemberID == q.MemberID }
	s, code := c.validate(&q.Member)
	switch {
	case q.Number == 0 && q.InstanceID == "":
		c.Classic.Pending = append(c.Classic.Pending,
			PendingMember{MemberID: id, ExpiresAt: c.Now.Add(q.Subscription.SessionTimeout)})
		c.Replies = append(c.Replies, Reply{Msg: msg, GroupResponse: api.GroupResponse{
			Code: errcode.MemberIDRequired, Member: api.Member{MemberID: id}}})
	case q.Number == 0 && c.instance(q.InstanceID) != nil:
		c.replace(msg, id, q)
	case q.Number == 0:
		c.addClassic(msg, id, q)
	case slices.ContainsFunc(c.Classic.Pending, isPending):
		c.Classic.Pending = slices.DeleteFunc(c.Classic.Pending, isPending)
		c.addClassic(msg, q.MemberID, q)
	case s == nil:
		c.refuse(msg, code)
	case s.Subscription == q.Subscription && (c.Classic.Phase == Completing ||
		c.Classic.Phase == stable && s.MemberID != c.Classic.Leader): // it has missed the response
		c.Replies = append(c.Replies, c.joined(msg, s))
	default:
		c.awaitJoin(msg, s, q)
	}
}

func (c *Call) addClassic(msg int64, id api.MemberID, q *api.GroupRequest) {
	c.tellJoined(id.Client, 0, why.ClassicJoined)
	isFirst := len(c.Sessions) == 0 && c.Classic.Phase == stable
	s := c.add(id, q)
	c.Classic.Grown = c.Classic.Initial
	if isFirst {
		c.beginRebalance(id.Client, why.MembersChanged)
		c.Classic.Initial, c.Classic.Deadline = true, c.Now.Add(initialRebalanceDelay)
	}
	c.awaitJoin(msg, s, q)
}

func (c *Call) awaitJoin(msg int64, s *Session, q *api.GroupRequest) {
	c.refuse(s.Join, errcode.RebalanceInProgress) // an earlier request, whose connection is gone
	s.Subscription, s.Assigned, s.Revoking, s.Join = q.Subscription, q.Subscription.Owned, 0, msg
	s.Hear(c.Now)
	c.prepareRebalance(s.Client, q.Reason)
}

// replace gives a static member's session to its new process, and needs no rebalance if the group
// is stable and keeps its assignor (updateStaticMemberThenRebalanceOrCompleteJoin). Partitions that
// the old process had to give up then stay without an owner until the next rebalance.
func (c *Call) replace(msg int64, id api.MemberID, q *api.GroupRequest) {
	s, selected := c.instance(q.InstanceID), c.Assignor()
	c.refuse(s.Join, errcode.FencedInstanceID)
	c.refuse(s.Sync, errcode.FencedInstanceID)
	if c.Classic.Leader == s.MemberID {
		c.Classic.Leader = id
	}
	keepsTopic := c.Topic(s.Topic).Topic == c.Topic(q.Subscription.Topic).Topic
	s.MemberID, s.Subscription, s.Join, s.Sync = id, q.Subscription, 0, 0
	if c.Classic.Phase != stable || !keepsTopic || c.Assignor() != selected {
		c.tellJoined(id.Client, 0, why.StaticReturned)
		c.awaitJoin(msg, s, q)
		return
	}
	reply, reason := c.joined(msg, s), why.StaticReturned
	reply.SkipsAssignment = c.Classic.Leader == id
	if reply.SkipsAssignment && c.notePartitionCounts() {
		reason = why.AssignmentSkipped
	}
	if s.Unsynced {
		c.Classic.Replaced = id.Client
	}
	s.Revoking = 0
	s.Hear(c.Now)
	c.tellJoined(id.Client, 0, reason)
	c.Deferred, c.Stores = append(c.Deferred, reply), true
}

// notePartitionCounts reports whether any has changed since it was last called.
func (c *Call) notePartitionCounts() (haveChanged bool) {
	for i := range c.Sessions {
		s := &c.Sessions[i]
		count := c.Topic(s.Topic).Partitions
		haveChanged, s.Partitions = haveChanged || s.Partitions != count, count
	}
	return haveChanged
}

// joined is the JoinGroup response of the present generation.
func (c *Call) joined(msg int64, s *Session) Reply {
	r := Reply{Msg: msg, GroupResponse: api.GroupResponse{Assignor: assignor.Vote(c.strategies()),
		Member: api.Member{MemberID: s.MemberID, Generation: c.Epoch}}}
	for i := 0; i < len(c.Sessions) && s.MemberID == c.Classic.Leader; i++ {
		r.Members = append(r.Members, c.Sessions[i].Subscriber)
	}
	return r
}

// prepareRebalance starts a rebalance unless one is under way, and completes its first phase if
// every member has joined.
func (c *Call) prepareRebalance(member api.NodeID, reason why.Why) {
	if c.Classic.Phase != Preparing {
		c.beginRebalance(member, reason)
	}
	hasAll := len(c.Awaited())+len(c.Classic.Pending) == 0
	if len(c.Sessions) == 0 || !c.Classic.Initial && hasAll {
		c.completeJoin()
	}
}

func (c *Call) beginRebalance(member api.NodeID, reason why.Why) {
	c.Classic.Rebalance = Rebalance{Phase: Preparing, Pending: c.Classic.Pending,
		Deadline: c.Now.Add(c.RebalanceTimeout())}
	c.endSyncs(errcode.RebalanceInProgress)
	for i := range c.Sessions {
		c.Sessions[i].Unsynced = false
	}
	if len(c.Sessions) > 0 {
		started := eventview.RebalanceStartedFields{Members: int64(len(c.Sessions))}
		c.Events = append(c.Events, started.Event(c.about(member, reason)))
	}
}

func (c *Call) dropPending(matches func(PendingMember) bool) {
	c.Classic.Pending = slices.DeleteFunc(c.Classic.Pending, matches)
	if c.Classic.Phase == Preparing {
		c.prepareRebalance(0, why.None)
	}
}

// passDeadline removes the members that have not sent SyncGroup, or the dynamic ones that have not
// rejoined. The Preparing phase goes on if the initial delay brought another member, or if nobody
// has joined. After that phase, the deadline starts a rebalance.
func (c *Call) passDeadline() {
	before := c.Classic
	for _, s := range c.Awaited() {
		if before.Phase != Preparing || s.InstanceID == "" {
			c.remove(s, why.RebalanceTimedOut)
		}
	}
	switch {
	case c.Classic.Phase != before.Phase || c.Classic.Deadline != before.Deadline:
	case c.Classic.Phase != Preparing:
		c.prepareRebalance(before.Replaced, why.RebalanceTimedOut)
	case c.Classic.Grown:
		c.Classic.Grown, c.Classic.Deadline = false, c.Now.Add(initialRebalanceDelay)
	case len(c.Awaited()) == len(c.Sessions):
		c.Classic.Deadline = c.Now.Add(max(c.RebalanceTimeout(), initialRebalanceDelay))
	default:
		c.completeJoin()
	}
}

// completeJoin begins a generation. Every session starts anew and owes a SyncGroup request, even
// that of a static member which has not joined.
func (c *Call) completeJoin() {
	c.Epoch++
	c.Classic.Rebalance = Rebalance{Pending: c.Classic.Pending}
	if len(c.Sessions) == 0 {
		c.Classic.Leader, c.Stores = api.MemberID{}, true
		return
	}
	if leader := c.Session(c.Classic.Leader); leader == nil || leader.Join == 0 {
		c.Classic.Leader = c.find(func(s *Session) bool { return s.Join != 0 }).MemberID
	}
	c.Classic.Phase, c.Classic.Deadline = Completing, c.Now.Add(c.RebalanceTimeout())
	for i := range c.Sessions {
		s := &c.Sessions[i]
		if s.Join != 0 {
			c.Replies = append(c.Replies, c.joined(s.Join, s))
		}
		s.Join, s.Unsynced = 0, true
		s.Hear(c.Now)
	}
}

// CheckHeartbeat is the response to a classic member's heartbeat. A SyncGroup request is checked
// in the same way.
func (g *Group) CheckHeartbeat(m *api.Member) errcode.Code {
	s, code := g.validate(m)
	switch {
	case s == nil:
		return code
	case m.Generation != g.Epoch:
		return errcode.IllegalGeneration
	case g.Classic.Phase == Preparing:
		return errcode.RebalanceInProgress
	}
	return errcode.None
}

func (c *Call) heartbeat(msg int64, q *api.GroupRequest) {
	code := c.CheckHeartbeat(&q.Member)
	if code != errcode.None && code != errcode.RebalanceInProgress {
		c.refuse(msg, code)
		return
	}
	c.Session(q.MemberID).Hear(c.Now)
	c.Deferred = append(c.Deferred, Reply{Msg: msg, GroupResponse: api.GroupResponse{Code: code}})
}

// sync is GroupMetadataManager.classicGroupSync. Nobody gets the leader's assignment before it is
// replicated.
func (c *Call) sync(msg int64, q *api.GroupRequest) {
	if code := c.CheckHeartbeat(&q.Member); code != errcode.None {
		c.refuse(msg, code)
		return
	}
	s := c.Session(q.MemberID)
	c.refuse(s.Sync, errcode.RebalanceInProgress)
	s.Sync, s.Unsynced = msg, false
	s.Hear(c.Now)
	if len(c.Awaited()) == 0 && c.Classic.Replaced == 0 {
		c.Classic.Deadline = 0
	}
	if c.Classic.Phase == stable {
		c.endSyncs(errcode.None)
	} else if s.MemberID == c.Classic.Leader {
		for _, m := range q.Members {
			if s := c.Session(m.MemberID); s != nil {
				s.Target, s.Topic = m.Assigned, c.Topic(s.Topic).Topic
			}
		}
		c.notePartitionCounts()
		c.Stores, c.AwaitsStore = true, true
	}
}

// AssignmentStored ends the rebalance of a generation, or starts another if its write has failed.
func (c *Call) AssignmentStored(generation int32, code errcode.Code) {
	switch {
	case c.Classic.Phase != Completing || c.Epoch != generation:
	case code != errcode.None:
		c.endSyncs(code)
		c.prepareRebalance(c.Classic.Leader.Client, why.AssignmentNotStored)
	default:
		c.Classic.Phase = stable
		c.takeTargets()
		c.endSyncs(errcode.None)
	}
}

func (g *Group) takeTargets() {
	for i := range g.Sessions {
		s := &g.Sessions[i]
		s.Epoch, s.Revoking = g.Epoch, s.Assigned&^s.Target
		s.Assigned, s.Synced = s.Target, s.Target
	}
}

// endSyncs responds to the SyncGroup requests that wait.
func (c *Call) endSyncs(code errcode.Code) {
	for i := range c.Sessions {
		s := &c.Sessions[i]
		if s.Sync == 0 {
			continue
		}
		r := Reply{Msg: s.Sync, GroupResponse: api.GroupResponse{Code: code}}
		if code == errcode.None {
			r.Assigned = s.Synced
		}
		c.Replies, s.Sync = append(c.Replies, r), 0
		s.Hear(c.Now)
	}
}

func (c *Call) leave(msg int64, q *api.GroupRequest) {
	s, code := c.validate(&q.Member)
	if s != nil {
		c.remove(*s, q.Reason)
	} else {
		c.dropPending(func(p PendingMember) bool { return p.MemberID == q.MemberID })
	}
	c.Deferred = append(c.Deferred, Reply{Msg: msg, GroupResponse: api.GroupResponse{Code: code}})
}
