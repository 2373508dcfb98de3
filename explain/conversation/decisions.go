package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// alikeMax is how many events of one kind and reason get a cut in one happening. If there are more,
// the first and the last alikeMax/2 get one. Those between are only counted, unless the question is
// about their records.
const alikeMax = 24

// decisions are the turns of a happening's events and reports. w is the world after it.
func (r *reader) decisions(h *trace.Happening, w *world.World) (turns []*Turn) {
	type class struct {
		kind   event.Kind
		reason why.Why
	}
	before, after, omitted := map[class]int{}, map[class]int{}, Omitted{}
	turns, fails := r.resumptions(h, w), has(h.Events, event.ClientFailed)
	for i := range h.Events {
		after[class{h.Events[i].Kind, h.Events[i].Why}]++
	}
	for i := range h.Events {
		e := &h.Events[i]
		name, alike := nameOf(e, fails, w), class{e.Kind, e.Why}
		after[alike]--
		if kinds[name].role == housekeeping || failsNoSend(e, h.Events) {
			continue
		}
		t := r.ofEvent(h, i, name, w)
		if min(before[alike], after[alike]) >= alikeMax/2 {
			t.traits |= extra
			if !t.Records.any(r.names) || before[alike] >= 2*alikeMax {
				omitted.add(t)
				continue
			}
		}
		before[alike]++
		if t.Name == omitted.name {
			t.Omitted, omitted = omitted, Omitted{}
		}
		if t.Event.Why == why.RecordsReread {
			t.follow(r.resumptionOf(t))
		}
		turns = append(append(turns, r.leadingTo(t, h)...), t)
	}
	turns = withoutSwap(turns)
	mergeSimultaneous(turns)
	deferEffects(turns)
	return slices.Concat(turns, r.silent(h, w), r.queuedProposals(h))
}

// failsNoSend reports whether an event discards a batch whose calls of send have all thrown, so
// that nobody hears of it.
func failsNoSend(e *event.Event, events []event.Event) bool {
	isDropped := e.Why == why.TxnDropped || e.Why == why.TxnDroppedInError
	return e.Kind == event.ClientFailed && isDropped &&
		!slices.ContainsFunc(events, func(o event.Event) bool {
			return o.Kind == event.SendDone && batchOf(&o) == batchOf(e)
		})
}

// nameOf is the name of an event's turn, or "" if another turn says the same. batchFails is
// set if a batch fails in its happening.
func nameOf(e *event.Event, batchFails bool, w *world.World) Name {
	switch kind := e.Kind; {
	case kind == event.Lost, e.Why == why.LimitsAnnounced, e.Why == why.ShutdownGranted,
		kind == event.MirrorEnds && eventview.MirrorEnds(e).LeaderEpoch < 0,
		kind == event.MirrorState && e.From == e.To && e.Why == why.None,
		kind == event.Truncated && e.From == e.To:
		return ""
	case failsCall(e, batchFails):
		return CallFails
	case kind == event.LogStartMoved && e.Why == why.LeaderStartMoved &&
		w.Broker(e.Node).Leads(api.TP{Topic: e.Topic, Partition: e.Part}):
		return LogStart
	case e.Why == why.StartNotCheckpointed:
		return StartReturns
	case e.Why == why.MirrorPicks, e.Why == why.MirrorRights, e.Why == why.MirrorFollows:
		return SyncedSetting
	case kind == event.Refused && !refusesWrite(e):
		return RefuseCall
	case kind == event.Registered && e.Code != errcode.None:
		return NotRegistered
	case kind == event.ISRChanged && eventview.ISRChanged(e).Joined:
		return JoinsISR
	case kind == event.LeaderChanged && e.Why == why.MirrorRaised:
		return EpochRaised
	case kind == event.MirrorState && e.To == int64(mirror.Failed):
		return MirrorFailed
	case kind == event.TxnState &&
		(e.To == int64(txn.PrepareCommit) || e.To == int64(txn.PrepareAbort)):
		return TxnDecided
	}
	return Name(e.Kind.String())
}

