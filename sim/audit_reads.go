package sim

import (
	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// countReads notes the records that a group gets in a fetch, which a function hands over. It
// returns their number, and how many of them the group has received before.
func (s *step) countReads(client api.NodeID, f audit.Fetch, l *log.Log,
	each audit.Reader) (records, reread int64) {
	a := s.w.EditAudit()
	before := a.Reread
	sync := s.syncLookup(f.Group, audit.Place{Cluster: f.Cluster, TP: f.TP})
	var got receipts
	each(func(r *record.Record, epoch int32) {
		repeats := a.Reread
		a.Delivered(sync, s.w.Now, &f.Consumer, f.TP, r, epoch)
		got.add(r, epoch, a.Reread > repeats)
		if f.PerRecord > 0 {
			f.Records = append(f.Records, audit.Describe(r, epoch))
		}
		records++
	})
	a.Fetched(f, l)
	s.handOver(client, &f, got)
	return records, a.Reread - before
}

// countProbe is countReads for a consumer that reads a log to its end at once.
func (s *step) countProbe(client api.NodeID, f audit.Fetch, l *log.Log, readCommitted bool) {
	s.noteRecreation(f.Cluster, f.Group, f.TP.Topic)
	s.w.EditAudit().Reached(s.w.Now,
		auditedPosition(f.Cluster, f.Group, f.TP, f.From, l, readCommitted))
	s.countReads(client, f, l, world.Records(l, readCommitted, f.From))
}

// receipts are the last records of a fetch, as many as a world keeps.
type receipts []*world.Receipt

func (got *receipts) add(r *record.Record, epoch int32, isRepeat bool) {
	latest := (*got)[max(len(*got)+1-world.ReceiptsKept, 0):]
	*got = append(latest, &world.Receipt{Record: audit.Describe(r, epoch), IsRepeat: isRepeat})
}

// handOver gives a consumer the receipts of a fetch that has ended.
func (s *step) handOver(client api.NodeID, f *audit.Fetch, got receipts) {
	for _, r := range got {
		r.TP, r.From, r.To, r.Record.At = f.TP, f.From, f.To, s.w.Now
	}
	s.w.Receive(client, got)
}

// receiveAlone is the read of a consumer without a group, in which the audit counts nothing.
func (s *step) receiveAlone(client api.NodeID, f audit.Fetch, l *log.Log, readCommitted bool) {
	var got receipts
	f.To = world.Poll(l, readCommitted, f.From, func(r *record.Record) bool {
		epoch, _ := l.Epochs.EpochAt(r.Offset)
		got.add(r, epoch, false)
		return true
	})
	s.handOver(client, &f, got)
}

func auditedPosition(cluster int, group string, tp api.TP, offset int64, l *log.Log,
	readCommitted bool) *audit.Position {
	config := consumer.Config{ReadCommitted: readCommitted}
	return &audit.Position{Cluster: cluster, Group: group, TP: tp, Offset: offset, Log: l,
		End: config.End(l), ReadCommitted: readCommitted,
		Read: func(from int64, take func(*record.Record) bool) {
			world.Poll(l, readCommitted, from, take)
		}}
}

// countSkipped counts the records that a PositionReset event passes over. If the position had been
// deleted, it adds their numbers to the event.
func (s *step) countSkipped(e *event.Event, l *log.Log, readCommitted bool) {
	a := s.w.EditAudit()
	tp := api.TP{Topic: e.Topic, Partition: e.Part}
	at := auditedPosition(e.Peer.Cluster(), e.Group, tp, e.To, l, readCommitted)
	s.noteRecreation(at.Cluster, e.Group, e.Topic)
	switch e.Why {
	case why.NoCommittedOffset:
		at.Sync = s.syncLookup(e.Group, audit.Place{Cluster: at.Cluster, TP: tp})
		a.Started(s.w.Now, at)
	case why.ApplicationSeeked:
		a.Seeked(s.w.Now, at, s.w.Name(e.Node))
	case why.PositionOutOfRange:
		deleted, passed := a.OutOfRange(s.w.Now, at, e.From)
		if e.From < l.LogStart {
			eventview.PositionResetFields{Deleted: deleted, PassedOver: passed}.Put(e)
		}
	default:
		a.Reached(s.w.Now, at)
	}
}

// countPosition counts the records before a member's position, if it is valid, that its group has
// not processed.
func (s *step) countPosition(m *world.Member, p *world.Position, l *log.Log) {
	if s.w.EditAudit().Checked(m.Cluster, m.Group, m.TP(p.Partition), l, p.Offset) {
		return
	}
	_, reason := m.Config.Validate(p, l)
	if reason == why.None && l.LogStart <= p.Offset && p.Offset <= l.EndOffset {
		s.w.EditAudit().Reached(s.w.Now, auditedPosition(m.Cluster, m.Group, m.TP(p.Partition),
			p.Offset, l, m.Config.ReadCommitted))
	}
}

// countUnprocessed finds the skips that no fetch or reset shows: a consumer has ended within a
// batch, or the log has changed below a position.
func (s *step) countUnprocessed() {
	s.w.EditAudit().FindAbandoned(s.w.Now, func(cluster int, group string, tp api.TP) int64 {
		return s.w.Group(cluster, group).Offset(tp).Committed
	})
	for i := range s.w.Members {
		m := &s.w.Members[i]
		for _, p := range m.Owned {
			if _, r := s.w.ActiveLeader(m.Cluster, m.TP(p.Partition)); r != nil &&
				p.Epoch <= r.LeaderEpoch && p.IsValid() && !m.Holds() {
				s.countPosition(m, &p, r.Log)
			}
		}
	}
}

// noteSubscription tells the audit which partitions a member's group has found.
func (s *step) noteSubscription(m *world.Member) {
	s.w.EditAudit().Subscribed(m.Cluster, m.Group, m.Topic, int32(s.partitionCount(m)),
		s.replacedBy(m.Cluster, m.Topic))
}

// noteRecreation is for a consumer without an assignment, which can be the first of its group to
// find that their topic was created again.
func (s *step) noteRecreation(cluster int, group string, topic int32) {
	if a, replaced := s.w.EditAudit(), s.replacedBy(cluster, topic); a.HadTopic(group, replaced) {
		partitions := len(s.w.Clusters[cluster].Image().Topics[topic].Parts)
		a.Subscribed(cluster, group, topic, int32(partitions), replaced)
	}
}

// replacedBy matches the deleted topics whose name a topic has taken.
func (s *step) replacedBy(cluster int, topic int32) func(old int32) bool {
	topics := s.w.Clusters[cluster].Image().Topics
	return func(old int32) bool {
		return old < topic && topics[old].Gone && topics[old].Name == topics[topic].Name
	}
}
