package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// A machine's messages are drawn where the network has them: the records of a Produce request on
// their way to the end of a log, its response on the way back, and the records of a fetch.

func isMessageKind(object string) bool {
	return object == subject.AnyRequest || object == subject.AnyResponse
}

// flying lists the messages that have left, and have yet to arrive.
func (l *Live) flying() (list []*network.Message) {
	for _, w := range l.Worlds {
		for _, m := range cluster.MessageList(w) {
			isSame := func(other *network.Message) bool { return other.ID == m.ID }
			underWay := !m.Arrived && m.Sent <= l.Now && l.Now < m.Due
			if underWay && !slices.ContainsFunc(list, isSame) {
				list = append(list, m)
			}
		}
	}
	return list
}

// batchesOf lists the batches that a message brings to a partition's log.
func batchesOf(m *network.Message, tp api.TP) (batches []*record.Batch) {
	if m.Request.Kind == api.Produce && !m.Answer {
		for i := range m.Request.Parts {
			if part := &m.Request.Parts[i]; part.TP == tp {
				batches = append(batches, &part.Data)
			}
		}
	}
	if !m.Answer || !m.To.IsBroker() {
		return batches
	}
	body, _ := m.Response.Body.(*api.FetchResponse)
	for i := 0; body != nil && i < len(body.Parts); i++ {
		for j := 0; body.Parts[i].TP == tp && j < len(body.Parts[i].Batches); j++ {
			batches = append(batches, &body.Parts[i].Batches[j])
		}
	}
	return batches
}

// cargo lists the last few records that a message brings to a log, at the offsets that they will
// get there.
func (f *flow) cargo(m *network.Message, l *shownLog) (records []view.Record) {
	if m.To != l.id {
		return nil
	}
	for _, batch := range batchesOf(m, l.tp) {
		all := f.in.Cache.Batch(batch).Records
		records = append(records, all[max(len(all)-l.window.count, 0):]...)
	}
	for i := 0; !m.Answer && i < len(records); i++ {
		records[i].Offset = l.log.EndOffset + int64(f.expected(l.tp, m)+i)
	}
	return records[max(len(records)-l.window.count, 0):]
}

// expected counts the records that Produce requests are bringing to a partition ahead of one of
// them or, if that is nil, in all.
func (f *flow) expected(tp api.TP, before *network.Message) (count int) {
	for _, m := range cluster.MessageList(f.World) {
		isBehind := before != nil && m.ID >= before.ID
		if m.Answer || m.Arrived || f.fails(m) || isBehind {
			continue
		}
		for _, batch := range batchesOf(m, tp) {
			count += len(f.in.Cache.Batch(batch).Records)
		}
	}
	return count
}

// slot is the cell of an offset in a log or, if that is out of view, the nearest one.
func (l *shownLog) slot(offset int64) draw.Box {
	w := l.window
	x := min(w.Left(offset), w.box.Right()-w.Pitch)
	return l.cellIn(draw.B(max(x, w.box.X), w.box.Y, w.Pitch, w.box.H))
}

// drawLanded draws the records that have reached a log since its world's moment. They have the
// place and the name that the next world gives them, so that they stay in view. A retry that the
// broker recognises has none.
func (f *flow) drawLanded(row *logrow.Row, l *shownLog) {
	for _, m := range cluster.MessageList(f.World) {
		if m.Arrived || m.Due > f.live.Now || f.fails(m) || f.in.Steps != nil {
			continue
		}
		for _, r := range f.cargo(m, l) {
			written := logrow.RecordAt(f.in, l.in(f.live.Worlds[0]), r.Offset)
			if b := l.boxOf(r.Offset); written != nil && !b.Empty() && r.Offset >= l.log.EndOffset {
				f.in.DrawCell(f.Kit, f.cellOf(row, written), b)
			}
		}
	}
}

