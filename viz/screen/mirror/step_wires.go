package mirror

import (
	"slices"

	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/stepview"
)

// carries declares the way between the sites, and reports whether a step's message is on it.
// MirrorMaker 2 is the link itself, and so talks to each site from the other end.
func (s *scene) carries(f flow, pipe draw.Box) bool {
	if s.in.Steps == nil {
		return false
	}
	var makers string
	for i := range s.relays {
		makers += " " + s.relays[i].Name
	}
	x, gap := pipe.Mid().X, s.gap()
	return s.in.Steps.Takes(s.Kit, stepview.Wire{From: clusterObject(min(f.from, f.to)) + makers,
		To:  clusterObject(max(f.from, f.to)) + makers,
		Way: []draw.Pt{{X: x, Y: gap.Y}, {X: x, Y: gap.Bottom()}}})
}

// feeds is carries for the way from a source to a thread, in the diagram of a destination broker.
func (s *scene) feeds(t *thread, source, card draw.Box) bool {
	return s.in.Steps.Takes(s.Kit, stepview.Wire{From: clusterObject(t.source.Cluster()),
		To:  clusterObject(s.link.To),
		Way: []draw.Pt{{X: source.Right(), Y: source.Mid().Y}, {X: card.X, Y: card.Mid().Y}}})
}

// serves declares the way from a client to its site, and reports whether a step's message is on it.
func (s *scene) serves(c *client, way ...draw.Pt) bool {
	return s.in.Steps.Takes(s.Kit, stepview.Wire{From: c.name, To: clusterObject(c.site), Way: way})
}

// declareWires gives the steps the ways along a site's walls: between its brokers and, where the
// clients stand above the logs, from them to the first log.
func (s *scene) declareWires(site int) {
	walls, logs := s.room.seats[site].box, s.logsIn(site)
	along := func(from, to draw.Box, isLeft bool) []draw.Pt {
		const outside = 6
		start, x, end := from.Right(), walls.Right()+outside, to.Right()
		if isLeft {
			start, x, end = from.X, walls.X-outside, to.X
		}
		return []draw.Pt{{X: start, Y: from.Mid().Y}, {X: x, Y: from.Mid().Y},
			{X: x, Y: to.Mid().Y}, {X: end, Y: to.Mid().Y}}
	}
	for i, l := range logs {
		for _, other := range logs[:i] {
			s.in.Steps.Takes(s.Kit, stepview.Wire{From: other.Node.String(), To: l.Node.String(),
				Way: along(s.room.brokerBox(other), s.room.brokerBox(l), false)})
		}
	}
	for i := range s.clients {
		c := &s.clients[i]
		b := s.room.placeOf(c, site)
		if c.site == site && !s.room.wide && !b.Empty() && logs != nil {
			row := s.room.logRow(logs[0], partRecords)
			row.X, row.W = walls.X, walls.W // a name may stand before the log
			s.serves(c, along(b, row.Pad(logMargin, 0), !c.reads)...)
		}
	}
}

// tellsState reports whether a step is about a new state, in the diagram of a destination broker.
func (s *scene) tellsState() bool {
	parts, v := &s.in.Cue.Parts, s.in.Steps
	hasDiagram := v != nil && parts.Names("mirror-components") && parts.Names(partStates)
	isNewState := func(e event.Event) bool { return e.Kind == event.MirrorState }
	return hasDiagram && v.Rows[v.At].Shape == stepview.Note &&
		slices.ContainsFunc(s.in.Step.Events, isNewState)
}

// declareActor lets the component that a new state is about stand for its broker, so that a step
// rings that card alone.
func (s *scene) declareActor(fetcher, coordinator draw.Box) {
	if !s.tellsState() {
		return
	}
	card := coordinator
	if s.writesPaused() {
		card = fetcher
	}
	s.Group(draw.Group{ID: "actor", Nodes: clusterObject(s.link.To), Box: card}, func() {})
}

// awaitsResponse reports whether a step is about anything but a response. Only a response tells a
// starting mirror where to cut its log.
func (s *scene) awaitsResponse() bool {
	v := s.in.Steps
	return v != nil && v.Rows[v.At].Shape != stepview.Response
}
