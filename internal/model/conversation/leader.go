package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/trace"
	"highwater/core/why"
	"highwater/core/world"
)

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
			t.compare("lagging", w.Now.MS()-f.CaughtUpAt.MS(),
				w.Broker(q.Broker).Config.ReplicaLagMS)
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

// heldLimit restates what holds the MTRO when a leader's cleaner comes, because the reports may be
// much older than the conversation.
func heldLimit(w *world.World, cleaning *Turn) []Turn {
	r := replicaOf(w, cleaning.From, cleaning.partition())
	if r == nil || r.Coordinator == nil || !r.Coordinator.Leads {
		return nil
	}
	holder := r.Coordinator.Held
	if holder.Node == 0 || holder.Node == r.Leader || holder.At != r.Coordinator.MTRO {
		return nil
	}
	report := Turn{Kind: Decision, From: r.Leader, Event: event.Event{Kind: event.LimitHeld,
		Node: r.Leader, Peer: holder.Node, Topic: r.Topic, Part: r.Part, A: int64(holder.At),
		Why: why.TombstonesHeld}}
	held := report
	report.call("last-report")
	report.light(CleanOffset, holder.Node, int64(holder.At))
	held.call("limit-held")
	held.addTest(w)
	if cleaning.Event.Why == why.NothingToClean {
		cleaning.Name = "clean-held"
		cleaning.compareTombstones(r)
	}
	return []Turn{report, held}
}

// compareTombstones lights the tombstones that the MTRO keeps, and tests the first.
func (t *Turn) compareTombstones(r *broker.Replica) {
	mtro := int64(r.Coordinator.MTRO)
	for _, kept := range slices.Backward(recordsIn(r, mtro, r.Log.EndOffset)) {
		if kept.Tombstone {
			t.compare("held-by-mtro", kept.Offset, mtro)
			t.light(RecordAt, t.From, kept.Offset)
		}
	}
}

// takeovers are those of leaders that lack acknowledged records. The loss is final only when such a
// broker learns of its election.
func takeovers(h *trace.Happening, before, after *world.World) (turns []Turn) {
	if h.Message == nil || !h.Message.Answer || h.Message.Request.Kind != api.FetchMetadataLog {
		return nil
	}
	for _, d := range HarmBetween(before, after) {
		r := replicaOf(after, h.Message.To, d.TP)
		if d.Kind != "lost" || r == nil || r.Leader != h.Message.To || d.To <= r.Log.EndOffset {
			continue
		}
		if n := len(turns); n == 0 || turns[n-1].partition() != d.TP {
			turns = append(turns, leaderTurn("takes-over", r, 0))
		}
		if t := &turns[len(turns)-1]; t.Test == nil || t.Test.Operands[1] < d.To {
			t.Event.To, t.Lit = r.Log.EndOffset, nil
			t.compare("lacks", r.Log.EndOffset, d.To)
			t.light(LogEnd, r.Leader, r.Log.EndOffset)
		}
	}
	return turns
}

// nameRemovedReplica tells the new epoch with which a reassignment ends by the replica that leaves.
func (t *Turn) nameRemovedReplica(before, after *world.World) {
	e := &t.Event
	if t.Name != "leader" || e.From != e.To || replicaOf(before, e.Node, t.partition()) == nil {
		return
	}
	was := before.Of(e.Node).Partition(e.Topic, e.Part)
	is := after.Of(e.Node).Partition(e.Topic, e.Part)
	for i := 0; was != nil && is != nil && i < len(was.Replicas); i++ {
		if id := was.Replicas[i]; !slices.Contains(is.Replicas, id) {
			t.Case, e.Peer = "reassigned", id
		}
	}
}
