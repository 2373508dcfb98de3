package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/why"
	"highwater/explain/protocol"
	"highwater/sim/trace"
)

// The messages of a group's member have no cuts. Those of a rebalance are mechanics: they are told
// as the causes of an assignment or a revocation. An error, a loss and a delay are mishaps.

// groupErrors are the cases of a coordinator's errors.
var groupErrors = map[errcode.Code]Case{
	errcode.UnknownMemberID: UnknownMember, errcode.IllegalGeneration: OldGeneration,
	errcode.StaleMemberEpoch: OldEpoch, errcode.FencedMemberEpoch: OldEpoch,
	errcode.RebalanceInProgress: Rebalancing, errcode.NotCoordinator: NotCoordinator,
	errcode.CoordinatorNotAvailable: NotReplicated, errcode.UnstableOffsetCommit: PendingCommit,
}

// isOfMember reports whether a turn is a message to or from a group's member.
func (t *Turn) isOfMember() bool { return t.Wire != nil && t.Wire.OfConsumer() }

// Coordinator is the broker that takes part in a turn as a group's coordinator, or 0.
func (t *Turn) Coordinator() api.NodeID {
	if t.IsExpulsion() {
		return t.Event.Peer
	}
	if !t.isOfMember() {
		return 0
	}
	if _, isForGroup := t.Wire.Request.Body.(*api.GroupRequest); !isForGroup {
		return 0
	}
	if t.Wire.Answer {
		return t.From
	}
	return t.To
}

// IsExpulsion reports whether a coordinator removes a member that has not asked for that.
func (t *Turn) IsExpulsion() bool {
	reason := t.Event.Why
	return t.Name == MemberLeft && (reason == why.MemberTimedOut ||
		reason == why.ClassicTimedOut || reason == why.RebalanceTimedOut)
}

// qualifyExpiry says why a member's heartbeats have stopped, where the reason alone would mislead.
// A session cannot expire sooner after the start of its process than its timeout.
func (r *reader) qualifyExpiry(t *Turn, now api.Time) {
	if t.Event.Why != why.MemberTimedOut && t.Event.Why != why.ClassicTimedOut {
		return
	}
	left := eventview.MemberLeft(&t.Event)
	timeout := cmp.Or(api.Span(left.SessionTimeoutMS)*api.Millisecond, group.SessionTimeout)
	if start, isKnown := r.started[t.Event.Node]; isKnown && now < start.Add(timeout) {
		t.Case = earlierProcess
		t.note(sessionTimeout, timeout.MS())
	} else if left.WasJoining {
		t.Case = whileJoining
	}
}

// noteStrikes remembers the messages that a command drops or delays.
func (r *reader) noteStrikes(h *trace.Happening) {
	for i := range h.Events {
		if e := &h.Events[i]; e.Why == why.DelayedByCommand {
			r.struck[e.Msg] = eventview.MessageDelay(e).Delay
		} else if e.Kind == event.Faulted && e.Why == why.DroppedByCommand {
			r.struck[e.Msg] = 0
		}
	}
}

// memberMessage completes the turn of a member's message.
func (r *reader) memberMessage(t *Turn, left *flight, decisions []*Turn) {
	m, member := t.Wire, t.From
	if m.Answer {
		member = t.To
	}
	t.traits |= extra
	t.Event.Group = r.end.MemberByID(member).Group
	q, isForGroup := m.Request.Body.(*api.GroupRequest)
	switch {
	case !isForGroup:
		t.role = housekeeping // a mirror's request may have the same name
	case m.Answer:
		r.groupResponse(t, q, left)
	default:
		r.groupRequest(t, q)
	}
	if m.Request.Kind == api.OffsetCommit {
		r.noteCommitted(t, member, decisions)
		if !t.hasNewOffset() {
			t.role = min(t.role, mechanics)
		}
	}
	if m.Lost != why.None {
		t.role = roleOfLoss(t)
	}
	if delay, isStruck := r.struck[m.ID]; isStruck {
		t.role, t.traits = mishap, t.traits|struck
		if delay > 0 {
			t.note(Delay, delay.MS())
			t.follow(latest(r.commands, func(c *Turn) bool {
				return c.Verb == "delay" && (c.From == t.From || c.From == t.To)
			}))
		}
	}
}

// noteCommitted makes a commit's message be about the first partition in which it covers records.
func (r *reader) noteCommitted(t *Turn, member api.NodeID, decisions []*Turn) {
	for _, o := range t.Wire.Request.Body.(*api.GroupRequest).Offsets {
		covered, _ := r.reads[route{node: member, TP: o.TP}].coveredBy(o.CommittedOffset)
		for _, d := range decisions {
			if d.Name == Commit && d.Partition() == o.TP {
				covered = d.Records
			}
		}
		if covered.Count > 0 {
			t.Event.Topic, t.Event.Part, t.Others = o.Topic, o.Partition, covered
			return
		}
	}
}

