package broker

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/record"
)

// OffsetsTimeout is offsets.commit.timeout.ms: how long a coordinator waits for its followers.
const OffsetsTimeout = offsetsTimeoutMS * api.Millisecond

// GroupShard is a partition of __consumer_offsets that the broker leads, and what it has loaded
// from it. Neither the list of its groups nor a group changes in place.
type GroupShard struct {
	api.TP
	LeaderEpoch int32
	Groups      []*group.Group
	offsets     group.Ledger
}

// deferred is the end of a coordinator's operation, which waits until all that the partition had
// by then is replicated (DeferredEventQueue).
type deferred struct {
	api.TP
	offset   int64
	deadline api.Time
	// It is a reply, the storing of a group's generation, or commits to tell.
	reply      group.Reply
	group      string
	generation int32
	commits    []event.Event
}

// leadGroups loads the partitions of __consumer_offsets that the broker has begun to lead, and
// unloads the others (GroupCoordinatorService.onElection and onResignation).
func (b *Broker) leadGroups(now api.Time, e *effect.Effects) {
	for i, shard := range slices.Backward(b.GroupShards) {
		if b.Leads(shard.TP) &&
			b.Replica(shard.Topic, shard.Partition).LeaderEpoch == shard.LeaderEpoch {
			continue
		}
		b.GroupShards = slices.Delete(b.GroupShards, i, i+1)
		for _, g := range shard.Groups {
			call := group.Call{Group: g}
			call.Resign()
			b.replyAll(call.Replies, e)
		}
		b.endDeferred(now, errcode.NotCoordinator, e,
			func(d *deferred) bool { return d.TP == shard.TP })
	}
	for _, r := range b.Replicas {
		if r.Role == Leader && b.holdsOffsets(r.TP()) && b.shardAt(r.TP()) == nil {
			b.GroupShards = append(b.GroupShards, GroupShard{TP: r.TP(), LeaderEpoch: r.LeaderEpoch,
				Groups: group.Load(r.Log, now)})
		}
	}
}

func (b *Broker) shardAt(tp api.TP) *GroupShard {
	for i := range b.GroupShards {
		if b.GroupShards[i].TP == tp {
			return &b.GroupShards[i]
		}
	}
	return nil
}

// CoordinatorOf is the broker that this one takes for a group's coordinator, or 0.
func (b *Broker) CoordinatorOf(name string) api.NodeID {
	return b.coordinatorOf(metadata.ConsumerOffsets, name)
}

// ShardOf returns the shard that holds a group, or nil if the broker is not its coordinator.
func (b *Broker) ShardOf(name string) *GroupShard {
	if tp, ok := b.ledger(name); ok {
		return b.shardAt(tp)
	}
	return nil
}

// Group returns a group, to be read only. One that the shard does not know is empty.
func (s *GroupShard) Group(name string) *group.Group {
	for _, g := range s.Groups {
		if g.Name == name {
			return g
		}
	}
	return &group.Group{Name: name}
}

func (s *GroupShard) without(name string) []*group.Group {
	return slices.DeleteFunc(slices.Clone(s.Groups),
		func(g *group.Group) bool { return g.Name == name })
}

// Edit returns a group so that it may be changed.
func (s *GroupShard) Edit(name string) *group.Group {
	g := s.Group(name).Clone()
	i := slices.IndexFunc(s.Groups, func(x *group.Group) bool { return x.Name == name })
	if i >= 0 {
		s.Groups = slices.Clone(s.Groups)
		s.Groups[i] = g
	} else {
		s.Groups = append(slices.Clip(s.Groups), g)
	}
	return g
}

// TopicNow gives the number that a topic's name has now, and its count of partitions.
func (b *Broker) TopicNow(topic int32) api.TopicMeta {
	if int(topic) >= len(b.Image.Topics) {
		return api.TopicMeta{Topic: topic}
	}
	topic = b.Image.Current(topic)
	return api.TopicMeta{Topic: topic, Partitions: int32(len(b.Image.Topics[topic].Parts))}
}

// operate moves a group on by a call, and carries out what that asks for.
func (b *Broker) operate(now api.Time, shard *GroupShard, name string, e *effect.Effects,
	do func(*group.Call)) {
	tp := shard.TP
	call := group.Call{Group: shard.Edit(name), Now: now, Coordinator: b.ID, Topic: b.TopicNow,
		FirstEpoch: group.FirstEpoch(b.Config.Log.Rules.Version)}
	do(&call)
	e.Events = append(e.Events, call.Events...)
	b.replyAll(call.Replies, e)
	if call.Stores {
		b.store(now, tp, record.Build(record.NewSpec(record.None),
			[]record.Record{call.Record(now.MS(), false)}), e)
	}
	for _, reply := range call.Deferred {
		b.deferUntilStored(now, deferred{TP: tp, reply: reply}, e)
	}
	if call.AwaitsStore {
		b.deferUntilStored(now, deferred{TP: tp, group: name, generation: call.Epoch}, e)
	}
}

