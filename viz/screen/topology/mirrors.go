package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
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

// mirrorAt returns what joins a cluster to an earlier one, or nil. Of several, it is the one whose
// clusters differ most.
func (s *scene) mirrorAt(index int) (found *world.Mirroring) {
	trouble := func(m *world.Mirroring) int64 {
		const usualLag = 5 // so that the label does not flicker between two healthy ones
		return max(m.Lag, usualLag) + m.StrandedInSource + m.StrandedInTarget
	}
	for i := range s.mirroring {
		m := &s.mirroring[i]
		if max(m.Source, m.Target) == index && (found == nil || trouble(m) > trouble(found)) {
			found = m
		}
	}
	return found
}

// mirrorLabels returns the texts of an arrow between clusters, longest first.
func (s *scene) mirrorLabels(m *world.Mirroring) []string {
	name, state := "cluster.mirror", s.in.Say("cluster.lag-of", "n", m.Lag)
	if m.MirrorMaker {
		name = "cluster.maker"
	}
	only := func(site int, n int64) string {
		if n == 0 {
			return ""
		}
		return " · " + s.in.Say("cluster.only-in", "cluster", cluster.Letter(site), "n", n)
	}
	difference := only(m.Target, m.OnlyInTarget)
	if m.Stopped {
		state = s.in.Say("cluster.mirror-stopped")
		difference = only(m.Source, m.OnlyInSource) + difference
	}
	title := s.in.Say(name, "from", cluster.Letter(m.Source), "to", cluster.Letter(m.Target))
	return []string{title + " · " + state + difference, state + difference, state}
}

// makerLinks joins each MirrorMaker 2 to the leaders that it reads from and writes to.
func (s *scene) makerLinks() {
	for _, m := range s.mirroring {
		maker := s.World.Maker(m.Name)
		if !m.MirrorMaker || !maker.Up {
			continue
		}
		var leaders []api.NodeID
		for _, p := range m.Partitions {
			source, _ := s.World.ActiveLeader(m.Source, p.Source.TP)
			target, _ := s.World.ActiveLeader(m.Target, p.Target.TP)
			leaders = append(leaders, source, target)
		}
		slices.Sort(leaders)
		for _, id := range slices.Compact(leaders) {
			if id != 0 && !cluster.Cut(s.World, maker.ID, id) {
				s.link(maker.ID, id, false)
			}
		}
	}
}

// mirrors draws, in the band before each further cluster, its mirror and the cut to it.
func (s *scene) mirrors() {
	for i, band := range s.bands {
		link := s.mirrorAt(i + 1)
		cuts := s.betweenClusters(i + 1)
		_, band = band.CutLeft(min(s.head, band.W/8), 0)
		if link != nil {
			ink := s.T.State.Edge
			if link.Stopped {
				ink = s.T.Mute
			}
			if s.tall { // the producers' links pass behind it
				s.Rect(band, draw.Fill(s.T.Paper).MayCross())
			}
			var arrow draw.Box
			arrow, band = band.CutLeft(34, 6)
			s.arrow(arrow, link.Source < link.Target, ink)
			words := s.T.Words(theme.Body).Bold().In(ink)
			_, band = band.CutLeft(s.label(band, words, s.mirrorLabels(link)...), 12)
		}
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
