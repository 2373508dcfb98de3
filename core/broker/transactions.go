package broker

import (
	"bytes"
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/record"
	"highwater/core/txn"
)

// requestTimeoutMS is request.timeout.ms of a broker, for what it asks of others and for its own
// writes with acks=all.
const requestTimeoutMS = 30_000

// leadTransactions takes on the transactional ids of the partitions of __transaction_state that
// this broker leads now, and lets go of the others (TransactionCoordinator.onElection,
// onResignation). The coordinator epoch is the leader epoch.
func (b *Broker) leadTransactions(now api.Time, e *effect.Effects) {
	topic := b.Image.TopicIndex(metadata.TransactionState)
	if topic < 0 {
		return
	}
	if b.Txn != nil {
		b.informCoordinator(now, e)
		// A replica that was reassigned is gone by now (BrokerMetadataPublisher.updateCoordinator).
		for _, led := range slices.Clone(b.Txn.Shards) {
			if r := b.Replica(topic, led.Partition); r == nil || r.Role != Leader {
				b.coordinator(now, e).Resign(led.Partition)
			}
		}
	}
	for _, r := range b.Replicas {
		if r.Topic != topic {
			continue
		}
		var led *txn.Shard
		if b.Txn != nil {
			led = b.Txn.Shard(r.Part)
		}
		if r.Role == Leader && (led == nil || led.Epoch != r.LeaderEpoch) {
			part, epoch, records := r.Part, r.LeaderEpoch, logged(r.Log)
			b.coordinator(now, e).Elect(part, epoch)
			b.coordinate(now, e, func(c *txn.Coordinator) txn.Effects {
				return c.Load(now, part, records)
			})
		}
	}
}

// logged reads what a partition of __transaction_state holds.
func logged(l *log.Log) []txn.Logged {
	var out []txn.Logged
	var scratch record.Scratch
	for i := range l.Segments {
		for _, batch := range l.Segments[i].Batches {
			// What cannot be read is passed over, as Kafka does after a word in its log.
			_ = batch.Walk(&scratch, func(r *record.Record) error {
				out = append(out, txn.Logged{Key: bytes.Clone(r.Key), Value: bytes.Clone(r.Value)})
				return nil
			})
		}
	}
	return out
}

// coordinator is the coordinator so that it may be changed, made when it is first needed.
func (b *Broker) coordinator(now api.Time, e *effect.Effects) *txn.Coordinator {
	switch {
	case b.Txn == nil:
		c := txn.New(now, txn.Config{MaxTimeoutMS: int32(b.Config.Log.TransactionMaxTimeoutMs),
			AbortIntervalMS: b.Config.TxnAbortCheckMS, IDExpirationMS: b.Config.TxnIDExpiryMS,
			ExpireIntervalMS: b.Config.TxnExpiryCheckMS,
			PersistProducerIDs: b.Config.Log.Rules.PersistProducerIDs &&
				b.Config.TransactionVersion > 0}, nil)
		b.Txn, b.ownsTxn = &c, true
		b.informCoordinator(now, e)
	case !b.ownsTxn:
		c := b.Txn.Clone()
		b.Txn, b.ownsTxn = &c, true
	}
	return b.Txn
}

// informCoordinator tells the coordinator what the metadata says of topics and their leaders.
func (b *Broker) informCoordinator(now api.Time, e *effect.Effects) {
	c := b.coordinator(now, e)
	c.Topics = make([]string, len(b.Image.Topics))
	for i := range b.Image.Topics {
		// A deleted topic has no name if another one has it now.
		name := b.Image.Topics[i].Name
		if at := b.Image.TopicIndex(name); at < 0 || at == int32(i) {
			c.Topics[i] = name
		}
	}
	if t := b.Image.TopicIndex(metadata.TransactionState); t >= 0 {
		c.Config.LogPartitions = int32(len(b.Image.Topics[t].Parts))
	}
	if t := b.Image.TopicIndex(metadata.ConsumerOffsets); t >= 0 {
		c.Config.OffsetsTopic = t
		c.Config.OffsetsPartitions = int32(len(b.Image.Topics[t].Parts))
	}
	_, leaders, _ := b.Metadata()
	b.coordinate(now, e, func(c *txn.Coordinator) txn.Effects {
		return c.LearnLeaders(now, leaders)
	})
}

