package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/core/world"
)

// addMirrorTest gives a decision of a mirror or of MirrorMaker 2 the numbers that it went by.
func (t *Turn) addMirrorTest(w *world.World) {
	e := &t.Event
	if e.Kind == event.Translated {
		t.addTranslation(w)
		return
	}
	if !e.Node.IsBroker() || e.Topic < 0 {
		return
	}
	copied := w.Of(e.Node).LeaderReplica(e.Topic, e.Part)
	if copied == nil || copied.Mirror == nil {
		return
	}
	switch source := copied.Mirror.At; {
	case e.Why == why.MirrorGroups:
		t.addClamp(w.Pointers(source, t.partition()), copied)
	case e.Kind == event.MirrorEnds:
		t.addShortfall(longestReplica(w, source, t.partition()))
	case t.Name == "mirror-failed" && e.C > 0 && e.C != int64(mirror.Final):
		most := w.Of(e.Node).Config.Mirror.Attempts
		if t.compare("attempts-left", e.C, most); e.C >= most {
			t.Case, t.Test.Name = "last", "attempts-spent"
		}
	case e.Kind == event.MirrorState && e.From == int64(mirror.Failed) &&
		e.To == int64(mirror.Mirroring):
		t.Case = "retry"
		t.traits |= once
	case e.Why == why.MirrorRaised && copied.Mirror.State == mirror.Stopping:
		t.Case, t.Test = "stopping", nil
	}
}

// addClamp shows a group's offset in the source against the end of the copy.
func (t *Turn) addClamp(source []world.Pointer, copied *broker.Replica) {
	for _, p := range source {
		if p.Committed() && p.Group == t.Event.Group && p.Offset > t.Event.To &&
			t.Event.To == copied.Log.EndOffset {
			t.Case = "clamped"
			t.note("source", p.Offset)
			t.compareLowest("clamp", []int64{p.Offset, copied.Log.EndOffset}, t.Event.To)
			t.light(LogEnd, copied.Leader, copied.Log.EndOffset)
		}
	}
}

// addShortfall names what the source has beyond the point at which its mirror stops.
func (t *Turn) addShortfall(node api.NodeID, source *broker.Replica) {
	stopped := t.Event.B
	if source == nil || source.Log.EndOffset <= stopped {
		return
	}
	t.Case, t.rank = "behind", essential
	t.Records = recordsIn(source, stopped, source.Log.EndOffset)
	t.compare("shortfall", stopped, source.Log.EndOffset)
	for _, r := range t.Records {
		t.light(RecordAt, node, r.Offset)
	}
}

// longestReplica stands for a partition whose cluster may have no leader.
func longestReplica(w *world.World, cluster int, tp api.TP) (id api.NodeID, best *broker.Replica) {
	for b := range w.AllBrokers() {
		r := b.Replica(tp.Topic, tp.Partition)
		if b.ID.Cluster() == cluster && r != nil &&
			(best == nil || r.Log.EndOffset > best.Log.EndOffset) {
			id, best = b.ID, r
		}
	}
	return id, best
}

// addTranslation names the offset sync by which MirrorMaker 2 has rounded an offset down.
func (t *Turn) addTranslation(w *world.World) {
	e := &t.Event
	for _, c := range w.MakerOf(e.Node).Worker.Checkpoints() {
		if c.Group == e.Group && c.Upstream == e.From && c.Downstream == e.To &&
			0 < c.Since && c.Since < c.Upstream {
			t.compare("translation", c.Since-1, c.Downstream-1, c.Downstream)
		}
	}
}

// explainBump gives a request for a higher epoch the two epochs that have led to it.
func (t *Turn) explainBump(w *world.World) {
	r := replicaOf(w, t.From, t.partition())
	if r == nil || r.Mirror == nil {
		return
	}
	t.note("own", int64(r.LeaderEpoch))
	t.note("source", int64(r.Mirror.Epoch))
	if r.Mirror.State == mirror.Stopping {
		t.Case = "stopping"
	} else if r.Mirror.Epoch >= 0 && mirror.Near(r.Mirror.Epoch, r.LeaderEpoch) {
		var lead int32
		for mirror.Near(0, lead) {
			lead++
		}
		t.Case = "near"
		t.note("lead", int64(lead))
	}
}

// dropUnused folds a source's response that a stopped or failed mirror no longer takes.
func (t *Turn) dropUnused(decisions []Turn) {
	copies := func(d Turn) bool { return d.Event.Kind == event.Fetched }
	if t.Name == "fetched-mirror" && t.Wire.Lost == why.None &&
		!slices.ContainsFunc(decisions, copies) {
		t.rule = rule{}
	}
}

// mergeTranslation explains a group's new offset by its translation. MirrorMaker 2 sets the offset
// first, and the checkpoint that has the numbers is written after it.
func (r *reader) mergeTranslation(t *Turn) {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(shortPause) > t.At; i-- {
		if set := &r.turns[i]; set.Name == "group-offset" && set.Event.Group == t.Event.Group &&
			set.partition() == t.partition() && set.Event.To == t.Event.To {
			set.Name, set.Event, set.Test, t.rule = t.Name, t.Event, t.Test, rule{}
			return
		}
	}
}

// compareSeenEpoch is the test that a consumer passes when it accepts the leader of a copy.
func (t *Turn) compareSeenEpoch() {
	m := t.After.MemberByID(t.From)
	leader := t.After.Clusters[m.Cluster].LeaderReplica(t.Event.Topic, t.Event.Part)
	if leader == nil || leader.Mirror == nil {
		return
	}
	for _, p := range t.After.Pointers(m.Cluster, t.partition()) {
		seen := mirror.EpochBelow(leader.Log, p.Offset)
		if p.Committed() && p.Group == m.Group && 0 <= seen && seen <= leader.LeaderEpoch {
			t.Kind = Decision
			t.call("metadata-accepted")
			t.compare("fresh-epoch", int64(leader.LeaderEpoch), int64(seen))
		}
	}
}

// makerPlace is a partition that one MirrorMaker 2 reads.
type makerPlace struct {
	maker api.NodeID
	mirrormaker.Partition
}

// rewinds finds a MirrorMaker 2 that has gone back in a truncated log, which emits no event.
func (r *reader) rewinds(w *world.World) (turns []Turn) {
	for _, m := range w.Makers {
		for _, errand := range m.Errands {
			fetch, ok := errand.Body.(*mirrormaker.Fetch)
			for i := 0; ok && errand.Side == mirrormaker.Source && i < len(fetch.From); i++ {
				p := fetch.From[i]
				place := makerPlace{maker: m.ID, Partition: p.Partition}
				was, topic := r.makerOffsets[place], w.TopicIndex(p.Topic)
				r.makerOffsets[place] = p.Offset
				source := w.Clusters[m.Ends[mirrormaker.Source]].LeaderReplica(topic, p.Number)
				if p.Offset < was && source != nil && source.Log.EndOffset < was {
					t := Turn{Kind: Decision, From: m.ID, Event: event.Event{Node: m.ID,
						Topic: topic, Part: p.Number, From: was, To: p.Offset}}
					t.call("maker-rewound")
					t.compare("beyond-end", was, source.Log.EndOffset)
					t.light(LogEnd, source.Leader, source.Log.EndOffset)
					turns = append(turns, t)
				}
			}
		}
	}
	return turns
}
