package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/trace"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/core/world"
)

// alikeMax is how many events of one kind and reason become turns in one happening. Of more, the
// middle ones are left out: a picture of a long log shows its ends.
const alikeMax = 24

func classOf(e *event.Event) event.Event { return event.Event{Kind: e.Kind, Why: e.Why} }

// decisions are the turns of a happening's events. w is the world after it.
func (r *reader) decisions(h *trace.Happening, w *world.World) (turns []Turn) {
	before, after := map[event.Event]int{}, map[event.Event]int{}
	for i := range h.Events {
		after[classOf(&h.Events[i])]++
	}
	for _, e := range h.Events {
		t := Turn{Kind: Decision, From: e.Node, Event: e}
		class := classOf(&e)
		after[class]--
		if t.call(nameOf(&e)); t.rank == housekeeping ||
			min(before[class], after[class]) >= alikeMax/2 {
			continue
		}
		before[class]++
		if t.has(acts) {
			t.Kind = Action
		} else if t.has(controller) {
			t.From = api.Controller(max(e.Node, h.Cause.Node, oldLeader(&e)).Cluster())
		}
		t.locate(r.kept, w)
		t.addTest(w)
		t.addMirrorTest(w)
		r.weigh(&t, h)
		if t.joinCopyReader(w); t.resetsInEmptyLog(w) {
			t.rule = rule{}
		}
		if e.Kind == event.CleanSkipped || e.Kind == event.CleanStarted {
			if held := heldLimit(r.kept, &t); held != nil &&
				!r.hasTold(event.LimitHeld, held[0].Event.Peer) {
				turns = append(turns, held...)
			}
		}
		turns = append(turns, t.beforeScan(w)...)
		turns = append(turns, droppedHeaders(r.kept, w, &t)...)
		if e.Kind == event.Rolled && t.Test != nil {
			due := t
			due.call("roll-due")
			turns, t.Test, t.Lit = append(turns, due), nil, nil
			t.light(Segment, e.Node, e.From)
		}
		turns = append(turns, t)
	}
	return deferEffects(mergeSimultaneous(withoutSwap(turns)))
}

// weigh adjusts a turn to what has happened around it.
func (r *reader) weigh(t *Turn, h *trace.Happening) {
	e := &t.Event
	elects := func(o event.Event) bool { return o.Kind == event.LeaderChanged && o.Node == e.Node }
	stops := func(o event.Event) bool {
		return o.Kind == event.BrokerDown && o.Node == e.Node && o.A == 0
	}
	switch {
	case t.Name == "isr" && slices.ContainsFunc(r.timeline.Step(h.Step).Events, stops):
		t.Case = "stopping"
	case e.Kind == event.ClientRetry:
		id := batchID{e.Node, e.From}
		t.Records = r.batches[id].records
		r.batches[id] = batch{records: t.Records, retry: *e}
		if isPutAhead(e, h.Events) {
			t.Case, t.rule = "ahead", rule{essential, whole}
		}
	case e.Kind == event.ClientFailed && e.Code == errcode.RequestTimedOut &&
		e.Why == why.FailRetries:
		t.Case = "no-retries"
	case t.Name == "p-bump-wanted" && slices.ContainsFunc(h.Events, failsBatch):
		t.Case = "failed"
	case e.Kind == event.BrokerUp && h.Index > 0: // one of many that a command starts
		t.rule = rule{}
	case t.Name == "isr-joined" && slices.ContainsFunc(h.Events, elects):
		t.rule = rule{traits: early}
	case (e.Kind == event.CleanStarted || e.Kind == event.MapBuilt) &&
		h.Cause.Kind == event.CauseTimer && !slices.ContainsFunc(h.Events, isVerdict),
		e.Kind == event.MapBuilt && e.A == 0, e.Kind == event.OffsetCommitted && e.To == 0,
		e.Kind == event.LimitHeld && slices.ContainsFunc(h.Events, raisesLimits):
		t.rule = rule{traits: early}
	case e.Kind == event.ClientEpoch && e.B == 0 && !r.hasTold(event.Appended, e.Node),
		e.Why == why.EvidenceNotClean, e.Why == why.EpochRaised:
		t.rank = companion
	case e.Kind == event.Rolled && slices.ContainsFunc(h.Events, removesSegment):
		t.Case, t.rank, t.Lit = "retention", supporting, nil
		t.light(Segment, e.Node, e.From)
	case e.Kind == event.PositionReset:
		t.Case, t.traits = e.Why.Key(), t.traits|early
	case e.Why == why.MirrorPicks && e.To == int64(mirror.Started):
		t.Case = "picked"
	case e.Why == why.MarkerHasData:
		t.rank, t.traits = supporting, early|once
	case e.Why == why.TombstoneWaits, e.Why == why.MarkerWaits:
		t.traits |= once
	case e.Why == why.MirrorAligned:
		r.recall("describe-cluster-mirrors")
		t.traits |= whole
	}
	if e.Code == errcode.NotLeaderOrFollower && e.Kind != event.ClientFailed {
		t.rank = detail
	}
}

