package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

// pollBatch gives a slow application up to max.poll.records. Like the Java client, it empties what
// it has fetched of one partition before it turns to the next.
func (s *step) pollBatch(m *world.Member) {
	b := &m.Batch
	first := max(slices.IndexFunc(m.Owned,
		func(p world.Position) bool { return p.Partition >= b.Partition }), 0)
	for i := 0; i < len(m.Owned) && b.Records < m.Config.BatchLimit(); i++ {
		p := &m.Owned[(first+i)%len(m.Owned)]
		leader, l := s.source(m, p)
		if l == nil || !s.hasRecords(m, *p, l) {
			continue
		}
		end := m.Config.End(l)
		if p.Partition == b.Partition && p.Offset < b.FetchedTo {
			end = min(end, b.FetchedTo)
		}
		b.Records += s.fetchRecords(m, p, leader, l,
			readLimit{end, m.Config.BatchLimit() - b.Records})
		b.Partition, b.FetchedTo = p.Partition, end
		if p.Offset >= end {
			b.Partition, b.FetchedTo = p.Partition+1, 0
		}
	}
	if m.Busy() {
		b.Start, b.End = s.w.Now, s.w.Now.Add(api.Span(b.Records)*m.Processing+s.commitDelay(m))
		b.LogEnds, _ = s.backlog(m)
		s.watchPoll(m)
	}
}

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

// watchPoll sets the time at which a member leaves its group, if its next poll will be too late.
func (s *step) watchPoll(m *world.Member) {
	polledAt := s.w.Now
	if m.Busy() {
		polledAt = m.Batch.Start
	}
	m.PollDeadline = polledAt.Add(m.Config.MaxPollInterval)
	if m.PollDeadline <= s.w.Now || !m.Hung && m.Batch.End <= m.PollDeadline {
		m.PollDeadline = api.Never
	}
}

// missPoll takes a member out of its group after max.poll.interval.ms.
func (s *step) missPoll(m *world.Member) {
	switch {
	case m.Hung:
		s.leave(m, why.PollIntervalExceeded)
	case m.Config.Classic:
		s.leave(m, why.BatchTooSlow)
	default: // see pollLate
		s.noteUnowned(m, m.Partitions())
		s.tellCoordinator(m, why.BatchTooSlow)
	}
}

// pollLate is the first poll of a KIP-848 client after it has left its group. It still returns a
// batch of the partitions that it has lost, and a group without members accepts its commit.
func (s *step) pollLate(m *world.Member) {
	g := s.groupOf(m)
	s.poll(m)
	if m.Config.AutoCommit && len(g.Sessions) == 0 && s.w.ReachesCoordinator(m) {
		s.commitPositions(m)
	}
	s.revoke(m, m.Partitions(), why.BatchTooSlow)
	if s.w.ReachesCoordinator(m) && g.Accepts(m) && !m.Rejected {
		s.heartbeat(m)
	}
}

// endBatch calls poll again, which commits, follows the group and returns the next batch.
func (s *step) endBatch(m *world.Member) {
	done := m.Batch
	m.Batch = consumer.Batch{Partition: done.Partition, FetchedTo: done.FetchedTo}
	if !m.Hung {
		s.tellBehind(m, &done)
		s.commitBatch(m)
	}
	commits := nextPeriod(m.StartedAt, max(m.Config.CommitInterval, api.Millisecond),
		done.Start) <= s.w.Now
	switch {
	case slices.Contains(s.closing, m.ID):
		s.closeMember(m)
	case m.Hung:
	case m.Config.Classic:
		s.pollClassic(m, commits)
	case m.Epoch == 0:
		s.pollLate(m)
	default:
		s.pollAsync(m, &done, commits)
	}
}

// commitBatch is the commit of an application that makes its own, after a batch's last record.
func (s *step) commitBatch(m *world.Member) {
	if m.Config.CommitSync && m.Epoch == 0 && s.w.ReachesCoordinator(m) {
		s.commitLate(m)
	} else {
		s.commitProcessed(m)
	}
}

// pollClassic commits the last batch and takes part in a rebalance before it returns the next.
func (s *step) pollClassic(m *world.Member, commits bool) {
	if commits && m.Step == consumer.NotJoining {
		s.autoCommit(m)
	}
	if s.nextClassicMove(m) != beat {
		s.moveClassic(m)
	}
	s.poll(m)
}

// pollAsync is the poll of a KIP-848 client that has records in stock. It returns them without
// waiting for its background thread, so an auto-commit includes them, and a new assignment takes
// several polls.
func (s *step) pollAsync(m *world.Member, done *consumer.Batch, commits bool) {
	owned, reconciling := m.Partitions(), false
	switch session := s.groupOf(m).Session(m); {
	case session == nil:
		if s.needsHeartbeat(m) {
			s.heartbeat(m)
		}
	case done.Reconciling:
		s.reconcile(m, session)
	default:
		reconciling = owned != session.Assigned
	}
	s.poll(m)
	if commits {
		s.autoCommit(m)
	}
	if m.Busy() {
		m.Batch.Reconciling, m.Batch.Unreleased = reconciling, owned&^m.Partitions()
	} else if reconciling {
		s.reconcile(m, s.groupOf(m).Session(m))
	}
}

// tellBehind emits an event when a member's backlog has begun to grow.
func (s *step) tellBehind(m *world.Member, done *consumer.Batch) {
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
