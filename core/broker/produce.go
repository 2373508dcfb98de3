package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
)

// produce appends what a producer has sent. Batches of a transaction wait for the coordinator first
// (ReplicaManager.handleProduceAppend).
func (b *Broker) produce(now api.Time, in Incoming, e *effect.Effects) {
	if in.Request.Body != nil {
		b.verify(now, in, e)
		return
	}
	b.append(now, in, make([]Verified, len(in.Request.Parts)), e)
}

// append appends the batches of a request and answers, or waits for replicas. A refused partition
// leaves the others as they are.
func (b *Broker) append(now api.Time, in Incoming, parts []Verified, e *effect.Effects) {
	q := in.Request
	answer := api.Response{Request: q.ID, Kind: q.Kind, Node: b.ID.Local()}
	d := DelayedProduce{Msg: in.Msg, From: in.From}
	if q.Kind != api.Produce {
		d.Asked = q.Body
	}
	refused := false
	for i := range q.Parts {
		part, need, invalid := b.appendPart(now, in, &q.Parts[i], parts[i], e)
		for _, index := range invalid {
			answer.RecordErrors = append(answer.RecordErrors,
				api.RecordError{TP: part.TP, Index: index})
		}
		refused = refused || part.Code != errcode.None
		answer.Parts, d.Needs = append(answer.Parts, part), append(d.Needs, need)
		answer.Leaders = append(answer.Leaders, b.leaderHint(part)...)
	}
	for i := range d.Needs {
		if n := &d.Needs[i]; !n.Done {
			b.appended(now, n.TP, e)
		}
	}
	switch {
	case q.Acks == 0 && refused:
		// Nobody waits for an answer that could tell, so the connection is closed.
		e.Replies = append(e.Replies, effect.Reply{Msg: in.Msg, Response: answer, Close: true})
	case q.Acks != -1:
		e.Reply(in.Msg, answer)
	default:
		d.Answer = answer
		d.Deadline = b.after(now, q.TimeoutMS)
		if b.settle(&d, e) {
			b.finish(now, &d, e)
			return
		}
		b.Produces = append(b.Produces, d)
	}
}

// appended is what follows an append on a leader: the high watermark may move, and followers that
// wait for records get them.
func (b *Broker) appended(now api.Time, tp api.TP, e *effect.Effects) {
	if b.holdsOffsets(tp) {
		b.CheckOffsets(now, now.Add(b.Config.OffsetsRetention()))
	}
	b.raiseHW(now, b.own(tp), e)
	b.complete(now, tp, e)
}

// appendPart appends one batch of a produce request. The checks before the log's own come in the
// order of KafkaApis.handleProduceRequest and Partition.appendRecordsToLeader.
func (b *Broker) appendPart(now api.Time, in Incoming, part *api.RequestPart, v Verified,
	e *effect.Effects) (out api.ResponsePart, need Need, invalidRecords []int) {
	out = api.ResponsePart{TP: part.TP, BaseOffset: api.NoOffset, LogStartOffset: api.NoOffset}
	need = Need{TP: part.TP, Done: true}
	x := event.Event{Kind: event.Refused, Node: b.ID, Peer: in.From, Topic: part.Topic,
		Part: part.Partition, Msg: in.Msg}
	x.Code, x.Why, x.A, x.B = b.mayAppend(in, part.TP)
	if x.Code == errcode.None {
		x.Code, x.Why, x.A, x.B = v.Code, v.Why, v.Want, v.Got
	}
	if x.Why == why.TooFewInSync { // ReplicaManager.processFailedRecord
		out.LogStartOffset = b.Replica(part.Topic, part.Partition).Log.LogStart
	}
	if out.Code = x.Code; out.Code != errcode.None {
		e.Tell(x)
		return out, need, nil
	}
	r := b.own(part.TP)
	origin := log.FromClient
	if in.Request.Kind != api.Produce {
		origin = log.FromCoordinator
	}
	known := rememberedSequences(r, part.Data.ProducerID, e)
	res, code := r.log().Append(part.Data, log.AppendInput{LeaderEpoch: r.LeaderEpoch,
		Now: now.MS(), Guard: v.Guard, Origin: origin})
	b.rolled(r, res.Rolls, e)
	out.Code, out.LogStartOffset = code, res.LogStart
	if code != errcode.None {
		x.Code, x.Why, x.A, x.B = code, res.Why, res.Want, res.Got
		x.From, x.To = int64(part.Data.BaseSequence), int64(part.Data.LastSequence())
		x.C, x.D = part.Data.ProducerID, int64(part.Data.ProducerEpoch)
		e.Tell(x)
		return out, need, res.InvalidRecords
	}
	out.BaseOffset = res.First
	b.tellAppend(r, x, &res, &part.Data, e)
	b.reportAppend(r, in.Request, &res, known, e)
	need.Offset, need.Epoch, need.Done = res.First+int64(part.Data.Count), r.LeaderEpoch, false
	return out, need, nil
}

