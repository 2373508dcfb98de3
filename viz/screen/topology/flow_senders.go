package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/connection"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// senderOf returns the card of a producer, or nil if it is not on stage.
func (f *flow) senderOf(id api.NodeID) *planner.Card {
	for i := range f.Producers {
		if p := f.in.After.Producer(f.Producers[i].Client.Name); p != nil && p.ID == id.Process() {
			return &f.Producers[i]
		}
	}
	return nil
}

func (f *flow) drawSenders() {
	for i := range f.Producers {
		if card := &f.Producers[i]; card.Client.Shape != nodeview.Server {
			f.drawProducer(card)
		} else if !slices.Contains(f.in.Cue.Parts.Hidden, partController) {
			f.drawController(card)
		}
	}
}

// drawController draws the controller, with the leader that it has chosen for the only partition.
func (f *flow) drawController(card *planner.Card) {
	controller, status, ink := actor.Controller(f.in, f.World), "", f.T.State.Edge
	if controller.Down() {
		status, ink = f.in.Say("cluster.no-quorum-short"), f.T.Off().Edge
	} else if len(f.partitions) == 1 {
		status = f.in.Say("cluster.no-leader")
		tp := f.partitions[0]
		if p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition); p != nil && p.Leader != 0 {
			status = f.in.Say("cluster.leader-is", "n", cluster.Number(p.Leader))
		}
		if leader := f.elected(); leader != 0 {
			status = f.in.Say("flow.elected", "n", cluster.Number(leader))
		}
	}
	line := nodeview.Text{Forms: []string{status}, Words: f.T.Words(theme.Body).Bold().In(ink)}
	controller.Telling(status).DrawCard(f.Kit, card, []nodeview.Text{line}, func(ui.Kit) {})
}

// elected is the leader of a scene's only partition, if another broker led it as the scene began.
func (f *flow) elected() api.NodeID {
	if f.live != nil || len(f.partitions) != 1 {
		return 0
	}
	tp := f.partitions[0]
	now := f.World.Clusters[0].Partition(tp.Topic, tp.Partition)
	first := f.in.Stops()[0].After.Clusters[0].Partition(tp.Topic, tp.Partition)
	if now == nil || first == nil || now.Leader == first.Leader {
		return 0
	}
	return now.Leader
}

// drawProducer draws a producer with the oldest record that it has yet to get into a log.
func (f *flow) drawProducer(card *planner.Card) {
	name := card.Client.Name
	status := f.producerStatus(name)
	if f.requester() != nil {
		card = withBatchesRow(*card)
	}
	producer := f.focusing(actor.Producer(f.in, f.World, name)).Awaited()
	producer.Telling(cmp.Or(status.Forms...)).DrawCard(f.Kit, card, []nodeview.Text{status},
		func(ui.Kit) {
			f.drawRemark(card)
			f.drawHash(card)
			if f.live != nil {
				f.drawWaiting(f.withButtons(name, card.Records), name)
			} else if producer.Exists() && !card.Records.Empty() {
				f.drawOutbox(f.outbox(card), f.World.Producer(name).ID)
			}
		})
}

// drawRemark writes a producer's remark, and takes it from the notes over the screen.
func (f *flow) drawRemark(card *planner.Card) {
	remark, b := card.Client.Lines[1], card.Lines[1]
	rows, boxes := stage.WrapIn(remark.Texts[0], remark.Words, b)
	if rows == nil {
		return
	}
	f.in.Callouts = slices.DeleteFunc(slices.Clone(f.in.Callouts), isNoteOn(card.Client.Name))
	logview.Note(f.Kit, "remark", b, func() {
		for i, row := range rows {
			f.label(boxes[i], remark.Words, row)
		}
	})
}

// outbox is the place from which a producer's records leave.
func (f *flow) outbox(card *planner.Card) draw.Box {
	if card.Records.Empty() {
		return around(card.Box.Mid(), f.cell.X, f.cell.Y)
	}
	return around(card.Records.Mid(), min(f.cell.X, card.Records.W), min(f.cell.Y, card.Records.H))
}

