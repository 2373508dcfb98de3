package replicas

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// hasCuts reports whether a broker of the partition has a cut link in a world.
func (s *scene) hasCuts(w *world.World) bool {
	return w != nil && slices.ContainsFunc(s.lanes, func(l lane) bool {
		return len(cluster.CutFrom(w, l.Node)) > 0
	})
}

// cuts draws each cut link in the gap between a lane and the leader, and names its two ends.
func (s *scene) cuts() {
	used := map[float32]float32{} // the width that is taken in the gap at a height
	for i := range s.lanes {
		l := &s.lanes[i]
		var peers []string
		for _, peer := range cluster.CutFrom(s.in.After, l.Node) {
			if j := s.laneAt(peer); j < 0 || peer == s.leader || l.Node != s.leader && j < i {
				peers = append(peers, s.nodeName(peer))
			}
		}
		seat := s.seatOf(l.Node)
		if peers == nil || seat == nil {
			continue
		}
		gap := s.gapOf(seat)
		_, gap = gap.CutLeft(used[gap.Y]+12, 0)
		if gap.H < textRow || gap.W < 24 {
			gap = draw.B(seat.Box.Right()-2, seat.Box.Y, 0, seat.Box.H)
		}
		logview.CutLink(s.Kit, draw.P(gap.X, gap.Y), draw.P(gap.X, gap.Bottom()))
		ends := s.nodeName(l.Node) + " – " + strings.Join(peers, ", ")
		_, gap = gap.CutLeft(14, 0)
		var width float32
		group := draw.Group{ID: "cut " + l.Node.String(), Role: draw.RoleNote, Box: gap,
			Names: subject.PartPrefix + "cut"}
		s.Group(group, func() {
			width = logview.Whole(s.Kit, gap, s.T.Words(theme.Body).Bold().In(s.T.Gone.Edge),
				s.in.Say("link.cut")+": "+ends, ends)
		})
		used[gap.Y] += width + 36
		if width == 0 {
			s.in.Explain(view.SymbolCut)
		}
	}
}

func (s *scene) nodeName(node api.NodeID) string {
	switch {
	case node.IsController():
		return s.in.Say("link.controller")
	case node.IsBroker():
		return s.in.Say("stage.broker", "n", cluster.Number(node))
	}
	return s.in.After.Name(node)
}

// gapOf is the space next to a seat, on the side of the leader.
func (s *scene) gapOf(seat *seat) draw.Box {
	gap := draw.B(s.ax.X, seat.Box.Bottom(), seat.Box.Right()-s.ax.X, s.Gap)
	leader := cmp.Or(s.seatOf(s.leader), &s.seats[0])
	if leader.Box.Y < seat.Box.Y || seat == &s.seats[len(s.seats)-1] {
		gap.Y = seat.Box.Y - gap.H
	}
	return gap
}
