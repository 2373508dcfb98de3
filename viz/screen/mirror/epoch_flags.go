package mirror

import (
	"slices"

	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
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
	if s.link == nil || s.isLive() {
		return a, false
	}
	if i := slices.IndexFunc(transitions, s.isAimedAt); i >= 0 && transitions[i].verb == "start" {
		a.from, a.to = s.endsOf(transitions[i])
		deletion := s.in.After.MirrorWouldDelete(a.from, a.to, s.lanes[a.to].partition())
		a.offset = deletion.From
		return a, deletion.Records > 0
	}
	l := &s.lanes[s.link.To]
	for _, n := range slices.Backward(s.in.Mirrors.Notes) {
		if n.Kind == event.Truncated && l.About(&n.Event) && n.Step <= s.in.AtStop().Step.N {
			done := n.Step < s.in.Step.N || n.Step == s.in.Step.N && l.Now.EndOffset < n.From
			return alignment{from: s.link.From, to: l.at, offset: n.To, done: done},
				n.Why == why.MirrorAligned && l.isReadOnly()
		}
	}
	return a, false
}

// epochFlag marks what an epoch decides in a site's log: where a starting mirror cuts it, or what
// the source knows of that place.
func (s *scene) epochFlag(l *lane) logrow.EpochFlag {
	if !s.in.Cue.Parts.Names(partEpochs) || !s.needsTiles() || l.follows || l.source != nil {
		return logrow.EpochFlag{}
	}
	switch a, aligns := s.alignment(); {
	case aligns && l.at == a.to && (a.done || !s.awaitsResponse()):
		return logrow.CutFlag(s.in, a.offset, a.done)
	case l.isReadOnly():
	case l.copy != nil && l.copy.Copy != nil && l.copy.Copy.Last != mirror.Nowhere:
		last := l.copy.Copy.Last
		return logrow.EpochFlag{Offset: last.Offset, Labels: []string{
			s.in.Say("epochs.last-mirrored", "n", int(last.Epoch)),
			s.in.Say("mirror.ends", "epoch", int(last.Epoch), "n", last.Offset)}}
	case aligns && l.at == a.from && l.copy == nil:
		return logrow.EpochFlag{Offset: a.offset,
			Labels: []string{s.in.Say("epochs.none-mirrored", "site", cluster.Letter(l.at))}}
	}
	return logrow.EpochFlag{}
}

func (s *scene) hasEpochFlag(l *lane) bool { return s.epochFlag(l).Labels != nil }

// hasTileEpochs reports whether the leader epochs stand right under the tiles.
func (s *scene) hasTileEpochs() bool {
	parts := &s.in.Cue.Parts
	return parts.Names(partSiteEpochs) || s.needsTiles() && parts.Names(partEpochs)
}

func (s *scene) drawTileEpochs(l *lane, row *logrow.Row) {
	bands, flag := s.room.logRow(l, partSiteEpochs), s.epochFlag(l)
	row.DrawEpochs(bands, func(offset int64) float32 { return s.x(l, offset) }, flag)
	flag.Draw(s.Kit, s.room.logRow(l, rowEpochFlag), s.x(l, flag.Offset),
		max(bands.Bottom(), row.Box.Bottom()))
}
