package producer

import (
	"slices"

	"highwater/core/api"

	"highwater/core/errcode"
	"highwater/core/why"
)

// OnResponse takes the answer to a request. One that is not awaited any more, because its
// connection is gone, is ignored.
func (c *Client) OnResponse(now api.Time, r api.Response) Effects {
	var e Effects
	n, known := c.Node(r.Node)
	if c.Closed || !known {
		return e
	}
	at := slices.IndexFunc(n.InFlight, func(q api.Request) bool { return q.ID == r.Request })
	if at < 0 {
		return e
	}
	request := n.InFlight[at]
	n.InFlight = slices.Delete(n.InFlight, at, at+1)
	switch request.Kind {
	case api.Produce:
		for _, l := range r.Leaders {
			c.onLeaderHint(l, &e)
		}
		c.onProduce(now, request, r, &e)
	case api.InitProducerID:
		if c.transactional() {
			c.onTxn(request, r, &e)
		} else {
			c.onProducerID(r, &e)
		}
	case api.FetchMetadata:
		c.onMetadata(now, r, &e)
	default:
		c.onTxn(request, r, &e)
	}
	c.runCalls(now, &e)
	return e
}

// onProduce is Sender.handleProduceResponse. A partition that the answer leaves out counts as
// UNKNOWN_SERVER_ERROR, so that no batch is forgotten.
func (c *Client) onProduce(now api.Time, request api.Request, r api.Response, e *Effects) {
	left := slices.Clone(request.Parts)
	for _, got := range r.Parts {
		i := slices.IndexFunc(left, func(part api.RequestPart) bool { return part.TP == got.TP })
		if i >= 0 {
			before, records := len(e.Outcomes), c.Batch(left[i].Batch).Records
			c.answer(now, left[i], got, why.None, e)
			blameRecords(e.Outcomes[before:], records, invalidIn(&r, got.TP))
			left = slices.Delete(left, i, i+1)
		}
	}
	for _, part := range left {
		c.answer(now, part, api.ResponsePart{TP: part.TP, Code: errcode.UnknownServerError,
			BaseOffset: api.NoOffset, LogStartOffset: api.NoOffset}, why.None, e)
	}
}

// invalidIn lists the indexes of the records that a response names in a partition's batch.
func invalidIn(r *api.Response, tp api.TP) (indexes []int) {
	for _, invalid := range r.RecordErrors {
		if invalid.TP == tp {
			indexes = append(indexes, invalid.Index)
		}
	}
	return indexes
}

// blameRecords gives each record of a rejected batch its own reason, as Sender.failBatch gives it
// its own exception. The outcomes are in the order of the records, without the refused ones.
func blameRecords(outcomes []Outcome, records []Sent, invalid []int) {
	if len(invalid) == 0 {
		return
	}
	for index, sent := range records {
		if len(outcomes) == 0 || outcomes[0].Send != sent.Send {
			continue
		}
		_, isInvalid := slices.BinarySearch(invalid, index)
		if !isInvalid {
			outcomes[0].Why = why.FailBesideInvalid
		} else if len(invalid) > 1 && outcomes[0].Code != errcode.InvalidRecord {
			outcomes[0].Why = why.FailSeveralInvalid
		}
		outcomes = outcomes[1:]
	}
}

// answer is Sender.completeBatch: it puts the decision about one batch into effect.
func (c *Client) answer(
	now api.Time,
	part api.RequestPart,
	a api.ResponsePart,
	how why.Why,
	e *Effects,
) {
	b := c.Batch(part.Batch)
	p := c.partition(b.TP) // its topic may have been created again since the request
	b.Request = 0
	p.Net = removeID(p.Net, b.ID)
	d := Decide(a.Code, c.belief(now, p, b, a))
	if how == why.None || d.Action != Complete {
		how = d.Why
	}
	if d.Metadata {
		c.wantMetadata()
	}
	switch d.Action {
	case Split:
		c.split(p, b.ID, e)
	case Retry:
		c.requeue(now, p, b, a.Code, d, e)
	case Complete:
		c.complete(p, b, a, how, e)
	case Fail:
		if b.Final == Pending {
			c.failAnswered(p, b, a.Code, d, e)
		} else {
			e.note(Note{Kind: NoteLate, TP: p.TP, Batch: b.ID, Why: why.LateAnswer, Code: a.Code})
		}
	}
	p.Muted = false
	c.reap(part.Batch)
}

// belief collects what the decision depends on.
func (c *Client) belief(now api.Time, p *Partition, b *Batch, a api.ResponsePart) Belief {
	return Belief{
		Idempotent:     c.idempotent(),
		Transactional:  c.transactional(),
		Final:          b.Final != Pending,
		Expired:        now >= c.expiresAt(b),
		RetriesLeft:    b.Attempts < c.Config.Retries,
		Many:           b.Count() > 1,
		Reopened:       b.Reopened,
		IsNext:         c.IsNext(p, b.BaseSeq),
		Unresolved:     p.Unresolved,
		NextToHole:     p.Unresolved && p.UnresolvedSeq == b.BaseSeq,
		LastAckedOff:   p.LastAckedOffset,
		LogStartOffset: a.LogStartOffset,
	}
}

