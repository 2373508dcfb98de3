package topology

import (
	"highwater/core/network"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
)

// betweenClusters returns the cut links that join a cluster's servers to those of an earlier one.
func (s *scene) betweenClusters(index int) (cuts []network.Cut) {
	for _, cut := range cluster.CutList(s.World) {
		a, b := s.World.ClusterOf(cut.A), s.World.ClusterOf(cut.B)
		if a != b && max(a, b) == index && !cut.A.IsClient() && !cut.B.IsClient() {
			cuts = append(cuts, cut)
		}
	}
	return cuts
}

// mirrorLink sums up the mirrored partitions between a cluster and the earlier ones.
type mirrorLink struct {
	from, to int
	lag      int64
	running  bool
}

// mirrorAt prefers a running mirror to the stopped one of an earlier failover.
func (s *scene) mirrorAt(index int) (link mirrorLink, found bool) {
	for to := range s.World.Clusters {
		for _, tp := range s.shown {
			m := cluster.MirrorIn(s.World, to, tp.Topic, tp.Partition)
			if m == nil || m.From < 0 || max(m.From, to) != index || link.running && m.Ended() {
				continue
			}
			link.from, link.to, link.running, found = m.From, to, !m.Ended(), true
			source, copied := s.leaderLog(m.From, tp), s.leaderLog(to, tp)
			if link.running && source != nil && copied != nil {
				link.lag += max(source.HW-copied.EndOffset, 0)
			}
		}
	}
	return link, found
}

// mirrors draws, in the band before each further cluster, its mirror and the cut to it.
func (s *scene) mirrors() {
	for i, band := range s.bands {
		link, mirrored := s.mirrorAt(i + 1)
		cuts := s.betweenClusters(i + 1)
		ink, text, short := s.T.State.Edge, "", ""
		_, band = band.CutLeft(min(s.head, band.W/8), 0)
		if mirrored {
			if short = s.in.Say("cluster.lag-of", "n", link.lag); !link.running {
				ink, short = s.T.Mute, s.in.Say("cluster.mirror-stopped")
			}
			text = s.in.Say("cluster.mirror", "from", cluster.Letter(link.from), "to",
				cluster.Letter(link.to)) + " · " + short
			if s.tall { // the producers' links pass behind it
				s.Rect(band, draw.Fill(s.T.Paper).MayCross())
			}
			var arrow draw.Box
			arrow, band = band.CutLeft(34, 6)
			s.arrow(arrow, link.from < link.to, ink)
		}
		_, band = band.CutLeft(s.label(band, s.T.Words(theme.Body).Bold().In(ink), text, short), 12)
		if len(cuts) > 0 {
			mark, rest := band.CutLeft(40, 6)
			logview.CutLink(s.Kit, draw.P(mark.Mid().X-11, mark.Mid().Y),
				draw.P(mark.Mid().X+11, mark.Mid().Y))
			s.label(rest, s.T.Words(theme.Body).Bold().In(s.T.Gone.Edge), s.in.Say("link.cut"))
			s.linkTarget(mark.Mid(), cuts[0].A, cuts[0].B)
		}
	}
}

// arrow points from one cluster to the next, or back.
func (s *scene) arrow(b draw.Box, forward bool, ink draw.RGBA) {
	m := b.Mid()
	tail, tip, side, back := draw.P(m.X, b.Y-2), draw.P(m.X, b.Bottom()+2), draw.Down, draw.Up
	if s.tall {
		tail, tip, side, back = draw.P(b.X, m.Y), draw.P(b.Right(), m.Y), draw.Right, draw.Left
	}
	if !forward {
		tail, tip, side = tip, tail, back
	}
	s.At(draw.Boxes, func() {
		s.Line(draw.Edge(ink, 4).MayCross(), tail, draw.P((tail.X+tip.X*2)/3, (tail.Y+tip.Y*2)/3))
		s.Triangle(tip, side, 13, draw.Fill(ink).MayCross())
	})
}
