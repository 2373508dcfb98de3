package replicas

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// hasMessages reports whether the picture shows how the replicas learn the limit.
func (s *scene) hasMessages() bool { return s.hasReports() || s.hasLateAnnouncement() }

// isUntold reports whether the picture of a round has a running replica without the leader's limit.
func (s *scene) isUntold(l *lane, r round) bool {
	canBeTold := s.hasMessages() && s.lead() != nil && l.agreed != nil && l.state != down
	return canBeTold && max(r.limit(l.settled()), 0) < r.limit(s.lead().settled())
}

// drawUntold says why the limit's pole is dashed, on the side of it where a row has more room.
func (b *broker) drawUntold(r round, row draw.Box) {
	limit := r.limit(b.lead().settled())
	pole, _ := b.way(limit, limit, 1)
	if pole > row.X {
		before, after := row.CutLeft(min(pole-row.X, row.W), sideGap)
		row = after
		if before.W > after.W {
			row = before.Pad(sideGap, 0)
		}
	}
	logview.Note(b.words, "untold "+r.limitName, row, func() {
		b.write(row, b.words.T.State.Edge, b.in.Say("round.untold", "name", r.limitName))
	})
}

// lateAnnouncement finds one that the network holds back from a replica. Without one, from is 0.
func (s *scene) lateAnnouncement(w *cluster.World, l *lane) (from api.NodeID,
	limit coordinate.Bound) {
	const lateAfter = 10 * api.Second
	for _, m := range cluster.MessageList(w) {
		q, ok := m.Request.Body.(*api.AnnounceRemovableOffsetsRequest)
		isForReplica := ok && !m.Answer && m.To == l.Node &&
			q.TP == (api.TP{Topic: s.topic, Partition: s.part})
		if !isForReplica || api.Span(m.Due-m.Sent) < lateAfter {
			continue
		}
		if s.roundShown().markers {
			return m.From, coordinate.Bound(q.MXRO)
		}
		return m.From, coordinate.Bound(q.MTRO)
	}
	return 0, coordinate.Unset
}

func (s *scene) hasLateAnnouncement() bool {
	return slices.ContainsFunc(s.lanes, func(l lane) bool { return s.awaitsAnnouncement(&l) })
}

func (s *scene) awaitsAnnouncement(l *lane) bool {
	if s.lead() == nil || len(s.rounds()) == 0 {
		return false
	}
	from, _ := s.lateAnnouncement(s.in.After, l)
	return from != 0
}

func (s *scene) drawLateAnnouncements() {
	for i := range s.seats {
		if l := s.laneIn(&s.seats[i]); l != nil && s.roundShown().isShown(s, l) {
			s.drawLateAnnouncement(l, s.roundShown(), &s.seats[i])
		}
	}
}

// drawLateAnnouncement draws one above its replica while it waits, and then its arrival in vain.
func (s *scene) drawLateAnnouncement(l *lane, r round, seat *seat) {
	gap := max(s.Gap, seat.GapAbove)
	if gap < logview.MarkerHeight {
		return
	}
	key, badge := "round.delayed", logview.Marker{ID: "announcement", Tint: s.T.Wait, Hollow: true}
	badge.Names = subject.PartPrefix + badge.ID
	from, limit := s.lateAnnouncement(s.in.Current(), l)
	if from == 0 {
		from, limit = s.lateAnnouncement(cmp.Or(s.in.Cue.Start, s.in.After), l)
		if from == 0 || limit >= r.limit(l.settled()) {
			return
		}
		key, badge.Tint, badge.Hollow = "round.outdated", s.T.Gone, false
	}
	badge.Label = s.in.Say(key, "name", r.limitName, "n", boundText(limit),
		"broker", int(from.Local()))
	at := draw.P(seat.Box.X+sideGap+badge.Width(s.T)/2, seat.Box.Y-gap/2)
	way := s.deliveryProgress(l)
	if way == 0 || s.hasReports() || seat.NameInLine { // those leave no room in the broker
		badge.Badge(s.Kit, at)
		return
	}
	badge.Say, badge.Label = badge.Label, r.limitName+" "+boundText(limit)
	if !badge.Hollow {
		badge.Label = "✗ " + badge.Label + " < " + boundText(r.limit(l.settled()))
		badge.Badge(s.Kit, s.underName(seat, badge.Width(s.T)))
		return
	}
	const turn, besideName = 0.6, 126 // it goes down beside the name, and then under it
	end := s.underName(seat, badge.Width(s.T))
	at = draw.P(draw.Lerp(seat.Box.X+besideName, end.X, theme.Phase(way, turn, 1)),
		draw.Lerp(at.Y, end.Y, theme.Phase(way, 0, turn)))
	nodeview.InFlight(s.Kit, func() { badge.Badge(s.Kit, at) })
}

// deliveryProgress is 0 unless a late announcement reaches a replica on the way to the stop.
func (s *scene) deliveryProgress(l *lane) float32 {
	if from, _ := s.lateAnnouncement(cmp.Or(s.in.Cue.End, s.in.After), l); from != 0 {
		return 0
	}
	return elapsed(s.in)
}

// underName is the middle of a badge of some width under a broker's name.
func (y *layout) underName(seat *seat, width float32) draw.Pt {
	const inset = logview.MarkerHeight/2 + 4
	bottom := seat.Box.Bottom()
	if y.Name == 0 {
		bottom = y.logBox(seat).Y
	}
	return draw.P(seat.Box.X+narrowEdge+width/2, bottom-inset)
}
