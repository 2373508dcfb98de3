package sim

import (
	"highwater/core/api"
	"highwater/core/assignor"
	"highwater/core/broker"
	"highwater/core/configs"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// noteReplicas tells the audit of the events in a partition that can explain later damage.
func (s *step) noteReplicas(e *event.Event, tp api.TP) {
	if !e.Node.IsBroker() || tp.Topic < 0 {
		return
	}
	cluster := e.Node.Cluster()
	switch {
	case e.Kind == event.HighWatermarkMoved:
		s.noteCommit(e, e.To)
	case e.Kind == event.Appended, e.Kind == event.Fetched:
		// Without followers, the high watermark passes a marker without an event.
		r := s.w.Broker(e.Node).Replica(e.Topic, e.Part)
		isAlone := r != nil && r.Role == broker.Leader && len(r.Books) == 0
		if isAlone && !s.w.Topics()[e.Topic].Internal() {
			s.w.EditAudit().NoteMarkers(cluster, tp, r.Log, e.From, e.To+1)
		}
	case e.Kind == event.LeaderChanged &&
		(e.Why == why.ElectedUnclean || e.Why == why.ElectedLastKnown):
		epoch := eventview.LeaderChanged(e).LeaderEpoch
		s.w.EditAudit().ElectedUncleanly(s.w.Now, tp, e.Node, epoch, e.Why == why.ElectedLastKnown)
	case e.Kind == event.Truncated && (e.Why == why.PowerLost || e.Why == why.DirectoryDeleted):
		if p := s.w.Of(e.Node).Partition(e.Topic, e.Part); p != nil {
			s.w.EditAudit().LostFromDisk(tp, audit.DiskLoss{Broker: e.Node, From: e.To, To: e.From,
				Epoch: p.LeaderEpoch, Wiped: e.Why == why.DirectoryDeleted})
		}
	case e.Kind == event.LogStartMoved, e.Kind == event.SegmentRemoved && e.Why != why.None:
		to := e.To
		if e.Kind == event.SegmentRemoved { // the move names only the first segment's reason
			to++
		}
		if r := s.w.Broker(e.Node).Replica(e.Topic, e.Part); r != nil {
			if cause := deletionCause(e.Why, r.Log.Config); cause.Reason != "" {
				s.w.EditAudit().Deleted(cluster, tp, to, cause)
			}
		}
	case e.Kind == event.LimitsRaised:
		s.w.EditAudit().RaisedMTRO(cluster, tp, eventview.LimitsRaised(e).MTRO)
	case e.Kind == event.CleanStarted:
		s.w.EditAudit().PassStarted(s.w.Now, e.Node, tp)
	case e.Kind == event.RecordRemoved:
		s.w.EditAudit().Cleaned(e.Node, tp, e.From,
			e.Why == why.TombstoneExpired || e.Why == why.TombstoneAgreed)
		if e.Why == why.TombstoneExpired {
			config := s.w.Broker(e.Node).Replica(e.Topic, e.Part).Log.Config
			s.w.EditAudit().TombstoneExpired(cluster, tp, e.From, config.DeleteRetentionMs)
		}
	case e.Kind == event.ISRChanged && eventview.ISRChanged(e).Joined &&
		!s.w.Topics()[e.Topic].Internal():
		joined := s.w.Broker(e.Node).Replica(e.Topic, e.Part)
		if leader := s.w.Of(e.Node).LeaderReplica(e.Topic, e.Part); joined != nil && leader != nil {
			from := leader.Log.LogStart
			s.w.EditAudit().JoinedISR(s.w.Now, tp, e.Node, world.Records(joined.Log, true, from),
				world.Records(leader.Log, true, from))
		}
	}
}

func (s *step) noteCommit(e *event.Event, to int64) {
	r, p := s.w.Broker(e.Node).Replica(e.Topic, e.Part), s.w.Of(e.Node).Partition(e.Topic, e.Part)
	if r == nil || p == nil || r.Role != broker.Leader || s.w.Topics()[e.Topic].Internal() {
		return
	}
	c := audit.Commit{From: e.From, To: to, Epoch: r.LeaderEpoch, EpochStart: to,
		Alone: len(r.ISR) == 1, Replicas: len(p.Replicas),
		MinISR: int(r.Log.Config.MinInSyncReplicas)}
	if epochs := r.Log.Epochs.Entries; len(epochs) > 0 {
		c.EpochStart = epochs[len(epochs)-1].StartOffset
	}
	s.w.EditAudit().Committed(e.Node.Cluster(), r.TP(), c)
	if p.Leader == e.Node {
		s.w.EditAudit().Served(e.Node.Cluster(), r.TP(), r.Log, e.From, to)
	}
}

// deletionCause is empty if a replica only followed another one.
func deletionCause(reason why.Why, c *log.Config) audit.Cause {
	switch setting := configs.Behind(reason.Key()); {
	case reason == why.None:
		return audit.Cause{Reason: audit.DeleteRecords}
	case setting == nil || !setting.IsRetention:
		return audit.Cause{}
	default:
		value, _ := c.Get(setting.Key)
		return audit.Cause{Reason: audit.Retention, Config: setting.Key, Value: value}
	}
}

// noteReaders tells the audit of the events after which a group may skip or re-read records.
func (s *step) noteReaders(e *event.Event, tp api.TP) {
	switch {
	case e.Kind == event.PollChanged && e.Why == why.ConsumerCrashed:
		s.w.EditAudit().Released(e.Node, tp, audit.Crashed)
		s.w.EditAudit().Ended(s.w.Now, e.Node, true)
	case e.Kind == event.PollChanged && e.Why == why.ConsumerClosed:
		s.w.EditAudit().Ended(s.w.Now, e.Node, false)
	case e.Kind == event.MemberLeft && e.Why == why.RebalanceTimedOut && s.isProcessing(e.Node):
		s.w.EditAudit().Released(e.Node, tp, audit.LateRejoin)
	case e.Kind == event.MemberLeft && (e.Why == why.MemberTimedOut ||
		e.Why == why.ClassicTimedOut || e.Why == why.RebalanceTimedOut),
		e.Kind == event.PartitionRevoked && e.Why == why.MemberFenced:
		s.w.EditAudit().Released(e.Node, tp, audit.SessionExpired)
	case e.Kind != event.Refused && e.Why == why.PollIntervalExceeded:
		s.w.EditAudit().Released(e.Node, tp, audit.PollExpired)
	case e.Why == why.BatchTooSlow:
		s.w.EditAudit().Released(e.Node, tp, audit.SlowBatch)
	case e.Kind == event.PartitionRevoked:
		reason := audit.Revoked
		if m := s.w.MemberByID(e.Node); m.Config.AutoCommit && !s.w.ReachesCoordinator(m) {
			reason = audit.NoCoordinator
		}
		s.w.EditAudit().Released(e.Node, tp, reason)
	case e.Kind == event.GroupOffset && e.Why == why.None && s.w.MakerOf(e.Node) == nil:
		s.w.EditAudit().OffsetReset(e.Peer.Cluster(), e.Group, tp, e.To)
	case e.Kind == event.PositionReset && e.Why == why.ApplicationSeeked:
		s.w.EditAudit().Rewound(e.Group, tp,
			audit.Cause{Reason: audit.Seeked, Client: s.w.Name(e.Node)})
	case e.Kind == event.PositionReset && e.Why == why.PositionOutOfRange:
		s.w.EditAudit().Rewound(e.Group, tp, audit.Cause{Reason: audit.ResetToEarliest})
	}
}

// isProcessing reports whether only its application keeps a member from answering its coordinator.
func (s *step) isProcessing(id api.NodeID) bool {
	m := s.w.MemberByID(id)
	isOccupied := m != nil && m.Running && (m.Busy() || m.Hung)
	return isOccupied && s.w.ReachesCoordinator(m)
}

// noteUnowned tells the audit of the partitions that no other member reads once this one stops.
func (s *step) noteUnowned(m *world.Member, partitions assignor.Set) {
	for i := range s.w.Members {
		o := &s.w.Members[i]
		isInSameGroup := o.ID != m.ID && o.Group == m.Group && o.Cluster == m.Cluster
		if isInSameGroup && o.Topic == m.Topic && o.Epoch > 0 {
			partitions &^= o.Partitions()
		}
	}
	for n := int32(0); partitions>>n != 0; n++ {
		if partitions.Has(n) {
			s.w.EditAudit().Unowned(s.w.Now, m.Cluster, m.Group, m.TP(n))
		}
	}
}

func auditedMember(m *world.Member) audit.Consumer {
	c := audit.Consumer{ID: m.ID, Name: m.Name, Group: m.Group, Cluster: m.Cluster,
		Config: "enable.auto.commit", Value: "false"}
	if m.Config.AutoCommit {
		c.CommitsEarly = !m.Config.Classic
		c.Config = "auto.commit.interval.ms"
		c.Value = itoa(int64(m.Config.CommitInterval / api.Millisecond))
	}
	return c
}