// mayAppend are the checks that need no look into the log: permission, existence, leadership, ISR.
// A and B are the numbers of the reason.
func (b *Broker) mayAppend(in Incoming, tp api.TP) (code errcode.Code, reason why.Why,
	want, got int64) {
	p, r := b.Image.Partition(tp), b.Replica(tp.Topic, tp.Partition)
	switch {
	case p == nil && int(tp.Topic) < len(b.Image.Topics) && b.Image.Topics[tp.Topic].Gone:
		return errcode.UnknownTopicOrPartition, why.TopicDeleted, 0, 0
	case p == nil:
		return errcode.UnknownTopicOrPartition, why.PartitionUnknown, 0, 0
	case b.Denies(in.From, tp.Topic):
		return errcode.TopicAuthorizationFailed, why.NotAuthorized, 0, 0
	case r == nil || r.Role != Leader:
		return errcode.NotLeaderOrFollower, why.NotTheLeader, int64(p.Leader), int64(b.ID)
	case in.From != 0 && b.readOnly(r): // the copy itself is nobody who sends
		return errcode.ReadOnlyTopic, why.MirrorReadOnly, int64(r.Mirror.State), 0
	}
	if least := b.minISR(r); in.Request.Acks == -1 && len(r.ISR) < least {
		return errcode.NotEnoughReplicas, why.TooFewInSync, int64(least), int64(len(r.ISR))
	}
	return errcode.None, why.None, 0, 0
}

// Denies reports whether a client lacks the right to a topic. KafkaApis checks that first, so such
// a partition never joins a transaction.
func (b *Broker) Denies(client api.NodeID, topic int32) bool {
	return int(topic) < len(b.Image.Topics) && slices.Contains(b.Image.Topics[topic].Denied, client)
}

// tellAppend tells of an append or of a duplicate; data is what a producer sent, nil for what a
// broker writes itself.
func (b *Broker) tellAppend(r *Replica, x event.Event, res *log.AppendResult, data *record.Batch,
	e *effect.Effects) {
	x.From, x.To, x.Why = res.First, res.Last, res.Why
	if res.Duplicate {
		x.Kind = event.Duplicate
		x.A, x.B = int64(data.BaseSequence), int64(data.LastSequence())
		x.C = data.ProducerID
		e.Tell(x)
		return
	}
	s := r.Log.ActiveSegment()
	n := len(s.Batches) - 1
	x.Kind = event.Appended
	x.A, x.B, x.C = int64(s.Batches[n].Size()), int64(s.Positions[n]), s.BaseOffset
	x.D = int64(s.Batches[n].BaseSequence)
	e.Tell(x)
}

// leaderHint is what a refusal tells of the present leader (KIP-951).
func (b *Broker) leaderHint(part api.ResponsePart) []api.Leader {
	p := b.Image.Partition(part.TP)
	if part.Code != errcode.NotLeaderOrFollower || p == nil || p.Leader == 0 {
		return nil
	}
	return []api.Leader{{TP: part.TP, Node: p.Leader.Local(), Epoch: p.LeaderEpoch}}
}

// Judge appends one batch as if its request were in hand, and answers nobody: what would be said of
// a batch that is still on its way, or that was made by hand.
func (b *Broker) Judge(now api.Time, in Incoming, part *api.RequestPart, e *effect.Effects) bool {
	out, _, _ := b.appendPart(now, in, part, Verified{}, e)
	if out.Code != errcode.None {
		return false
	}
	b.appended(now, part.TP, e)
	return true
}
