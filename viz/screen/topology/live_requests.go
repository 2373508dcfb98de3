package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// With the part "requests", a machine has the marks of the screen "producer": each batch stays in
// its producer under its numbers, a request is an arrow, and a response a dashed one.

const partRequests = "requests"

// The heights of the batches' row in the producer, and of the network under it, in points.
const (
	batchHeight = 40
	batchesRow  = logview.MarkerHeight + batchHeight + cellGap
	networkRow  = 70
)

// drawsRequests is true of a machine that names the part, and has one producer and one log.
func (c *cast) drawsRequests() bool {
	hasOneLog := len(c.partitions) == 1 && len(c.partitions[0].replicas) == 1
	return c.live && c.names(partRequests) && len(c.producers) == 1 && hasOneLog
}

// requester is the producer whose requests are drawn, or nil.
func (f *flow) requester() *world.Producer {
	if !f.withLedgers && (!f.withRequests || len(f.Producers) == 0 || f.Row(rowLane).Empty()) {
		return nil
	}
	return f.World.Producer(f.Producers[0].Client.Name)
}

// withBatchesRow returns a producer's card, extended into the lane.
func withBatchesRow(card planner.Card) *planner.Card {
	card.Box.H += batchesRow
	return &card
}

// requesterStatus is the time until a producer gives up a request, or else its ID. In the step
// in which it gives up, it says so.
func (f *flow) requesterStatus(p *world.Producer) nodeview.Text {
	words := f.T.Words(theme.Body)
	if f.hasMark(stepview.TimedOut) {
		return nodeview.Text{Words: words.Bold().In(f.T.Gone.Edge),
			Forms: []string{f.in.Say("flow.timed-out")}}
	}
	for _, d := range f.World.Deadlines() {
		if d.Kind == world.RequestTimeout && d.Node == p.ID {
			return nodeview.Text{Words: words.In(f.T.Wait.Edge),
				Forms: []string{f.in.Say("flow.timeout", "ms", f.secondsUntil(d.At).MS())}}
		}
	}
	status := nodeview.Text{Words: words.In(f.T.State.Edge)}
	if id := p.Client.ProducerID; id.Valid() {
		status.Forms = []string{f.in.Say("net.pid", "pid", id.PID)}
	} else if p.Client.Config.EnableIdempotence {
		status.Forms = []string{f.in.Say("flow.no-pid")}
	}
	return status
}

// secondsUntil rounds a wait up.
func (f *flow) secondsUntil(at api.Time) api.Span {
	return max((api.Span(at-f.live.Now)+api.Second-1)/api.Second, 1) * api.Second
}

// needsOffsets reports whether a request is on its way that the leader is going to write.
func needsOffsets(a *world.Attempt) bool {
	isOnItsWay := a.Message != nil && !a.Message.Answer && !a.Accepted
	return isOnItsWay && (a.Offset < 0 || a.Batch.BaseSeq < 0)
}

// destination is the offset at which an attempt meets a log, which will have an end by then.
func destination(a *world.Attempt, all []world.Attempt, end int64) int64 {
	if a.Offset >= 0 && !needsOffsets(a) {
		return a.Offset
	}
	offset := end
	for i := range all {
		if other := &all[i]; a.Message != nil && needsOffsets(other) &&
			other.Message.ID < a.Message.ID {
			offset += int64(len(other.Batch.Records))
		}
	}
	return offset
}

// isCrowded reports whether slanted arrows would hide each other's labels, or that of a loss.
func isCrowded(attempts []world.Attempt) bool {
	const slantedMost = 2
	return len(attempts) > slantedMost ||
		slices.ContainsFunc(attempts, func(a world.Attempt) bool { return a.Lost })
}

// drawRequests draws a producer's batches, from above the oldest one's place in the log.
func (f *flow) drawRequests(p *world.Producer, l *shownLog) {
	attempts, w := f.World.Attempts(p), l.window
	end := f.drawAbandoned(attempts, l, f.Producers[0].Box.Bottom()+batchesRow)
	left, first := int(p.Pending()), end
	if len(attempts) > 0 && attempts[0].Offset >= 0 {
		first = attempts[0].Offset
	}
	room := min(max(left, 1), w.count)
	place := l.slot(first)
	place.X = min(place.X, w.box.Right()-float32(room)*w.Pitch+l.gap/2)
	place.Y, place.H = f.Producers[0].Box.Bottom()+logview.MarkerHeight-gapLeast, batchHeight
	if left == 0 {
		f.drawVacancy(place)
	} else if left > room {
		room-- // for their count
	}
	for i := 0; i < len(attempts) && room > 0; i++ {
		a := &attempts[i]
		count := min(len(a.Batch.Records), room)
		whole := f.drawBatch(a, place, count, w.Pitch)
		door := draw.P(l.slot(destination(a, attempts, end)).Mid().X, l.host.Box.Y)
		if isCrowded(attempts) {
			door.X = whole.Mid().X
		}
		f.drawAttempt(a, draw.P(whole.Mid().X, whole.Bottom()), door)
		place.X += float32(count) * w.Pitch
		left, room = left-count, room-count
	}
	if left > 0 {
		f.label(place, f.T.Words(theme.Body).Bold().At(draw.Middle), "+"+number(left))
	}
}

