package consumer

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
)

// commits are the client's commits that have not ended.
type commits struct {
	autoAt api.Time
	// auto is the periodic commit that was sent last, while it is out.
	auto api.RequestID
	// abandoned is the request of a commitSync that has timed out.
	abandoned api.RequestID
	// hasAutoFailed and isFenced are results of automatic commits, for their callback.
	hasAutoFailed, isFenced bool
	// waiting are the offsets of one that waits for the coordinator to be found.
	waiting []api.TxnOffset
	// sync is the call of commitSync, and beforeJoin a classic member's commit before it rejoins.
	sync, beforeJoin commit
	// closeBy is when close gives up, or 0. hasLeft is set once it has committed and left, and it
	// then waits for the responses of the lastCoordinator.
	closeBy         api.Time
	hasLeft         bool
	lastCoordinator int32
}

// commit is one that somebody waits for, and retries until its deadline.
type commit struct {
	offsets           []api.TxnOffset
	deadline, retryAt api.Time
	request           api.RequestID
	attempts, lookups int32
	search            searchStep
	retriesStale      bool
	// isDone is set with its result.
	isDone bool
	code   errcode.Code
	reason why.Why
}

func (c *commit) isActive() bool { return c.deadline != 0 }

// InCall reports whether the application waits in commitSync or close.
func (c *Client) InCall() bool { return c.commits.sync.isActive() || c.commits.closeBy != 0 }

// Consumed returns the valid positions (SubscriptionState.allConsumed).
func (c *Client) Consumed() (offsets []api.TxnOffset) {
	for i := range c.Owned {
		if p := &c.Owned[i]; p.IsValid() {
			offsets = append(offsets, api.TxnOffset{TP: c.TP(p.Partition),
				CommittedOffset: p.Offset, CommittedLeaderEpoch: p.Epoch})
		}
	}
	return offsets
}

// sendCommit is sendOffsetCommitRequest. A classic member without a stable generation sends none,
// and the commit has its result at once.
func (t turn) sendCommit(c *commit) {
	switch {
	case !t.Config.Classic || t.classic.stage == stable:
		q := t.request()
		q.Offsets = c.offsets
		c.request = t.send(t.coordinator, api.OffsetCommit, q)
	case t.classic.isRebalancing():
		c.isDone, c.code, c.reason = true, errcode.RebalanceInProgress, why.AssignmentAwaited
	default:
		c.isDone, c.code, c.reason = true, errcode.UnknownMemberID, why.MemberFenced
		if t.leftFor != why.None {
			c.reason = why.PollIntervalExceeded
		}
	}
}

// autoCommitIfDue is maybeAutoCommitOffsetsAsync. Under KIP-848 only one is out at a time.
func (t turn) autoCommitIfDue() {
	c := &t.commits
	if !t.Config.AutoCommit || t.now < c.autoAt || !t.Config.Classic && c.auto != 0 {
		return
	}
	c.autoAt, c.waiting = t.now.Add(max(t.Config.CommitInterval, api.Millisecond)), t.Consumed()
	t.sendWaitingCommit()
	if t.Config.Classic {
		t.poll()
	}
}

// runCommitCallback is invokeCompletedOffsetCommitCallbacks: an automatic commit that has failed
// brings the next one forward.
func (t turn) runCommitCallback() {
	if c := &t.commits; c.hasAutoFailed {
		c.autoAt, c.hasAutoFailed = t.now.Add(retryBackoff), false
	}
}

func (t turn) sendWaitingCommit() {
	if c := (commit{offsets: t.commits.waiting}); c.offsets != nil && t.hasCoordinator() {
		t.sendCommit(&c)
		t.commits.auto, t.commits.waiting = c.request, nil
	}
}

// commitBeforeJoin reports whether the commit of onJoinPrepare has ended for good. The poll after
// a failure tries again.
func (t turn) commitBeforeJoin() bool {
	c := &t.commits.beforeJoin
	if c.offsets == nil {
		c.offsets = t.Consumed()
		c.isDone = c.offsets == nil
		if !c.isDone {
			t.sendCommit(c)
		}
	}
	t.poll()
	if c.request == 0 && !c.isDone {
		*c, t.e.goesOn = commit{}, true
	}
	return c.isDone
}

// continueCommit is the loop of commitOffsetsSync, and reports whether the commit has ended.
func (t turn) continueCommit(c *commit) bool {
	if t.Config.Classic && (c.request != 0 || c.search == refreshing) {
		t.poll()
	}
	if t.now >= c.deadline && c.search != notSearching && t.endSearch(c) {
		t.sendCommit(c)
		t.poll()
	}
	switch {
	case c.isDone || len(c.offsets) == 0:
		return true
	case t.now >= c.deadline:
		c.isDone, c.code, c.reason = true, errcode.RequestTimedOut, why.CommitTimedOut
	case c.request != 0 || t.now < c.retryAt:
	case !t.Config.Classic && t.ensureCoordinator():
		t.sendCommit(c)
	case t.Config.Classic && t.awaitCoordinator(c):
		t.sendCommit(c)
		t.poll()
	}
	return c.isDone && t.classic.elected == nil
}

// commitRefusals are the errors for which a commit is not tried again.
var commitRefusals = map[errcode.Code]why.Why{
	errcode.UnknownMemberID:          why.MemberFenced,
	errcode.IllegalGeneration:        why.GenerationStale,
	errcode.StaleMemberEpoch:         why.GenerationStale,
	errcode.RebalanceInProgress:      why.AssignmentAwaited,
	errcode.FencedInstanceID:         why.InstanceFenced,
	errcode.TopicAuthorizationFailed: why.NotAuthorized,
}

