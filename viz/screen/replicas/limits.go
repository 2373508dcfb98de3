package replicas

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/coordinate"
	"highwater/explain/subject"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// drawRail draws how far a replica has come in a round. It is dashed if it was only told so.
func (r round) drawRail(b *broker, row draw.Box) {
	l := b.lane
	if !r.isShown(b.scene, l) {
		return
	}
	x, offset := b.way(r.report(l.settled().Report), r.report(l.agreed.Report),
		b.play.Settled(&l.Log))
	box, short := barBox(row, b.ax.X, x), fmt.Sprint(r.reportName, " ", offset)
	bar := logview.Bar{ID: r.reportName, Say: short, Labels: []string{short},
		Names: strings.ToLower(r.reportName)}
	holds := b.holds(l, r.markers) && !b.in.Cue.Question
	_, after := barBox(row, b.ax.X, b.widened(row).Right()).CutLeft(box.W, sideGap)
	// The first broker explains its bar: after it, clear of the limit's pole, or else in it.
	meaning, plain := b.in.Say(r.meaning), b.T.Words(theme.Body)
	pointing := "← " + meaning
	explainsAfter := !holds && plain.Width(pointing) <= after.W
	if b.seat == &b.seats[0] && !explainsAfter {
		bar.Labels = []string{short + ": " + meaning, short}
	}
	if r.markers { // it lies under the bars of transactions, which have the other two tints
		bar.Tint = b.T.State
	} else if holds {
		bar.Tint = b.T.Wait
	}
	tip := b.in.Say(r.tip, "n", offset)
	if own := int64(max(r.report(l.agreed.Measured), 0)); own < offset {
		bar.Foreseen = true
		tip += "\n" + b.in.Say("replicas.told", "own", own)
	}
	if !r.markers && b.drawHandle(box) {
		bar.Draw(b.Kit, box)
		return
	}
	b.Hit(draw.Hit{Box: ui.Target(box), Tip: tip, Say: tip})
	if !bar.Draw(b.Kit, box) {
		b.in.Explain(r.symbol)
		after = b.clearOfPole(r, after, plain.Width(short))
		_, after = after.CutLeft(b.write(after, b.words.T.Ink, short), narrowEdge)
	} else if b.seat == &b.seats[0] && explainsAfter {
		b.write(after, b.words.T.Flight.Edge, pointing)
	}
	if b.isUntold(l, r) {
		b.drawUntold(r, after)
	} else if holds && offset >= int64(r.limit(b.lead().agreed)) {
		logview.Note(b.words, "holds "+r.limitName, after, func() {
			logview.Whole(b.words, after, b.T.Words(theme.Body).Bold().In(b.words.T.Wait.Edge),
				b.in.Say("replicas.holds", "name", r.limitName))
		})
	}
}

// clearOfPole starts a row after the limit's pole, if that would cross a text of some width.
func (b *broker) clearOfPole(r round, row draw.Box, width float32) draw.Box {
	if b.lead() == nil {
		return row
	}
	limit := r.limit(b.knowerOf(r).settled())
	if x, _ := b.way(limit, limit, 1); x > row.X && x < row.X+width {
		_, row = row.CutLeft(x-row.X, sideGap)
	}
	return row
}

// drawHandle puts the scene's handle on a bar if that is what it moves, and reports whether it is.
func (b *broker) drawHandle(bar draw.Box) bool {
	strip := b.in.Strip
	if strip == nil || strip.Slider == nil || strip.Slider.OnBar == nil ||
		!slices.Contains(b.seat.nodes, strip.Slider.OnBar.Broker) {
		return false
	}
	bar.X = b.ax.Left(strip.Slider.OnBar.First)
	bar.W = b.ax.Left(strip.Slider.OnBar.Last) - bar.X
	strip.DrawOnBar(b.Kit, bar)
	return true
}

// way is where a bound stands on its way to another, and the offset to be told.
func (s *scene) way(from, to coordinate.Bound, t float32) (x float32, offset int64) {
	m := s.ax.Way(int64(max(from, 0)), int64(max(to, 0)), t)
	return min(s.ax.X+float32(m.Pos*s.ax.Pitch), s.ax.Left(s.ax.End())), m.Off
}

