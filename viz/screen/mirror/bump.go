package mirror

import (
	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// bumpOf is the epoch that a copy had before its mirror bumped it to the one that is shown. Beside
// the steps of a stop there is none: an earlier bump would be taken for the stop's.
func (s *scene) bumpOf(l *sitelogs.Lane) (from int32, bumped bool) {
	parts := &s.In.Cue.Parts
	if s.IsLive() || !l.IsReadOnly() || !parts.Names(partSiteEpochs) || parts.Names(partStopSteps) {
		return 0, false
	}
	return s.In.Mirrors.BumpedFrom(l.Site, api.TP{Topic: s.Topic, Partition: s.Part},
		s.ShownEpoch(l))
}

// bumpStatus says at the link that the bump is the mirror's doing. It is nil without one.
func (s *scene) bumpStatus(l *sitelogs.Lane) []string {
	if _, bumped := s.bumpOf(l); !bumped {
		return nil
	}
	return []string{s.In.Say("sites.has-bumped", "n", int(s.ShownEpoch(l)))}
}

// hasElected reports whether a site has held an election on the way to the stop.
func (s *scene) hasElected(l *sitelogs.Lane) bool {
	start := s.In.Cue.Start
	if start == nil || l.Site >= cluster.Clusters(start) || s.In.Cue.Parts.Names(partStopSteps) {
		return false
	}
	p := cluster.PartitionIn(start, l.Site, s.Topic, s.Part)
	return p != nil && p.Epoch < s.ShownEpoch(l) && (p.Leader != l.Node || l.Copy == nil)
}

// drawBump draws a former epoch with an arrow, if a row has room for that before a tag of some
// width. It returns the rest of the row.
func (s *scene) drawBump(from int32, row draw.Box, tagWidth float32) draw.Box {
	const length, head = 18, 7
	former := logview.Marker{ID: "former epoch", Gone: true,
		Label: s.In.Say("mirror.epoch", "n", int(from))}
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

// drawSiteEpoch draws a site's leader epoch at the start of a row, and then its leader. The epoch
// flashes as it changes.
func (s *scene) drawSiteEpoch(l *sitelogs.Lane, row draw.Box) {
	epoch := s.ShownEpoch(l)
	tag := logview.Marker{ID: partSiteEpochs, Tint: stage.Shade(s.T, int(epoch)), Hollow: true,
		Label: s.In.Say("replicas.epoch", "n", int(epoch)),
		Names: subject.PartPrefix + "epoch " + subject.PartPrefix + partSiteEpochs}
	if from, bumped := s.bumpOf(l); bumped {
		tag.Label = s.In.Say("sites.bumped", "n", int(epoch))
		row = s.drawBump(from, row, tag.Width(s.T))
	} else if s.hasElected(l) {
		tag.Label = s.In.Say("sites.elected", "n", int(epoch))
	}
	for _, c := range s.clients {
		if c.site == l.Site && c.awaitedEpoch > epoch {
			tag.Tint = s.T.Gone
			tag.Label = s.In.Say("epochs.awaited", "n", int(epoch), "need", int(c.awaitedEpoch))
		}
	}
	if tag.Width(s.T) > row.W {
		tag.Label = s.In.Say("mirror.epoch", "n", int(epoch))
	}
	place, rest := row.CutLeft(tag.Width(s.T), sitePadding)
	b := tag.Badge(s.Kit, place.Mid())
	if l.EpochBefore != l.Epoch {
		logview.Flash(s.Kit, b.Inset(-logMargin), s.Play.T)
	}
	if l.IsUp && len(l.Followers) > 0 && epoch == l.Epoch {
		logview.Whole(s.Kit, rest, s.T.Words(theme.Body).In(s.T.Pale), s.leads(l))
	}
}
