package layers

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/coordinate"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The layer of coordinated compaction: how far each replica has come, and the limit that follows.

func (b *draft) addBounds() {
	for i, r := range []round{tombstoneRound, markerRound} {
		if r.isShown(b.partition, b.lane) {
			b.add(stage.Row{Name: strings.ToLower(r.limitName), Shape: stage.Bars, Rank: 60 + i,
				Keep: stage.KeepRails}, b.rail(r))
		}
	}
	if b.lead() == nil || b.lane.agreed == nil || !b.hasReports() {
		return
	}
	report := b.report(b.lead(), b.lane, b.roundShown())
	if b.isOneOfMany {
		b.remember(stage.Text{ID: report.ID, Forms: report.Labels, Tone: report.Tone})
	} else {
		b.host.Chip = report
	}
}

// way is where a bound stands on its way to another.
func way(from, to coordinate.Bound, done float32) stage.Place {
	return stage.At(int64(max(from, 0))).Toward(int64(max(to, 0)), done)
}

// rail is how far a replica has come in a round. It is dashed if it was only told so.
func (b *draft) rail(r round) stage.Span {
	l := b.lane
	to := way(r.report(l.settled().Report), r.report(l.agreed.Report), b.play.Settled(&l.Log))
	short := fmt.Sprint(r.reportName, " ", to.Offset)
	span := stage.Span{Look: stage.Rail, To: to, Labels: []string{short}, Tone: stage.Traffic,
		Spills: true, Legend: inLegend(r.symbol), Tag: stage.Tag{ID: r.reportName, Say: short,
			Names: strings.ToLower(r.reportName), Tip: b.in.Say(r.tip, "n", to.Offset)}}
	if b.seat == &b.seats[0] {
		span.Meaning = b.in.Say(r.meaning)
	}
	holds := b.holds(l, r.markers) && !b.in.Cue.Question
	if r.markers { // it lies under the bars of transactions, which have the other two tints
		span.Tone = stage.State
	} else if holds {
		span.Tone = stage.Waiting
	}
	if own := int64(max(r.report(l.agreed.Measured), 0)); own < to.Offset {
		span.IsFaint = true
		span.Tip += "\n" + b.in.Say("replicas.told", "own", own)
	}
	if b.isUntold(l, r) { // this says why the limit's pole is dashed
		span.After = stage.Text{ID: "untold " + r.limitName, Tone: stage.State,
			Forms: []string{b.in.Say("round.untold", "name", r.limitName)}}
	} else if holds && to.Offset >= int64(r.limit(b.lead().agreed)) {
		span.After = stage.Text{ID: "holds " + r.limitName, Tone: stage.Waiting, IsBold: true,
			Forms: []string{b.in.Say("replicas.holds", "name", r.limitName)}}
	}
	if strip := b.in.Strip; !r.markers && strip != nil && strip.Slider != nil &&
		strip.Slider.OnBar != nil && slices.Contains(b.seat.nodes, strip.Slider.OnBar.Broker) {
		span.Handle = stage.Column{From: strip.Slider.OnBar.First, To: strip.Slider.OnBar.Last}
	}
	return span
}

// addBounds has the leader's MTRO and MXRO, and the messages by which the replicas agree on them.
func (s *partition) addBounds(m *stage.Model) {
	if len(s.rounds) == 0 {
		return
	}
	parts := &s.in.Cue.Parts
	row := stage.Row{Name: "limits", Shape: stage.Flags, Rank: -2, Keep: stage.KeepLimits,
		Named: parts.Names(partMTRO) || parts.Names(partMXRO)}
	for i := 0; i < len(s.rounds) && s.lead() != nil; i++ {
		if line, isShown := s.limit(s.rounds[i]); isShown {
			row.Marks = append(row.Marks, line)
		}
	}
	p := &m.Partitions[s.index]
	p.Rows = slices.Insert(p.Rows, 0, row)
	s.addRound(m)
	s.addLateAnnouncements(m)
}