// hasNewOffset reports whether a commit does more than repeat what its group has.
func (t *Turn) hasNewOffset() bool {
	return t.Others.Count > 0 ||
		slices.ContainsFunc(t.Message.Partitions,
			func(p protocol.Partition) bool { return !p.Idle })
}

// assignment is the set of partitions in a coordinator's response, or else empty.
func (t *Turn) assignment() assignor.Set {
	if t.Wire.Answer && t.Coordinator() != 0 {
		return t.Wire.Response.Body.(*api.GroupResponse).Assigned
	}
	return 0
}

// repeats reports whether a turn says the same as an earlier one, which may be nil.
func (t *Turn) repeats(earlier *Turn) bool {
	return earlier != nil && earlier.pattern() == t.pattern() && earlier.place() == t.place()
}

// roleOfLoss lets a loss matter if a cut link keeps a member from its coordinator, or if it is that
// of a new offset. A closed connection has its own cause, and the client only connects again.
func roleOfLoss(t *Turn) role {
	matters := t.Wire.Lost == why.LinkCut && t.Coordinator() != 0
	if t.Wire.Request.Kind == api.OffsetCommit {
		matters = t.hasNewOffset() && (matters || !t.Wire.Answer)
	}
	if matters {
		return mishap
	}
	return housekeeping
}

func (r *reader) groupRequest(t *Turn, q *api.GroupRequest) {
	t.Event.From = int64(q.Generation)
	switch {
	case t.Name == OffsetCommit:
		return
	case t.Message.Idle, t.Name == JoinGroup && q.Number == 0 && q.InstanceID == "":
		t.role = housekeeping // the second JoinGroup has the member's ID
		return
	case t.Name == SyncGroup && q.Members != nil:
		t.Case = Leads
	case t.Name == GroupHeartbeat && q.Generation == api.JoinEpoch:
		t.Case = Joins
	case t.Name == LeaveGroup, t.Name == GroupHeartbeat && q.Generation < 0:
		t.Case = Leaves
		if q.Reason == why.PollIntervalExceeded || q.Reason == why.BatchTooSlow {
			t.Case = Overdue
		}
	case t.Name == GroupHeartbeat:
		t.Case = Releases
	}
	command := r.lastCommandOf(t.From)
	known := r.membership[t.From]
	switch {
	case t.Case != Leaves && t.Case != Overdue:
		t.follow(cmp.Or(known, command))
	case command != nil && (command.Verb == "close" || command.Verb == "poll"):
		t.follow(command)
	}
}

func (r *reader) groupResponse(t *Turn, q *api.GroupRequest, left *flight) {
	a, known := t.Wire.Response.Body.(*api.GroupResponse), r.membership[t.To]
	inGroup := func(matches func(*Turn) bool) *Turn {
		return latest(r.turns, func(o *Turn) bool {
			return o.Event.Group == q.Group && o.At <= t.Wire.Sent && matches(o)
		})
	}
	changesGroup := called(Rebalance, MemberJoined, MemberLeft)
	t.Event.From, t.Event.Code = int64(max(a.Member.Generation, q.Generation)), a.Code
	t.follow(r.requests[t.Wire.Request])
	switch {
	case a.Code == errcode.MemberIDRequired, t.Message.Idle:
		t.role = housekeeping
	case a.Code != errcode.None:
		t.call(GroupError)
		t.Case = groupErrors[a.Code]
		if t.Wire.Request.Kind == api.OffsetCommit {
			t.call(CommitRefused)
		} else if t.Case == Rebalancing {
			t.role = mechanics
		}
		switch t.Case {
		case UnknownMember:
			t.follow(inGroup(func(o *Turn) bool { return o.Name == MemberLeft && o.From == t.To }))
		case OldGeneration, OldEpoch, Rebalancing:
			t.follow(inGroup(changesGroup))
		}
	case t.Name == JoinGroupResponse:
		if a.Members != nil {
			t.Case = Leads
		}
		t.follow(first(left.turns, called(JoinGroup, MemberLeft))) // which has ended the wait
	case t.Name == SyncGroupResponse:
		t.follow(inGroup(func(o *Turn) bool { return o.Name == SyncGroup && o.Case == Leads }))
	case t.Name == GroupHeartbeatResponse:
		if t.Field("assignment") == "" {
			t.role = housekeeping
		}
		t.follow(inGroup(func(o *Turn) bool { return changesGroup(o) || o.Case == Releases }))
		if known != nil && known.Case == Unassigned {
			t.follow(known)
		}
	}
	if hasAssignment := t.Field("assignment") != ""; hasAssignment && a.Assigned == 0 {
		t.Case = Unassigned
	} else if hasAssignment {
		t.Case = Assigns
	}
}

