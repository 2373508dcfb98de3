package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// silentNames are the turns of the decisions that emit no event.
var silentNames = map[decision.Verdict]Name{
	decision.WaitsForFollower: WatermarkWaits, decision.WaitsForJoining: WatermarkWaits,
	decision.WaitsForFetch: WatermarkWaits, decision.WaitsForMinISR: WatermarkHeld,
	decision.ProposesJoin: CaughtUp, decision.ProposesRemoval: Lagging,
	decision.LacksRecords: TakesOver, decision.KeepsSegment: KeepSegment,
	decision.Rewinds:      MakerRewound,
	decision.SkipsRecords: MakerSkips,
}

func partitionOf(d *trace.Decision) api.TP {
	return api.TP{Topic: d.Event.Topic, Partition: d.Event.Part}
}

// take gives a turn the verdict, the test and the records of a report, and lights what it compares.
func (r *reader) take(t *Turn, d *trace.Decision) {
	e := &t.Event
	t.Case, t.Test, t.Numbers = d.Verdict, d.Test, slices.Concat(t.Numbers, d.Numbers)
	if d.Log != nil {
		t.Records = r.atOffsets(r.placeOfLog(d), d.Log, d.Offsets)
		t.Others = r.atOffsets(r.placeOfLog(d), d.Log, d.Others)
	}
	switch {
	case d.Verdict == decision.Differs:
		t.lightRecords(e.Peer, t.Others)
	case t.Name == Consume, t.Name == Poll:
		t.lightRecords(e.Peer, t.Records)
	}
	switch d.Test.Rule {
	case decision.HighWatermark:
		t.light(HighWatermark, e.Node, d.Test.Value)
		t.lightSet(LogEnd)
	case decision.MTRO:
		t.lightSet(CleanOffset)
	case decision.CaughtUp, decision.Lagging:
		t.light(LogEnd, e.Peer, e.From)
	case decision.Lacks:
		t.light(LogEnd, e.Node, d.Test.Value)
	case decision.BeyondEnd:
		if e.Node.IsMaker() {
			source := r.kept.Maker(r.kept.Name(e.Node)).Ends[mirrormaker.Source]
			leader, _ := r.kept.ActiveLeader(source, partitionOf(d))
			t.light(LogEnd, leader, d.Test.Limit)
		}
	case decision.LogStart:
		t.light(RecordAt, e.Peer, e.From)
	case decision.LocalStart:
		t.From = e.Peer
	}
}

// placeOfLog is the partition whose log a report refers to. If the report is about records that a
// mirror lacks or skips, that is the mirror's source partition.
func (r *reader) placeOfLog(d *trace.Decision) fate.Place {
	e := &d.Event
	if d.Verdict != decision.Behind && d.Verdict != decision.SkipsRecords {
		return placeOf(cmp.Or(e.Peer, e.Node), partitionOf(d))
	}
	for _, m := range r.kept.Mirroring() {
		// MirrorMaker 2 reports as a node of its own, and a mirror as a broker of its target.
		isReporter := m.Target == e.Node.Cluster()
		if m.MirrorMaker {
			isReporter = m.Name == r.kept.Name(e.Node)
		}
		for _, p := range m.Partitions {
			if isReporter && p.Target.TP == partitionOf(d) {
				return fate.Place(p.Source)
			}
		}
	}
	return fate.Place{TP: partitionOf(d)}
}

// locateRefused finds the record at which a task of MirrorMaker 2 has failed, in its source.
func (r *reader) locateRefused(t *Turn, w *world.World) {
	e := &t.Event
	if e.From < 0 {
		return
	}
	source := api.TP{Topic: int32(eventview.TaskFailed(e).SourceTopic), Partition: e.Part}
	leader, _ := w.ActiveLeader(w.MakerOf(e.Node).Ends[mirrormaker.Source], source)
	if leader == 0 {
		return
	}
	t.Records = r.inLog(w, leader, source, e.From, e.From)
}

func (t *Turn) lightSet(part Part) {
	for _, m := range t.Test.Set {
		t.light(part, api.NodeID(m.Node), m.Value)
	}
}

func (r *reader) ofReport(d *trace.Decision, name Name) *Turn {
	t := &Turn{Kind: Decision, From: d.Event.Node, Event: d.Event}
	t.call(name)
	r.take(t, d)
	t.Case, t.Test = caseOfReport(d, name)
	return t
}

