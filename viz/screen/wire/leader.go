package wire

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// leaderNames are the names by which the leaders of some partitions own an outcome. A topic's goes
// to its last partition.
func (s *scene) leaderNames(ids ...partID) (names []string) {
	end, last := ScopeOf(s.in).End, s.parts[len(s.parts)-1]
	for _, id := range ids {
		leader := cluster.LeaderOf(end, id.topic, id.part)
		if id == last || leader != cluster.LeaderOf(end, last.topic, last.part) {
			names = append(names, leader.String())
		}
		if id == last || id.topic != last.topic {
			names = append(names, cluster.TopicName(end, id.topic))
		}
	}
	return names
}

// troubleOf is the worst that can be said of a replica, which is its role if all is well.
func troubleOf(r node.Replica) node.State {
	switch {
	case r.Condition.Halted():
		return r.Condition
	case r.Deposed:
		return node.Deposed
	case r.Condition != node.Online && r.Role != node.OutOfSync:
		return r.Condition
	}
	return r.Role
}

func (s *scene) brokerName(id api.NodeID) string {
	return s.in.Say("stage.broker", "n", cluster.Number(id))
}

// leaderOf is the leader of a partition, or its future one if the partition does not exist yet.
func (d *diagram) leaderOf(id partID) node.Replica {
	broker := d.logs[id].Node
	w := d.world(broker)
	if cluster.PartitionOf(w, id.topic, id.part) == nil {
		broker = cluster.LeaderOf(ScopeOf(d.in).End, id.topic, id.part)
		return node.Replica{ID: broker, Condition: node.Online, Role: node.Leader}
	}
	return node.ReplicaOf(w, broker, id.topic, id.part)
}

// drawLeader draws the leader of a partition, with what it remembers and its log.
func (d *diagram) drawLeader(id partID) {
	b, replica := d.leader(id), d.leaderOf(id)
	leader := actor.Broker(d.in, d.world(replica.ID), replica.ID)
	leader.Owners = d.leaderNames(id)
	leader.Names += " " + subject.NameLeader
	ground := logview.Log{ID: fmt.Sprint("log ", id.topic, "-", id.part),
		Say: d.in.Say("requests.log"), Role: replica.Track(),
		Partition: d.fullName(id),
		Topic:     cluster.TopicName(ScopeOf(d.in).End, id.topic)}
	if len(d.parts) > 1 {
		ground.Say = d.partName(id)
	}
	if id != d.parts[0] && replica.ID == d.leaderOf(d.parts[0]).ID {
		leader.ID += " again"
	}
	if state := troubleOf(replica); state != node.Leader {
		leader.Say += " (" + d.in.Say(state.Key()) + ")"
	}
	leader.Draw(d.Kit, b.whole, draw.Box{}, func(k ui.Kit) {
		firstLabel := len(d.labels)
		d.nameRows(k, id, d.drawHeading(k, d.leaderHeading(k, id), b.whole, b.name))
		ground.Draw(d.Kit, b.log, func() { d.drawRecords(k, id) })
		d.drawVerdicts(id, d.drawMemory(id))
		lanes := []draw.Box{b.log}
		if d.inFlight {
			lanes = []draw.Box{b.gate.Pad(0, 1), b.log}
		}
		row := b.outcome
		if d.errorRows > 0 && len(d.errors) == 0 && !d.reasons { // retries have cleared that row
			row = b.reasons
		}
		if d.drawOutcome(k, leader.Owners, row, lanes...) {
			d.missing.leaderOutcome = true
		}
		for i := firstLabel; leader.Down() && i < len(d.labels); i++ {
			d.labels[i].card = true
		}
	})
}

// leaderHeading names a leader, and says what is wrong with it.
func (d *diagram) leaderHeading(k ui.Kit, id partID) heading {
	replica := d.leaderOf(id)
	h := heading{name: d.brokerName(replica.ID), shape: replica.Condition.Shape()}
	h.Target = replica.Label(d.in, h.name, theme.Body).Target
	h.Tip = d.in.Say("net.broker-tip")
	if state := troubleOf(replica); state != node.Leader {
		h.state, h.tint = state.Text(d.in, draw.Words{}).Forms, state.Tint(d.in)
	} else if d.in.Cue.Parts.Names("isr") {
		h.state, h.tint = d.isrTag(id)
	}
	if len(d.parts) > 1 {
		h.lines = append(h.lines, remark(k, k.T.Mute, d.partName(id)))
	}
	if d.layout.narrow && d.tellsMemory() {
		remembered, next := d.memoryWords(id)
		h.lines = append(h.lines, remark(k, k.T.State.Edge, remembered))
		if !d.crowded() {
			h.lines = append(h.lines, remark(k, k.T.Ink, next))
		}
	} else if d.layout.narrow && len(d.parts) == 1 {
		topic := cluster.TopicName(ScopeOf(d.in).End, id.topic)
		h.lines = append(h.lines, remark(k, k.T.Mute, d.in.Say("flow.topic", "name", topic)))
	}
	return h
}

