package consumer

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/why"
)

// classicStage is AbstractCoordinator.MemberState.
type classicStage uint8

const (
	unjoined classicStage = iota
	preparingRebalance
	completingRebalance
	stable
)

// classicState is AbstractCoordinator with ConsumerCoordinator.
type classicState struct {
	stage                     classicStage
	needsRejoin, needsPrepare bool
	// reason goes into the next JoinGroup request.
	reason why.Why
	// join is the request that a rebalance waits for. Once it has its result, that waits for poll.
	join   api.RequestID
	result *api.GroupResponse
	// elected is a leader's JoinGroup response, while it fetches the other members' topics.
	elected *api.GroupResponse
	// assignedFor has the partition counts from which it has assigned as the leader.
	assignedFor []topicCount
	// prepareBy ends the wait for the commit before a rebalance, or is 0.
	prepareBy, retryAt, sessionEnd api.Time
	// isRefused is set once poll has thrown because the group has another protocol.
	isRefused bool
}

func (s *classicState) beats() bool { return s.stage >= completingRebalance }

func (s *classicState) isRebalancing() bool {
	return s.stage == preparingRebalance || s.stage == completingRebalance
}

// Rejoining reports whether a classic member has learned of a rebalance, and lacks its assignment.
func (c *Client) Rejoining() bool {
	s := &c.classic
	return s.isRebalancing() || s.stage == stable && (s.needsRejoin || s.result != nil)
}

// runClassic is an iteration of ClassicKafkaConsumer.poll, and then one of the heartbeat thread.
func (t turn) runClassic(isInPoll bool) {
	if t.classic.elected != nil && len(t.meta.counts) > len(t.meta.others) {
		t.sendSync(t.classic.elected)
	}
	if isInPoll && !t.Rejected {
		t.pollDeadline = t.now.Add(t.Config.MaxPollInterval)
		if t.ensureCoordinator() && t.joinIfNeeded() {
			t.autoCommitIfDue()
			t.updatePositions()
		}
		t.collect()
		t.sendFetches()
	}
	switch {
	case !t.beats() || !t.ensureCoordinator():
	case t.now >= t.classic.sessionEnd:
		t.forgetCoordinator()
	case t.now >= t.pollDeadline:
		t.leaveClassic(t.lateReason())
	case t.now >= t.heartbeatAt:
		t.heartbeatAt = t.now.Add(t.Config.HeartbeatInterval())
		t.send(t.coordinator, api.Heartbeat, t.request())
	}
}

func (t turn) onHeartbeat(q *api.GroupRequest, code errcode.Code) {
	switch code {
	case errcode.RebalanceInProgress:
		t.classic.needsRejoin = t.classic.needsRejoin || t.classic.stage == stable
	case errcode.IllegalGeneration, errcode.UnknownMemberID, errcode.FencedInstanceID:
		if t.isCurrent(q) {
			t.onFenced(code)
			return
		}
	case errcode.None:
	default:
		t.heartbeatFailures++
		t.heartbeatAt = t.now.Add(backoff(t.heartbeatFailures))
		return
	}
	t.heartbeatFailures, t.classic.sessionEnd = 0, t.now.Add(t.Config.SessionTimeout())
}

// isCurrent is CoordinatorResponseHandler.generationUnchanged.
func (c *Client) isCurrent(q *api.GroupRequest) bool {
	return q.Generation == c.generation && q.Number == c.memberID
}

// onFenced is resetStateOnResponseError.
func (t turn) onFenced(code errcode.Code) {
	if code == errcode.FencedInstanceID {
		t.reject(code, why.InstanceFenced)
		return
	}
	t.resetGeneration(code != errcode.IllegalGeneration)
}

// resetGeneration is resetStateAndRejoin.
func (c *Client) resetGeneration(forgetsID bool) {
	c.Epoch, c.generation = 0, api.NoGeneration
	if forgetsID {
		c.memberID = 0
	}
	c.classic.stage, c.classic.needsRejoin, c.classic.needsPrepare = unjoined, true, true
}

