package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/txn"
	"highwater/core/why"
)

// Verifying is a request of a transactional producer to write something that waits, before anything
// is appended, for what the coordinator says of its partitions (AddPartitionsToTxnManager,
// KIP-890).
type Verifying struct {
	Msg     int64
	From    api.NodeID
	Request *api.Request
	// Call is the question that is out, or when it is asked again.
	Call Call
	// Since is when the coordinator was first asked.
	Since api.Time
	// Parts are in the order of the request.
	Parts []Verified
}

// Verified is what is known of one partition of a request before its append.
type Verified struct {
	Guard log.Guard
	// Asked says that the coordinator is asked about it.
	Asked bool
	Code  errcode.Code
	Why   why.Why
	// Want and Got are the numbers of the reason.
	Want, Got int64
}

// addsPartitions is the version of Produce from which on the broker adds partitions to the
// transaction, and does not only ask about them.
const addsPartitions = 12

// offsetsAddPartition is that version of TxnOffsetCommit.
const offsetsAddPartition = 5

// The broker itself asks again while the transaction before is being completed
// (add.partitions.to.txn.retry.backoff.ms and .max.ms).
const (
	verifyBackoffMS = 20
	verifyRetryMS   = 100
)

// verify begins to ask the coordinator about the partitions of a request that have no open
// transaction of its producer; false if there is nothing to wait for
// (ReplicaManager.maybeSendPartitionsToTransactionCoordinator).
func (b *Broker) verify(now api.Time, in Incoming, e *effect.Effects) {
	v := Verifying{Msg: in.Msg, From: in.From, Request: in.Request, Since: now}
	_, version := transactionOf(in.Request)
	adds, asks := version >= addsPartitions, false
	for i := range in.Request.Parts {
		p := &in.Request.Parts[i]
		var one Verified
		r := b.Replica(p.Topic, p.Partition)
		isTaken := r != nil && r.Role == Leader && !b.Denies(in.From, p.Topic)
		if isTaken && (adds || r.config().TransactionVerification) {
			h := &p.Data.Header
			one.Guard, one.Code = b.own(p.TP).log().StartVerification(h.ProducerID,
				h.ProducerEpoch, h.BaseSequence, adds, now.MS())
			one.Asked = one.Guard != 0
			if one.Code != errcode.None {
				known, _ := r.Log.Producers.Producer(h.ProducerID)
				one.Why, one.Want, one.Got = why.EpochStale, int64(known.Epoch),
					int64(h.ProducerEpoch)
			}
		}
		asks = asks || one.Asked
		v.Parts = append(v.Parts, one)
	}
	if !asks {
		b.append(now, in, v.Parts, e)
		return
	}
	b.askCoordinator(now, &v, e)
}

// transactionOf is the transactional id of a request that writes, and its version as one of
// Produce.
func transactionOf(q *api.Request) (id string, version int16) {
	switch t := q.Body.(type) {
	case *api.ProduceTxn:
		return t.TransactionalID, t.Version
	case *api.TxnOffsetCommitRequest:
		if t.Version >= offsetsAddPartition {
			return t.TransactionalID, addsPartitions
		}
		return t.TransactionalID, addsPartitions - 1
	}
	return "", 0
}

// askCoordinator sends the question to the coordinator.
func (b *Broker) askCoordinator(now api.Time, v *Verifying, e *effect.Effects) {
	id, version := transactionOf(v.Request)
	q := &api.AddPartitionsToTxnRequest{TransactionalID: id, VerifyOnly: version < addsPartitions}
	if !q.VerifyOnly {
		q.TransactionVersion = 2
	}
	for i := range v.Parts {
		if p := &v.Request.Parts[i]; v.Parts[i].Asked {
			q.ProducerID, q.ProducerEpoch = p.Data.ProducerID, p.Data.ProducerEpoch
			q.Partitions = append(q.Partitions, p.TP)
		}
	}
	node := b.coordinatorOf(metadata.TransactionState, id)
	if node == 0 {
		b.verified(now, *v, errcode.CoordinatorNotAvailable, nil, e)
		return
	}
	v.Call = Call{ID: b.request(), Deadline: b.after(now, requestTimeoutMS)}
	b.Verifies = append(b.Verifies, *v)
	e.Send(node, api.VerifyChannel, api.Request{ID: v.Call.ID, Kind: api.AddPartitionsToTxn,
		SentAt: now, Body: q})
}