// drawAbandoned draws requests that outlive their process, and returns the log's end after them.
func (f *flow) drawAbandoned(attempts []world.Attempt, l *shownLog, top float32) (end int64) {
	end = l.log.EndOffset
	for _, m := range cluster.MessageList(f.World) {
		records := f.cargo(m, l)
		bringsRecords := len(records) > 0 && !m.Arrived && !f.fails(m)
		isAttempt := func(a world.Attempt) bool { return a.Message == m }
		if !bringsRecords || f.in.Steps.Tells(m.ID) || slices.ContainsFunc(attempts, isAttempt) {
			continue
		}
		cell, x := f.in.Cell(l.tp.Topic, &records[0]), l.slot(end).Mid().X
		f.drawToken(m, draw.P(x, top), draw.P(x, l.host.Box.Y), cell.Value, cell.Tint)
		end += int64(len(records))
	}
	return end
}

// drawBatch draws the first records of a batch under their numbers, and returns their box.
func (f *flow) drawBatch(a *world.Attempt, place draw.Box, count int, pitch float32) draw.Box {
	const frameGap, frameRadius = 1.5, 8
	whole := place
	for i := range count {
		cell := f.batchCell(a.Batch, i)
		cell.ID = "send-" + number(int64(a.Batch.Records[i].Send))
		f.in.DrawCell(f.Kit, cell, place)
		if a.Batch.BaseSeq >= 0 {
			f.sequenceBadge(cell.ID, int64(a.Batch.BaseSeq)+int64(i), pitch).
				Badge(f.Kit, draw.P(place.Mid().X, place.Y-logview.MarkerHeight/2))
		}
		whole = whole.Join(place)
		place.X += pitch
	}
	if count > 1 {
		frame := draw.Edge(f.T.Mute, 1).Round(frameRadius).MayCross()
		f.At(draw.Links, func() { f.Rect(whole.Inset(-frameGap), frame) })
	}
	return whole
}

// drawAttempt draws what is between a batch and the door of its leader.
func (f *flow) drawAttempt(a *world.Attempt, batch, door draw.Pt) {
	const requestStroke, responseStroke, dash, dashGap = 2.2, 1.6, 5, 4
	if !a.Lost && a.Message == nil || f.isTold(a, batch, door) {
		return
	}
	kind, from, to := subject.AnyRequest, batch, door
	pen := draw.Edge(f.T.Flight.Edge, requestStroke).MayCross()
	if a.Lost && a.Accepted || !a.Lost && a.Message.Answer {
		kind, from, to = subject.AnyResponse, door, batch
		pen = draw.Edge(f.T.Flight.Edge, responseStroke).Dashed(dash, dashGap).MayCross()
	}
	group := draw.Group{ID: kind + "-" + number(int64(a.Batch.Request)), Role: draw.RoleMessage,
		Names: kind, Box: around(from, flowGap, 1).Join(around(to, flowGap, 1)),
		Say: sentence(f.in.Say("move."+kind), f.batchCell(a.Batch, 0).Value)}
	if a.Lost {
		text := f.in.Say("net.lost-" + kind)
		group.ID, group.Say = "lost-"+group.ID, sentence(text, f.batchCell(a.Batch, 0).Value)
		f.Group(group, func() { f.drawBroken(pen, from, to, text) })
		return
	}
	f.Group(group, func() { f.drawUnderWay(a, pen, from, to) })
}

func between(from, to draw.Pt, share float32) draw.Pt {
	return draw.P(draw.Lerp(from.X, to.X, share), draw.Lerp(from.Y, to.Y, share))
}

// drawUnderWay draws the arrow of a message, along which its label travels.
func (f *flow) drawUnderWay(a *world.Attempt, pen draw.Style, from, to draw.Pt) {
	const head = 9
	f.At(draw.Links, func() {
		f.Line(pen, from, to)
		logview.Arrowhead(f.Kit, from, to, head, draw.Fill(pen.Edge).MayCross())
	})
	cell := f.batchCell(a.Batch, 0)
	text, tint := cell.Value, cell.Tint
	switch m := a.Message; {
	case m.Answer && slices.ContainsFunc(m.Response.Parts, rejected):
		text, tint = f.in.Say("cluster.error"), f.T.Gone
	case m.Answer:
		text, tint = "OK", f.T.Live
	case a.Batch.Attempts > 0:
		text = f.in.Say("requests.retry")
	case len(a.Batch.Records) > 1:
		text += "…"
	}
	f.drawToken(a.Message, from, to, text, tint)
}

// drawToken draws the label of a message where it is now, clear of both ends of its way.
func (f *flow) drawToken(m *network.Message, from, to draw.Pt, text string, tint theme.Pair) {
	const starts, ends = 0.2, 0.74
	share := draw.Lerp(starts, ends, theme.Clamp(f.progressOf(m)))
	stage.DrawToken(f.Kit, between(from, to, share), text, tint, theme.Tiny)
}

// drawBroken ends the way of a message in a cross, and writes a text in the rest of that way.
func (f *flow) drawBroken(pen draw.Style, from, to draw.Pt, text string) {
	const lineEnds, crossAt, textAt, crossSize, textWidth = 0.26, 0.35, 0.66, 16, 57
	const rowHeight = 15
	f.At(draw.Links, func() {
		f.Line(pen, from, between(from, to, lineEnds))
		f.Icon(ui.Cross, between(from, to, crossAt), crossSize, f.T.Gone.Edge)
	})
	words := f.T.Words(theme.Tiny).In(f.T.Gone.Edge).At(draw.Middle)
	rows := planner.Wrap(text, words, textWidth)
	b := around(between(from, to, textAt), textWidth, float32(len(rows))*rowHeight)
	if cross := between(from, to, crossAt).Y; to.Y < cross { // its lane may be low
		b.Y = min(b.Y, cross-crossSize/2-b.H)
	} else {
		b.Y = max(b.Y, cross+crossSize/2)
	}
	f.At(draw.Labels, func() { f.writeRows(b, rows, words) })
}