// caseOfReport is a report's verdict, unless the name of its turn says all of that.
func caseOfReport(d *trace.Decision, name Name) (Case, decision.Test) {
	switch {
	case name == Resume:
		return "", untested
	case name == KeepSegment, name == Drop, name == TakesOver && d.Test.Rule == "":
		return "", d.Test
	}
	return d.Verdict, d.Test
}

// resumptions are the turns of the members that take their group's offset, before they read.
func (r *reader) resumptions(h *trace.Happening, w *world.World) (turns []*Turn) {
	for i := range h.Decisions {
		if d := &h.Decisions[i]; d.Verdict == decision.Resumes {
			t := r.ofReport(d, Resume)
			t.Kind, t.reports = Action, h.Decisions[i:i+1]
			t.Event.Why = why.RecordsReread // it has the same causes as a reread
			if m := w.MemberByID(t.From); m != nil {
				leader, _ := w.ActiveLeader(m.Cluster, t.Partition())
				t.light(GroupCommit, leader, t.Event.From)
			}
			t.joinCopyReader(w)
			turns = append(turns, t)
		}
	}
	return turns
}

// silent are the turns of a happening's decisions that have no event.
func (r *reader) silent(h *trace.Happening, w *world.World) (turns []*Turn) {
	for i := range h.Decisions {
		d := &h.Decisions[i]
		name := silentNames[d.Verdict]
		if name == "" {
			continue
		}
		t, e := r.ofReport(d, name), &d.Event
		switch name {
		case WatermarkWaits, WatermarkHeld:
			if r.repeatsWait(t) {
				continue
			}
			r.beginWait(t, h, w)
		case KeepSegment:
			t.light(Segment, e.Node, e.From)
			if e.Why == why.TooYoung ||
				e.Why == why.LocalTooYoung {
				continue // that is true of most logs at most times
			}
		case TakesOver:
			t.Records = r.written(t.Partition(), e.Node, e.Peer, e.From, e.To)
			if t.Records.Named == nil && e.Peer != 0 { // they are older than the conversation
				t.Records.Named = r.inLog(r.start, e.Peer, t.Partition(), e.From, e.To).Named
			}
			if t.Test.Rule == "" {
				t.traits |= extra
			}
		}
		turns = append(turns, t)
	}
	return turns
}

// queuedProposals repeats a leader's verdict on a follower at the moment when its AlterPartition
// leaves, if that request has had to wait for an earlier one. The repeat is a part of the original
// verdict. It exists because published links count it among the cuts.
func (r *reader) queuedProposals(h *trace.Happening) (turns []*Turn) {
	if h.Message == nil || h.Message.Request.Kind != api.AlterPartition {
		return nil
	}
	for _, m := range h.Sent {
		if body, ok := m.Request.Body.(*api.AlterPartitionRequest); ok && !m.Answer {
			if made := latest(r.turns, func(t *Turn) bool {
				return called(CaughtUp, Lagging)(t) && t.From == m.From && t.Partition() == body.TP
			}); made != nil {
				again := *made
				again.links = links{partOf: made}
				turns = append(turns, &again)
			}
		}
	}
	return turns
}

// written are the records that were appended at some offsets in a leader's cluster, whoever has
// them now. writer is 0 if it is not known.
func (r *reader) written(tp api.TP, leader, writer api.NodeID, from, last int64) (s Records) {
	for _, t := range r.turns {
		isByWriter := t.From.Cluster() == leader.Cluster() && (writer == 0 || t.From == writer)
		if t.Event.Kind != event.Appended || t.Partition() != tp || !isByWriter {
			continue
		}
		for _, record := range t.Records.Named {
			if from <= record.Offset && record.Offset <= last {
				s.Named = slices.DeleteFunc(s.Named,
					func(old Record) bool { return old.Offset >= record.Offset })
				r.collect(&s)(record)
			}
		}
	}
	s.Count = last + 1 - from
	return s
}

// repeatsWait reports whether a wait of the high watermark is the same as the leader's last one.
func (r *reader) repeatsWait(t *Turn) bool {
	old := r.waits[route{node: t.From, TP: t.Partition()}]
	return old != nil && old.Event == t.Event && slices.Equal(old.Test.Set, t.Test.Set)
}

