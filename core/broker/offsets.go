package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/record"
	"highwater/core/txn"
)

// offsetsTimeoutMS is offsets.commit.timeout.ms.
const offsetsTimeoutMS = 5000

// ledger is the partition of __consumer_offsets that holds a group.
func (b *Broker) ledger(id string) (tp api.TP, ok bool) {
	t := b.Image.TopicIndex(metadata.ConsumerOffsets)
	if t < 0 {
		return tp, false
	}
	n := int32(len(b.Image.Topics[t].Parts))
	return api.TP{Topic: t, Partition: txn.PartitionFor(id, n)}, true
}

// commitInTransaction writes offsets of a group as a part of a transaction. It goes the way of a
// transactional batch: the partition of __consumer_offsets must be in the transaction
// (GroupCoordinatorService.commitTransactionalOffsets).
func (b *Broker) commitInTransaction(now api.Time, in Incoming, e *effect.Effects) {
	q := in.Request.Body.(*api.TxnOffsetCommitRequest)
	shard := b.ShardOf(q.GroupID)
	if shard == nil {
		e.Reply(in.Msg, api.Response{Node: b.ID.Local(),
			Body: committed(q, errcode.NotLeaderOrFollower)})
		return
	}
	if slices.ContainsFunc(q.Offsets, func(o api.TxnOffset) bool {
		return b.Image.Partition(o.TP) == nil
	}) {
		e.Reply(in.Msg, api.Response{Node: b.ID.Local(),
			Body: judged(q, errcode.UnknownTopicOrPartition)})
		return
	}
	member := api.Member{MemberID: q.MemberID, InstanceID: q.InstanceID, Generation: q.GenerationID}
	if code := shard.Group(q.GroupID).CheckCommit(&member, true); code != errcode.None {
		e.Reply(in.Msg, api.Response{Node: b.ID.Local(), Body: judged(q, code)})
		return
	}
	data := group.Batch(q.GroupID, b.namedOffsets(q.Offsets),
		group.Writer{ProducerID: q.ProducerID, ProducerEpoch: q.ProducerEpoch}, now.MS())
	write := *in.Request
	write.Acks, write.TimeoutMS = -1, offsetsTimeoutMS
	write.Parts = []api.RequestPart{{TP: shard.TP, Data: data}}
	b.verify(now, Incoming{Msg: in.Msg, From: in.From, Request: &write}, e)
}

func (b *Broker) namedOffsets(offsets []api.TxnOffset) []group.Offset {
	out := make([]group.Offset, len(offsets))
	for i, o := range offsets {
		out[i] = group.Offset{Topic: b.Image.Topics[o.Topic].Name, Partition: o.Partition,
			Offset: o.CommittedOffset, Epoch: o.CommittedLeaderEpoch}
	}
	return out
}

// committed is the answer about every offset of a request, with the error of the write as a group
// coordinator tells it (CoordinatorOperationExceptionHelper).
func committed(q *api.TxnOffsetCommitRequest, code errcode.Code) *api.TxnOffsetCommitResponse {
	switch code {
	case errcode.UnknownTopicOrPartition, errcode.NotEnoughReplicas, errcode.RequestTimedOut,
		errcode.NotEnoughReplicasAfterAppend:
		code = errcode.CoordinatorNotAvailable
	case errcode.NotLeaderOrFollower, errcode.KafkaStorageError:
		code = errcode.NotCoordinator
	}
	return judged(q, code)
}

// judged is the answer with one code for every offset.
func judged(q *api.TxnOffsetCommitRequest, code errcode.Code) *api.TxnOffsetCommitResponse {
	a := &api.TxnOffsetCommitResponse{}
	for _, o := range q.Offsets {
		a.Results = append(a.Results, api.PartitionError{TP: o.TP, ErrorCode: code})
	}
	return a
}

// latest is a group's last commit for a partition, whether or not that is replicated.
func (b *Broker) latest(shard *GroupShard, name string, tp api.TP) (o group.Offset, stable bool) {
	if int(tp.Topic) >= len(b.Image.Topics) { // the broker has yet to hear of the topic
		return group.Offset{Offset: -1, Epoch: -1}, true
	}
	l := b.Replica(shard.Topic, shard.Partition).Log
	shard.offsets.Replay(l, l.EndOffset)
	o, _, stable = shard.offsets.Latest(name, b.Image.Topics[tp.Topic].Name, tp.Partition)
	return o, stable
}

