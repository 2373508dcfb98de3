package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

// fetchMaxWaitMS is fetch.max.wait.ms.
const fetchMaxWaitMS = 500

// fetched is what a Fetch response has for one partition, until poll has returned it all
// (CompletedFetch).
type fetched struct {
	Polled
	code errcode.Code
	// endEpoch is the leader epoch of its last batch.
	endEpoch int32
	// isOpen is set once poll has found that it begins at a valid position (isInitialized).
	isOpen bool
}

// Polled are the records of one partition that a poll returns: those of the batches from one offset
// to another.
type Polled struct {
	api.TP
	// Node is the node.id of the broker that has sent them.
	Node     int32
	From, To int64
	Batches  []record.Batch
	Records  int64
}

// mayFetch reports whether a position has a leader to fetch from, and nothing in the buffer from
// that leader (AbstractFetch.prepareFetchRequests).
func (c *Client) mayFetch(p *Position) bool {
	return p.isFetchable() && !slices.ContainsFunc(c.buffer, func(f fetched) bool {
		other := c.position(f.Partition)
		return other == p || other != nil && other.isFetchable() &&
			other.leader.node == p.leader.node
	})
}

func isFetch(r api.Request) bool { return r.Kind == api.Fetch }

func (t turn) sendFetches() {
	t.followLeaders()
	if t.Throws() {
		return
	}
	t.sendByLeader(api.Fetch, func(p *Position) bool {
		id := p.leader.node
		if p.isFetchable() && id == api.NoNode {
			t.meta.isWanted = true
			return false
		}
		return t.mayFetch(p) && t.now >= p.retryAt && !t.isUnavailable(id) && !t.awaits(id, isFetch)
	})
}

// onFetched puts a response into the buffer (handleFetchSuccess). It is nil if none has come.
func (t turn) onFetched(node int32, q *api.FetchRequest, a *api.FetchResponse) {
	isFull := !t.node(node).hasSession
	t.node(node).hasSession = a != nil
	for i := 0; a != nil && i < len(a.Parts); i++ {
		got := &a.Parts[i]
		isAsked := func(part api.FetchPart) bool { return part.TP == got.TP }
		from := q.Parts[slices.IndexFunc(q.Parts, isAsked)].Offset
		f := fetched{code: got.Code, Polled: Polled{TP: got.TP, Node: node, From: from, To: from,
			Batches: Visible(got.Batches, got.Aborted)}}
		if n := len(got.Batches); n > 0 {
			f.To, f.endEpoch = got.Batches[n-1].NextOffset(), got.Batches[n-1].LeaderEpoch
		}
		isMoved := got.Code == errcode.NotLeaderOrFollower || got.Code == errcode.FencedLeaderEpoch
		if isMoved && got.Leader != 0 && got.Topic == t.Topic {
			t.takeHint(got.Partition, leader{node: got.Leader.Local(), epoch: got.LeaderEpoch})
		}
		if isFull || f.To > f.From || f.code != errcode.None {
			t.buffer = append(t.buffer, f)
		}
		t.Denied = t.Denied && got.Code != errcode.None
	}
}

// collect is FetchCollector.collectFetch: it takes up to max.poll.records from the buffer, and
// empties one partition's share before it turns to the next. A paused one goes to the end.
func (t turn) collect() {
	room := t.Config.BatchLimit()
	var paused []fetched
	for len(t.buffer) > 0 && room > 0 && !t.Throws() {
		f := &t.buffer[0]
		p := t.position(f.Partition)
		isValid := p != nil && p.IsValid()
		isCurrent, isOutOfRange := isValid && p.Offset == f.From, f.code == errcode.OffsetOutOfRange
		f.isOpen = f.isOpen || isCurrent && f.code == errcode.None
		switch {
		case f.isOpen && p != nil && p.Paused:
			paused = append(paused, *f)
		case f.isOpen && isCurrent && !p.isHeld:
			room -= t.take(p, f, room)
		case !isValid || f.code == errcode.None || isOutOfRange && !isCurrent:
		case isOutOfRange && t.Config.Reset == NoReset && t.e.Polled != nil:
			room = 0 // the next poll throws
		default:
			t.onFetchError(p, f.code)
		}
		if room > 0 { // the client finds out only at the next record that there is none
			t.buffer = t.buffer[1:]
		}
	}
	t.buffer = append(t.buffer, paused...)
}

// take returns records to the application, and says how many.
func (t turn) take(p *Position, f *fetched, most int64) int64 {
	got := f.Polled
	got.To = got.From
	Walk(f.Batches, f.From, func(r *record.Record, epoch int32) bool {
		got.Records++
		got.To, p.Epoch = r.Offset+1, epoch
		return got.Records < most
	})
	if got.Records < most && f.To > got.To {
		got.To, p.Epoch = f.To, f.endEpoch
	}
	p.Offset, f.From = got.To, got.To
	for len(f.Batches) > 0 && f.Batches[0].NextOffset() <= f.From {
		f.Batches = f.Batches[1:]
	}
	if got.To > got.From {
		t.e.Polled = append(t.e.Polled, got)
	}
	return got.Records
}

// onFetchError is FetchCollector.handleInitializeErrors. Kafka's client fetches again at once. This
// one pauses first unless it has another leader, so that a lasting error costs few steps.
func (t turn) onFetchError(p *Position, code errcode.Code) {
	p.retryAt, t.e.goesOn = t.pause(), true
	switch code {
	case errcode.OffsetOutOfRange:
		t.reset(p, why.PositionOutOfRange)
	case errcode.TopicAuthorizationFailed:
		t.deny()
	case errcode.UnknownLeaderEpoch, errcode.UnknownServerError:
	default:
		t.meta.isWanted = true
	}
}
