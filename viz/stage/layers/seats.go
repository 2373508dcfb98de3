package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// seat is the place of a broker for a whole scene, or of several whose replicas are alike in it.
type seat struct {
	nodes []api.NodeID
	names []string // of those, in commands
	// partitions are the indexes of those that they have at some stop.
	partitions []int
}

// seatsIn has the seats of a scene. Only the replicas of a single partition can share one.
func seatsIn(stops []moment, parted []api.NodeID, merge bool) []seat {
	all := slices.Concat(stops...)
	if stops[0][0].isAlone {
		return loneSeats(stops)
	} else if len(stops[0]) == 1 {
		return seatsOf(all, parted, merge)
	}
	var seats []seat
	brokers, others := brokersOf(all)
	if brokers == nil {
		brokers = others
	}
	for _, id := range brokers {
		own := seat{nodes: []api.NodeID{id}, names: []string{id.String()}}
		for i := range stops[0] {
			if slices.ContainsFunc(stops, func(m moment) bool { return m[i].laneAt(id) >= 0 }) {
				own.partitions = append(own.partitions, i)
			}
		}
		seats = append(seats, own)
	}
	return seats
}

// seatsOf gives a seat to each broker that has the partition at some stop. One that is like another
// throughout shares its seat, if merge is set or the cast leaves it out. Those that are parted
// always have a seat of their own.
func seatsOf(stops []*partition, parted []api.NodeID, merge bool) (seats []seat) {
	cast, others := brokersOf(stops)
	// A broker may leave the ISR and return between two stops, and the steps tell of that.
	// Only a figure can grow to keep it apart.
	merge = merge && !(stops[0].in.Bare && stops[0].stepsImply(partISR))
	acted := stops[len(stops)-1].in.Cue.Acted // a learner may have changed any broker
	for i, id := range slices.Concat(cast, others) {
		inCast := i < len(cast)
		twin := slices.IndexFunc(seats, func(s seat) bool {
			mayShare := !slices.Contains(parted, s.nodes[0]) && alike(stops, s.nodes[0], id)
			return mayShare &&
				(!inCast || !hidesElection(stops, s.nodes, id) && !hidesCleaner(stops[0], id))
		})
		isParted := slices.Contains(parted, id)
		switch {
		case twin >= 0 && !isParted && (merge || !inCast):
			seats[twin].nodes = append(seats[twin].nodes, id)
			seats[twin].names = append(seats[twin].names, id.String())
		case inCast || isParted || acted || cast == nil:
			seats = append(seats, seat{nodes: []api.NodeID{id}, names: []string{id.String()},
				partitions: []int{0}})
		}
	}
	if parted != nil { // one from outside the cast stays beside the card that it has left
		sorting.Stable(seats,
			func(a, b seat) int { return stops[0].byShownNumber(a.nodes[0], b.nodes[0]) })
	}
	return seats
}

// disagreeing lists the brokers whose state now differs from that of the first in their seat.
func (s *partition) disagreeing(seats []seat) (parted []api.NodeID) {
	for _, seat := range seats {
		for _, id := range seat.nodes[1:] {
			first, other := s.laneAt(seat.nodes[0]), s.laneAt(id)
			if first >= 0 && other >= 0 && !s.lanes[first].hasStateOf(&s.lanes[other]) {
				parted = append(parted, id)
			}
		}
	}
	return parted
}

// shownIn lists the brokers of a seat of which its card is true now, and so may name. A scene plays
// through the moment that a record takes to reach them all, but a step rests on it.
func (s *partition) shownIn(seat *seat) []api.NodeID {
	shown := s.laneIn(seat)
	if shown == nil {
		return seat.nodes
	} else if s.isAlone {
		return []api.NodeID{shown.Node}
	}
	return slices.DeleteFunc(slices.Clone(seat.nodes), func(id api.NodeID) bool {
		i := s.laneAt(id)
		return i >= 0 &&
			(!shown.hasStateOf(&s.lanes[i]) || s.in.InSteps && !shown.looksLike(&s.lanes[i]))
	})
}

// hidesElection reports whether the lead would pass inside a seat of a figure, if a broker joined
// it. Only a figure can grow to keep them apart.
func hidesElection(stops []*partition, seated []api.NodeID, id api.NodeID) bool {
	everLeads := func(id api.NodeID) bool {
		return slices.ContainsFunc(stops, func(s *partition) bool { return s.leader == id })
	}
	return stops[0].in.Bare && everLeads(id) && slices.ContainsFunc(seated, everLeads)
}

