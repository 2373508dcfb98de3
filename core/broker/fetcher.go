package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/replica"
	"highwater/core/why"
)

// Fetcher is what copies from one leader (ReplicaFetcherThread): one request at a time, for all the
// partitions that follow that leader.
type Fetcher struct {
	Leader api.NodeID
	Call   Call
	// Asked is the fetch that is out.
	Asked *api.FetchRequest
	// Lost are partitions whose fetch was out of range: the leader is asked for its ends, one
	// partition after the other. AsksStart says that the first of them is asked for the beginning.
	Lost      []api.TP
	AsksStart bool
}

// fail gives up the request that is out.
func (f *Fetcher) fail(retry api.Time) {
	f.Call, f.AsksStart = Call{RetryAt: retry}, false
}

func (b *Broker) fetcher(leader api.NodeID) *Fetcher {
	for i := range b.Fetchers {
		if b.Fetchers[i].Leader == leader {
			return &b.Fetchers[i]
		}
	}
	return nil
}

// Fetch lets every fetcher ask for what it lacks.
func (b *Broker) Fetch(now api.Time, e *effect.Effects) {
	if !b.Up {
		return
	}
	for _, r := range b.Replicas {
		if from := r.source(); from != 0 && b.fetcher(from) == nil {
			b.Fetchers = append(b.Fetchers, Fetcher{Leader: from})
		}
	}
	for i := range b.Fetchers {
		f := &b.Fetchers[i]
		if b.HasOutgrownFetch(now, f.Leader) {
			e.Wider = append(e.Wider, f.Leader)
		}
		b.fetchFrom(now, f, false, e)
	}
}

// HasOutgrownFetch reports whether its steady fetch from a leader lacks a partition by now.
func (b *Broker) HasOutgrownFetch(now api.Time, leader api.NodeID) bool {
	f := b.fetcher(leader)
	return f != nil && f.Call.Out() && f.Asked != nil && f.Asked.Steady && b.wantsMore(now, f)
}

// wantsMore tells that there are partitions to fetch that the fetch which is out does not ask for.
func (b *Broker) wantsMore(now api.Time, f *Fetcher) bool {
	return slices.ContainsFunc(b.Replicas, func(r *Replica) bool {
		asked := func(p api.FetchPart) bool { return p.TP == r.TP() }
		return r.follows(f.Leader) && !r.Away && now >= r.DelayedTo &&
			!slices.ContainsFunc(f.Asked.Parts, asked)
	})
}

// fetchFrom sends the next request to a leader, if none is out: first for the ends of logs that
// were out of range, else for records. Steady says that the last answer had nothing new.
func (b *Broker) fetchFrom(now api.Time, f *Fetcher, steady bool, e *effect.Effects) {
	if f.Call.Out() || now < f.Call.RetryAt {
		return
	}
	request := api.Request{SentAt: now, Node: f.Leader.Local()}
	if len(f.Lost) > 0 {
		r := b.Replica(f.Lost[0].Topic, f.Lost[0].Partition)
		request.Kind = api.ListOffsets
		request.Body = &api.ListOffsetsRequest{TP: f.Lost[0], LeaderEpoch: r.LeaderEpoch,
			Earliest: f.AsksStart, Local: r.Moved}
	} else if kind, q := b.ask(now, f.Leader); len(q.Parts) > 0 {
		steady = steady && kind == api.Fetch
		q.Steady = steady
		request.Kind, request.Body = kind, q
		f.Asked = q
	} else {
		return
	}
	request.ID = b.request()
	f.Call = Call{ID: request.ID, Deadline: api.Never}
	if !steady {
		f.Call.Deadline = b.after(now, b.Config.SocketTimeoutMS)
	}
	e.Send(f.Leader, api.FetchChannel, request)
}

