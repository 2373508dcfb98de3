package producer

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

// Send is KafkaProducer.send: the record goes into a batch, or the call blocks for metadata or for
// buffer memory up to max.block.ms. A negative timestamp is replaced by the clock.
func (c *Client) Send(now api.Time, tp api.TP, r record.Record) (SendID, Effects) {
	var e Effects
	id := c.NextSend
	c.NextSend++
	if c.Closed {
		e.fail(Outcome{Send: id, TP: tp, Code: errcode.UnknownServerError, Why: why.FailClosed})
		return id, e
	}
	c.refreshedIdle(now)
	c.Calls = append(c.Calls, Call{Send: id, TP: tp, Record: r, StartedAt: api.Never})
	c.runCalls(now, &e)
	if n := len(c.Calls); n > 1 && c.Calls[n-1].Send == id {
		e.note(Note{Kind: NoteBlocked, TP: tp, A: int64(id), Why: why.WaitCaller})
	}
	return id, e
}

func (e *Effects) fail(o Outcome) {
	o.Offset = api.NoOffset
	e.Outcomes = append(e.Outcomes, o)
}

// runCalls lets the application thread go on: call after call until one blocks.
func (c *Client) runCalls(now api.Time, e *Effects) {
	for len(c.Calls) > 0 && !c.Closed {
		call := &c.Calls[0]
		if call.StartedAt == api.Never {
			call.StartedAt = now
		}
		blocked := c.runCall(now, call, e)
		if blocked != why.None {
			if blocked != call.Blocked {
				call.Blocked = blocked
				e.note(Note{Kind: NoteBlocked, TP: call.TP, A: int64(call.Send), Why: blocked})
			}
			return
		}
		c.Calls = c.Calls[1:]
	}
	if len(c.Calls) == 0 {
		c.Calls = nil
	}
}

// runCall is KafkaProducer.doSend from where it stands; the answer is what it blocks for.
func (c *Client) runCall(now api.Time, call *Call, e *Effects) why.Why {
	var size, limit int64
	fail := func(code errcode.Code, reason why.Why) why.Why {
		e.fail(Outcome{Send: call.Send, TP: call.TP, Code: code, Why: reason,
			Bytes: size, Limit: limit})
		// doSend catches an ApiException: the transaction lacks a record.
		c.txnSendFailed(code, e)
		return why.None
	}
	topic := c.topic(call.TP.Topic)
	c.noteUse(topic, now)
	if call.Blocked != why.WaitMemory && (!topic.Known || call.TP.Partition >= topic.Partitions) {
		return c.awaitMetadata(now, call, fail)
	}
	if call.Record.Timestamp < 0 {
		call.Record.Timestamp = now.MS()
	}
	size, limit = int64(sizeUpperBound(&call.Record)), int64(c.Config.MaxRequestSize)
	if size > limit {
		return fail(errcode.MessageTooLarge, why.RecordOverRequestSize)
	}
	size, limit = max(size, c.batchSize()), c.Config.BufferMemory
	if size > limit {
		return fail(errcode.MessageTooLarge, why.RecordOverBuffer)
	}
	if c.append(now, call, e) {
		return why.None
	}
	if now >= c.callDeadline(call) {
		return fail(errcode.RequestTimedOut, why.MaxBlockMemory)
	}
	return why.WaitMemory
}

// awaitMetadata is KafkaProducer.waitOnMetadata: until the topic, and the partition that the record
// names, are known.
func (c *Client) awaitMetadata(
	now api.Time, call *Call, fail func(errcode.Code, why.Why) why.Why,
) why.Why {
	topic := c.topic(call.TP.Topic)
	if now < c.callDeadline(call) {
		c.wantMetadata()
		return why.WaitMetadata
	}
	if topic.Known {
		return fail(errcode.RequestTimedOut, why.PartitionUnknown)
	}
	return fail(errcode.RequestTimedOut, why.MaxBlockMetadata)
}

func (c *Client) callDeadline(call *Call) api.Time {
	return call.StartedAt + api.Time(c.Config.MaxBlockMS)*millisecond
}

// batchSize is batch.size; 0 means one record a batch, which a limit of one byte gives.
func (c *Client) batchSize() int64 { return max(int64(c.Config.BatchSize), 1) }