// fails reports whether a message will not arrive.
func (f *flow) fails(m *network.Message) bool {
	return m.Lost != why.None || cluster.Cut(f.World, m.From, m.To) ||
		m.To.IsBroker() && !cluster.Up(f.World, m.To)
}

// progressOf is the share of its way that a message has come. One that is held back creeps.
func (f *flow) progressOf(m *network.Message) float32 {
	if f.in.Reduced {
		return 0.5
	}
	return float32(f.live.Now-m.Sent) / float32(m.Due-m.Sent)
}

func (f *flow) drawMessages() {
	if p := f.requester(); p != nil && len(f.logs) > 0 {
		f.drawRequests(p, f.logs[0])
		return
	}
	if !f.in.Steps.HidesMessages() {
		f.drawLiveFetches()
		f.drawInFlight()
	}
	for _, step := range f.live.Recent {
		for _, e := range step.Events {
			if e.Kind == event.Lost && e.Why == why.DroppedByCommand {
				f.drawLostEvent(&e)
			}
		}
	}
}

func (f *flow) drawInFlight() {
	for _, m := range f.live.flying() {
		drawn := 0 // of its records
		for _, l := range f.logs {
			isAnswer := m.Request.Kind == api.Produce && m.From == l.id &&
				m.Request.Parts[0].TP == l.tp
			if sender := f.senderOf(m.To); isAnswer && sender != nil {
				f.drawResponse(m, l, sender)
			}
			for _, r := range f.cargo(m, l) {
				f.drawCargo(m, l, &r, drawn)
				drawn++
			}
		}
	}
}

// drawLostEvent keeps the cross of a message that a move has dropped.
func (f *flow) drawLostEvent(e *event.Event) {
	sender := cmp.Or(f.senderOf(e.Node), f.senderOf(e.Peer))
	if l := f.leading(f.partitions[0]); l != nil && sender != nil {
		slot := l.slot(l.log.EndOffset)
		if f.senderOf(e.Peer) != nil { // a response
			slot = l.slot(l.log.EndOffset - 1)
		}
		f.drawLoss(e.Msg, sender, slot)
	}
}

// departure is where a producer's records leave for a slot: right above it, under the card.
func departure(card *planner.Card, slot draw.Box) draw.Box {
	slot.Y = card.Box.Bottom()
	return slot
}

func (f *flow) drawCargo(m *network.Message, l *shownLog, r *view.Record, index int) {
	to := l.slot(r.Offset)
	from := to
	sender := f.senderOf(m.From)
	if sender != nil {
		from = departure(sender, to)
	} else if source := f.rowOn(l.tp, m.From); source != nil {
		from = to.Shift(0, source.box.Y-l.row.box.Y)
	}
	if m.Lost != why.None {
		if sender != nil {
			f.drawLoss(m.ID, sender, to)
		}
		return
	}
	cell, at := f.in.Cell(l.tp.Topic, r), from.Lerp(to, f.progressOf(m))
	cell.ID = network.MessageName(m.ID) + "-" + number(index)
	if !m.Answer {
		cell.Names = subject.AnyRequest
	}
	if f.takesDetours() {
		at = f.drawDetour(m, cell, from.Mid().Y, l, r.Offset)
	} else {
		nodeview.InFlight(f.Kit, func() { cell.Draw(f.Kit, at) })
	}
	if index == 0 && !m.Answer && !at.Empty() {
		f.offerOn(subject.AnyRequest, m, at, from.Join(to))
	}
}

// responseSlot is the cell from which a response rises: that of the record which it acknowledges.
func responseSlot(m *network.Message, l *shownLog) draw.Box {
	for _, part := range m.Response.Parts {
		if part.TP == l.tp && !rejected(part) && part.BaseOffset >= 0 {
			return l.slot(part.BaseOffset)
		}
	}
	return l.slot(l.log.EndOffset)
}

