package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
)

// layout places the nodes. Records flow from left to right on a wide stage, where brokers are rows
// and partitions are columns. A tall stage is the same picture transposed.
type layout struct {
	tall                     bool
	stacked                  bool // the clients stand above the brokers, which are rows
	roomy                    bool // half a broker is still a click target
	shown                    []api.TP
	producerArea, groupsArea draw.Box
	nodes                    map[api.NodeID]draw.Box // a controller's box is its cluster's heading
	gutter                   float32                 // between clients and brokers
	head                     float32                 // of a broker, along the flow
	// edges are where each partition begins along the flow, and the last one ends, from 0 to 1.
	edges []float32

	spare map[column]draw.Box // what the name and the note leave of each heading
	bands []draw.Box          // for the mirror of each cluster after the first

	zoneWidth float32 // along the flow, before the brokers; 0 without racks
	failures  []failureMarks
	// quorumStrip is the place of lost quorums on a tall stage.
	quorumStrip draw.Box
}

// column is a partition in a cluster.
type column struct {
	cluster int
	tp      api.TP
}

// flip converts between the stage and the coordinates of the wide layout.
func (l *layout) flip(b draw.Box) draw.Box {
	if l.tall {
		return draw.B(b.Y, b.X, b.H, b.W)
	}
	return b
}

const (
	// Under tallWidth, brokers are columns. The height has no say, so a strip cannot turn them.
	tallWidth = 460
	// The most room that a broker takes across the flow.
	brokerPitch, fullBrokerPitch = 136, 190
)

func (s *scene) arrange(area draw.Box) {
	s.tall = area.W < tallWidth
	if len(s.World.Clusters) > 1 && len(s.Partitions) == 1 {
		s.tall = false // one long row per broker reads better than six narrow columns
	}
	s.nodes, s.spare = map[api.NodeID]draw.Box{}, map[column]draw.Box{}
	if s.tall && s.canStack(area) {
		s.stack(area)
		return
	}
	producers, groups := min(area.W*0.13, 170), min(area.W*0.27, 290)
	s.gutter, s.head = min(area.W*area.W/24000, 76), min(area.W*0.1, 112)
	if !s.full {
		producers, groups = min(area.W*0.125, 140), min(area.W*0.18, 190)
	}
	heading := min(area.H*0.12, 26)
	if s.single() {
		s.head = min(area.W*0.13, 124)
	}
	if s.tall {
		producers, groups = min(area.H*0.1, 44), min(area.H*0.3, s.tallGroupsHeight())
		s.gutter, s.head, heading = min(area.H*0.05, 34), min(area.H*0.09, 36), 72
		if len(s.shown) > 6 && area.H < 520 { // the partitions need the room
			producers, groups = min(producers, 24), min(groups, 60)
			s.gutter, s.head = min(s.gutter, 12), min(s.head, 20)
		}
		if len(s.World.Clusters) > 1 || len(cluster.BrokerList(s.World, 0)) > 4 {
			heading = 31
		}
	}
	consumers := s.World
	if s.in.Cue.End != nil {
		consumers = s.in.Cue.End // their room is kept from the start of the transition
	}
	first, grid := s.flip(area).CutLeft(producers, s.gutter)
	s.producerArea = s.flip(first)
	if len(s.Groups)+len(consumers.Members)+len(cluster.ConsumerList(s.World)) > 0 {
		var last draw.Box
		last, grid = grid.CutRight(groups, s.gutter)
		s.groupsArea = s.flip(last)
	}
	s.dividePartitions(grid.W - s.head)
	s.placeBrokers(grid, heading)
}

// dividePartitions shares a length. Partitions with pinned records get more, as long as the others
// keep room for their newest record.
func (s *scene) dividePartitions(length float32) {
	wanted, least := float32(400), float32(72)
	if s.tall {
		wanted, least = 180, min(max(length/float32(2*len(s.shown)), 15), 40)
	}
	count, damaged := float32(len(s.shown)), float32(0)
	for _, tp := range s.shown {
		if len(s.pinned(tp)) > 0 {
			damaged++
		}
	}
	small := length / count
	large := small
	if damaged > 0 && damaged < count && small < wanted {
		small = max((length-damaged*wanted)/(count-damaged), min(small, least))
		large = (length - small*(count-damaged)) / damaged
	}
	s.edges = make([]float32, len(s.shown)+1)
	for i, tp := range s.shown {
		share := small
		if len(s.pinned(tp)) > 0 {
			share = large
		}
		s.edges[i+1] = s.edges[i] + share/max(length, 1)
	}
}

