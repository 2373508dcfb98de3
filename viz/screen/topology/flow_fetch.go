package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// A leader pushes nothing. A follower's Fetch names the offset at which its log ends, and the
// response brings the records from there on. Its next Fetch tells the leader that it has them.
// Both keep to the right of the records, so that they cover none.

// asksUntil is the share of a copy's time in which its Fetch travels.
const asksUntil = 0.4

// turnsAt is the share of its way at which a copy is level with its follower's log.
const turnsAt = 0.6

// showsFetch is false for a copy that passes too quickly for its Fetch to be read. Steps draw their
// own messages.
func (f *flow) showsFetch(index int) bool {
	const secondsLeast = 0.6
	window := f.windows[index]
	return f.in.Step.Events[index].Kind == event.Fetched && f.in.Steps == nil && !f.in.Reduced &&
		float32((window.To-window.From)*f.in.Beat.Dur) >= secondsLeast
}

// drawFetches draws the requests that are on their way, and the responses with records.
func (f *flow) drawFetches() {
	for i := range f.windows {
		e, elapsed := &f.in.Step.Events[i], f.elapsed(i)
		switch {
		case f.showsFetch(i) && elapsed > 0 && f.progress(i) == 0:
			f.drawFetch(partitionOf(e), e.Node, e.From, f.asked(i))
		case f.showsFetch(i) && elapsed > 0 && f.progress(i) < 1:
			f.drawFetchResponse(partitionOf(e), e.Node, e.From, f.progress(i))
		case e.Kind == event.HighWatermarkMoved && f.draws(partWatermarks):
			f.drawConfirmingFetch(partitionOf(e))
		}
	}
}

// asked is how far the request for a copy has come. A follower that had caught up has sent it
// before this step, and it has waited at the leader since.
func (f *flow) asked(index int) float32 {
	follower := f.in.Step.Events[index].Node
	isCopy := func(e event.Event) bool { return e.Kind == event.Fetched && e.Node == follower }
	hasArrived := func(m *network.Message) bool {
		return m.Request.Kind == api.Fetch &&
			(m.Answer && m.To == follower || m.Arrived && m.From == follower)
	}
	if slices.ContainsFunc(cluster.MessageList(f.in.Before), hasArrived) &&
		!slices.ContainsFunc(f.in.Step.Events[:index], isCopy) {
		return 1
	}
	return theme.Phase(f.elapsed(index), 0, asksUntil)
}

// drawConfirmingFetch draws the Fetch whose arrival moves the high watermark in this step.
func (f *flow) drawConfirmingFetch(tp api.TP) {
	if f.in.Beat.Fly == 0 || f.in.Steps != nil || f.in.Reduced {
		return
	}
	later := cluster.Fetches(f.in.After, tp.Topic, tp.Partition)
	for _, m := range cluster.Fetches(f.in.Before, tp.Topic, tp.Partition) {
		if !m.Answer && !cluster.Travels(later, m.ID) {
			f.drawFetch(tp, m.Follower, m.Offset, f.in.Beat.Passed(f.in.Phase))
		}
	}
}

// drawLiveFetches draws a machine's requests that ask for records, or that confirm some.
func (f *flow) drawLiveFetches() {
	for _, tp := range f.partitions {
		leader := f.leading(tp)
		for _, request := range cluster.Fetches(f.World, tp.Topic, tp.Partition) {
			m := cluster.MessageNamed(f.World, request.ID)
			isNews := leader != nil &&
				(request.Offset < leader.log.EndOffset || request.Offset > leader.log.HW)
			if !request.Answer && isNews && !f.fails(m) && f.live.Now < m.Due {
				f.drawFetch(tp, request.Follower, request.Offset, f.progressOf(m))
			}
		}
	}
}

// fetchRoute leads from a follower's log to its leader's. It is nil unless both are drawn.
func (f *flow) fetchRoute(tp api.TP, follower api.NodeID) (l *shownLog, route []draw.Pt) {
	logs, leader := f.logsOfPartition(tp), f.leading(tp)
	at := slices.IndexFunc(logs, func(l *shownLog) bool { return l.id == follower })
	if at < 0 || leader == nil || leader == logs[at] {
		return nil, nil
	}
	return logs[at],
		f.BetweenBrokers(logs[at].row.box, leader.row.box, slices.Index(f.partitions, tp))
}

// The stroke and the head of a Fetch's arrow, in points.
const fetchStroke, fetchHead = 3, 11

func (f *flow) drawFetchArrow(pen draw.Style, path []draw.Pt) {
	last := len(path) - 1
	if draw.Length(path, false) > fetchHead && path[last] != path[last-1] {
		f.Line(pen.MayCross(), path...)
		logview.Arrowhead(f.Kit, path[last-1], path[last], fetchHead,
			draw.Fill(pen.Edge).MayCross())
	}
}