// failsCall reports whether an application's call ends with an error that no other turn tells. The
// failure of a batch speaks for its sends.
func failsCall(e *event.Event, batchFails bool) bool {
	failsWithBatch := batchFails && eventview.ClientBatch(e).ID != 0
	isOwnResult := e.Kind == event.TxnCallDone || e.Kind == event.SendDone && !failsWithBatch
	return isOwnResult && fate.IsError(e)
}

// refusesWrite reports whether a broker rejects a batch, and not a read, a commit or an operator's
// command.
func refusesWrite(e *event.Event) bool { return e.Group == "" && e.Peer != 0 && e.Node.IsBroker() }

// ofEvent is the turn of a happening's event, with what the core has reported of it.
func (r *reader) ofEvent(h *trace.Happening, index int, name Name, w *world.World) *Turn {
	e := &h.Events[index]
	t := &Turn{Kind: Decision, From: e.Node, Event: *e, Test: testOf(e)}
	if t.Test.Rule == decision.SegmentMS {
		t.Test.Rule = ageRule(t, w)
	}
	t.ref.Event = index
	t.call(name)
	if t.has(acts) {
		t.Kind = Action
	} else if t.has(controller) {
		node := max(e.Node, h.Cause.Node)
		if e.Kind == event.LeaderChanged {
			node = max(node, api.NodeID(e.From))
		}
		t.From = api.Controller(node.Cluster())
	}
	for i := range h.Decisions {
		d := &h.Decisions[i]
		if d.Event == *e || t.isClampedBy(d) {
			t.reports = append(t.reports, *d)
		}
	}
	r.locate(t, w)
	if len(t.reports) > 0 {
		r.take(t, &t.reports[0])
	}
	r.qualify(t, h, w)
	t.Case, t.Test = caseOfEvent(t, h.Events, w)
	t.joinCopyReader(w)
	return t
}

// isClampedBy reports whether a decision has cut back the offset that a turn gives a group. That
// report does not have the turn's event, so it is found by group and partition.
func (t *Turn) isClampedBy(d *trace.Decision) bool {
	isSameOffset := d.Event.Group == t.Event.Group && partitionOf(d) == t.Partition()
	return d.Verdict == decision.Clamped && t.Event.Kind == event.GroupOffset && isSameOffset
}

// joinCopyReader tells an application that reads a topic and its copy as one consumer.
func (t *Turn) joinCopyReader(w *world.World) {
	if m := w.MemberByID(t.From); m != nil && m.CopyOf != 0 {
		t.From, t.Event.Node = m.CopyOf, m.CopyOf
	}
}

// locate finds the records and the objects that an event names.
func (r *reader) locate(t *Turn, after *world.World) {
	e, tp, node := &t.Event, t.Partition(), t.Event.Node
	switch e.Kind {
	case event.Appended, event.Fetched, event.Duplicate:
		t.Records = r.inLog(after, node, tp, e.From, e.To)
	case event.RecordRemoved, event.RecordKept:
		t.Records = r.inLog(r.kept, node, tp, e.From, e.From)
		if e.Why == why.RecordSuperseded {
			t.light(RecordAt, node, eventview.RecordSuperseded(e).Successor)
		}
	case event.Truncated:
		t.Records = r.inLog(r.kept, node, tp, e.To, e.From-1)
		if e.To > e.From {
			t.Records = r.inLog(r.kept, node, tp, 0, e.From)
		}
	case event.LogStartMoved:
		t.Records = r.inLog(r.kept, node, tp, min(e.From, e.To), max(e.From, e.To)-1)
	case event.SendDone:
		r.addSend(t, e, after)
		return
	case event.TaskFailed:
		r.locateRefused(t, after)
		return
	case event.HighWatermarkMoved:
		t.Records = r.inLog(after, node, tp, e.From, e.To-1)
		return
	case event.SegmentRemoved, event.RemoteCopied:
		t.light(Segment, node, e.From)
		t.Records = r.inLog(r.kept, node, tp, e.From, e.To)
		return
	case event.Rolled:
		t.light(Segment, node, e.From)
	case event.BatchEmptied:
		t.light(RecordAt, node, e.From)
	case event.CleanStarted:
		t.lightDirty(replicaOf(r.kept, node, tp))
	case event.MapBuilt:
		t.nameMapped(r.inLog(r.kept, node, tp, e.From, e.To-1))
	case event.LeaderChanged, event.ISRChanged, event.Refused:
		t.light(Replica, node, 0)
	case event.CleanBelow:
		t.light(CleanOffset, node, eventview.CleanBelow(e).MCCO)
	}
	t.lightRecords(node, t.Records)
	if e.Kind == event.Appended && t.Records.Count > 0 {
		t.nameAppend()
	}
}

