package layers

import (
	"cmp"
	"slices"
	"strings"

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
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// producer is a flow's, with the records that it has yet to get into a log.
func (f *flow) producer(m *stage.Model, name string) stage.Client {
	p, a := f.World.Producer(name), actor.Producer(f.in, f.World, name).Awaited()
	a.Selected = f.pointsAt(name)
	c := stage.Client{Name: name, Buttons: f.buttonsOn(name),
		Lines: append([]stage.Text{f.producerStatus(name), f.takeRemark(name)}, f.hash(p)...)}
	switch {
	case p == nil:
	case f.isWhole:
		c.Lines = f.producerNotes(p)
	case f.hasAttempts() && f.cast.lane == stage.LedgersLane:
		f.addAttempts(m, p)
		c.Lines[0], c.Tray = say(stage.Muted, f.sendsStatus(p)...), f.sends(p)
	case f.hasAttempts():
		c.Tray = f.batches(p, f.addAttempts(m, p))
	case f.live != nil:
		c.Tray = f.waiting(p)
	default:
		c.Tray = f.outbox(p.ID)
	}
	c.Actor = a.Telling(cmp.Or(c.Lines[0].Forms...)).Model()
	return c
}

// controller names the leader that it has chosen for the only partition.
func (f *flow) controller() stage.Client {
	a, status := actor.Controller(f.in, f.World), stage.Text{Tone: stage.State, IsBold: true}
	switch s := f.partitions[0]; {
	case a.Down():
		status.Tone, status.Forms = stage.Plain, []string{f.in.Say("cluster.no-quorum-short")}
	case s.isOneOfMany:
	case slices.ContainsFunc(s.replicas, f.hasJustJoined): // it records the leader's request
		var members []string
		for _, id := range slices.Sorted(slices.Values(s.state().ISR)) {
			members = append(members, number(id.Local()))
		}
		status.Tone, status.Forms = stage.Good, []string{"ISR: " + strings.Join(members, ", ")}
	case f.elected() != 0:
		status.Forms = []string{f.in.Say("flow.elected", "n", cluster.Number(s.leader))}
	case s.leader != 0:
		status.Forms = []string{f.in.Say("cluster.leader-is", "n", cluster.Number(s.leader))}
	default:
		status.Forms = []string{f.in.Say("cluster.no-leader")}
	}
	return stage.Client{Name: f.in.Say("cluster.controller"), Lines: []stage.Text{status},
		Actor: a.Telling(status.Forms...).Model()}
}

// elected is the leader of a scene's only partition, if another broker led it as the scene began.
func (f *flow) elected() api.NodeID {
	s := f.partitions[0]
	if f.live != nil || s.isOneOfMany {
		return 0
	}
	first := cluster.PartitionIn(f.cast.stops[0].After, s.at, s.topic, s.part)
	if first == nil || s.leader == first.Leader {
		return 0
	}
	return s.leader
}

// maker is a MirrorMaker 2 with its direction and its lag.
func (f *flow) maker(name string) stage.Client {
	m, status := f.World.Maker(name), stage.Text{}
	if m == nil {
		return stage.Client{}
	}
	for _, link := range f.mirroring {
		if link.MirrorMaker && link.Name == name {
			lag := f.in.Say("cluster.lag-of", "n", link.Lag)
			way := cluster.Letter(link.Source) + " → " + cluster.Letter(link.Target)
			status = say(stage.Muted, way+" · "+lag, lag)
		}
	}
	if exception := m.Worker.Failure(); exception != "" {
		status = f.stateText(node.TaskFailed)
		status.Forms = slices.Insert(status.Forms, 0, status.Forms[0]+": "+exception)
	}
	if !m.Up {
		status = f.stateText(node.Stopped)
	}
	a := actor.Client(f.in, f.World, m.ID, name).Telling(cmp.Or(status.Forms...))
	a.Selected = f.pointsAt(name)
	return stage.Client{Name: name, Actor: a.Model(), Lines: []stage.Text{status}}
}

func (f *flow) stateText(state node.State) stage.Text {
	text := state.Text(f.in, draw.Words{})
	return stage.Text{Forms: text.Forms, Ink: text.Words.Colour}
}

// takeRemark takes a producer's remark from the notes over the picture, if its card has room.
func (f *flow) takeRemark(name string) stage.Text {
	const line = 1
	remark := f.layout.Reserved(name, line)
	if f.isWhole || remark == "" {
		return stage.Text{}
	}
	f.in.Callouts = slices.DeleteFunc(slices.Clone(f.in.Callouts), isNoteOn(name))
	return stage.Text{ID: "remark", Forms: []string{remark}}
}

// outbox has the oldest record that has not left for its log.
func (f *flow) outbox(id api.NodeID) stage.Tray {
	w := f.in.After
	write := slices.IndexFunc(f.in.Step.Events,
		func(e event.Event) bool { return e.Kind == event.Appended && e.Peer.Process() == id })
	if write >= 0 && f.progress(write) == 0 {
		w = f.in.Before
	}
	tray := stage.Tray{Kind: stage.Outbox}
	if batch := unwritten(w, id); batch != nil {
		tray.Cells = []stage.Received{{Cell: f.in.Worded(f.batchCell(batch, 0))}}
	} else if p := cluster.Producer(w, id); f.in.Steps != nil && p != nil && p.Pending() > 0 {
		return f.waiting(p) // the steps say that it keeps a record until its OK
	}
	return tray
}

// waiting has the oldest records for which a producer has no response yet.
func (f *flow) waiting(p *world.Producer) stage.Tray {
	const most = 16
	tray := stage.Tray{Kind: stage.Queue}
	if p.Client.Closed {
		return tray
	}
	tray.Count = int(p.Pending())
	for i := range p.Client.Batches {
		batch := &p.Client.Batches[i]
		for j := 0; batch.Final == producer.Pending && j < len(batch.Records); j++ {
			if len(tray.Cells) == most {
				return tray
			}
			cell := f.batchCell(batch, j)
			cell.ID, cell.Dim = "batch-"+number(int64(batch.ID))+"-"+number(j), true
			tray.Cells = append(tray.Cells, stage.Received{Cell: f.in.Worded(cell)})
		}
	}
	return tray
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

// coordinatorState says what the coordinator has stored of the first producer with a transaction.
func (f *flow) coordinatorState() stage.Text {
	state := ""
	for _, name := range f.cast.producers {
		if p := f.World.Producer(name); p != nil {
			state = cmp.Or(state, transactionTexts[transactionState(f.World, p)])
		}
	}
	return stage.Text{ID: partCoordinator, Names: stage.PartName(partCoordinator), IsBold: true,
		Forms: []string{f.in.Say("flow.coordinator-" + cmp.Or(state, "idle"))}, Tone: stage.State}
}

func (f *flow) producerStatus(name string) stage.Text {
	p := f.World.Producer(name)
	if p == nil {
		return say(stage.Muted, f.in.Say("flow.not-started"))
	}
	acks, transaction := f.shows(partAcks), ""
	if txn := &p.Client.Txn; f.live != nil && txn.State == producer.InTransaction && !txn.Started {
		transaction = "open" // its coordinator still has the state of the one before
	} else if f.names(partTransactions) {
		transaction = transactionTexts[transactionState(f.World, p)]
	}
	switch {
	case p.Client.Closed:
		return f.stateText(node.Stopped)
	case f.live != nil && slices.ContainsFunc(p.Client.Nodes, isConnecting):
		return say(stage.Waiting, f.in.Say("flow.connecting"))
	case f.cast.lane >= stage.AttemptsLane && p.Failed == 0 && f.layout != nil:
		return f.requesterStatus(p)
	case p.Failed > 0:
		return say(stage.Bad, f.in.Say("cluster.failed", "n", p.Failed))
	case f.names(partTransactions) && isReplaced(f.World, p):
		return say(stage.Bad, f.in.Say("flow.txn-fenced"))
	case f.names(partTransactions) && transaction != "":
		return stage.Text{Tone: stage.State, IsBold: true, Forms: []string{
			f.in.Say("flow.txn-" + transaction), f.in.Say("flow.short-txn-" + transaction)}}
	case acks && (p.Pending() > 0 || f.awaitsAcknowledgement(p.ID)):
		return say(stage.Waiting, f.in.Say("cluster.waits"))
	case acks && p.Abandoned() > 0:
		return say(stage.Bad, f.in.Say("cluster.abandoned", "n", p.Abandoned()))
	case acks && p.Acked > 0 && p.Client.Config.Acks == 0: // it has asked for no acknowledgement
		return say(stage.Muted, acksOf(p))
	case acks && p.Acked > 0 && (f.names(partAcks) || !f.shows(partDetails)):
		return say(stage.Good, f.in.Say("cluster.acknowledged"))
	case f.shows(partDetails):
		return say(stage.Muted, acksOf(p))
	}
	return stage.Text{}
}

// requesterStatus is the time until a producer gives up a request, or else its ID. In the step in
// which it gives up, it says so.
func (f *flow) requesterStatus(p *world.Producer) stage.Text {
	if f.hasMark(stepview.TimedOut) {
		return stage.Text{Forms: []string{f.in.Say("flow.timed-out")}, Tone: stage.Bad,
			IsBold: true}
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind == world.RequestTimeout && d.Node == p.ID {
			return say(stage.Waiting, f.in.Say("flow.timeout", "ms", f.secondsUntil(d.At).MS()))
		}
	}
	if id := p.Client.ProducerID; id.Valid() {
		return say(stage.State, f.in.Say("net.pid", "pid", id.PID))
	} else if p.Client.Config.EnableIdempotence {
		return say(stage.State, f.in.Say("flow.no-pid"))
	}
	return stage.Text{}
}

// producerNotes are, in a whole cluster, a producer's trouble and how it differs from the defaults.
func (f *flow) producerNotes(p *world.Producer) []stage.Text {
	const pendingUsual = 2 // of a healthy cluster's traffic
	var trouble stage.Text
	config, isFull := p.Client.Config, f.shows(partDetails)
	switch n := p.Client.Pending(); {
	case p.Client.Closed:
		trouble = f.stateText(node.Stopped)
	case p.Failed > 0:
		trouble = say(stage.Bad, f.in.Say("cluster.failed", "n", p.Failed))
	case isFull || f.writesStand || n > pendingUsual:
		trouble = say(stage.Muted, f.in.Say("cluster.pending", "n", n),
			f.in.Say("cluster.pending-short", "n", n))
	}
	var setup []string
	switch {
	case config.TransactionalID != "":
		setup = []string{f.in.Say("cluster.transactional")}
	case !config.EnableIdempotence && config.Acks < 0: // other acks rule it out
		setup = []string{f.in.Say("cluster.not-idempotent"),
			f.in.Say("cluster.not-idempotent-short")}
	case isFull || config.Acks >= 0:
		setup = []string{acksOf(p)}
	}
	return toldFirst(trouble, say(stage.Plain, setup...))
}

// toldFirst puts two lines in an order that leaves no gap in a card.
func toldFirst(first, second stage.Text) []stage.Text {
	if first.Forms == nil {
		return []stage.Text{second, first}
	}
	return []stage.Text{first, second}
}

func acksOf(p *world.Producer) string {
	if acks := p.Client.Config.Acks; acks >= 0 {
		return "acks=" + number(int(acks))
	}
	return "acks=all"
}

func isConnecting(n producer.Node) bool { return n.Link == connection.Connecting }

// isWritten reports whether a log has a batch that its producer still keeps.
func isWritten(w *world.World, at int, b *producer.Batch) bool {
	const searched = 32 // of the newest batches
	_, l := longestLog(w, at, b.TP)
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
		if b := &p.Client.Batches[i]; len(b.Records) > 0 && !isWritten(w, p.Cluster, b) {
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