func (f *flow) drawOutbox(b draw.Box, id api.NodeID) {
	w := f.in.After
	write := slices.IndexFunc(f.in.Step.Events,
		func(e event.Event) bool { return e.Kind == event.Appended && e.Peer.Process() == id })
	if write >= 0 && f.progress(write) == 0 {
		w = f.in.Before
	}
	batch := unwritten(w, id)
	if p := cluster.Producer(w, id); batch == nil && f.in.Steps != nil &&
		p != nil && p.Pending() > 0 {
		f.drawWaiting(b, w.Name(id)) // the steps say that it keeps a record until its OK
		return
	}
	if batch == nil {
		f.drawVacancy(b)
		return
	}
	f.in.DrawCell(f.Kit, f.batchCell(batch, 0), b)
}

// batchCell is that of a record in a producer's batch.
func (f *flow) batchCell(batch *producer.Batch, index int) logview.Cell {
	sent := &batch.Records[index].Record
	r := view.Record{Key: string(sent.Key), Value: string(sent.Value), NoKey: sent.Key == nil}
	if sent.Value == nil {
		r.Kind = view.KindTombstone
	}
	return f.in.Cell(batch.TP.Topic, &r)
}

// drawWaiting draws, in a machine, the oldest records for which a producer has no response yet, and
// counts those that have no room.
func (f *flow) drawWaiting(room draw.Box, name string) {
	p := f.World.Producer(name)
	if p == nil || p.Client.Closed || p == f.requester() {
		return
	}
	left, words := p.Pending(), f.T.Words(theme.Body).Bold()
	withCount := f.cell.X + cellGap + words.Width("+"+number(left)) + 1
	fits := func() bool { return room.W >= withCount || left == 1 && room.W >= f.cell.X }
	for i := range p.Client.Batches {
		batch := &p.Client.Batches[i]
		for j := 0; batch.Final == producer.Pending && j < len(batch.Records) && fits(); j++ {
			var place draw.Box
			place, room = room.CutLeft(f.cell.X, cellGap)
			cell := f.batchCell(batch, j)
			cell.ID, cell.Dim = "batch-"+number(int64(batch.ID))+"-"+number(j), true
			f.in.DrawCell(f.Kit, cell, place.Pad(0, max(place.H-f.cell.Y, 0)/2))
			left--
		}
	}
	if left > 0 {
		f.label(room, words, "+"+number(left))
	}
}

// transactionTexts end the keys that tell a producer's transaction by the coordinator's state.
var transactionTexts = map[string]string{
	"Ongoing":        "open",
	"PrepareCommit":  "commit",
	"CompleteCommit": "commit",
	"PrepareAbort":   "abort",
	"CompleteAbort":  "abort",
}

// transactionState is that of a producer at its coordinator; empty if none knows it.
func transactionState(w *world.World, p *world.Producer) string {
	for b := range w.AllBrokers() {
		if !b.Up || b.Txn == nil {
			continue
		}
		for _, shard := range b.Txn.Shards {
			for _, t := range shard.Txns {
				if t.ID == p.Client.Config.TransactionalID {
					return t.State.String()
				}
			}
		}
	}
	return ""
}

// drawCoordinator says what the coordinator has stored of the first producer with a transaction.
func (f *flow) drawCoordinator(room draw.Box) {
	state := ""
	for i := range f.Producers {
		if p := f.World.Producer(f.Producers[i].Client.Name); p != nil {
			state = cmp.Or(state, transactionTexts[transactionState(f.World, p)])
		}
	}
	logview.Part(f.Kit, partCoordinator, room, func() {
		f.label(room, f.T.Words(theme.Body).Bold().In(f.T.State.Edge).At(draw.Start),
			f.in.Say("flow.coordinator-"+cmp.Or(state, "idle")))
	})
}

