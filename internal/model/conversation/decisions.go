package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/trace"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/core/world"
)

// alikeMax is how many events of one kind and reason become turns in one happening.
const alikeMax = 24

// decisions are the turns of a happening's events. w is the world after it.
func (r *reader) decisions(h *trace.Happening, w *world.World) (turns []Turn) {
	alike := map[[2]int]int{}
	for _, e := range h.Events {
		if e.Kind == event.ClientRetry {
			r.retried[batchID{e.Node, e.From}] = true
		}
		t := Turn{Kind: Decision, From: e.Node, Event: e}
		class := [2]int{int(e.Kind), int(e.Why)}
		if t.call(nameOf(&e)); t.rank == housekeeping || alike[class] == alikeMax {
			continue
		}
		alike[class]++
		if t.has(acts) {
			t.Kind = Action
		} else if t.has(controller) {
			t.From = api.Controller(max(e.Node, h.Cause.Node, oldLeader(&e)).Cluster())
		}
		t.locate(r.kept, w)
		t.addTest(w)
		if e.Kind == event.Rolled && t.Test != nil {
			due := t
			due.call("roll-due")
			turns, t.Test, t.Lit = append(turns, due), nil, nil
			t.light(Segment, e.Node, e.From)
		}
		turns = append(turns, t)
	}
	return withoutSwap(turns)
}

func oldLeader(e *event.Event) api.NodeID {
	if e.Kind != event.LeaderChanged {
		return 0
	}
	return api.NodeID(e.From)
}

// withoutSwap lets the only removal of a cleaner's pass take effect at once. Several are judged
// one by one, and vanish together when the segments are swapped.
func withoutSwap(turns []Turn) []Turn {
	removes := func(t Turn) bool { return t.Event.Kind == event.RecordRemoved }
	if i := slices.IndexFunc(turns, removes); i >= 0 {
		if slices.ContainsFunc(turns[i+1:], removes) {
			return turns
		}
		turns[i].traits &^= early
	}
	return slices.DeleteFunc(turns, func(t Turn) bool { return t.Event.Kind == event.CleanDone })
}

// nameOf is the name of an event's turn, or "" if another turn says the same.
func nameOf(e *event.Event) string {
	switch kind := e.Kind; {
	case kind == event.Lost, e.Why == why.LimitsAnnounced, e.Why == why.ShutdownGranted,
		kind == event.Truncated && e.From == e.To, kind == event.MemberFetched && e.A == 0:
		return ""
	case kind == event.ISRChanged && e.A == 1:
		return "isr-joined"
	case kind == event.LeaderChanged && e.Why == why.MirrorRaised:
		return "epoch-raised"
	case kind == event.MirrorState && e.To == int64(mirror.Failed):
		return "mirror-failed"
	case kind == event.TxnState &&
		(e.To == int64(txn.PrepareCommit) || e.To == int64(txn.PrepareAbort)):
		return "txn-decided"
	}
	return e.Kind.String()
}

// locate finds the records and the objects that an event is about.
func (t *Turn) locate(before, after *world.World) {
	e, tp := &t.Event, t.partition()
	node := e.Node
	switch e.Kind {
	case event.Appended, event.Fetched, event.Duplicate:
		t.Records = recordsIn(replicaOf(after, node, tp), e.From, e.To)
	case event.RecordRemoved, event.RecordKept:
		t.Records = recordsIn(replicaOf(before, node, tp), e.From, e.From)
	case event.Truncated:
		t.Records = recordsIn(replicaOf(before, node, tp), e.To, e.From-1)
	case event.ConsumerRead, event.MemberFetched:
		node = e.Peer
		t.Records = slices.DeleteFunc(recordsIn(replicaOf(after, node, tp), e.From, e.To-1),
			func(r Record) bool { return r.Marker != "" })
		if int64(len(t.Records)) != e.A { // it was not given all, and the event does not say which
			t.Records = nil
		}
	case event.HighWatermarkMoved:
		t.Records = recordsIn(replicaOf(after, node, tp), e.From, e.To-1)
		return
	case event.Rolled:
		t.light(Segment, node, e.To)
	case event.SegmentRemoved, event.RemoteCopied:
		t.light(Segment, node, e.From)
	case event.ISRChanged, event.LeaderChanged, event.Refused:
		t.light(Replica, node, 0)
	case event.CleanBelow:
		t.light(CleanOffset, node, e.A)
	}
	for _, r := range t.Records {
		t.light(RecordAt, node, r.Offset)
	}
	if e.Kind == event.Appended && len(t.Records) == 1 {
		if t.Records[0].Marker != "" {
			t.call("append-marker")
		} else if t.Records[0].Tombstone {
			t.call("append-tombstone")
		}
	}
}

