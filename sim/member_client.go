package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/event"
	"highwater/sim/network"
	"highwater/sim/world"
)

// This file is the wire of a member: it carries out what the client asks for, and tells it what the
// network does.

// startMember begins a process. Like a producer, it starts with metadata and connections if it
// reaches a broker, and also knows its coordinator if it reaches that.
func (s *step) startMember(m *world.Member) {
	var all, reached []int32
	var best *broker.Broker
	for _, b := range s.w.Clusters[m.Cluster].Brokers {
		all = append(all, b.ID.Local())
		if s.answers(b, m.ID) && b.Life.Phase != broker.Starting {
			reached = append(reached, b.ID.Local())
			if best == nil || b.Image.Offset > best.Image.Offset {
				best = b
			}
		}
	}
	m.Start(s.w.Now, all)
	s.emit(plain(event.ClientMade, m.ID))
	s.makeGroup(m)
	if best != nil {
		best = s.w.Broker(best.ID)
		for _, id := range reached {
			s.w.Net.ConnectConsumer(s.w.Now, m.ID, api.Broker(m.Cluster, id), api.ClientChannel,
				true)
		}
		m.Warm(s.w.Now, new(best.MetadataFor(m.MetadataRequest())), reached)
		m.Informed = best.Image.Offset
		if id := best.CoordinatorOf(m.Group); id != 0 && slices.Contains(reached, id.Local()) {
			s.w.Net.ConnectConsumer(s.w.Now, m.ID, id, api.CoordinatorChannel, true)
			m.WarmCoordinator(id.Local())
		}
	}
	s.memberActs(m)
	s.startCopyReader(m)
}

// stopMember ends a process, with its connections.
func (s *step) stopMember(m *world.Member) {
	s.noteUnowned(m, m.Partitions())
	m.Stop()
	s.w.Net.ClientGone(m.ID)
}

// memberActs lets the application and its client turn until they have nothing to do at this moment.
func (s *step) memberActs(m *world.Member) {
	if m.Busy() && m.Batch.End <= s.w.Now && !m.Hung {
		s.tellBehind(m)
	}
	hasAsked := false
	for idle := 0; idle < turnsMax && m.Running && !m.IsAsleep(); idle++ {
		epoch, topic, wasBusy := m.Epoch, m.Topic, m.Busy() && m.Batch.End > s.w.Now
		e := m.Act(s.w.Now)
		if epoch > 0 && m.Epoch == 0 {
			s.noteUnowned(m, m.Partitions())
		}
		if e.HasAssignment || m.Topic != topic && m.Owned != nil {
			s.followPartitions(m)
		}
		if e.None() {
			break
		}
		s.applyMember(m, &e)
		if e.Polled != nil { // a buffer can take any number of polls
			idle = 0
		}
		if m.Busy() && !wasBusy {
			m.Batch.LogEnds, _ = s.backlog(m)
		}
		if m.Closed {
			s.stopMember(m)
		}
		hasAsked = hasAsked || len(e.Requests)+len(e.Connect) > 0
	}
	if hasAsked {
		s.countAttempt(m)
	}
}

// applyMember carries out a turn. A poll of KIP-848 returns before its background thread acts.
func (s *step) applyMember(m *world.Member, e *consumer.Effects) {
	if !m.Config.Classic {
		s.handRecords(m, e.Polled)
	}
	for i := range e.Events {
		s.tellOfMember(m, e.Events[i])
	}
	for _, partition := range e.Resumed {
		s.reportResume(m, partition)
	}
	if m.Config.Classic {
		s.handRecords(m, e.Polled)
	}
	for _, node := range e.Close {
		s.closeFromClient(m.ID, node)
	}
	for _, node := range e.Connect {
		to, channel := s.server(m.ID, node)
		s.w.Net.ConnectConsumer(s.w.Now, m.ID, to, channel, false)
	}
	for _, r := range e.Requests {
		to, channel := s.server(m.ID, r.Node)
		if c := s.w.Net.Between(m.ID, to, channel); c != nil {
			sent := s.w.Net.Send(s.w.Now, c.ID, r)
			s.observer.Sent(sent)
			s.applyPending(sent)
		}
		s.renewOffsets(m, r.Kind == api.OffsetCommit)
	}
}

