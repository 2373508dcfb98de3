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
	// elected is a leader's JoinGroup response, while it waits for metadata.
	elected *api.GroupResponse
	// assignedFor has the partition counts from which it has assigned as the leader, and snapshot
	// those with which this poll has begun.
	assignedFor, snapshot topicCounts
	isLeader              bool
	// prepareBy ends the wait for the commit before a rebalance, or is 0.
	prepareBy, retryAt, sessionEnd api.Time
	// lookUpAt ends a pause of the heartbeat thread in its search for the coordinator.
	lookUpAt api.Time
	// isRefused is set once poll has thrown because the group has another protocol, and isFenced
	// when the next poll is to throw because of the instance ID.
	isRefused, isFenced bool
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

// runClassic lets the application's thread go on, and then the heartbeat thread. A poll sleeps in
// pollForFetches unless it looks for the coordinator, so that is where news arrives.
func (t turn) runClassic(isInPoll bool) {
	s := &t.classic
	if s.elected != nil || isInPoll && t.coordinator != api.NoNode {
		t.poll()
	}
	if s.elected != nil {
		if t.meta.isAwaited || len(t.meta.counts) <= len(t.meta.others) {
			return
		}
		t.sendSync(s.elected)
	}
	if isInPoll {
		t.pollClassic()
	}
	t.continueCall()
	t.continueClose()
	isLockedOut := s.elected != nil || t.commits.sync.search != notSearching ||
		t.coordinator == api.NoNode && (isInPoll || t.now < s.lookUpAt)
	if !isLockedOut {
		t.runHeartbeatThread()
	}
}

// pollClassic is an iteration of ClassicKafkaConsumer.poll.
func (t turn) pollClassic() {
	t.classic.snapshot = t.meta.counts
	t.runCommitCallback()
	if t.classic.isFenced {
		t.reject(errcode.FencedInstanceID, why.InstanceFenced)
		return
	}
	t.pollDeadline = t.now.Add(t.Config.MaxPollInterval)
	if t.ensureCoordinator() && t.joinIfNeeded() {
		t.autoCommitIfDue()
		t.updatePositions()
	}
	if t.Rejected {
		return
	}
	t.collect()
	t.sendFetches()
	if t.e.Polled == nil {
		t.poll()
		return
	}
	t.trySend() // transmitSends leaves the handlers to the next poll of the network
	t.updateMetadata()
	t.receive()
}

// runHeartbeatThread is HeartbeatThread.run, up to its next wait.
func (t turn) runHeartbeatThread() {
	for t.beats() {
		t.poll()
		switch {
		case !t.hasCoordinator():
			if t.lookup.request != 0 {
				t.lookup = lookup{} // it waits for no response, and asks again after the pause
			} else {
				t.lookUp()
			}
			t.classic.lookUpAt, t.e.goesOn = t.now.Add(retryBackoff), true
			return
		case t.now >= t.classic.sessionEnd:
			t.forgetCoordinator()
		case t.now >= t.pollDeadline:
			t.leaveClassic(t.lateReason())
		case t.now < t.heartbeatAt:
			return
		default:
			t.heartbeatAt = t.now.Add(t.Config.HeartbeatInterval())
			t.send(t.coordinator, api.Heartbeat, t.request())
		}
	}
}

// onHeartbeat is HeartbeatResponseHandler, with Heartbeat.receiveHeartbeat and failHeartbeat.
func (t turn) onHeartbeat(q *api.GroupRequest, code errcode.Code) {
	s, hasFailed := &t.classic, code != errcode.None
	switch code {
	case errcode.RebalanceInProgress:
		s.needsRejoin, hasFailed = s.needsRejoin || s.stage == stable, false
	case errcode.IllegalGeneration, errcode.UnknownMemberID, errcode.FencedInstanceID:
		hasFailed = t.isCurrent(q)
		if hasFailed {
			t.onFenced(code)
		}
	}
	if hasFailed {
		t.heartbeatFailures++
		t.heartbeatAt = t.now.Add(backoff(t.heartbeatFailures))
		return
	}
	t.heartbeatFailures, s.sessionEnd = 0, t.now.Add(t.Config.SessionTimeout())
}

