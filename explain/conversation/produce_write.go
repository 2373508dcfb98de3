package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// linkWrites ties a leader's verdicts to their requests, which may have waited at the broker.
func (r *reader) linkWrites(turns []*Turn) {
	for _, t := range turns {
		if request := r.arrived[t.Event.Msg]; request != nil {
			t.follow(r.eviction(t, request))
			t.follow(request)
			if request.Wire.Request.Kind == api.Produce {
				r.linkWrite(t, request)
			}
		}
	}
}

// afterWrite are the reasons for which a leader refuses a batch that it has written.
var afterWrite = []why.Why{why.ReplicasTooSlow, why.HeldByMinISR, why.TooFewAfterAppend,
	why.LeaderMoved}

func (r *reader) linkWrite(t, request *Turn) {
	if t.Name == Refuse {
		t.Records = r.carried(t.Partition(), request.Wire)
	} else {
		if request.Partition() == t.Partition() {
			request.Records = t.Records
		}
		if b := r.batches.find(batchIn(request, t.Partition())); b != nil {
			b.write = t
		}
	}
	t.Case, t.Test = r.caseOfWrite(t, request)
	switch {
	case t.Case == Deposed, t.Case == Overtakes:
		t.role = mishap
	case t.Name == Append && request.Name == ProduceAgain:
		t.call(AppendAgain)
		t.follow(r.forgetting(t, request))
	}
}

// batchIn is the batch that a Produce request carries for a partition.
func batchIn(request *Turn, tp api.TP) batchID {
	return batchID{client: request.From, batch: int64(partOf(request.Wire.Request, tp).Batch)}
}

// caseOfWrite says what sets a leader's verdict on a batch apart, and notes the numbers for that.
// If nothing does, the turn keeps what the core has reported.
func (r *reader) caseOfWrite(t, request *Turn) (Case, decision.Test) {
	isUnnumbered := t.Event.Why == why.NoProducer
	switch {
	case t.Name == Refuse && slices.Contains(afterWrite, t.Event.Why):
		return Written, t.Test
	case t.Name != Append:
	case t.isOfDeposedLeader():
		return Deposed, untested
	case request.Name == ProduceAgain:
	case t.Records.any(func(sent Record) bool { return r.dated[sent.ID] }):
		age := t.At.MS() - t.Records.Named[0].Timestamp
		t.note(timestampAge, max(age, -age))
		if age >= api.Minute.MS() {
			return Backdated, untested
		} else if -age >= api.Minute.MS() {
			return Postdated, untested
		}
	case request.Case == Compressed, request.Case == ByMaker:
		return request.Case, untested
	case isUnnumbered &&
		r.batches.hasUnwrittenBefore(batchIn(request, t.Partition()), t.Partition()):
		return Overtakes, t.Test
	case isUnnumbered && (request.Case == Serial || request.Case == Pipelined):
		if previous := r.previousWrite(t); previous != nil {
			t.note(writeGap, api.Span(t.At-previous.At).MS())
			return request.Case, t.Test
		}
	}
	return t.Case, t.Test
}

// isOfDeposedLeader reports whether the controller has given a turn's partition another leader.
func (t *Turn) isOfDeposedLeader() bool {
	p := t.World.Of(t.From).Partition(t.Event.Topic, t.Event.Part)
	return p != nil && p.Leader != t.From
}

// forgetting is the turn in which a leader has expired the state of a retry's producer, and so
// forgotten the first write of the batch. It is nil if there is none.
func (r *reader) forgetting(again, request *Turn) *Turn {
	sent := partOf(request.Wire.Request, again.Partition())
	return latest(r.turns, func(t *Turn) bool {
		forgetsSender := t.Name == ProducerExpired &&
			eventview.ProducerExpired(&t.Event).ProducerID == sent.Data.ProducerID
		return forgetsSender && t.sharesLog(again) && t.At.MS() >= sent.Data.MaxTimestamp
	})
}

// previousWrite is that of the same producer within briefWait, or nil.
func (r *reader) previousWrite(t *Turn) *Turn {
	for i := len(r.turns) - 1; i >= 0 && r.turns[i].At.Add(briefWait) > t.At; i-- {
		if o := r.turns[i]; o.Event.Kind == event.Appended && o.Event.Peer == t.Event.Peer {
			return o
		}
	}
	return nil
}

// eviction is the write that has pushed a rejected retry out of the leader's memory, or nil.
func (r *reader) eviction(refusal, request *Turn) *Turn {
	if refusal.Event.Why != why.SequenceBehind {
		return nil
	}
	sent := partOf(request.Wire.Request, refusal.Partition())
	return latest(r.turns, func(t *Turn) bool {
		return t.Case == decision.Evicts && t.Number(producerID) == sent.Data.ProducerID &&
			t.Partition() == refusal.Partition() && t.Number(evictedSequence) == refusal.Test.Value
	})
}
