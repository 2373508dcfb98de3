package sim

import (
	"errors"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// alter changes topic settings: all of them or, if one is refused, none (incrementalAlterConfigs).
func (s *step) alter(c *world.Command) error {
	topic, err := s.topic(c.Topic)
	if err != nil {
		return err
	}
	if c.Parts > 0 {
		if err := s.addPartitions(topic, c.Parts); err != nil || len(c.Settings) == 0 {
			return err
		}
	}
	t := s.topics()[topic]
	if len(c.Settings) == 0 {
		return &line.Error{Key: line.ErrNoSetting,
			Want: "alter " + c.Topic + " retention.ms=8000"}
	}
	about := event.Event{Node: s.speaker(), Topic: topic, A: int64(len(t.Settings))}
	back, given := parted(c.Settings)
	refused := event.Event{Node: s.speaker(), Topic: topic}
	if err := metadata.TakeBack(t.Settings, back); err != nil {
		s.refuseConfig(refused, back[0], err)
		return nil
	}
	t.Settings = slices.Concat(t.Settings, back)
	cfg, at, err := metadata.Change(t.Config, *t.Over(&s.home().ConfigOf(0).Log), given)
	if err != nil {
		s.refuseConfig(refused, slices.Concat(given, back)[max(at, 0)], err)
		return nil
	}
	t.Settings, t.Config = slices.Concat(t.Settings, given), cfg.Frozen()
	s.configured(about, c.Settings)
	s.warnTopic(given)
	ctl := s.w.EditController(s.at)
	ctl.SetTopic(topic, t)
	ctl.WatchUnclean(s.w.Now)
	s.atOnce(s.at)
	return nil
}

// addPartitions is kafka-topics --alter --partitions: a topic never gets fewer, and a copy has
// those of its source.
func (s *step) addPartitions(topic, to int32) error {
	had := int32(len(s.topics()[topic].Parts))
	if to <= had {
		return &line.Error{Key: line.ErrRange, Got: itoa(int64(to)), Form: line.FormLeast,
			Low: int64(had) + 1}
	}
	if state, ok := s.inState(topic, []mirror.State{mirror.Stopped}); !ok {
		s.emit(event.Event{Kind: event.Refused, Node: s.speaker(), Topic: topic, From: -1, To: -1,
			Code: errcode.ReadOnlyTopic, Why: why.MirrorReadOnly, A: int64(state)})
		return nil
	}
	if !s.home().Controller.CanPlace() {
		s.emit(event.Event{Kind: event.Refused, Node: s.speaker(), Topic: topic, From: -1, To: -1,
			Code: errcode.InvalidReplicationFactor, Why: why.NobodyToPlaceOn})
		return nil
	}
	s.w.EditController(s.at).AddPartitions(topic, to-had)
	s.emit(event.Event{Kind: event.PartitionsAdded, Node: s.speaker(), Topic: topic,
		From: int64(had), To: int64(to)})
	s.atOnce(s.at)
	return nil
}

// deleteTopic is Admin.deleteTopics.
func (s *step) deleteTopic(c *world.Command) error {
	topic, err := s.topic(c.Topic)
	if err != nil {
		return err
	}
	t := &s.topics()[topic]
	if t.Internal() {
		return &line.Error{Key: line.ErrInternal, Got: c.Topic}
	}
	s.emit(event.Event{Kind: event.TopicDeleted, Node: s.speaker(), Topic: topic,
		A: int64(len(t.Parts))})
	s.controller(s.at, func(ctl *controller.Controller, _ *effect.Effects) {
		ctl.DeleteTopic(topic)
	})
	s.atOnce(s.at)
	s.keepStaleMetadata(topic)
	for _, p := range s.w.Producers {
		if at, _ := s.nextIdleCreation(p.ID, s.w.Now); at != api.Never {
			s.alarm(p.ID)
		}
	}
	return nil
}

// parted are the settings that a change takes back, and those that it gives.
func parted(list []metadata.Setting) (back, given []metadata.Setting) {
	for _, x := range list {
		if x.Gone {
			back = append(back, x)
		} else {
			given = append(given, x)
		}
	}
	return back, given
}

// configured tells which settings have changed; e is about the first of them.
func (s *step) configured(e event.Event, list []metadata.Setting) {
	for _, x := range list {
		e.Kind = event.ConfigSet
		if x.Gone {
			e.Kind = event.ConfigDeleted
		}
		s.emit(e)
		e.A++
	}
}

// configure changes settings of a broker, or of all, while they run.
func (s *step) configure(c *world.Command) error {
	told := c.Node
	if told == 0 {
		told = s.speaker()
	} else if _, err := s.aBroker(c.Node); err != nil {
		return err
	}
	if len(c.Settings) == 0 {
		return &line.Error{Key: line.ErrNoSetting, Want: "configure log.retention.ms=8000"}
	}
	home := s.home()
	m, err := home.Image().Override(home.Config, c.Node, c.Settings)
	var unknown *metadata.UnknownError
	switch {
	case errors.As(err, &unknown):
		return unknownSetting(unknown.Key)
	case err != nil:
		s.refuseConfig(plain(event.ConfigRefused, told), c.Settings[0], err)
		return nil
	}
	e := plain(event.ConfigSet, told)
	e.A = int64(len(m.Own(c.Node).Settings) - len(c.Settings))
	ctl := s.w.EditController(s.at)
	ctl.Image = m
	s.configured(e, c.Settings)
	s.warnBroker(m.ConfigOf(c.Node, home.Config), c.Settings)
	ctl.WatchUnclean(s.w.Now)
	s.atOnce(s.at)
	return nil
}

// adminTimeout is the admin client's default.api.timeout.ms.
const adminTimeout = api.Minute

// deleteRecords is Admin.deleteRecords on one partition. Time runs until the leader answers. That
// checks again which followers are alive only when its high watermark moves, so one that has just
// died fails the call on an idle partition (Partition.tryCompleteDelayedRequests).
func (s *step) deleteRecords(c *world.Command) error {
	b, r, err := s.replica(c.Topic, c.Part)
	if err != nil {
		return err
	}
	id, tp, hw, offset := b.ID, r.TP(), r.Log.HW, c.Offset
	if offset == -1 {
		offset = hw
	}
	var isAccepted bool
	s.broker(id, func(b *broker.Broker, e *effect.Effects) {
		isAccepted = b.DeleteRecords(s.w.Now, tp, offset, e)
	})
	awaited, limit := b.LiveFollowers(r), s.w.Now.Add(adminTimeout)
	isAnswered := func() bool {
		b = s.w.Broker(id)
		r = b.Replica(tp.Topic, tp.Partition)
		if b.Leads(tp) && r.Log.HW != hw {
			awaited, hw = b.LiveFollowers(r), r.Log.HW
		}
		return !b.Leads(tp) || r.HasDeleted(awaited, offset)
	}
	switch {
	case !isAccepted:
	case !s.runFor(limit, isAnswered):
		s.runUntil(limit)
		s.emit(event.Event{Kind: event.Refused, Node: id, Topic: tp.Topic, Part: tp.Partition,
			From: -1, To: -1, Code: errcode.RequestTimedOut, Why: why.DeletionUnconfirmed})
	case !b.Leads(tp):
		s.awaitLeader(tp)
		if s.deleteRecords(c) != nil { // the client asks the next leader, if there is one
			s.emit(notLeader(id, tp))
		}
	}
	return nil
}

func (s *step) listOffsets(c *world.Command) error {
	b, r, err := s.replica(c.Topic, c.Part)
	if err != nil {
		return err
	}
	latest, code := r.LatestOffset()
	if code != errcode.None {
		s.emit(offsetNotAvailable(b.ID, r))
		return nil
	}
	e := event.Event{Kind: event.OffsetsListed, Node: b.ID, Topic: r.Topic, Part: r.Part}
	e.From, e.To, e.A = r.Log.LogStart, latest, -1
	if r.Log.Config.Tiered() {
		e.A, e.B = r.Log.LocalStart(), r.Log.LatestTiered()
	}
	s.emit(e)
	return nil
}

// lookup asks the leader for a record, by offset as a fetch does or by time as ListOffsets does.
func (s *step) lookup(c *world.Command) error {
	b, r, err := s.replica(c.Topic, c.Part)
	if err != nil {
		return err
	}
	e := event.Event{Kind: event.LookedUp, Node: b.ID, Topic: r.Topic, Part: r.Part,
		From: c.Offset, To: -1, C: r.Log.LogStart}
	p, ok := r.Log.PathTo(c.Offset)
	if c.Offset < 0 {
		e.D = api.Start.Add(c.Span).MS()
		p, ok = r.Log.PathToTime(e.D)
		ok = ok && p.Offset < r.Log.HW
		if _, code := r.LatestOffset(); !ok && code != errcode.None {
			s.emit(offsetNotAvailable(b.ID, r))
			return nil
		}
	}
	if ok && p.Offset >= r.Log.LogStart {
		seg := r.Log.Holding(p.Segment)
		e.To, e.B, e.C = p.Offset, int64(seg.Positions[p.From]), p.Segment
		e.A = int64(seg.Positions[p.To]) + int64(seg.Batches[p.To].Size()) - e.B
		s.reportPath(&e, seg, &p)
		if r.Log.OnlyRemote(p.Offset) {
			served, took := s.fromStore(b.ID, b, r, &world.Reading{From: p.Offset,
				Next: p.Offset + 1, RemoteFetches: 1, RemoteBytes: e.A})
			if s.runUntil(s.w.Now.Add(took)); !served {
				e.To, e.A = -1, 0
			}
		}
	}
	s.emit(e)
	return nil
}

// cleanNow wakes the cleaner of a broker out of turn. If nothing is cleaned it says why.
func (s *step) cleanNow(c *world.Command) error {
	b, err := s.upBroker(c.Node)
	if err != nil {
		return err
	}
	topic := int32(-1)
	if c.Topic != "" {
		if topic, err = s.topic(c.Topic); err != nil {
			return err
		}
	}
	asked := func(r *broker.Replica) bool { return r.Is(topic, c.Part) }
	if !slices.ContainsFunc(b.Replicas, asked) {
		return &line.Error{Key: line.ErrNoPartition, Got: c.Topic}
	}
	s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
		b.CleanNow(s.w.Now, topic, c.Part, e)
	})
	return nil
}

