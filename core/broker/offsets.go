package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/group"
	"highwater/core/log"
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
	tp, ok := b.ledger(q.GroupID)
	if !ok || !b.Leads(tp) {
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
	data := group.Batch(q.GroupID, b.namedOffsets(q.Offsets),
		group.Writer{ProducerID: q.ProducerID, ProducerEpoch: q.ProducerEpoch}, now.MS())
	write := *in.Request
	write.Acks, write.TimeoutMS = -1, offsetsTimeoutMS
	write.Parts = []api.RequestPart{{TP: tp, Data: data}}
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

// CommitOffset writes an offset that a consumer commits by itself.
func (b *Broker) CommitOffset(now api.Time, id string, o api.TxnOffset,
	e *effect.Effects) errcode.Code {
	tp, ok := b.ledger(id)
	switch {
	case !ok:
		return errcode.CoordinatorNotAvailable
	case b.Image.Partition(o.TP) == nil:
		return errcode.UnknownTopicOrPartition
	}
	var d DelayedProduce
	b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
		data := group.Batch(id, b.namedOffsets([]api.TxnOffset{o}), group.Nobody, now.MS())
		return r.log().AppendLeader(data, r.LeaderEpoch, now.MS())
	})
	if code := d.Answer.Parts[0].Code; code != errcode.None {
		return code
	}
	b.appended(now, tp, e)
	return errcode.None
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
	var d DelayedProduce
	b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
		dead := []record.Record{group.Tombstone(id, topic, partition, now.MS())}
		return r.log().AppendLeader(record.Build(record.NewSpec(record.None), dead), r.LeaderEpoch,
			now.MS())
	})
	if d.Answer.Parts[0].Code == errcode.None {
		b.appended(now, tp, e)
	}
}

func (b *Broker) holdsOffsets(tp api.TP) bool {
	return b.Image.Topics[tp.Topic].Name == metadata.ConsumerOffsets
}

// CheckOffsets schedules the first check for expired offsets that is not before a time. The checks
// until then would find nothing, and are left out.
func (b *Broker) CheckOffsets(now, due api.Time) {
	b.Tasks.offsets = min(b.Tasks.offsets, b.Config.OffsetsCheckAfter(max(due-1, now)))
}