// isrTag gives the size of a partition's ISR: as a warning while that is below its minimum, and as
// good news once a request has been rejected for that, and the next one would not be.
func (d *diagram) isrTag(id partID) (forms []string, tint theme.Pair) {
	log := d.logs[id].After
	if log == nil { // nor may there be a cluster yet
		return nil, tint
	}
	p := d.in.After.Clusters[0].Partition(id.topic, id.part)
	if p == nil {
		return nil, tint
	}
	size, least := len(p.ISR), p.MinISR(log.Config)
	plain := d.in.Say("requests.isr", "n", size)
	wasShort := slices.ContainsFunc(d.trips, func(t *trip) bool {
		return t.part == id && t.Verdict.Code == errcode.NotEnoughReplicas &&
			d.reached(t.Handled) > 0
	})
	switch {
	case size < least:
		return []string{d.in.Say("requests.isr-short", "n", size, "min", least), plain}, d.T.Gone
	case wasShort:
		return []string{d.in.Say("requests.isr-again", "n", size), plain}, d.T.Live
	}
	return []string{plain}, d.T.State
}

// nameRows says what a leader's rows are, as far as its heading leaves room.
func (d *diagram) nameRows(k ui.Kit, id partID, heading draw.Box) {
	if d.layout.narrow {
		return
	}
	b, top := d.leader(id), heading.Bottom()
	write := func(row draw.Box, words draw.Words, text string) {
		y := max(row.Y+(min(row.H, b.log.H)-textLine)/2, top)
		if line := draw.B(heading.X, y, b.log.X-heading.X-2, textLine); text != "" &&
			y+textLine/2 < row.Bottom() && !row.Empty() && line.Bottom() < b.whole.Bottom() {
			line.W = logview.Whole(k, line, words, text)
			d.taken, top = append(d.taken, line), line.Bottom()
		}
	}
	words := k.T.Words(theme.Body).In(k.T.Mute)
	if d.showsMemory(id) && d.hasNumbers() {
		name := d.in.Say("requests.remembers")
		if d.inFlight {
			name += fmt.Sprint(" ", slotsMax)
		}
		write(d.slotRow(id), words.Bold().In(k.T.State.Edge), name)
		_, next := d.memoryWords(id)
		write(b.memory.Pad(0, -textLine), words.In(k.T.State.Edge), next)
	}
	write(b.log, words.Bold(), d.in.Say("requests.log"))
	if len(d.parts) == 1 { // or else the heading has the partition
		write(b.log, words, cluster.TopicName(ScopeOf(d.in).End, id.topic))
	}
	write(b.offsets, words, d.in.Say("requests.offset"))
}

// drawRecords draws a log's records from left to right, and their offsets with the leader's kit.
func (d *diagram) drawRecords(k ui.Kit, id partID) {
	for i := range d.stored {
		if s := &d.stored[i]; s.part == id {
			d.drawStored(k, s)
		}
	}
	for _, t := range d.trips {
		p := d.progressOf(t)
		if t.part == id && t.writes() && p.handled < landed { // it will land there
			d.taken = append(d.taken, d.placeBox(t.place, d.leader(id).cells))
		}
		if t.part == id && t.writes() && p.handled > 0 {
			d.drawWritten(k, t, p.handled)
		}
	}
	d.drawEarlier(k, id)
}

// drawEarlier counts the records that are out of view, in the room that they leave.
func (d *diagram) drawEarlier(k ui.Kit, id partID) {
	const widthLeast, widthMost = 14, 44
	b, count := d.leader(id).cells.Meet(d.window), int64(0)
	b.W = widthMost
	for _, r := range d.logs[id].Had {
		if at, placed := d.recordAt[recordID{id, r.Offset}]; placed && d.visible(at) == 0 {
			count++
		} else if placed {
			b.W = min(b.W, at.X-b.X-d.gap)
		}
	}
	for _, t := range d.trips {
		if at := d.placeBox(t.place, b); t.writes() && d.visible(at) > 0 {
			b.W = min(b.W, at.X-b.X-d.gap)
		}
	}
	if count > 0 && b.W >= widthLeast {
		logview.Gap(k, b, count, k.T.Words(theme.Body).In(k.T.Mute))
		d.taken = append(d.taken, b)
	}
}

func (d *diagram) drawStored(k ui.Kit, s *stored) {
	b, first := d.placeBox(s.place, d.leader(s.part).cells), s.records[0]
	if len(s.records) == 1 {
		d.drawRecord(k, s.part, first, b, d.arrived(s.part, first.Offset))
		return
	}
	last := s.records[len(s.records)-1]
	for _, r := range s.records {
		d.recordAt[recordID{s.part, r.Offset}] = b
	}
	d.inView(b, d.arrived(s.part, first.Offset), func() {
		d.drawPile(fmt.Sprint(first.Offset), b, len(s.records))
		d.logRow(s.part).Target(last, b, "")
		d.drawOffsets(k, s.part, b, first.Offset, last.Offset)
	})
}