// tellOfMember completes a client's event from what only the world knows, and emits it.
func (s *step) tellOfMember(m *world.Member, e event.Event) {
	leader := api.Broker(m.Cluster, int32(e.Peer))
	if e.Peer == 0 {
		e.Peer = s.groupOf(m).Coordinator
	} else {
		e.Peer = leader
	}
	switch e.Kind {
	case event.PartitionAssigned:
		m.Trend = consumer.Trend{}
		s.w.EditAudit().Owned(s.w.Now, m.Cluster, m.Group, m.TP(e.Part))
		defer s.reportAssignment(&e, m)
	case event.PartitionRevoked:
		m.Trend = consumer.Trend{}
		s.noteUnowned(m, 1<<e.Part)
	case event.PositionReset:
		if r := s.w.Broker(leader).Replica(e.Topic, e.Part); r != nil {
			s.countSkipped(&e, r.Log, m.Config.ReadCommitted)
			defer s.reportReset(&e, r.Log)
		}
	}
	s.emit(e)
}

// serveMetadata is what a member's Metadata request does before a broker responds.
func (s *step) serveMetadata(request *network.Message, q *api.MetadataRequest) {
	m, cluster := s.w.MemberByID(request.From), request.To.Cluster()
	if q.AllowsCreation && m.CopyOf == 0 && s.isMissing(cluster, q.Topics[0]) {
		s.autoCreate(m.ID, cluster, s.w.Topics()[q.Topics[0]].Name)
	}
	m.Informed = s.w.Broker(request.To).Image.Offset
}

// awaitMembers lets time pass, as a part of the command, until a condition holds for some members.
func (s *step) awaitMembers(holds func(*world.Member) bool, members ...*world.Member) {
	at := s.at
	s.rearm()
	for _, m := range members {
		m.Rouse(s.w.Now)
		s.memberActs(m)
	}
	s.scheduleMembers()
	s.runFor(api.Never, func() bool {
		return !slices.ContainsFunc(members, func(m *world.Member) bool { return !holds(m) })
	})
	s.at = at
}

// scheduleMembers runs after every change of the world. It lets the exchanges rest that would
// change nothing, so an idle group costs no steps, and sets the members' alarms.
func (s *step) scheduleMembers() {
	s.createForMakers()
	for i := range s.w.Groups {
		s.refreshGroup(&s.w.Groups[i])
	}
	for i := range s.w.Members {
		s.followACL(&s.w.Members[i])
		s.restMember(&s.w.Members[i])
		s.alarm(s.w.Members[i].ID)
	}
	if len(s.w.Members) > 0 {
		s.restBrokers()
	}
}

// followACL ends a denial that no response would end, as when the member has nothing to fetch.
func (s *step) followACL(m *world.Member) {
	m.Denied = m.Denied && slices.ContainsFunc(s.w.Clusters[m.Cluster].Brokers,
		func(b *broker.Broker) bool { return b.Up && b.Denies(m.ID, m.Topic) })
}

// nextMemberTimer includes the expiry of the offsets of the member's group.
func (s *step) nextMemberTimer(m *world.Member) api.Time {
	at := m.NextAct(s.w.Now)
	for i := range s.w.Groups {
		if g := &s.w.Groups[i]; g.Name == m.Group && g.Coordinator != 0 {
			at = min(at, max(g.Expiry.At.OrNever(), s.w.Now))
		}
	}
	return at
}

func (s *step) fireMemberTimers(m *world.Member) {
	for i := range s.w.Groups {
		if g := &s.w.Groups[i]; g.Name == m.Group && g.Coordinator != 0 &&
			g.Expiry.At.OrNever() <= s.w.Now {
			s.expireOffsets(g)
		}
	}
	if m.StartsAt.OrNever() <= s.w.Now {
		s.startMember(m)
	}
	s.memberActs(m)
}