func (f *flow) producerStatus(name string) nodeview.Text {
	p, words := f.World.Producer(name), f.T.Words(theme.Body)
	say := func(ink draw.RGBA, forms ...string) nodeview.Text {
		return nodeview.Text{Forms: forms, Words: words.In(ink)}
	}
	if p == nil {
		return say(f.T.Mute, f.in.Say("flow.not-started"))
	}
	acks := f.draws(partAcks)
	transaction := transactionTexts[transactionState(f.World, p)]
	if txn := &p.Client.Txn; f.live != nil && txn.State == producer.InTransaction && !txn.Started {
		transaction = "open" // its coordinator still has the state of the one before
	}
	switch {
	case p.Client.Closed:
		return node.Stopped.Text(f.in, words)
	case f.live != nil && slices.ContainsFunc(p.Client.Nodes, isConnecting):
		return say(f.T.Wait.Edge, f.in.Say("flow.connecting"))
	case (f.withRequests || f.withLedgers) && p.Failed == 0:
		return f.requesterStatus(p)
	case p.Failed > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.failed", "n", p.Failed))
	case f.in.Cue.Parts.Names(partTransactions) && isReplaced(f.World, p):
		return say(f.T.Gone.Edge, f.in.Say("flow.txn-fenced"))
	case f.in.Cue.Parts.Names(partTransactions) && transaction != "":
		return nodeview.Text{Words: words.Bold().In(f.T.State.Edge),
			Forms: []string{f.in.Say("flow.txn-" + transaction),
				f.in.Say("flow.short-txn-" + transaction)}}
	case acks && (p.Pending() > 0 || f.awaitsAcknowledgement(p.ID)):
		return say(f.T.Wait.Edge, f.in.Say("cluster.waits"))
	case acks && p.Abandoned() > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.abandoned", "n", p.Abandoned()))
	case acks && p.Acked > 0 && p.Client.Config.Acks == 0: // it has asked for no acknowledgement
		return say(f.T.Mute, acksOf(p))
	case acks && p.Acked > 0 && (f.in.Cue.Parts.Names(partAcks) || !f.draws(partDetails)):
		return say(f.T.Live.Edge, f.in.Say("cluster.acknowledged"))
	case f.draws(partDetails):
		return say(f.T.Mute, acksOf(p))
	}
	return say(f.T.Mute)
}

func isConnecting(n producer.Node) bool { return n.Link == connection.Connecting }

// isWritten reports whether a log has a batch that its producer still keeps.
func isWritten(w *world.World, b *producer.Batch) bool {
	const searched = 32 // of the newest batches
	_, l := longestLog(w, b.TP)
	if l == nil || !b.Closed {
		return false
	}
	batches := l.ActiveSegment().Batches
	for i := max(len(batches)-searched, 0); i < len(batches); i++ {
		if batches[i].CRC == b.Data.CRC {
			return true
		}
	}
	return false
}

// unwritten returns a producer's oldest batch that has not left for its log, or nil.
func unwritten(w *world.World, id api.NodeID) *producer.Batch {
	p := cluster.Producer(w, id)
	for i := 0; p != nil && !p.Client.Closed && i < len(p.Client.Batches); i++ {
		if b := &p.Client.Batches[i]; len(b.Records) > 0 && !isWritten(w, b) {
			return b
		}
	}
	return nil
}

// isReplaced reports whether another producer has a later epoch of the same transactional.id. The
// coordinator's state is then that producer's.
func isReplaced(w *world.World, p *world.Producer) bool {
	own := &p.Client
	return slices.ContainsFunc(w.Producers, func(other *world.Producer) bool {
		return own.Config.TransactionalID != "" && own.ProducerID.Epoch >= 0 &&
			other.Client.Config.TransactionalID == own.Config.TransactionalID &&
			other.Client.ProducerID.Epoch > own.ProducerID.Epoch
	})
}
