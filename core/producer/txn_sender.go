package producer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
	"highwater/text/sorting"
)

// Versions of requests that tell transaction version 1 from 2 (KIP-890).
const (
	produceV1, produceV2           int16 = 11, 12
	endTxnV1, endTxnV2             int16 = 4, 5
	offsetCommitV1, offsetCommitV2 int16 = 4, 5
)

// firstAddBackoffMS is ADD_PARTITIONS_RETRY_BACKOFF_MS: while the transaction before is being
// completed, the first AddPartitionsToTxn comes again sooner (KAFKA-5482).
const firstAddBackoffMS = 20

func pick(v2 bool, one, two int16) int16 {
	if v2 {
		return two
	}
	return one
}

// enqueue adds a request to the binary heap. As in Java's PriorityQueue, requests of one priority
// do not always leave in the order in which they came.
func (c *Client) enqueue(r TxnRequest) {
	q := append(c.Txn.Queue, r)
	for i := len(q) - 1; i > 0 && q[i].priority() < q[(i-1)/2].priority(); i = (i - 1) / 2 {
		q[i], q[(i-1)/2] = q[(i-1)/2], q[i]
	}
	c.Txn.Queue = q
}

// dequeue removes the first request of the heap.
func (c *Client) dequeue() {
	last := len(c.Txn.Queue) - 1
	c.Txn.Queue[0] = c.Txn.Queue[last]
	q := c.Txn.Queue[:last]
	c.Txn.Queue = q
	for parent, child := 0, 1; child < len(q); parent, child = child, 2*child+1 {
		if child+1 < len(q) && q[child+1].priority() < q[child].priority() {
			child++
		}
		if q[parent].priority() <= q[child].priority() {
			return
		}
		q[parent], q[child] = q[child], q[parent]
	}
}

// again is TxnRequestHandler.reenqueue.
func (c *Client) again(r TxnRequest, code errcode.Code, e *Effects) {
	r.Retry = true
	c.enqueue(r)
	e.note(Note{Kind: NoteTxnRetry, A: int64(r.Kind), B: c.txnBackoffMS(&r), Why: why.TxnRetry,
		Code: code})
}

func (c *Client) txnBackoffMS(r *TxnRequest) int64 {
	if r.BackoffMS > 0 {
		return min(r.BackoffMS, c.Config.RetryBackoffMS)
	}
	return c.Config.RetryBackoffMS
}

// askProducerID is TransactionManager.initializeTransactions; bump raises the epoch after the
// transaction that is being ended (KIP-360).
func (c *Client) askProducerID(id api.PIDEpoch, bump bool) ResultID {
	result := c.newResult()
	c.enqueue(TxnRequest{Kind: api.InitProducerID, Result: result, Bump: bump,
		Body: &api.InitProducerIDRequest{TransactionalID: c.Config.TransactionalID,
			TransactionTimeoutMS: c.Config.TransactionTimeoutMS,
			ProducerID:           id.PID, ProducerEpoch: id.Epoch}})
	return result
}

// beginCompleting is TransactionManager.beginCompletingTransaction. The caller waits for EndTxn,
// or for the new epoch where one is due.
func (c *Client) beginCompleting(commit bool, e *Effects) ResultID {
	x := &c.Txn
	if len(x.New) > 0 {
		c.enqueue(c.addPartitions())
	}
	result := c.newResult()
	c.enqueue(TxnRequest{Kind: api.EndTxn, Result: result, Body: &api.EndTxnRequest{
		TransactionalID: c.Config.TransactionalID, ProducerID: c.ProducerID.PID,
		ProducerEpoch: c.ProducerID.Epoch, Committed: commit,
		Version: pick(x.V2, endTxnV1, endTxnV2)}})
	c.takeVersion(false)
	if !x.BumpDue {
		return result
	}
	if !c.ProducerID.Valid() { // an abort after initTransactions failed: there is no epoch to bump
		c.txnTo(Initializing, errcode.None, e)
	}
	return c.askProducerID(c.ProducerID, c.ProducerID.Valid())
}