// hasTold reports whether an earlier turn has an event about a peer.
func (r *reader) hasTold(kind event.Kind, peer api.NodeID) bool {
	return slices.ContainsFunc(r.turns,
		func(t Turn) bool { return t.Event.Kind == kind && t.Event.Peer == peer })
}

func isVerdict(e event.Event) bool {
	return e.Kind == event.RecordRemoved || e.Kind == event.RecordKept
}

func removesSegment(e event.Event) bool { return e.Kind == event.SegmentRemoved }

func failsBatch(e event.Event) bool { return e.Kind == event.ClientFailed }

func raisesLimits(e event.Event) bool { return e.Kind == event.LimitsRaised }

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
		kind == event.MirrorEnds && e.A < 0,
		kind == event.MirrorState && e.From == e.To && e.Why == why.None,
		kind == event.Truncated && e.From == e.To, kind == event.MemberFetched && e.A == 0:
		return ""
	case e.Why == why.MirrorPicks, e.Why == why.MirrorRights, e.Why == why.MirrorFollows:
		return "synced-setting"
	case kind == event.Refused && (e.Group != "" || e.Peer == 0 || !e.Node.IsBroker()):
		return "refuse-call" // a read, a commit or an operator's command, and no write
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
		t.explainRead(after)
	case event.HighWatermarkMoved:
		t.Records = recordsIn(replicaOf(after, node, tp), e.From, e.To-1)
		return
	case event.Rolled:
		t.light(Segment, node, e.To)
	case event.SegmentRemoved, event.RemoteCopied:
		t.light(Segment, node, e.From)
		t.Others = recordsIn(replicaOf(before, node, tp), e.From, e.To)
	case event.BatchEmptied:
		t.light(RecordAt, node, e.From)
	case event.CleanStarted:
		t.lightDirty(replicaOf(before, node, tp))
	case event.MapBuilt:
		t.nameMapped(replicaOf(before, node, tp))
	case event.LeaderChanged:
		t.light(Replica, node, 0)
		t.nameRemovedReplica(before, after)
	case event.ISRChanged, event.Refused:
		t.light(Replica, node, 0)
	case event.CleanBelow:
		t.light(CleanOffset, node, e.A)
	}
	lit := t.Records
	if t.Case == "differs" {
		lit = t.Others
	}
	for _, r := range lit {
		t.light(RecordAt, node, r.Offset)
	}
	if e.Kind == event.Appended && len(t.Records) == 1 {
		if t.Records[0].Marker != "" {
			t.call("append-marker")
		} else if t.Records[0].Tombstone {
			t.call("append-tombstone")
		} else if t.Records[0].ProducerID >= 0 {
			t.call("append-txn")
		}
	}
}