// limit is dashed in a running replica that has not been told, if the picture has the messages that
// explain this.
func (s *partition) limit(r round) (line stage.Line, isShown bool) {
	lead := s.knowerOf(r)
	isUnset := r.limit(lead.settled()) <= coordinate.Unset
	moved := theme.Phase(s.play.Settled(&lead.Log), reportsFor, 1)
	if s.hasReports() && isUnset {
		moved = 0 // the first limit appears together with the reports that give it
	}
	at := way(r.limit(lead.settled()), r.limit(lead.agreed), moved)
	label, isAlone := fmt.Sprint(r.limitName, " ", at.Offset), len(s.rounds) == 1
	line = stage.Line{Tag: stage.Tag{ID: r.limitName, Names: strings.ToLower(r.limitName)}, At: at,
		Tone: stage.State, Labels: []string{label}, IsHollow: at.Offset == 0 && isUnset}
	switch {
	case line.IsHollow:
		line.Labels = []string{s.in.Say("replicas.no-limit", "name", r.limitName)}
	case isAlone && !s.hasReports() && s.lowest(r) == at.Offset:
		line.Labels = []string{s.in.Say("replicas.lowest", "limit", label, "name", r.reportName),
			label}
	}
	switch {
	case !isAlone || line.IsHollow || s.in.Cue.Question:
	case r.markers:
		line.Band = []string{s.in.Say("replicas.protected"), s.in.Say("replicas.protected-short")}
	case s.explainsLimit:
		line.Before, line.After = s.in.Say("replicas.removable"), s.in.Say("replicas.kept-after")
	}
	for i := 0; i < len(s.seats) && s.hasMessages(); i++ {
		l := s.laneIn(&s.seats[i])
		if l != nil && l.agreed != nil && l.state != down &&
			int64(max(r.limit(l.settled()), 0)) < at.Offset {
			line.Untold = append(line.Untold, s.seats[i].names[0])
		}
	}
	return line, !line.IsHollow || s.hasReports() || s.hasCleaner(lead) // or nothing waits for it
}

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
func (r round) isShown(s *partition, l *lane) bool {
	if r.markers {
		return l.agreed != nil && s.marked
	}
	return l.agreed != nil && s.in.Cue.Parts.Shows(partMTRO)
}

// roundShown is the one whose reports are drawn.
func (s *partition) roundShown() round {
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

// BoundText is a question mark for a bound that is not set.
func BoundText(b coordinate.Bound) string {
	if b <= coordinate.Unset {
		return "?"
	}
	return fmt.Sprint(int64(b))
}

// settled is a replica's coordination state without the messages that are still in flight.
func (l *lane) settled() *coordinate.Coordinator { return cmp.Or(l.agreedBefore, l.agreed) }

// knowerOf is the replica whose limit is drawn: the leader or, if a restart has left that without
// one, a replica whose cleaner still applies it. Beside the reports, it is always the leader.
func (s *partition) knowerOf(r round) *lane {
	knower := s.lead()
	if s.hasReports() || r.limit(knower.agreed) > coordinate.Unset {
		return knower
	}
	for i := range s.lanes {
		l := &s.lanes[i]
		if l.state != down && l.agreed != nil && r.limit(l.agreed) > r.limit(knower.agreed) {
			knower = l
		}
	}
	return knower
}

// slowest is the replica with the shortest bar of a round. The partition may have no leader.
func (s *partition) slowest(r round) *lane {
	slowest := s.lead()
	for i := range s.lanes {
		l := &s.lanes[i]
		if l.agreed == nil {
			continue
		}
		if slowest == nil || r.report(l.settled().Report) < r.report(slowest.settled().Report) {
			slowest = l
		}
	}
	return slowest
}

// lowest is the end of that bar.
func (s *partition) lowest(r round) int64 { return int64(r.report(s.slowest(r).settled().Report)) }