// addSend gives a turn the record of a SendDone event.
func (r *reader) addSend(t *Turn, done *event.Event, w *world.World) {
	id := r.Walker.InProducer(w, done.Node, eventview.SendDone(done).Send)
	if row := r.ledger.Row(id); row != nil {
		r.collect(&t.Records)(row.Record)
	}
}

// nameAppend renames a write of a marker, of a transaction's records or of a single tombstone.
func (t *Turn) nameAppend() {
	switch record := t.Records.Named[0]; {
	case record.Marker != "":
		t.call(AppendMarker)
	case record.ProducerID >= 0:
		t.call(AppendTxn)
	case record.Tombstone && t.Records.Count == 1:
		t.call(AppendTombstone)
	}
}

func has(events []event.Event, kinds ...event.Kind) bool {
	return slices.ContainsFunc(events,
		func(e event.Event) bool { return slices.Contains(kinds, e.Kind) })
}

// qualify adds what the rest of its happening says of an event's turn.
func (r *reader) qualify(t *Turn, h *trace.Happening, w *world.World) {
	e := &t.Event
	switch t.Name {
	case Retry, Fail, Renumber, BumpWanted, Timeout:
		r.noteAttempt(t)
		if t.Name == Fail && t.Records.Count == 0 { // it has never left its producer
			for i := range h.Events {
				if done := &h.Events[i]; done.Kind == event.SendDone &&
					batchOf(done) == batchOf(e) {
					r.addSend(t, done, w)
				}
			}
		}
	case MemberLeft:
		r.qualifyExpiry(t, h.At)
	case Up, Down:
		t.partOf = r.command // one of many that a command starts or stops
	case Clean, Map:
		if isFruitless(t, h) {
			t.role = housekeeping
		}
	case LeavesISR:
		if r.hasAskedToStop(e.Node, h) {
			t.Event.Why = why.BrokerStopped
		}
	case Truncate:
		r.linkTruncation(t, w)
	case Watermark:
		r.endWait(t, h.At)
	case Translated:
		r.mergeTranslation(t, h.At)
	case Consume, Poll:
		if m := w.MemberByID(e.Node); m == nil || !m.CommitsFirst {
			r.addToReads(t)
		}
		t.qualifyRead()
	case Commit:
		r.noteCommit(t)
	case PositionReset:
		t.qualifyReset(w)
	}
}

// isFruitless reports whether a turn of a cleaner pass explains nothing. Neither the start nor the
// offset map does if a timer has begun the pass and it judges no record. The map also explains
// nothing if no record is superseded.
func isFruitless(t *Turn, h *trace.Happening) bool {
	isIdle := h.Cause.Kind == event.CauseTimer &&
		!has(h.Events, event.RecordRemoved, event.RecordKept)
	supersedes := func(e event.Event) bool { return e.Why == why.RecordSuperseded }
	return isIdle || t.Name == Map && !slices.ContainsFunc(h.Events, supersedes)
}

// hasAskedToStop reports whether a happening is the arrival of a request from a broker that shuts
// down in an orderly way within the same step.
func (r *reader) hasAskedToStop(broker api.NodeID, h *trace.Happening) bool {
	stops := func(e event.Event) bool {
		return e.Kind == event.BrokerDown && e.Node == broker && e.Why == why.BrokerStopped
	}
	isItsRequest := h.Message != nil && h.Message.From == broker
	return isItsRequest && slices.ContainsFunc(r.timeline.Step(h.Step).Events, stops)
}

