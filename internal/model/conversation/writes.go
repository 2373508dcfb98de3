package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/world"
)

// explainWrite tells an ordinary write, or its OK, by what the picture is about.
func (f *Focus) explainWrite(t *Turn, earlier []Turn) {
	r := replicaOf(t.After, t.From, t.partition())
	if r == nil {
		return
	}
	if t.Name == "ok" && (f.HidesFollowers || len(r.Books) == 0) {
		t.Case = "plain"
	}
	if t.Name != "append" || t.Test != nil {
		return
	}
	request := t // what the write's happening begins with
	if t.Address.Cut > 1 {
		request = &earlier[len(earlier)+1-t.Address.Cut]
	}
	switch {
	case request.Kind == Action:
	case f.ShowsRequests && t.Case == "":
		t.explainPace(request, earlier)
	case request.Wire == nil || request.Wire.Request.Kind != api.Produce:
	case t.Case == "plain" && !f.HidesFollowers && !r.Log.Config.Compact &&
		request.Wire.Request.Acks < 0 && len(r.ISR) <= len(r.Books):
		least := t.After.Broker(t.From).Image.Partition(r.TP()).MinISR(r.Log.Config)
		if len(r.ISR) >= int(least) { // a lesson may have taken the rule away
			t.Case = "shrunk"
			t.compare("enough-isr", int64(len(r.ISR)), int64(least))
		}
	}
}

// explainPace says how soon a write follows its producer's previous one, and what has decided that.
func (t *Turn) explainPace(request *Turn, earlier []Turn) {
	wasQueued := request.Wire == nil || request.From != t.Event.Peer // at the broker
	for i := len(earlier) - 1; i >= 0 && earlier[i].At.Add(api.Second) > t.At; i-- {
		previous := &earlier[i]
		if previous.Event.Kind != event.Appended || previous.Event.Peer != t.Event.Peer {
			continue
		}
		if request.Case == "serial" {
			t.Case = "serial"
		} else if wasQueued || request.Wire.Sent < previous.At {
			t.Case = "pipelined"
		} else {
			return
		}
		t.traits &^= perOffset
		t.note("gap", api.Span(t.At-previous.At).MS())
		return
	}
}

// recallEviction tells the write that pushed a rejected retry out of the leader's memory.
func (r *reader) recallEviction(refusal *Turn, retried record.Batch) {
	remembers := func(w *world.World) bool {
		leader := replicaOf(w, refusal.From, refusal.partition())
		if leader == nil {
			return false
		}
		known, _ := leader.Log.Producers.Producer(retried.ProducerID)
		for _, b := range known.Cached() {
			if b.FirstSequence() == retried.BaseSequence {
				return true
			}
		}
		return false
	}
	for i := range slices.Backward(r.turns) {
		if t := &r.turns[i]; t.Name == "append" && remembers(t.Before) && !remembers(t.After) {
			t.Case, t.rank = "evicts", essential
			t.note("evicted", int64(retried.BaseSequence))
			return
		}
	}
}

// lingers reports whether a producer holds its batches back for longer than by default.
func lingers(w *world.World, client api.NodeID) bool {
	p := w.Producer(w.Name(client))
	return p != nil && p.Client.Config.LingerMS > producer.DefaultConfig().LingerMS
}
