package txn

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// Handle takes a request of a client or of a broker; the answer comes now or with OnAppended.
func (c *Coordinator) Handle(now api.Time, reply ReplyID, body api.Body) Effects {
	var e Effects
	switch r := body.(type) {
	case *api.InitProducerIDRequest:
		c.initProducerID(now, reply, r, &e)
	case *api.AddPartitionsToTxnRequest:
		if r.VerifyOnly {
			c.verify(reply, r, &e)
		} else {
			c.add(now, &request{reply: reply, body: r}, r.TransactionalID,
				api.PIDEpoch{PID: r.ProducerID, Epoch: r.ProducerEpoch}, r.Partitions,
				r.TransactionVersion, &e)
		}
	case *api.AddOffsetsToTxnRequest:
		group := api.TP{Topic: c.Config.OffsetsTopic,
			Partition: PartitionFor(r.GroupID, c.Config.OffsetsPartitions)}
		c.add(now, &request{reply: reply, body: r}, r.TransactionalID,
			api.PIDEpoch{PID: r.ProducerID, Epoch: r.ProducerEpoch}, []api.TP{group}, 0, &e)
	case *api.EndTxnRequest:
		version := int16(0)
		if r.Version >= endTxnBumps {
			version = 2
		}
		c.end(now, &ask{request: request{reply: reply, body: r}, id: r.TransactionalID,
			who: api.PIDEpoch{PID: r.ProducerID, Epoch: r.ProducerEpoch}, commit: r.Committed,
			version: version}, &e)
	}
	return e
}

// endTxnBumps is the version of EndTxn from which on transaction version 2 is meant.
const endTxnBumps = 5

// request is whom to answer, and in what form.
type request struct {
	reply ReplyID
	body  api.Body // the request; nil when nobody waits
}

// answer is the response to a request with an error for all of it, or with success.
func (r *request) answer(code errcode.Code, id api.PIDEpoch, reason why.Why, e *Effects) {
	a := Answer{Reply: r.reply, Code: code, Why: reason, ProducerID: id}
	if code != errcode.None {
		id = api.PIDEpoch{PID: api.NoProducerID, Epoch: api.NoProducerEpoch}
		a.ProducerID = id
	}
	switch q := r.body.(type) {
	case nil:
		return
	case *api.AddPartitionsToTxnRequest:
		b := &api.AddPartitionsToTxnResponse{TransactionalID: q.TransactionalID}
		for _, p := range q.Partitions {
			b.Results = append(b.Results, api.PartitionError{TP: p, ErrorCode: code})
		}
		a.Body = b
	case *api.AddOffsetsToTxnRequest:
		a.Body = &api.AddOffsetsToTxnResponse{ErrorCode: code}
	case *api.EndTxnRequest:
		if q.Version < endTxnBumps {
			id = api.PIDEpoch{PID: api.NoProducerID, Epoch: api.NoProducerEpoch}
		}
		a.Body = &api.EndTxnResponse{ErrorCode: code, ProducerID: id.PID, ProducerEpoch: id.Epoch}
	}
	e.Answers = append(e.Answers, a)
}

func (r *request) refuse(code errcode.Code, reason why.Why, e *Effects) {
	r.answer(code, api.PIDEpoch{}, reason, e)
}

// initProducerID is TransactionCoordinator.handleInitProducerId.
func (c *Coordinator) initProducerID(
	now api.Time, reply ReplyID, r *api.InitProducerIDRequest, e *Effects,
) {
	q := request{reply: reply, body: r}
	switch {
	case r.TransactionalID == "":
		q.refuse(errcode.InvalidRequest, why.TxnInvalid, e)
		return
	case r.TransactionTimeoutMS <= 0 || r.TransactionTimeoutMS > c.Config.MaxTimeoutMS:
		q.refuse(errcode.InvalidTransactionTimeout, why.TxnTimeoutTooLong, e)
		return
	}
	s, code, reason := c.lookup(r.TransactionalID)
	if s == nil {
		q.refuse(code, reason, e)
		return
	}
	m := s.txn(r.TransactionalID)
	if m == nil {
		pid, ok := c.pid(e)
		if !ok {
			q.refuse(errcode.CoordinatorLoadInProgress, why.TxnNoProducerIDs, e)
			return
		}
		m = s.put(newMetadata(r.TransactionalID, pid, r.TransactionTimeoutMS, now.MS()))
	}
	switch {
	case m.Pending != NoState:
		q.refuse(errcode.ConcurrentTransactions, why.TxnPending, e)
	case r.ProducerID != api.NoProducerID && !m.knows(r):
		q.refuse(errcode.ProducerFenced, why.TxnFenced, e)
	case m.State.Preparing():
		q.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	case m.State == Ongoing:
		// The running transaction is aborted, and the caller comes again.
		c.fence(now, s, m, q, why.TxnFencing, e)
	default:
		c.initResting(now, s, m, q, r, e)
	}
}

