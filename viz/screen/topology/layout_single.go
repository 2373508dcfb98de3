package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
)

// The sizes of a picture with one partition.
const (
	// bystanderShare is the room of a broker that lacks the partition, beside one that has it.
	bystanderShare = 0.5

	stackedClients, stackedClientsMost = 42, 64
	stackedHeading, stackedRowLeast    = 22, 26
	stackedGutter, stackedHead         = 16, 88
	stackedUnread                      = 18   // for a group's bars
	stackedProducers                   = 0.27 // of the width
)

// single reports whether each broker is one long log, with the replica's role under its name.
func (l *layout) single() bool { return len(l.shown) == 1 && !l.tall }

// isBystander reports whether a broker lacks the only partition that is shown.
func (s *scene) isBystander(id api.NodeID) bool {
	if len(s.shown) != 1 {
		return false
	}
	p := s.World.Of(id).Partition(s.shown[0].Topic, s.shown[0].Partition)
	return p != nil && !slices.Contains(p.Replicas, id)
}

// shareOf is how much of the usual room a broker takes. In little room, none can give any up.
func (s *scene) shareOf(id api.NodeID) float32 {
	if s.roomy && s.isBystander(id) {
		return bystanderShare
	}
	return 1
}

// canStack reports whether a narrow stage has room for one partition in rows.
func (s *scene) canStack(area draw.Box) bool {
	brokers := float32(len(cluster.BrokerList(s.World, 0)))
	isSimple := len(s.shown) == 1 && len(s.World.Clusters) == 1 && len(s.World.Producers) <= 2
	return isSimple && !s.full && area.H >= stackedClients+stackedHeading+brokers*stackedRowLeast
}

// stack puts the clients above the brokers, so that the logs get the whole width.
func (s *scene) stack(area draw.Box) {
	s.tall, s.stacked = false, true
	s.gutter, s.head = stackedGutter, stackedHead
	height := min(max(area.H/6, stackedClients), stackedClientsMost)
	if slices.ContainsFunc(s.Groups,
		func(g world.GroupDescription) bool { return s.unreadLines(&g) > 0 }) {
		height += stackedUnread
	}
	clients, grid := area.Pad(stackedGutter*0.6, 0).CutTop(height, barGap)
	s.producerArea, s.groupsArea = clients.CutLeft(clients.W*stackedProducers, barGap)
	s.dividePartitions(grid.W - s.head)
	s.placeBrokers(grid, stackedHeading)
}