// stableOffsets serves an OffsetFetch request with require_stable (KIP-447).
func (b *Broker) stableOffsets(shard *GroupShard,
	q *api.GroupRequest) (offsets []api.TxnOffset, code errcode.Code) {
	for _, asked := range q.Offsets {
		o, stable := b.latest(shard, q.Group, asked.TP)
		if !stable {
			return nil, errcode.UnstableOffsetCommit
		}
		offsets = append(offsets, api.TxnOffset{TP: asked.TP, CommittedOffset: o.Offset,
			CommittedLeaderEpoch: o.Epoch})
	}
	return offsets, errcode.None
}

// commitOffsets is OffsetMetadataManager.commitOffset. It writes only the offsets that have
// changed, and tells of each once it is replicated.
func (b *Broker) commitOffsets(now api.Time, shard *GroupShard, q *api.GroupRequest,
	e *effect.Effects) errcode.Code {
	for _, o := range q.Offsets {
		if b.Denies(q.Client, o.Topic) {
			return errcode.TopicAuthorizationFailed
		}
		if b.Image.Partition(o.TP) == nil {
			return errcode.UnknownTopicOrPartition
		}
	}
	g := shard.Group(q.Group)
	if code := g.CheckCommit(&q.Member, false); code != errcode.None {
		return code
	}
	if s := g.Session(q.MemberID); s != nil && g.Classic.On && s.RestInterval == 0 {
		shard.Edit(q.Group).Session(q.MemberID).Hear(now)
	}
	d := deferred{TP: shard.TP, deadline: api.Never}
	var changed []api.TxnOffset
	for _, o := range q.Offsets {
		last, stable := b.latest(shard, q.Group, o.TP)
		if last.Offset != o.CommittedOffset || !stable {
			x := event.Event{Kind: event.OffsetCommitted, Node: q.Client, Peer: b.ID,
				Topic: o.Topic,
				Part:  o.Partition, Group: q.Group, From: o.CommittedOffset, To: o.CommittedOffset}
			eventview.MemberFields{Epoch: int64(q.Generation)}.Put(&x)
			changed, d.commits = append(changed, o), append(d.commits, x)
		}
	}
	if changed != nil {
		b.store(now, d.TP, group.Batch(q.Group, b.namedOffsets(changed), group.Nobody, now.MS()), e)
		b.deferUntilStored(now, d, e)
	}
	return errcode.None
}

// CommitOffset writes an offset for somebody who sends no request, and returns the high watermark
// at which it counts as committed.
func (b *Broker) CommitOffset(now api.Time, id string, o api.TxnOffset,
	e *effect.Effects) (awaited int64, code errcode.Code) {
	shard := b.ShardOf(id)
	switch {
	case shard == nil:
		return 0, errcode.CoordinatorNotAvailable
	case b.Image.Partition(o.TP) == nil:
		return 0, errcode.UnknownTopicOrPartition
	}
	b.store(now, shard.TP, group.Batch(id, b.namedOffsets([]api.TxnOffset{o}), group.Nobody,
		now.MS()), e)
	return b.Replica(shard.Topic, shard.Partition).Log.EndOffset, errcode.None
}

// CommittedOffset is what a group has committed for a partition; see group.Committed.
func (b *Broker) CommittedOffset(id string, part api.TP) (o group.Offset, stable bool) {
	tp, ok := b.ledger(id)
	if !ok || b.Image.Partition(part) == nil {
		return group.Offset{Offset: -1, Epoch: -1}, true
	}
	r := b.Replica(tp.Topic, tp.Partition)
	return group.Committed(r.Log, id, b.Image.Topics[part.Topic].Name, part.Partition)
}

// ExpireOffset removes what a group has committed for a partition of a topic.
func (b *Broker) ExpireOffset(now api.Time, id, topic string, partition int32, e *effect.Effects) {
	tp, _ := b.ledger(id)
	dead := []record.Record{group.Tombstone(id, topic, partition, now.MS())}
	b.store(now, tp, record.Build(record.NewSpec(record.None), dead), e)
}

func (b *Broker) holdsOffsets(tp api.TP) bool {
	return b.Image.Topics[tp.Topic].Name == metadata.ConsumerOffsets
}

// CheckOffsets schedules the first check for expired offsets that is not before a time. The checks
// until then would find nothing, and are left out.
func (b *Broker) CheckOffsets(now, due api.Time) {
	b.Tasks.offsets = min(b.Tasks.offsets, b.Config.OffsetsCheckAfter(max(due-1, now)))
}
