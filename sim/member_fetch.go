package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

func (s *step) denied(m *world.Member) bool {
	return slices.Contains(s.w.Clusters[m.Cluster].Image().Topics[m.Topic].Denied, m.ID)
}

// source returns the leader and log that a position reads from, or nil while it has to wait.
func (s *step) source(m *world.Member, p *world.Position) (api.NodeID, *log.Log) {
	if p.Failed || m.Denied {
		return 0, nil
	}
	leader, r, wait := s.w.FetchSource(m, p)
	if wait != "" {
		return 0, nil
	}
	return leader, r.Log
}

// hasRecords reports whether a fetch at a valid position would advance it. An application that
// commits first takes no records while it cannot commit.
func (s *step) hasRecords(m *world.Member, p world.Position, l *log.Log) bool {
	canFetch := p.Offset < m.Config.End(l) && s.w.PositionWait(m, p) == ""
	return canFetch && !m.Throws() && (!m.CommitsFirst || s.canCommit(m))
}

// needsFetch reports whether poll would change something.
func (s *step) needsFetch(m *world.Member) bool {
	if !m.InPoll() {
		return false
	}
	return m.Denied != s.denied(m) || slices.ContainsFunc(m.Owned, func(p world.Position) bool {
		unknown := p.Offset < 0
		_, l := s.source(m, &p)
		if l == nil {
			return false
		}
		_, reason := m.Config.Validate(&p, l)
		return unknown || reason != why.None || s.hasRecords(m, p, l)
	})
}

// poll validates the positions and delivers records to the application: all that there are,
// unless it takes time to process them.
func (s *step) poll(m *world.Member) {
	if s.denied(m) && !m.Denied {
		e := s.partitionEvent(event.PollFailed, m, &world.Position{}, why.NotAuthorized)
		e.Code = errcode.TopicAuthorizationFailed
		s.emit(e)
	}
	m.Denied = s.denied(m)
	for i := range m.Owned {
		p := &m.Owned[i]
		resumes := p.Offset < 0
		leader, l := s.source(m, p)
		if l == nil {
			continue
		}
		if resumes {
			s.reportResume(m, p, leader)
		}
		if to, reason := m.Config.Validate(p, l); reason != why.None {
			e := s.partitionEvent(event.PositionReset, m, p, reason)
			e.Peer, e.To = leader, to
			if to < 0 {
				e.Kind, p.Failed = event.PollFailed, true
			} else {
				p.MoveTo(to, "")
				s.countSkipped(&e, l, m.Config.ReadCommitted)
			}
			s.emit(e)
			s.reportReset(&e, l)
		}
		s.countPosition(m, p, l)
		if m.Processing == 0 && s.hasRecords(m, *p, l) {
			s.fetchRecords(m, p, leader, l, noLimit)
		}
	}
	if m.Processing > 0 {
		s.pollBatch(m)
	} else {
		m.Trend = consumer.Trend{}
	}
	s.commitProcessed(m)
}

// fetchRecords returns the number of records that it has delivered.
func (s *step) fetchRecords(m *world.Member, p *world.Position, leader api.NodeID, l *log.Log,
	limit readLimit) int64 {
	e := s.partitionEvent(event.MemberFetched, m, p, why.None)
	fetch := audit.Fetch{Consumer: auditedMember(m), TP: m.TP(p.Partition), From: p.Offset,
		Start: s.w.Now.Add(api.Span(m.Batch.Records) * m.Processing), PerRecord: m.Processing}
	if l.OnlyRemote(p.Offset) {
		limit.end, _ = s.remote(leader).ServedTo(l, p.Offset, limit.end)
	}
	records, reread, stoppedAt := s.countReads(m.ID, fetch, l, m.Config.ReadCommitted, limit)
	eventview.MemberFetchedFields{Records: records, Reread: reread}.Put(&e)
	m.Records += records
	if records > 0 {
		s.w.EditAudit().FlowDelivered(audit.Flow{Reads: true, Client: m.Group, TP: fetch.TP})
	}
	p.Offset = min(m.Config.End(l), stoppedAt)
	s.beginWork(m, &fetch, l, p.Offset)
	updateTable(m, &fetch, l, p.Offset)
	p.Epoch, _ = l.Epochs.EpochAt(p.Offset - 1)
	e.Peer, e.To = leader, p.Offset
	if reread > 0 {
		e.Why = why.RecordsReread
	}
	s.work += records / 2
	s.emit(e)
	s.reportRead(&e, l, m.Config.ReadCommitted)
	return records
}
