package sim

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

// backlog returns the sum of the end offsets of a member's partitions, and how far it is behind.
func (s *step) backlog(m *world.Member) (ends, left int64) {
	for _, p := range m.Owned {
		if _, r := s.w.ActiveLeader(m.Cluster, m.TP(p.Partition)); r != nil && p.Offset >= 0 {
			ends += m.Config.End(r.Log)
			left += max(m.Config.End(r.Log)-p.Offset, 0)
		} else {
			return -1, 0
		}
	}
	return ends, left
}

// tellBehind emits an event at the end of a batch, if the member's backlog has begun to grow.
func (s *step) tellBehind(m *world.Member) {
	done := m.Batch
	ends, left := s.backlog(m)
	known := m.Behind
	m.Note(left)
	if known || !m.Behind || done.LogEnds < 0 || ends-done.LogEnds <= done.Records {
		return
	}
	e := s.memberEvent(event.MemberBehind, m, why.SlowProcessing)
	if len(m.Owned) == 1 {
		e.Topic, e.Part, e.Why = m.Topic, m.Owned[0].Partition, why.SlowOnOnePartition
	}
	eventview.MemberBehindFields{Processed: done.Records, Arrived: ends - done.LogEnds,
		PerRecordMS: api.Span(done.End-done.Start).MS() / done.Records, Unread: left}.Put(&e)
	s.emit(e)
}