// onVerified takes the coordinator's answer.
func (b *Broker) onVerified(now api.Time, a *api.Response, e *effect.Effects) {
	i := slices.IndexFunc(b.Verifies, func(v Verifying) bool { return v.Call.ID == a.Request })
	if i < 0 {
		return
	}
	r := a.Body.(*api.AddPartitionsToTxnResponse)
	v := b.Verifies[i]
	b.Verifies = slices.Delete(b.Verifies, i, i+1)
	busy := slices.ContainsFunc(r.Results, func(p api.PartitionError) bool {
		return p.ErrorCode == errcode.ConcurrentTransactions
	})
	_, version := transactionOf(v.Request)
	if busy && version >= addsPartitions && (now-v.Since).MS()+verifyBackoffMS <= verifyRetryMS {
		v.Call = Call{RetryAt: b.after(now, verifyBackoffMS)}
		b.Verifies = append(b.Verifies, v)
		return
	}
	b.verified(now, v, r.ErrorCode, r.Results, e)
}

// verified appends what may be appended. failed is an error about the whole question.
func (b *Broker) verified(now api.Time, v Verifying, failed errcode.Code,
	results []api.PartitionError, e *effect.Effects) {
	_, version := transactionOf(v.Request)
	parts := slices.Clone(v.Parts)
	for i := range parts {
		if !parts[i].Asked {
			continue
		}
		code := failed
		for _, p := range results {
			if p.TP == v.Request.Parts[i].TP && failed == errcode.None {
				code = p.ErrorCode
			}
		}
		if parts[i].Code = verdictFor(code, version); code != errcode.None {
			parts[i].Why = why.TxnNotVerified
		}
	}
	b.append(now, Incoming{Msg: v.Msg, From: v.From, Request: v.Request}, parts, e)
}

// verdictFor is how the coordinator's error reaches the producer, whose version of Produce says
// which errors it knows (AddPartitionsToTxnManager, ReplicaManager.handleProduceAppend).
func verdictFor(code errcode.Code, version int16) errcode.Code {
	switch code {
	case errcode.ProducerFenced:
		return errcode.InvalidProducerEpoch
	case errcode.TransactionAbortable:
		if version < 11 {
			return errcode.InvalidTxnState
		}
	case errcode.NetworkException, errcode.CoordinatorLoadInProgress,
		errcode.CoordinatorNotAvailable, errcode.NotCoordinator:
		return errcode.NotEnoughReplicas
	case errcode.ConcurrentTransactions:
		if version < addsPartitions {
			return errcode.NotEnoughReplicas
		}
	}
	return code
}

// verifyAgain asks the questions whose back-off is over, and gives up those that are overdue.
func (b *Broker) verifyAgain(now api.Time, e *effect.Effects) {
	due := func(v Verifying) bool { return v.wakes() <= now }
	var again []Verifying
	for _, v := range b.Verifies {
		if due(v) {
			again = append(again, v)
		}
	}
	b.Verifies = slices.DeleteFunc(b.Verifies, due)
	for i := range again {
		if again[i].Call.Out() {
			b.verified(now, again[i], errcode.NetworkException, nil, e)
		} else {
			b.askCoordinator(now, &again[i], e)
		}
	}
}

func (v *Verifying) wakes() api.Time {
	if v.Call.Out() {
		return v.Call.Deadline
	}
	return v.Call.RetryAt
}

// lostCoordinator answers the requests whose questions went over a connection that is gone.
func (b *Broker) lostCoordinator(now api.Time, node api.NodeID) {
	for i := range b.Verifies {
		v := &b.Verifies[i]
		id, _ := transactionOf(v.Request)
		if v.Call.Out() && b.coordinatorOf(metadata.TransactionState, id) == node {
			v.Call.Deadline = now
		}
	}
}

// coordinatorOf is the leader of the partition of an internal topic that a key belongs to; 0 if
// there is none.
func (b *Broker) coordinatorOf(topic, key string) api.NodeID {
	t := b.Image.TopicIndex(topic)
	if t < 0 {
		return 0
	}
	return b.Image.Topics[t].Parts[b.partitionOf(topic, key)].Leader
}

// partitionOf is the partition of an internal topic that a key belongs to.
func (b *Broker) partitionOf(topic, key string) int32 {
	t := &b.Image.Topics[b.Image.TopicIndex(topic)]
	return txn.PartitionFor(key, int32(len(t.Parts)))
}
