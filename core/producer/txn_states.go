package producer

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// txnTo is TransactionManager.transitionTo. What the Sender thread attempts against the rules
// poisons the producer; the calls of the application look before.
func (c *Client) txnTo(to TxnState, code errcode.Code, e *Effects) {
	x := &c.Txn
	from, asked, reason := x.State, to, why.None
	if !from.MayBecome(to) {
		to, code = FatalError, errcode.InvalidTxnState
	}
	x.poisoned = !from.MayBecome(asked)
	switch to {
	case AbortableError:
		reason = why.TxnAbortableError
	case FatalError:
		reason = why.TxnFatalError
		c.Fatal = code
		x.Queue = nil // nobody will look at them again
	}
	x.State, x.LastError = to, code
	e.note(Note{Kind: NoteTxnState, A: int64(from), B: int64(to), Why: reason, Code: code})
}

// reasonOfError is the reason for a failure that repeats the last error.
func (c *Client) reasonOfError(usual why.Why) why.Why {
	if c.Txn.poisoned {
		return why.TxnWrongState
	}
	return usual
}

// txnAbortable is transitionToAbortableError: an abort under way is not disturbed.
func (c *Client) txnAbortable(code errcode.Code, e *Effects) {
	if s := c.Txn.State; s != AbortingTransaction && s != FatalError {
		c.txnTo(AbortableError, code, e)
	}
}

// txnFatal is transitionToFatalError: nothing leads out of it.
func (c *Client) txnFatal(code errcode.Code, e *Effects) {
	c.txnTo(FatalError, code, e)
	c.done(c.Txn.Transition.Result, code, why.TxnFatalError, e)
}

// txnBatchFailed is TransactionManager.maybeTransitionToErrorState. What would have been tried
// again is over for the whole transaction: part of it is missing (KIP-1050).
func (c *Client) txnBatchFailed(code errcode.Code, e *Effects) {
	x := &c.Txn
	if !c.transactional() || x.State == FatalError {
		return
	}
	if classOf(code) == endsTheBody || code == errcode.TransactionalIDAuthorizationFailed ||
		code == errcode.InvalidProducerIDMapping {
		c.txnFatal(code, e)
		return
	}
	if code.Retriable() || code == errcode.InvalidTxnState {
		code = errcode.TransactionAbortable
	}
	if x.bumpsItself() && !x.State.completing() {
		x.BumpDue = true
	}
	c.txnAbortable(code, e)
}

// txnSendFailed is the same for a send that fails before its record is in a batch. The
// application's thread poisons nothing: outside a transaction, only the epoch bump stays due.
func (c *Client) txnSendFailed(code errcode.Code, e *Effects) {
	x := &c.Txn
	if x.State.MayBecome(AbortableError) {
		c.txnBatchFailed(code, e)
	} else if c.transactional() && x.bumpsItself() && !x.State.completing() {
		x.BumpDue = true
	}
}

// txnUnresolved is the transactional half of maybeResolveSequences: a batch that expired is
// missing, or not; only an abort and a new epoch make that certain.
func (c *Client) txnUnresolved(e *Effects) {
	x := &c.Txn
	x.BumpDue = x.BumpDue || x.bumpsItself()
	c.txnAbortable(errcode.TransactionAbortable, e)
}

// completeTransaction is TransactionManager.completeTransaction.
// An epoch bump that became due only after commitTransaction or abortTransaction began has no
// InitProducerId in the queue, so the producer stays in INITIALIZING.
func (c *Client) completeTransaction(e *Effects) {
	x := &c.Txn
	if x.BumpDue {
		c.txnTo(Initializing, errcode.None, e)
	} else {
		c.txnTo(Ready, errcode.None, e)
	}
	x.BumpDue, x.Started = false, false
	x.New, x.Pending, x.Added = nil, nil, nil
}

// resetSequences is TransactionManager.resetSequenceNumbers: no batch is left of the old epoch.
func (c *Client) resetSequences() {
	for i := range c.Partitions {
		p := &c.Partitions[i]
		p.ProducerID, p.NextSeq, p.Tracked = none(), 0, nil
		p.LastAckedSeq, p.LastAckedOffset = api.NoSequence, api.NoOffset
		p.Unresolved, p.UnresolvedSeq = false, 0
	}
}

// unauthorized is Sender.shouldHandleAuthorizationError: an InitProducerId that was refused for
// want of rights leaves the producer as it was made, so that initTransactions can be tried again.
func (c *Client) unauthorized(e *Effects) {
	x := &c.Txn
	if x.State != AbortableError || x.LastError != errcode.TransactionalIDAuthorizationFailed &&
		x.LastError != errcode.ClusterAuthorizationFailed {
		return
	}
	code := x.LastError
	for _, r := range x.Queue {
		c.done(r.Result, code, why.TxnInError, e)
	}
	x.Queue, x.Waiting = nil, false
	c.failEverything(code, e)
	c.txnTo(Uninitialized, errcode.None, e)
}

// closeSequences is TransactionManager.adjustSequencesDueToFailedBatch: the numbers of a batch
// that a broker refused for good are free, and what comes behind moves up.
func (c *Client) closeSequences(p *Partition, b *Batch, e *Effects) {
	if !b.HasSequence() || p.NextSeq < b.Count() || b.ProducerID != p.ProducerID {
		return
	}
	p.NextSeq -= b.Count()
	for _, id := range p.Tracked {
		x := c.Batch(id)
		if x.BaseSeq < b.BaseSeq || x.ProducerID != b.ProducerID {
			continue
		}
		e.note(Note{Kind: NoteRewritten, TP: p.TP, Batch: id, A: int64(x.BaseSeq - b.Count()),
			B: int64(x.BaseSeq), C: int64(x.ProducerID.Epoch), Why: why.TxnSequencesClose})
		x.BaseSeq -= b.Count()
		x.Reopened, x.Closed = true, false
	}
}
