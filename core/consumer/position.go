package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/connection"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/why"
)

// Position is where a member reads a partition (SubscriptionState.TopicPartitionState).
type Position struct {
	Partition int32
	// Offset is the next offset to fetch and Epoch the leader epoch before it; -1 if unknown.
	Offset int64
	Epoch  int32
	// Failed is set when the offset is invalid and there is no reset policy.
	Failed bool
	// Seek is Earliest or Latest while a reset waits for the leader.
	Seek string
	// A Paused partition is not fetched. The pause ends when the partition is revoked.
	Paused bool

	resetFor why.Why
	// leader is the one for which the position was last checked.
	leader leader
	// isValidating is set until that leader has confirmed it, and isResumed if it is the group's.
	isValidating, isResumed bool
	// isHeld is set while the partition is being revoked, or its listener has not been called.
	isHeld  bool
	retryAt api.Time
}

// MoveTo sets a new offset, or -1 and the end of the log to seek to.
func (p *Position) MoveTo(offset int64, seek string) {
	*p = Position{Partition: p.Partition, Offset: offset, Epoch: log.UndefinedEpoch, Seek: seek,
		Paused: p.Paused, resetFor: why.ApplicationSeeked, leader: p.leader, isHeld: p.isHeld}
}

// IsValid reports whether the offset may be fetched from, and committed.
func (p *Position) IsValid() bool { return p.Offset >= 0 && p.Seek == "" && !p.isValidating }

func (p *Position) isFetchable() bool { return p.IsValid() && !p.Paused && !p.isHeld && !p.Failed }

// NeedsCommitted reports whether the position waits for the group's committed offset.
func (p *Position) NeedsCommitted() bool { return p.Offset < 0 && p.Seek == "" && !p.Failed }

func (c *Client) position(partition int32) *Position {
	for i := range c.Owned {
		if c.Owned[i].Partition == partition {
			return &c.Owned[i]
		}
	}
	return nil
}

// Throws reports whether poll throws, and so returns no records of any partition.
func (c *Client) Throws() bool {
	return slices.ContainsFunc(c.Owned, func(p Position) bool { return p.Failed })
}

// followLeader lets a new leader confirm a position that has an epoch (maybeValidatePosition). The
// position stays with its old leader while the metadata names none.
func (c *Client) followLeader(p *Position) {
	now := c.leaderOf(p.Partition)
	if p.Offset >= 0 && p.Seek == "" && now.node != api.NoNode && now != p.leader {
		p.leader, p.retryAt, p.isValidating = now, 0, p.Epoch >= 0
	}
}

// followLeaders is validatePositionsOnMetadataChange.
func (c *Client) followLeaders() {
	for i := range c.Owned {
		c.followLeader(&c.Owned[i])
	}
}

// updatePositions is updateFetchPositions. It reports whether all committed offsets have come.
func (t turn) updatePositions() bool {
	if t.truncated != nil {
		t.throwTruncations()
		return false
	}
	t.followLeaders()
	t.sendByLeader(api.OffsetForLeaderEpoch, t.beginValidation)
	if !t.fetchCommitted() {
		return false
	}
	t.sendByLeader(api.ListOffsets, t.beginReset)
	return true
}

// beginValidation is validatePositionsAsync, which needs a connection for the leader's versions.
func (t turn) beginValidation(p *Position) bool {
	if !p.isValidating || p.Failed || t.now < p.retryAt || p.leader.node == api.NoNode {
		return false
	}
	if t.node(p.leader.node).Link != connection.Connected {
		t.connect(p.leader.node)
		return false
	}
	p.retryAt = t.now.Add(requestTimeout)
	return true
}

// beginReset is resetPositionsAsync.
func (t turn) beginReset(p *Position) bool {
	if p.Seek == "" || t.now < p.retryAt {
		return false
	}
	p.leader = t.leaderOf(p.Partition)
	switch {
	case p.leader.node == api.NoNode:
		t.meta.isWanted, t.meta.repeats = true, 0
	case !t.isUnavailable(p.leader.node):
		p.retryAt = t.now.Add(requestTimeout)
		return true
	}
	return false
}

