package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/replica"
	"highwater/core/why"
)

// Since Kafka 2.7 an answer to a fetch says where the two histories part. Before, a follower that
// has a new leader asks for that first, until both agree: a partition is TRUNCATING, then FETCHING
// (AbstractFetcherThread.maybeTruncate).

// truncates lets a replica begin so, if whom it copies from is that old. An empty log has nothing
// to ask for.
func (r *Replica) truncates(old bool) {
	_, known := r.Log.Epochs.Latest()
	r.Truncating = old && known && r.Log.EndOffset > 0
}

// oldFetch tells that whom a replica copies from is older than Kafka 2.7.
func (b *Broker) oldFetch(r *Replica) bool {
	if r.Role == Leader && r.Mirror != nil {
		return r.Mirror.Old
	}
	return b.Config.OldFetch
}

// epochEnds tells followers where the epochs ended under which their last records were written, or
// older ones that the leader knows (Partition.lastOffsetForLeaderEpoch).
func (b *Broker) epochEnds(q *api.FetchRequest, e *effect.Effects) *api.FetchResponse {
	out := &api.FetchResponse{}
	for i := range q.Parts {
		r, part := b.admit(&q.Parts[i], q.Replica, e)
		if part.Code == errcode.None {
			part.Epoch, part.EndOffset = r.Log.Epochs.EndOffsetFor(q.Parts[i].LastEpoch,
				r.Log.EndOffset)
		}
		out.Parts = append(out.Parts, part)
	}
	return out
}

// parted takes that answer. What the leader does not have is cut as after a fetch of today; when
// it has named an epoch that is unknown here, it is asked again.
func (b *Broker) parted(now api.Time, leader api.NodeID, q *api.FetchRequest,
	a *api.FetchResponse, e *effect.Effects) {
	for i := range a.Parts {
		got, last := a.Parts[i], q.Parts[i].LastEpoch
		if r := b.answered(leader, &q.Parts[i]); r == nil || !r.Truncating {
			continue
		}
		r := b.own(got.TP)
		if got.Code != errcode.None {
			b.fetched(now, r, &got, e)
			continue
		}
		known, _ := r.Log.Epochs.EndOffsetFor(got.Epoch, r.Log.EndOffset)
		r.Truncating = known != got.Epoch
		switch {
		case got.EndOffset == log.UndefinedOffset && r.Role == Follower:
			got.EndOffset = r.Log.HW // the leader has no such epoch, and none above it
		case got.EndOffset == log.UndefinedOffset, // a fetch will tell whether the source has less
			got.Epoch == last && got.EndOffset >= r.Log.EndOffset:
			continue
		}
		got.Diverges = true
		b.fetched(now, r, &got, e)
	}
}

// failOnRebuildError stops fetching into a replica whose producer state could not be rebuilt after
// a truncation, until the next leader epoch (AbstractFetcherThread.doTruncate).
func failOnRebuildError(r *Replica, err error, e *effect.Effects) {
	if err != nil {
		r.Failed, e.Words = true, err.Error()
	}
}

// dropUnknownEpoch truncates a follower that missed a mirror's log alignment. Its last epoch is
// above any in the leader's log, so every fetch would be out of range.
func (b *Broker) dropUnknownEpoch(now api.Time, r *Replica, epoch int32, e *effect.Effects) {
	last, ok := r.Log.Epochs.Latest()
	if !ok || last.Epoch != epoch || !b.Image.Topics[r.Topic].Copies() {
		return
	}
	cut := r.log().TruncateTo(last.StartOffset, now.MS())
	b.tellApplied(now, r,
		&replica.Applied{Cut: cut.Cut, Truncation: cut, StartBefore: r.Log.LogStart},
		why.Diverged, e)
}