// coordinate moves the coordinator on by a call and carries out what it asks for.
func (b *Broker) coordinate(now api.Time, e *effect.Effects,
	call func(*txn.Coordinator) txn.Effects) {
	did := call(b.coordinator(now, e))
	for i := range did.Notes {
		b.tellTxn(&did.Notes[i], e)
	}
	for _, m := range did.Markers {
		e.Send(api.Broker(b.ID.Cluster(), m.Node), api.MarkerChannel, api.Request{ID: m.ID,
			Kind: api.WriteTxnMarkers, SentAt: now, Body: m.Body})
	}
	for i := range did.Answers {
		a := &did.Answers[i]
		e.Reply(int64(a.Reply), api.Response{Node: b.ID.Local(), Code: a.Code,
			ProducerID: a.ProducerID, Body: a.Body})
	}
	if did.WantPIDs {
		b.wantProducerIDs(now, e)
	}
	for i := range did.Appends {
		b.writeState(now, &did.Appends[i], e)
	}
}

// writeState writes a record of the coordinator to __transaction_state, with acks=all.
func (b *Broker) writeState(now api.Time, a *txn.Append, e *effect.Effects) {
	tp := api.TP{Topic: b.Image.TopicIndex(metadata.TransactionState), Partition: a.Partition}
	d := DelayedProduce{Append: a.ID, Deadline: b.after(now, requestTimeoutMS)}
	b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
		if r.LeaderEpoch != a.Epoch {
			return log.AppendResult{}, errcode.NotLeaderOrFollower
		}
		return r.log().AppendLeader(a.Batch(now.MS()), r.LeaderEpoch, now.MS())
	})
	b.await(now, d, e)
}

// write appends for the broker itself or for another one, with acks=all, and notes what has to be
// waited for.
func (b *Broker) write(d *DelayedProduce, tp api.TP, e *effect.Effects,
	do func(*Replica) (log.AppendResult, errcode.Code)) {
	part := api.ResponsePart{TP: tp, BaseOffset: api.NoOffset, LogStartOffset: api.NoOffset}
	need := Need{TP: tp, Done: true}
	in := Incoming{Request: &api.Request{Acks: -1}, From: b.ID}
	if d.Mirror {
		in.From = 0
	}
	part.Code, _, _, _ = b.mayAppend(in, tp)
	if part.Code == errcode.None {
		r := b.own(tp)
		var res log.AppendResult
		res, part.Code = do(r)
		b.rolled(r, res.Rolls, e)
		if part.Code == errcode.None {
			part.BaseOffset = res.First
			need = Need{TP: tp, Offset: res.Last + 1, Epoch: r.LeaderEpoch}
			b.tellAppend(r, event.Event{Node: b.ID, Topic: tp.Topic, Part: tp.Partition}, &res,
				nil, e)
		}
	}
	d.Answer.Parts, d.Needs = append(d.Answer.Parts, part), append(d.Needs, need)
}

// await finishes a request whose appends are made, now or when the replicas have them.
func (b *Broker) await(now api.Time, d DelayedProduce, e *effect.Effects) {
	for _, n := range slices.Clone(d.Needs) {
		if !n.Done {
			b.appended(now, n.TP, e)
		}
	}
	if b.settle(&d, e) {
		b.finish(now, &d, e)
		return
	}
	b.Produces = append(b.Produces, d)
}

// writeMarkers ends transactions in the partitions that a coordinator names
// (KafkaApis.handleWriteTxnMarkersRequest).
func (b *Broker) writeMarkers(now api.Time, in Incoming, answer api.Response, e *effect.Effects) {
	q := in.Request.Body.(*api.WriteTxnMarkersRequest)
	d := DelayedProduce{Msg: in.Msg, From: in.From, Answer: answer, Asked: q,
		Deadline: b.after(now, requestTimeoutMS)}
	for i := range q.Markers {
		m := &q.Markers[i]
		for _, tp := range m.Partitions {
			b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
				return r.log().AppendMarker(log.Marker{ProducerID: m.ProducerID,
					Epoch: m.ProducerEpoch, Commit: m.TransactionResult,
					CoordinatorEpoch:   m.CoordinatorEpoch,
					TransactionVersion: int(m.TransactionVersion)}, r.LeaderEpoch, now.MS())
			})
		}
	}
	b.await(now, d, e)
}

