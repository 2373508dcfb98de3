package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/world"
)

// batch holds the turns so far of a producer's batch that has no OK yet.
type batch struct {
	id batchID
	// request is the latest attempt that has arrived or been lost. The others may be nil.
	request, retry, renumbering, write *Turn
}

type batchID struct {
	client api.NodeID
	batch  int64
}

// batchOf is the batch that a producer's event is about.
func batchOf(e *event.Event) batchID {
	return batchID{client: e.Node, batch: eventview.ClientBatch(e).ID}
}

// unanswered are the batches that have no result yet. Each is listed once.
type unanswered []*batch

func (list unanswered) find(id batchID) *batch {
	if i := slices.IndexFunc(list, func(b *batch) bool { return b.id == id }); i >= 0 {
		return list[i]
	}
	return nil
}

func (list *unanswered) add(b *batch) {
	list.remove(b.id)
	*list = append(*list, b)
}

func (list *unanswered) remove(id batchID) {
	*list = slices.DeleteFunc(*list, func(b *batch) bool { return b.id == id })
}

// hasUnwrittenBefore reports whether a producer's earlier batch has yet to reach the same log.
func (list unanswered) hasUnwrittenBefore(id batchID, tp api.TP) bool {
	return slices.ContainsFunc(list, func(b *batch) bool {
		isEarlier := b.id.client == id.client && b.id.batch < id.batch
		return isEarlier && b.write == nil && b.request.Partition() == tp
	})
}

// held are the records of a batch that its producer has in some world.
func (r *reader) held(w *world.World, id batchID) (s Records) {
	p := w.Producer(w.Name(id.client))
	if p == nil || p.Client.Batch(api.BatchID(id.batch)) == nil {
		return s
	}
	r.Walker.Unsent(w, p.ID, p.Client.Batch(api.BatchID(id.batch)), r.collect(&s))
	return s
}

// noteAttempt ties a producer's decision to its batch.
func (r *reader) noteAttempt(t *Turn) {
	id := batchOf(&t.Event)
	b := r.batches.find(id)
	if t.Name == Timeout {
		return
	} else if b != nil {
		t.Records = b.request.Records
	} else {
		b, t.Records = (&batch{id: id, request: t}), r.held(r.kept, id)
		if t.Name == Retry {
			r.batches.add(b)
		}
	}
	switch t.Name {
	case Retry:
		b.retry = t
	case Renumber:
		b.renumbering = t
	case Fail:
		r.batches.remove(id)
	}
}

// displacesOlderBatch reports whether a retry takes the head of its queue from an older batch that
// has failed with it.
func displacesOlderBatch(retry *event.Event, earlier []event.Event) bool {
	isOlder := func(e event.Event) bool {
		inSameQueue := e.Node == retry.Node && e.Topic == retry.Topic && e.Part == retry.Part
		return e.Kind == retry.Kind && inSameQueue && batchOf(&e).batch < batchOf(retry).batch
	}
	return eventview.ClientRetry(retry).PlaceInQueue == 0 && slices.ContainsFunc(earlier, isOlder)
}
