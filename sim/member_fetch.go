package sim

import (
	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// handRecords gives the application what poll has returned, and tells of it.
func (s *step) handRecords(m *world.Member, polled []consumer.Polled) {
	start := s.w.Now
	for i := range polled {
		got := &polled[i]
		fetch := audit.Fetch{Consumer: auditedMember(m), TP: got.TP, From: got.From, To: got.To,
			Start: start, PerRecord: m.Processing}
		start = start.Add(api.Span(got.Records) * m.Processing)
		server := api.Broker(m.Cluster, got.Node)
		l, isHeld := s.servedLog(server, got)
		if isHeld {
			s.w.EditAudit().Reached(s.w.Now,
				auditedPosition(m.Cluster, m.Group, got.TP, got.From, l, m.Config.ReadCommitted))
		}
		_, reread := s.countReads(m.ID, fetch, l, got.Each)
		if got.Records > 0 {
			s.w.EditAudit().FlowDelivered(audit.Flow{Reads: true, Client: m.Group, TP: got.TP})
		}
		s.keepRecords(m, got, fetch.Start)
		s.work += got.Records / 2
		e := eventview.MemberFetchedFields{Records: got.Records, Reread: reread}.Event(event.Event{
			Node: m.ID, Peer: server, Topic: got.Topic, Part: got.Partition, Group: m.Group,
			From: got.From, To: got.To})
		if reread > 0 {
			e.Why = why.RecordsReread
		}
		s.emit(e)
		s.reportPolled(&e, got, l, isHeld && m.Config.ReadCommitted)
	}
	if polled != nil && m.Processing == 0 {
		m.Trend = consumer.Trend{}
	}
}

// servedLog returns the log from which some records were fetched. If that has lost them since, it
// returns one that has only their leader epochs.
func (s *step) servedLog(server api.NodeID, got *consumer.Polled) (l *log.Log, isHeld bool) {
	r := s.w.Broker(server).Replica(got.Topic, got.Partition)
	isHeld = r != nil && r.Log.LogStart <= got.From && got.To <= r.Log.EndOffset
	l = &log.Log{}
	for _, b := range got.Batches {
		if b.BaseOffset >= got.To {
			break
		}
		if n := len(l.Epochs.Entries); n > 0 && l.Epochs.Entries[n-1].Epoch == b.LeaderEpoch {
			continue
		}
		start := max(b.BaseOffset, got.From)
		l.Epochs.Entries = append(l.Epochs.Entries,
			log.EpochEntry{Epoch: b.LeaderEpoch, StartOffset: start})
		if isHeld {
			epoch, _ := r.Log.Epochs.EpochAt(start)
			isHeld = epoch == b.LeaderEpoch
		}
	}
	if isHeld {
		return r.Log, true
	}
	return l, false
}
