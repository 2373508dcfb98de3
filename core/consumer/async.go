package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/why"
)

// asyncStage is where a member of KIP-848 stands with its group.
type asyncStage uint8

const (
	// unsubscribed: the next poll lets it join.
	unsubscribed asyncStage = iota
	// joined: it sends heartbeats, at first with member epoch 0.
	joined
	// stale: it has left for not polling, or was fenced, and has yet to give up its partitions.
	stale
)

// reconcileStep is what a member's reconciliation waits for.
type reconcileStep uint8

const (
	reconciled reconcileStep = iota
	committing
	revoking  // for onPartitionsRevoked
	assigning // for onPartitionsAssigned
)

// asyncState is ConsumerMembershipManager with its heartbeat manager.
type asyncState struct {
	stage asyncStage
	// target is the coordinator's last assignment, goal the one that is being reconciled, and
	// current the one that heartbeats report.
	target, goal, current assignor.Set
	// isNew is set until the first assignment, even an empty one, has been reconciled.
	isNew  bool
	step   reconcileStep
	commit commit
	// isAsking is set while a heartbeat is out, and mustBeat if the next one does not wait its
	// turn.
	isAsking, mustBeat bool
	// isFenced says that the member is stale because of the coordinator, and rejoins without a
	// poll.
	isFenced bool
	// offsetsBy ends the wait for committed offsets, or is 0.
	offsetsBy api.Time
}

// Processed returns the offsets that an application sends to a transaction. It knows them from its
// last poll, even if the background thread has given up their partitions since.
func (c *Client) Processed() []api.TxnOffset { return append(c.Consumed(), c.givenUp...) }

func (c *Client) noteGivenUp(partitions assignor.Set) {
	c.givenUp = slices.Concat(c.givenUp, slices.DeleteFunc(c.Consumed(),
		func(o api.TxnOffset) bool { return !partitions.Has(o.Partition) }))
}

// runAsync is an iteration of AsyncKafkaConsumer.poll, and then one of the background thread. A
// poll that has records in stock does not wait for that thread, so an auto commit includes them.
func (t turn) runAsync(isInPoll bool) {
	s := &t.async
	if isInPoll && !t.Rejected {
		t.givenUp = nil
		t.collect()
		t.beginReconciliation()
		t.autoCommitIfDue()
		t.runCallback()
		t.pollDeadline = t.now.Add(t.Config.MaxPollInterval)
		if s.stage == unsubscribed {
			t.joinAsync()
		}
		t.fetchOncePositioned()
	} else if !t.Config.AutoCommit {
		t.beginReconciliation()
	}
	if s.step == committing && t.continueCommit(&s.commit) {
		s.step, t.e.goesOn = revoking, true
		if t.Partitions()&^s.goal == 0 {
			t.runCallback()
		}
	}
	for !t.Config.HasListener && (s.step >= revoking || s.stage == stale) {
		t.runCallback()
	}
	switch {
	case t.Rejected || !t.ensureCoordinator() || !t.beats():
	case t.now >= t.pollDeadline:
		t.leaveAsync(t.lateReason())
	case !s.isAsking && (s.mustBeat || t.now >= t.heartbeatAt):
		s.isAsking, s.mustBeat = true, false
		t.heartbeatAt = t.now.Add(t.Config.HeartbeatInterval())
		t.send(t.coordinator, api.ConsumerGroupHeartbeat, t.consumerHeartbeat())
	}
}

// fetchOncePositioned is the rest of a poll, which throws if the committed offsets take longer than
// default.api.timeout.ms (OffsetsRequestManager.updateFetchPositions).
func (t turn) fetchOncePositioned() {
	s := &t.async
	switch {
	case t.updatePositions():
		s.offsetsBy = 0
		t.sendFetches()
	case s.offsetsBy == 0:
		s.offsetsBy = t.now.Add(APITimeout)
	case t.now >= s.offsetsBy:
		s.offsetsBy = 0
		t.throw(errcode.RequestTimedOut, why.OffsetsTimedOut)
	}
}

