package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/consumer"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/audit"
	"highwater/sim/line"
	"highwater/sim/world"
)

// consume reads a partition to its end: from what the group has committed, or else from where
// auto.offset.reset says, by default from its beginning.
func (s *step) consume(c *world.Command) error {
	if _, err := s.clientTopic(c.Topic, c.Part, true); err != nil {
		return err
	}
	if known := s.w.Consumer(c.Who); known != nil {
		s.autoCreate(known.ID, s.at, c.Topic)
	} else if s.freeName(c.Who) == nil {
		s.autoCreate(s.w.NextClient, s.at, c.Topic)
	}
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return err
	}
	b, r, err := s.replica(c.Topic, c.Part)
	isEarly := err != nil && s.hearsOfElection(tp)
	if err != nil && !isEarly {
		return err
	}
	if s.w.Consumer(c.Who) == nil {
		if err := s.freeName(c.Who); err != nil {
			return err
		}
		s.w.Consumers = append(s.w.Consumers, world.Consumer{ID: s.w.NextClient, Name: c.Who})
		s.emit(plain(event.ClientMade, s.w.NextClient))
		s.w.NextClient++
	}
	id := s.w.Consumer(c.Who).ID
	if isEarly {
		s.awaitLeader(tp)
		b, r, err = s.replica(c.Topic, c.Part)
	}
	if err != nil {
		s.emit(notLeader(id, tp))
		return nil
	}
	s.readToEnd(c, id, b, r)
	return nil
}

// notLeader says that no broker serves a partition to a node.
func notLeader(node api.NodeID, tp api.TP) event.Event {
	return event.Event{Kind: event.Refused, Node: node, Topic: tp.Topic, Part: tp.Partition,
		From: -1, To: -1, Code: errcode.NotLeaderOrFollower, Why: why.NotTheLeader}
}

// hearsOfElection reports whether the elected leader runs, and the controller can tell it so.
func (s *step) hearsOfElection(tp api.TP) bool {
	b := s.w.Broker(s.home().Partition(tp.Topic, tp.Partition).Leader)
	return b != nil && b.Up && !b.Paused && b.Life.Phase == broker.Running &&
		!s.w.Net.IsCut(b.ID, s.home().Controller.ID)
}

// awaitLeader is a consumer's retries while a new leader takes over: a few round trips, in which
// that learns of its election and its high watermark catches up.
func (s *step) awaitLeader(tp api.TP) {
	s.rearm()
	s.runFor(s.w.Now.Add(10*s.w.Net.Latency), func() bool {
		_, r := s.w.ActiveLeader(s.at, tp)
		return r != nil && r.Log.HW >= r.EpochStart
	})
}

