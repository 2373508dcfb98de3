package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/replica"
	"highwater/core/why"
)

// DelayedFetch is a fetch that waits at the leader until there is something to answer.
type DelayedFetch struct {
	Msg     int64
	Replica api.NodeID
	Request *api.FetchRequest
	// At is when it came, Deadline when it is answered in any case. A fetch without a deadline is
	// Steady: answers and fetches go to and fro every replica.fetch.wait.max.ms and none of them
	// says anything new, so that they need not be played.
	At, Deadline api.Time
	Number       api.RequestID
	// isRemote says that it waits for remote storage, and so until its deadline.
	isRemote bool
}

// Steady tells that the fetch stands for a row of fetches that all wait in vain.
func (f *DelayedFetch) Steady() bool { return f.Deadline == api.Never }

// handleFetch is the leader's side of a fetch (ReplicaManager.fetchMessages): read, take the
// follower's offset into the books, and answer if there is anything to say.
func (b *Broker) handleFetch(now api.Time, in Incoming, e *effect.Effects) {
	q := in.Request.Body.(*api.FetchRequest)
	b.forgetFetch(q.Replica, e)
	out := b.FetchNow(now, q, e)
	d := DelayedFetch{Msg: in.Msg, Replica: q.Replica, Request: q, At: now, Number: in.Request.ID}
	if b.lacks(q) {
		out = b.reread(&d, e) // what the fetch has let through has led to another append
	}
	if delay := b.remoteDelay(q); delay > 0 {
		d.Deadline, d.isRemote = now.Add(delay), true
		b.Fetches = append(b.Fetches, d)
		return
	}
	if worth(out) {
		b.answerFetch(&d, out, e)
		return
	}
	d.Deadline = b.after(now, q.MaxWaitMS)
	if q.Steady && !b.unsaid(&d) {
		d.Deadline = api.Never
	}
	b.Fetches = append(b.Fetches, d)
}

// forgetFetch drops a fetch of a follower that has sent another one meanwhile: it has given that
// up.
func (b *Broker) forgetFetch(id api.NodeID, e *effect.Effects) {
	for i := range b.Fetches {
		if b.Fetches[i].Replica == id {
			e.Replies = append(e.Replies, effect.Reply{Msg: b.Fetches[i].Msg, Close: true})
			b.Fetches = append(b.Fetches[:i], b.Fetches[i+1:]...)
			return
		}
	}
}

// FetchNow reads what a follower asks for and takes its offsets into the books, without waiting.
func (b *Broker) FetchNow(now api.Time, q *api.FetchRequest, e *effect.Effects) *api.FetchResponse {
	out := &api.FetchResponse{Parts: make([]api.FetchedPart, 0, len(q.Parts))}
	for i := range q.Parts {
		ask := &q.Parts[i]
		got := b.read(ask, q, e)
		out.Parts = append(out.Parts, got)
		if got.Code == errcode.None && !got.Diverges {
			b.followerAt(now, q, ask, e)
		}
	}
	return out
}

// Peek reads what a follower asks for and takes nothing into the books.
func (b *Broker) Peek(q *api.FetchRequest, e *effect.Effects) *api.FetchResponse {
	return b.reread(&DelayedFetch{Replica: q.Replica, Request: q}, e)
}

// read is Partition.fetchRecords without the books.
func (b *Broker) read(ask *api.FetchPart, q *api.FetchRequest, e *effect.Effects) api.FetchedPart {
	r, out := b.admit(ask, q.Replica, e)
	if out.Code != errcode.None {
		return out
	}
	iso := log.ReadLogEnd
	if q.ReadCommitted {
		iso = log.ReadCommitted
	} else if b.outsider(q.Replica) {
		iso = log.ReadUncommitted
	}
	out = replica.Read(r.Log, *ask, iso, int(ask.MaxBytes))
	if q.Replica.IsClient() {
		b.withholdRemote(r, ask, &out)
	}
	out.LastStable = r.Log.LastStableOffset()
	out.MTRO, out.MXRO = int64(r.limits().MTRO), int64(r.limits().MXRO)
	return out
}

// admit finds the partition that somebody asks for, or tells why it is refused and, if the broker
// is new enough, who leads (KIP-951).
func (b *Broker) admit(ask *api.FetchPart, from api.NodeID, e *effect.Effects) (*Replica,
	api.FetchedPart) {
	r, code := b.ledUnder(ask.TP, ask.LeaderEpoch)
	if code == errcode.None && r.book(from) == nil && !b.outsider(from) {
		code = errcode.NotLeaderOrFollower
	}
	if b.Denies(from, ask.Topic) {
		r, code = nil, errcode.TopicAuthorizationFailed
	}
	out := api.FetchedPart{TP: ask.TP, Code: code}
	if r == nil || code == errcode.None {
		return r, out
	}
	if !b.Config.OldFetch {
		out.Leader, out.LeaderEpoch = r.Leader, r.LeaderEpoch
	}
	if from.IsClient() {
		return r, out
	}
	x := event.Event{Kind: event.FetchRefused, Node: from, Peer: b.ID, Topic: ask.Topic,
		Part: ask.Partition, Code: code, A: int64(r.LeaderEpoch), B: int64(ask.LeaderEpoch)}
	switch code {
	case errcode.FencedLeaderEpoch:
		x.Why = why.LeaderEpochFenced
		e.Tell(x)
	case errcode.UnknownLeaderEpoch:
		x.Why = why.LeaderEpochUnknown
		e.Tell(x)
	}
	return r, out
}

