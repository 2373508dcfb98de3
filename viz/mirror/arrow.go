package mirror

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// linkArrow draws the mirror, or a cut link, in the gap under the lane at an index. It returns the
// width that it takes.
func (s *scene) linkArrow(gap draw.Box, upper int) float32 {
	texts, pair, broken := s.flow(gap.W)
	if texts == nil {
		if !s.linkCut(upper, upper+1) || s.marksEnd() {
			return 0
		}
		texts, pair, broken = []string{s.in.Say("link.cut")}, s.T.Gone, true
	}
	w := s.T.Words(min(s.room.text, gap.H-4)).Bold().In(pair.Edge)
	_, at := gap.CutLeft(2*linkIndent+partsApart, 0)
	if s.marksEnd() && s.ax.Left(s.ends.Offset) > at.X-4 { // keep clear of the line at its end
		left, right := at.CutLeft(s.ax.Left(s.ends.Offset)-at.X-4, 10)
		if left.W >= min(right.W, w.Size(theme.Body).Width(texts[0])) {
			at = left
		} else {
			at = right
		}
	}
	width := at.X - gap.X
	s.Group(draw.Group{ID: rowGap, Role: draw.RoleMessage, Say: texts[0], Box: gap}, func() {
		s.linkLine(gap, pair.Edge, broken)
		width += view.Whole(s.Kit, at, w, texts...)
	})
	if s.link != nil {
		s.press(draw.Hit{Box: draw.B(gap.X, gap.Y, width+4, gap.H), Line: "select " + s.link.Name,
			Tip: texts[0], Say: texts[0]})
	}
	return width + 8
}

// linkIndent is the distance from the start of the logs to the mirror's arrow.
const linkIndent = 14

// linkLine draws the way of the records or, while none can follow it, that of the mirror's request.
func (s *scene) linkLine(gap draw.Box, ink draw.RGBA, broken bool) {
	const stopsAt = 0.8 // of the way
	x := gap.X + linkIndent
	source, destination := draw.P(x, gap.Y+1), draw.P(x, gap.Bottom()-1)
	if s.link != nil && s.link.To < s.addressed() {
		source, destination = destination, source
	}
	switch reason := s.failure(); {
	case s.triesInVain():
		s.shaft(destination, source, ink)
	case reason == why.MirrorDiverged || reason == why.MirrorForeign:
		logview.Refusal(s.Kit, destination, draw.P(x, draw.Lerp(destination.Y, source.Y, stopsAt)),
			ink)
	case broken:
		logview.CutLink(s.Kit, source, destination)
	default:
		s.shaft(source, destination, ink)
	}
}

// lastNote is the latest that has been written of the mirror, if there is one.
func (s *scene) lastNote() (last note, written bool) {
	if s.link == nil {
		return last, false
	}
	list := s.notes(s.link)
	if len(list) == 0 {
		return last, false
	}
	return list[len(list)-1], true
}

// failure is the reason for which the mirror is FAILED, if it is.
func (s *scene) failure() why.Why {
	if last, written := s.lastNote(); written && last.failed() {
		return last.Why
	}
	return why.None
}

// divergenceAhead reports whether the mirror has yet to find, on the way to the stop, that the logs
// diverge.
func (s *scene) divergenceAhead() bool {
	last, written := s.lastNote()
	return written && slices.ContainsFunc(s.in.Mirrors.Notes, func(n view.Note) bool {
		return n.Kind == event.MirrorState && n.Why == why.MirrorDiverged && n.Topic == s.topic &&
			n.Part == s.part && last.Step < n.Step && n.Step <= s.in.Cue.To
	})
}

// triesInVain reports whether the mirror is making the retry that will find a divergence.
func (s *scene) triesInVain() bool {
	last, written := s.lastNote()
	return written && last.Kind == event.MirrorState && mirror.State(last.From) == mirror.Failed &&
		!last.failed() && last.Step > s.in.Cue.From && s.divergenceAhead()
}

// addressed is the cluster that the mirror sends its requests to.
func (s *scene) addressed() int { return s.link.Addressed(s.in.Current()) }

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

// flow describes the mirror, longest text first; nil if there is none or it has stopped.
func (s *scene) flow(width float32) (texts []string, pair theme.Pair, broken bool) {
	if s.link == nil || s.link.Ended() || s.link.Copy == nil {
		return nil, pair, false
	}
	say := s.in.Say
	source, to := &s.lanes[s.link.From], &s.lanes[s.link.To]
	text, pair := say("mirror.arrow"), s.T.Flight
	switch p := s.link.Copy; {
	case s.triesInVain():
		return []string{say("replicas.fetch", "n", to.Before.EndOffset)}, pair, false
	case s.trouble(width) != "":
		text, pair, broken = s.trouble(width), s.T.Gone, true
	case p.State == mirror.Paused || p.State == mirror.Pausing:
		text, pair = say("mirror.arrow-paused"), s.T.Wait
	case s.link.Held && to.Now.EndOffset == to.After.EndOffset: // once the quota is seen used up
		text, pair = say("mirror.held", "n", to.After.EndOffset), s.T.Wait
	}
	lag := s.lag()
	if s.in.Cue.Question || !source.made || lag == 0 && broken {
		return []string{text}, pair, broken
	}
	return []string{text + " · " + say("mirror.lag", "n", lag), text}, pair, broken
}

// lag is that of the partition's mirror. It changes once a step's records have landed.
func (s *scene) lag() int64 {
	w := s.in.After
	if s.in.Phase < 1 {
		w = s.in.Before
	}
	for _, m := range w.Mirroring() {
		for _, p := range m.Partitions {
			if !m.MirrorMaker && m.Target == s.link.To &&
				p.Target.TP == (api.TP{Topic: s.topic, Partition: s.part}) {
				if s.link.Desired == mirror.Ended { // it is stopping
					return p.OnlyInSource
				}
				return p.Unfetched
			}
		}
	}
	return 0
}

// trouble says why the mirror cannot go on; it is empty if it can.
func (s *scene) trouble(width float32) string {
	p, say := s.link.Copy, s.in.Say
	failed := p.State == mirror.Failed
	switch {
	case !s.lanes[s.link.From].made && p.Why != why.MirrorForeign:
		return say("mirror.gone")
	case p.State == mirror.ULERecovery || s.failure() == why.MirrorDiverged:
		if !p.Old {
			return say("mirror.diverged", "request", "Fetch")
		} else if width < wideLeast/3*2 {
			return "OffsetsForLeaderEpoch"
		}
		return say("mirror.diverged", "request", "OffsetsForLeaderEpoch")
	case failed && p.RetryAt == api.Never && p.Attempt > 0:
		if s.in.Cue.Question {
			return say("mirror.halted")
		}
		return say("mirror.exhausted")
	case s.linkCut(s.link.From, s.link.To):
		return say("link.cut")
	case !failed:
		return ""
	case p.Why == why.MirrorNoSource || p.Why == why.MirrorSilent:
		return say("mirror.broken")
	case p.Why == why.MirrorForeign:
		return say("mirror.foreign")
	}
	return say("mirror.halted")
}

// linkCut reports whether the link between the leaders in two clusters is cut.
func (s *scene) linkCut(a, b int) bool {
	return max(a, b) < len(s.lanes) &&
		cluster.Cut(s.in.Current(), s.lanes[a].Node, s.lanes[b].Node)
}
