package replicas

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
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
		if peers == nil {
			continue
		}
		gap := s.gapOf(i)
		_, gap = gap.CutLeft(used[gap.Y]+12, 0)
		if gap.H < 14 || gap.W < 24 {
			gap = draw.B(s.ax.Left(l.After.EndOffset)+16, l.logBox().Y, 0, l.room.box)
		}
		logview.CutLink(s.Kit, draw.P(gap.X, gap.Y), draw.P(gap.X, gap.Bottom()))
		ends := s.nodeName(l.Node) + " – " + strings.Join(peers, ", ")
		_, gap = gap.CutLeft(14, 0)
		width := view.Whole(s.Kit, gap,
			s.T.Words(min(s.room.text, gap.H-3)).Bold().In(s.T.Gone.Edge),
			s.in.Say("link.cut")+": "+ends, ends)
		if used[gap.Y] += width + 36; width == 0 {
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

// gapOf is the space next to a lane, on the side of the leader.
func (s *scene) gapOf(i int) draw.Box {
	b := s.lanes[i].box
	gap := draw.B(s.ax.X, b.Bottom(), b.Right()-s.room.reads-s.room.round-s.ax.X, s.room.gap)
	if i > 0 && (s.leaderAt() < i || i == len(s.lanes)-1) {
		gap.Y = b.Y - gap.H
	}
	return gap
}
