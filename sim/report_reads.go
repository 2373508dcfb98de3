package sim

import (
	"slices"

	"highwater/core/consumer"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
)

// These functions report what decides a read to an observer, and do nothing without one.

func (s *step) reportTest(e *event.Event, rule decision.Rule, value, limit int64) {
	if s.observer != nil {
		s.observer.Decisions().Add(decision.Report{Event: *e,
			Test: decision.Test{Rule: rule, Value: value, Limit: limit}})
	}
}

// polled lists the offsets that a consumer is given within a read's range.
func polled(l *log.Log, committed bool, e *event.Event) (offsets []int64) {
	world.Poll(l, committed, e.From, func(r *record.Record) bool {
		if r.Offset < e.To {
			offsets = append(offsets, r.Offset)
		}
		return r.Offset < e.To
	})
	return offsets
}

// reportRead names the records that a consumer has got, and what has kept others from it.
func (s *step) reportRead(e *event.Event, l *log.Log, committed bool) {
	if s.observer == nil {
		return
	}
	s.reportOffsets(e, l, committed, polled(l, committed, e))
}

// reportPolled is reportRead for a member, whose records the log may no longer have.
func (s *step) reportPolled(e *event.Event, got *consumer.Polled, l *log.Log, committed bool) {
	if s.observer == nil {
		return
	}
	var offsets []int64
	got.Each(func(r *record.Record, _ int32) { offsets = append(offsets, r.Offset) })
	if l.Segments == nil || !slices.Equal(polled(l, committed, e), offsets) {
		buffer := &log.Log{LogStart: got.From, HW: got.To, EndOffset: got.To,
			Segments: []log.Segment{{BaseOffset: got.From, Batches: got.Batches}}}
		s.observer.Decisions().Add(decision.Report{Event: *e, Offsets: offsets, Log: buffer})
		return
	}
	s.reportOffsets(e, l, committed, offsets)
}

func (s *step) reportOffsets(e *event.Event, l *log.Log, committed bool, offsets []int64) {
	d := decision.Report{Event: *e, Offsets: offsets, Log: l.Clone()}
	if committed {
		d.Others = slices.DeleteFunc(polled(l, false, e), func(offset int64) bool {
			_, isGiven := slices.BinarySearch(d.Offsets, offset)
			return isGiven
		})
	}
	switch stable := l.LastStableOffset(); {
	case committed && e.To == stable && stable < l.HW:
		d.Verdict = decision.Blocked
		d.Test = decision.Test{Rule: decision.Stable, Value: stable, Limit: l.HW}
	case e.Kind == event.ConsumerRead && s.compareReplicas(&d, committed):
	case len(d.Others) > 0:
		d.Verdict = decision.Filtered
	case e.To > stable:
		d.Verdict = decision.Unstable
	case e.From > 0 && e.From >= l.LocalStart() &&
		eventview.Read(e).Records+markersIn(l, e.From, e.To) < e.To-e.From:
		d.Verdict = decision.Gap
	}
	s.observer.Decisions().Add(d)
}

func markersIn(l *log.Log, from, to int64) (n int64) {
	for i := max(l.SegmentIndex(from), 0); i < len(l.Segments); i++ {
		for _, b := range l.Segments[i].Batches[l.Segments[i].Find(from):] {
			if b.Control() && b.BaseOffset < to {
				n += int64(b.Count)
			}
		}
	}
	return n
}

// compareReplicas looks for latest values that another replica of the ISR would not have given.
func (s *step) compareReplicas(d *decision.Report, committed bool) (differs bool) {
	e := &d.Event
	got := s.w.Consumer(s.w.Name(e.Node)).Reading
	for _, id := range s.w.Of(e.Peer).Partition(e.Topic, e.Part).ISR {
		other := s.w.Broker(id).Replica(e.Topic, e.Part)
		if id == e.Peer || other == nil || other.Log.LastStableOffset() != e.To ||
			other.Log.LogStart > e.From {
			continue
		}
		theirs := world.ReadFrom(other.Log, committed, e.From)
		var only []int64
		for _, row := range got.Rows {
			if int64(len(theirs.Rows)) == theirs.Keys && !slices.Contains(theirs.Rows, row) {
				only = append(only, row.Offset)
			}
		}
		if only != nil {
			d.Verdict, d.Others = decision.Differs, only
			d.Numbers = []decision.Number{{Name: "replica", Value: int64(id.Local())}}
			return true
		}
	}
	return false
}

func (s *step) reportReset(e *event.Event, l *log.Log) {
	if e.Why == why.PositionOutOfRange && e.From < l.LogStart {
		s.reportTest(e, decision.LogStart, e.From, l.LogStart)
	}
}

// reportResume says that a member goes on at its group's offset, and has accepted the leader's
// epoch.
func (s *step) reportResume(m *world.Member, partition int32) {
	_, r := s.w.ActiveLeader(m.Cluster, m.TP(partition))
	o := s.groupOf(m).Offset(m.TP(partition))
	if s.observer == nil || r == nil || o == nil {
		return
	}
	p := world.Position{Partition: partition, Offset: o.Committed, Epoch: o.Epoch}
	d := decision.Report{Verdict: decision.Resumes,
		Event: m.PartitionEvent(event.None, &p, why.None)}
	d.Event.Peer = s.groupOf(m).Coordinator
	if p.Epoch >= 0 {
		d.Test = decision.Test{Rule: decision.FreshEpoch, Value: int64(r.LeaderEpoch),
			Limit: int64(p.Epoch)}
	}
	s.observer.Decisions().Add(d)
}

// reportAssignment says so when every partition has its reader, and members are left over.
func (s *step) reportAssignment(e *event.Event, own *world.Member) {
	if s.observer == nil {
		return
	}
	var members, owned int64
	for i := range s.w.Members {
		if m := &s.w.Members[i]; m.Running && m.Group == own.Group &&
			m.Cluster == own.Cluster && m.Topic == own.Topic {
			members, owned = members+1, owned+int64(len(m.Owned))
		}
	}
	if members > owned && owned == int64(s.partitionCount(own)) {
		s.observer.Decisions().Add(decision.Report{Event: *e, Verdict: decision.LastPartition,
			Test: decision.Test{Rule: decision.Members, Value: members, Limit: owned}})
	}
}

// reportPath has the segment and the entry of its index from which a lookup of an offset scans.
func (s *step) reportPath(e *event.Event, segment *log.Segment, p *log.Path) {
	if e.From < p.Segment {
		return
	}
	s.reportTest(e, decision.SegmentBase, p.Segment, e.From)
	if p.Entry >= 0 {
		s.reportTest(e, decision.IndexEntry, segment.Index[p.Entry].Offset, e.From)
	}
}
