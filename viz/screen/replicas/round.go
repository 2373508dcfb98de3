package replicas

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// round is the half of the coordination protocol that is drawn: for tombstones or for markers.
type round struct {
	markers               bool
	reportName, limitName string
	meaning, tip          string // the keys of the report's texts
	stays                 string // the key of what a stopped cleaner says
	symbol                view.Symbol
}

var (
	tombstoneRound = round{reportName: "MCCO", limitName: "MTRO", meaning: "replicas.clean",
		tip: "replicas.clean-tip", symbol: view.SymbolMCCO, stays: "replicas.tombstone-stays"}
	markerRound = round{markers: true, reportName: "MXFO", limitName: "MXRO",
		meaning: "replicas.free", tip: "replicas.free-tip", symbol: view.SymbolMXFO,
		stays: "replicas.marker-stays"}
)

func roundFor(markers bool) round {
	if markers {
		return markerRound
	}
	return tombstoneRound
}

// isShown is false where every cleaner decides alone, and for markers where there are none.
func (r round) isShown(s *scene, l *lane) bool {
	if r.markers {
		return l.agreed != nil && s.marked
	}
	return l.agreed != nil && s.in.Cue.Parts.Shows(partMTRO)
}

func (s *scene) rounds() []round {
	return slices.DeleteFunc([]round{tombstoneRound, markerRound},
		func(r round) bool { return !r.isShown(s, &s.lanes[0]) })
}

// roundShown is the one whose reports are drawn.
func (s *scene) roundShown() round {
	parts := &s.in.Cue.Parts
	return roundFor(s.marked && (parts.Wants(partMXRO) || !parts.Wants(partMTRO)))
}

func (r round) report(of coordinate.Report) coordinate.Bound {
	if r.markers {
		return of.MXFO
	}
	return of.MCCO
}

func (r round) limit(of *coordinate.Coordinator) coordinate.Bound {
	if r.markers {
		return of.MXRO
	}
	return of.MTRO
}

func boundText(b coordinate.Bound) string {
	if b <= coordinate.Unset {
		return "?"
	}
	return fmt.Sprint(int64(b))
}

// settled is a replica's coordination state without the messages that are still in flight.
func (l *lane) settled() *coordinate.Coordinator { return cmp.Or(l.agreedBefore, l.agreed) }

// roundTokens draws a follower's report and the leader's limit on their way.
func (s *scene) roundTokens(lead, l *lane, r round, place int) {
	const arrival = 0.7 // of the step; a message then rests, so that it can be read
	send := func(name string, bound coordinate.Bound, toLeader float32, tint theme.Pair) {
		chip := logview.Marker{ID: fmt.Sprint("message ", name, " ", l.Node), Tint: tint,
			Label: name + " " + boundText(bound)}
		from, to := s.messageEnds(s.seatOf(l.Node), s.seatOf(lead.Node), chip.Width(s.T), place)
		at := draw.P(draw.Lerp(from.X, to.X, toLeader), draw.Lerp(from.Y, to.Y, toLeader))
		nodeview.InFlight(s.Kit, func() { chip.Badge(s.Kit, at) })
	}
	heard, _ := s.reportOf(lead, l.Node)
	next, _ := lead.agreed.ReportOf(l.Node)
	reports, learns := r.report(next) > r.report(heard), r.limit(l.agreed) > r.limit(l.settled())
	t := s.play.T
	if reports && learns { // one after the other
		reports, t = t < reportsFor, theme.Phase(t, 0, reportsFor)
		if !reports {
			t = theme.Phase(s.play.T, reportsFor, 1)
		}
	}
	way := theme.Phase(t, 0, arrival)
	if reports {
		send(r.reportName, r.report(next), way, s.T.Flight)
	} else if learns {
		send(r.limitName, r.limit(l.agreed), 1-way, s.T.State)
	}
}

// messageEnds are the places without words in a follower and in the leader, between which a message
// of some width travels. At the leader, the followers' messages stand side by side.
func (y *layout) messageEnds(follower, leader *seat, width float32, place int) (from, to draw.Pt) {
	const inset, afterName = logview.MarkerHeight/2 + 5, 112
	to = draw.P(leader.Box.Right()-narrowEdge-width/2-float32(float32(place)*width),
		leader.Box.Bottom()-inset)
	if y.Name > 0 {
		return draw.P(to.X, follower.Box.Bottom()-inset), to
	}
	return draw.P(follower.Box.X+afterName+width/2, follower.Box.Y+inset), to
}

// bracketOut is where the bracket between the chips runs, from their left edge.
const bracketOut = -12

