package mirror

import (
	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
)

// bumpOf is the epoch that a copy had before its mirror bumped it to the one that is shown. Beside
// the steps of a stop there is none: an earlier bump would be taken for the stop's.
func (s *scene) bumpOf(l *lane) (from int32, bumped bool) {
	parts := &s.in.Cue.Parts
	if s.isLive() || !l.isReadOnly() || !parts.Names(partSiteEpochs) || parts.Names(partStopSteps) {
		return 0, false
	}
	return s.in.Mirrors.BumpedFrom(l.at, api.TP{Topic: s.topic, Partition: s.part}, s.shownEpoch(l))
}

// bumpStatus says at the link that the bump is the mirror's doing. It is nil without one.
func (s *scene) bumpStatus(l *lane) []string {
	if _, bumped := s.bumpOf(l); !bumped {
		return nil
	}
	return []string{s.in.Say("sites.has-bumped", "n", int(s.shownEpoch(l)))}
}

// hasElected reports whether a site has held an election on the way to the stop.
func (s *scene) hasElected(l *lane) bool {
	start := s.in.Cue.Start
	if start == nil || l.at >= cluster.Clusters(start) || s.in.Cue.Parts.Names(partStopSteps) {
		return false
	}
	p := cluster.PartitionIn(start, l.at, s.topic, s.part)
	return p != nil && p.Epoch < s.shownEpoch(l) && (p.Leader != l.Node || l.copy == nil)
}

// drawBump draws a former epoch with an arrow, if a row has room for that before a tag of some
// width. It returns the rest of the row.
func (s *scene) drawBump(from int32, row draw.Box, tagWidth float32) draw.Box {
	const length, head = 18, 7
	former := logview.Marker{ID: "former epoch", Gone: true,
		Label: s.in.Say("mirror.epoch", "n", int(from))}
	place, rest := row.CutLeft(former.Width(s.T), logMargin)
	way, rest := rest.CutLeft(length, logMargin)
	if rest.W < tagWidth {
		return row
	}
	former.Badge(s.Kit, place.Mid())
	start, end := draw.P(way.X, way.Mid().Y), draw.P(way.Right(), way.Mid().Y)
	s.At(draw.Fx, func() {
		s.Line(draw.Edge(s.T.Pale, 2), start, end)
		logview.Arrowhead(s.Kit, start, end, head, draw.Fill(s.T.Pale))
	})
	return rest
}
