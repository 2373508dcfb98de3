package layers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// report is what a replica has to do with the round.
func (s *partition) report(lead, l *lane, r round) stage.Chip {
	chip := stage.Chip{Tag: stage.Tag{ID: "report", Names: stage.PartName("report")},
		Tone: stage.State}
	if l == lead {
		formula, least := s.minimum(lead, r)
		limit := r.limit(lead.settled())
		chip.Labels = []string{formula, "min = " + BoundText(least)}
		if coordinate.Unset < least && least < limit {
			stays := s.in.Say("round.never-falls", "name", r.limitName, "n", BoundText(limit))
			chip.Labels = []string{chip.Labels[1] + ", " + stays, stays}
		} else if BoundText(least) == BoundText(limit) {
			chip.Labels = slices.Insert(chip.Labels, 0, r.limitName+" = "+formula)
		}
		return chip
	}
	heard, counted := s.reportOf(lead, l.Node)
	key, name, bound, tone := "round.reports", r.reportName, r.report(heard), stage.Traffic
	if s.holder(r.markers) == l.Node {
		tone = stage.Waiting
	}
	switch {
	case s.justTold(lead, l, r):
		key, name, bound, tone = "round.receives", r.limitName, r.limit(l.settled()), stage.State
	case !counted && !l.added:
		key, tone = "round.ignored", stage.Bad
	case bound <= coordinate.Unset:
		key, tone = "round.silent", stage.Neutral
	case r.report(l.settled().Report) > bound: // its bar has moved on
		key = "round.reported-earlier"
	}
	chip.Labels, chip.Tone = []string{s.in.Say(key, "name", name, "n", BoundText(bound))}, tone
	return chip
}

// addRound ties the followers' reports to the leader's minimum, and sends what is on its way.
func (s *partition) addRound(m *stage.Model) {
	lead, r := s.lead(), s.roundShown()
	if lead == nil || !s.hasMessages() || s.seatOf(lead.Node) == nil {
		return
	}
	leader := s.hostOf(lead.Node)
	for i := range s.seats {
		l, follower := s.laneIn(&s.seats[i]), m.Hosts[i].ID
		if l == nil || l == lead || l.agreed == nil {
			continue
		}
		switch {
		case !s.hasReports() || s.isOneOfMany:
		case s.justTold(lead, l, r):
			m.Ties = append(m.Ties, stage.Tie{From: leader, To: follower, Tone: stage.State})
		default:
			m.Ties = append(m.Ties, stage.Tie{From: follower, To: leader, Tone: stage.Traffic})
		}
		if token, isSent := s.token(lead, l, r); isSent {
			m.Messages = append(m.Messages, token)
		}
	}
}

// token is a follower's report or the leader's limit on its way. If both travel, they take turns.
func (s *partition) token(lead, l *lane, r round) (token stage.Message, isSent bool) {
	const arrival = 0.7 // of the step; a message then rests, so that it can be read
	heard, _ := s.reportOf(lead, l.Node)
	next, _ := lead.agreed.ReportOf(l.Node)
	reports, learns := r.report(next) > r.report(heard), r.limit(l.agreed) > r.limit(l.settled())
	t := s.play.T
	if reports && learns {
		reports, t = t < reportsFor, theme.Phase(t, 0, reportsFor)
		if !reports {
			t = theme.Phase(s.play.T, reportsFor, 1)
		}
	}
	follower, leader := s.hostOf(l.Node), s.hostOf(lead.Node)
	token = stage.Message{Shape: stage.Token, From: follower, To: leader, Beside: follower,
		Done: theme.Phase(t, 0, arrival), Tone: stage.Traffic}
	name, bound := r.reportName, r.report(next)
	if !reports {
		name, bound = r.limitName, r.limit(l.agreed)
		token.From, token.To, token.Tone = leader, follower, stage.State
	}
	token.ID, token.Label = fmt.Sprint("message ", name, " ", l.Node), name+" "+BoundText(bound)
	return token, reports || learns
}

