package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// placeSenders places the producers, level with the logs, and the controller before or after them.
func (f *flow) placeSenders(area draw.Box) {
	const controllerHeight, producerLeast, tallWidth = 44, 80, 210
	if area.Empty() || len(f.rows) == 0 {
		return
	}
	controller := draw.Box{}
	count := len(f.end.Producers)
	size := float32(tallWidth)
	if f.tall && f.hasController(count <= 1) {
		controller, area = area.CutRight(min(area.W*0.42, 140), flowGap)
	} else if !f.tall {
		size = min(f.cell.Y+4.4*f.textPx(), area.H)
		middle := (f.rows[0].track.Y + f.rows[len(f.rows)-1].track.Bottom()) / 2
		total := min(size*float32(count), area.H)
		top := min(max(middle-total/2, area.Y), area.Bottom()-total)
		if f.hasController(area.H >= controllerHeight+float32(count)*producerLeast) {
			controller = draw.B(area.X, max(top-controllerHeight-2*flowGap, area.Y), area.W,
				controllerHeight)
			top = max(top, controller.Bottom()+flowGap)
		}
		area = draw.B(area.X, top, area.W, min(total, area.Bottom()-top))
	}
	if f.tall {
		area.W = min(area.W, size*float32(count))
	}
	f.nodes[api.Controller(0)] = controller
	for i, p := range f.end.Producers {
		f.nodes[p.ID] = f.share(area, i, count, size)
	}
}

// hasController reports whether the controller is drawn. Unless a stop names it, that takes room.
func (f *flow) hasController(room bool) bool {
	return f.in.Cue.Parts.Names("controller") || f.draws("controller") && room
}

func (f *flow) drawSenders() {
	for _, p := range f.World.Producers {
		if b := f.nodes[p.ID]; !b.Empty() {
			f.drawProducer(b, p)
		}
	}
	if b := f.nodes[api.Controller(0)]; !b.Empty() {
		f.drawController(b)
	}
}

// drawController draws the controller, with the leader that it has chosen for the only partition.
func (f *flow) drawController(b draw.Box) {
	title, words := f.in.Say("cluster.controller"), f.T.Words(theme.Body).At(draw.Middle)
	card := nodeview.Card{Tint: f.T.State, Target: nodeview.Target{Object: "cluster:1", Say: title},
		Title:  nodeview.Text{Forms: []string{title}, Words: words.Bold().In(f.T.State.Edge)},
		Status: nodeview.Text{Forms: []string{f.in.Say("cluster.no-leader")}, Words: words}}
	tp := f.rows[0].tp
	if p := f.World.Clusters[0].Partition(tp.Topic, tp.Partition); p != nil && p.Leader != 0 {
		card.Status.Forms = []string{f.in.Say("cluster.leader-is", "n", cluster.Number(p.Leader))}
	}
	lines := textRows(b.Pad(2, 2), 2)
	if f.World.Clusters[0].Controller.NoQuorum {
		card.Down, card.Object = true, "quorum:1"
		card.Status = nodeview.Text{Forms: []string{f.in.Say("cluster.no-quorum-short")},
			Words: words.In(f.T.Gone.Edge)}
	} else if len(Partitions(f.end)) > 1 {
		card.Status.Forms, lines = nil, textRows(b.Pad(2, 2), 1)
	}
	card.Draw(f.Kit, b, lines[0], lines[1])
}

