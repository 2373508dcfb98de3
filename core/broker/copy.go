package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/replica"
	"highwater/core/why"
)

// mirrorWaitMS is fetch.wait.max.ms of a mirror.
const mirrorWaitMS = 1000

// source is the broker that a replica copies from: its leader, or as the leader of a copy the one
// in the other cluster. 0 if there is none.
func (r *Replica) source() api.NodeID {
	switch {
	case r.Role == Follower:
		return r.Leader
	case r.Mirror != nil && r.Mirror.Copies():
		return r.Mirror.Source
	}
	return 0
}

// sourceEpoch is the leader epoch under which that one leads.
func (r *Replica) sourceEpoch() int32 {
	if r.Role == Leader && r.Mirror != nil {
		return r.Mirror.Epoch
	}
	return r.LeaderEpoch
}

// copied applies what a leader of another cluster has answered (MirrorFetcherThread). Batches are
// appended as they are, with their offsets and leader epochs. The high watermark is this cluster's
// own: it follows when the followers here have them.
func (b *Broker) copied(now api.Time, r *Replica, got *api.FetchedPart, e *effect.Effects) {
	p := r.Mirror
	switch {
	case got.Code == errcode.FencedLeaderEpoch || got.Code == errcode.NotLeaderOrFollower:
		switch {
		case got.Leader != 0: // the answer says who leads now
			p.Moved(got.Leader, got.LeaderEpoch)
		case p.Old:
			p.Fail(why.MirrorUntold, false)
		default:
			p.Source = 0
		}
	case got.Code == errcode.OffsetOutOfRange && got.LogStart >= r.Log.EndOffset:
		// If they are equal, the source has deleted the epoch that the fetch named.
		b.overtaken(now, r, got, e)
	case got.Code == errcode.OffsetOutOfRange || got.Diverges:
		b.sourceLost(now, r, got, e)
	case got.Code != errcode.None:
		r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
	default:
		b.appendCopied(now, r, got, e)
	}
}

func (b *Broker) appendCopied(now api.Time, r *Replica, got *api.FetchedPart, e *effect.Effects) {
	p := r.Mirror
	p.HW = got.HW
	if n := len(got.Batches); n > 0 {
		if !p.Fits(got.Batches[n-1].LeaderEpoch, b.Config.Mirror.Without.Hold(mirror.Fencing)) {
			return
		}
		a := replica.Copy(r.log(), got, p.Epoch, now.MS())
		b.tellApplied(now, r, &a, why.Diverged, e)
		if a.Code != errcode.None {
			r.DelayedTo = b.after(now, b.Config.FetchBackoffMS)
			return
		}
		x := about(event.Fetched, b.ID, r)
		x.Peer, x.From, x.To, x.A = p.Source, a.First, a.Last, int64(got.Size)
		x.D = int64(p.Version)
		e.Tell(x)
		b.charge(now, r, int64(got.Size), e)
	}
	p.Fetched()
	b.appended(now, r.TP(), e)
	if start := min(got.LogStart, r.Log.HW); start > r.Log.LogStart {
		before := r.Log.LogStart
		r.log().RaiseLogStart(start)
		b.startRaised(now, r, before, why.LeaderStartMoved, e)
		b.wakeFetches(now, r.TP())
	}
}

// charge counts what a copy has fetched. When the second has had its bytes, all copies of the
// broker wait until later seconds have paid for the excess.
func (b *Broker) charge(now api.Time, r *Replica, bytes int64, e *effect.Effects) {
	ends := next(b.Tasks.Started, 1000, now)
	if b.Quota.Charge(bytes, b.Config.Mirror.Rate, ends) {
		return
	}
	b.delayMirrors(b.quotaPaidAt())
	x := about(event.MirrorThrottled, b.ID, r)
	x.A, x.B, x.Why = b.Quota.Charged, (b.quotaPaidAt() - now).MS(), why.MirrorThrottled
	e.Tell(x)
}

// quotaPaidAt is the start of the first second that has bytes left, once the quota is used up.
func (b *Broker) quotaPaidAt() api.Time {
	further := max(b.Quota.Charged/b.Config.Mirror.Rate-1, 0)
	return b.Quota.Ends.Add(api.Span(further) * api.Second)
}

func (b *Broker) delayMirrors(to api.Time) {
	for i := range b.Replicas {
		if b.Replicas[i].Mirror != nil {
			b.Own(i).DelayedTo = to
		}
	}
}

// mirrorFetchBytes bounds a partition's fetch from another cluster, so that a throttled mirror
// advances in small steps. A larger batch still comes by itself.
func (b *Broker) mirrorFetchBytes() int64 {
	const seconds = 2
	if rate := b.Config.Mirror.Rate; rate < b.Config.FetchMaxBytes/seconds {
		return rate * seconds
	}
	return b.Config.FetchMaxBytes
}

// Throttled tells that copies wait because the second has had its bytes.
func (b *Broker) Throttled(now api.Time) bool {
	return b.Quota.Charged >= b.Config.Mirror.Rate && b.quotaPaidAt() > now
}

// overtaken begins a copy anew where the source begins now: retention there was quicker.
func (b *Broker) overtaken(now api.Time, r *Replica, got *api.FetchedPart, e *effect.Effects) {
	x := about(event.Truncated, b.ID, r)
	x.From, x.To, x.Why, x.A = r.Log.EndOffset, got.LogStart, why.MirrorOvertaken, got.LogStart
	r.log().TruncateFully(got.LogStart, now.MS())
	e.Tell(x)
	b.complete(now, r.TP(), e)
}

// sourceLost is what follows when the source has less than was copied from it, or another history.
// Only what was committed there is ever copied, so that an unclean election must have lost it.
func (b *Broker) sourceLost(now api.Time, r *Replica, got *api.FetchedPart, e *effect.Effects) {
	unclean := r.config().MirrorUnclean
	if unclean || b.Config.Mirror.Without.Hold(mirror.CutFirst) {
		if got.Code == errcode.OffsetOutOfRange {
			got.Epoch, got.EndOffset = mirror.EpochOf(r.Log), got.HW
		}
		cut, epochs := *got, len(r.Log.Epochs.Entries)
		cut.Code, cut.Diverges = errcode.None, true
		a := replica.Copy(r.log(), &cut, r.Mirror.Epoch, now.MS())
		b.tellApplied(now, r, &a, why.MirrorDiverged, e)
		b.complete(now, r.TP(), e)
		if got.Code == errcode.OffsetOutOfRange && !a.Cut && len(r.Log.Epochs.Entries) == epochs {
			unclean = false // the next fetch would fail in the same way, so an operator must decide
		}
	}
	r.Mirror.Diverged(unclean)
}

// lostSource tells the copies from a broker that it does not answer.
func (b *Broker) lostSource(node api.NodeID, reason why.Why) {
	for i, r := range b.Replicas {
		if r.Role == Leader && r.source() == node {
			b.Own(i).Mirror.Fail(reason, false)
		}
	}
}

// outsider tells that a fetch comes from another cluster: as a consumer's it reads committed
// records and counts for no ISR.
func (b *Broker) outsider(id api.NodeID) bool {
	return id.IsClient() || id.Cluster() != b.ID.Cluster()
}

// serveOutsiders answers the fetches of consumers and other clusters that wait for the high
// watermark.
func (b *Broker) serveOutsiders(now api.Time, tp api.TP, e *effect.Effects) {
	for i := range b.Fetches {
		if b.outsider(b.Fetches[i].Replica) && b.Fetches[i].asks(tp) {
			b.completeFetches(now, tp, e)
			return
		}
	}
}