// reassign is Admin.alterPartitionReassignments on one partition.
func (s *step) reassign(c *world.Command) error {
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return err
	}
	for i, id := range c.Replicas {
		if _, err := s.member(id); err != nil {
			return err
		}
		if slices.Contains(c.Replicas[:i], id) {
			return &line.Error{Key: line.ErrTwice, Got: id.String()}
		}
	}
	unregistered := func(id api.NodeID) bool { return s.home().Image().Broker(id) == nil }
	if slices.ContainsFunc(c.Replicas, unregistered) {
		if s.noQuorum(s.at) {
			return &line.Error{Key: line.ErrNoQuorum}
		}
		s.emit(event.Event{Kind: event.Refused, Node: s.speaker(), Topic: tp.Topic,
			Part: tp.Partition, From: -1, To: -1, Code: errcode.InvalidReplicaAssignment,
			Why: why.NoQuorumRegistration})
		return nil
	}
	s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
		ctl.Reassign(s.w.Now, tp, c.Replicas, e)
	})
	return nil
}

// elections are the ways to elect a leader, by their names in lines.
var elections = map[string]controller.Election{"preferred": controller.Preferred,
	"unclean": controller.Unclean, "next": controller.Onward}

// elect is Admin.electLeaders, as often as is asked for.
func (s *step) elect(c *world.Command) error {
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return err
	}
	how := elections[c.How]
	if how == controller.Unclean {
		defer s.w.EditAudit().ElectionForced(s.w.Now, s.at, tp)
	}
	if c.Node != 0 {
		return s.electBroker(c.Node, tp, how)
	}
	if !s.home().Controller.Clone().Elect(s.w.Now, tp, how, &effect.Effects{}) {
		return &line.Error{Key: line.ErrNotElected, Got: s.w.PartName(tp.Topic, tp.Partition)}
	}
	s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
		for range c.Count {
			ctl.Elect(s.w.Now, tp, how, e)
		}
	})
	return nil
}
