package mirror

import (
	"slices"

	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/screen/states"
)

// alignment is the truncation with which a mirror from one site to another starts.
type alignment struct {
	from, to int
	offset   int64
	done     bool
}

// alignment is that of the start that is aimed at, or else that of the running mirror, if it has
// happened or happens on the way to the stop.
func (s *scene) alignment() (a alignment, found bool) {
	if s.Link == nil || s.IsLive() {
		return a, false
	}
	if aim, isAimed := states.Aimed(&s.Canvas); isAimed && aim.IsStart {
		a.from, a.to = aim.From, aim.To
		deletion := s.In.After.MirrorWouldDelete(a.from, a.to, s.Lanes[a.to].Partition())
		a.offset = deletion.From
		return a, deletion.Records > 0
	}
	l := &s.Lanes[s.Link.To]
	for _, n := range slices.Backward(s.In.Mirrors.Notes) {
		if n.Kind == event.Truncated && l.About(&n.Event) && n.Step <= s.In.AtStop().Step.N {
			done := n.Step < s.In.Step.N || n.Step == s.In.Step.N && l.Now.EndOffset < n.From
			return alignment{from: s.Link.From, to: l.Site, offset: n.To, done: done},
				n.Why == why.MirrorAligned && l.IsReadOnly()
		}
	}
	return a, false
}

// epochFlag marks what an epoch decides in a site's log: where a starting mirror cuts it, or what
// the source knows of that place.
func (s *scene) epochFlag(l *sitelogs.Lane) logrow.EpochFlag {
	if !s.In.Cue.Parts.Names(partEpochs) || !s.needsTiles() || l.Follows || l.Source != nil {
		return logrow.EpochFlag{}
	}
	switch a, aligns := s.alignment(); {
	case aligns && l.Site == a.to && (a.done || !s.awaitsResponse()):
		return logrow.CutFlag(s.In, a.offset, a.done)
	case l.IsReadOnly():
	case l.Copy != nil && l.Copy.Copy != nil && l.Copy.Copy.Last != mirror.Nowhere:
		last := l.Copy.Copy.Last
		return logrow.EpochFlag{Offset: last.Offset, Labels: []string{
			s.In.Say("epochs.last-mirrored", "n", int(last.Epoch)),
			s.In.Say("mirror.ends", "epoch", int(last.Epoch), "n", last.Offset)}}
	case aligns && l.Site == a.from && l.Copy == nil:
		return logrow.EpochFlag{Offset: a.offset,
			Labels: []string{s.In.Say("epochs.none-mirrored", "site", cluster.Letter(l.Site))}}
	}
	return logrow.EpochFlag{}
}

func (s *scene) hasEpochFlag(l *sitelogs.Lane) bool { return s.epochFlag(l).Labels != nil }

// hasTileEpochs reports whether the leader epochs stand right under the tiles.
func (s *scene) hasTileEpochs() bool {
	parts := &s.In.Cue.Parts
	return parts.Names(partSiteEpochs) || s.needsTiles() && parts.Names(partEpochs)
}

func (s *scene) drawTileEpochs(l *sitelogs.Lane, row *logrow.Row) {
	bands, flag := s.room.logRow(l, partSiteEpochs), s.epochFlag(l)
	row.DrawEpochs(bands, func(offset int64) float32 { return s.x(l, offset) }, flag)
	flag.Draw(s.Kit, s.room.logRow(l, rowEpochFlag), s.x(l, flag.Offset),
		max(bands.Bottom(), row.Box.Bottom()))
}
