package mirror

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/logrow"
)

// between draws what is between the clusters: the mirror, its fetches, and where it was stopped.
func (s *scene) between() {
	if len(s.lanes) < 2 {
		return
	}
	upper := 0
	if s.link != nil { // it faces the cluster that it addresses, even a wrong one
		upper = min(s.addressed(), s.link.To, len(s.lanes)-2)
	}
	gap := s.room.gapUnder(upper)
	if gap.H < logview.MarkerHeight {
		return
	}
	_, gap = gap.CutLeft(s.linkArrow(gap, upper), 0)
	if s.link != nil && s.in.Cue.Parts.Shows("fetches") {
		gap.W = s.wire(gap) - gap.X
	}
	if s.marksEnd() {
		s.endLine()
		s.endLabel(gap)
	}
}

// endLine marks in all logs where a mirror was stopped. Up to there they are equal.
func (s *scene) endLine() {
	x, style := s.ax.Left(s.ends.Offset), draw.Edge(s.T.State.Edge, 2.5).MayCross()
	s.At(draw.Fx, func() {
		for i := range s.lanes {
			log, seat := s.room.overLog(i, partRecords), s.room.seats[i].box
			s.Line(style, draw.P(x, log.Y-2), draw.P(x, log.Bottom()+2))
			if i > 0 {
				s.Line(style, draw.P(x, s.room.gapUnder(i-1).Y), draw.P(x, seat.Y))
			}
		}
	})
}

// endLabel names that line, in the free part of a gap.
func (s *scene) endLabel(gap draw.Box) {
	keys := []string{"mirror.ended", "mirror.ended-short"}
	if s.in.Cue.Parts.Wants(partEpochs) {
		keys[0] = "mirror.ended-epoch"
	}
	name := s.ends.name
	if s.link.Name == name { // there is no other to tell it from
		name = s.in.Say("mirror.arrow")
	}
	for _, key := range keys {
		marker := logview.Marker{ID: "mirror-end",
			Label: s.in.Say(key, "name", name, "n", s.ends.Offset, "epoch", int(s.ends.Epoch))}
		width := marker.Width(s.T)
		if width > gap.W {
			continue
		}
		x := min(max(s.ax.Left(s.ends.Offset), gap.X+width/2), gap.Right()-width/2)
		tip := s.in.Say("mirror.ended-tip")
		s.press(draw.Hit{Box: marker.Badge(s.Kit, draw.P(x, gap.Mid().Y)),
			Line: "select " + s.ends.name, Tip: tip, Say: marker.Label + ". " + tip})
		return
	}
}

// wire draws the fetches between the clusters, and returns where they begin.
func (s *scene) wire(gap draw.Box) float32 {
	wire := logrow.Wire{Kit: s.Kit, In: s.in, Gap: gap, Px: s.room.text,
		Below: s.link.To > s.link.From,
		Left:  func(at int64, _ float32) float32 { return s.ax.Left(at) + 8 }}
	return wire.Draw(s.fetches(s.in.Before), s.fetches(s.in.After))
}

// fetches are those of the copy that travel between the clusters.
func (s *scene) fetches(w *cluster.World) []cluster.Fetch {
	var out []cluster.Fetch
	for _, f := range cluster.Fetches(w, s.topic, s.part) {
		if f.Follower.Cluster() == s.link.To && f.Leader.Cluster() == s.link.From {
			out = append(out, f)
		}
	}
	return out
}