// ledUnder finds a partition that the broker leads under the epoch that somebody knows, or says
// what is wrong (Partition.getLocalLog).
func (b *Broker) ledUnder(tp api.TP, epoch int32) (*Replica, errcode.Code) {
	r := b.Replica(tp.Topic, tp.Partition)
	switch {
	case r == nil:
		return nil, errcode.UnknownTopicOrPartition
	case epoch < r.LeaderEpoch:
		return r, errcode.FencedLeaderEpoch
	case epoch > r.LeaderEpoch:
		return r, errcode.UnknownLeaderEpoch
	case r.Role != Leader:
		return r, errcode.NotLeaderOrFollower
	}
	return r, errcode.None
}

// followerAt takes a follower's fetch into the leader's books (Partition.updateFollowerFetchState):
// when it had everything, whether it may join the ISR, whether the high watermark moves.
func (b *Broker) followerAt(now api.Time, q *api.FetchRequest, ask *api.FetchPart,
	e *effect.Effects) {
	r := b.own(ask.TP)
	f := r.book(q.Replica)
	if f == nil {
		return // another cluster's copy counts for nothing here
	}
	end := r.Log.EndOffset
	switch {
	case ask.Offset >= end:
		f.CaughtUpAt = max(f.CaughtUpAt, now)
	case f.FetchedEnd >= 0 && ask.Offset >= f.FetchedEnd:
		f.CaughtUpAt = max(f.CaughtUpAt, f.FetchedAt)
	}
	before := f.LEO
	f.LEO, f.Start, f.FetchedAt, f.FetchedEnd, f.Epoch = ask.Offset, ask.LogStart, now, end, q.Epoch
	b.expandISR(now, r, f, e)
	b.hearClean(now, r, q.Replica, ask, e)
	if f.LEO != before {
		b.raiseHW(now, r, e)
		b.completeProduces(now, ask.TP, e)
	}
}

// lacks tells whether a follower of this cluster does not have all that a leader has.
func (b *Broker) lacks(q *api.FetchRequest) bool {
	return !b.outsider(q.Replica) && slices.ContainsFunc(q.Parts, func(ask api.FetchPart) bool {
		r := b.Replica(ask.Topic, ask.Partition)
		return r != nil && r.Role == Leader && ask.Offset < r.Log.EndOffset
	})
}

// worth tells whether an answer says anything that the follower waits for.
func worth(out *api.FetchResponse) bool {
	for i := range out.Parts {
		if p := &out.Parts[i]; p.Code != errcode.None || p.Diverges || len(p.Batches) > 0 {
			return true
		}
	}
	return false
}

// answerFetch answers a fetch and notes what the follower has been told.
func (b *Broker) answerFetch(d *DelayedFetch, out *api.FetchResponse, e *effect.Effects) {
	for i := range out.Parts {
		p := &out.Parts[i]
		if p.Code != errcode.None || p.Diverges || b.outsider(d.Replica) {
			continue
		}
		if f := b.own(p.TP).book(d.Replica); f != nil {
			f.SentHW, f.SentStart = p.HW, p.LogStart
			f.SentLimits = coordinate.Limits{MTRO: coordinate.Bound(p.MTRO),
				MXRO: coordinate.Bound(p.MXRO)}
		}
	}
	e.Reply(d.Msg, api.Response{Request: d.Number, Kind: api.Fetch, Node: b.ID.Local(), Body: out})
}

// unsaid tells whether a follower does not know the high watermark or the log start of a partition.
func (b *Broker) unsaid(d *DelayedFetch) bool {
	for i := range d.Request.Parts {
		r := b.Replica(d.Request.Parts[i].Topic, d.Request.Parts[i].Partition)
		f := r.book(d.Replica)
		if f != nil && (f.SentHW != r.Log.HW || f.SentStart != r.Log.LogStart ||
			f.SentLimits != r.limits()) {
			return true
		}
	}
	return false
}

// unsay takes what a follower was told last for not heard: it has closed the connection. Its next
// fetch is answered in time then, and those that follow can rest.
func (b *Broker) unsay(d *DelayedFetch) {
	if d.Replica.IsClient() {
		return
	}
	for i := range d.Request.Parts {
		if f := b.own(d.Request.Parts[i].TP).book(d.Replica); f != nil {
			f.SentHW = -1
		}
	}
}