// readToEnd is the read of consume, from a leader that serves it.
func (s *step) readToEnd(c *world.Command, id api.NodeID, b *broker.Broker, r *broker.Replica) {
	if slices.Contains(s.topics()[r.Topic].Denied, id) {
		s.emit(event.Event{Kind: event.Refused, Node: id, Topic: r.Topic, Part: r.Part, From: -1,
			To: -1, Code: errcode.TopicAuthorizationFailed, Why: why.NotAuthorized})
		return
	}
	s.w.EditAudit().BeginVisit()
	at, found := s.startPosition(id, c, b.ID, r)
	if !found {
		return
	}
	nothing := world.Reading{From: at.Offset, Next: at.Offset}
	got, served := world.ReadFrom(r.Log, c.Committed, at.Offset), true
	var took api.Span
	remote := got.RemoteFetches > 0
	if at.Epoch > r.LeaderEpoch {
		s.emit(staleMetadata(id, b.ID, r, at.Epoch))
		served, remote = false, false
	} else if remote {
		served, took = s.fromStore(id, b, r, &got)
	}
	if !served {
		got = nothing
	} else if c.Group != "" {
		reader := audit.Consumer{Name: c.Who, Group: c.Group, Cluster: s.at}
		s.countProbe(id, audit.Fetch{Consumer: reader, TP: r.TP(), From: at.Offset, To: got.Next},
			r.Log, c.Committed)
	} else {
		s.receiveAlone(id, audit.Fetch{TP: r.TP(), From: at.Offset}, r.Log, c.Committed)
	}
	s.w.EditAudit().EndVisit(audit.Visit{TP: r.TP(), From: got.From, Records: got.Records,
		Pointer: audit.Pointer{Client: id, Group: c.Group, Broker: b.ID, Offset: got.Next},
		At:      s.w.Now})
	if remote {
		s.runUntil(s.w.Now.Add(took))
	}
	if got.Next == at.Offset {
		got.Epoch = at.Epoch
	}
	k := s.w.Consumer(c.Who)
	k.Cluster, k.Gone = s.at, false
	k.Group, k.Topic, k.Part, k.Committed = c.Group, r.Topic, r.Part, c.Committed
	k.Reading = got
	e := event.Event{Kind: event.ConsumerRead, Node: k.ID, Topic: r.Topic, Part: r.Part}
	e.Peer, e.Group = b.ID, c.Group
	e.From, e.To = k.Reading.From, k.Reading.Next
	e.A, e.B, e.C = k.Reading.Records, k.Reading.Keys, k.Reading.Tombstones
	s.emit(e)
	if served {
		s.reportRead(&e, r.Log, c.Committed)
	}
	s.work += k.Reading.Records / 2
}

// startPosition validates the group's committed offset as a member would, and applies
// auto.offset.reset if there is none. It reports false if a broker gives no answer.
func (s *step) startPosition(id api.NodeID, c *world.Command, leader api.NodeID,
	r *broker.Replica) (at world.Position, found bool) {
	at = world.Position{Offset: -1, Epoch: log.UndefinedEpoch}
	removed := false
	if c.Group != "" {
		if at, removed, found = s.fetchCommitted(id, c.Group, r); !found {
			return at, false
		}
	}
	config := consumer.Config{Reset: cmp.Or(c.How, consumer.Earliest), ReadCommitted: c.Committed}
	to, reason := config.Validate(&at, r.Log)
	_, latestCode := r.LatestOffset()
	switch {
	case reason == why.None || at.Epoch > r.LeaderEpoch:
		return at, true
	case config.NeedsLatest(&at, r.Log) && latestCode != errcode.None:
		s.emit(offsetNotAvailable(id, r))
		return at, false
	case c.Group != "" && (at.Offset >= 0 || removed || c.How != ""):
		e := event.Event{Kind: event.PositionReset, Node: id, Peer: leader, Topic: r.Topic,
			Part: r.Part, Group: c.Group, From: at.Offset, To: to, Why: reason}
		s.countSkipped(&e, r.Log, c.Committed)
		s.emit(e)
		s.reportReset(&e, r.Log)
	}
	at.MoveTo(to, "")
	return at, true
}

// fetchCommitted asks the coordinator for a group's offset, which is -1 if there is none. removed
// says that the group has had one.
func (s *step) fetchCommitted(id api.NodeID, name string,
	r *broker.Replica) (at world.Position, removed, answered bool) {
	s.findCoordinator(metadata.ConsumerOffsets, name)
	coordinator := s.groupCoordinator(name)
	if coordinator == nil {
		s.emit(event.Event{Kind: event.Refused, Node: id, Topic: r.Topic, Part: r.Part, From: -1,
			To: -1, Code: errcode.CoordinatorNotAvailable, Why: why.OffsetsOffline})
		return at, false, false
	}
	tp := s.offsetsPartition(s.at, name)
	last, timestamp, stable := group.Latest(coordinator.Replica(tp.Topic, tp.Partition).Log, name,
		s.topics()[r.Topic].Name, r.Part)
	if !stable {
		s.emit(unstableOffset(id, r.TP()))
		return at, false, false
	}
	at = world.Position{Offset: last.Offset, Epoch: last.Epoch}
	return at, last.Offset < 0 && timestamp != 0, true
}

