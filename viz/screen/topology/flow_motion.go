package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// landsAt is the share of an event's time in which its records travel. Markers move in the rest.
const landsAt = 0.7

// elapsed is how much of its time the step's event with an index has had, from 0 to 1.
func (f *flow) elapsed(index int) float32 {
	if f.windows == nil {
		return 1
	}
	window := f.windows[index]
	if f.in.Step.Events[index].Kind == event.Appended && window.From <= f.in.Beat.Still() &&
		f.in.Beat.Fly > 0 {
		window.From = 0 // the record is on its way for as long as its request is
	}
	return window.Ease(f.in.Phase)
}

// progress is how far the records of an event have come, from 0 to 1.
func (f *flow) progress(index int) float32 {
	const leavesAt, copiedAt = asksUntil + 0.1, 0.97
	if f.windows != nil && f.showsFetch(index) {
		return theme.Phase(f.elapsed(index), leavesAt, copiedAt)
	}
	return theme.Phase(f.elapsed(index), 0, landsAt)
}

// after is the progress of a marker, which waits until the last of its causes has landed.
func (f *flow) after(isCause func(*event.Event) bool) float32 {
	for i := len(f.windows) - 1; i >= 0; i-- {
		if isCause(&f.in.Step.Events[i]) {
			return theme.InOut(theme.Phase(f.elapsed(i), landsAt, 1))
		}
	}
	return theme.InOut(f.change)
}

// afterWrites is the progress of what follows from the step's writes.
func (f *flow) afterWrites() float32 {
	return f.after(func(e *event.Event) bool {
		return e.Kind == event.Appended && slices.Contains(f.partitions, partitionOf(e))
	})
}

// afterCopies is the progress of what follows from the step's writes and their copies.
func (f *flow) afterCopies() float32 {
	for i, e := range slices.Backward(f.in.Step.Events[:len(f.windows)]) {
		if e.Kind == event.Fetched && slices.Contains(f.partitions, partitionOf(&e)) {
			return theme.InOut(theme.Phase(f.progress(i), 0.9, 1))
		}
	}
	return f.afterWrites()
}

// afterReads is the progress of the pointers of a partition.
func (f *flow) afterReads(tp api.TP) float32 {
	return f.after(func(e *event.Event) bool {
		read, ok := view.ReadOf(e)
		return ok && read.TP == tp
	})
}

// inTurn is the progress of the i-th of n records that one event moves: they leave one by one.
func inTurn(progress float32, i, n int64) float32 {
	const spread = 0.8 // of one record's time, between the first and the last
	if n < 2 || progress == 1 {
		return progress
	}
	return theme.Clamp(progress*(1+spread) - spread*float32(i)/float32(n-1))
}

// fly draws a record on its way between two places, above everything else.
func (f *flow) fly(c logview.Cell, from, to draw.Box, progress float32) {
	if f.in.Reduced || from.Empty() {
		f.Faded(progress, func() { c.Draw(f.Kit, to) })
		return
	}
	nodeview.InFlight(f.Kit, func() { c.Draw(f.Kit, from.Lerp(to, theme.InOut(progress))) })
}

// crossesRecords reports whether the straight way to a cell leads along the log's earlier records.
func (l *shownLog) crossesRecords(from, to draw.Box) bool {
	start := l.window.box.X
	return !from.Empty() && from.Right() < start && to.X > start+to.W
}

// overLog is where a record is on a way that passes above a log and comes down at its end, so that
// it never seems to overwrite another. It shrinks to stay under a ceiling.
func overLog(from, to draw.Box, ceiling, progress float32) draw.Box {
	const risen, descends = 0.25, 0.75
	const heightLeast, heightMost = 24, 40
	height := min(max(to.Y-ceiling, heightLeast), heightMost)
	x := draw.Lerp(from.X, to.X, theme.InOut(theme.Phase(progress, 0, descends)))
	above := draw.B(x, max(to.Y-height, 0), to.W, height)
	from.X = x
	return from.Lerp(above, theme.InOut(theme.Phase(progress, 0, risen))).
		Lerp(to, theme.InOut(theme.Phase(progress, descends, 1)))
}