// requeue is RecordAccumulator.reenqueue. Without idempotence every batch goes to the front, so a
// lost pipeline comes back reversed; with it, a batch goes behind those of lower sequence.
func (c *Client) requeue(
	now api.Time, p *Partition, b *Batch, code errcode.Code, d Decision, e *Effects,
) {
	b.Attempts++
	b.InRetry, b.LastAttemptAt = true, now
	b.BackoffMS = c.retryBackoffMS(b.Attempts)
	at := c.insert(p, b)
	reason := d.Why
	if code == errcode.RequestTimedOut && reason == why.RetryError {
		reason = why.RetryTimeout
	}
	e.note(Note{Kind: NoteRetry, TP: p.TP, Batch: b.ID, A: int64(at), B: b.BackoffMS,
		C: int64(b.Attempts), Why: reason, Code: code})
	if d.Bump != why.None {
		c.wantBump(p.TP, b, d.Bump, e)
	}
	if d.Restart {
		c.restart(p, e)
	}
}

// insert is RecordAccumulator.insertInSequenceOrder; it gives the position in the deque.
func (c *Client) insert(p *Partition, b *Batch) int {
	at := 0
	if c.idempotent() {
		compare := c.comparator(p)
		for at < len(p.Deque) {
			x := c.Batch(p.Deque[at])
			if !x.HasSequence() || compare(x.BaseSeq, b.BaseSeq) >= 0 {
				break
			}
			at++
		}
	}
	p.Deque = slices.Insert(p.Deque, at, b.ID)
	return at
}

// complete is Sender.completeBatch without error, with TransactionManager.handleCompletedBatch. An
// answer for a batch that had already failed still moves what the client believes is acknowledged.
func (c *Client) complete(p *Partition, b *Batch, a api.ResponsePart, how why.Why, e *Effects) {
	if c.idempotent() {
		c.acked(p, b, a.BaseOffset)
		p.Tracked = removeID(p.Tracked, b.ID)
	}
	if b.Final != Pending {
		e.note(Note{Kind: NoteLate, TP: a.TP, Batch: b.ID, A: a.BaseOffset, Why: why.LateAnswer})
		return
	}
	b.Final = Succeeded
	e.note(Note{Kind: NoteCompleted, TP: a.TP, Batch: b.ID, A: a.BaseOffset, B: int64(b.BaseSeq),
		C: int64(b.Count()), Why: how, Code: a.Code, CreatedAt: b.CreatedAt})
	for i, s := range b.Records {
		if s.refused {
			continue
		}
		o := Outcome{Send: s.Send, Batch: b.ID, TP: a.TP, Offset: api.NoOffset, Why: how}
		if a.BaseOffset != api.NoOffset {
			o.Offset = a.BaseOffset + int64(i)
		}
		e.Outcomes = append(e.Outcomes, o)
	}
}

// failAnswered is Sender.failBatch after an answer, with TransactionManager.handleFailedBatch.
func (c *Client) failAnswered(p *Partition, b *Batch, code errcode.Code, d Decision, e *Effects) {
	if d.Fatal && !c.transactional() {
		c.Fatal = code
	}
	c.txnBatchFailed(code, e)
	c.failBatch(p, b, code, d.Why, e)
	if c.Fatal != errcode.None {
		return
	}
	if d.Forget {
		e.note(Note{Kind: NoteRewritten, TP: p.TP, Batch: b.ID, B: int64(b.BaseSeq),
			C: int64(b.ProducerID.Epoch), Why: why.ForgetSequences})
		p.ProducerID, p.NextSeq, p.LastAckedSeq = none(), 0, api.NoSequence
	}
	if d.Bump != why.None {
		c.wantBump(p.TP, b, d.Bump, e)
	}
	if d.Close {
		c.closeSequences(p, b, e)
	}
}

// failBatch ends a batch with an error to every record's caller.
func (c *Client) failBatch(p *Partition, b *Batch, code errcode.Code, reason why.Why, e *Effects) {
	b.Final = Failed
	p.Tracked = removeID(p.Tracked, b.ID)
	e.note(Note{Kind: NoteFailed, TP: p.TP, Batch: b.ID, A: int64(b.BaseSeq), B: int64(b.Attempts),
		C: int64(b.Count()), Why: reason, Code: code})
	for _, s := range b.Records {
		if !s.refused {
			e.fail(Outcome{Send: s.Send, Batch: b.ID, TP: p.TP, Code: code, Why: reason})
		}
	}
}

// failEverything is RecordAccumulator.abortBatches.
func (c *Client) failEverything(code errcode.Code, e *Effects) {
	for i := range c.Partitions {
		p := &c.Partitions[i]
		p.Deque, p.Net = nil, nil
	}
	for i := range c.Batches {
		if b := &c.Batches[i]; b.Final == Pending {
			c.failBatch(c.partition(b.TP), b, code, c.reasonOfError(why.FailDefinite), e)
		}
	}
	for i := len(c.Batches) - 1; i >= 0; i-- {
		c.reap(c.Batches[i].ID)
	}
}