// staleMetadata says that a consumer does not learn who leads: what its group has committed was
// written under a newer leader epoch than the metadata names. It takes that for old and asks again,
// for ever and without an error (Metadata.updateLatestMetadata, KIP-320).
func staleMetadata(id, leader api.NodeID, r *broker.Replica, known int32) event.Event {
	return event.Event{Kind: event.MetadataRefused, Node: id, Peer: leader, Topic: r.Topic,
		Part: r.Part, A: int64(r.LeaderEpoch), B: int64(known), Why: why.MetadataOlder}
}

// offsetNotAvailable says that a leader names no latest offset yet. The node is a member that waits
// for it or, for a command, the leader.
func offsetNotAvailable(node api.NodeID, r *broker.Replica) event.Event {
	return event.Event{Kind: event.Refused, Node: node, Topic: r.Topic, Part: r.Part, From: -1,
		To: -1, A: r.EpochStart, Code: errcode.OffsetNotAvailable, Why: why.HighWatermarkBehind}
}

// groupCoordinator returns the broker that serves a group's offsets, or nil.
func (s *step) groupCoordinator(group string) *broker.Broker {
	id, _ := s.w.ActiveLeader(s.at, s.offsetsPartition(s.at, group))
	return s.w.Broker(id)
}

// committed is what a group has committed for a partition, as its coordinator knows.
func (s *step) committed(name string, tp api.TP) (o group.Offset, stable bool) {
	if b := s.groupCoordinator(name); b != nil {
		return b.CommittedOffset(name, tp)
	}
	return group.Offset{Offset: -1, Epoch: -1}, true
}

// commitOffset is KafkaConsumer.commitSync.
func (s *step) commitOffset(c *world.Command) error {
	k, err := s.inGroup(c.Who)
	if err != nil {
		return err
	}
	e := event.Event{Kind: event.OffsetCommitted, Node: k.ID, Topic: k.Topic, Part: k.Part,
		To: k.Reading.Next}
	if s.w.HasMembers(s.at, k.Group) {
		e.Kind, e.Group = event.Refused, k.Group
		e.Code, e.Why = errcode.UnknownMemberID, why.GroupHasMembers
		s.emit(e)
		return nil
	}
	return s.commitAndWait(k.Group, e, k.Reading.Epoch)
}

// commitFor lets the coordinator of a group write the offset that an event tells of, with the
// leader epoch of the record before it. It returns the high watermark that commits the write.
func (s *step) commitFor(b *broker.Broker, group string, e *event.Event,
	epoch int32) (awaited int64) {
	o := api.TxnOffset{TP: api.TP{Topic: e.Topic, Partition: e.Part}, CommittedOffset: e.To,
		CommittedLeaderEpoch: epoch}
	e.Peer = b.ID
	s.w.EditAudit().UsedGroup(group)
	s.broker(b.ID, func(b *broker.Broker, out *effect.Effects) {
		awaited, e.Code = b.CommitOffset(s.w.Now, group, o, out)
	})
	return awaited
}

