package producer

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
)

// RunOnce is one iteration of the Sender thread (Sender.runOnce), with what its poll does by the
// clock: overdue requests, metadata, connections. Responses and disconnections reach the client by
// OnResponse and OnDisconnect. Effects.None says that there was nothing to do; it is then the same
// at any time before Wake.
func (c *Client) RunOnce(now api.Time) Effects {
	var e Effects
	if c.Closed {
		return e
	}
	c.runSender(now, &e)
	if c.FlushUpTo > 0 {
		c.endFlush()
	}
	c.giveUpCall(now, &e)
	c.runCalls(now, &e)
	return e
}

// runSender goes round until the Sender thread has polled or sleeps.
func (c *Client) runSender(now api.Time, e *Effects) {
	for {
		if c.wait.phase != notWaiting && c.continueWait(now, e) {
			return
		}
		produces := !c.idempotent() || !c.manageTransactions(now, e)
		if produces {
			c.sendProducerData(now, e)
		}
		if c.wait.phase == notWaiting {
			c.poll(now, e)
			return
		}
	}
}

// manageTransactions is the TransactionManager's part of an iteration: true ends the iteration
// before anything is produced.
func (c *Client) manageTransactions(now api.Time, e *Effects) bool {
	c.resolve(e)
	if c.Fatal != errcode.None {
		c.failEverything(c.Fatal, e)
		return true
	}
	if !c.transactional() {
		c.bumpIfNeeded(e)
		return c.initProducerID(now, e)
	}
	c.unauthorized(e)
	return c.sendTxn(now, e)
}

// sendProducerData is Sender.sendProducerData: drain what may go, expire what is too old, put
// requests on the wire. A batch past its deadline can thus be drained, failed to the application
// and sent, all in one iteration.
func (c *Client) sendProducerData(now api.Time, e *Effects) {
	r := c.ready(now)
	if r.orphans {
		c.wantMetadata()
	}
	type load struct {
		node    int32
		batches []api.BatchID
	}
	var loads []load
	for _, node := range r.nodes {
		if !c.usable(now, node, e) {
			continue
		}
		if taken := c.drain(now, node, e); len(taken) > 0 {
			loads = append(loads, load{node, taken})
		}
	}
	c.expire(now, e)
	for _, l := range loads {
		c.sendProduce(now, l.node, l.batches, e)
	}
}

// sendProduce is Sender.sendProduceRequest: one request of at most one batch a partition.
func (c *Client) sendProduce(now api.Time, node int32, batches []api.BatchID, e *Effects) {
	r := api.Request{Kind: api.Produce, Node: node, Acks: c.Config.Acks}
	for _, id := range batches {
		b := c.Batch(id)
		sends := make([]int64, len(b.Records))
		for i := range sends {
			sends[i] = int64(b.Records[i].Send)
		}
		r.Parts = append(r.Parts, api.RequestPart{TP: b.TP, Batch: id, Data: b.Data, Sends: sends})
	}
	if c.transactional() {
		r.Body = &api.ProduceTxn{TransactionalID: c.Config.TransactionalID,
			Version: pick(c.Txn.V2, produceV1, produceV2)}
	}
	request := c.send(now, r, e)
	for _, id := range batches {
		c.Batch(id).Request = request
	}
	if c.Config.Acks == 0 {
		// Nothing is awaited: the request is complete when its bytes are in the socket, which
		// the same poll reports (NetworkClient.handleCompletedSends).
		n, _ := c.Node(node)
		done := n.InFlight[len(n.InFlight)-1]
		n.InFlight = n.InFlight[:len(n.InFlight)-1]
		for _, part := range done.Parts {
			c.answer(now, part, api.ResponsePart{TP: part.TP, BaseOffset: api.NoOffset,
				LogStartOffset: api.NoOffset}, why.DoneNoResponse, e)
		}
		c.runCalls(now, e)
	}
}

// send puts a request on its connection.
func (c *Client) send(now api.Time, r api.Request, e *Effects) api.RequestID {
	r.ID = c.NextRequest
	c.NextRequest++
	r.SentAt, r.TimeoutMS = now, c.Config.RequestTimeoutMS
	n, _ := c.Node(r.Node)
	n.InFlight = append(n.InFlight, r)
	e.Requests = append(e.Requests, r)
	return r.ID
}

// initProducerID is the non-transactional part of Sender.maybeSendAndPollTransactionalRequest: true
// ends the iteration before anything is produced.
func (c *Client) initProducerID(now api.Time, e *Effects) bool {
	if c.InitRequest != 0 {
		return true
	}
	if c.ProducerID.Valid() {
		return false
	}
	if node := c.leastLoaded(now); node != api.NoNode {
		c.awaitNode(now, node, e)
	} else {
		c.putBack()
	}
	return true
}

// retryInit has InitProducerId sent again, after retry.backoff.ms.
func (c *Client) retryInit() {
	c.InitRequest, c.InitNode, c.initRetry = 0, api.NoNode, true
}

// onProducerID is TransactionManager.InitProducerIdHandler.handleResponse.
func (c *Client) onProducerID(r api.Response, e *Effects) {
	c.InitRequest, c.InitNode, c.initRetry = 0, api.NoNode, false
	switch {
	case r.Code == errcode.None:
		c.identify(r.ProducerID, e)
	case r.Code.Retriable():
		c.retryInit()
	case r.Code == errcode.ClusterAuthorizationFailed:
		c.failEverything(r.Code, e) // and the producer asks again
	default:
		c.Fatal = r.Code
	}
}

func (c *Client) identify(id api.PIDEpoch, e *Effects) {
	before := int64(c.ProducerID.Epoch)
	c.ProducerID = id
	e.note(Note{Kind: NoteEpoch, A: id.PID, B: int64(id.Epoch), C: before,
		Why: why.ProducerIDGiven})
	c.rewrite(e)
}

// Identify gives a warm client its producer id without a request, if it needs one.
func (c *Client) Identify(pid int64) Effects {
	var e Effects
	if c.lacksProducerID() && c.InitRequest == 0 {
		c.wait, c.initRetry = senderWait{}, false
		c.identify(api.PIDEpoch{PID: pid}, &e)
	}
	return e
}
