package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/errcode"
	"highwater/core/why"
)

func (r *reader) produceResponse(t *Turn, left *flight) {
	id := batchID{t.To, int64(partOf(t.Wire.Request, t.Partition()).Batch)}
	b, request := r.batches.find(id), r.requests[t.Wire.Request]
	t.Records = r.carried(t.Partition(), t.Wire)
	t.call(OK)
	if t.Wire.Request.Acks == 1 {
		t.call(OKLeader)
	} else if d := left.verdict(t, decision.Replicated, decision.OnlyReplica); d != nil {
		t.Case = d.Verdict
	} else if left.verdict(t, decision.AloneInISR) != nil {
		t.call(OKAlone)
		t.Event.Why = why.LastInSync
	}
	if verdict := latest(left.turns, func(d *Turn) bool {
		// With acks=all the high watermark sends the OK. Otherwise the verdict on the request does.
		releasesOK := d.Name == Watermark && t.Name == OK
		judgesRequest := request != nil && d.Event.Msg == request.Wire.ID
		return d.Partition() == t.Partition() && (releasesOK || judgesRequest)
	}); verdict != nil {
		t.follow(verdict)
	}
	parts := t.Wire.Response.Parts
	p := parts[slices.IndexFunc(parts,
		func(p api.ResponsePart) bool { return p.TP == t.Partition() })]
	t.Event.Code = p.Code
	if p.Code != errcode.None {
		return
	}
	t.Event.From, t.Event.To = p.BaseOffset, p.BaseOffset+max(t.Records.Count-1, 0)
	t.light(RecordAt, t.From, p.BaseOffset)
	if b != nil && b.write != nil && b.write.Event.From == p.BaseOffset {
		t.Records = b.write.Records
		t.follow(b.write)
		if b.write.Name == Duplicate {
			t.call(OKDuplicate)
		} else if b.write.Name == AppendAgain && t.Name == OK {
			t.call(OKAgain)
		}
	}
	// An OK for a request from before the conversation matters only to the story of its record.
	isLeftOver := request == nil && t.Wire.Lost == why.None && r.Record == nil
	if t.To.IsMaker() || isLeftOver {
		t.role = housekeeping
	}
	for i := 0; t.Wire.Lost == why.None && i < len(t.Wire.Request.Parts); i++ {
		if i < len(parts) && parts[i].Code == errcode.None {
			r.batches.remove(batchID{t.To, int64(t.Wire.Request.Parts[i].Batch)})
		}
	}
}