// drawFetch draws a follower's request as an arrow that has grown some of the way to its leader.
// A machine's rows have buttons, and so no room for its label.
func (f *flow) drawFetch(tp api.TP, follower api.NodeID, offset int64, way float32) {
	l, route := f.fetchRoute(tp, follower)
	if route == nil {
		return
	}
	group := draw.Group{ID: "fetch>" + l.object, Role: draw.RoleMessage,
		Say: f.in.Say("flow.fetch-from", "n", offset), Names: subject.PartPrefix + "fetch",
		Box: around(route[1], fetchHead, fetchHead)}
	f.Group(group, func() {
		if f.live == nil {
			route = f.drawFetchLabel(l, offset, route)
		}
		f.At(draw.Fx, func() {
			f.drawFetchArrow(draw.Edge(f.T.Flight.Edge, fetchStroke),
				draw.PathUpTo(route, theme.InOut(way)))
		})
	})
}

// drawFetchResponse draws the way back, dashed as every response is. The log draws its records,
// and the request's label keeps their place until they turn towards it.
func (f *flow) drawFetchResponse(tp api.TP, follower api.NodeID, offset int64, progress float32) {
	const dash, dashGap = 5, 4
	l, route := f.fetchRoute(tp, follower)
	if route == nil {
		return
	}
	slices.Reverse(route)
	group := draw.Group{ID: "fetched>" + l.object, Role: draw.RoleMessage,
		Names: subject.PartPrefix + "fetch", Box: around(route[1], fetchHead, fetchHead)}
	pen := draw.Edge(f.T.Flight.Edge, fetchStroke).Dashed(dash, dashGap)
	f.Group(group, func() {
		f.At(draw.Fx, func() { f.drawFetchArrow(pen, route) })
		if progress < turnsAt {
			slices.Reverse(route)
			f.drawFetchLabel(l, offset, route)
		}
	})
}

// drawFetchCard draws a request at the start of the place that it asks for, unless it would reach
// past a limit. It returns its box, which is then empty.
func (f *flow) drawFetchCard(b draw.Box, offset int64, limit float32) draw.Box {
	const padding, radius = 4, 8
	words := f.T.Words(theme.Body).Bold().In(f.T.Flight.Edge).At(draw.Middle)
	lines := []string{"Fetch", "offset " + number(offset)}
	b.W = max(words.Width(lines[0]), words.Width(lines[1])) + 2*padding
	if b.Right() > limit || b.H < 2*theme.Body+padding {
		return draw.Box{}
	}
	nodeview.InFlight(f.Kit, func() {
		f.Rect(b, f.T.Flight.Style(1.6, radius).MayCross())
		rows := textRows(b, len(lines))
		for i, line := range lines {
			f.TextIn(rows[i], line, words)
		}
	})
	return b
}

// drawFetchLabel draws a follower's request at its offset, if there is room. It returns the route
// from there to the end of the leader's records.
func (f *flow) drawFetchLabel(l *shownLog, offset int64, route []draw.Pt) []draw.Pt {
	place := l.slot(offset)
	place.X = l.window.Left(offset) + l.gap
	if card := f.drawFetchCard(place, offset, route[1].X); !card.Empty() {
		route[0].X = card.Right()
		route[len(route)-1].X = min(l.recordsEnd()+flowGap, route[len(route)-1].X)
	}
	return route
}

// drawFetchedInPlace shows a consumer's request and then its record. Under the brokers, a straight
// way from the leader would cross the followers.
func (f *flow) drawFetchedInPlace(h *heldRecord, place draw.Box) {
	const arrivesFrom = 0.6
	isFirst := slices.ContainsFunc(f.in.Step.Events, func(e event.Event) bool {
		_, isRead := view.ReadOf(&e)
		return isRead && e.From == h.offset
	})
	if isFirst && h.progress > 0 && h.progress < arrivesFrom && h.replaces == nil && !f.in.Reduced {
		logview.Note(f.Kit, "fetch "+h.cell.ID, place,
			func() { f.drawFetchCard(place, h.offset, place.Right()+flowGap) })
	}
	f.fly(h.cell, draw.Box{}, place, theme.Phase(h.progress, arrivesFrom, 1))
}

// recordsEnd is the right edge of the last record in any replica of its partition.
func (l *shownLog) recordsEnd() float32 { return l.slot(l.window.end - 1).Right() }

// copyPlace is where a copy is on its way from the height of its leader to its cell. It passes
// beside the brokers, and shrinks if there is little room.
func (f *flow) copyPlace(l *shownLog, from, to draw.Box, progress float32) draw.Box {
	const widthLeast = 32
	x := min(l.host.Box.Right()+gapLeast, f.W-widthLeast)
	lane := draw.B(x, 0, min(to.W, f.W-x), to.H)
	if lane.W < cellNarrowest {
		lane.H = detourHeight
	}
	y := draw.Lerp(from.Mid().Y, to.Mid().Y, theme.InOut(theme.Phase(progress, 0, turnsAt)))
	lane.Y = y - lane.H/2
	return lane.Lerp(to, theme.InOut(theme.Phase(progress, turnsAt, 1)))
}

// flyCopy draws a record that a Fetch response brings.
func (f *flow) flyCopy(l *shownLog, c logview.Cell, from, to draw.Box, progress float32) {
	if progress == 0 { // its Fetch has yet to reach the leader
		return
	}
	at := f.copyPlace(l, from, to, progress)
	if at.H < to.H/2+detourHeight/2 && c.Value != "" { // its colour tells the key
		c.Say = c.Words()
		c.Relabel(c.Value)
		c.Value = ""
	}
	nodeview.InFlight(f.Kit, func() { c.Draw(f.Kit, at) })
}