// leaveClassic is maybeLeaveGroup. A static member says nothing, and its session has to time out.
func (t turn) leaveClassic(reason why.Why) {
	if t.hasCoordinator() && t.classic.stage != unjoined && t.memberID != 0 &&
		t.Config.InstanceID == "" {
		q := t.request()
		q.Reason = reason
		t.send(t.coordinator, api.LeaveGroup, q)
	}
	t.resetGeneration(true)
	t.leftFor, t.e.goesOn = reason, true
}

// MissesPartitions reports whether the client leads its group, and has assigned another number of a
// topic's partitions than a function gives.
func (c *Client) MissesPartitions(count func(topic int32) int) bool {
	return slices.ContainsFunc(c.classic.assignedFor,
		func(known topicCount) bool { return count(known.asked) != int(known.Partitions) })
}

// joinIfNeeded is joinGroupIfNeeded. It reports whether the member has its assignment.
func (t turn) joinIfNeeded() bool {
	s := &t.classic
	if !s.needsRejoin && s.join == 0 && t.MissesPartitions(t.PartitionCount) {
		s.needsRejoin, s.reason = true, why.MetadataChanged
	}
	for s.needsRejoin || s.join != 0 {
		if !t.ensureCoordinator() || t.now < s.retryAt || s.needsPrepare && !t.prepareJoin() {
			return false
		}
		if s.join == 0 {
			q := t.request()
			q.Subscription, q.Reason = t.subscription(), cmp.Or(s.reason, why.MembersChanged)
			s.stage, s.join = preparingRebalance, t.send(t.coordinator, api.JoinGroup, q)
		}
		if s.result == nil || !t.endJoin() {
			return false
		}
	}
	return true
}

// prepareJoin is onJoinPrepare: it commits, and revokes what the protocol demands. It reports
// whether that is done.
func (t turn) prepareJoin() bool {
	s := &t.classic
	s.prepareBy = cmp.Or(s.prepareBy, t.now.Add(t.Config.MaxPollInterval))
	if t.Config.AutoCommit && t.Config.Strategy.Eager() {
		t.hold(t.Partitions())
	}
	if t.Config.AutoCommit && !t.commitBeforeJoin() && t.now < s.prepareBy {
		return false
	}
	if t.generation == api.NoGeneration || t.memberID == 0 {
		t.loseAll()
	} else if t.Config.Strategy.Eager() {
		t.revoke(t.Partitions(), why.EagerRebalance)
	}
	s.needsPrepare, s.prepareBy, t.commits.beforeJoin, t.meta.others = false, 0, commit{}, nil
	return true
}

// endJoin takes the result of a rebalance, and reports whether the same poll goes on.
func (t turn) endJoin() bool {
	s, a := &t.classic, t.classic.result
	s.join, s.result, t.e.goesOn = 0, nil, true
	s.needsRejoin = s.needsRejoin || a.Code != errcode.None
	switch a.Code {
	case errcode.None:
		t.completeJoin(a.Assigned)
	case errcode.UnknownMemberID, errcode.IllegalGeneration, errcode.RebalanceInProgress,
		errcode.MemberIDRequired:
	case errcode.FencedInstanceID:
		t.reject(a.Code, why.InstanceFenced)
		return false
	case errcode.InconsistentGroupProtocol:
		if !s.isRefused {
			t.throw(a.Code, why.NoCommonAssignor)
		}
		s.retryAt, s.isRefused = t.pause(), true
		return false
	default:
		return false
	}
	return true
}

// completeJoin is onJoinComplete. The timer of auto commit starts again.
func (t turn) completeJoin(assigned assignor.Set) {
	s := &t.classic
	if s.stage != stable {
		t.resetGeneration(true)
		return
	}
	t.Epoch, t.Identity = t.generation, t.request().Member
	s.needsPrepare, s.isRefused, s.reason, t.leftFor = true, false, why.None, why.None
	if revoked := t.Partitions() &^ assigned; revoked != 0 {
		t.revoke(revoked, why.CooperativeRebalance)
		s.needsRejoin, s.reason = true, why.PartitionsRevoked
	}
	t.commits.autoAt = t.now.Add(t.Config.CommitInterval)
	t.assign(assigned, why.ClassicAssigned)
	if !s.needsRejoin && t.MissesPartitions(t.PartitionCount) {
		s.needsRejoin, s.reason = true, why.MetadataChanged
	}
}

