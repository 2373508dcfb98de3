package wire

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// clientName is that of the producer, even before it exists.
func (s *scene) clientName() string { return ScopeOf(s.in).End.Name(s.client) }

// drawProducer draws the producer with its batches, its waits and what has happened to it.
func (d *diagram) drawProducer() {
	name, p := d.clientName(), cluster.Producer(d.world(d.client), d.client)
	producer := actor.Producer(d.in, d.world(d.client), name)
	h := clientHeading(&producer)
	h.lines = []nodeview.Text{remark(d.Kit, d.T.Mute, d.in.Say("requests.producer"))}
	if p != nil {
		h.Say, h.Tip = d.in.Say("net.client", "name", name, "id", d.identity(p)),
			d.in.Say("net.client-tip")
		if state := d.producerState(p); state != "" {
			// A low lane has room for one line, and the state says more than the role.
			h.lines = slices.Insert(h.lines, 0, remark(d.Kit, d.T.Mute, state))
			producer.Say += " (" + state + ")"
		}
	}
	d.taken = append(d.taken, d.sender.outcome)
	producer.Draw(d.Kit, d.sender.whole, draw.Box{}, func(k ui.Kit) {
		d.drawHeading(k, h, d.sender.whole, d.sender.name)
		d.drawColumns()
		if p != nil && !d.sender.limit.Empty() {
			d.drawInFlight(p)
		}
		if d.drawOutcome(k, []string{name}, d.sender.outcome, d.sender.tags.Join(d.sender.cells)) {
			d.missing.senderOutcome = true
		}
	})
}

func (d *diagram) producerState(p *world.Producer) string {
	switch c := &p.Client; {
	case c.Closed:
		return d.in.Say(node.Stopped.Key())
	case d.hides("next-sequence") && c.ProducerID.Valid() && c.ProducerID.Epoch > 0:
		return d.in.Say("requests.epoch", "n", int(c.ProducerID.Epoch)) // its numbers begin again
	case d.hides("next-sequence"):
		return ""
	case !c.Config.EnableIdempotence:
		return d.in.Say("requests.not-idempotent")
	case c.ProducerID.Valid() && !d.tagsProducerID(c.ProducerID.PID):
		return d.in.Say("net.pid", "pid", c.ProducerID.PID)
	}
	return ""
}

// drawColumns draws what the producer holds, in the order in which a description tells it.
func (d *diagram) drawColumns() {
	next := 0
	signsBefore := func(end float32) {
		for ; next < len(d.signs) && d.signs[next].from < end; next++ {
			d.drawSign(next, d.signs[next])
		}
	}
	for _, t := range sorting.Sorted(slices.Values(d.trips), byColumn) {
		signsBefore(t.from)
		if !t.replaced {
			d.drawAttempt(slices.Index(d.trips, t))
		}
	}
	for i := range d.unsent {
		signsBefore(d.unsent[i].from)
		d.drawUnsent(&d.unsent[i])
	}
	signsBefore(d.free)
}

// drawAttempt draws the batch that a request carries, under its sequences.
func (d *diagram) drawAttempt(i int) {
	t := d.trips[i]
	sent, shown, marks := d.progressOf(t).sent, float32(1), logview.Mark(0)
	if t.ByHand || t.Previous >= 0 && !d.byBatch {
		shown = sent
	} else if t.Previous >= 0 {
		sent = 1
	}
	if d.neverWritten(t) {
		marks = logview.Lost
	}
	id := fmt.Sprint("attempt ", t.index)
	b := d.drawBatch(id, &t.batchCells, marks, shown)
	if d.sequenceOf(t) == "" {
		d.inView(b, shown, func() { d.drawMark(d.ordinal(id, t.key), d.tagOver(b)) })
		return
	}
	d.inView(b, sent, func() {
		badge := d.drawMark(d.markOf(id, t), d.tagOver(b))
		beside := badge.Shift(0, badge.H/2)
		isEarlier := t.ProducerID != d.trips[len(d.trips)-1].ProducerID
		if d.changesProducerID(i) && !(d.crowded() && isEarlier) { // the broker's memory has it
			d.tag(beside, d.T.State.Edge, d.in.Say("net.pid", "pid", t.ProducerID))
		} else if t.Previous >= 0 && !d.untimed && d.reached(t.Handled) == 0 &&
			d.history.Requests[t.Previous].FirstSequence == t.FirstSequence {
			d.tag(beside, d.T.State.Edge, d.in.Say("requests.same-number"))
		}
	})
}

// tagOver is the middle of the mark of a batch that the producer holds.
func (d *diagram) tagOver(batch draw.Box) draw.Pt {
	return draw.P(batch.Mid().X, d.sender.tags.Y+logview.MarkerHeight/2)
}