// report is what a replica has to do with the round, the longest form first.
func (s *scene) report(lead, l *lane, r round) (forms []string, tint theme.Pair) {
	if l == lead {
		formula, least := s.minimum(lead, r)
		limit := r.limit(lead.settled())
		if coordinate.Unset < least && least < limit {
			stays := s.in.Say("round.never-falls", "name", r.limitName, "n", boundText(limit))
			return []string{"min = " + boundText(least) + ", " + stays, stays}, s.T.State
		}
		if boundText(least) == boundText(limit) {
			forms = []string{r.limitName + " = " + formula}
		}
		return append(forms, formula, "min = "+boundText(least)), s.T.State
	}
	heard, counted := s.reportOf(lead, l.Node)
	key, name, bound, tint := "round.reports", r.reportName, r.report(heard), s.T.Flight
	if s.holder(r.markers) == l.Node {
		tint = s.T.Wait
	}
	switch {
	case s.justTold(lead, l, r):
		key, name, bound, tint = "round.receives", r.limitName, r.limit(l.settled()), s.T.State
	case !counted && !l.added:
		key, tint = "round.ignored", s.T.Gone
	case bound <= coordinate.Unset:
		key, tint = "round.silent", s.T.Plain
	case r.report(l.settled().Report) > bound: // its bar has moved on
		key = "round.reported-earlier"
	}
	return []string{s.in.Say(key, "name", name, "n", boundText(bound))}, tint
}

func (y *layout) reportBox(seat *seat) draw.Box {
	box := seat.Aside
	box.H = logview.MarkerHeight
	return box.Shift(0, sizeIf(y.Name > 0, 3))
}

// drawReport draws a replica's report, or the leader's minimum, after its log or its name.
func (b *broker) drawReport(afterName draw.Box) {
	if b.lead() == nil || b.lane.agreed == nil || !b.hasReports() {
		return
	}
	forms, tint := b.report(b.lead(), b.lane, b.roundShown())
	badge, box := logview.Marker{ID: "report", Tint: tint, Hollow: true,
		Names: subject.PartPrefix + "report"}, b.reportBox(b.seat)
	if b.seat.NameInLine {
		box.X, box.W = afterName.X, afterName.W
	}
	for _, badge.Label = range forms {
		if width := badge.Width(b.T); width <= box.W {
			x := box.X + sizeIf(b.Name == 0, box.W-width) + width/2
			badge.Badge(b.Kit, draw.P(x, box.Mid().Y))
			return
		}
	}
}

// drawRound joins the followers' reports to the leader's minimum.
func (s *scene) drawRound() {
	lead, r := s.lead(), s.roundShown()
	if lead == nil || !s.hasMessages() || s.seatOf(lead.Node) == nil {
		return
	}
	minimum, place := s.reportBox(s.seatOf(lead.Node)), 0
	for i := range s.seats {
		l, report := s.laneIn(&s.seats[i]), s.reportBox(&s.seats[i])
		if l == nil || l == lead || l.agreed == nil {
			continue
		}
		switch {
		case s.Outcome == 0 || !s.hasReports():
		case s.justTold(lead, l, r):
			s.roundArrow(minimum, report, s.T.State.Edge)
		default:
			s.roundArrow(report, minimum, s.T.Flight.Edge)
		}
		s.roundTokens(lead, l, r, place)
		place++
	}
}

// justTold reports whether a follower has received a higher limit since the previous stop, while
// the leader has had no new report.
func (s *scene) justTold(lead, l *lane, r round) bool {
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
func (s *scene) reportOf(lead *lane, node api.NodeID) (report coordinate.Report, counted bool) {
	report, counted = lead.settled().ReportOf(node)
	return report, counted || !lead.settled().Leads || len(cluster.Weakened(s.in.After, s.at)) == 0
}

// minimum spells out the leader's calculation, with the reports in the order of the lanes.
func (s *scene) minimum(lead *lane, r round) (formula string, least coordinate.Bound) {
	var terms []string
	least = r.report(lead.settled().Report)
	for i := range s.lanes {
		if report, counted := s.reportOf(lead, s.lanes[i].Node); counted {
			terms = append(terms, boundText(r.report(report)))
			least = min(least, r.report(report))
		}
	}
	return fmt.Sprintf("min(%s) = %s", strings.Join(terms, ", "), boundText(least)), least
}

// roundArrow joins two chips by a bracket at their left.
func (s *scene) roundArrow(from, to draw.Box, ink draw.RGBA) {
	x := from.X
	tip := draw.P(x, to.Mid().Y)
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 1.4), draw.P(x, from.Mid().Y), draw.P(x+bracketOut, from.Mid().Y),
			draw.P(x+bracketOut, tip.Y), tip)
		s.Triangle(tip, draw.Right, 7, draw.Fill(ink))
	})
}