// leaderDecisions are those that emit no event: to ask for another ISR, and to leave the high
// watermark where it is. Event.Peer is the follower that they are about.
func leaderDecisions(h *trace.Happening, before, after *world.World) (turns []Turn) {
	for i := range h.Sent {
		if q, ok := h.Sent[i].Request.Body.(*api.AlterPartitionRequest); ok && !h.Sent[i].Answer {
			turns = append(turns, proposals(after, q)...)
		}
	}
	for _, e := range h.Events {
		if e.Kind != event.Appended {
			continue
		}
		r := replicaOf(after, e.Node, api.TP{Topic: e.Topic, Partition: e.Part})
		if r != nil && r.Log.HW <= e.To && after.Broker(e.Node).HeldByMinISR(r) {
			t := leaderTurn("hw-held", r, 0)
			least := after.Broker(e.Node).Image.Partition(r.TP()).MinISR(r.Log.Config)
			t.compare("min-isr", int64(len(r.ISR)), int64(least))
			return append(turns, t)
		}
	}
	if m := h.Message; m != nil && !m.Answer && m.Request.Kind == api.Fetch {
		for _, p := range m.Request.Body.(*api.FetchRequest).Parts {
			was, r := replicaOf(before, m.To, p.TP), replicaOf(after, m.To, p.TP)
			if was != nil && r != nil && r.Log.HW == was.Log.HW && slices.Contains(r.ISR, m.From) &&
				endOf(r, m.From) > max(endOf(was, m.From), r.Log.HW) {
				turns = append(turns, waiting(r)...)
			}
		}
	}
	return turns
}

func leaderTurn(name string, r *broker.Replica, follower api.NodeID) Turn {
	t := Turn{Kind: Decision, From: r.Leader, Event: event.Event{Node: r.Leader, Peer: follower,
		Topic: r.Topic, Part: r.Part, From: r.Log.HW, To: r.Log.HW}}
	t.call(name)
	t.light(HighWatermark, r.Leader, r.Log.HW)
	return t
}

// waiting names the follower at whose log end the high watermark stands, if there is one.
func waiting(r *broker.Replica) []Turn {
	i := slices.IndexFunc(r.ISR, func(id api.NodeID) bool { return endOf(r, id) == r.Log.HW })
	if i < 0 {
		return nil
	}
	t := leaderTurn("hw-waits", r, r.ISR[i])
	t.Records = recordsIn(r, r.Log.HW, r.Log.EndOffset)
	t.compareEnds(r)
	return []Turn{t}
}

func proposals(w *world.World, q *api.AlterPartitionRequest) (turns []Turn) {
	r := replicaOf(w, q.Broker, q.TP)
	if r == nil {
		return nil
	}
	for _, f := range r.Books {
		var t Turn
		switch is, will := slices.Contains(r.ISR, f.ID), slices.Contains(q.ISR, f.ID); {
		case will && !is && q.Reason == why.FollowerCaughtUp:
			t = leaderTurn("caught-up", r, f.ID)
			t.compare("caught-up", f.LEO, r.Log.HW)
		case is && !will && q.Reason == why.FollowerLags:
			t = leaderTurn("lagging", r, f.ID)
			t.compare("lagging", w.Now.MS()-f.CaughtUpAt.MS(), w.Broker(q.Broker).Config.ReplicaLagMS)
		default:
			continue
		}
		t.light(LogEnd, f.ID, f.LEO)
		turns = append(turns, t)
	}
	return turns
}

// endOf is where a replica's log ends, as far as its leader knows.
func endOf(leader *broker.Replica, id api.NodeID) int64 {
	if i := slices.IndexFunc(leader.Books, func(f broker.Book) bool { return f.ID == id }); i >= 0 {
		return leader.Books[i].LEO
	}
	return leader.Log.EndOffset
}