// linkTruncation ties a truncation to the copy that it undoes, and to the response that asks for
// it.
func (r *reader) linkTruncation(t *Turn, w *world.World) {
	e := &t.Event
	t.follow(latest(r.turns, func(o *Turn) bool {
		return o.Name == Copy && o.From == t.From && o.Records.any(
			func(copied Record) bool { return r.follows(copied) && t.Records.has(copied) })
	}))
	switch own := replicaOf(w, e.Node, t.Partition()); {
	case e.Why == why.MirrorAligned:
		t.follow(latest(r.turns, called(MirrorsAnswer)))
	case e.Why == why.BelowLeaderStart, e.Why == why.AboveLeaderEnd:
		t.follow(latest(r.turns, func(o *Turn) bool {
			return o.Name == Declined && o.To == t.From && o.Partition() == t.Partition() &&
				o.Field("errorCode") == errcode.OffsetOutOfRange.String()
		}))
	case own != nil && own.Leader != e.Node && e.Why == why.Diverged:
		t.traits |= replicates
	}
}

// resetsToOpenTransaction reports whether auto.offset.reset=latest has taken a member to a last
// stable offset that is below the high watermark.
func resetsToOpenTransaction(e *event.Event, w *world.World) bool {
	m := w.MemberByID(e.Node)
	leader := replicaOf(w, e.Peer, api.TP{Topic: e.Topic, Partition: e.Part})
	if m == nil || leader == nil || e.Why != why.NoCommittedOffset {
		return false
	}
	return m.Config.ReadCommitted && m.Config.Reset == "latest" && e.To < leader.Log.HW
}

// addToReads remembers the records of a read until its consumer's next commit.
func (r *reader) addToReads(t *Turn) {
	own := route{node: t.Event.Node, TP: t.Partition()}
	covered := r.reads[own]
	for _, record := range t.Records.Named {
		r.collect(&covered)(record)
	}
	r.reads[own] = covered
}

// noteCommit gives a commit the records that its consumer has read since the previous one.
func (r *reader) noteCommit(t *Turn) {
	own := route{node: t.Event.Node, TP: t.Partition()}
	t.Records, r.reads[own] = r.reads[own].coveredBy(t.Event.To)
	if t.Event.To == 0 {
		t.role = housekeeping
	}
}

// qualifyReset decides how much a reset of a consumer's position matters.
func (t *Turn) qualifyReset(w *world.World) {
	t.traits |= early
	switch e := &t.Event; {
	case e.Why == why.ApplicationSeeked: // the turn of the command says so already
		t.role = housekeeping
	case resetsToOpenTransaction(e, w):
		t.role = mishap
	case e.From < 0 && e.To == 0: // a consumer without a position starts at offset 0
		t.role = mechanics
	default:
		t.role = mishap
	}
}

// qualifyRead gives a poll or a consume its role, by what it has returned.
func (t *Turn) qualifyRead() {
	e := &t.Event
	if t.Name == Poll && eventview.Read(e).Records == 0 {
		t.traits |= extra
		if t.Case != decision.Filtered { // it has passed only markers
			t.role = housekeeping
			return
		}
	}
	if t.Name == Poll && (t.Case == decision.Blocked || e.Why == why.RecordsReread) {
		t.role = mishap
	}
}

// mergeTranslation explains a group's new offset by its translation. MirrorMaker 2 sets the offset
// first, and the checkpoint that has the numbers is written after it.
func (r *reader) mergeTranslation(t *Turn, now api.Time) {
	set := latest(r.turns, func(o *Turn) bool {
		return o.Name == GroupOffset && o.Event.Group == t.Event.Group &&
			o.Partition() == t.Partition() && o.Event.To == t.Event.To
	})
	if set != nil && set.At.Add(shortPause) > now {
		set.Name, set.Event, set.Test, t.partOf = t.Name, t.Event, t.Test, set
		set.follow(latest(r.turns, func(o *Turn) bool {
			return o.Name == Commit && o.Event.To == t.Event.From && o.Event.Part == t.Event.Part
		}))
		set.follow(latest(r.turns, func(o *Turn) bool {
			return o.Name == MakerSynced && t.Test.Rule != "" && o.Event.From == t.Test.Value &&
				o.Event.Part == t.Event.Part
		}))
	}
}
