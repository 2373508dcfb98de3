package mirror

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/view"
)

// lastNote is the latest that has been written of the mirror, if there is one.
func (s *scene) lastNote() (last sitelogs.Note, written bool) {
	if s.Link == nil {
		return last, false
	}
	list := s.Notes(s.Link)
	if len(list) == 0 {
		return last, false
	}
	return list[len(list)-1], true
}

// failure is the reason for which the mirror is FAILED, if it is.
func (s *scene) failure() why.Why {
	if last, written := s.lastNote(); written && last.Failed() {
		return last.Why
	}
	return why.None
}

// divergenceAhead reports whether the mirror has yet to find, on the way to the stop, that the logs
// diverge.
func (s *scene) divergenceAhead() bool {
	last, written := s.lastNote()
	return written && slices.ContainsFunc(s.In.Mirrors.Notes, func(n view.Note) bool {
		diverges := n.Kind == event.MirrorState && n.Why == why.MirrorDiverged
		isAhead := last.Step < n.Step && n.Step <= s.In.Cue.To
		return diverges && n.Topic == s.Topic && n.Part == s.Part && isAhead
	})
}

// triesInVain reports whether the mirror is making the retry that will find a divergence.
func (s *scene) triesInVain() bool {
	last, written := s.lastNote()
	retries := written && last.Kind == event.MirrorState &&
		mirror.State(last.From) == mirror.Failed && !last.Failed()
	return retries && last.Step > s.In.Cue.From && s.divergenceAhead()
}

// addressed is the cluster that the mirror sends its requests to.
func (s *scene) addressed() int { return s.Link.Addressed(s.In.Current()) }

// shaft draws a vertical arrow.
func (s *scene) shaft(from, to draw.Pt, ink draw.RGBA) {
	side, head := draw.Down, float32(11)
	if to.Y < from.Y {
		side, head = draw.Up, -head
	}
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 3), from, draw.P(to.X, to.Y-head))
		s.Triangle(to, side, 12, draw.Fill(ink))
	})
}

// lag is that of the partition's mirror. It changes once a step's records have landed.
func (s *scene) lag() int64 {
	for _, m := range s.Account().Mirroring {
		for _, p := range m.Partitions {
			if !m.MirrorMaker && m.Target == s.Link.To &&
				p.Target.TP == (api.TP{Topic: s.Topic, Partition: s.Part}) {
				return p.Unfetched
			}
		}
	}
	return 0
}

// linkCut reports whether the link between the leaders in two clusters is cut.
func (s *scene) linkCut(a, b int) bool {
	return max(a, b) < len(s.Lanes) &&
		cluster.Cut(s.In.Current(), s.Lanes[a].Node, s.Lanes[b].Node)
}

// trouble says why the mirror cannot go on, longest text first; nil if it can.
func (s *scene) trouble() []string {
	p, say := s.Link.Copy, s.In.Say
	failed, key := p.State == mirror.Failed, "mirror.halted"
	hasLostSource := failed && (p.Why == why.MirrorNoSource || p.Why == why.MirrorSilent)
	switch {
	case failed && p.Why == why.MirrorForeign && s.In.Cue.Parts.Names(partClusterIDs):
		return []string{say("sites.expects-id", "id", s.Link.From+1)}
	case !s.Lanes[s.Link.From].IsMade && p.Why != why.MirrorForeign:
		key = "mirror.gone"
	case p.State == mirror.ULERecovery, s.failure() == why.MirrorDiverged,
		failed && p.Why == why.MirrorDiverged:
		if p.Old {
			const request = "OffsetsForLeaderEpoch"
			return []string{say("mirror.diverged", "request", request), request}
		}
		key = "sites.diverged"
	case failed && p.RetryAt == api.Never && p.Attempt > 0:
		if !s.In.Cue.Question {
			key = "mirror.exhausted"
		}
	case s.linkCut(s.Link.From, s.Link.To):
		key = "link.cut"
	case hasLostSource && s.Lanes[s.Link.From].IsUp && s.Lanes[s.Link.From].IsReplica:
		key = "sites.reconnects"
	case s.IsDark(s.Link.From), hasLostSource:
		key = "mirror.broken"
	case !failed:
		return nil
	case p.Why == why.MirrorForeign:
		key = "mirror.foreign"
	}
	return []string{say(key)}
}
