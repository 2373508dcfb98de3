package conversation

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
)

// batch is what a producer has done with a batch so far.
type batch struct {
	records []Record
	retry   event.Event // the latest
}

type batchID struct {
	client api.NodeID
	batch  int64
}

// route is a producer's way to a partition, whose end changes with the leader.
type route struct {
	client api.NodeID
	api.TP
}

// produce sets Event.A to the batch's sequence, and B to its size.
func (r *reader) produce(t *Turn, decisions []Turn) {
	q, tp := t.Wire.Request, t.partition()
	sent := q.Parts[slices.IndexFunc(q.Parts, func(p api.RequestPart) bool { return p.TP == tp })]
	t.Event.A, t.Event.B = int64(sent.Data.BaseSequence), int64(sent.Data.Size())
	t.Records = appendRecords(nil, sent.Data, 0, math.MaxInt64)
	for i := range t.Records {
		t.Records[i].Offset = -1
	}
	if t.Wire.Answer {
		r.produceResponse(t)
		return
	}
	id := batchID{t.From, int64(sent.Batch)}
	retry := r.batches[id].retry
	// After a change of leader, a retry is routine.
	risky := retry.Kind != event.None && retry.Code != errcode.NotLeaderOrFollower
	if retry.Kind != event.None {
		if t.call("produce-again"); !risky {
			t.rank = detail
		}
	} else {
		if sent.Data.HasProducerID() {
			t.call("produce-numbered")
		}
		if t.Case = r.caseOfAttempt(t, sent.Data); t.Case == "compressed" {
			r.explainCompression(t, sent.Data)
		}
		r.foldSend(t)
	}
	for i := range decisions {
		switch d := &decisions[i]; {
		case d.partition() != tp:
		case d.Event.Kind == event.Refused:
			if d.Records = t.Records; d.Event.Why == why.SequenceBehind {
				r.recallEviction(d, sent.Data)
			}
		case d.Event.Kind == event.Appended:
			if t.Records = d.Records; risky {
				d.call("append-again")
			} else if d.Name == "append" {
				r.explainAppend(d, t, sent.Data)
			}
		}
	}
	r.batches[id] = batch{records: t.Records, retry: retry}
}

func (r *reader) produceResponse(t *Turn) {
	if t.call("ok"); t.Wire.Request.Acks == 1 {
		t.call("ok-leader")
	} else if leader := replicaOf(r.kept, t.From, t.partition()); leader != nil &&
		len(leader.ISR) == 1 && len(leader.Books) > 0 {
		t.call("ok-alone")
	}
	if i, seen := r.requests[t.Wire.Request]; seen && i+1 < len(r.turns) {
		if t.To.IsMaker() || r.turns[i].Case == "compressed" {
			t.rule = rule{}
		}
		switch verdict := r.turns[i+1].Name; {
		case t.Wire.Lost != why.None && r.turns[len(r.turns)-1].Name == "lost" &&
			r.turns[len(r.turns)-1].To == t.To: // the first of several losses tells their story
		case t.Wire.Lost != why.None && r.turns[i].Name != "produce-again":
			r.turns[i].rule = rule{essential, always | whole}
		case verdict == "duplicate":
			t.call("ok-duplicate")
		case verdict == "append-again":
			t.call("ok-again")
		}
	}
	for _, p := range t.Wire.Response.Parts {
		if p.TP != t.partition() {
			continue
		}
		if t.Event.Code = p.Code; p.Code == errcode.None {
			t.Event.From, t.Event.To = p.BaseOffset, p.BaseOffset
			t.light(RecordAt, t.From, p.BaseOffset)
			for i := range t.Records {
				t.Records[i].Offset = p.BaseOffset + int64(i)
			}
		}
	}
}

// caseOfAttempt says what sets a batch's first attempt apart, if anything does.
func (r *reader) caseOfAttempt(t *Turn, batch record.Batch) string {
	var inFlight int64
	for _, m := range r.kept.Messages() {
		if m.Request.Kind == api.Produce && (m.From == t.From || m.To == t.From) {
			inFlight++
		}
	}
	t.note("flying", inFlight)
	t.note("count", int64(batch.Count))
	for _, p := range t.Wire.Request.Parts {
		if p.TP != t.partition() {
			t.Others = appendRecords(t.Others, p.Data, 0, math.MaxInt64)
		}
	}
	way := route{client: t.From, TP: t.partition()}
	previous, sender := r.leaders[way], r.kept.Producer(r.kept.Name(t.From))
	switch r.leaders[way] = t.To; {
	case t.From.IsMaker():
		return "maker"
	case previous != 0 && previous != t.To && previous.Cluster() == t.To.Cluster():
		return "new-leader"
	case len(t.Others) > 0:
		return "several"
	case batch.Codec() != record.None:
		return "compressed"
	case inFlight > 1:
		return "pipelined"
	case sender != nil && sender.Client.Config.MaxInFlight == 1:
		return "serial"
	}
	return ""
}

// foldSend folds the application's call whose record leaves at once, since the request says it all.
func (r *reader) foldSend(request *Turn) {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(api.Second) > request.Wire.Sent; i-- {
		if t := &r.turns[i]; t.Name == "command-routine" && t.From == request.From &&
			t.Event.Group == "send" && len(request.Records) > 0 && (request.Case == "compressed" ||
			t.After.Producer(t.After.Name(t.From)).Pending() <= int64(len(request.Records))) {
			t.rule = rule{}
		}
	}
}

// explainCompression tells how a compressed batch was closed, and what it has saved.
func (r *reader) explainCompression(request *Turn, batch record.Batch) {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(api.Second) > request.Wire.Sent; i-- {
		if t := &r.turns[i]; t.Name == "p-full" && t.From == request.From {
			t.rank, t.traits = supporting, once
		}
	}
	if records, err := batch.Records(); err == nil { // a damaged batch has nothing to compare
		var plain int
		for i := range records {
			plain += len(records[i].Key) + len(records[i].Value)
		}
		request.note("plain", int64(plain))
		request.note("each", int64(batch.Size()/max(len(records), 1)))
	}
}

// explainAppend says what sets the write of a first attempt apart, if anything does.
func (r *reader) explainAppend(write, request *Turn, batch record.Batch) {
	switch {
	case request.Case == "compressed" || request.Case == "maker":
		write.Case = request.Case
		write.traits &^= perOffset
	case !batch.HasProducerID() && r.awaitsRetry(request):
		write.Case, write.rank = "overtakes", essential
	case batch.BaseSequence == 0:
		write.note("pid", batch.ProducerID)
		write.Name = "append-first"
	}
}

// awaitsRetry reports whether the producer's previous batch was rejected, and is still pending.
func (r *reader) awaitsRetry(request *Turn) bool {
	for i := range slices.Backward(r.turns) {
		t := &r.turns[i]
		if t.partition() == request.partition() &&
			(t.Event.Node == request.From || t.Event.Peer == request.From) {
			return t.Name == "refuse" && t.Event.Code == errcode.NotEnoughReplicas
		}
	}
	return false
}

// isPutAhead reports whether a batch goes back into its queue before an older one that has failed
// with it.
func isPutAhead(retry *event.Event, events []event.Event) bool {
	older := events[:slices.Index(events, *retry)]
	return retry.A == 0 && slices.ContainsFunc(older, func(e event.Event) bool {
		return e.Kind == retry.Kind && e.Node == retry.Node && e.Topic == retry.Topic &&
			e.Part == retry.Part && e.From < retry.From
	})
}
