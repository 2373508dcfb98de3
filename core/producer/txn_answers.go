package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// onTxn takes the answer to the transactional request that is out: the handleResponse methods of
// the TransactionManager's handlers.
func (c *Client) onTxn(request api.Request, r api.Response, e *Effects) {
	x := &c.Txn
	if request.ID != x.InFlight {
		return
	}
	q := x.Current
	x.Current, x.InFlight = TxnRequest{}, 0
	switch q.Kind {
	case api.FindCoordinator:
		c.onCoordinator(q, r, e)
	case api.InitProducerID:
		c.onTxnProducerID(q, r, e)
	case api.AddPartitionsToTxn:
		c.onPartitionsAdded(q, r, e)
	case api.AddOffsetsToTxn:
		c.onOffsetsAdded(q, r, e)
	case api.TxnOffsetCommit:
		c.onOffsetsCommitted(q, r, e)
	case api.EndTxn:
		c.onEndTxn(q, r, e)
	}
}

// txnLost gives up the request of a lost connection: its coordinator is looked up again.
func (c *Client) txnLost(request api.Request, code errcode.Code, e *Effects) {
	x := &c.Txn
	if request.ID != x.InFlight {
		return
	}
	q := x.Current
	x.Current, x.InFlight = TxnRequest{}, 0
	if _, needs := q.needs(); needs {
		c.lookUp(q, e)
		return
	}
	c.again(q, code, e)
}

// shared treats the errors that all requests to the transaction coordinator have in common; true
// when there was one.
func (c *Client) shared(q TxnRequest, code errcode.Code, e *Effects) bool {
	switch {
	case code == errcode.None:
		return false
	case code == errcode.NotCoordinator, code == errcode.CoordinatorNotAvailable:
		c.lookUp(q, e)
	case code.Retriable():
		c.again(q, code, e)
	case code == errcode.InvalidProducerEpoch, code == errcode.ProducerFenced:
		// Old coordinators said INVALID_PRODUCER_EPOCH where they mean that a newer one is there.
		c.fatalIn(q, errcode.ProducerFenced, e)
	case code == errcode.UnknownProducerID:
		x := &c.Txn
		x.BumpDue = x.BumpDue || x.bumpsItself()
		c.abortableIn(q, code, e)
	case code == errcode.TransactionAbortable, code == errcode.GroupAuthorizationFailed:
		c.abortableIn(q, code, e)
	default:
		c.fatalIn(q, code, e)
	}
	return true
}

// fatalIn is TxnRequestHandler.fatalError.
func (c *Client) fatalIn(q TxnRequest, code errcode.Code, e *Effects) {
	c.done(q.Result, code, why.TxnFatalError, e)
	c.txnFatal(code, e)
}

// abortableIn is TxnRequestHandler.abortableError. The answer to an abort cannot be aborted once
// more: it would go round for ever (KAFKA-19367's successor of 4.1).
func (c *Client) abortableIn(q TxnRequest, code errcode.Code, e *Effects) {
	if c.Txn.State == AbortingTransaction && q.Kind == api.EndTxn &&
		code == errcode.TransactionAbortable {
		c.fatalIn(q, code, e)
		return
	}
	c.done(q.Result, code, why.TxnAbortableError, e)
	c.txnAbortable(code, e)
}

func (c *Client) onCoordinator(q TxnRequest, r api.Response, e *Effects) {
	a, ok := r.Body.(*api.FindCoordinatorResponse)
	if !ok {
		a = &api.FindCoordinatorResponse{ErrorCode: errcode.UnknownServerError}
	}
	asked := q.Body.(*api.FindCoordinatorRequest)
	switch {
	case a.ErrorCode == errcode.None:
		c.addNode(a.NodeID)
		if asked.KeyType == api.GroupCoordinator {
			c.Txn.GroupCoordinator, c.Txn.GroupLost = a.NodeID, false
		} else {
			c.Txn.Coordinator, c.Txn.Lost = a.NodeID, false
		}
		c.LearnTransactionVersion(a.TransactionVersion)
		e.note(Note{Kind: NoteTxnFound, Node: a.NodeID, A: int64(asked.KeyType),
			Why: why.TxnCoordinatorFound})
	case a.ErrorCode.Retriable():
		c.again(q, a.ErrorCode, e)
	case a.ErrorCode == errcode.GroupAuthorizationFailed:
		c.abortableIn(q, a.ErrorCode, e)
	default:
		c.fatalIn(q, a.ErrorCode, e)
	}
}

// onTxnProducerID is InitProducerIdHandler. After a refusal for want of rights the producer may
// begin anew (KAFKA-16310).
func (c *Client) onTxnProducerID(q TxnRequest, r api.Response, e *Effects) {
	switch r.Code {
	case errcode.TransactionalIDAuthorizationFailed, errcode.ClusterAuthorizationFailed:
		c.abortableIn(q, r.Code, e)
		return
	}
	if c.shared(q, r.Code, e) {
		return
	}
	before := int64(c.ProducerID.Epoch)
	c.ProducerID = r.ProducerID
	e.note(Note{Kind: NoteEpoch, A: r.ProducerID.PID, B: int64(r.ProducerID.Epoch), C: before,
		Why: why.ProducerIDGiven})
	c.takeVersion(true)
	if q.Bump {
		c.resetSequences()
	}
	c.txnTo(Ready, errcode.None, e)
	c.done(q.Result, errcode.None, why.TxnDone, e)
}