// ask is the fetch of all partitions that follow a leader and may be fetched; first come those that
// have to ask an old leader where epochs ended.
func (b *Broker) ask(now api.Time, leader api.NodeID) (api.RequestKind, *api.FetchRequest) {
	kind := api.Fetch
	q := &api.FetchRequest{Replica: b.ID, Epoch: b.Life.Epoch, MaxWaitMS: b.Config.FetchWaitMS}
	if b.outsider(leader) {
		q.MaxWaitMS = mirrorWaitMS
	}
	for _, r := range b.Replicas {
		if !r.follows(leader) || r.Away || now < r.DelayedTo ||
			kind == api.OffsetForLeaderEpoch && !r.Truncating {
			continue
		}
		ask := replica.Ask(r.Log, r.TP(), r.sourceEpoch())
		ask.MaxBytes = b.Config.FetchMaxBytes
		if b.outsider(leader) {
			ask.MaxBytes = b.mirrorFetchBytes()
		}
		r.sayClean(&ask)
		if r.Truncating && kind == api.Fetch {
			kind, q.Parts = api.OffsetForLeaderEpoch, nil
		} else if !r.Truncating && b.oldFetch(r) {
			ask.LastEpoch = log.UndefinedEpoch
		}
		q.Parts = append(q.Parts, ask)
	}
	return kind, q
}

func (r *Replica) follows(leader api.NodeID) bool {
	return r.source() == leader && leader != 0 && !r.Failed
}

// onFetched takes a leader's answer and asks for more.
func (b *Broker) onFetched(now api.Time, leader api.NodeID, a *api.Response, e *effect.Effects) {
	f := b.fetcher(leader)
	if f == nil || f.Call.ID != a.Request {
		return
	}
	f.Call = Call{}
	steady := false
	switch body := a.Body.(type) {
	case *api.FetchResponse:
		if a.Kind == api.OffsetForLeaderEpoch {
			b.parted(now, leader, f.Asked, body, e)
		} else {
			steady = b.Fetched(now, leader, f.Asked, body, e)
		}
	case *api.ListOffsetsResponse:
		b.foundEnd(now, f, body, e)
	}
	b.fetchFrom(now, b.fetcher(leader), steady, e)
}

// Fetched applies what a leader has answered to a fetch; it tells whether all of it was known
// before.
func (b *Broker) Fetched(now api.Time, leader api.NodeID, q *api.FetchRequest,
	a *api.FetchResponse, e *effect.Effects) (steady bool) {
	steady = true
	for i := range a.Parts {
		got := &a.Parts[i]
		r := b.answered(leader, &q.Parts[i])
		if r == nil || r.Truncating || b.nothingNew(r, got) {
			continue
		}
		steady = false
		b.fetched(now, b.own(got.TP), got, e)
	}
	return steady
}

// answered finds the partition that a leader was asked for. An answer says nothing if its log or
// its leader is not what it was then: nil.
func (b *Broker) answered(leader api.NodeID, ask *api.FetchPart) *Replica {
	r := b.Replica(ask.Topic, ask.Partition)
	if r == nil || !r.follows(leader) || r.Away || ask.Offset != r.Log.EndOffset ||
		ask.LeaderEpoch != r.sourceEpoch() {
		return nil
	}
	return r
}

// nothingNew tells that an answer changes nothing.
func (b *Broker) nothingNew(r *Replica, got *api.FetchedPart) bool {
	if r.Role == Leader {
		return got.Code == errcode.None && !got.Diverges && len(got.Batches) == 0 &&
			got.HW == r.Mirror.HW && got.LogStart <= r.Log.LogStart && r.Mirror.Attempt == 0
	}
	return got.Code == errcode.None && !got.Diverges && len(got.Batches) == 0 &&
		min(got.HW, r.Log.EndOffset) == r.Log.HW && got.LogStart <= r.Log.LogStart &&
		!r.raises(got)
}

// fetched applies the answer for one partition (AbstractFetcherThread.processFetchRequest).
func (b *Broker) fetched(now api.Time, r *Replica, got *api.FetchedPart, e *effect.Effects) {
	if r.Role == Leader {
		b.copied(now, r, got, e)
		return
	}
	a := replica.Apply(r.log(), got, r.LeaderEpoch, now.MS())
	b.tellApplied(now, r, &a, why.Diverged, e)
	if a.Appended {
		x := about(event.Fetched, b.ID, r)
		x.Peer, x.From, x.To, x.A = r.Leader, a.First, a.Last, int64(got.Size)
		e.Tell(x)
	}
	if r.Log.LogStart != a.StartBefore {
		b.measure(now, r, e)
	}
	switch a.Code {
	case errcode.None:
		b.hearLimits(now, r, got, e)
		b.Stirred(now) // no event tells that a follower's high watermark has moved
	case errcode.OffsetOutOfRange, errcode.OffsetMovedToTieredStorage:
		r.Moved = a.Code == errcode.OffsetMovedToTieredStorage
		f := b.fetcher(r.Leader)
		f.Lost = append(f.Lost[:len(f.Lost):len(f.Lost)], r.TP())
	case errcode.FencedLeaderEpoch:
		r.Failed = true // until it is told a newer epoch
	case errcode.NotLeaderOrFollower, errcode.UnknownLeaderEpoch, errcode.UnknownTopicOrPartition,
		errcode.CorruptMessage:
		r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
	default:
		r.Failed = true
	}
}