func partitionOf(e *event.Event) api.TP { return api.TP{Topic: e.Topic, Partition: e.Part} }

// eventAt finds the event of the playing step that writes an offset, on one broker or, with 0, on
// the leader. It returns -1 if there is none.
func (f *flow) eventAt(broker api.NodeID, tp api.TP, offset int64) int {
	if f.windows == nil {
		return -1
	}
	return slices.IndexFunc(f.in.Step.Events, func(e event.Event) bool {
		appends := e.Kind == event.Appended && (broker == 0 || e.Node == broker)
		writes := appends || e.Kind == event.Fetched && e.Node == broker
		return writes && partitionOf(&e) == tp && e.From <= offset && offset <= e.To
	})
}

// arrival tells where the record in a cell comes from, and how far it has come: less than 0 before
// its turn, and 1 once it is there.
func (f *flow) arrival(l *shownLog, offset int64, cell draw.Box) (from draw.Box, progress float32) {
	i := f.eventAt(l.id, l.tp, offset)
	if i < 0 {
		return from, 1
	}
	if f.progress(i) == 0 {
		return from, -1
	}
	e := &f.in.Step.Events[i]
	if sender := f.senderOf(e.Peer); e.Kind == event.Appended && sender != nil {
		from = f.outbox(sender)
	} else if source := f.rowOn(l.tp, e.Peer); e.Kind == event.Fetched && source != nil {
		from = cell.Shift(0, source.box.Y-l.row.box.Y)
	}
	return from, inTurn(f.progress(i), offset-e.From, e.To-e.From+1)
}

// awaitsAcknowledgement reports whether one of the step has yet to reach a producer.
func (f *flow) awaitsAcknowledgement(id api.NodeID) bool {
	for i := range f.windows {
		e := &f.in.Step.Events[i]
		if e.Kind == event.ClientAcked && e.Node.Process() == id && f.elapsed(i) < 1 {
			return true
		}
	}
	return false
}

// drawAcknowledgements draws those that are on their way from a leader to a producer.
func (f *flow) drawAcknowledgements() {
	if !f.draws(partAcks) || f.in.Reduced {
		return
	}
	for i := range f.windows {
		e, progress := &f.in.Step.Events[i], f.elapsed(i)
		if e.Kind != event.ClientAcked || progress == 0 || progress == 1 {
			continue
		}
		l, card := f.leading(partitionOf(e)), f.senderOf(e.Node)
		if l == nil || card == nil {
			continue
		}
		route := f.Route(card, l.linked()) // it goes back along the producer's arrow
		margin := min(detourWidth/2/draw.Length(route, false), 0.5)
		way := draw.PathUpTo(route, draw.Lerp(1-margin, margin, theme.InOut(progress)))
		b := around(way[len(way)-1], detourWidth, detourHeight)
		b.X = max(b.X, 0)
		group := draw.Group{ID: "ack-" + number(i), Role: draw.RoleMessage, Box: b,
			Say: f.in.Say("cluster.acknowledged"), Names: subject.AnyResponse}
		f.Group(group, func() { f.drawSign(b, "OK", f.T.Live) })
	}
}

// drawSign draws a response that is small enough to follow an arrow beside the brokers.
func (f *flow) drawSign(b draw.Box, text string, tint theme.Pair) {
	nodeview.InFlight(f.Kit, func() {
		f.Rect(b, tint.Style(1, flowGap))
		f.TextIn(b, text, f.signWords(tint))
	})
}

func (f *flow) signWords(tint theme.Pair) draw.Words {
	return f.T.Words(theme.Tiny).Bold().In(tint.Edge).At(draw.Middle)
}