// store appends a coordinator's batch. It asks for no minimum of in-sync replicas, but below that
// the high watermark stands still (CoordinatorPartitionWriter.append).
func (b *Broker) store(now api.Time, tp api.TP, batch record.Batch, e *effect.Effects) {
	r := b.own(tp)
	res, code := r.log().AppendLeader(batch, r.LeaderEpoch, now.MS())
	b.rolled(r, res.Rolls, e)
	if code == errcode.None {
		b.tellAppend(r, event.Event{Node: b.ID, Topic: tp.Topic, Part: tp.Partition}, &res, nil, e)
		b.appended(now, tp, e)
	}
}

func (b *Broker) deferUntilStored(now api.Time, d deferred, e *effect.Effects) {
	d.offset = b.Replica(d.Topic, d.Partition).Log.EndOffset
	d.deadline = cmp.Or(d.deadline, now.Add(OffsetsTimeout))
	b.deferred = append(slices.Clip(b.deferred), d)
	b.completeDeferred(now, d.TP, e)
}

// completeDeferred ends the operations that a partition's high watermark has passed.
func (b *Broker) completeDeferred(now api.Time, tp api.TP, e *effect.Effects) {
	b.endDeferred(now, errcode.None, e, func(d *deferred) bool {
		r := b.Replica(tp.Topic, tp.Partition)
		return d.TP == tp && d.offset <= r.Log.HW && r.LeaderEpoch == b.shardAt(tp).LeaderEpoch
	})
}

// endDeferred ends the operations that a test accepts, with an error or without.
func (b *Broker) endDeferred(now api.Time, code errcode.Code, e *effect.Effects,
	ends func(*deferred) bool) {
	for i := 0; i < len(b.deferred); i++ {
		d := b.deferred[i]
		if !ends(&d) {
			continue
		}
		b.deferred, i = slices.Concat(b.deferred[:i], b.deferred[i+1:]), -1
		if code != errcode.None {
			d.reply.GroupResponse, d.commits = api.GroupResponse{Code: code}, nil
		}
		e.Events = append(e.Events, d.commits...)
		if d.reply.Msg != 0 {
			b.replyAll([]group.Reply{d.reply}, e)
		}
		if shard := b.shardAt(d.TP); d.group != "" && shard != nil {
			b.operate(now, shard, d.group, e,
				func(c *group.Call) { c.AssignmentStored(d.generation, code) })
		}
	}
}

func (b *Broker) replyAll(replies []group.Reply, e *effect.Effects) {
	for _, r := range replies {
		e.Reply(r.Msg, api.Response{Node: b.ID.Local(), Body: new(r.GroupResponse)})
	}
}

// coordinateGroup serves a consumer's request to its coordinator.
func (b *Broker) coordinateGroup(now api.Time, in Incoming, q *api.GroupRequest,
	e *effect.Effects) {
	shard, reply := b.ShardOf(q.Group), group.Reply{Msg: in.Msg}
	switch {
	case shard == nil:
		reply.Code = errcode.NotCoordinator
	case in.Request.Kind == api.OffsetFetch:
		reply.Offsets, reply.Code = b.stableOffsets(shard, q)
	case in.Request.Kind == api.OffsetCommit:
		reply.Code = b.commitOffsets(now, shard, q, e)
	default:
		b.operate(now, shard, q.Group, e,
			func(c *group.Call) { c.Handle(in.Msg, in.Request.Kind, q) })
		return
	}
	if reply.Code == errcode.None {
		b.deferUntilStored(now, deferred{TP: shard.TP, reply: reply}, e)
	} else {
		b.replyAll([]group.Reply{reply}, e)
	}
}

func (b *Broker) wakeGroups(w *waking) {
	for i := range b.deferred {
		w.consider(b.deferred[i].deadline, event.TimerConsumer)
	}
	for i := range b.GroupShards {
		for _, g := range b.GroupShards[i].Groups {
			w.consider(g.Wake(), event.TimerConsumer)
		}
	}
}

// tickGroups gives up the writes that have taken too long, and lets each group do what is due.
func (b *Broker) tickGroups(now api.Time, e *effect.Effects) {
	b.endDeferred(now, errcode.CoordinatorNotAvailable, e,
		func(d *deferred) bool { return d.deadline <= now })
	for i := range b.GroupShards {
		for _, g := range b.GroupShards[i].Groups {
			if g.Wake() <= now {
				b.operate(now, &b.GroupShards[i], g.Name, e, (*group.Call).Tick)
			}
		}
	}
}

// DeleteGroup removes a group that has neither members nor offsets.
func (b *Broker) DeleteGroup(now api.Time, name string, e *effect.Effects) {
	shard := b.ShardOf(name)
	gone := []record.Record{shard.Group(name).Record(now.MS(), true)}
	shard.Groups = shard.without(name)
	b.store(now, shard.TP, record.Build(record.NewSpec(record.None), gone), e)
}
