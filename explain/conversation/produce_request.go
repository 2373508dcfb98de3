package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/record"
	"highwater/explain/fate"
	"highwater/sim/network"
)

func partOf(q *api.Request, tp api.TP) *api.RequestPart {
	if i := slices.IndexFunc(q.Parts, func(p api.RequestPart) bool { return p.TP == tp }); i >= 0 {
		return &q.Parts[i]
	}
	return nil
}

// carried are the records of one partition in a message's request. They have no offsets yet.
func (r *reader) carried(tp api.TP, m *network.Message) (s Records) {
	w := r.kept
	if request := r.requests[m.Request]; request != nil && request.Prior != nil {
		w, m = request.Prior, request.Wire // its producer may have been restarted since
	}
	if part := partOf(m.Request, tp); part != nil && !fate.IsInternal(w, tp.Topic) {
		r.Walker.Request(w, m, part, r.collect(&s))
	}
	return s
}

func (r *reader) produce(t *Turn, left *flight) {
	sent := partOf(t.Wire.Request, t.Partition())
	t.Records = r.carried(t.Partition(), t.Wire)
	t.note(baseSequence, int64(sent.Data.BaseSequence))
	t.note(batchSize, int64(sent.Data.Size()))
	id := batchID{client: t.From, batch: int64(sent.Batch)}
	b := r.batches.find(id)
	if b == nil {
		b = &batch{id: id}
	}
	b.request = t
	if t.Wire.Request.Acks != 0 {
		r.batches.add(b)
	}
	if b.retry != nil && b.retry.At <= t.Wire.Sent {
		t.call(ProduceAgain)
		r.leaders[route{node: t.From, TP: t.Partition()}] = t.To
		t.follow(b.retry)
		t.follow(b.renumbering)
		t.Case = caseOfRetry(b, &sent.Data)
		return
	}
	if sent.Data.HasProducerID() {
		t.call(ProduceNumbered)
	}
	t.Case = r.caseOfAttempt(t, &sent.Data, left)
	r.hidePromptCalls(t)
}

// caseOfRetry says which sequence number a batch has when it is sent again, if it has any.
func caseOfRetry(b *batch, sent *record.Batch) Case {
	switch {
	case b.renumbering != nil:
		return Renumbered
	case sent.HasProducerID():
		return Numbered
	}
	return ""
}

// hidePromptCalls makes housekeeping of the calls whose records leave in a request within
// shortPause. The turn of the request already says all that there is to say of them.
func (r *reader) hidePromptCalls(t *Turn) {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(shortPause) > t.Wire.Sent; i-- {
		call := r.turns[i]
		isOwnCall := call.Name == Call && call.From == t.From && call.At <= t.Wire.Sent
		if isOwnCall && call.Records.any(t.Records.has) {
			call.role = housekeeping
		}
	}
}

// caseOfAttempt says what sets a first attempt apart, in the world in which it has left.
func (r *reader) caseOfAttempt(t *Turn, batch *record.Batch, left *flight) Case {
	w := cmp.Or(left.world, r.kept)
	var inFlight, together int64 // up to this one, and with those that leave at the same instant
	for _, m := range w.Messages() {
		if awaitsOK(m.Request) && m.Conn == t.Wire.Conn && m.Sent <= t.Wire.Sent {
			together++
			if m.ID <= t.Wire.ID {
				inFlight++
			}
		}
	}
	t.note(requestsInFlight, together)
	t.note(itemCount, int64(batch.Count))
	for _, p := range t.Wire.Request.Parts {
		if p.TP != t.Partition() {
			t.Others = t.Others.with(r.carried(p.TP, t.Wire))
		}
	}
	way := route{node: t.From, TP: t.Partition()}
	previous, sender := r.leaders[way], w.Producer(w.Name(t.From))
	r.leaders[way] = t.To
	crash := r.crashWithSameRecord(t, left.address)
	switch {
	case t.From.IsMaker():
		return ByMaker
	case crash != nil:
		t.follow(r.latestCommand(t.From, left.address))
		t.follow(crash)
		return Resent
	case t.Wire.Request.Acks == 0:
		return Unacknowledged
	case previous != 0 && previous != t.To && previous.Cluster() == t.To.Cluster():
		return NewLeader
	case t.Others.Count > 0:
		return Several
	case batch.Codec() != record.None && t.notePlainSize(batch):
		return Compressed
	case inFlight > 1:
		return Pipelined
	case sender != nil && sender.Client.Config.MaxInFlight == 1 && r.Record == nil:
		return Serial
	case w.Of(t.To).Partition(t.Event.Topic, 1) != nil:
		return Partitioned
	}
	return ""
}

// awaitsOK reports whether a request is a write that gets a response.
func awaitsOK(q *api.Request) bool { return q.Kind == api.Produce && q.Acks != 0 }

// crashWithSameRecord is the command that has ended an earlier process of a request's producer,
// while that process had one of the request's records without an OK. It is nil if there is none.
func (r *reader) crashWithSameRecord(request *Turn, left Address) *Turn {
	isSentAgain := func(old Record) bool {
		return request.Records.any(func(r Record) bool { return r.Text() == old.Text() })
	}
	return latest(r.commands, func(o *Turn) bool {
		return o.From == request.From && o.Address.Compare(left) < 0 && o.Records.any(isSentAgain)
	})
}

// latestCommand is the last command about a node before an address, or nil.
func (r *reader) latestCommand(node api.NodeID, before Address) *Turn {
	return latest(r.commands,
		func(o *Turn) bool { return o.From == node && o.Address.Compare(before) < 0 })
}

// notePlainSize notes the mean size of a batch's records before and after compression. It returns
// false if the batch is damaged, and so has nothing to compare.
func (t *Turn) notePlainSize(batch *record.Batch) bool {
	records, err := batch.Records()
	var plain int
	for i := range records {
		plain += len(records[i].Key) + len(records[i].Value)
	}
	t.note(plainSize, int64(plain/max(len(records), 1)))
	t.note(compressedSize, int64(batch.Size()/max(len(records), 1)))
	return err == nil
}