func (s *scene) placeBrokers(grid draw.Box, heading float32) {
	band, further := min(max(grid.H/16, 14), 30), len(s.World.Clusters)-1
	for ; s.tall && further > 0; further-- { // a band lies above clusters that stand side by side
		var strip draw.Box
		strip, grid = grid.CutLeft(18, 2)
		s.bands = append(s.bands, s.flip(strip))
	}
	if len(s.bands) > 0 && slices.ContainsFunc(cluster.CutList(s.World), func(c network.Cut) bool {
		return !c.A.IsClient() && !c.B.IsClient() && c.A.Cluster() == c.B.Cluster() &&
			!s.acrossSplit(c.A, c.B)
	}) {
		_, grid = grid.CutLeft(s.gutter*0.75, 0) // the cut's cross stands between band and brokers
	}
	grid = s.reserveFailureMarks(grid)
	var count, marks float32
	for i := range s.World.Clusters {
		count += float32(len(cluster.BrokerList(s.World, i)))
		marks += s.failures[i].room()
	}
	room := max(grid.H-(heading+3)*float32(len(s.World.Clusters))-band*float32(further)-marks, 0)
	s.roomy = room/count >= 1.6*draw.TargetMin
	for b := range s.World.AllBrokers() {
		if !b.Removed {
			count -= 1 - s.shareOf(b.ID)
		}
	}
	pitch := min(room/count, brokerPitch)
	if s.full {
		pitch = min(room/count, fullBrokerPitch)
	}
	gap := min(pitch*pitch/900, 18) + min(pitch/10, 2)
	if s.tall {
		gap = min(gap, 6)
	}
	pitch += gap / count
	y := grid.Y + (room+gap-pitch*count)/2
	for i := range s.World.Clusters {
		if i > 0 && !s.tall {
			s.bands, y = append(s.bands, draw.B(grid.X, y, grid.W, band)), y+band
		}
		y = s.placeCluster(i, draw.B(grid.X, y, grid.W, heading), pitch, gap)
	}
}

// placeCluster places a cluster's heading, its brokers and the marks between them, and returns
// where it ends.
func (s *scene) placeCluster(index int, heading draw.Box, pitch, gap float32) float32 {
	f, row := &s.failures[index], heading
	next := func(height, advance float32) draw.Box {
		b := draw.B(row.X, row.Y, row.W, height)
		row.Y += advance
		return b
	}
	if f.quorumRoom > 0 {
		f.quorum = s.flip(next(f.quorumRoom-4, f.quorumRoom))
	}
	s.nodes[api.Controller(index)] = s.flip(next(heading.H, heading.H+3))
	for i := range f.groups {
		g := &f.groups[i]
		if g.afterSplit {
			g.split = s.flip(next(f.splitRoom, f.splitRoom).Shift(0, -gap/2))
		}
		row.Y += f.zonePad
		for _, id := range g.brokers {
			own := float32(pitch * s.shareOf(id))
			s.nodes[id] = s.flip(next(own-gap, own))
		}
		row.Y += f.zonePad
	}
	if s.tall && s.World.Clusters[index].Controller.NoQuorum {
		f.quorum = draw.B(heading.Y, s.quorumStrip.Y, row.Y-gap-heading.Y, s.quorumStrip.H)
	}
	return row.Y
}

// headOf is the part of a broker, or of a cluster's heading, that holds its name.
func (l *layout) headOf(id api.NodeID) draw.Box {
	head, _ := l.flip(l.nodes[id]).CutLeft(l.head, 0)
	return l.flip(head)
}

// slot is the place of the i-th partition in a broker or in a cluster's heading.
func (l *layout) slot(id api.NodeID, i int) draw.Box {
	_, rest := l.flip(l.nodes[id]).CutLeft(l.head, 0)
	pitch := rest.W * (l.edges[i+1] - l.edges[i])
	b := draw.B(rest.X+rest.W*l.edges[i], rest.Y, pitch-min(pitch/14, 8), rest.H)
	if id.IsBroker() {
		b = b.Pad(0, min(b.H/20, 8))
	}
	return l.flip(b)
}

// share is the i-th of n equal boxes across the flow, at most size thick and centred in an area.
func (l *layout) share(area draw.Box, i, n int, size float32) draw.Box {
	b := l.flip(area)
	gap := min(b.H/float32(n)/10, 10)
	pitch := min((b.H+gap)/float32(n), size+gap)
	top := b.Y + (b.H+gap-pitch*float32(n))/2
	return l.flip(draw.B(b.X, top+pitch*float32(i), b.W, pitch-gap))
}

// port is where links meet a node: on the side of the producers, or of the consumers.
func (l *layout) port(id api.NodeID, downstream bool) draw.Pt {
	b := l.flip(l.nodes[id])
	if l.stacked && downstream && id.IsClient() {
		b = b.Join(l.groupsArea) // other consumers are in the way
	}
	if downstream {
		b.X = b.Right()
	} else if id.IsBroker() {
		b.X -= l.zoneWidth
	}
	b.W = 0
	return l.flip(b).Mid()
}

// textRows returns up to n lines centred in a box. Those that do not fit are empty.
func textRows(b draw.Box, n int) (rows [5]draw.Box) {
	n = min(n, max(int(b.H/14), 1))
	height := min(b.H/float32(n), 19)
	for i := range n {
		rows[i] = draw.B(b.X, b.Mid().Y+height*(float32(i)-float32(n)/2), b.W, height)
	}
	return rows
}