// tellApplied tells what an answer did to the log: truncation, rolls, log start.
func (b *Broker) tellApplied(now api.Time, r *Replica, a *replica.Applied, cut why.Why,
	e *effect.Effects) {
	if a.Cut {
		x := about(event.Truncated, b.ID, r)
		x.From, x.To, x.Why = a.Truncation.EndBefore, a.Truncation.End, cut
		e.Tell(x)
	}
	failOnRebuildError(r, a.Truncation.Err, e)
	b.rolled(r, a.Result.Rolls, e)
	if r.Log.LogStart > a.StartBefore && !a.Cut {
		b.startRaised(now, r, a.StartBefore, why.LeaderStartMoved, e)
	}
}

// foundEnd goes on with a partition whose fetch was out of range: the leader has told where its log
// ends, or begins (AbstractFetcherThread.fetchOffsetAndTruncate).
func (b *Broker) foundEnd(now api.Time, f *Fetcher, a *api.ListOffsetsResponse, e *effect.Effects) {
	if len(f.Lost) == 0 || f.Lost[0] != a.TP {
		return
	}
	r := b.own(a.TP)
	if a.Local {
		f.Lost = f.Lost[1:]
		if r.follows(f.Leader) {
			b.beginBehindStore(now, r, a, e)
		}
		return
	}
	if a.Code == errcode.None && r.follows(f.Leader) && !a.Earliest {
		done, askStart := replica.LeaderEnds(r.log(), a.Offset, now.MS())
		b.tellApplied(now, r, &done, why.AboveLeaderEnd, e)
		if askStart {
			f.AsksStart = true
			return
		}
	}
	if a.Code == errcode.None && r.follows(f.Leader) && a.Earliest {
		asked, _ := r.Log.Epochs.Latest()
		done := replica.LeaderBegins(r.log(), a.Offset, now.MS())
		b.tellApplied(now, r, &done, why.BelowLeaderStart, e)
		b.dropUnknownEpoch(now, r, asked.Epoch, e)
	}
	if a.Code != errcode.None {
		r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
	}
	f.Lost, f.AsksStart = f.Lost[1:], false
}

// AwaitFetch counts the timeout of the fetch in flight to a leader from a later time.
func (b *Broker) AwaitFetch(leader api.NodeID, from api.Time) {
	if f := b.fetcher(leader); f != nil && f.Call.Out() {
		f.Call.Deadline = b.after(from, b.Config.SocketTimeoutMS)
	}
}

// retryFetch is a fetcher whose request is overdue, or which may try again.
func (b *Broker) retryFetch(now api.Time, e *effect.Effects) {
	for i := range b.Fetchers {
		f := &b.Fetchers[i]
		if f.Call.Out() && f.Call.Deadline <= now {
			f.fail(now)
			b.lostSource(f.Leader, why.MirrorSilent)
			e.Hangups = append(e.Hangups, effect.Hangup{To: f.Leader, Channel: api.FetchChannel})
		}
		b.fetchFrom(now, f, false, e)
	}
}

// rolled tells of segments that were closed.
func (b *Broker) rolled(r *Replica, rolls []log.Roll, e *effect.Effects) {
	for _, roll := range rolls {
		x := about(event.Rolled, b.ID, r)
		x.From, x.To, x.Why = roll.Base, roll.Closed, roll.Why
		x.A, x.B, x.C, x.D = roll.A, roll.B, roll.C, roll.ClosedSize
		e.Tell(x)
	}
}

// AskFor is the fetch of one partition, as it would be sent now; nil if the broker has no replica.
func (b *Broker) AskFor(tp api.TP) *api.FetchRequest {
	r := b.Replica(tp.Topic, tp.Partition)
	if r == nil {
		return nil
	}
	ask := replica.Ask(r.Log, tp, r.LeaderEpoch)
	ask.MaxBytes = b.Config.FetchMaxBytes
	r.sayClean(&ask)
	return &api.FetchRequest{Replica: b.ID, Epoch: b.Life.Epoch, Parts: []api.FetchPart{ask}}
}