// onJoin is JoinGroupResponseHandler. Heartbeats begin with it.
func (t turn) onJoin(id api.RequestID, q *api.GroupRequest, a *api.GroupResponse) {
	s := &t.classic
	switch {
	case id != s.join:
		return
	case a.Code == errcode.MemberIDRequired:
		t.memberID, t.generation = a.Member.Number, api.NoGeneration
	case a.Code == errcode.UnknownMemberID && t.isCurrent(q):
		t.resetGeneration(true)
	case a.Code != errcode.None:
	case s.stage != preparingRebalance:
		a = &api.GroupResponse{Code: errcode.IllegalGeneration}
	default:
		s.stage, t.memberID, t.generation = completingRebalance, a.Member.Number, a.Member.Generation
		s.sessionEnd = t.now.Add(t.Config.SessionTimeout())
		t.heartbeatAt = t.now.Add(t.Config.HeartbeatInterval())
		t.pollDeadline = t.now.Add(t.Config.MaxPollInterval)
		t.followGroupTopics(a)
		return
	}
	s.result = a
}

// followGroupTopics lets a leader fetch metadata before it assigns, if another member has another
// topic (updateGroupSubscription). Otherwise it assigns from what it has.
func (t turn) followGroupTopics(a *api.GroupResponse) {
	t.meta.others = nil
	for _, m := range a.Members {
		isOwn := m.Topic == t.Topic || len(t.meta.counts) > 0 && m.Topic == t.meta.counts[0].asked
		if !isOwn && !slices.Contains(t.meta.others, m.Topic) {
			t.meta.others = append(t.meta.others, m.Topic)
		}
	}
	if t.meta.others == nil {
		t.sendSync(a)
		return
	}
	t.classic.elected, t.meta.isWanted = a, true
	t.meta.counts = t.meta.counts[:min(len(t.meta.counts), 1)]
}

// sendSync sends SyncGroup, with the assignment if the member leads (onLeaderElected).
func (t turn) sendSync(a *api.GroupResponse) {
	s, q := &t.classic, t.request()
	s.elected, s.assignedFor = nil, nil
	if a.Members != nil {
		s.assignedFor = t.meta.counts
	}
	members := make([]assignor.Member, len(a.Members))
	for i, m := range a.Members {
		members[i] = assignor.Member{Name: m.Name, InstanceID: m.InstanceID, Topic: m.Topic,
			Owned: m.Owned, Generation: m.OwnedIn}
	}
	a.Assignor.Assign(members, t.PartitionCount)
	for i := 0; i < len(members) && !a.SkipsAssignment; i++ {
		q.Members = append(q.Members, a.Members[i])
		q.Members[i].Assigned = members[i].Target
	}
	if !t.hasCoordinator() {
		s.result = &api.GroupResponse{Code: errcode.CoordinatorNotAvailable}
		return
	}
	s.join = t.send(t.coordinator, api.SyncGroup, q)
}

// onSync is SyncGroupResponseHandler.
func (t turn) onSync(id api.RequestID, q *api.GroupRequest, a *api.GroupResponse) {
	s := &t.classic
	switch isUnknown := a.Code == errcode.UnknownMemberID || a.Code == errcode.IllegalGeneration; {
	case id != s.join:
		return
	case isUnknown && t.isCurrent(q):
		t.onFenced(a.Code)
	case a.Code != errcode.None:
	case s.stage != completingRebalance:
		a = &api.GroupResponse{Code: errcode.IllegalGeneration}
	default:
		s.stage, s.needsRejoin = stable, false
	}
	s.result = a
}