// knows is isValidProducerId: whether a producer that names its identity can be this one.
func (m *Metadata) knows(r *api.InitProducerIDRequest) bool {
	return m.Epoch == api.NoProducerEpoch || r.ProducerID == m.ProducerID ||
		r.ProducerID == m.PrevID && exhausted(r.ProducerEpoch)
}

// initResting gives the next epoch, or the next producer id, to whoever asks between transactions.
func (c *Coordinator) initResting(
	now api.Time, s *Shard, m *Metadata, q request, r *api.InitProducerIDRequest, e *Effects,
) {
	expected := api.NoProducerEpoch
	if r.ProducerID != api.NoProducerID {
		expected = r.ProducerEpoch
	}
	var v Values
	if exhausted(m.Epoch) && (expected == api.NoProducerEpoch || expected == m.Epoch) {
		pid, ok := c.pid(e)
		if !ok {
			q.refuse(errcode.CoordinatorLoadInProgress, why.TxnNoProducerIDs, e)
			return
		}
		v = m.prepareRotation(pid, r.TransactionTimeoutMS, expected != api.NoProducerEpoch,
			now.MS())
	} else {
		var ok bool
		v, ok = m.prepareIncrement(r.TransactionTimeoutMS, expected, now.MS())
		if !ok {
			q.refuse(errcode.ProducerFenced, why.TxnFenced, e)
			return
		}
	}
	c.append(s, m, v, pending{request: q, then: thenAnswer}, why.None, e)
}

// add is TransactionCoordinator.handleAddPartitionsToTransaction.
func (c *Coordinator) add(
	now api.Time, q *request, id string, who api.PIDEpoch, parts []api.TP, version int16,
	e *Effects,
) {
	if id == "" {
		q.refuse(errcode.InvalidRequest, why.TxnInvalid, e)
		return
	}
	s, code, reason := c.lookup(id)
	if s == nil {
		q.refuse(code, reason, e)
		return
	}
	m := s.txn(id)
	unheard := func(p api.TP) bool { return int(p.Topic) >= len(c.Topics) }
	switch {
	case slices.ContainsFunc(parts, unheard): // KafkaApis looks before it asks the coordinator
		q.refuse(errcode.UnknownTopicOrPartition, why.PartitionUnknown, e)
	case m == nil:
		q.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
	case m.Pending != NoState:
		// First of all: with transaction version 2 the producer may have been given a producer id
		// that is still pending here.
		q.refuse(errcode.ConcurrentTransactions, why.TxnPending, e)
	case m.ProducerID != who.PID:
		q.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
	case m.Epoch != who.Epoch:
		q.refuse(errcode.ProducerFenced, why.TxnFenced, e)
	case m.State.Preparing():
		q.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	case m.State == Ongoing && m.has(parts):
		q.answer(errcode.None, who, why.TxnAlreadyDone, e)
	default:
		v := m.prepareAdd(parts, version, now.MS())
		c.append(s, m, v, pending{request: *q, then: thenAnswer}, why.None, e)
	}
}

func (m *Metadata) has(parts []api.TP) bool {
	for _, p := range parts {
		if _, ok := slices.BinarySearchFunc(m.Partitions, p, api.TP.Compare); !ok {
			return false
		}
	}
	return true
}

// verify is TransactionCoordinator.handleVerifyPartitionsInTransaction (KIP-890 part 1). What is
// pending does not matter: the leader looks once more when it appends.
func (c *Coordinator) verify(reply ReplyID, r *api.AddPartitionsToTxnRequest, e *Effects) {
	q := request{reply: reply, body: r}
	if r.TransactionalID == "" {
		q.refuse(errcode.InvalidRequest, why.TxnInvalid, e)
		return
	}
	s, code, reason := c.lookup(r.TransactionalID)
	if s == nil {
		q.refuse(code, reason, e)
		return
	}
	m := s.txn(r.TransactionalID)
	switch {
	case m == nil || m.ProducerID != r.ProducerID:
		q.refuse(errcode.InvalidProducerIDMapping, why.TxnForeignPID, e)
	case m.Epoch != r.ProducerEpoch:
		q.refuse(errcode.ProducerFenced, why.TxnFenced, e)
	case m.State.Preparing():
		q.refuse(errcode.ConcurrentTransactions, why.TxnCompleting, e)
	default:
		b := &api.AddPartitionsToTxnResponse{TransactionalID: r.TransactionalID}
		reason := why.TxnAlreadyDone
		for _, p := range r.Partitions {
			one := api.PartitionError{TP: p}
			if !m.has([]api.TP{p}) {
				one.ErrorCode, reason = errcode.TransactionAbortable, why.TxnNotAdded
			}
			b.Results = append(b.Results, one)
		}
		e.Answers = append(e.Answers, Answer{Reply: reply, Body: b, Why: reason,
			ProducerID: api.PIDEpoch{PID: r.ProducerID, Epoch: r.ProducerEpoch}})
	}
}