// offsetFetch is a request for committed offsets (PendingCommittedOffsetRequest). A classic member
// takes its response only inside poll, and only in the same generation.
type offsetFetch struct {
	request    api.RequestID
	partitions assignor.Set
	generation int32
	response   *api.GroupResponse
}

// fetchCommitted is initWithCommittedOffsetsIfNeeded. It reports whether poll goes on.
func (t turn) fetchCommitted() bool {
	var offsets []api.TxnOffset
	var partitions assignor.Set
	for i := range t.Owned {
		if p := &t.Owned[i]; p.NeedsCommitted() && !p.isHeld {
			offsets = append(offsets, api.TxnOffset{TP: t.TP(p.Partition)})
			partitions |= 1 << p.Partition
		}
	}
	if partitions == 0 {
		return true
	}
	f := &t.offsetFetch
	if f.partitions != partitions || t.Config.Classic && f.generation != t.generation {
		*f = offsetFetch{partitions: partitions, generation: t.generation}
	}
	if t.now < t.offsetFetchAt || !t.ensureCoordinator() {
		return false
	}
	if f.request == 0 {
		q := t.request()
		q.Offsets = offsets
		f.request = t.send(t.coordinator, api.OffsetFetch, q)
	}
	if t.Config.Classic {
		t.poll()
	}
	return f.response != nil && t.takeCommitted()
}

// onCommitted is OffsetFetchResponseHandler.
func (t turn) onCommitted(id api.RequestID, a *api.GroupResponse) {
	if id != t.offsetFetch.request {
		return
	}
	t.offsetFetch.response = a
	if !t.Config.Classic {
		t.takeCommitted()
	}
}

// takeCommitted is refreshCommittedOffsets and resetInitializingPositions. It reports whether both
// have succeeded.
func (t turn) takeCommitted() bool {
	a := t.offsetFetch.response
	t.offsetFetch, t.e.goesOn = offsetFetch{}, true
	if a.Code != errcode.None {
		t.offsetFetchAt = t.pause()
		return false
	}
	for _, o := range a.Offsets {
		switch p := t.position(o.Partition); {
		case p == nil || !p.NeedsCommitted():
		case o.CommittedOffset < 0:
			t.reset(p, why.NoCommittedOffset)
		default:
			t.meta.seeEpoch(o.Partition, o.CommittedLeaderEpoch)
			p.Offset, p.Epoch = o.CommittedOffset, o.CommittedLeaderEpoch
			p.leader, p.retryAt, p.isResumed = t.leaderOf(o.Partition), 0, true
			p.isValidating = p.Epoch >= 0 && p.leader.epoch >= 0
			t.confirm(p)
		}
	}
	return !t.Throws()
}

// confirm tells of a committed offset that has become a valid position.
func (t turn) confirm(p *Position) {
	if p.isResumed && !p.isValidating {
		p.isResumed, t.e.Resumed = false, append(t.e.Resumed, p.Partition)
	}
}

// reset applies auto.offset.reset to a position. Without a policy, poll throws from now on.
func (t turn) reset(p *Position, reason why.Why) {
	if t.Config.Reset != NoReset {
		p.Seek, p.resetFor = t.Config.Reset, reason
		p.isValidating, p.isResumed, p.retryAt = false, false, 0
		return
	}
	e := t.PartitionEvent(event.PollFailed, p, reason)
	e.Peer, e.To, p.Failed = api.NodeID(max(t.Leader(p.Partition), 0)), -1, true
	t.tell(e)
}

// throwTruncations is PositionsValidator.maybeThrowError. It throws also for a position that the
// member has left since.
func (t turn) throwTruncations() {
	for _, old := range t.truncated {
		p := t.position(old.Partition)
		if p == nil || !p.isValidating || p.Offset != old.Offset {
			p = &old
		}
		t.reset(p, why.PositionTruncated)
	}
	t.truncated = nil
}