// addLateAnnouncements has one above its replica while it waits, and then its arrival in vain.
func (s *partition) addLateAnnouncements(m *stage.Model) {
	r := s.roundShown()
	if s.hasLateAnnouncement() && !s.in.Compact && s.in.Scene != nil {
		m.Gaps = append(m.Gaps, airRow)
	}
	for i := range s.seats {
		l := s.laneIn(&s.seats[i])
		if l == nil || !r.isShown(s, l) {
			continue
		}
		key := "round.delayed"
		held := stage.Message{Shape: stage.Held, ID: "announcement", To: m.Hosts[i].ID,
			Tone: stage.Waiting}
		from, limit := s.lateAnnouncement(s.in.Current(), l)
		held.Short = r.limitName + " " + BoundText(limit)
		if from == 0 {
			from, limit = s.lateAnnouncement(cmp.Or(s.in.Cue.Start, s.in.After), l)
			if from == 0 || limit >= r.limit(l.settled()) {
				continue
			}
			key, held.Tone, held.IsRefused = "round.outdated", stage.Bad, true
			held.Short = fmt.Sprint("✗ ", r.limitName, " ", BoundText(limit), " < ",
				BoundText(r.limit(l.settled())))
		}
		held.From, held.Done = s.hostOf(from), s.deliveryProgress(l)
		held.Label = s.in.Say(key, "name", r.limitName, "n", BoundText(limit),
			"broker", int(from.Local()))
		m.Messages = append(m.Messages, held)
	}
}

// hasReports reports whether the picture has the replicas' reports.
func (s *partition) hasReports() bool {
	return s.in.Cue.Parts.Shows(partReports) && len(s.rounds) > 0
}

// justTold reports whether a follower has received a higher limit since the previous stop, while
// the leader has had no new report.
func (s *partition) justTold(lead, l *lane, r round) bool {
	start := cmp.Or(s.in.Cue.Start, s.in.After)
	follower := cluster.ReplicaOf(start, l.Node, s.topic, s.part)
	leader := cluster.ReplicaOf(start, lead.Node, s.topic, s.part)
	if follower == nil || leader == nil || follower.Agreed == nil || leader.Agreed == nil {
		return false
	}
	for i := range s.lanes {
		before, _ := leader.Agreed.ReportOf(s.lanes[i].Node)
		now, _ := lead.settled().ReportOf(s.lanes[i].Node)
		if s.lanes[i].Node != lead.Node && r.report(before) != r.report(now) {
			return false
		}
	}
	return r.limit(l.settled()) > r.limit(follower.Agreed)
}

// reportOf is the leader's last report from a replica. Only a weakened rule leaves a replica out:
// one that a new leader has not asked yet still counts.
func (s *partition) reportOf(lead *lane, node api.NodeID) (report coordinate.Report, counted bool) {
	report, counted = lead.settled().ReportOf(node)
	return report, counted || !lead.settled().Leads || len(cluster.Weakened(s.in.After, s.at)) == 0
}

// minimum spells out the leader's calculation, with the reports in the order of the lanes.
func (s *partition) minimum(lead *lane, r round) (formula string, least coordinate.Bound) {
	var terms []string
	least = r.report(lead.settled().Report)
	for i := range s.lanes {
		if report, counted := s.reportOf(lead, s.lanes[i].Node); counted {
			terms = append(terms, BoundText(r.report(report)))
			least = min(least, r.report(report))
		}
	}
	return fmt.Sprintf("min(%s) = %s", strings.Join(terms, ", "), BoundText(least)), least
}

// hasMessages reports whether the picture shows how the replicas learn the limit.
func (s *partition) hasMessages() bool { return s.hasReports() || s.hasLateAnnouncement() }

// isUntold reports whether the picture of a round has a running replica without the leader's limit.
func (s *partition) isUntold(l *lane, r round) bool {
	canBeTold := s.hasMessages() && s.lead() != nil && l.agreed != nil && l.state != down
	return canBeTold && max(r.limit(l.settled()), 0) < r.limit(s.lead().settled())
}

// lateAnnouncement finds one that the network holds back from a replica. Without one, from is 0.
func (s *partition) lateAnnouncement(w *cluster.World, l *lane) (from api.NodeID,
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

func (s *partition) hasLateAnnouncement() bool {
	return slices.ContainsFunc(s.lanes, func(l lane) bool { return s.awaitsAnnouncement(&l) })
}

func (s *partition) awaitsAnnouncement(l *lane) bool {
	if s.lead() == nil || len(s.rounds) == 0 {
		return false
	}
	from, _ := s.lateAnnouncement(s.in.After, l)
	return from != 0
}

// deliveryProgress is 0 unless a late announcement reaches a replica on the way to the stop.
func (s *partition) deliveryProgress(l *lane) float32 {
	if from, _ := s.lateAnnouncement(cmp.Or(s.in.Cue.End, s.in.After), l); from != 0 {
		return 0
	}
	return Elapsed(s.in)
}