// beginWait makes a turn its leader's current wait of the high watermark, and gives it the records
// that wait. An earlier wait for the same records becomes housekeeping if it was only brief.
func (r *reader) beginWait(t *Turn, h *trace.Happening, w *world.World) {
	e, leader := &t.Event, route{node: t.From, TP: t.Partition()}
	old := r.waits[leader]
	from := e.From
	goesOn := old != nil && old.Event.From == e.From && old.Name == t.Name
	if goesOn && old.Event.To < e.To {
		from = old.Event.To + 1 // only these records begin to wait
	}
	if old != nil && old.Event.To == e.To && old.At.Add(briefWait) > h.At {
		old.role = housekeeping
	}
	r.waits[leader], t.At = t, h.At
	t.Records = r.inLog(w, t.From, t.Partition(), from, e.To)
	if !waitHasCut(t, h) {
		t.traits |= extra
	}
	if t.Name == WatermarkHeld {
		t.light(HighWatermark, t.From, e.From)
	}
}

// waitHasCut reports whether a wait of the high watermark has a cut of its own in its Address. Only
// two kinds have: a hold at a write, and a wait at a Fetch that moves nothing. A cut for any other
// would renumber the turns that published links name.
func waitHasCut(wait *Turn, h *trace.Happening) bool {
	if wait.Name == WatermarkHeld {
		return has(h.Events, event.Appended)
	}
	isFetch := h.Message != nil && !h.Message.Answer && h.Message.Request.Kind == api.Fetch
	return isFetch && !has(h.Events, event.HighWatermarkMoved)
}

// briefWait is the time within which ordinary replication ends.
const briefWait = 200 * api.Millisecond

// endWait lowers to mechanics the waits that a move of the high watermark ends within shortPause.
func (r *reader) endWait(moved *Turn, now api.Time) {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(shortPause) > now; i-- {
		t := r.turns[i]
		if t.Name == WatermarkWaits && t.sharesLog(moved) && t.Event.To < moved.Event.To {
			t.role = min(t.role, mechanics)
		}
	}
}

// leadingTo are the tests and reports that come before the turn of an event.
func (r *reader) leadingTo(t *Turn, h *trace.Happening) (turns []*Turn) {
	e := &t.Event
	for i := range h.Decisions {
		switch d := &h.Decisions[i]; {
		case d.Event.Node != e.Node || partitionOf(d) != t.Partition():
		case d.Verdict == decision.DropsHeader && t.Name == Cleaned && len(turns) < alikeMax:
			drop := r.ofReport(d, Drop)
			drop.light(RecordAt, e.Node, d.Event.From)
			turns = append(turns, drop)
		case d.Verdict == decision.RecallsReport && (t.Name == Clean || t.Name == CleanSkipped):
			turns = append(turns, r.recall(d, t)...)
		}
	}
	switch {
	case t.Name == Lookup && len(t.reports) > 0:
		return t.beforeScan()
	case t.Name == Roll && t.Test.Rule != "":
		due := *t
		due.call(RollDue)
		due.Lit, t.Test = nil, untested
		due.light(Segment, e.Node, e.To)
		t.follow(&due)
		return []*Turn{&due}
	}
	return turns
}

// recall makes two turns for a cleaner that goes by a replica's earlier report: the report, and the
// limit that it holds back. It makes none if the conversation has that limit's turn already.
func (r *reader) recall(d *trace.Decision, cleaning *Turn) (turns []*Turn) {
	held := latest(r.turns,
		func(t *Turn) bool { return t.Name == LimitHeld && t.Event.Peer == d.Event.Peer })
	if held == nil {
		report := r.ofReport(&trace.Decision{Event: d.Event}, LastReport)
		report.light(CleanOffset, d.Event.Peer, eventview.LimitHeld(&d.Event).Reported)
		held = r.ofReport(&trace.Decision{Event: d.Event, Test: d.Test}, LimitHeld)
		held.follow(report)
		turns = []*Turn{report, held}
	}
	if cleaning.Case == decision.HeldByMTRO {
		cleaning.follow(held)
	}
	return turns
}

// beforeScan makes the two turns that come before the scan in a lookup of an offset: the choice of
// a segment, and the search of its index. The lookup's own turn becomes the scan.
func (t *Turn) beforeScan() []*Turn {
	segment, start := *t, t.reports[len(t.reports)-1].Test
	segment.call(LookupSegment)
	segment.light(Segment, t.From, t.Test.Value)
	t.Test = untested
	t.note(scanStart, start.Value)
	index := *t
	index.call(LookupIndex)
	if start.Rule == decision.IndexEntry {
		index.retell(Entry, start)
	}
	index.light(RecordAt, t.From, start.Value)
	t.retell(Scan, untested)
	t.follow(&index)
	return []*Turn{&segment, &index}
}