// sendByLeader sends one request to each leader of the positions that a test takes.
func (t turn) sendByLeader(kind api.RequestKind, takes func(*Position) bool) {
	var nodes []int32
	var requests []*api.FetchRequest
	for i := range t.Owned {
		p := &t.Owned[i]
		if !takes(p) {
			continue
		}
		at := slices.Index(nodes, p.leader.node)
		if at < 0 {
			at, nodes = len(nodes), append(nodes, p.leader.node)
			requests = append(requests, &api.FetchRequest{Replica: t.ID, MaxWaitMS: fetchMaxWaitMS,
				ReadCommitted: t.Config.ReadCommitted})
		}
		requests[at].Parts = append(requests[at].Parts, t.ask(kind, p))
	}
	for i, q := range requests {
		t.send(nodes[i], kind, q)
	}
}

// ask is what a request of a kind says about a position.
func (c *Client) ask(kind api.RequestKind, p *Position) api.FetchPart {
	part := api.FetchPart{TP: c.TP(p.Partition), LeaderEpoch: p.leader.epoch, Offset: p.Offset,
		LastEpoch: log.UndefinedEpoch, MaxBytes: FetchBytes}
	switch {
	case kind == api.OffsetForLeaderEpoch:
		part.LastEpoch = p.Epoch
	case p.Seek == Earliest:
		part.Offset = api.EarliestTimestamp
	case p.Seek == Latest:
		part.Offset = api.LatestTimestamp
	}
	return part
}

// onOffsets takes the response to ListOffsets or OffsetForLeaderEpoch, or nil if none has come.
func (t turn) onOffsets(r *api.Request, q *api.FetchRequest, a *api.FetchResponse) {
	for i, asked := range q.Parts {
		p := t.position(asked.Partition)
		switch {
		case asked.Topic != t.Topic:
		case a == nil || a.Parts[i].Code != errcode.None:
			if p != nil && !p.IsValid() {
				p.retryAt = t.now.Add(retryBackoff)
			}
			t.onLeaderError(a, i)
		case r.Kind == api.ListOffsets:
			if p != nil && p.Seek != "" && t.ask(r.Kind, p).Offset == asked.Offset {
				t.move(p, r.Node, a.Parts[i].EndOffset, p.resetFor)
				p.leader = t.leaderOf(p.Partition)
			}
			t.meta.seeEpoch(asked.Partition, a.Parts[i].Epoch)
		case p != nil && p.isValidating && t.ask(r.Kind, p) == asked:
			t.validate(p, r.Node, &a.Parts[i])
		}
	}
}

// validate is maybeCompleteValidation: the leader says where the position's epoch ended (KIP-320).
func (t turn) validate(p *Position, node int32, end *api.FetchedPart) {
	switch isTruncated := end.EndOffset < p.Offset; {
	case isTruncated && t.Config.Reset == NoReset:
		t.truncated = append(slices.Clip(t.truncated), *p)
	case end.EndOffset == log.UndefinedOffset:
		t.reset(p, why.PositionOutOfRange)
	case isTruncated:
		t.move(p, node, end.EndOffset, why.PositionTruncated)
		p.Epoch = end.Epoch
	default:
		p.isValidating, p.retryAt = false, 0
		t.confirm(p)
	}
}

func (t turn) move(p *Position, node int32, to int64, reason why.Why) {
	e := t.PartitionEvent(event.PositionReset, p, reason)
	e.Peer, e.To = api.NodeID(node), to
	t.tell(e)
	p.MoveTo(to, "")
}

// onLeaderError takes the error of a partition in a leader's response, which is nil if none has
// come.
func (t turn) onLeaderError(a *api.FetchResponse, i int) {
	if a == nil || a.Parts[i].Code != errcode.TopicAuthorizationFailed {
		t.meta.isWanted = true
		return
	}
	t.deny()
}

// deny tells once that poll throws, because the client may not read its topic.
func (t turn) deny() {
	if !t.Denied {
		t.throw(errcode.TopicAuthorizationFailed, why.NotAuthorized)
	}
	t.Denied = true
}
