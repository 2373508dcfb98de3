package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/log"
)

// MetadataFor is the response to a consumer's Metadata request.
func (b *Broker) MetadataFor(q *api.MetadataRequest) (a api.Response) {
	for _, topic := range q.Topics {
		a.Topics = append(a.Topics, b.TopicNow(topic))
	}
	_, a.Leaders, a.Brokers = b.Metadata()
	a.Leaders = slices.DeleteFunc(a.Leaders,
		func(l api.Leader) bool { return l.Topic != a.Topics[0].Topic })
	return a
}

// consumerOffsets tells a consumer where logs begin or end (Partition.fetchOffsetForTimestamp).
func (b *Broker) consumerOffsets(q *api.FetchRequest, e *effect.Effects) *api.FetchResponse {
	out := &api.FetchResponse{}
	for i := range q.Parts {
		r, part := b.admit(&q.Parts[i], q.Replica, e)
		if part.Code == errcode.None {
			part.EndOffset = r.Log.LogStart
			if q.Parts[i].Offset == api.LatestTimestamp {
				part.EndOffset, part.Code = r.LatestOffset()
			}
			if q.ReadCommitted {
				part.EndOffset = max(min(part.EndOffset, r.Log.LastStableOffset()), r.Log.LogStart)
			}
			epoch, _ := r.Log.Epochs.EpochAt(part.EndOffset)
			part.Epoch = min(epoch, r.LeaderEpoch)
		}
		out.Parts = append(out.Parts, part)
	}
	return out
}

// RemoteRead says how long a consumer's fetch at an offset of a log takes in remote storage, and
// whether it gets its records. One that takes longer than remote.fetch.max.wait.ms is answered
// without them, and the next begins anew (DelayedRemoteFetch).
func (b *Broker) RemoteRead(l *log.Log, offset, maxBytes int64) (takes api.Span, isServed bool) {
	if !l.OnlyRemote(offset) {
		return 0, true
	}
	if b.Store.Down {
		return 0, false
	}
	takes = b.Store.Takes(1, int64(l.Fetch(offset, log.ReadUncommitted, int(maxBytes)).Size))
	return takes, takes <= api.Span(b.Config.RemoteWaitMS)*api.Millisecond
}

// withholdRemote takes from a consumer's response what remote storage does not give in time.
func (b *Broker) withholdRemote(r *Replica, ask *api.FetchPart, out *api.FetchedPart) {
	if _, isServed := b.RemoteRead(r.Log, ask.Offset, ask.MaxBytes); !isServed {
		out.Batches, out.Size = nil, 0
		if b.Store.Down {
			out.Code = errcode.UnknownServerError
		}
	}
}

// remoteDelay is how long a consumer's fetch waits for remote storage.
func (b *Broker) remoteDelay(q *api.FetchRequest) (delay api.Span) {
	if !q.Replica.IsClient() {
		return 0
	}
	for _, ask := range q.Parts {
		if r, code := b.ledUnder(ask.TP, ask.LeaderEpoch); code == errcode.None {
			takes, _ := b.RemoteRead(r.Log, ask.Offset, ask.MaxBytes)
			delay = max(delay, takes)
		}
	}
	return min(delay, api.Span(b.Config.RemoteWaitMS)*api.Millisecond)
}

// WaitingFetch finds the fetch of a node that waits for records, or returns nil.
func (b *Broker) WaitingFetch(client api.NodeID) *DelayedFetch {
	for i := range b.Fetches {
		if d := &b.Fetches[i]; d.Replica == client && !d.isRemote {
			return d
		}
	}
	return nil
}

// HasNews reports whether a fetch that waits would be answered with records or an error.
func (b *Broker) HasNews(d *DelayedFetch) bool { return worth(b.reread(d, &effect.Effects{})) }

// RestFetch lets a consumer's fetch stand for all that would follow it in vain, or ends that.
func (b *Broker) RestFetch(now api.Time, client api.NodeID, rests bool) {
	d := b.WaitingFetch(client)
	if rests {
		d.Deadline = api.Never
	} else {
		b.stir(now, d)
	}
}
