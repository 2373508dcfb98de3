package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/text/sorting"
)

// These functions report a leader's decisions to an observer, and do nothing without one.

func latestEvent(e *effect.Effects) event.Event { return e.Events[len(e.Events)-1] }

// uncommitted describes the records above a leader's high watermark.
func (b *Broker) uncommitted(r *Replica, reason why.Why) event.Event {
	x := about(event.None, b.ID, r)
	x.From, x.To, x.Why = r.Log.HW, r.Log.EndOffset-1, reason
	return x
}

func (b *Broker) testISR(r *Replica, rule decision.Rule) decision.Test {
	return decision.Test{Rule: rule, Value: int64(len(r.ISR)), Limit: int64(b.minISR(r))}
}

// testEnds has the log ends of the ISR, and of the slowest follower even if it is only joining.
func (b *Broker) testEnds(r *Replica, lowest int64, slowest *Book) decision.Test {
	t := decision.Test{Rule: decision.HighWatermark, Value: lowest,
		Set: []decision.Member{{Node: int32(b.ID), Value: r.Log.EndOffset}}}
	for i := range r.Books {
		if f := &r.Books[i]; f == slowest || slices.Contains(r.ISR, f.ID) {
			t.Set = append(t.Set, decision.Member{Node: int32(f.ID), Value: f.LEO})
		}
	}
	sorting.Stable(t.Set, func(x, y decision.Member) int { return int(x.Node - y.Node) })
	return t
}

func (b *Broker) reportWatermark(r *Replica, lowest int64, slowest *Book, e *effect.Effects) {
	if e.Decisions != nil {
		e.Decisions.Add(decision.Report{Event: latestEvent(e),
			Test: b.testEnds(r, lowest, slowest)})
		b.reportWait(r, slowest, e)
	}
}

func (b *Broker) reportWait(r *Replica, slowest *Book, e *effect.Effects) {
	if e.Decisions == nil || slowest == nil || r.Log.HW == r.Log.EndOffset {
		return
	}
	d := decision.Report{Event: b.uncommitted(r, why.ReplicasTooSlow),
		Verdict: decision.WaitsForFollower, Test: b.testEnds(r, slowest.LEO, slowest)}
	d.Event.Peer = slowest.ID
	if slowest.LEO < 0 {
		d.Verdict, d.Test = decision.WaitsForFetch, decision.Test{}
	} else if !slices.Contains(r.ISR, slowest.ID) {
		d.Verdict = decision.WaitsForJoining
	}
	e.Decisions.Add(d)
}

func (b *Broker) reportHeld(r *Replica, e *effect.Effects) {
	if e.Decisions != nil && r.Log.HW < r.Log.EndOffset {
		e.Decisions.Add(decision.Report{Event: b.uncommitted(r, why.HeldByMinISR),
			Verdict: decision.WaitsForMinISR, Test: b.testISR(r, decision.MinISR)})
	}
}

func (b *Broker) reportProposal(r *Replica, f *Book, v decision.Verdict, t decision.Test,
	e *effect.Effects) {
	if e.Decisions == nil {
		return
	}
	x := about(event.None, b.ID, r)
	x.Peer, x.From, x.To = f.ID, f.LEO, f.LEO
	if v == decision.ProposesRemoval {
		x.Why = why.FollowerLags
	}
	e.Decisions.Add(decision.Report{Event: x, Verdict: v, Test: t})
}

// reportOK says on how many copies the OK of a request with acks=all rests.
func (b *Broker) reportOK(request *DelayedProduce, n *Need, e *effect.Effects) {
	if e.Decisions == nil || request.Msg == 0 {
		return
	}
	r := b.Replica(n.TP.Topic, n.TP.Partition)
	d := decision.Report{Event: about(event.None, b.ID, r), Verdict: decision.Replicated}
	d.Event.Msg = request.Msg
	if len(r.Books) == 0 {
		d.Verdict = decision.OnlyReplica
	} else if !slices.ContainsFunc(r.Books, func(f Book) bool { return f.LEO >= n.Offset }) {
		d.Verdict = decision.AloneInISR
	}
	e.Decisions.Add(d)
}

// rememberedSequences are those with which a producer's last batches begin, oldest first.
func rememberedSequences(r *Replica, id int64, e *effect.Effects) (set []decision.Member) {
	if e.Decisions == nil {
		return nil
	}
	known, _ := r.Log.Producers.Producer(id)
	for _, batch := range known.Cached() {
		set = append(set, decision.Member{Value: int64(batch.FirstSequence())})
	}
	return set
}

// reportAppend has the checks that a batch has passed. known are the sequences before it.
func (b *Broker) reportAppend(r *Replica, q *api.Request, res *log.AppendResult,
	known []decision.Member, e *effect.Effects) {
	if e.Decisions == nil || q.Kind != api.Produce {
		return
	}
	d := decision.Report{Event: latestEvent(e),
		Numbers: []decision.Number{{Name: "pid", Value: res.Producer}}}
	switch {
	case res.Duplicate:
		d.Test = decision.Test{Rule: decision.Duplicate, Value: res.Got, Set: known}
	case res.Why == why.SequenceNext:
		d.Test = decision.Test{Rule: decision.SequenceNext, Value: res.Got, Limit: res.Want}
		if now := rememberedSequences(r, res.Producer, e); len(known) > 0 && now[0] != known[0] {
			d.Verdict = decision.Evicts
			d.Numbers = append(d.Numbers, decision.Number{Name: "evicted", Value: known[0].Value})
		}
	}
	e.Decisions.Add(d)
	if !res.Duplicate && q.Acks == -1 && len(r.ISR) <= len(r.Books) && b.minISR(r) > 1 {
		e.Decisions.Add(decision.Report{Event: d.Event, Verdict: decision.Shrunk,
			Test: b.testISR(r, decision.EnoughISR)})
	}
}

// reportBump says why a mirror asks for a higher leader epoch.
func (b *Broker) reportBump(r *Replica, e *effect.Effects) {
	if e.Decisions == nil {
		return
	}
	d := decision.Report{Event: about(event.None, b.ID, r), Verdict: decision.Stopping}
	if p := r.Mirror; p.State != mirror.Stopping {
		if p.Epoch < 0 || !mirror.Near(p.Epoch, p.Own) { // a fetched batch has been near instead
			return
		}
		d.Verdict = decision.EpochNear
		d.Test = decision.Test{Rule: decision.EpochLead, Value: int64(p.Own),
			Added: int64(p.Epoch), Limit: mirror.Nearest}
	}
	e.Decisions.Add(d)
}

// reportAttempts says whether a mirror that has failed will try again.
func (b *Broker) reportAttempts(state *mirror.Entry, e *effect.Effects) {
	if e.Decisions == nil || state.State != mirror.Failed || state.Attempt <= 0 ||
		state.Attempt == mirror.Final {
		return
	}
	d := decision.Report{Event: latestEvent(e), Test: decision.Test{Rule: decision.AttemptsLeft,
		Value: int64(state.Attempt), Limit: b.Config.Mirror.Attempts}}
	if d.Test.Value >= d.Test.Limit {
		d.Verdict, d.Test.Rule = decision.GivesUp, decision.AttemptsSpent
	}
	e.Decisions.Add(d)
}
