package producer

import (
	"highwater/core/api"
	"highwater/core/connection"
)

// waitPhase is how far the Sender thread is with a request of the TransactionManager.
type waitPhase uint8

const (
	notWaiting        waitPhase = iota
	awaitingNode                // in NetworkClientUtils.awaitReady
	sleepingToSend              // the node is ready, and the request is a retry
	sleepingAfterFail           // the least loaded node did not become ready
)

// senderWait is the Sender thread blocked on one such request. Meanwhile it neither drains nor
// expires batches, and while it sleeps it does not poll either.
type senderWait struct {
	phase   waitPhase
	node    int32
	readyBy api.Time
}

// sleepEnd is when the Sender thread's sleep ends.
func (c *Client) sleepEnd() *api.Time {
	if c.transactional() {
		return &c.Txn.SleepUntil
	}
	return &c.InitAfter
}

func (c *Client) sleep(now api.Time, phase waitPhase, ms int64) {
	c.wait.phase = phase
	*c.sleepEnd() = now + api.Time(ms)*millisecond
}

// awaitNode begins the wait for the node that the next request goes to.
func (c *Client) awaitNode(now api.Time, node int32, e *Effects) {
	c.wait = senderWait{phase: awaitingNode, node: node,
		readyBy: now + api.Time(max(c.Config.RequestTimeoutMS, 1))*millisecond}
	c.poll(now, e)
	c.usable(now, node, e)
}

// continueWait goes on with the request that the Sender thread is blocked on. It returns false if
// the thread has given the request up for now, and begins a new iteration.
func (c *Client) continueWait(now api.Time, e *Effects) bool {
	n, _ := c.Node(c.wait.node)
	if c.wait.phase == awaitingNode {
		failed := n.Link == connection.Disconnected &&
			(!c.awaitsCoordinator() || c.coordinatorIsLost())
		switch {
		case !failed && c.usable(now, n.ID, e):
			c.Txn.reached = c.Txn.reached || c.awaitsCoordinator()
			c.sleep(now, sleepingToSend, c.backoffBeforeSend())
		case !failed && now < c.wait.readyBy:
			c.poll(now, e)
			return true
		case c.awaitsCoordinator():
			c.wait = senderWait{}
			c.lookUp(c.Txn.Current, e)
			return false
		default:
			c.sleep(now, sleepingAfterFail, c.Config.RetryBackoffMS)
		}
	}
	if now < *c.sleepEnd() {
		return true
	}
	ready := c.wait.phase == sleepingToSend && n.Link == connection.Connected
	c.wait = senderWait{}
	if !ready {
		c.wantMetadata()
		c.putBack()
		return false
	}
	c.sendAwaited(now, n.ID, e)
	c.poll(now, e)
	return true
}

func (c *Client) awaitsCoordinator() bool {
	_, needs := c.Txn.Current.needs()
	return c.transactional() && needs
}

func (c *Client) backoffBeforeSend() int64 {
	switch {
	case c.Txn.Current.Retry:
		return c.txnBackoffMS(&c.Txn.Current)
	case c.initRetry:
		return c.Config.RetryBackoffMS
	}
	return 0
}

// putBack is TransactionManager.retry for a request that was not sent.
func (c *Client) putBack() {
	if !c.transactional() {
		c.initRetry = true
		return
	}
	c.Txn.Current.Retry, c.Txn.Waiting = true, false
	c.enqueue(c.Txn.Current)
}

func (c *Client) sendAwaited(now api.Time, node int32, e *Effects) {
	if !c.transactional() {
		c.InitRequest = c.send(now, api.Request{Kind: api.InitProducerID, Node: node}, e)
		c.InitNode = node
		return
	}
	x := &c.Txn
	x.Waiting = false
	x.InFlight = c.send(now, api.Request{Kind: x.Current.Kind, Node: node, Body: x.Current.Body}, e)
}