// addPartitions is addPartitionsToTransactionHandler: all that are not in the transaction yet.
func (c *Client) addPartitions() TxnRequest {
	x := &c.Txn
	for _, tp := range x.New {
		x.Pending = joined(x.Pending, tp)
	}
	x.New = nil
	return TxnRequest{Kind: api.AddPartitionsToTxn, Body: &api.AddPartitionsToTxnRequest{
		TransactionalID: c.Config.TransactionalID, ProducerID: c.ProducerID.PID,
		ProducerEpoch: c.ProducerID.Epoch, Partitions: slices.Clone(x.Pending)}}
}

// addOffsets is the choice in sendOffsetsToTransaction: with version 2 the group coordinator adds
// its partition itself.
func (c *Client) addOffsets(group Group, offsets []api.TxnOffset, result ResultID) {
	x := &c.Txn
	sorting.Stable(offsets, func(a, b api.TxnOffset) int { return a.TP.Compare(b.TP) })
	commit := &api.TxnOffsetCommitRequest{TransactionalID: c.Config.TransactionalID,
		GroupID: group.ID, ProducerID: c.ProducerID.PID, ProducerEpoch: c.ProducerID.Epoch,
		GenerationID: group.GenerationID, MemberID: group.MemberID, InstanceID: group.InstanceID,
		Offsets: offsets, Version: pick(x.V2, offsetCommitV1, offsetCommitV2)}
	if x.V2 {
		x.Started = true
		c.commitOffsets(commit, result)
		return
	}
	c.enqueue(TxnRequest{Kind: api.AddOffsetsToTxn, Result: result, Then: commit,
		Body: &api.AddOffsetsToTxnRequest{TransactionalID: c.Config.TransactionalID,
			ProducerID: c.ProducerID.PID, ProducerEpoch: c.ProducerID.Epoch, GroupID: group.ID}})
}

// commitOffsets is txnOffsetCommitHandler: what is still unwritten of a call before goes along.
func (c *Client) commitOffsets(r *api.TxnOffsetCommitRequest, result ResultID) {
	x := &c.Txn
	for _, o := range r.Offsets {
		i, known := slices.BinarySearchFunc(x.Offsets, o.TP,
			func(x api.TxnOffset, tp api.TP) int { return x.TP.Compare(tp) })
		if known {
			x.Offsets[i] = o
		} else {
			x.Offsets = slices.Insert(x.Offsets, i, o)
		}
	}
	body := *r
	body.Offsets = slices.Clone(x.Offsets)
	c.enqueue(TxnRequest{Kind: api.TxnOffsetCommit, Result: result, Body: &body})
}

// sendTxn is Sender.maybeSendAndPollTransactionalRequest: true ends the iteration before anything
// is produced.
func (c *Client) sendTxn(now api.Time, e *Effects) bool {
	x := &c.Txn
	if x.InFlight != 0 {
		return true
	}
	if x.State == AbortableError || x.State == AbortingTransaction {
		c.dropUnsent(e)
	}
	// A second turn takes the FindCoordinator that the first has put before its request.
	for c.nextTxn(e) {
		node, found := c.txnNode(now)
		switch {
		case !found:
			c.lookUp(x.Current, e)
			continue
		case node == api.NoNode:
			c.putBack()
		default:
			c.awaitNode(now, node, e)
		}
		return true
	}
	return false
}

// nextTxn is TransactionManager.nextRequest.
func (c *Client) nextTxn(e *Effects) bool {
	x := &c.Txn
	if len(x.New) > 0 {
		c.enqueue(c.addPartitions())
	}
	for len(x.Queue) > 0 {
		head := x.Queue[0]
		if head.Kind == api.EndTxn && c.incomplete() {
			return false // not before every batch is final
		}
		c.dequeue()
		lookup := x.State == AbortableError && head.Kind == api.FindCoordinator
		switch {
		case x.State == FatalError: // a call that already waits gets the error itself
			c.done(head.Result, x.LastError, why.TxnFatalError, e)
		case x.State == AbortableError && !lookup:
			c.done(head.Result, x.LastError, why.TxnAbortableError, e)
		case head.Kind == api.EndTxn && !x.Started:
			c.done(head.Result, errcode.None, why.TxnNothingToEnd, e)
			c.completeTransaction(e)
		default:
			x.Current, x.Waiting, x.SleepUntil = head, true, 0
			return true
		}
	}
	return false
}