func (t turn) joinAsync() {
	t.async = asyncState{stage: joined, isNew: true, mustBeat: true, isAsking: t.async.isAsking}
	t.memberID, t.generation, t.e.goesOn = 1, api.JoinEpoch, true // the client makes its own ID
}

func (c *Client) consumerHeartbeat() *api.GroupRequest {
	q := c.request()
	q.Subscription = c.subscription()
	q.Subscription.Owned = c.async.current
	return q
}

// beginReconciliation is maybeReconcile. With auto commit it begins only in poll, and commits
// first.
func (t turn) beginReconciliation() {
	s := &t.async
	if s.stage != joined || t.Epoch == 0 || s.step != reconciled ||
		s.target == s.current && !s.isNew {
		return
	}
	if s.target != 0 && t.PartitionCount(t.Topic) == 0 {
		t.meta.isWanted = true // for the name of the topic ID
		return
	}
	s.goal, s.step, s.commit = s.target, committing, commit{}
	t.hold(t.Partitions() &^ s.goal)
	if t.Config.AutoCommit {
		s.commit = commit{offsets: t.Consumed(), deadline: t.now.Add(t.Config.MaxPollInterval),
			retriesStale: true}
	}
}

// runCallback lets the listener's next callback return, and the background thread go on from it.
func (t turn) runCallback() {
	switch s := &t.async; {
	case s.stage == stale:
		t.noteGivenUp(t.Partitions())
		t.loseAll()
		s.stage, t.e.goesOn = unsubscribed, true
		if s.isFenced {
			t.joinAsync()
		}
	case s.step == revoking:
		added := s.goal &^ t.Partitions()
		t.noteGivenUp(t.Partitions() &^ s.goal)
		t.revoke(t.Partitions()&^s.goal, why.TargetMoved)
		t.assign(added, why.PartitionReleased)
		t.hold(added)
		s.step = assigning
	case s.step == assigning:
		t.hold(0)
		s.step, s.current, s.isNew, s.mustBeat, t.e.goesOn = reconciled, s.goal, false, true, true
		t.commits.autoAt = t.now.Add(t.Config.CommitInterval)
	}
}

// leaveAsync sends the last heartbeat. A static member keeps its assignment for its session.
func (t turn) leaveAsync(reason why.Why) {
	if t.beats() && t.hasCoordinator() {
		q := t.consumerHeartbeat()
		q.Generation, q.Reason = api.LeaveEpoch, reason
		if q.InstanceID != "" {
			q.Generation = api.StaticLeaveEpoch
		}
		t.send(t.coordinator, api.ConsumerGroupHeartbeat, q)
	}
	t.turnStale(false)
	t.leftFor = reason
}

func (t turn) turnStale(isFenced bool) {
	t.async = asyncState{stage: stale, isFenced: isFenced, isAsking: t.async.isAsking}
	t.Epoch, t.generation, t.e.goesOn = 0, api.NoGeneration, true
}

// onConsumerHeartbeat is AbstractHeartbeatRequestManager.onResponse and onFailure.
func (t turn) onConsumerHeartbeat(q *api.GroupRequest, a *api.GroupResponse) {
	s := &t.async
	if q.Generation < 0 {
		return
	}
	s.isAsking = false
	switch {
	case s.stage != joined || q.Generation != t.generation:
	case a.Code == errcode.None:
		t.Epoch, t.generation, s.target = a.Member.Generation, a.Member.Generation, a.Assigned
		t.Identity, t.heartbeatFailures, t.leftFor = t.request().Member, 0, why.None
	case a.Code == errcode.FencedMemberEpoch, a.Code == errcode.UnknownMemberID:
		t.turnStale(true)
	case a.Code == errcode.UnreleasedInstanceID:
		t.reject(a.Code, why.InstanceUnreleased)
	case a.Code == errcode.FencedInstanceID:
		t.reject(a.Code, why.InstanceFenced)
	default:
		t.heartbeatFailures++
		t.heartbeatAt = t.now.Add(backoff(t.heartbeatFailures))
	}
}
