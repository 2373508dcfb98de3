package conversation

import (
	"cmp"

	"highwater/explain/fate"
	"highwater/sim/world"
)

// follow makes a chosen record the followed one, with its marker and the records that decide its
// fate. It returns nil if there is no choice, or these steps have no such record.
func (ch *chooser) follow(c *Choice) *Record {
	ch.choice, ch.followed = c, nil
	if c == nil {
		return nil
	}
	row := ch.fates.Row(c.ID)
	failure := first(ch.turns,
		func(t *Turn) bool { return called(Fail, CallFails)(t) && t.Records.Count > 0 })
	if asksForFailure := c.ID == (fate.ID{}); asksForFailure && failure != nil {
		row = ch.fates.Row(failure.Records.Named[0].ID)
	}
	if row == nil {
		return nil
	}
	found, inTransaction := &row.Record, &row.Record
	ch.followed = map[fate.ID]bool{found.ID: true}
	for _, id := range c.Related {
		ch.followed[id] = true
		if ch.fates.Row(id) != nil && c.Harm != nil {
			inTransaction = &ch.fates.Row(id).Record
		}
	}
	open := ch.noteOpenTransaction()
	if open != nil && inTransaction.ProducerID < 0 {
		ch.followed[open.ID], inTransaction = true, open
	}
	ch.followMarkers(inTransaction)
	return found
}

// followMarkers follows the marker that ends a record's transaction. It takes the first one in each
// cluster, because a mirror that stops writes a marker of its own.
func (ch *chooser) followMarkers(inTransaction *Record) {
	isEnded := map[int]bool{} // by cluster
	endsTransaction := func(marker Record) bool {
		isOfItsProducer := marker.ProducerID >= 0 && marker.ProducerID == inTransaction.ProducerID
		return isOfItsProducer && marker.Partition == inTransaction.Partition &&
			marker.Offset > inTransaction.Offset
	}
	for _, t := range ch.turns {
		if t.Name == AppendMarker && !isEnded[t.From.Cluster()] && t.Records.any(endsTransaction) {
			ch.followed[t.Records.Named[0].ID], isEnded[t.From.Cluster()] = true, true
		}
	}
}

// noteOpenTransaction gives the write of the followed record the case BehindOpen, if a transaction
// was open in its log then. It returns the first record of that transaction, or nil.
func (ch *chooser) noteOpenTransaction() *Record {
	write := first(ch.turns, func(t *Turn) bool { return t.Name == Append && ch.carries(t) })
	if write == nil || write.Case != "" {
		return nil
	}
	open := replicaOf(write.World, write.From, write.Partition()).Log.Producers.Open()
	if open == nil {
		return nil
	}
	write.retell(BehindOpen, untested)
	write.note(openTxnStart, open.TxnFirstOffset)
	at := open.TxnFirstOffset
	if list := ch.inLog(write.World, write.From, write.Partition(), at, at).Named; len(list) > 0 {
		return &list[0]
	}
	return nil
}

// Waiting is the first record that has failed or is held up: in a stalled producer, above a high
// watermark that stands still, or in a cluster from which nothing copies it. It may be nil.
func (q *Question) Waiting(w *world.World) (c *Choice) {
	o := w.Outcome()
	if o.Failed > 0 {
		return &Choice{}
	}
	take := func(r Record) { c = cmp.Or(c, &Choice{ID: r.ID}) }
	if p := w.Producer(o.Writes.Client); o.Writes.Open && p != nil {
		q.Walker.Pending(w, p.ID, take)
	}
	for cluster := range w.Clusters {
		for _, tp := range o.Unreadable.Partitions {
			if _, r := w.ActiveLeader(cluster, tp); r != nil {
				q.Walker.Log(fate.Place{Cluster: cluster, TP: tp}, r.Log, r.Log.HW, r.Log.HW, take)
			}
		}
	}
	return cmp.Or(c, q.Stranded(w))
}

// Stranded is the first record that nothing brings from its source to its copy, or nil.
func (q *Question) Stranded(w *world.World) (c *Choice) {
	take := func(r Record) { c = cmp.Or(c, &Choice{ID: r.ID}) }
	for _, m := range w.Mirroring() {
		for _, p := range m.Partitions {
			if l, at := w.Uncopied(m.Target, p.Target.TP); p.StrandedInSource > 0 && len(at) > 0 {
				q.Walker.Log(fate.Place(p.Source), l, at[0], at[0], take)
			}
		}
	}
	return c
}

// Forgotten is a key's last value that retention has deleted, or nil.
func (q *Question) Forgotten(w *world.World) *Choice {
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			if list := w.Cleanup(b.ID, r.TP()).Forgotten(); r.Leader == b.ID && len(list) > 0 {
				return &Choice{ID: q.Walker.At(b.ID.Cluster(), r.TP(), list[0].Offset)}
			}
		}
	}
	return nil
}