func (c *Client) incomplete() bool {
	return slices.ContainsFunc(c.Batches, func(b Batch) bool { return b.Final == Pending })
}

// txnNode is where the current request goes; false when its coordinator is not known. NoNode means
// that nobody can be asked.
func (c *Client) txnNode(now api.Time) (int32, bool) {
	kind, needs := c.Txn.Current.needs()
	if !needs {
		return c.leastLoaded(now), true
	}
	node := c.Txn.Coordinator
	if kind == api.GroupCoordinator {
		node = c.Txn.GroupCoordinator
	}
	_, known := c.Node(node)
	return node, known
}

// coordinatorIsLost tells whether the current request's coordinator has lost a connection since it
// was found.
func (c *Client) coordinatorIsLost() bool {
	if kind, _ := c.Txn.Current.needs(); kind == api.GroupCoordinator {
		return c.Txn.GroupLost
	}
	return c.Txn.Lost
}

// coordinatorLost remembers that a connection is gone. The Java client asks for the coordinator
// again and again while the reconnect back-off holds; here it asks once for each loss, as
// docs/reference/differences.md says.
func (c *Client) coordinatorLost(node int32) {
	c.Txn.Lost = c.Txn.Lost || node == c.Txn.Coordinator
	c.Txn.GroupLost = c.Txn.GroupLost || node == c.Txn.GroupCoordinator
}

// lookUp is Sender.maybeFindCoordinatorAndRetry: the request goes back, FindCoordinator first.
func (c *Client) lookUp(r TxnRequest, e *Effects) {
	c.Txn.Waiting = false
	kind, _ := r.needs()
	key := c.Config.TransactionalID
	if r.Kind == api.TxnOffsetCommit {
		key = r.Body.(*api.TxnOffsetCommitRequest).GroupID
	}
	c.lookUpCoordinator(kind, key)
	r.Retry = true
	c.enqueue(r)
	e.note(Note{Kind: NoteTxnRetry, A: int64(r.Kind), Why: why.TxnRetry})
}

// lookUpCoordinator is TransactionManager.lookupCoordinator.
func (c *Client) lookUpCoordinator(kind api.CoordinatorType, key string) {
	if kind == api.GroupCoordinator {
		c.Txn.GroupCoordinator = api.NoNode
	} else {
		c.Txn.Coordinator = api.NoNode
	}
	c.enqueue(TxnRequest{Kind: api.FindCoordinator,
		Body: &api.FindCoordinatorRequest{Key: key, KeyType: kind}})
}

// dropUnsent is RecordAccumulator.abortUndrainedBatches: what has no sequence will not be sent.
func (c *Client) dropUnsent(e *Effects) {
	code, reason := c.Txn.LastError, why.TxnDroppedInError
	if code == errcode.None { // TransactionAbortedException, the client's own
		code, reason = errcode.TransactionAbortable, why.TxnDropped
	}
	var drop []api.BatchID
	for i := range c.Batches {
		if b := &c.Batches[i]; b.Final == Pending && !b.HasSequence() {
			drop = append(drop, b.ID)
		}
	}
	for _, id := range drop {
		b := c.Batch(id)
		p := c.partition(b.TP)
		p.Deque = removeID(p.Deque, id)
		c.failBatch(p, b, code, reason, e)
		c.reap(id)
	}
}

// wakeTxn is when the clock alone lets the TransactionManager go on.
func (c *Client) wakeTxn(consider func(api.Time)) {
	x := &c.Txn
	if x.Call.Op != NoTxnOp {
		consider(c.txnDeadline())
	}
}
