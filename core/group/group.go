package group

import (
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// Broker defaults of Kafka 4.2.
const (
	HeartbeatInterval = 5 * api.Second  // group.consumer.heartbeat.interval.ms
	SessionTimeout    = 45 * api.Second // group.consumer.session.timeout.ms

	initialRebalanceDelay = 3 * api.Second // group.initial.rebalance.delay.ms
)

// Group is what a coordinator knows of a group's members. For example, a crashed member of
// "billing" keeps its Session, and so its partitions, until that times out. What the members
// believe may disagree with it.
type Group struct {
	Name  string
	Epoch int32
	// Sessions are in the order of joining.
	Sessions []Session
	// Classic is the state of the classic protocol, in which Epoch is the generation.
	Classic Classic
}

// Session is the coordinator's view of a member. It outlives a crashed process.
type Session struct {
	api.Subscriber
	// Partitions is the topic's partition count when Target was computed.
	Partitions           int32
	Epoch, PreviousEpoch int32
	Target, Revoking     assignor.Set
	// Synced is a classic member's last assignment, even if it has revoked that to rejoin.
	Synced assignor.Set
	// Away is set when a static member of KIP-848 has left with member epoch -2.
	Away bool

	Timers
}

// Timers are the part of a Session that a new coordinator does not get from the log.
type Timers struct {
	// ExpiresAt is api.Never while the member waits for a response, or its heartbeats rest.
	HeardAt, ExpiresAt api.Time
	// RestInterval is the time between the heartbeats that are not played, or 0.
	RestInterval api.Span
	// RevokeBy is when a member of KIP-848 must have revoked its partitions, or 0.
	RevokeBy api.Time
	// Join and Sync are the messages of a classic member that await their responses, or 0.
	Join, Sync int64
	// Unsynced is set from the end of the join phase until a classic member's SyncGroup request.
	Unsynced bool
}

// Clone returns a copy that may be changed.
func (g *Group) Clone() *Group {
	c := *g
	c.Sessions, c.Classic.Pending = slices.Clone(g.Sessions), slices.Clone(g.Classic.Pending)
	return &c
}

// Session finds a member by its ID, or returns nil.
func (g *Group) Session(id api.MemberID) *Session {
	return g.find(func(s *Session) bool { return s.MemberID == id })
}

func (g *Group) instance(id string) *Session {
	return g.find(func(s *Session) bool { return id != "" && s.InstanceID == id })
}

func (g *Group) find(matches func(*Session) bool) *Session {
	for i := range g.Sessions {
		if matches(&g.Sessions[i]) {
			return &g.Sessions[i]
		}
	}
	return nil
}

// Accepts reports whether a member has the group's protocol and, if that is classic, an assignor
// that all sessions have. The session of its own earlier process counts too.
func (g *Group) Accepts(isClassic bool, strategy assignor.Strategy) bool {
	return len(g.Sessions) == 0 ||
		g.Classic.On == isClassic && (!isClassic || strategy.SharesWith(g.strategies()))
}

// State returns the state as kafka-consumer-groups prints it.
func (g *Group) State() string {
	switch {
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

// validate finds the session of a request (ClassicGroup.validateMember).
func (g *Group) validate(m *api.Member) (*Session, errcode.Code) {
	s, holder := g.Session(m.MemberID), g.instance(m.InstanceID)
	switch {
	case holder != nil && holder != s:
		return nil, errcode.FencedInstanceID
	case s == nil:
		return nil, errcode.UnknownMemberID
	}
	return s, errcode.None
}

// CheckCommit says whether a member may commit (Group.validateOffsetCommit). Somebody without a
// generation may do so for an empty group, or in a transaction.
func (g *Group) CheckCommit(m *api.Member, isTransactional bool) errcode.Code {
	isAnonymous := m.Number == 0 && m.InstanceID == ""
	if m.Generation < 0 && (len(g.Sessions) == 0 || isTransactional && isAnonymous) {
		return errcode.None
	}
	s, code := g.validate(m)
	if s == nil {
		return code
	}
	switch isStale := !g.Classic.On && (m.Generation != s.Epoch || s.Away); {
	case g.Classic.On && m.Generation != g.Epoch, isStale && isTransactional:
		return errcode.IllegalGeneration
	case isStale:
		return errcode.StaleMemberEpoch
	case g.Classic.Phase == Completing && !isTransactional:
		return errcode.RebalanceInProgress
	}
	return errcode.None
}

// Hear starts the session's timeout again.
func (s *Session) Hear(now api.Time) {
	s.HeardAt, s.ExpiresAt, s.RestInterval = now, now.Add(s.SessionTimeout), 0
	if s.Join != 0 || s.Sync != 0 {
		s.ExpiresAt = api.Never
	}
}

// Rest lets a session go on without the heartbeats that come at an interval from a time on.
func (s *Session) Rest(next api.Time, interval api.Span) {
	s.HeardAt, s.ExpiresAt, s.RestInterval = next.Add(-interval), api.Never, interval
}

// EndRest counts those heartbeats as heard until now.
func (s *Session) EndRest(now api.Time) {
	s.Hear(now.Add(-(max(api.Span(now-s.HeardAt), 0) % s.RestInterval)))
}

// Wake is when Tick has something to do.
func (g *Group) Wake() api.Time {
	at := g.Classic.Deadline.OrNever()
	for i := range g.Sessions {
		at = min(at, g.Sessions[i].ExpiresAt, g.Sessions[i].RevokeBy.OrNever())
	}
	for _, p := range g.Classic.Pending {
		at = min(at, p.ExpiresAt)
	}
	return at
}

// Reply is a response to the request in a message.
type Reply struct {
	Msg int64
	api.GroupResponse
}

// Call is one operation of a coordinator on a group: what it needs to know, and what it asks of its
// broker.
type Call struct {
	*Group
	Now         api.Time
	Coordinator api.NodeID
	// Topic gives the number that a topic's name has now, and its count of partitions.
	Topic func(topic int32) api.TopicMeta
	// FirstEpoch is that of a new group under KIP-848.
	FirstEpoch int32

	Events []event.Event
	// Replies leave at once, and Deferred ones when the group's partition is replicated.
	Replies, Deferred []Reply
	// Stores says that the group's record is to be written. With AwaitsStore, the broker calls
	// AssignmentStored once that has succeeded or failed.
	Stores, AwaitsStore bool
}

// Handle serves a request about membership.
func (c *Call) Handle(msg int64, kind api.RequestKind, q *api.GroupRequest) {
	switch kind {
	case api.JoinGroup:
		c.join(msg, q)
	case api.SyncGroup:
		c.sync(msg, q)
	case api.Heartbeat:
		c.heartbeat(msg, q)
	case api.LeaveGroup:
		c.leave(msg, q)
	default:
		c.consumerHeartbeat(msg, q)
	}
}

// Tick does one thing that is due.
func (c *Call) Tick() {
	expired := c.find(func(s *Session) bool { return s.ExpiresAt <= c.Now })
	late := c.find(func(s *Session) bool { return s.RevokeBy.OrNever() <= c.Now })
	switch {
	case expired != nil && c.Classic.On:
		c.remove(*expired, why.ClassicTimedOut)
	case expired != nil:
		c.remove(*expired, why.MemberTimedOut)
	case late != nil:
		c.remove(*late, why.RebalanceTimedOut)
	case c.Classic.Deadline.OrNever() <= c.Now:
		c.passDeadline()
	default:
		c.dropPending(func(p PendingMember) bool { return p.ExpiresAt <= c.Now })
	}
}

// refuse responds with an error to a message, unless that is 0.
func (c *Call) refuse(msg int64, code errcode.Code) {
	if msg != 0 {
		c.Replies = append(c.Replies, Reply{Msg: msg, GroupResponse: api.GroupResponse{Code: code}})
	}
}

// Resign responds to all that wait, when the broker no longer coordinates the group.
func (c *Call) Resign() {
	for _, s := range c.Sessions {
		c.refuse(s.Join, errcode.NotCoordinator)
		c.refuse(s.Sync, errcode.NotCoordinator)
	}
}

// add gives a member a session. An empty group takes the member's protocol.
func (c *Call) add(id api.MemberID, q *api.GroupRequest) *Session {
	c.Sessions = append(c.Sessions, Session{Subscriber: api.Subscriber{MemberID: id,
		InstanceID: q.InstanceID, Subscription: q.Subscription}})
	return &c.Sessions[len(c.Sessions)-1]
}

// remove ends a session and frees its partitions.
func (c *Call) remove(s Session, reason why.Why) {
	c.refuse(s.Join, errcode.UnknownMemberID)
	c.refuse(s.Sync, errcode.UnknownMemberID)
	c.Sessions = slices.DeleteFunc(c.Sessions,
		func(x Session) bool { return x.MemberID == s.MemberID })
	known := len(c.Events)
	if c.Classic.On {
		c.prepareRebalance(s.Client, why.MembersChanged)
	} else {
		c.rebalance(s.Topic)
	}
	left := eventview.MemberLeftFields{GroupEpoch: int64(c.Epoch)}
	if reason == why.ClassicTimedOut {
		left.SessionTimeoutMS, left.WasJoining = s.SessionTimeout.MS(), s.Unsynced
	}
	c.Events = slices.Insert(c.Events, known, left.Event(c.about(s.Client, reason)))
}

func (c *Call) about(member api.NodeID, reason why.Why) event.Event {
	return event.Event{Node: member, Peer: c.Coordinator, Topic: -1, Group: c.Name, Why: reason}
}

func (c *Call) tellJoined(member api.NodeID, epoch int32, reason why.Why) {
	e := c.about(member, reason)
	e.Kind = event.MemberJoined
	eventview.MemberFields{Epoch: int64(epoch)}.Put(&e)
	c.Events = append(c.Events, e)
}
