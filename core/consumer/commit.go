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
	// waiting are the offsets of one that waits for the coordinator to be found.
	waiting []api.TxnOffset
	// sync is the call of commitSync, and beforeJoin a classic member's commit before it rejoins.
	sync, beforeJoin commit
	// closeBy is when close gives up, or 0. hasLeft is set once it has committed and left.
	closeBy api.Time
	hasLeft bool
}

// commit is one that somebody waits for, and retries until its deadline.
type commit struct {
	offsets           []api.TxnOffset
	deadline, retryAt api.Time
	request           api.RequestID
	attempts          int32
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
}

func (t turn) sendWaitingCommit() {
	if c := (commit{offsets: t.commits.waiting}); c.offsets != nil && t.hasCoordinator() {
		t.sendCommit(&c)
		t.commits.auto, t.commits.waiting = c.request, nil
	}
}

// commitBeforeJoin reports whether the commit of onJoinPrepare has ended for good.
func (t turn) commitBeforeJoin() bool {
	c := &t.commits.beforeJoin
	if c.request == 0 && !c.isDone {
		c.offsets = t.Consumed()
		if c.offsets == nil {
			return true
		}
		t.sendCommit(c)
	}
	return c.isDone
}

// continueCommit is the loop of commitOffsetsSync, and reports whether the commit has ended.
func (t turn) continueCommit(c *commit) bool {
	switch {
	case c.isDone || len(c.offsets) == 0:
		return true
	case t.now >= c.deadline:
		c.isDone, c.code, c.reason = true, errcode.RequestTimedOut, why.CommitTimedOut
	case c.request == 0 && t.now >= c.retryAt && t.ensureCoordinator():
		t.sendCommit(c)
	}
	return c.isDone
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

// onCommit is OffsetCommitResponseHandler.
func (t turn) onCommit(id api.RequestID, q *api.GroupRequest, code errcode.Code) {
	switch isUnknown := code == errcode.UnknownMemberID || code == errcode.IllegalGeneration; {
	case !t.Config.Classic:
	case isUnknown && !t.isCurrent(q) && t.classic.stage == preparingRebalance:
		code = errcode.RebalanceInProgress
	case isUnknown:
		t.onFenced(code)
	case code == errcode.RebalanceInProgress:
		t.classic.needsRejoin = true
	}
	reason, isRefused := commitRefusals[code]
	isFinal := isRefused || code == errcode.None
	if id == t.commits.auto {
		t.commits.auto = 0
	}
	for _, c := range []*commit{&t.commits.sync, &t.commits.beforeJoin, &t.async.commit} {
		if c.request != id {
			continue
		}
		c.request, c.code, c.reason, c.attempts = 0, code, reason, c.attempts+1
		c.isDone = isFinal && !(c.retriesStale && code == errcode.StaleMemberEpoch) ||
			c.retriesStale && code == errcode.UnknownTopicOrPartition
		c.retryAt = t.now.Add(backoff(c.attempts))
		if c != &t.commits.beforeJoin {
			return
		}
		if !isFinal {
			t.classic.retryAt = t.pause()
		}
	}
	if !isFinal {
		t.commits.autoAt = t.now.Add(retryBackoff)
	}
}

// CommitSync begins the call of that name, without arguments. It has returned once InCall is false,
// and an event tells if it throws.
func (c *Client) CommitSync(now api.Time) {
	c.commits.sync = commit{offsets: c.Consumed(), deadline: now.Add(APITimeout)}
	for _, o := range c.commits.sync.offsets {
		c.meta.seeEpoch(o.Partition, o.CommittedLeaderEpoch)
	}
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
	*c, t.e.goesOn = commit{code: c.code}, true
}

// Close begins the call of that name: it commits if that is automatic, and leaves the group.
func (c *Client) Close(now api.Time) {
	c.commits.closeBy = now.Add(requestTimeout)
	if c.Config.AutoCommit {
		c.commits.sync = commit{offsets: c.Consumed(), deadline: c.commits.closeBy}
	}
}

func (t turn) continueClose() {
	c := &t.commits
	switch {
	case c.closeBy == 0 || c.sync.isActive():
	case !c.hasLeft:
		c.hasLeft = true
		t.revoke(t.Partitions(), cmp.Or(t.leftFor, why.ConsumerClosed))
		if t.Config.Classic {
			t.leaveClassic(why.ConsumerClosed)
		} else {
			t.leaveAsync(why.ConsumerClosed)
		}
	case t.now >= c.closeBy || !t.hasCoordinator() ||
		!t.awaits(t.coordinator, func(api.Request) bool { return true }):
		c.closeBy, t.Closed, t.e.goesOn = 0, true, true
	}
}
