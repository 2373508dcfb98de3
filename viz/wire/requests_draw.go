package wire

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/node"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawBands draws the producer and the leaders, without their records.
func (d *diagram) drawBands() {
	if p := cluster.Producer(d.world(d.client), d.client); p != nil {
		name := p.Client.Name
		card := nodeview.Card{Down: p.Client.Closed,
			Title: nodeview.Text{Forms: []string{d.in.Say("clients.producer", "name", name), name},
				Shape: nodeview.Client},
			Target: nodeview.Target{Object: name, Tip: d.in.Say("net.client-tip"),
				Say:      d.in.Say("net.client", "name", name, "id", d.identity(p)),
				Selected: d.in.Select.Kind == view.SelectClient && d.in.Select.Node == p.ID}}
		tone := view.TonePlain
		switch c := &p.Client; {
		case c.Closed:
			card.Status, tone = node.Stopped.Text(d.in, draw.Words{}), node.Stopped.Tone()
		case !c.Config.EnableIdempotence:
			card.Status.Forms = []string{d.in.Say("requests.not-idempotent")}
		case c.ProducerID.Valid():
			card.Status.Forms = []string{d.in.Say("net.pid", "pid", c.ProducerID.PID)}
		}
		d.band(card, d.sender, tone)
		d.linkTarget(name)
	}
	for _, id := range d.parts {
		card, tone := d.leaderCard(id)
		d.band(card, d.bands[id], tone)
	}
	d.timeArrow()
}