// isCurrent is CoordinatorResponseHandler.generationUnchanged.
func (c *Client) isCurrent(q *api.GroupRequest) bool {
	return q.Generation == c.generation && q.Number == c.memberID
}

// onFenced is resetStateOnResponseError.
func (t turn) onFenced(code errcode.Code) {
	t.classic.isFenced = t.classic.isFenced || code == errcode.FencedInstanceID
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
		t.poll()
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

// mustJoin is rejoinNeededOrPending.
func (t turn) mustJoin() bool {
	s := &t.classic
	if !s.needsRejoin && t.MissesPartitions(s.snapshot.of) {
		s.needsRejoin, s.reason = true, why.MetadataChanged
	}
	return s.needsRejoin || s.join != 0
}

// joinIfNeeded is joinGroupIfNeeded. It reports whether the member has its assignment.
func (t turn) joinIfNeeded() bool {
	s := &t.classic
	for t.mustJoin() {
		if !t.ensureCoordinator() || t.now < s.retryAt || s.needsPrepare && !t.prepareJoin() {
			return false
		}
		if s.join == 0 {
			q := t.request()
			q.Subscription, q.Reason = t.subscription(), cmp.Or(s.reason, why.MembersChanged)
			s.stage, s.join = preparingRebalance, t.send(t.coordinator, api.JoinGroup, q)
		}
		t.poll()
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
	s.needsPrepare, s.isLeader, s.prepareBy = false, false, 0
	t.commits.beforeJoin, t.meta.others = commit{}, nil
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
	s.needsPrepare, s.isRefused, t.leftFor = true, false, why.None
	if revoked := t.Partitions() &^ assigned; revoked != 0 {
		t.revoke(revoked, why.CooperativeRebalance)
		s.needsRejoin, s.reason = true, why.PartitionsRevoked
	}
	t.commits.autoAt = t.now.Add(t.Config.CommitInterval)
	t.assign(assigned, why.ClassicAssigned)
	if !s.isLeader {
		s.assignedFor = nil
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
		a = &api.GroupResponse{Code: errcode.CoordinatorLoadInProgress} // UnjoinedGroupException
	default:
		s.stage = completingRebalance
		t.memberID, t.generation = a.Member.Number, a.Member.Generation
		s.sessionEnd = t.now.Add(t.Config.SessionTimeout())
		t.heartbeatAt = t.now.Add(t.Config.HeartbeatInterval())
		t.pollDeadline = t.now.Add(t.Config.MaxPollInterval)
		t.followGroupTopics(a)
		return
	}
	s.result = a
}

// followGroupTopics is updateGroupSubscription: a leader waits for metadata before it assigns, if
// that is due or another member has another topic. Otherwise it assigns from what it has.
func (t turn) followGroupTopics(a *api.GroupResponse) {
	t.meta.others = nil
	for _, m := range a.Members {
		isOwn := m.Topic == t.Topic || len(t.meta.counts) > 0 && m.Topic == t.meta.counts[0].asked
		if !isOwn && !slices.Contains(t.meta.others, m.Topic) {
			t.meta.others = append(t.meta.others, m.Topic)
		}
	}
	isDue := t.meta.isWanted || t.now >= t.meta.dueAt(t.Config.MetadataMaxAge())
	if a.Members == nil || t.meta.others == nil && !isDue {
		t.sendSync(a)
		return
	}
	t.classic.elected, t.meta.isWanted, t.meta.isAwaited = a, true, true
	t.meta.counts = t.meta.counts[:min(len(t.meta.counts), 1)]
}

// sendSync sends SyncGroup, with the assignment if the member leads (onLeaderElected).
func (t turn) sendSync(a *api.GroupResponse) {
	s, q := &t.classic, t.request()
	q.Number, q.Generation = a.Member.Number, a.Member.Generation
	s.elected, t.e.goesOn = nil, true
	if a.Members != nil {
		s.isLeader, s.assignedFor, s.snapshot = true, t.meta.counts, t.meta.counts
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
		s.stage, s.needsRejoin, s.reason = stable, false, why.None
	}
	s.result = a
}
