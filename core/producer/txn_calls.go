package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// Group is what an application says of its consumer group (ConsumerGroupMetadata, KIP-447).
type Group struct {
	ID           string
	GenerationID int32        // -1 when only the group is named
	MemberID     api.MemberID // zero when only the group is named
	InstanceID   string
}

// InitTransactions is KafkaProducer.initTransactions.
func (c *Client) InitTransactions(now api.Time) (TxnCallID, Effects) {
	return c.txnCall(now, InitTransactions, func(call *TxnCall, e *Effects) {
		if !c.Txn.State.MayBecome(Initializing) {
			c.txnReturn(call, errcode.InvalidTxnState, why.TxnWrongState, e)
			return
		}
		c.txnTo(Initializing, errcode.None, e)
		call.Result = c.askProducerID(none(), false)
	})
}

// BeginTransaction is KafkaProducer.beginTransaction, which asks nobody.
func (c *Client) BeginTransaction(now api.Time) (TxnCallID, Effects) {
	return c.txnCall(now, BeginTransaction, func(call *TxnCall, e *Effects) {
		switch {
		case c.refusedByError(call, e):
		case c.Txn.State != Ready:
			c.txnReturn(call, errcode.InvalidTxnState, why.TxnWrongState, e)
		default:
			c.txnTo(InTransaction, errcode.None, e)
			c.txnReturn(call, errcode.None, why.TxnDone, e)
		}
	})
}

// CommitTransaction is KafkaProducer.commitTransaction: everything sent goes out without
// lingering, then EndTxn.
func (c *Client) CommitTransaction(now api.Time) (TxnCallID, Effects) {
	return c.txnCall(now, CommitTransaction, func(call *TxnCall, e *Effects) {
		switch {
		case c.refusedByError(call, e):
		case c.Txn.State != InTransaction:
			c.txnReturn(call, errcode.InvalidTxnState, why.TxnWrongState, e)
		default:
			c.txnTo(CommittingTransaction, errcode.None, e)
			call.Result = c.beginCompleting(true, e)
		}
	})
}

// AbortTransaction is KafkaProducer.abortTransaction: what has no sequence yet is dropped, the
// rest is still delivered, then EndTxn. It is the way out of an abortable error.
func (c *Client) AbortTransaction(now api.Time) (TxnCallID, Effects) {
	return c.txnCall(now, AbortTransaction, func(call *TxnCall, e *Effects) {
		switch {
		case c.Txn.State != AbortableError && c.refusedByError(call, e):
		case c.Txn.State != InTransaction && c.Txn.State != AbortableError:
			c.txnReturn(call, errcode.InvalidTxnState, why.TxnWrongState, e)
		default:
			c.txnTo(AbortingTransaction, errcode.None, e)
			c.Txn.New = nil
			call.Result = c.beginCompleting(false, e)
		}
	})
}

// SendOffsets is KafkaProducer.sendOffsetsToTransaction: offsets of a group become a part of the
// transaction.
func (c *Client) SendOffsets(
	now api.Time, group Group, offsets []api.TxnOffset,
) (TxnCallID, Effects) {
	return c.txnCall(now, SendOffsetsToTransaction, func(call *TxnCall, e *Effects) {
		switch {
		case c.refusedByError(call, e):
		case c.Txn.State != InTransaction:
			c.txnReturn(call, errcode.InvalidTxnState, why.TxnWrongState, e)
		case len(offsets) == 0:
			c.txnReturn(call, errcode.None, why.TxnNothingToEnd, e)
		default:
			call.Result = c.newResult()
			c.addOffsets(group, slices.Clone(offsets), call.Result)
		}
	})
}