func (d *diagram) drawPile(id string, b draw.Box, count int) {
	style := draw.Fill(d.T.Card.Mix(d.T.Mute, 0.25)).Edged(d.T.Card, 1).Round(5)
	group := draw.Group{ID: id, Role: draw.RoleRecord, Box: b,
		Say: d.in.Say("requests.records", "n", count)}
	d.Group(group, func() { logview.Pile(d.Kit, b, count, style, theme.Body) })
}

func (d *diagram) drawOffsets(k ui.Kit, id partID, cell draw.Box, first, last int64) {
	if row := d.leader(id).offsets; !row.Empty() {
		b := draw.B(cell.X, row.Y, cell.W, row.H)
		if !d.hasArrowThrough(b.Pad(b.W/4, 0)) { // one that goes on to another partition
			logview.Offset(k, b, first, last+1, theme.Body)
		}
		d.taken = append(d.taken, b)
	}
}

// arrived is how far a record has come into the leader's log.
func (d *diagram) arrived(id partID, offset int64) float32 {
	if log := d.logs[id]; log.Had.At(offset) == nil {
		return d.play.Comes(log, offset)
	}
	return 1
}

func (d *diagram) logRow(id partID) *logrow.Row {
	return &logrow.Row{Kit: d.Kit, In: d.in, Play: &d.play, Log: d.logs[id]}
}

// logCell is the cell of a record in a leader's log.
func (d *diagram) logCell(id partID, r *view.Record) logview.Cell {
	c := d.logRow(id).Cell(r)
	if slices.Contains(d.orderOf(id).repeats, r.Offset) && !d.in.Cue.Question {
		c.Marks |= logview.Duplicate
	}
	if c.Quiet { // what happened to it is not this stop's business
		c.Marks &= logview.Selected
	}
	return c
}

// drawCell draws a cell, and lists its marks in the legend. A duplicate keeps its value in place of
// the usual note.
func (d *diagram) drawCell(c logview.Cell, b draw.Box) {
	if c.Marks&logview.Duplicate == 0 {
		d.in.DrawCell(d.Kit, c, b)
		return
	}
	d.in.Explain(view.SymbolDuplicate)
	c.Say = c.Words() + " (" + d.in.Say("cell.duplicate") + ")"
	c.Draw(d.Kit, b)
}

func (d *diagram) drawRecord(k ui.Kit, id partID, r *view.Record, b draw.Box, shown float32) {
	d.recordAt[recordID{id, r.Offset}] = b
	d.inView(b, shown, func() {
		d.drawCell(d.logCell(id, r), b)
		d.logRow(id).Target(r, ui.Target(b.Inset(3)), "")
		d.drawOffsets(k, id, b, r.Offset, r.Offset)
	})
}

// onWayIn is the box of a batch that has come some of its way from its leader's door to its place.
// One whose place lies further left fades at the door, and then appears there.
func (d *diagram) onWayIn(t *trip, place draw.Box, way float32) (b draw.Box, visible float32) {
	door := cargoBox(t, d.door(t))
	switch {
	case !d.isPlacedBehind(t):
		return door.Lerp(place, theme.InOut(way/landed)), 1
	case way < halfway:
		return door, 1 - theme.Phase(way, 0, halfway)
	}
	return place, theme.Phase(way, halfway, landed)
}

// drawWritten moves the records of a request into the log. Those that the leader no longer has are
// lost.
func (d *diagram) drawWritten(k ui.Kit, t *trip, shown float32) {
	batch, v := d.placeBox(t.place, d.leader(t.part).cells), &t.Verdict
	count := int(v.To-v.From) + 1
	if shown < landed && !d.in.Reduced && len(t.records) > 0 {
		b, visible := d.onWayIn(t, batch, shown)
		d.drawMoving(fmt.Sprint("cargo ", t.index), t, b, visible)
		return
	}
	d.inView(batch, shown, func() {
		d.drawMark(d.ordinal(fmt.Sprint("written ", t.index), t.key),
			draw.P(batch.Mid().X, batch.Y-markRise))
	})
	if count != t.cellCount() {
		for offset := v.From; offset <= v.To; offset++ {
			d.recordAt[recordID{t.part, offset}] = batch
		}
		d.inView(batch, shown, func() {
			d.drawPile(fmt.Sprint(v.From), batch, count)
			d.drawOffsets(k, t.part, batch, v.From, v.To)
		})
		return
	}
	for i := range count {
		b, r := d.cellOf(batch, i), d.logs[t.part].Has.At(v.From+int64(i))
		switch {
		case r == nil || d.overwritten(t, r.Offset) ||
			i < len(t.records) && view.RecordAs(r) != t.records[i]:
			c := d.sentCell(&t.batchCells, i)
			c.ID, c.Marks = fmt.Sprint("lost ", t.index, ".", i), logview.Lost
			if l := d.logs[t.part].After; r == nil && l != nil && v.From < l.EndOffset {
				c.Marks = logview.Removed
			}
			d.inView(b, shown, func() { d.drawCell(c, b) })
		default:
			d.drawRecord(k, t.part, r, b, shown)
		}
	}
}
