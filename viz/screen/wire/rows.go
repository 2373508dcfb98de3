package wire

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// What a client holds, as rows: one a batch of its present life, in the order in which it will
// leave. A row says only what its client knows.

// rowState is what the client believes of a batch.
type rowState uint8

const (
	rowQueued  rowState = iota // not sent yet
	rowSent                    // sent, no answer
	rowWaits                   // came back, waits for its next try
	rowDone                    // acknowledged
	rowFailed                  // failed to the application
	rowCrashed                 // the process ended
)

// row is one batch as its client sees it.
type row struct {
	key         view.BatchKey
	state       rowState
	topic, part int32
	seq, last   int32 // sequences, -1 without
	epoch       int16
	recs        []view.SentRecord
	attempts    int32
	failure     string        // what the application got
	turn        why.Why       // the same as a reason
	hold        producer.Hold // what is in its way, if it is the head of the queue
	place       int           // in the queue, from 1; 0 if it is not there
	until       api.Time      // when the client acts again: its patience or its back-off ends
	span        api.Time      // how long it waits in all
	offset      int64         // where the client was told that it is, -1 if nowhere
}

// rowsOf lists the rows of a client in a world, the world after a step.
func (s *scene) rowsOf(w *world.World, step int, client api.NodeID) []row {
	p := cluster.Producer(w, client)
	if p == nil {
		return nil
	}
	life, over := s.in.Overview.Deliveries.LifeAt(client, step)
	var out []row
	for _, id := range s.parts {
		out = append(out, s.partRows(step, p, w, life, over, id)...)
	}
	return out
}

// partRows are the rows of one partition: what is final from the deliveries, the rest from the
// client, by age, but those in the queue in the order of the queue.
func (s *scene) partRows(step int, p *world.Producer, w *world.World, life int32, over bool,
	id partID) []row {
	var out []row
	t := s.in.Overview.Deliveries
	for i := range t.Batches {
		b := &t.Batches[i]
		if b.Client != p.ID || b.Life != life || b.Made > step || b.Topic != id.topic ||
			b.Part != id.part || b.Fate == view.FateSplit && b.Ended <= step {
			continue
		}
		live := p.Client.Batch(b.Id)
		if live == nil && (b.Ended == 0 || b.Ended > step) && !over {
			continue
		}
		r := rowOf(b, step)
		if live != nil {
			r.believe(w, p, live)
		}
		out = append(out, r)
	}
	for i := range p.Client.Batches {
		b := &p.Client.Batches[i]
		k := view.BatchKey{Client: p.ID, Life: life, Id: b.ID}
		if b.TP == (api.TP{Topic: id.topic, Partition: id.part}) && t.Find(k) == nil {
			r := row{key: k, topic: id.topic, part: id.part, seq: -1, last: -1, recs: recordsOf(b)}
			r.believe(w, p, b)
			out = append(out, r)
		}
	}
	return queued(out)
}

// queued puts the rows that wait in the queue into its order, at the places that they have.
func queued(rows []row) []row {
	var slots []int
	var list []row
	for i := range rows {
		if rows[i].place > 0 {
			slots, list = append(slots, i), append(list, rows[i])
		}
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].place < list[j].place })
	for n, i := range slots {
		rows[i] = list[n]
	}
	return rows
}

// rowOf is what is known of a batch after a step, without its client.
func rowOf(b *view.Batch, step int) row {
	r := row{key: b.BatchKey, topic: b.Topic, part: b.Part, seq: -1, last: -1, recs: b.Records,
		offset: -1}
	if b.Seq >= 0 {
		r.seq = int32(b.Seq)
		r.last = record.IncrementSequence(r.seq, int32(len(b.Records))-1)
	}
	for _, t := range b.Turns {
		if t.Step <= step {
			r.turn = t.Why
		}
	}
	if b.Ended == 0 || b.Ended > step {
		return r
	}
	switch b.Fate {
	case view.FateAcked:
		r.state, r.offset = rowDone, b.Offset
	case view.FateFailed:
		r.state, r.failure = rowFailed, b.Error
	case view.FateCrashed:
		r.state = rowCrashed
	}
	return r
}

func recordsOf(b *producer.Batch) []view.SentRecord {
	var out []view.SentRecord
	for i := range b.Records {
		out = append(out, view.SentAs(&b.Records[i].Record))
	}
	return out
}

// believe fills in what the client holds of a batch that is not final, or that is and whose
// request is still out.
func (r *row) believe(w *world.World, p *world.Producer, b *producer.Batch) {
	c := &p.Client
	r.attempts = b.Attempts
	if b.HasSequence() {
		r.seq, r.last, r.epoch = b.BaseSeq, b.LastSeq(), b.ProducerID.Epoch
	} else {
		r.seq, r.last = -1, -1
	}
	if b.Final != producer.Pending {
		return
	}
	q, _ := c.Partition(b.TP)
	if q != nil {
		r.place = slices.Index(q.Deque, b.ID) + 1
	}
	switch {
	case b.Request > 0:
		r.state = rowSent
		r.until, r.span = deadlineOf(c, b.Request)
	case b.InRetry || b.Attempts > 0:
		r.state = rowWaits
		r.span = api.Time(b.BackoffMS) * api.Time(api.Millisecond)
		r.until = b.LastAttemptAt + r.span
	default:
		r.state = rowQueued
	}
	if r.place == 1 {
		r.hold = c.Holds(w.Now, b.TP)
	}
}

// deadlineOf is when the client gives up a request that is out, and how long it waits in all.
func deadlineOf(c *producer.Client, id api.RequestID) (end, span api.Time) {
	for i := range c.Nodes {
		for j := range c.Nodes[i].InFlight {
			if q := &c.Nodes[i].InFlight[j]; q.ID == id {
				span = api.Time(q.TimeoutMS) * api.Time(api.Millisecond)
				return q.SentAt + span, span
			}
		}
	}
	return 0, 0
}
