package consumer

import (
	"slices"

	"highwater/core/api"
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

// followLeaders lets a new leader confirm each position that has an epoch (maybeValidatePosition).
func (c *Client) followLeaders() {
	for i := range c.Owned {
		p := &c.Owned[i]
		if now := c.leaderOf(p.Partition); now.node != api.NoNode && now != p.leader {
			p.leader, p.retryAt = now, 0
			p.isValidating = p.Offset >= 0 && p.Seek == "" && p.Epoch >= 0
		}
	}
}

// updatePositions is updateFetchPositions. It reports whether all committed offsets have come.
func (t turn) updatePositions() bool {
	t.followLeaders()
	t.askLeaders(api.OffsetForLeaderEpoch, func(p *Position) bool { return p.isValidating })
	q := t.request()
	for i := range t.Owned {
		if p := &t.Owned[i]; p.NeedsCommitted() && !p.isHeld {
			q.Offsets = append(q.Offsets, api.TxnOffset{TP: t.TP(p.Partition)})
		}
	}
	if q.Offsets == nil {
		t.askLeaders(api.ListOffsets, func(p *Position) bool { return p.Seek != "" })
		return true
	}
	if t.offsetFetch == 0 && t.now >= t.offsetFetchAt && t.ensureCoordinator() {
		t.offsetFetch = t.send(t.coordinator, api.OffsetFetch, q)
	}
	return false
}

// onCommitted is OffsetFetchResponseHandler and refreshCommittedOffsets.
func (t turn) onCommitted(id api.RequestID, a *api.GroupResponse) {
	if id != t.offsetFetch {
		return
	}
	t.offsetFetch = 0
	if a.Code != errcode.None {
		t.offsetFetchAt = t.pause()
	}
	for _, o := range a.Offsets {
		switch p := t.position(o.Partition); {
		case p == nil || !p.NeedsCommitted():
		case o.CommittedOffset < 0:
			t.reset(p, why.NoCommittedOffset)
		default:
			t.meta.seeEpoch(o.Partition, o.CommittedLeaderEpoch)
			p.Offset, p.Epoch = o.CommittedOffset, o.CommittedLeaderEpoch
			p.leader, p.isValidating, p.isResumed = t.leaderOf(o.Partition), p.Epoch >= 0, true
			t.confirm(p)
		}
	}
}

// confirm tells of a committed offset that has become a valid position.
func (t turn) confirm(p *Position) {
	if p.isResumed && !p.isValidating {
		p.isResumed, t.e.Resumed = false, append(t.e.Resumed, p.Partition)
	}
}

// reset applies auto.offset.reset to a position. Without a policy, poll throws from now on.
func (t turn) reset(p *Position, reason why.Why) {
	p.isValidating, p.isResumed, p.retryAt = false, false, 0
	if t.Config.Reset != NoReset {
		p.Seek, p.resetFor = t.Config.Reset, reason
		return
	}
	e := t.PartitionEvent(event.PollFailed, p, reason)
	e.Peer, e.To, p.Failed = api.NodeID(max(t.Leader(p.Partition), 0)), -1, true
	t.tell(e)
}

// askLeaders sends each leader one request for the positions that need it (OffsetFetcher).
func (t turn) askLeaders(kind api.RequestKind, needs func(*Position) bool) {
	t.sendByLeader(kind, func(p *Position) bool {
		if !needs(p) || t.now < p.retryAt {
			return false
		}
		switch id := t.Leader(p.Partition); {
		case id == api.NoNode:
			t.meta.isWanted = true
		case !t.isUnavailable(id):
			p.retryAt = t.now.Add(requestTimeout)
			return true
		}
		return false
	})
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
		switch isValidation := r.Kind == api.OffsetForLeaderEpoch; {
		case p == nil || t.ask(r.Kind, p) != asked || p.isValidating != isValidation:
		case a == nil || a.Parts[i].Code != errcode.None:
			p.retryAt = t.now.Add(retryBackoff)
			t.onLeaderError(a, i)
		case isValidation:
			t.validate(p, r.Node, &a.Parts[i])
		default:
			t.meta.seeEpoch(p.Partition, a.Parts[i].Epoch)
			t.move(p, r.Node, a.Parts[i].EndOffset, p.resetFor)
		}
	}
}

// validate is maybeCompleteValidation: the leader says where the position's epoch ended (KIP-320).
func (t turn) validate(p *Position, node int32, end *api.FetchedPart) {
	switch isTruncated := end.EndOffset < p.Offset; {
	case end.EndOffset == log.UndefinedOffset:
		t.reset(p, why.PositionOutOfRange)
	case isTruncated && t.Config.Reset == NoReset:
		t.reset(p, why.PositionTruncated)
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