// hidesCleaner reports whether a figure plays the passes of a broker's own cleaner.
func hidesCleaner(s *partition, id api.NodeID) bool {
	i := s.laneAt(id)
	return s.in.Bare && i >= 0 && s.hasSweep(&s.lanes[i])
}

// brokersOf lists the brokers of the partition's replicas: those of the cast, and the others.
func brokersOf(stops []*partition) (cast, others []api.NodeID) {
	var all []api.NodeID
	for _, s := range stops {
		for i := range s.lanes {
			all = append(all, s.lanes[i].Node)
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	sorting.Stable(all, stops[0].byShownNumber)
	cue := &stops[0].in.Cue
	for _, id := range all {
		if cue.Scene.Cast.Brokers.Allows(id.String()) || !cue.Parts.ByName {
			cast = append(cast, id)
		} else {
			others = append(others, id)
		}
	}
	return cast, others
}

// byShownNumber orders brokers as the reader sees them numbered, which a rename may have changed.
func (s *partition) byShownNumber(a, b api.NodeID) int {
	first := s.in.Say("stage.broker", "n", cluster.Number(a))
	second := s.in.Say("stage.broker", "n", cluster.Number(b))
	return cmp.Or(cmp.Compare(a.Cluster(), b.Cluster()), len(first)-len(second),
		cmp.Compare(first, second))
}

// alike reports whether two replicas have the same records and state at every stop.
func alike(stops []*partition, a, b api.NodeID) bool {
	for _, s := range stops {
		i, j, step := s.laneAt(a), s.laneAt(b), s.in.Cue.To
		if i < 0 && j < 0 {
			continue
		}
		if start := s.in.Cue.Start; start != nil && cluster.Up(start, a) != cluster.Up(start, b) {
			return false
		}
		lanesLookAlike := i >= 0 && j >= 0 && s.lanes[i].looksLike(&s.lanes[j])
		differs := func(l layer) bool {
			return l.differs != nil && slices.ContainsFunc(l.parts, s.in.Cue.Parts.Names) &&
				l.differs(s.lanes[i].After, s.lanes[j].After)
		}
		if !lanesLookAlike || slices.ContainsFunc(layersOf(&s.in.Cue), differs) ||
			s.reportsDiffer(a, b) ||
			!s.copies.Outline.Alike(a, b, s.topic, s.part, step, step) {
			return false
		}
	}
	return true
}

// reportsDiffer reports whether the picture has different reports or limits of two replicas.
func (s *partition) reportsDiffer(a, b api.NodeID) bool {
	if !s.hasMessages() || s.lead() == nil {
		return false
	}
	first, _ := s.reportOf(s.lead(), a)
	second, _ := s.reportOf(s.lead(), b)
	x, y := s.roundShown().report(first), s.roundShown().report(second)
	untold := func(id api.NodeID) bool { return s.isUntold(&s.lanes[s.laneAt(id)], s.roundShown()) }
	return x != y && min(x, y) > coordinate.Unset || untold(a) != untold(b)
}

// seatOf is nil for a broker that is not on stage.
func (c *cast) seatOf(id api.NodeID) *seat {
	for i := range c.seats {
		if slices.Contains(c.seats[i].nodes, id) {
			return &c.seats[i]
		}
	}
	return nil
}

// hostOf is the ID of the host that has a broker, or empty.
func (s *partition) hostOf(id api.NodeID) string {
	if s.isAlone && s.laneAt(id) >= 0 {
		return s.loneHost()
	} else if seat := s.seatOf(id); seat != nil && !s.isAlone {
		return seat.names[0]
	}
	return ""
}

// laneIn is the replica that a seat shows: the leader's, or else the first. It is nil while the
// seat's brokers have none.
func (s *partition) laneIn(seat *seat) (shown *lane) {
	if !slices.Contains(seat.partitions, s.index) { // no stop has kept room for it
		return nil
	} else if s.isAlone && s.lanes != nil {
		return &s.lanes[0]
	}
	for _, id := range seat.nodes {
		if i := s.laneAt(id); i >= 0 && (shown == nil || id == s.leader) {
			shown = &s.lanes[i]
		}
	}
	return shown
}