// drawResponse draws a Produce response on its way up to its producer.
func (f *flow) drawResponse(m *network.Message, l *shownLog, card *planner.Card) {
	const tokenWidth, tokenHeight = 44, 26
	slot := responseSlot(m, l)
	from := around(draw.P(slot.Mid().X, slot.Y-tokenHeight/2), tokenWidth, tokenHeight)
	to := around(draw.P(slot.Mid().X, card.Box.Bottom()), tokenWidth, tokenHeight)
	if m.Lost != why.None {
		f.drawLoss(m.ID, card, slot)
		return
	}
	text, tint := "OK", f.T.Live
	if slices.ContainsFunc(m.Response.Parts, rejected) {
		text, tint = f.in.Say("cluster.error"), f.T.Gone
	}
	at := from.Lerp(to, f.progressOf(m))
	paint := func() { stage.DrawToken(f.Kit, at.Mid(), text, tint, theme.Body) }
	if f.takesDetours() { // it goes back along the producer's arrow
		sign := text
		if f.signWords(tint).Width(text) > detourWidth {
			sign = "×"
		}
		at = f.detour(draw.Left, from.Mid().Y, to.Mid().Y, f.progressOf(m))
		if at.Empty() {
			return
		}
		paint = func() { f.drawSign(at, sign, tint) }
	}
	group := draw.Group{ID: network.MessageName(m.ID), Role: draw.RoleMessage, Say: text, Box: at,
		Names: subject.AnyResponse}
	f.Group(group, paint)
	f.offerOn(subject.AnyResponse, m, at, from.Join(to))
}

// drawLoss draws a cross between a producer and a cell, where a message has broken.
func (f *flow) drawLoss(message int64, sender *planner.Card, slot draw.Box) {
	const radius = 13
	at := draw.P(slot.Mid().X, (sender.Box.Bottom()+f.hosts[0].Box.Y)/2)
	group := draw.Group{ID: network.MessageName(message), Role: draw.RoleMessage,
		Say: f.in.Say("cell.lost"), Box: around(at, 2*radius, 2*radius)}
	f.losses = append(f.losses, group.Box)
	f.Group(group, func() {
		f.At(draw.Fx, func() { // at rest, so that a countdown keeps clear of it
			f.Circle(at, radius, f.T.Gone.Style(1.6, 0))
			f.Icon(ui.Cross, at, radius, f.T.Gone.Edge)
		})
	})
}

// besideLosses returns the widest part of a label's room that no cross of a lost message covers.
func (f *flow) besideLosses(room draw.Box) draw.Box {
	for _, cross := range f.losses {
		if room.Meet(cross).Empty() {
			continue
		}
		left, right := cross.X-room.X, room.Right()-cross.Right()
		if right > left {
			room.X = cross.Right() + flowGap
		}
		room.W = max(left-flowGap, right-flowGap, 0)
	}
	return room
}

// offerOn draws the moves of a message beside it, if it is the one that they would act on. Their
// target is its whole way, so that it holds still under a finger.
func (f *flow) offerOn(kind string, m *network.Message, at, way draw.Box) {
	if cluster.OldestProduce(f.live.Worlds[1], m.Answer) != m.ID {
		return
	}
	lane := f.Row(rowLane).Pad(0, invite.Height/2) // so that they cover no actor
	y := max(min(at.Mid().Y, lane.Bottom()), lane.Y)
	for _, move := range f.in.Moves.On(kind) {
		width := move.Width(f.T) // the label prefers the left: later messages fly at the right
		button := draw.B(at.X-invite.Gap-width, y-invite.Height/2, width, invite.Height)
		if button.X < f.Body.X {
			button.X = at.Right() + invite.Gap
		}
		if !m.Answer && cluster.OldestProduce(f.live.Worlds[1], true) != 0 {
			move.Target(f.Kit, way) // the lane has room for one label, which is the response's
			continue
		}
		f.Faded(0.999, func() { move.Paint(f.Kit, button) }) // other messages may pass it
		move.Target(f.Kit, way.Join(draw.B(button.X, way.Y, width, way.H)))
	}
}
