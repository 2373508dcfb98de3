package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// These functions report to an observer what a new leader or another cluster has of a log.

// reportLosses names the leaders that the audit has just found without acknowledged records.
func (s *step) reportLosses(before []audit.Damage) {
	var found []decision.Report
	for _, lost := range s.w.EditAudit().Damage() {
		isKnown := slices.ContainsFunc(before, func(old audit.Damage) bool {
			return old.Cause == lost.Cause && old.TP == lost.TP && old.At == lost.At &&
				old.Count == lost.Count
		})
		if isKnown || lost.Kind != audit.Lost || lost.From < 0 {
			continue
		}
		leader, r := s.w.ActiveLeader(lost.Cluster, lost.TP)
		if r == nil || leader != lost.Cause.Leader || r.Mirror != nil {
			continue
		}
		d := decision.Report{Verdict: decision.LacksRecords, Event: event.Event{Node: leader,
			Peer: lost.Cause.Broker, Topic: r.Topic, Part: r.Part, From: lost.From,
			To: lost.To - 1, Why: why.Diverged}}
		if r.Log.EndOffset <= lost.From {
			d.Test = decision.Test{Rule: decision.Lacks, Value: r.Log.EndOffset, Limit: lost.To}
		}
		if i := slices.IndexFunc(found, func(o decision.Report) bool {
			return o.Event.Node == leader && o.Event.Topic == r.Topic && o.Event.Part == r.Part
		}); i >= 0 { // one loss, though its records had their OKs for different reasons
			e := &found[i].Event
			e.From, e.To = min(e.From, d.Event.From), max(e.To, d.Event.To)
			if e.Peer != d.Event.Peer {
				e.Peer = 0
			}
			found[i].Test.Limit = e.To + 1
		} else {
			found = append(found, d)
		}
	}
	for _, d := range found {
		s.observer.Decisions().Add(d)
	}
}

// reportShortfall names the source's records that a mirror lacks when it stops.
func (s *step) reportShortfall(e *event.Event) {
	if s.observer == nil {
		return
	}
	source, offsets := s.w.Uncopied(e.Node.Cluster(), api.TP{Topic: e.Topic, Partition: e.Part})
	if len(offsets) > 0 {
		s.observer.Decisions().Add(decision.Report{Event: *e, Verdict: decision.Behind,
			Log: source.Clone(), Offsets: offsets})
	}
}

// reportClamp says that a group's offset lies beyond the end of the copy, if it does.
func (s *step) reportClamp(who api.NodeID, o *mirror.GroupOffset, to int64) {
	if s.observer != nil && to < o.Offset {
		s.observer.Decisions().Add(decision.Report{Verdict: decision.Clamped,
			Event: event.Event{Node: who, Topic: o.Topic, Part: o.Partition, Group: o.Group,
				Why: why.MirrorGroups},
			Test: decision.Test{Rule: decision.Clamp, Value: o.Offset, Limit: to}})
	}
}

// reportRewind says that MirrorMaker goes back to an offset of a log that has some end.
func (s *step) reportRewind(m *world.MirrorMaker, from mirrormaker.Position, to, end int64,
	reason why.Why) {
	if s.observer == nil {
		return
	}
	d := decision.Report{Verdict: decision.Rewinds,
		Event: event.Event{Node: m.ID, Topic: s.home().Image().TopicIndex(from.Topic),
			Part: from.Number, From: from.Offset, To: to, Why: reason}}
	if from.Offset > end {
		d.Test = decision.Test{Rule: decision.BeyondEnd, Value: from.Offset, Limit: end}
	}
	s.observer.Decisions().Add(d)
}

// reportSkipped names the source's records before a copied one that the destination lacks.
func (s *step) reportSkipped(m *world.MirrorMaker, copied *mirrormaker.Record) {
	if s.observer == nil || m.Worker.Failure() != "" { // a failed task's position is not saved
		return
	}
	at := m.Ends[mirrormaker.Target]
	tp := api.TP{Topic: s.w.Clusters[at].Image().TopicIndex(copied.Topic), Partition: copied.Number}
	source, offsets := s.w.Uncopied(at, tp)
	if n, _ := slices.BinarySearch(offsets, copied.Offset); n > 0 {
		s.observer.Decisions().Add(decision.Report{Verdict: decision.SkipsRecords,
			Event: event.Event{Node: m.ID, Topic: tp.Topic, Part: tp.Partition, From: offsets[0],
				To: offsets[n-1]},
			Numbers: []decision.Number{{Name: "position", Value: copied.Offset}},
			Log:     source.Clone(), Offsets: offsets[:n]})
	}
}

// reportTranslation names the offset sync to which the latest event's checkpoint is rounded down.
func (s *step) reportTranslation(m *world.MirrorMaker, written *mirrormaker.Checkpoint) {
	if s.observer == nil {
		return
	}
	for _, c := range m.Worker.Checkpoints() {
		if c.Group == written.Group && c.Partition == written.Partition &&
			c.Upstream == written.Upstream && roundingOf(&c).Rule != "" {
			s.observer.Decisions().Add(decision.Report{Event: s.events[len(s.events)-1],
				Test: roundingOf(&c)})
		}
	}
}

// roundingOf is zero for a checkpoint that has not been rounded down, or whose sync is not known.
func roundingOf(c *mirrormaker.Checkpoint) decision.Test {
	if c.Since <= 0 || c.Since >= c.Upstream {
		return decision.Test{}
	}
	return decision.Test{Rule: decision.Translation, Value: c.Since - 1, Added: c.Downstream - 1,
		Limit: c.Downstream}
}

// offsetSetSince is the event of a group's new offset from some index on. It is nil without one, or
// without an observer.
func (s *step) offsetSetSince(index int) *event.Event {
	for i := index; s.observer != nil && i < len(s.events); i++ {
		if s.events[i].Kind == event.GroupOffset {
			return &s.events[i]
		}
	}
	return nil
}

// reportCheckpoint names the commit in the source that MirrorMaker 2 has set an offset for.
func (s *step) reportCheckpoint(set *event.Event, target mirrormaker.Partition) {
	if set == nil || s.w.MakerOf(set.Node) == nil {
		return
	}
	for _, c := range s.w.MakerOf(set.Node).Worker.Checkpoints() {
		if c.Group == set.Group && c.Partition == target && c.Downstream == set.To {
			s.observer.Decisions().Add(decision.Report{Event: *set, Test: roundingOf(&c),
				Verdict: decision.ByCheckpoint,
				Numbers: []decision.Number{{Name: "upstream", Value: c.Upstream}}})
		}
	}
}

// reportCopiedEpoch names the leader epoch that a mirror has stored with a group's offset, if any.
func (s *step) reportCopiedEpoch(set *event.Event, epoch int32) {
	if set != nil && epoch >= 0 {
		s.observer.Decisions().Add(decision.Report{Event: *set,
			Numbers: []decision.Number{{Name: "epoch", Value: int64(epoch)}}})
	}
}
