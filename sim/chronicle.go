package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/mirror"
	"highwater/core/producer"
	"highwater/core/trait"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/chronicle"
	"highwater/sim/world"
	"highwater/text/cast"
)

// chronicle adds an event to the world's notable ones, if it is one.
func (s *step) chronicle(e *event.Event) {
	change := isChange(e) || e.Kind == event.HighWatermarkMoved && s.newlyBlocked(e)
	if s.uncounted || !change && !isRecurring(e) || s.isBackstage(e) {
		return
	}
	n := chronicle.Notable{At: s.w.Now, Event: *e, Clusters: len(s.w.Clusters), Recurs: !change}
	if e.Topic >= 0 {
		n.Partitions = []api.TP{{Topic: e.Topic, Partition: e.Part}}
	}
	if s.addFacts(&n) && !s.isRoutine(&n) {
		s.w.Notables().Add(n)
	}
}

// isBackstage reports whether an event is about only a part of a process, or about an internal
// topic other than for maintenance.
func (s *step) isBackstage(e *event.Event) bool {
	return e.Node != e.Node.Process() ||
		e.Topic >= 0 && s.w.Topics()[e.Topic].Internal() && e.Kind != event.Maintenance
}

// isChange reports whether an event changes the state of the cluster or of a client. The cases
// are the kinds of which only some events do.
func isChange(e *event.Event) bool {
	switch e.Kind {
	case event.Maintenance: // its beginning is listed as the user's action
		return e.Why != why.RestartBegan && e.Why != why.RemovalBegan
	case event.QuorumMissed:
		return e.Why != why.NoQuorumISR
	case event.PartitionRevoked:
		return e.Why == why.EagerRebalance || e.Why == why.CooperativeRebalance ||
			e.Why == why.BatchTooSlow
	case event.TrafficStopped:
		return e.Why == why.TrafficLimit
	case event.Fenced:
		return e.Why == why.SessionExpired
	case event.LeaderChanged, event.Truncated:
		return e.From != e.To && e.Why != why.TopicDeleted
	case event.Fetched:
		return e.Node.Cluster() != e.Peer.Cluster()
	case event.Reassigned:
		moved := eventview.Reassigned(e)
		return moved.Adding == 0 && moved.Removing == 0
	case event.PositionReset:
		return e.Why == why.PositionOutOfRange || e.Why == why.PositionTruncated
	case event.Lost:
		return e.Why == why.DroppedByCommand
	case event.TxnState:
		return e.From == int64(txn.Ongoing) && e.To != e.From
	case event.MirrorState:
		return slices.Contains([]mirror.State{mirror.Mirroring, mirror.Paused, mirror.Stopping,
			mirror.Stopped, mirror.Failed}, mirror.State(e.To))
	}
	return e.Kind.Has(trait.Change)
}

// isRecurring reports whether an event is notable, but comes again with each retry or check.
func isRecurring(e *event.Event) bool {
	switch e.Kind {
	case event.Refused:
		return e.Node.IsBroker() && e.Peer.IsClient()
	case event.Registered, event.TxnCallDone:
		return e.Code != errcode.None
	case event.SendDone: // it failed before it reached a batch
		return e.Code != errcode.None && e.From == 0
	case event.RecordKept:
		return e.Why == why.TombstoneGetsHorizon
	case event.RecordRemoved:
		return e.Why == why.TombstoneExpired
	}
	return e.Kind.Has(trait.Recurring)
}

// newlyBlocked reports whether a leader's high watermark has moved on for the first time since an
// open transaction began to count as blocking its partition.
func (s *step) newlyBlocked(e *event.Event) bool {
	tp := api.TP{Topic: e.Topic, Partition: e.Part}
	id, r := s.w.ActiveLeader(e.Node.Cluster(), tp)
	if s.uncounted || id != e.Node || r == nil || r.Log.LastStableOffset() == r.Log.HW {
		return false
	}
	known := slices.ContainsFunc(s.w.Notables().List, func(n chronicle.Notable) bool {
		return n.Event.Kind == e.Kind && n.Partitions[0] == tp &&
			n.Limit == r.Log.LastStableOffset()
	})
	return !known && slices.ContainsFunc(s.w.Damage(), func(d world.Damage) bool {
		return d.Kind == audit.Blocked && d.Cluster == id.Cluster() && d.TP == tp
	})
}