// onPartitionsAdded is AddPartitionsToTxnHandler.
func (c *Client) onPartitionsAdded(q TxnRequest, r api.Response, e *Effects) {
	x := &c.Txn
	a, ok := r.Body.(*api.AddPartitionsToTxnResponse)
	if !ok || a.ErrorCode != errcode.None {
		code := errcode.UnknownServerError
		if ok {
			code = a.ErrorCode
		}
		c.shared(q, code, e)
		return
	}
	failed := errcode.None
	for _, p := range a.Results {
		switch p.ErrorCode {
		case errcode.None:
		case errcode.TopicAuthorizationFailed, errcode.OperationNotAttempted:
			if failed != errcode.TopicAuthorizationFailed {
				failed = p.ErrorCode
			}
		case errcode.ConcurrentTransactions:
			if len(x.Added) == 0 {
				q.BackoffMS = firstAddBackoffMS
			}
			c.again(q, p.ErrorCode, e)
			return
		default:
			q.BackoffMS = 0
			c.shared(q, p.ErrorCode, e)
			return
		}
	}
	// A refused partition is not pending either: what was in retry for the others goes on.
	for _, p := range a.Results {
		x.Pending = slices.DeleteFunc(x.Pending, func(tp api.TP) bool { return tp == p.TP })
		if failed == errcode.None {
			x.Added = joined(x.Added, p.TP)
		}
	}
	if failed != errcode.None {
		c.abortableIn(q, failed, e)
		return
	}
	x.Started = true
	e.note(Note{Kind: NoteTxnAdded, A: int64(len(a.Results)), B: int64(len(x.Added)),
		Why: why.TxnDone})
}

// onOffsetsAdded is AddOffsetsToTxnHandler: the offsets themselves go to the group's coordinator.
func (c *Client) onOffsetsAdded(q TxnRequest, r api.Response, e *Effects) {
	code := errcode.UnknownServerError
	if a, ok := r.Body.(*api.AddOffsetsToTxnResponse); ok {
		code = a.ErrorCode
	}
	if c.shared(q, code, e) {
		return
	}
	c.Txn.Started = true
	c.commitOffsets(q.Then.(*api.TxnOffsetCommitRequest), q.Result)
}

// onOffsetsCommitted is TxnOffsetCommitHandler.
func (c *Client) onOffsetsCommitted(q TxnRequest, r api.Response, e *Effects) {
	x := &c.Txn
	a, ok := r.Body.(*api.TxnOffsetCommitResponse)
	if !ok {
		c.fatalIn(q, errcode.UnknownServerError, e)
		x.Offsets = nil
		return
	}
	retry, move := errcode.None, false
	for _, p := range a.Results {
		switch code := p.ErrorCode; {
		case code == errcode.None:
			x.Offsets = slices.DeleteFunc(x.Offsets,
				func(o api.TxnOffset) bool { return o.TP == p.TP })
		case code == errcode.NotCoordinator, code == errcode.CoordinatorNotAvailable,
			code == errcode.RequestTimedOut:
			retry, move = code, true
		case code.Retriable():
			retry = code
		case code == errcode.FencedInstanceID, code == errcode.UnknownMemberID,
			code == errcode.IllegalGeneration:
			x.Offsets = nil
			c.abortableIn(q, code, e)
			return
		default:
			x.Offsets = nil
			c.shared(q, code, e)
			return
		}
	}
	switch {
	case len(x.Offsets) == 0:
		c.done(q.Result, errcode.None, why.TxnDone, e)
	case move:
		c.lookUp(q, e)
	default:
		c.again(q, retry, e)
	}
}

// onEndTxn is EndTxnHandler. With version 2 the answer brings the identity for the next
// transaction, and nothing of the old one can still be on its way (KIP-890 part 2).
func (c *Client) onEndTxn(q TxnRequest, r api.Response, e *Effects) {
	a, ok := r.Body.(*api.EndTxnResponse)
	if !ok {
		a = &api.EndTxnResponse{ErrorCode: errcode.UnknownServerError}
	}
	if c.shared(q, a.ErrorCode, e) {
		return
	}
	if a.ProducerID != api.NoProducerID {
		before := int64(c.ProducerID.Epoch)
		c.ProducerID = api.PIDEpoch{PID: a.ProducerID, Epoch: a.ProducerEpoch}
		c.resetSequences()
		e.note(Note{Kind: NoteEpoch, A: a.ProducerID, B: int64(a.ProducerEpoch), C: before,
			Why: why.TxnEpochGiven})
	}
	c.completeTransaction(e)
	c.done(q.Result, errcode.None, why.TxnDone, e)
}