// linkMembers ties what the members do in a happening to the last thing that each has learned of
// its place in its group. That may be earlier, since a member acts on it only in poll.
func (r *reader) linkMembers(h *trace.Happening, turns []*Turn) {
	for i := range h.Events {
		if h.Events[i].Kind == event.ClientMade {
			delete(r.membership, h.Events[i].Node)
			r.started[h.Events[i].Node] = h.At
		}
	}
	for _, t := range turns {
		known, reason := r.membership[t.From], t.Event.Why
		isAsked := reason == why.TargetMoved || reason == why.CooperativeRebalance
		isTold := known != nil && called(GroupError, CommitRefused)(known)
		switch {
		case t.isOfMember():
			known = r.membership[t.To]
			if t.Name == GroupError && !t.has(struck) && known != nil && known.heeds(t) {
				t.role = housekeeping
			}
			isHeard := t.Wire.Answer && t.Wire.Lost == why.None
			if isHeard && t.role > housekeeping && !t.repeats(known) {
				r.membership[t.To] = t
			}
		case reason == why.ConsumerClosed && t.partOf == nil: // the command has said so already
			t.partOf = r.lastCommandOf(t.From)
		case t.Name == Assigned:
			t.follow(cmp.Or(first(turns, called(SyncGroupResponse)), known))
		case t.Name == Revoked && t.partOf == nil:
			if isAsked || isTold {
				t.follow(known)
			}
			r.membership[t.From] = t
		case t.Name == RefuseCall && isTold:
			t.follow(known)
		case t.IsExpulsion():
			t.follow(first(r.turns, func(o *Turn) bool {
				return o.Name == Lost && o.role == mishap && o.From == t.From &&
					(known == nil || o.At > known.At)
			}))
		}
	}
}

// heeds reports whether a member has already done in this turn what a later error asks of it.
func (t *Turn) heeds(later *Turn) bool {
	isFenced := later.Case == UnknownMember && t.Event.Why == why.MemberFenced
	return t.Name == Revoked && (isFenced || later.Case == Rebalancing)
}

func (r *reader) lastCommandOf(node api.NodeID) *Turn {
	return latest(r.commands, func(t *Turn) bool { return t.From == node })
}

// resumptionOf is the turn in which a member has taken the committed offset that it reads from, or
// nil.
func (r *reader) resumptionOf(read *Turn) *Turn {
	t := latest(r.turns, func(t *Turn) bool { return called(Resume, Poll)(t) && t.sharesLog(read) })
	if t == nil || t.Name != Resume || t.Event.From != read.Event.From {
		return nil
	}
	return t
}

// restsOnResponse reports whether a member takes or gives up partitions as a response has told it.
// That response leads to all the other causes.
func (t *Turn) restsOnResponse() bool {
	return called(Assigned, Revoked)(t) && slices.ContainsFunc(t.after, func(o *Turn) bool {
		return o.isOfMember() && o.role > housekeeping && !o.has(forgotten)
	})
}

// upsetsGroup reports whether a turn makes its group's next assignments and commits news again.
func (t *Turn) upsetsGroup() bool {
	return t.Name == MemberLeft || t.isOfMember() && t.role == mishap
}

// isMemberRoutine reports whether a happening has only a member's message that is likely to stay
// folded. It then goes without a copy of the world.
func isMemberRoutine(turns []*Turn) bool {
	return len(turns) == 1 && turns[0].isOfMember() &&
		(turns[0].role == housekeeping || turns[0].Name == OffsetCommit)
}

// muteMembers makes housekeeping of the members' messages that are beside the question. A scene has
// them only if it is about a rebalance. The story of one record, and a group of one member, have
// only the mishaps. A message that a command has struck always counts.
func (ch *chooser) muteMembers() {
	s := ch.Scene
	isBesideScene := s != nil && !s.hasInPlay(event.RebalanceStarted) &&
		!s.explains(why.TargetMoved, why.MembersChanged, why.EagerRebalance,
			why.CooperativeRebalance)
	members := map[string]int{}
	for i := range ch.end.Members {
		if m := &ch.end.Members[i]; m.CopyOf == 0 {
			members[m.Group]++
		}
	}
	for _, t := range ch.turns {
		if !t.isOfMember() || t.has(struck) {
			continue
		}
		isStoryOfRecord := s == nil && ch.followed != nil && !ch.WithRest
		isRebalance := t.role == mechanics && t.Name != OffsetCommit
		if isBesideScene || isRebalance && (isStoryOfRecord || members[t.Event.Group] < 2) {
			t.role = housekeeping
		}
	}
}

// coveredBy divides the records that a consumer has read into those below a committed offset, and
// the rest. It may have read on while the commit was replicated.
func (s Records) coveredBy(offset int64) (covered, rest Records) {
	n := slices.IndexFunc(s.Named, func(r Record) bool { return r.Offset >= offset })
	if n < 0 {
		return s, rest
	}
	return Records{Named: s.Named[:n:n], Count: int64(n)},
		Records{Named: s.Named[n:], Count: s.Count - int64(n)}
}
