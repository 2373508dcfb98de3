package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// senderOf returns the place of a producer, or nil if it is not on stage.
func (f *flow) senderOf(id api.NodeID) *sender {
	for i := range f.senders {
		if p := f.in.After.Producer(f.senders[i].name); p != nil && p.ID == id.Process() {
			return &f.senders[i]
		}
	}
	return nil
}

func (f *flow) drawSenders() {
	for i := range f.senders {
		f.drawProducer(&f.senders[i])
	}
	if !f.controller.Empty() && !slices.Contains(f.in.Cue.Parts.Hidden, partController) {
		f.drawController()
	}
}

// drawController draws the controller, with the leader that it has chosen for the only partition.
func (f *flow) drawController() {
	title, object, status := f.in.Say("cluster.controller"), "cluster:1", ""
	down := f.World.Clusters[0].Controller.NoQuorum
	if down {
		object, status = "quorum:1", f.in.Say("cluster.no-quorum-short")
	} else if len(f.partitions) == 1 {
		status = f.in.Say("cluster.no-leader")
		tp := f.partitions[0]
		if p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition); p != nil && p.Leader != 0 {
			status = f.in.Say("cluster.leader-is", "n", cluster.Number(p.Leader))
		}
	}
	actor := nodeview.Actor{ID: partController, Say: sentence(title, status), Broker: true,
		Down: down}
	actor.Draw(f.Kit, f.controller, func(k ui.Kit) {
		lines := textRows(f.controller.Pad(flowGap, 1), 2)
		drawName(k, lines[0], nodeview.Server, k.T.Ink, title)
		words := k.T.Words(theme.Body).Bold().In(k.T.State.Edge)
		nodeview.Text{Forms: []string{status}, Words: words}.Write(k, lines[1])
		f.target(f.controller, object, title)
	})
}

// drawAbsent draws the place of a client that has not been started.
func (f *flow) drawAbsent(name, title string, box, nameLine, statusLine draw.Box) {
	status := f.in.Say("flow.not-started")
	actor := nodeview.Actor{ID: name, Say: sentence(title, status), Down: true}
	actor.Draw(f.Kit, box, func(k ui.Kit) {
		rest := drawName(k, nameLine, nodeview.Client, k.T.Mute, name)
		if f.label(statusLine, f.muted(theme.Body), status) == 0 {
			f.label(rest, f.muted(theme.Body).At(draw.End), status)
		}
	})
}

// drawProducer draws a producer with the oldest record that it has yet to get into a log.
func (f *flow) drawProducer(s *sender) {
	p, title := f.World.Producer(s.name), f.in.Say("clients.producer", "name", s.name)
	if p == nil {
		f.drawAbsent(s.name, title, s.box, s.title, s.status)
		return
	}
	status := f.producerStatus(p, f.T.Words(theme.Body))
	actor := nodeview.Actor{ID: s.name, Say: sentence(title, cmp.Or(status.Forms...)),
		Down: p.Client.Closed, Edge: f.verdictEdge(s.name)}
	actor.Draw(f.Kit, s.box, func(k ui.Kit) {
		drawName(k, s.title, nodeview.Client, k.T.Ink, s.name, abbreviated(s.name))
		if status.Write(k, s.status) == 0 {
			f.label(s.status, f.muted(theme.Body), f.in.Say("cluster.producer"))
		}
		f.drawRemark(s)
		f.target(s.box, s.name, title)
		f.highlightNode(s.box, p.ID)
		if !s.outbox.Empty() {
			f.drawOutbox(s.outbox, p.ID)
		}
		f.in.DrawOutcome(k, s.outcome, s.name)
	})
}

func (f *flow) drawOutbox(b draw.Box, id api.NodeID) {
	w := f.in.After
	write := slices.IndexFunc(f.in.Step.Events,
		func(e event.Event) bool { return e.Kind == event.Appended && e.Peer.Process() == id })
	if write >= 0 && f.progress(write) == 0 {
		w = f.in.Before
	}
	batch := unwritten(w, id)
	if batch == nil {
		f.drawVacancy(b)
		return
	}
	first := &batch.Records[0].Record
	r := view.Record{Key: string(first.Key), Value: string(first.Value), NoKey: first.Key == nil}
	if first.Value == nil {
		r.Kind = view.KindTombstone
	}
	f.in.DrawCell(f.Kit, f.in.Cell(batch.TP.Topic, &r), b)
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

func (f *flow) producerStatus(p *world.Producer, words draw.Words) nodeview.Text {
	say := func(ink draw.RGBA, forms ...string) nodeview.Text {
		return nodeview.Text{Forms: forms, Words: words.In(ink)}
	}
	acks := f.draws(partAcks)
	transaction := transactionTexts[transactionState(f.World, p)]
	switch {
	case p.Client.Closed:
		return node.Stopped.Text(f.in, words)
	case p.Failed > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.failed", "n", p.Failed))
	case f.in.Cue.Parts.Names(partLSO) && transaction != "":
		return nodeview.Text{Words: words.Bold().In(f.T.State.Edge),
			Forms: []string{f.in.Say("flow.txn-" + transaction),
				f.in.Say("flow.short-txn-" + transaction)}}
	case acks && (p.Pending() > 0 || f.awaitsAcknowledgement(p.ID)):
		return say(f.T.Wait.Edge, f.in.Say("cluster.waits"))
	case acks && p.Abandoned() > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.abandoned", "n", p.Abandoned()))
	case acks && p.Acked > 0 && (f.in.Cue.Parts.Names(partAcks) || !f.draws(partDetails)):
		return say(f.T.Live.Edge, f.in.Say("cluster.acknowledged"))
	case f.draws(partDetails):
		return say(f.T.Mute, acksOf(p))
	}
	return say(f.T.Mute)
}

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
