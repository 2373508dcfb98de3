package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// brokerGroup is the brokers of one rack that are on one side of a network split.
type brokerGroup struct {
	rack       string
	brokers    []api.NodeID
	split      draw.Box
	afterSplit bool // the group before it is on the other side
}

// failureMarks are a cluster's zones, its network split and its lost quorum. Each takes room
// across the flow only if it exists.
type failureMarks struct {
	groups                         []brokerGroup
	zonePad, splitRoom, quorumRoom float32
	quorum                         draw.Box
}

func (f *failureMarks) room() float32 {
	room := 2*f.zonePad*float32(len(f.groups)) + f.quorumRoom
	for _, g := range f.groups {
		if g.afterSplit {
			room += f.splitRoom
		}
	}
	return room
}

// groupBrokers orders a cluster's brokers by rack. A split runs between them, and moves none.
func (s *scene) groupBrokers(index int) (groups []brokerGroup) {
	list, split := cluster.BrokerList(s.World, index), s.World.Clusters[index].Split
	var racks []string
	for _, b := range list {
		if !slices.Contains(racks, b.Rack) {
			racks = append(racks, b.Rack)
		}
	}
	// If all brokers are split off, the line parts them from the controller.
	wasFar := len(split) > 0 && len(split) < len(list) && slices.Contains(split, list[0].ID)
	for _, rack := range racks {
		for _, b := range list {
			if b.Rack != rack {
				continue
			}
			far := slices.Contains(split, b.ID)
			if len(groups) == 0 || groups[len(groups)-1].rack != rack || far != wasFar {
				groups = append(groups, brokerGroup{rack: rack, afterSplit: far != wasFar})
			}
			last := &groups[len(groups)-1]
			last.brokers, wasFar = append(last.brokers, b.ID), far
		}
	}
	return groups
}

// reserveFailureMarks sizes the marks of every cluster, and returns what they leave of the grid
// along the flow.
func (s *scene) reserveFailureMarks(grid draw.Box) draw.Box {
	s.failures = make([]failureMarks, len(s.World.Clusters))
	for i := range s.failures {
		f, c := &s.failures[i], &s.World.Clusters[i]
		f.groups = s.groupBrokers(i)
		for _, name := range cluster.Racks(s.World, i) {
			width := min(max(s.zoneWords().Width(name)+14, 44), max(grid.W/9, 44))
			if s.tall {
				width = 22
			}
			s.zoneWidth, f.zonePad = max(s.zoneWidth, width), min(grid.H/160, 3)
		}
		f.splitRoom = min(max(grid.H/26, 14), 22)
		switch {
		case c.Controller.NoQuorum && !s.tall:
			f.quorumRoom = min(max(grid.H/14, 22), 34)
		case c.Controller.NoQuorum && s.quorumStrip.Empty():
			s.quorumStrip, grid = grid.CutLeft(22, 4)
			s.quorumStrip = s.flip(s.quorumStrip)
		}
	}
	_, grid = grid.CutLeft(s.zoneWidth, 0)
	return grid
}

func (s *scene) zoneWords() draw.Words { return s.T.Words(theme.Body).Bold().At(draw.Middle) }

func (s *scene) failureMarks(index int) {
	f := &s.failures[index]
	for _, g := range f.groups {
		if g.rack != "" {
			s.zone(index, g, f.zonePad)
		}
		if g.afterSplit {
			s.splitLine(index, g.split)
		}
	}
	if !f.quorum.Empty() {
		name, words := s.in.Say("cluster.no-quorum"), s.zoneWords().In(s.T.Gone.Edge)
		s.Rect(f.quorum, s.T.Gone.Style(1.2, 8))
		s.label(f.quorum.Pad(4, 1), words, s.in.Say("cluster.no-quorum-long"), name,
			s.in.Say("cluster.no-quorum-short"))
		s.target(f.quorum, "quorum:"+number(index+1), name)
	}
}

// zone draws a frame behind the brokers of a rack, and its name before them.
func (s *scene) zone(index int, g brokerGroup, pad float32) {
	cards := s.flip(s.nodes[g.brokers[0]].Join(s.nodes[g.brokers[len(g.brokers)-1]]))
	head := draw.B(cards.X-s.zoneWidth, cards.Y, s.zoneWidth, cards.H)
	tint, name := s.T.State, s.in.Say("object.zone", "name", g.rack)
	up := func(id api.NodeID) bool { return cluster.Up(s.World, id) }
	if !slices.ContainsFunc(g.brokers, up) {
		tint = s.T.Gone
	}
	frame := draw.B(head.X, head.Y-pad, head.W+cards.W+pad, head.H+2*pad)
	s.At(draw.Back, func() {
		s.Rect(s.flip(frame), draw.Fill(s.T.Paper.Mix(tint.Fill, 0.7)).Round(min(frame.H/5, 10)))
	})
	head = s.flip(head)
	words, suffix := s.zoneWords().In(tint.Edge), "…"+g.rack[max(len(g.rack)-2, 0):]
	if rows := textRows(head.Pad(3, 0), 2); rows[1].Empty() {
		s.label(rows[0], words, name, g.rack, suffix)
	} else {
		s.label(rows[0], s.T.Words(theme.Small).In(tint.Edge).At(draw.Middle),
			s.in.Say("cluster.zone"))
		s.label(rows[1], words, g.rack, suffix)
	}
	s.target(head, "zone:"+g.rack+InCluster(index), name)
}

// splitLine draws a network split between two groups of brokers.
func (s *scene) splitLine(index int, b draw.Box) {
	name, words := s.in.Say("object.split"), s.T.Words(theme.Small).Bold().In(s.T.Gone.Edge)
	band := s.flip(b)
	middle, radius := band.Mid(), min(band.H/2-1, 8)
	mark := around(middle, 2*radius+8, band.H)
	if !s.tall {
		mark = around(middle, mark.W+words.Width(name)+6, band.H)
		_, text := mark.CutLeft(2*radius+8, 0)
		s.label(text, words, name)
	}
	point := func(x float32) draw.Pt { return s.flip(draw.B(x, middle.Y, 0, 0)).Mid() }
	dashes := draw.Edge(s.T.Gone.Edge, 2.5).Dashed(8, 5).MayCross()
	s.Line(dashes, point(band.X-s.zoneWidth), point(mark.X))
	s.Line(dashes, point(mark.Right()), point(band.Right()))
	s.Circle(point(mark.X+4+radius), radius, s.T.Gone.Style(1.2, 0).MayCross())
	s.Icon(ui.Cross, point(mark.X+4+radius), radius, s.T.Gone.Edge)
	s.target(s.flip(around(middle, max(mark.W, 24), 24)), "split:"+number(index+1), name)
}

// acrossSplit reports whether the line of a network split stands for the link between two nodes.
func (s *scene) acrossSplit(x, y api.NodeID) bool {
	side := s.World.Of(x).Split
	return !x.IsClient() && !y.IsClient() && slices.Contains(side, x) != slices.Contains(side, y)
}

// displaced reports whether a broker has the preferred replica of a partition that another leads.
// Lessons do not mark that.
func (s *scene) displaced(id api.NodeID, replicas []api.NodeID, leader api.NodeID) bool {
	return replicas[0] == id && leader != id && leader != 0
}