// commitAndWait is a commit that returns once it is replicated. Like commitSync, it tries again at
// whoever coordinates the group by then, until default.api.timeout.ms has passed.
func (s *step) commitAndWait(group string, e event.Event, epoch int32) error {
	cluster, deadline := s.at, s.w.Now.Add(consumer.APITimeout)
	tp := s.offsetsPartition(cluster, group)
	if tp.Topic < 0 {
		return &line.Error{Key: line.ErrLeaderless, Got: metadata.ConsumerOffsets}
	}
	s.rearm()
	serves := func() *broker.Broker {
		id, _ := s.w.ActiveLeader(cluster, tp)
		return s.w.Broker(id)
	}
	for s.runFor(deadline, func() bool { return serves() != nil }) {
		b := serves()
		leaderEpoch := b.Replica(tp.Topic, tp.Partition).LeaderEpoch
		awaited, isStored := s.commitFor(b, group, &e, epoch), false
		hasEnded := s.runFor(deadline, func() bool {
			_, r := s.w.ActiveLeader(cluster, tp)
			isSame := r != nil && r.LeaderEpoch == leaderEpoch
			isStored = isSame && r.Log.HW >= awaited
			return isStored || !isSame
		})
		if isStored {
			s.at = cluster
			s.observer.Resume()
			s.emit(e)
			return nil
		}
		if !hasEnded {
			break
		}
	}
	s.runUntil(deadline)
	s.at = cluster
	if failure, blocked := s.underMinISR(cluster, group); blocked {
		failure.Node = e.Node
		s.emit(failure)
	}
	s.emit(event.Event{Kind: event.Refused, Node: e.Node, Topic: e.Topic, Part: e.Part, From: -1,
		To: -1, Group: group, Code: errcode.RequestTimedOut, Why: why.CommitTimedOut})
	return nil
}

// resetOffsets is kafka-consumer-groups --reset-offsets --to-offset. Once it has found the group
// without members, it asks the leader how far the log reaches.
func (s *step) resetOffsets(c *world.Command) error {
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return err
	}
	s.rearm()
	s.useInternal(metadata.ConsumerOffsets, c.Group)
	offset := c.Offset
	if !s.w.HasMembers(s.at, c.Group) {
		_, r := s.w.ActiveLeader(s.at, tp)
		if r == nil {
			s.emit(notLeader(s.speaker(), tp))
			return nil
		}
		var code errcode.Code
		offset, code = r.OffsetInLog(offset)
		if code != errcode.None {
			s.emit(offsetNotAvailable(r.Leader, r))
			return nil
		}
	}
	e := s.offsetEvent(s.speaker(), c.Group, api.TxnOffset{TP: tp, CommittedOffset: offset},
		why.None)
	if e.Kind == event.Refused {
		s.emit(e)
		return nil
	}
	return s.commitAndWait(c.Group, e, log.UndefinedEpoch)
}

// offsetEvent tells that a group is to go on at an offset, or refuses that if it has members: they
// commit by themselves.
func (s *step) offsetEvent(who api.NodeID, group string, o api.TxnOffset,
	reason why.Why) event.Event {
	was, _ := s.committed(group, o.TP)
	e := event.Event{Kind: event.GroupOffset, Node: who, Topic: o.Topic, Part: o.Partition,
		Group: group, From: was.Offset, To: o.CommittedOffset, Why: reason}
	if s.w.HasMembers(s.at, group) {
		e.Kind, e.Code, e.Why = event.Refused, errcode.UnknownMemberID, why.GroupHasMembers
	}
	return e
}

// setOffset is the commit of a mirror, which does not wait for it. Without a coordinator nothing is
// written, and its next turn tries again.
func (s *step) setOffset(who api.NodeID, group string, o api.TxnOffset, reason why.Why) {
	e, b := s.offsetEvent(who, group, o, reason), s.groupCoordinator(group)
	switch failure, blocked := s.underMinISR(s.at, group); {
	case e.Kind == event.Refused:
	case b == nil:
		return
	case blocked:
		e, e.Node = failure, who
	default:
		s.commitFor(b, group, &e, o.CommittedLeaderEpoch)
	}
	s.emit(e)
}

// inGroup finds a consumer that has a group.
func (s *step) inGroup(name string) (*world.Consumer, error) {
	k := s.w.Consumer(name)
	if k == nil && s.w.Producer(name) == nil {
		return nil, s.noClient(name)
	}
	if k == nil || k.Group == "" {
		return nil, &line.Error{Key: line.ErrNoGroup, Got: name}
	}
	return k, nil
}