// mayYetJoin tells whether the next fetch of a follower that waits would let it into an ISR: it was
// kept out while another change was under way, or while the follower was not active
// (Partition.maybeExpandIsr runs with every fetch).
func (b *Broker) mayYetJoin(d *DelayedFetch) bool {
	for i := range d.Request.Parts {
		r := b.Replica(d.Request.Parts[i].Topic, d.Request.Parts[i].Partition)
		if f := r.book(d.Replica); f != nil && !r.maximal(f.ID) && !r.Proposed.open() &&
			b.mayJoin(f) {
			return true
		}
	}
	return false
}

// wakeJoiners gives the fetches of followers a deadline again that may join an ISR now.
func (b *Broker) wakeJoiners(now api.Time) {
	for i := range b.Fetches {
		if d := &b.Fetches[i]; d.Steady() && !d.Replica.IsClient() && b.mayYetJoin(d) {
			b.stir(now, d)
		}
	}
}

// completeFetches answers the fetches that have waited for a partition, if there is something now
// (DelayedFetch.tryComplete). The books were written when they came.
func (b *Broker) completeFetches(now api.Time, tp api.TP, e *effect.Effects) {
	for i := 0; i < len(b.Fetches); i++ {
		d := b.Fetches[i]
		if !d.asks(tp) || d.isRemote {
			continue
		}
		out := b.reread(&d, e)
		if !worth(out) {
			continue
		}
		b.stir(now, &d)
		b.Fetches = append(b.Fetches[:i], b.Fetches[i+1:]...)
		b.answerFetch(&d, out, e)
		i--
	}
}

func (d *DelayedFetch) asks(tp api.TP) bool {
	for i := range d.Request.Parts {
		if d.Request.Parts[i].TP == tp {
			return true
		}
	}
	return false
}

func (b *Broker) reread(d *DelayedFetch, e *effect.Effects) *api.FetchResponse {
	out := &api.FetchResponse{Parts: make([]api.FetchedPart, 0, len(d.Request.Parts))}
	for i := range d.Request.Parts {
		out.Parts = append(out.Parts, b.read(&d.Request.Parts[i], d.Request, e))
	}
	return out
}

// wakeFetches gives fetches that wait for a partition a deadline again: high watermark or log start
// have moved, and the followers hear of it with the next answer.
func (b *Broker) wakeFetches(now api.Time, tp api.TP) {
	for i := range b.Fetches {
		if d := &b.Fetches[i]; d.Steady() && d.asks(tp) {
			b.stir(now, d)
		}
	}
}

// StirFetch lets a follower's fetch be answered in time: the next one asks for more.
func (b *Broker) StirFetch(now api.Time, from api.NodeID) {
	for i := range b.Fetches {
		if b.Fetches[i].Replica == from {
			b.stir(now, &b.Fetches[i])
		}
	}
}

// EndFetchWait lets a follower's fetch that waits be answered now.
func (b *Broker) EndFetchWait(now api.Time, from api.NodeID) {
	b.StirFetch(now, from)
	b.WaitingFetch(from).Deadline = now
}

// stir makes a steady fetch the one that would be waiting at this moment, had all of them been
// played, and the books what they would be.
func (b *Broker) stir(now api.Time, d *DelayedFetch) {
	if !d.Steady() {
		return
	}
	wait := api.Time(d.Request.MaxWaitMS) * api.Time(api.Millisecond)
	round := wait + 2*api.Time(b.Config.Latency)
	d.At += (now - d.At) / round * round
	d.Deadline = d.At + wait
	if d.Deadline <= now {
		d.Deadline += round // it is on its way to and fro just now
	}
	for i := range d.Request.Parts {
		r := b.own(d.Request.Parts[i].TP)
		if r == nil { // its topic has just been deleted
			continue
		}
		f := r.book(d.Replica)
		if f == nil || f.LEO != f.FetchedEnd {
			continue
		}
		f.FetchedAt = max(f.FetchedAt, d.At)
		f.CaughtUpAt = max(f.CaughtUpAt, d.At)
	}
}

// expireFetch answers a fetch that has waited for as long as it may.
func (b *Broker) expireFetch(now api.Time, e *effect.Effects) {
	for i := range b.Fetches {
		if b.Fetches[i].Deadline <= now {
			d := b.Fetches[i]
			b.Fetches = append(b.Fetches[:i], b.Fetches[i+1:]...)
			b.answerFetch(&d, b.reread(&d, e), e)
			return
		}
	}
}

// listOffsets tells a follower where the leader's log begins or ends.
func (b *Broker) listOffsets(q *api.ListOffsetsRequest) *api.ListOffsetsResponse {
	r, code := b.ledUnder(q.TP, q.LeaderEpoch)
	out := &api.ListOffsetsResponse{TP: q.TP, Code: code, Earliest: q.Earliest, Local: q.Local,
		Offset: -1}
	switch {
	case code != errcode.None:
	case q.Local:
		out.Offset = r.Log.LocalStart()
	case q.Earliest:
		out.Offset = r.Log.LogStart
	default:
		out.Offset = r.Log.EndOffset
	}
	return out
}