// drawLimits draws the leader's MTRO and MXRO as flags, whose poles run through all brokers.
func (s *scene) drawLimits() {
	row := s.Row(rowLimits)
	if s.lead() == nil || row.Empty() || len(s.ax.Cols) == 0 {
		return
	}
	var flags []logview.Flag
	for _, r := range s.rounds() {
		lead := s.knowerOf(r)
		moved := theme.Phase(s.play.Settled(&lead.Log), reportsFor, 1)
		if s.hasReports() && r.limit(lead.settled()) <= coordinate.Unset {
			moved = 0 // the first limit appears together with the reports that give it
		}
		x, offset := s.way(r.limit(lead.settled()), r.limit(lead.agreed), moved)
		flag := logview.Marker{ID: r.limitName, Label: fmt.Sprint(r.limitName, " ", offset),
			Names: strings.ToLower(r.limitName)}
		if offset == 0 && r.limit(lead.settled()) <= coordinate.Unset {
			if !s.hasReports() && !s.hasCleaner(lead) { // nothing waits for it
				continue
			}
			flag.Label, flag.Hollow = s.in.Say("replicas.no-limit", "name", r.limitName), true
		} else if len(s.rounds()) == 1 && !s.hasReports() && s.lowest(r) == offset {
			flag.Label = s.in.Say("replicas.lowest", "limit", flag.Label, "name", r.reportName)
		}
		if len(s.rounds()) == 1 {
			left := min(x, s.Body.Right()-flag.Width(s.T))
			if !r.markers && !flag.Hollow {
				s.explainLimit(left, left+flag.Width(s.T), row)
			} else if !flag.Hollow {
				s.drawProtected(left+flag.Width(s.T), row)
			}
		}
		flags = append(flags, logview.Flag{Marker: flag, X: x})
		s.Group(draw.Group{ID: r.limitName + " pole", Role: draw.RoleMarker},
			func() { s.drawPole(r, x, offset) })
	}
	sorting.Stable(flags, func(a, b logview.Flag) int { return cmp.Compare(a.X, b.X) })
	logview.Flags(s.Kit, flags, draw.B(s.Body.X, row.Y, s.Body.W, s.seats[0].Box.Y-row.Y))
}

// knowerOf is the replica whose limit is drawn: the leader or, if a restart has left that without
// one, a replica whose cleaner still applies it. Beside the reports, it is always the leader.
func (s *scene) knowerOf(r round) *lane {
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

// explainLimit begins a sentence that the flag of the MTRO ends. Without room, it follows the flag.
func (s *scene) explainLimit(flagLeft, flagRight float32, row draw.Box) {
	if len(s.poles) == 0 || s.in.Cue.Question {
		return
	}
	box := draw.B(s.Body.X, row.Y, flagLeft-sideGap-s.Body.X, logview.MarkerHeight)
	words := s.T.Words(theme.Body).In(s.T.State.Edge).At(draw.End)
	if logview.Whole(s.Kit, box, words, s.in.Say("replicas.removable")) == 0 {
		box.X, box.W = flagRight+sideGap, s.Body.Right()-flagRight-sideGap
		logview.Whole(s.Kit, box, words.At(draw.Start), s.in.Say("replicas.kept-after"))
	}
}

// drawProtected continues the flag of the MXRO as a band over the offsets whose markers it keeps.
func (s *scene) drawProtected(flagRight float32, row draw.Box) {
	const widthLeast = 130
	box := draw.B(flagRight+2, row.Y, s.ax.Left(s.ax.End())-flagRight-2, logview.MarkerHeight)
	if box.W >= widthLeast && !s.in.Cue.Question {
		labels := []string{s.in.Say("replicas.protected"), s.in.Say("replicas.protected-short")}
		bar := logview.Bar{ID: "protected", Tint: s.T.State, Labels: labels}
		bar.Names = subject.PartPrefix + bar.ID
		bar.Draw(s.Kit, box)
	}
}

// slowest is the replica with the shortest bar of a round. The partition may have no leader.
func (s *scene) slowest(r round) *lane {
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
func (s *scene) lowest(r round) int64 { return int64(r.report(s.slowest(r).settled().Report)) }

// drawPole continues a limit behind the brokers' bars, and leaves out their names. It is dashed in
// a running replica that has not been told, if the picture has the messages that explain this.
func (s *scene) drawPole(r round, x float32, limit int64) {
	const width, halo = 6, 8
	for i := range s.seats {
		seat, pen := &s.seats[i], draw.Edge(s.T.State.Edge, width).MayCross()
		l, top, bottom := s.laneIn(seat), seat.Box.Y, seat.Box.Bottom()
		if l == nil || l.agreed == nil {
			continue
		}
		free := !seat.NameInLine && x > seat.Aside.X && !s.isJudged(seat) && !s.hasReports()
		if s.Name == 0 && !free {
			top = seat.Name.Bottom()
		}
		if i < len(s.seats)-1 {
			bottom = s.seats[i+1].Box.Y
		}
		if s.Name == 0 && s.isJudged(seat) && seat.Outcome.Y > top { // it would cross the words
			bottom = seat.Outcome.Y
		}
		if s.hasMessages() && l.state != down && int64(max(r.limit(l.settled()), 0)) < limit {
			pen = pen.Dashed(4, 5)
		}
		s.At(draw.Links, func() {
			if l.state.Halted() {
				s.Line(draw.Edge(s.T.State.Fill, halo).MayCross(),
					draw.P(x, top), draw.P(x, bottom))
			}
			s.Line(pen, draw.P(x, top), draw.P(x, bottom))
		})
	}
}