// leaderCard names the leader of a partition, and says what is wrong with it.
func (d *diagram) leaderCard(id partID) (nodeview.Card, view.Tone) {
	leader := cluster.LeaderOf(d.in.After, id.topic, id.part)
	replica := node.ReplicaOf(d.world(leader), leader, id.topic, id.part)
	name := d.in.Say("stage.broker", "n", cluster.Number(leader))
	card := nodeview.Card{Down: replica.Condition == node.Offline,
		Target: replica.Label(d.in, name, theme.Body).Target,
		Title:  nodeview.Text{Forms: []string{name}, Shape: replica.Condition.Shape()},
	}
	card.Status.Forms = []string{d.in.Say("requests.log"), d.in.Say(node.Leader.Key())}
	card.Tip = d.in.Say("net.broker-tip")
	if len(d.parts) > 1 {
		card.Title = nodeview.Text{Forms: []string{d.partName(id)}}
		card.Status.Forms = []string{name}
	}
	state := troubleOf(replica)
	if state == node.Leader {
		return card, view.TonePlain
	}
	card.Status = state.Text(d.in, draw.Words{})
	if len(d.parts) > 1 {
		card.Status.Forms = slices.Insert(card.Status.Forms, 0, name+" · "+card.Status.Forms[0])
	}
	return card, state.Tone()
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

// band draws a card that runs along the whole time axis, with its name at the beginning.
func (d *diagram) band(card nodeview.Card, b draw.Box, tone view.Tone) {
	head, _ := b.CutLeft(headWidth-bandPadding, 0)
	if d.up {
		head, _ = b.CutTop(headHeight, 0)
	}
	d.drawCard(card, b, head, tone)
}

// drawCard draws a card with its name and status in its head. A low head has the status only if
// something is wrong.
func (d *diagram) drawCard(card nodeview.Card, b, head draw.Box, tone view.Tone) {
	line, troubled := min(tagHeight, head.H/2), card.Down || tone != view.TonePlain
	card.Title.Words = d.T.Words(cellText).Bold()
	card.Status.Words = d.T.Words(theme.Body).In(d.T.Mute)
	if card.Down {
		card.Status.Words = card.Status.Words.In(d.T.Ink)
	}
	if tone != view.TonePlain {
		card.Status.Words = card.Status.Words.In(d.in.Pair(tone).Edge)
	}
	d.At(draw.Back, func() { card.Frame(d.Kit, b) })
	card.Mark(d.Kit, head)
	title := draw.B(head.X+7, head.Mid().Y-line, head.W-8, line)
	switch {
	case line == tagHeight || line >= theme.Body+2 && troubled:
		card.Status.Write(d.Kit, title.Shift(0, line))
	case troubled:
		card.Status.Write(d.Kit, head.Pad(4, 0))
		return
	default:
		title.Y, title.H = head.Mid().Y-tagHeight/2.0, tagHeight
	}
	card.Title.Write(d.Kit, title)
}

// linkTarget lets the network between the producer and the first leader be selected.
func (d *diagram) linkTarget(client string) {
	leader := d.logs[d.parts[0]].Node
	b := d.wholeWire()
	if min(b.W, b.H) < draw.TargetMin {
		return
	}
	d.At(draw.Back, func() {
		d.Hit(draw.Hit{Box: b, Line: fmt.Sprintf("select %s/%s", client, leader),
			Tip: d.in.Say("net.conn-tip"),
			Say: d.in.Say("net.conn", "client", client, "n", int(leader),
				"state", d.connectionWords(d.world(d.client), d.client, leader))})
	})
	q := &d.in.Select
	d.chosen(b.Inset(4), q.Kind == view.SelectLink && q.Node == d.client && q.ID == int64(leader))
}

// timeArrow shows in which direction time runs.
func (d *diagram) timeArrow() {
	const length, head = 26, 6
	gap, words := d.wire(0, 0), d.T.Words(theme.Body).In(d.T.Mute)
	text := d.in.Say("requests.time")
	width := words.Width(text)
	b := draw.B(d.area.X+7, gap.Mid().Y-tagHeight/2, width+1, tagHeight)
	from := draw.P(b.Right()+6, b.Mid().Y)
	to, side := draw.P(from.X+length, from.Y), draw.Right
	if d.up {
		b.X, b.Y = gap.Mid().X-width/2, d.area.Y
		from = draw.P(gap.Mid().X, b.Bottom()+2)
		to, side = draw.P(from.X, from.Y+length/2), draw.Down
	}
	if max(gap.W, gap.H) < tagHeight || d.up && gap.W < width+4 {
		return
	}
	d.At(draw.Labels, func() {
		d.TextIn(b, text, words)
		d.Line(draw.Edge(d.T.Mute, 1.2), from, between(from, to, 0.8))
		d.Triangle(to, side, head, draw.Fill(d.T.Mute))
	})
}

func (d *diagram) drawPlot() {
	for i := range d.pauses {
		d.drawPause(&d.pauses[i])
	}
	for i := range d.stored {
		d.drawStored(&d.stored[i])
	}
	for i := range d.unsent {
		d.drawUnsent(&d.unsent[i])
	}
	for _, s := range d.signs {
		d.drawSign(s)
	}
	for i := range d.trips {
		d.drawTrip(i)
	}
	for _, drawTag := range d.tags {
		drawTag()
	}
	d.drawWaiting()
	d.drawCut()
}

// drawPause shades the network while the producer waits, and says for how long.
func (d *diagram) drawPause(p *pause) {
	b := d.wire(p.from, p.to)
	if b.Meet(d.window).Empty() {
		return
	}
	tint := d.T.Wait
	if p.step < d.labelled {
		tint = d.T.Plain
	}
	ground := d.T.Paper.Mix(tint.Fill, 0.5)
	d.At(draw.Back, func() { d.Rect(b.Inset(2), draw.Fill(ground).Round(6)) })
	if p.step < d.labelled || p.to-p.from < d.pause*0.8 {
		return
	}
	span := i18n.Duration(d.in.Lang, twoDigits(p.span.MS()))
	forms := [][]string{{span}}
	if p.retries > 0 {
		forms = [][]string{{span, d.in.Say("requests.retries", "n", p.retries)}, {span}}
	}
	d.labels = append(d.labels, label{at: b.Mid(), forms: forms, ink: tint.Edge, rank: rankPause,
		ground: ground})
}

// twoDigits rounds a number to two significant digits.
func twoDigits(n int64) int64 {
	unit := int64(1)
	for n/unit >= 100 {
		unit *= 10
	}
	return (n + unit/2) / unit * unit
}

func (d *diagram) drawStored(s *stored) {
	first := s.records[0]
	if d.in.Cue.About(s.part.topic, s.part.part, first) {
		shown := d.arrived(s.part, first.Offset)
		d.drawRecord(s.part, first, d.leaderCell(s.part, s.at, 0, 1), shown)
		return
	}
	tiles := s.records[max(len(s.records)-tilesMost, 0):]
	// A run inside the log is not counted in the pile of earlier records.
	if had := d.logs[s.part].Had; len(had) > 0 && first.Offset > had[0].Offset {
		for _, r := range s.records {
			tile := logview.TileBox(d.leaderCell(s.part, s.at, 0, 1))
			d.recordAt[recordID{s.part, r.Offset}] = tile
		}
	}
	for i, r := range tiles {
		at := s.at - s.width/2 + (float32(i)+0.5)*d.tile
		b := logview.TileBox(d.leaderCell(s.part, at, 0, 1))
		if length := d.tile * d.stretch * 0.75; d.up {
			b = around(b.Mid(), draw.P(b.W, length))
		} else {
			b = around(b.Mid(), draw.P(length, b.H))
		}
		d.recordAt[recordID{s.part, r.Offset}] = b
		d.inView(b, d.arrived(s.part, r.Offset), func() {
			d.At(draw.Boxes, func() { d.Rect(b, draw.Fill(d.T.Card.Mix(d.T.Mute, 0.25)).Round(2)) })
			d.logRow(s.part).Target(r, b, "")
		})
	}
}

// drawEarlier draws the records that have scrolled out of a log as a pile beside its name.
func (d *diagram) drawEarlier() {
	const width = 34
	for _, id := range d.parts {
		count, band := 0, d.bands[id]
		for _, r := range d.logs[id].Had {
			b, drawn := d.recordAt[recordID{id, r.Offset}]
			if !drawn || !d.window.Holds(b, scrollFade) {
				count++
			}
		}
		b := around(draw.P(d.window.X-width/2-1, band.Mid().Y), draw.P(width, lowCell))
		if d.up {
			b = draw.B(band.Right()-width-3, band.Y+1, width, lowCell-3)
		}
		if count > 0 && band.W > headWidth-bandPadding*2 {
			logview.Pile(d.Kit, b, count, d.T.Plain.Style(1, 5), theme.Body)
		}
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
	if d.marks[id][r.Offset] == cellAgain && !d.in.Cue.Question {
		c.Marks |= logview.Duplicate
	}
	c.Px = cellText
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
	c.Draw(d.Kit, b)
}

// drawRecord draws a record of a log, with its offset if it is the subject.
func (d *diagram) drawRecord(id partID, r *view.Record, b draw.Box, shown float32) {
	c := d.logCell(id, r)
	d.recordAt[recordID{id, r.Offset}] = b
	d.inView(b, shown, func() {
		d.drawCell(c, b)
		d.logRow(id).Target(r, ui.Target(b.Inset(3)), "")
		offset := draw.B(b.X, b.Bottom()+2, b.W, d.margin)
		if d.up {
			offset = draw.B(b.Right()+4, b.Y, d.bands[id].Right()-b.Right()-4, b.H)
		}
		if !c.Quiet && !offset.Empty() {
			logview.Offset(d.Kit, offset, r.Offset, r.Offset+1, theme.Body)
			d.taken = append(d.taken, around(offset.Mid(), draw.P(22, tagHeight)))
		}
	})
}

// sentCell is the cell of a record that the producer holds.
func (d *diagram) sentCell(b *batchCells, i int) logview.Cell {
	r := &b.records[i]
	record := view.Record{Key: r.Key, Value: r.Value, NoKey: r.NoKey}
	if r.Null {
		record.Kind = view.KindTombstone
	}
	c := d.in.Cell(b.part.topic, &record)
	c.Px, c.Quiet = cellText, !d.about(b, i)
	return c
}

// drawBatch draws a batch on the producer's side, and returns its box.
func (d *diagram) drawBatch(b *batchCells, marks logview.Mark, shown float32) draw.Box {
	n := b.cellCount()
	box := d.senderCell(b.at, 0, n).Join(d.senderCell(b.at, n-1, n))
	for i := range n {
		cell := d.senderCell(b.at, i, n)
		d.inView(cell, shown, func() {
			if len(b.records) != n {
				logview.Pile(d.Kit, cell, len(b.records), d.T.Plain.Style(1, 5), cellText)
				return
			}
			c := d.sentCell(b, i)
			c.Marks = marks
			if c.Quiet && marks == logview.Lost {
				c.Marks = logview.Removed
			}
			c.Draw(d.Kit, cell)
		})
	}
	if n > 1 && d.window.Has(box.Mid()) {
		d.Faded(shown, func() {
			d.At(draw.Links, func() { d.Rect(box.Inset(-2), draw.Edge(d.T.Mute, 1).Round(9)) })
		})
	}
	if target := box.Meet(d.window); min(target.W, target.H) >= draw.TargetMin {
		hit := draw.Hit{Box: target, Tip: d.named(&row{seq: -1, recs: b.records})}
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
	return box
}

func (d *diagram) drawUnsent(u *unsent) {
	marks, text, ink := logview.Unreadable, "requests.buffered", d.T.Mute
	if u.blocked {
		text = "requests.blocked"
	}
	if u.lost {
		marks, text, ink = logview.Lost, "requests.never-sent", d.T.Gone.Edge
	}
	box := d.drawBatch(&u.batchCells, marks, u.shown)
	if !u.lost || u.step >= d.labelled {
		d.tag(box, u.shown, ink, d.in.Say(text))
	}
}

// drawSign draws an event of the producer as a word in its band.
func (d *diagram) drawSign(s sign) {
	b := d.senderCell(s.at, 0, 1)
	b = around(b.Mid(), draw.P(d.signWidth(s.text), lowCell))
	if d.up {
		b.X = max(min(b.X, d.senderEdge()-b.W-2), d.sender.X+2)
	}
	tint := d.in.Pair(s.tone)
	d.inView(b, s.shown, func() {
		if s.step < d.labelled {
			d.At(draw.Boxes, func() { d.Circle(b.Mid(), 3, draw.Fill(d.T.Line)) })
			return
		}
		d.At(draw.Boxes, func() { d.Rect(b, draw.Fill(tint.Fill).Round(lowCell/2)) })
		words := d.T.Words(theme.Body).Bold().In(tint.Edge).At(draw.Middle)
		view.Whole(d.Kit, b.Pad(1, 0), words, d.in.Say(s.text))
	})
	if s.config != "" && s.step >= d.labelled {
		d.tag(d.senderCell(s.at, 0, 1), s.shown, tint.Edge, s.config)
	}
}

// drawWaiting ends the producer's band with what it is waiting for, if no message shows that.
func (d *diagram) drawWaiting() {
	w, step := d.world(d.client), d.step
	if w != d.in.After {
		step--
	}
	lost := slices.ContainsFunc(d.trips, func(t *trip) bool {
		return d.reached(t.Lost) >= 1 && d.last == t.Lost
	})
	long := len(d.pauses) > 0 && d.pauses[len(d.pauses)-1].step == d.step
	for _, r := range d.rowsOf(w, step, d.client) {
		if r.state == rowWaits && d.left(&r) > 0 || r.state == rowSent && (lost || long) &&
			d.last.Step <= step {
			at := max(d.producer.free, d.producer.last+d.tick) + d.pitch/2/d.stretch
			d.drawSign(sign{text: "requests.waiting", tone: view.ToneWait, at: at, shown: 1,
				step: max(d.labelled, d.step)})
			return
		}
	}
}

// drawCut marks a cut link to a leader, at the last record that could not be sent over it.
func (d *diagram) drawCut() {
	i := slices.IndexFunc(d.parts, func(id partID) bool {
		return cluster.Cut(d.world(d.client), d.client, d.logs[id].Node)
	})
	if i < 0 {
		return
	}
	at := d.producer.last
	if n := len(d.unsent); n > 0 && (!d.unsent[n-1].lost || d.last.Step == d.unsent[n-1].step) {
		at = d.unsent[n-1].at
	}
	from, to := d.point(at, d.senderEdge()), d.point(at, d.leaderEdge(d.parts[0]))
	logview.CutLink(d.Kit, from, to)
	if i > 0 { // it passes over the first log
		style := draw.Edge(d.T.Gone.Edge, 2).Dashed(4, 3)
		d.arrowLine(style, to, d.point(at, d.leaderEdge(d.parts[i])), false)
	}
	d.taken = append(d.taken, around(between(from, to, 0.5), draw.P(20, 20)))
	d.say(between(from, to, 0.5), d.T.Gone.Edge, rankFault, d.in.Say("net.conn-cut-short"))
}
