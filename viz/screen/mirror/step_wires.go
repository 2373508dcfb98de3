package mirror

import (
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/parts/stepview"
)

// carries declares the way between the sites, and reports whether a step's message is on it.
// MirrorMaker 2 is the link itself, and so talks to each site from the other end.
func (s *scene) carries(f flow, pipe draw.Box) bool {
	if s.In.Steps == nil {
		return false
	}
	var makers string
	for i := range s.Relays {
		makers += " " + s.Relays[i].Name
	}
	x, gap := pipe.Mid().X, s.gap()
	return s.In.Steps.Takes(s.Kit,
		stepview.Wire{From: sitelogs.ClusterObject(min(f.from, f.to)) + makers,
			To:  sitelogs.ClusterObject(max(f.from, f.to)) + makers,
			Way: []draw.Pt{{X: x, Y: gap.Y}, {X: x, Y: gap.Bottom()}}})
}

// serves declares the way from a client to its site, and reports whether a step's message is on it.
func (s *scene) serves(c *client, way ...draw.Pt) bool {
	return s.In.Steps.Takes(s.Kit,
		stepview.Wire{From: c.name, To: sitelogs.ClusterObject(c.site), Way: way})
}

// declareWires gives the steps the ways along a site's walls: between its brokers and, where the
// clients stand above the logs, from them to the first log.
func (s *scene) declareWires(site int) {
	walls, logs := s.room.seats[site].box, s.LogsIn(site)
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
			s.In.Steps.Takes(s.Kit, stepview.Wire{From: other.Node.String(), To: l.Node.String(),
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

// awaitsResponse reports whether a step is about anything but a response. Only a response tells a
// starting mirror where to cut its log.
func (s *scene) awaitsResponse() bool {
	v := s.In.Steps
	return v != nil && v.Rows[v.At].Shape != stepview.Response
}
