package consumer

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/text/sorting"
)

// membership is what both protocols keep of the coordinator and of the member's place in its group.
type membership struct {
	// coordinator is a node ID from api.Coordinator, or api.NoNode.
	coordinator  int32
	lookup       lookup
	findAt       api.Time
	findFailures int32

	// memberID is the Number of its api.MemberID, and generation may be its member epoch.
	memberID   int64
	generation int32

	heartbeatAt       api.Time
	heartbeatFailures int32
	pollDeadline      api.Time
	// isProcessing says that a batch keeps the application from poll, and not a hang.
	isProcessing bool
	// leftFor is why it has left its group, until it is back.
	leftFor why.Why
	// givenUp are the positions that a background thread has given up since the last poll.
	givenUp []api.TxnOffset
	// firstBroker stands for the random place at which leastLoadedNode begins to look.
	firstBroker int
}

// beats reports whether a thread of the client sends heartbeats.
func (c *Client) beats() bool {
	if c.Config.Classic {
		return c.classic.beats()
	}
	return c.async.stage == joined && !c.Rejected
}

// request is the part of a request that names the member.
func (c *Client) request() *api.GroupRequest {
	return &api.GroupRequest{Member: api.Member{Group: c.Group, InstanceID: c.Config.InstanceID,
		Generation: c.generation, MemberID: c.MemberID()}}
}

// MemberID is the ID that the client believes it has.
func (c *Client) MemberID() api.MemberID {
	return api.MemberID{Client: c.ID, Incarnation: c.Incarnation, Number: c.memberID}
}

func (c *Client) subscription() api.Subscription {
	return api.Subscription{Name: c.Name, Topic: c.Topic, Owned: c.Partitions(),
		OwnedIn: c.generation, Strategy: c.Config.Strategy,
		SessionTimeout: c.Config.SessionTimeout(), RebalanceTimeout: c.Config.MaxPollInterval}
}

// onGroupResponse is CoordinatorResponseHandler, with what all its kinds have in common.
func (t turn) onGroupResponse(r *api.Request, q *api.GroupRequest, response *api.Response) {
	a, hasCome := response.Body.(*api.GroupResponse)
	if !hasCome {
		a = &api.GroupResponse{Code: response.Code}
	}
	isMoved := a.Code == errcode.NotCoordinator || a.Code == errcode.CoordinatorNotAvailable
	switch {
	case a.Code == errcode.NetworkException:
		t.coordinator = api.NoNode
	case isMoved && r.Kind != api.LeaveGroup,
		hasCome && a.Code == errcode.RequestTimedOut && r.Kind == api.OffsetCommit:
		t.forgetCoordinator()
	}
	switch r.Kind {
	case api.JoinGroup:
		t.onJoin(r.ID, q, a)
	case api.SyncGroup:
		t.onSync(r.ID, q, a)
	case api.Heartbeat:
		t.onHeartbeat(q, a.Code)
	case api.ConsumerGroupHeartbeat:
		t.onConsumerHeartbeat(q, a)
	case api.OffsetCommit:
		t.onCommit(r.ID, q, a.Code)
	case api.OffsetFetch:
		t.onCommitted(r.ID, a)
	}
}

// lateReason says why the application has exceeded max.poll.interval.ms.
func (c *Client) lateReason() why.Why {
	if c.isProcessing {
		return why.BatchTooSlow
	}
	return why.PollIntervalExceeded
}

// reject ends a process whose instance ID another one holds. The application stops polling.
func (t turn) reject(code errcode.Code, reason why.Why) {
	if !t.Rejected {
		t.throw(code, reason)
		t.revoke(t.Partitions(), reason)
		t.resetGeneration(true)
		t.Rejected = true
	}
}

// Partitions returns the partitions that the client believes it owns.
func (c *Client) Partitions() (owned assignor.Set) {
	for i := range c.Owned {
		owned |= 1 << c.Owned[i].Partition
	}
	return owned
}

func (t turn) assign(partitions assignor.Set, reason why.Why) {
	for n := int32(0); partitions>>n != 0; n++ {
		if partitions.Has(n) && !t.Partitions().Has(n) {
			p := Position{Partition: n, Offset: -1, Epoch: log.UndefinedEpoch, leader: noLeader}
			t.Owned = append(t.Owned, p)
			t.tell(t.PartitionEvent(event.PartitionAssigned, &p, reason))
		}
	}
	sorting.Stable(t.Owned, func(a, b Position) int { return int(a.Partition - b.Partition) })
	t.e.HasAssignment, t.e.goesOn = true, true
}

func (t turn) revoke(partitions assignor.Set, reason why.Why) {
	for i := range t.Owned {
		if p := &t.Owned[i]; partitions.Has(p.Partition) {
			t.tell(t.PartitionEvent(event.PartitionRevoked, p, reason))
		}
	}
	t.Owned = slices.DeleteFunc(t.Owned,
		func(p Position) bool { return partitions.Has(p.Partition) })
}

// loseAll gives up the partitions of a member that is no longer in its group (onPartitionsLost).
func (t turn) loseAll() {
	t.revoke(t.Partitions(), cmp.Or(t.leftFor, why.MemberFenced))
}

// hold keeps poll from returning records of some partitions (markPendingRevocation).
func (c *Client) hold(partitions assignor.Set) {
	for i := range c.Owned {
		c.Owned[i].isHeld = partitions.Has(c.Owned[i].Partition)
	}
}