// Mark appends a marker that nobody waits for, as a leader does, and tells how it was judged.
func (b *Broker) Mark(now api.Time, tp api.TP, m log.Marker, e *effect.Effects) {
	x := event.Event{Kind: event.Refused, Node: b.ID, Topic: tp.Topic, Part: tp.Partition,
		From: -1, To: -1, C: m.ProducerID, D: int64(m.Epoch)}
	x.Code, x.Why, x.A, x.B = b.mayAppend(Incoming{Request: &api.Request{Acks: 1}, From: b.ID}, tp)
	if x.Code == errcode.None {
		r := b.own(tp)
		res, code := r.log().AppendMarker(m, r.LeaderEpoch, now.MS())
		b.rolled(r, res.Rolls, e)
		if code == errcode.None {
			b.tellAppend(r, event.Event{Node: b.ID, Topic: tp.Topic, Part: tp.Partition}, &res,
				nil, e)
			b.appended(now, tp, e)
			return
		}
		x.Code, x.Why, x.A, x.B = code, res.Why, res.Want, res.Got
	}
	e.Tell(x)
}

// marked is the answer to a request for markers, from what became of each.
func marked(q *api.WriteTxnMarkersRequest, parts []api.ResponsePart) *api.WriteTxnMarkersResponse {
	a, at := &api.WriteTxnMarkersResponse{}, 0
	for i := range q.Markers {
		one := api.TxnMarkerResult{ProducerID: q.Markers[i].ProducerID}
		for range q.Markers[i].Partitions {
			one.Results = append(one.Results, api.PartitionError{TP: parts[at].TP,
				ErrorCode: parts[at].Code})
			at++
		}
		a.Markers = append(a.Markers, one)
	}
	return a
}

// onMarkers takes a leader's answer about markers; nil if the connection was lost.
func (b *Broker) onMarkers(now api.Time, id api.RequestID, a *api.WriteTxnMarkersResponse,
	e *effect.Effects) {
	if b.Txn == nil {
		return
	}
	b.coordinate(now, e, func(c *txn.Coordinator) txn.Effects { return c.OnMarkers(now, id, a) })
}

// lostLeader tells the coordinator that the connection to a leader is gone.
func (b *Broker) lostLeader(now api.Time, node api.NodeID, e *effect.Effects) {
	if b.Txn == nil {
		return
	}
	if id, out := b.Txn.OutTo(node.Local()); out {
		b.onMarkers(now, id, nil, e)
	}
}

// findCoordinator names the broker that coordinates a key (KafkaApis.handleFindCoordinator).
func (b *Broker) findCoordinator(q *api.FindCoordinatorRequest) *api.FindCoordinatorResponse {
	a := &api.FindCoordinatorResponse{NodeID: api.NoNode,
		TransactionVersion: int16(b.Config.TransactionVersion)}
	topic := metadata.TransactionState
	if q.KeyType == api.GroupCoordinator {
		topic = metadata.ConsumerOffsets
	}
	if node := b.coordinatorOf(topic, q.Key); node != 0 {
		a.NodeID = node.Local()
	} else {
		a.ErrorCode = errcode.CoordinatorNotAvailable
	}
	return a
}

// wantProducerIDs asks the controller for the next block of ids (RPCProducerIdManager).
func (b *Broker) wantProducerIDs(now api.Time, e *effect.Effects) {
	if b.Allocate.Out() {
		return
	}
	b.Allocate = Call{ID: b.request(), Deadline: b.after(now, requestTimeoutMS)}
	e.Send(b.Image.Controller, api.ProducerIDChannel, api.Request{ID: b.Allocate.ID,
		Kind: api.AllocateProducerIDs, SentAt: now,
		Body: &api.AllocateProducerIDsRequest{Broker: b.ID, Epoch: b.Life.Epoch}})
}

// GiveProducerIDs gives the broker a block of producer ids.
func (b *Broker) GiveProducerIDs(now api.Time, first int64, count int32, e *effect.Effects) {
	b.coordinator(now, e).GivePIDs(first, count)
}

// tellTxn tells what has happened to a transaction, once it is in the log.
func (b *Broker) tellTxn(n *txn.Note, e *effect.Effects) {
	x := event.Event{Node: b.ID, Topic: -1, Why: n.Why}
	switch n.Kind {
	case txn.NoteState:
		x.Kind, x.From, x.To, x.A, x.B = event.TxnState, int64(n.From), int64(n.To), n.A, n.B
	case txn.NoteLoaded:
		x.Kind, x.A, x.B = event.TxnLoaded, n.A, n.B
	default:
		return
	}
	e.Tell(x)
}