// addFacts completes a notable event from the world, and reports whether it is worth keeping.
func (s *step) addFacts(n *chronicle.Notable) bool {
	switch e := &n.Event; e.Kind {
	case event.ISRChanged:
		c := s.w.Of(e.Node)
		if p := c.Partition(e.Topic, e.Part); p != nil {
			n.Limit = int64(p.MinISR(c.Image().Topics[e.Topic].Config))
		}
		// Otherwise the election says it all.
		return eventview.ISRChanged(e).Size > 0 && e.Why != why.AssignedToOthers
	case event.LeaderChanged:
		n.OnlyUnclean = e.To == 0 &&
			s.hasLiveReplica(s.w.Of(api.NodeID(e.From)), n.Partitions[0])
	case event.Unfenced:
		n.Partitions = s.leaderlessOn(e.Node)
		n.OnlyUnclean = len(n.Partitions) > 0
	case event.MirrorState:
		failures := eventview.MirrorState(e).Failures
		n.Last = mirror.State(e.To) == mirror.Failed &&
			(failures == int64(mirror.Final) ||
				failures >= s.w.Broker(e.Node).Config.Mirror.Attempts)
	case event.MemberBehind:
		s.addHotKey(n)
	case event.HighWatermarkMoved:
		n.Limit = s.w.Broker(e.Node).Replica(e.Topic, e.Part).Log.LastStableOffset()
	case event.ClientTimeout:
		n.Limit = s.client(e.Node).Client.Config.RequestTimeoutMS
	case event.ClientFailed:
		n.Limit = s.client(e.Node).Client.Config.DeliveryTimeoutMS
	case event.MemberLeft:
		switch e.Why {
		case why.PollIntervalExceeded, why.BatchTooSlow:
			n.Limit = s.w.MemberByID(e.Node).Config.MaxPollInterval.MS()
		default:
			n.Limit = group.SessionTimeout.MS()
		}
	case event.PartitionAssigned:
		n.Limit = s.w.EditAudit().JustUnread(s.w.Now, s.w.ClusterOf(e.Node), e.Group,
			n.Partitions[0]).MS() / 100 * 100
	case event.TxnState:
		id := eventview.TxnState(e).ProducerID
		for _, p := range s.w.Producers {
			if p.Cluster == e.Node.Cluster() && p.Client.ProducerID.PID == id {
				n.Client, n.Limit = p.ID, int64(p.Client.Config.TransactionTimeoutMS)
			}
		}
	case event.SegmentRemoved, event.RecordKept, event.RecordRemoved:
		id, r := s.w.ActiveLeader(e.Node.Cluster(), n.Partitions[0])
		if id != e.Node || r == nil {
			return false // followers do the same
		}
		n.Limit = r.Log.Config.DeleteRetentionMs
	}
	return true
}

// hasLiveReplica reports whether a partition has a replica on a running broker that may lead.
func (s *step) hasLiveReplica(c *world.Cluster, tp api.TP) bool {
	p := c.Image().Partition(tp)
	return p != nil && slices.ContainsFunc(p.Replicas, func(id api.NodeID) bool {
		return s.w.Broker(id).Up && c.Image().Broker(id).Active()
	})
}

// leaderlessOn returns the partitions without a leader of which a broker has a replica.
func (s *step) leaderlessOn(id api.NodeID) (list []api.TP) {
	for t, topic := range s.w.Of(id).Image().Topics {
		for i, p := range topic.Parts {
			if !topic.Internal() && p.Leader == 0 && slices.Contains(p.Replicas, id) {
				list = append(list, api.TP{Topic: int32(t), Partition: int32(i)})
			}
		}
	}
	return list
}

// addHotKey names the traffic whose hot key goes to a partition of a member that falls behind.
func (s *step) addHotKey(n *chronicle.Notable) {
	m := s.w.MemberByID(n.Event.Node)
	for _, t := range s.w.Traffic {
		p := s.client(t.Producer)
		known, ok := p.Client.Topic(t.Topic)
		hasHotPartition := ok && known.Partitions >= 2 && t.HotPercent != 0 && t.Partition < 0
		if !hasHotPartition || t.Topic != m.Topic || p.Cluster != m.Cluster || p.Client.Closed {
			continue
		}
		hot := producer.PartitionForKey([]byte(cast.HotKey(t.Customers)), known.Partitions)
		if m.Partitions().Has(hot) {
			n.Client, n.Limit, n.Partitions = p.ID, t.HotPercent, []api.TP{m.TP(hot)}
		}
	}
}

// sampleAck counts a batch that a broker has acknowledged.
func (s *step) sampleAck(id api.NodeID, n *producer.Note) {
	if !s.uncounted && id.IsClient() && n.Kind == producer.NoteCompleted &&
		n.Why != why.DoneNoResponse {
		s.w.Samples().Acknowledged(n.C, api.Span(s.w.Now-n.CreatedAt))
		flow := audit.Flow{Client: s.client(id).Client.Name, TP: n.TP}
		s.w.EditAudit().Answered(s.w.Now, flow, n.CreatedAt)
	}
}

// sample closes the second that has passed. It is called after time has advanced, and before
// anything happens at the new time.
func (s *step) sample() {
	if s.uncounted || !s.w.Samples().Due(s.w.Now) {
		return
	}
	g := chronicle.Gauges{Lag: -1, SmallestISR: -1}
	if len(s.w.Members) > 0 {
		g.Lag = s.w.Counters().Lag
	}
	for i := range s.w.Clusters {
		for _, topic := range s.w.Clusters[i].Image().Topics {
			for p := 0; p < len(topic.Parts) && !topic.Internal(); p++ {
				size := int64(len(topic.Parts[p].ISR))
				if g.SmallestISR < 0 || size < g.SmallestISR {
					g.SmallestISR = size
				}
			}
		}
	}
	s.w.SampleStalls(s.w.Samples().Close(s.w.Now, g))
}
