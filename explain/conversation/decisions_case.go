package conversation

import (
	"slices"

	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/world"
)

// caseOfEvent says what sets the turn of an event apart. The turn has its records, and the verdict
// of the core's first report if there is one, which it keeps unless something here says more. w is
// the world after all the events of its happening.
func caseOfEvent(t *Turn, events []event.Event, w *world.World) (Case, decision.Test) {
	e := &t.Event
	if t.Name == Fail && e.Why == why.FailDeadline {
		if p := w.Producer(w.Name(e.Node)); p != nil {
			return t.Case, decision.Test{Rule: decision.DeliveryTimeout,
				Value: p.Client.Config.DeliveryTimeoutMS}
		}
	}
	isUnreported := t.reports == nil && t.Records.Named != nil
	switch name := t.Name; {
	case isUnreported && (e.Kind == event.SendDone || e.Kind == event.TaskFailed):
		return decision.Sends, t.Test
	case isUnreported && name == AppendMarker && t.Records.Named[0].ProducerID < 0:
		return StopRecord, t.Test
	case name == Retry && displacesOlderBatch(e, events[:t.ref.Event]):
		return PutAhead, t.Test
	case name == Fail && e.Why == why.FailRetries && has(events, event.ClientTimeout):
		return NoRetries, t.Test
	case name == SendBlocks && awaitsDroppedMetadata(e, w):
		return droppedMetadata, t.Test
	case name == Refuse && e.Why == why.TxnNotVerified && senderAwaitsMarkers(e, w):
		return awaitsMarkers, t.Test
	case name == Drop && t.Test.Rule == decision.BelowMTRO:
		return decision.BelowLimit, t.Test
	case name == Roll && e.Why == why.RolledByRetention:
		return ForRetention, t.Test
	case name == Leader && e.To > 0 && !w.Broker(e.Node).Up:
		return LeaderIsDown, t.Test
	case name == SyncedSetting && e.Why == why.MirrorPicks && e.To == int64(mirror.Started):
		return Picked, t.Test
	case name == MirrorState && e.From == int64(mirror.Failed) && e.To == int64(mirror.Mirroring):
		return Retries, t.Test
	case name == GroupOffset && t.From.IsMaker() && t.Case == "":
		return ByMaker, t.Test
	case name == PositionReset && resetsToOpenTransaction(e, w):
		return BehindOpen, t.Test
	case name == Consume, name == Poll:
		return caseOfRead(t, w), t.Test
	}
	return t.Case, t.Test
}

// awaitsDroppedMetadata reports whether a call of send blocks on a topic that its producer once
// knew.
func awaitsDroppedMetadata(e *event.Event, w *world.World) bool {
	p := w.Producer(w.Name(e.Node))
	awaitsMetadata := e.Why == why.WaitMetadata && p != nil && len(p.Client.Calls) > 0
	return awaitsMetadata && p.HasDroppedMetadata(p.Client.Calls[0].TP.Topic)
}

func senderAwaitsMarkers(refusal *event.Event, w *world.World) bool {
	p := w.Producer(w.Name(refusal.Peer))
	return p != nil && w.AwaitsMarkers(p)
}

func caseOfRead(t *Turn, w *world.World) Case {
	e := &t.Event
	hasDuplicate := func(d world.DamagedRun) bool {
		isRead := d.Cluster == e.Peer.Cluster() && e.From < d.To && d.From < e.To
		return d.Kind == duplicated && isRead
	}
	passesOnlyMarkers := t.Name == Poll && eventview.Read(e).Records == 0 &&
		t.Case != decision.Filtered
	switch {
	case passesOnlyMarkers:
	case e.Why == why.RecordsReread:
		return ""
	case t.Case == "" && slices.ContainsFunc(w.DamagedRuns(t.Partition()), hasDuplicate):
		return OfDuplicate
	}
	return t.Case
}