// refuseClassic is what OffsetCommitResponseHandler does with an error. It returns the one that
// the commit fails with.
func (t turn) refuseClassic(q *api.GroupRequest, code errcode.Code) errcode.Code {
	isUnknown := code == errcode.UnknownMemberID || code == errcode.IllegalGeneration
	isOld := (isUnknown || code == errcode.FencedInstanceID) && !t.isCurrent(q)
	switch {
	case isOld && t.classic.stage == preparingRebalance:
		return errcode.RebalanceInProgress
	case isUnknown:
		t.onFenced(code)
	case isOld:
		return errcode.IllegalGeneration
	case code == errcode.RebalanceInProgress:
		t.classic.needsRejoin = true
	}
	return code
}

// onCommit takes the response to OffsetCommit.
func (t turn) onCommit(id api.RequestID, q *api.GroupRequest, code errcode.Code) {
	if t.Config.Classic {
		code = t.refuseClassic(q, code)
	}
	all := &t.commits
	reason, isRefused := commitRefusals[code]
	isFinal := isRefused || code == errcode.None
	if id == all.auto {
		all.auto = 0
	}
	if id != all.sync.request && id != all.abandoned && id != t.async.commit.request {
		all.hasAutoFailed = all.hasAutoFailed || !isFinal
		all.isFenced = all.isFenced || t.Config.Classic && code == errcode.FencedInstanceID
		t.classic.isFenced = t.classic.isFenced || all.isFenced
	}
	if id == all.beforeJoin.request && !isFinal {
		t.classic.retryAt = t.pause()
	}
	isCall := id == all.sync.request
	for _, c := range []*commit{&all.sync, &all.beforeJoin, &t.async.commit} {
		if c.request == id {
			c.request, c.code, c.reason, c.attempts = 0, code, reason, c.attempts+1
			c.isDone = isFinal && !(c.retriesStale && code == errcode.StaleMemberEpoch) ||
				c.retriesStale && code == errcode.UnknownTopicOrPartition
			c.retryAt = t.now.Add(backoff(c.attempts))
		}
	}
	switch {
	case !t.Config.Classic:
		t.runCommitCallback()
	case isCall:
		t.checkEarlierCommits()
	}
}

// checkEarlierCommits runs the callback inside commitSync, which throws if a commit was fenced.
func (t turn) checkEarlierCommits() {
	t.runCommitCallback()
	if t.commits.isFenced {
		c := &t.commits.sync
		c.isDone, c.code, c.reason = true, errcode.FencedInstanceID, why.InstanceFenced
	}
}

// CommitSync begins the call of that name, without arguments. It has returned once InCall is false,
// and an event tells if it throws.
func (c *Client) CommitSync(now api.Time) {
	c.beginCommit(now, APITimeout)
	for _, o := range c.commits.sync.offsets {
		c.meta.seeEpoch(o.Partition, o.CommittedLeaderEpoch)
	}
}

func (c *Client) beginCommit(now api.Time, timeout api.Span) {
	c.commits.sync = commit{offsets: c.Consumed(), deadline: now.Add(timeout)}
	turn{Client: c, now: now}.checkEarlierCommits()
}

// HasCommitted reports whether the last commitSync has returned normally.
func (c *Client) HasCommitted() bool { return c.commits.sync.code == errcode.None }

func (t turn) continueCall() {
	c := &t.commits.sync
	if !c.isActive() || !t.continueCommit(c) {
		return
	}
	e := t.event(event.Refused, c.reason)
	e.Topic, e.From, e.To, e.Code = t.Topic, -1, -1, c.code
	switch {
	case t.commits.closeBy != 0: // close only logs the failure
	case c.code != errcode.None:
		t.tell(e)
	case len(c.offsets) == 0 && t.leftFor != why.None:
		e.Kind, e.Why = event.NothingCommitted, why.CommitWithoutPositions
		t.tell(e)
	}
	t.commits.abandoned = cmp.Or(c.request, t.commits.abandoned)
	t.runCommitCallback()
	*c, t.e.goesOn = commit{code: c.code}, true
}

// Close begins the call of that name: it commits if that is automatic, and leaves the group.
func (c *Client) Close(now api.Time) {
	c.commits.closeBy = now.Add(requestTimeout)
	if c.Config.AutoCommit {
		c.beginCommit(now, requestTimeout)
	}
}

func (t turn) continueClose() {
	c := &t.commits
	switch {
	case c.closeBy == 0 || c.sync.isActive():
		return
	case c.hasLeft:
		t.poll()
	default:
		t.revoke(t.Partitions(), cmp.Or(t.leftFor, why.ConsumerClosed))
		if t.Config.Classic {
			t.leaveClassic(why.ConsumerClosed)
		} else {
			t.leaveAsync(why.ConsumerClosed)
		}
		c.hasLeft, c.lastCoordinator = true, api.NoNode
		if t.hasCoordinator() {
			c.lastCoordinator = t.coordinator
		}
	}
	if t.now >= c.closeBy || c.lastCoordinator == api.NoNode ||
		!t.awaits(c.lastCoordinator, func(api.Request) bool { return true }) {
		c.closeBy, t.Closed, t.e.goesOn = 0, true, true
	}
}