// inSpotlight reports whether a request carries what the stop is about.
func (d *diagram) inSpotlight(t *trip) bool {
	for i := range t.records {
		if c := d.sentCell(&t.batchCells, i); !c.Quiet && !c.Dim {
			return true
		}
	}
	return t.ByHand && !d.exceedsLimit(t)
}

// sequenceOf is the sequences of a request; of one made by hand, as far as the verdict tells them.
func (d *diagram) sequenceOf(t *trip) string {
	switch v := &t.Verdict; {
	case t.FirstSequence >= 0:
		return seqs(int64(t.FirstSequence), int64(t.LastSequence))
	case t.ByHand && !t.writes():
		return d.verdict(v).seq
	case t.ByHand && eventview.Appended(v).BaseSequence >= 0:
		first := eventview.Appended(v).BaseSequence
		return seqs(first, first+v.To-v.From)
	}
	return ""
}

// neverWritten reports whether the producer has given up a batch that no attempt has written.
func (d *diagram) neverWritten(t *trip) bool {
	b := d.in.Overview.Deliveries.Find(t.key)
	step, _ := shownStep(d.in)
	return b != nil && b.Fate == view.FateFailed && b.Ended <= step &&
		!slices.ContainsFunc(d.trips, func(o *trip) bool {
			return o.key == t.key && o.Verdict.Kind == event.Appended
		})
}

// tagsProducerID reports whether the latest request is labelled with a producer ID.
func (d *diagram) tagsProducerID(id int64) bool {
	last := len(d.trips) - 1
	return last >= 0 && d.trips[last].ProducerID == id && d.changesProducerID(last)
}

// changesProducerID reports whether a request is next to one with another producer ID.
func (d *diagram) changesProducerID(i int) bool {
	id := d.trips[i].ProducerID
	return id >= 0 && slices.ContainsFunc(d.trips[max(i-1, 0):min(i+2, len(d.trips))],
		func(t *trip) bool {
			return t.ProducerID >= 0 && t.ProducerID != id
		})
}

// drawBatch draws a batch on the producer's side, and returns its box.
func (d *diagram) drawBatch(id string, b *batchCells, marks logview.Mark, shown float32) draw.Box {
	box, n := d.box(b.column, d.sender.cells), b.cellCount()
	d.inView(box, shown, func() {
		d.batchTarget(b, box)
		if len(b.records) > n {
			d.drawPile(id, box, len(b.records))
			return
		}
		for i := range n {
			c := d.sentCell(b, i)
			c.ID, c.Marks = fmt.Sprint(id, ".", i), marks
			c.Draw(d.Kit, d.cellOf(box, i))
		}
		if n > 1 {
			d.taken = append(d.taken, box.Inset(-3))
			d.At(draw.Links, func() { d.Rect(box.Inset(-2), draw.Edge(d.T.Mute, 1).Round(9)) })
		}
	})
	return box
}

func (d *diagram) batchTarget(b *batchCells, box draw.Box) {
	if len(b.records) == 0 {
		return
	}
	hit := draw.Hit{Box: box, Tip: d.named(&row{seq: -1, recs: b.records})}
	hit.Say = hit.Tip
	life, _ := d.in.Overview.Deliveries.LifeAt(b.key.Client, d.step)
	if life == b.key.Life && b.key.Id > 0 {
		hit.Line = fmt.Sprintf("select %s/B%d", d.in.After.Name(b.key.Client), b.key.Id)
		q := &d.in.Select
		d.chosen(box, q.Kind == view.SelectBatch && q.Node == b.key.Client &&
			api.BatchID(q.ID) == b.key.Id)
	}
	d.Hit(hit)
}

func (d *diagram) drawUnsent(u *unsent) {
	if u.told != nil {
		d.drawTold(u)
		return
	}
	marks, text, ink := logview.Unreadable, "requests.buffered", d.T.Mute
	if u.blocked {
		text = "requests.blocked"
	}
	if u.lost {
		marks, text, ink = logview.Lost, "requests.never-sent", d.T.Gone.Edge
	}
	b := d.box(u.column, d.sender.cells)
	group := draw.Group{ID: fmt.Sprint("unsent ", u.key), Role: draw.RoleMessage,
		Say: d.in.Say(text), Box: b, Names: subject.PartPrefix + "unsent"}
	d.Group(group, func() { d.drawBatch("batch", &u.batchCells, marks, u.shown) })
	d.inView(b, u.shown, func() { d.drawMark(d.ordinal(group.ID, u.key), d.tagOver(b)) })
	if u.shown*d.visible(b) >= 1 && (u.lost || d.in.Phase >= 1) {
		d.tag(b, ink, group.Say)
	}
}