// drawProducer draws a producer with the oldest record that it has yet to get into a log.
func (f *flow) drawProducer(b draw.Box, p *world.Producer) {
	name, words := p.Client.Name, f.T.Words(f.textPx())
	card := f.client(b, p.ID, !p.Client.Closed, f.in.Say("clients.producer", "name", name), name)
	var text, outbox draw.Box
	if f.tall {
		outbox, text = b.Pad(6, 4).CutRight(min(f.cell.X-3, 56, b.W/3), 2)
	} else {
		words = words.At(draw.Middle)
		text, outbox = b.Pad(4, 5).CutTop(min(2.7*words.Px, b.H-10), 2)
		outbox = outbox.Pad(max(outbox.W-f.cell.X+6, 0)/2, max(outbox.H-f.cell.Y, 0)/2)
	}
	title, status := text.CutTop(text.H/2, 0)
	card.Title = nodeview.Text{Forms: []string{name}, Words: words.Bold(), Shape: nodeview.Client}
	card.Status = f.producerStatus(p, words.Size(max(words.Px-3, theme.Body)))
	card.Draw(f.Kit, b, title, status)
	if min(outbox.W, outbox.H) < theme.Body {
		f.outboxes[p.ID] = b
		return
	}
	f.outboxes[p.ID] = outbox
	if c, waits := f.unwritten(p.ID); waits {
		c.Draw(f.Kit, outbox)
	} else {
		f.Rect(outbox, draw.Edge(f.T.Line, 1).Dashed(3, 3).Round(logview.Radius(outbox)))
	}
}

func (f *flow) producerStatus(p *world.Producer, words draw.Words) nodeview.Text {
	say := func(ink draw.RGBA, forms ...string) nodeview.Text {
		return nodeview.Text{Forms: forms, Words: words.In(ink)}
	}
	acks := f.in.Cue.Parts.Shows("acks")
	switch {
	case p.Client.Closed:
		return node.Stopped.Text(f.in, words)
	case p.Failed > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.failed", "n", p.Failed))
	case acks && p.Pending() > 0:
		return say(f.T.Wait.Edge, f.in.Say("cluster.waits"))
	case acks && p.Abandoned() > 0:
		return say(f.T.Gone.Edge, f.in.Say("cluster.abandoned", "n", p.Abandoned()))
	case acks && p.Acked > 0 && (f.in.Cue.Parts.Names("acks") || !f.draws("client-details")):
		return say(f.T.Live.Edge, f.in.Say("cluster.acknowledged"))
	case f.draws("client-details"):
		return say(f.T.Mute, acksOf(p))
	}
	return say(f.T.Mute, f.in.Say("cluster.producer"))
}

// unwritten returns a producer's oldest record that has not left for its log.
func (f *flow) unwritten(id api.NodeID) (c logview.Cell, waits bool) {
	w := f.in.After
	write := slices.IndexFunc(f.in.Step.Events,
		func(e event.Event) bool { return e.Kind == event.Appended && e.Peer.Process() == id })
	if write >= 0 && f.progress(write) == 0 {
		w = f.in.Before
	}
	p := cluster.Producer(w, id)
	for i := 0; p != nil && !p.Client.Closed && i < len(p.Client.Batches); i++ {
		b := &p.Client.Batches[i]
		if len(b.Records) == 0 || isWritten(w, b) {
			continue
		}
		first := &b.Records[0].Record
		r := view.Record{Key: string(first.Key), Value: string(first.Value),
			NoKey: first.Key == nil}
		if first.Value == nil {
			r.Kind = view.KindTombstone
		}
		return f.in.Cell(b.TP.Topic, &r), true
	}
	return c, false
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

// drawAcknowledgements draws those that are on their way from a leader to a producer.
func (f *flow) drawAcknowledgements() {
	if !f.in.Cue.Parts.Shows("acks") || f.in.Reduced {
		return
	}
	for i := range f.windows {
		e, progress := &f.in.Step.Events[i], f.progress(i)
		if e.Kind != event.ClientAcked || progress == 0 || progress == 1 {
			continue
		}
		p := f.World.Clusters[0].Partition(e.Topic, e.Part)
		if p == nil {
			continue
		}
		from, to := f.rowOn(partitionOf(e), p.Leader).boxOf(e.A), f.nodes[e.Node.Process()]
		if !from.Empty() && !to.Empty() {
			view.Token(f.Kit, from.Lerp(to, theme.InOut(progress)).Mid(),
				f.in.Say("cluster.acknowledged"), f.T.Live, theme.Body)
		}
	}
}