// txnCall is what all calls share: begin carries the call out, and either returns it or says by
// its Result what the application blocks for.
func (c *Client) txnCall(
	now api.Time, op TxnOp, begin func(*TxnCall, *Effects),
) (TxnCallID, Effects) {
	var e Effects
	x := &c.Txn
	x.NextCall++
	call := TxnCall{ID: x.NextCall, Op: op, StartedAt: now}
	last := &x.Transition
	switch {
	case c.Closed:
		c.txnReturn(&call, errcode.UnknownServerError, why.FailClosed, &e)
	case !c.transactional():
		c.txnReturn(&call, errcode.InvalidTxnState, why.TxnWrongState, &e)
	case op == InitTransactions && c.refusedByError(&call, &e):
	case x.Call.Op != NoTxnOp || last.Op != NoTxnOp && last.Op != op:
		c.txnReturn(&call, errcode.InvalidTxnState, why.TxnCallPending, &e)
	case last.Op == op && last.Done:
		code, reason := last.Code, last.Why
		*last = Transition{}
		c.txnReturn(&call, code, reason, &e)
	case last.Op == op:
		call.Result = last.Result
		x.Call = call
	default:
		begin(&call, &e)
		if call.Result == 0 {
			break
		}
		x.Call = call
		if op != SendOffsetsToTransaction {
			*last = Transition{Op: op, Result: call.Result}
		}
	}
	return call.ID, e
}

// refusedByError is TransactionManager.maybeFailWithError.
func (c *Client) refusedByError(call *TxnCall, e *Effects) bool {
	if !c.Txn.State.failed() {
		return false
	}
	c.txnReturn(call, c.Txn.LastError, c.reasonOfError(why.TxnInError), e)
	return true
}

func (c *Client) txnReturn(call *TxnCall, code errcode.Code, reason why.Why, e *Effects) {
	e.TxnOutcomes = append(e.TxnOutcomes,
		TxnOutcome{Call: call.ID, Op: call.Op, Code: code, Why: reason})
}

func (c *Client) newResult() ResultID {
	c.Txn.NextResult++
	return c.Txn.NextResult
}

// done is TransactionalRequestResult.done and fail: whoever waits goes on. Only the first counts.
func (c *Client) done(id ResultID, code errcode.Code, reason why.Why, e *Effects) {
	if id == 0 {
		return
	}
	x := &c.Txn
	if t := &x.Transition; t.Op != NoTxnOp && t.Result == id && !t.Done {
		t.Done, t.Code, t.Why = true, code, reason
	}
	if x.Call.Op == NoTxnOp || x.Call.Result != id {
		return
	}
	c.txnReturn(&x.Call, code, reason, e)
	x.Call = TxnCall{}
	if x.Transition.Result == id {
		x.Transition = Transition{}
	}
}

// giveUpCall lets a caller go after max.block.ms (TransactionalRequestResult.await).
func (c *Client) giveUpCall(now api.Time, e *Effects) {
	if x := &c.Txn; x.Call.Op != NoTxnOp && now >= c.txnDeadline() {
		c.txnReturn(&x.Call, errcode.RequestTimedOut, why.TxnCallTimeout, e)
		x.Call = TxnCall{}
	}
}

func (c *Client) txnDeadline() api.Time {
	return c.Txn.Call.StartedAt + api.Time(c.Config.MaxBlockMS)*millisecond
}

// mayNotSend is TransactionManager.maybeAddPartition's check: why a send is refused. It comes only
// after the record is in a batch, which a later transaction may send and commit.
func (c *Client) mayNotSend() (errcode.Code, why.Why) {
	x := &c.Txn
	switch {
	case !c.transactional():
		return c.Fatal, why.FailDefinite
	case x.State.failed():
		return x.LastError, c.reasonOfError(why.TxnInError)
	case x.Transition.Op != NoTxnOp:
		return errcode.InvalidTxnState, why.TxnCallPending
	case x.State != InTransaction, !c.ProducerID.Valid():
		return errcode.InvalidTxnState, why.TxnWrongState
	}
	return errcode.None, why.None
}

// joins is the rest of maybeAddPartition: the partition of an appended record becomes a part of
// the transaction. With version 2 the leader sees to that when it gets the batch.
func (c *Client) joins(tp api.TP) {
	x := &c.Txn
	switch {
	case !c.transactional():
	case x.V2:
		x.Added, x.Started = joined(x.Added, tp), true
	case !contains(x.Added, tp) && !contains(x.Pending, tp):
		x.New = joined(x.New, tp)
	}
}
