package replicas

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/why"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// rail is how far a log is clean, or free of transactions: what its replica tells the leader.
type rail struct {
	name     string
	say, tip string
	symbol   view.Symbol
	before   int64 // the bound before the step that plays, and after it
	after    int64
	moved    float32 // the share of the way between them
	// heard is how far the leader knows it to reach, before the step and after it.
	heard [2]int64
	own   int64 // what the log itself shows: the rest it was told
	holds bool  // it keeps the limit of all from rising
}

// lead is the lane of the leader where replicas agree on what may go; nil if they do not.
func (s *scene) lead() *lane {
	if l := s.leading(); l != nil && l.agreed != nil {
		return l
	}
	return nil
}

// rails are the bounds of a lane that are drawn under it: none where every cleaner decides alone,
// and that of transactions only where there are some.
func (s *scene) rails(l *lane) []rail {
	if l.agreed == nil {
		return nil
	}
	was := l.agreed
	if l.agreedBefore != nil {
		was = l.agreedBefore
	}
	list := []rail{{name: "MCCO", say: "replicas.clean", tip: "replicas.clean-tip",
		symbol: view.SymbolMCCO, before: int64(was.MCCO), after: int64(l.agreed.MCCO),
		own: int64(l.agreed.Measured.MCCO), holds: s.holds(l, false), heard: s.heard(l, false)}}
	if !s.in.Cue.Shows(view.TombstoneRound) {
		list = nil
	}
	if s.marked {
		list = append(list, rail{name: "MXFO", say: "replicas.free", tip: "replicas.free-tip",
			symbol: view.SymbolMXFO, before: int64(was.MXFO),
			after: int64(l.agreed.MXFO), own: int64(l.agreed.Measured.MXFO),
			holds: s.holds(l, true), heard: s.heard(l, true)})
	}
	return list
}

// heard is a replica's report as the leader has it, before the step and after it.
func (s *scene) heard(l *lane, markers bool) (bounds [2]int64) {
	lead := s.lead()
	if lead == nil {
		lead = l
	}
	for i, known := range []*coordinate.Coordinator{lead.settled(), lead.agreed} {
		report := known.Report
		if l != lead {
			report, _ = known.ReportOf(l.Node)
		}
		bounds[i] = max(int64(roundFor(markers).report(report)), 0)
	}
	return bounds
}

// reportsFor is the share of a step in which a report arrives. The limit moves only after that.
const reportsFor = 0.5

// bound tells that something ends before an offset: what is clean, or what may go.
func (s *scene) bound(o int64) bool {
	for i := range s.lanes {
		for _, c := range []*coordinate.Coordinator{s.lanes[i].agreed, s.lanes[i].agreedBefore} {
			if c != nil && (int64(c.MCCO) == o || int64(c.MTRO) == o ||
				s.marked && (int64(c.MXFO) == o || int64(c.MXRO) == o)) {
				return true
			}
		}
	}
	return false
}

// holder is the replica that keeps evidence on all others, as the leader knows; 0 if none does.
func (s *scene) holder(markers bool) api.NodeID {
	switch l := s.lead(); {
	case l == nil:
		return 0
	case markers:
		return l.agreed.HeldTxn.Node
	default:
		return l.agreed.Held.Node
	}
}

// holds tells that a lane is where the limit stands. One that has come further since it was asked
// last does not look it any more.
func (s *scene) holds(l *lane, markers bool) bool {
	lead := s.lead()
	if lead == nil || s.holder(markers) != l.Node {
		return false
	}
	if markers {
		return l.agreed.MXFO <= lead.agreed.MXRO || lead.agreed.HeldTxn.At == coordinate.Unset
	}
	return l.agreed.MCCO <= lead.agreed.MTRO || lead.agreed.Held.At == coordinate.Unset
}

// clean draws the rails of a lane, each as long as the log is clean. What the replica was only told
// is hatched.
func (s *scene) clean(l *lane, b draw.Box) {
	list := s.rails(l)
	if b.H < 4 || len(list) == 0 {
		return
	}
	h := b.H / float32(len(list))
	for i, r := range list {
		r.moved = s.play.Scanned(&l.Log)
		s.rail(&r, draw.B(b.X, b.Y+float32(i)*h, b.W, h),
			s.first(l, func(*lane) bool { return true }))
	}
}

// rail draws one bar, filled as far as the leader has heard of it. explained adds to its number
// what it means.
func (s *scene) rail(r *rail, b draw.Box, explained bool) {
	t := s.in.Theme
	pair := t.Flight
	if r.holds {
		pair = t.Wait
	}
	bound := s.ax.Way(max(r.before, 0), max(r.after, 0), r.moved)
	from := s.ax.At(s.lanes[0].After.LogStart)
	bar := draw.B(s.ax.X+from*s.ax.Pitch+1, b.Y+2, (bound.Pos-from)*s.ax.Pitch-2, b.H-3)
	text := s.in.Say(r.say, "n", bound.Off)
	if !explained {
		text = fmt.Sprint(r.name, " ", bound.Off)
	}
	w := t.Words(min(s.room.text, max(bar.H-3, theme.Tiny)))
	if b.H < 14 { // no room for a label: the round has the number
		if bar.W > 0 {
			s.in.Explain(r.symbol)
		}
		s.At(draw.Boxes, func() { s.Rect(bar.Pad(0, -0.5), draw.Fill(pair.Edge)) })
		return
	}
	if bar.W < 4 { // nothing is clean: only the number
		text = fmt.Sprint(r.name, " ", bound.Off)
		w = view.Fitting(text, b.W, w.In(t.Mute))
		s.At(draw.Labels, func() { s.TextIn(b.Pad(2, 0), text, w) })
		return
	}
	s.At(draw.Boxes, func() {
		s.Rect(bar, draw.Fill(t.Card).Round(4))
		heard := s.ax.Way(r.heard[0], r.heard[1], theme.Phase(s.play.T, 0, reportsFor))
		if known := min((heard.Pos-from)*s.ax.Pitch-2, bar.W); known > 0 {
			s.Rect(draw.B(bar.X, bar.Y, known, bar.H), draw.Fill(pair.Fill).Round(4))
		}
		s.Rect(bar, draw.Edge(pair.Edge, 1.2).Round(4))
		if told := s.ax.At(max(r.own, 0)); r.own < r.after && told < bound.Pos {
			x := s.ax.X + told*s.ax.Pitch
			s.Hatch(draw.B(max(x, bar.X), bar.Y, bar.Right()-max(x, bar.X), bar.H), 3, t.Hatch)
		}
	})
	s.At(draw.Labels, func() {
		in := w.In(pair.Edge).At(draw.Middle)
		if r.own < r.after { // the edge colour is too pale on hatching
			in = in.In(t.Ink)
		}
		if room := bar.W - 8; in.Width(text) > room {
			text = fmt.Sprint(r.name, " ", bound.Off)
			in = view.Fitting(text, room, in)
		}
		if in.Width(text) <= bar.W-2 {
			s.TextIn(bar, text, in)
		} else {
			_, after := b.CutLeft(bar.Right()-b.X, 6)
			view.Whole(s.Kit, after, w.In(pair.Edge), text)
		}
	})
	say := s.in.Say(r.tip, "n", bound.Off)
	if r.own < r.after {
		say += "\n" + s.in.Say("replicas.told", "own", max(r.own, 0))
	}
	s.Hit(draw.Hit{Box: bar, Tip: say, Say: say})
}

// limits are the offsets up to which every replica may remove evidence, as far as a segment lies
// below them.
func (s *scene) limits() (list []logview.Watermark) {
	lead := s.lead()
	if lead == nil || len(s.ax.Cols) == 0 { // nobody has written yet
		return nil
	}
	if was := lead.settled(); s.in.Cue.Shows(view.TombstoneRound) {
		list = append(list, s.limit("MTRO", was.MTRO, lead.agreed.MTRO, s.T.State.Edge))
	}
	if s.marked {
		m := s.limit("MXRO", lead.settled().MXRO, lead.agreed.MXRO, s.T.Ink)
		if len(list) > 0 && list[0].X == m.X {
			list[0].Name = "MTRO · MXRO"
		} else {
			list = append(list, m)
		}
	}
	return slices.DeleteFunc(list, func(m logview.Watermark) bool {
		return m.Offset <= s.ax.Cols[0].From
	})
}

// limit is a line on its way from one bound to another.
func (s *scene) limit(name string, from, to coordinate.Bound, ink draw.RGBA) logview.Watermark {
	m := s.ax.Way(int64(max(from, 0)), int64(max(to, 0)), theme.Phase(s.play.T, reportsFor, 1))
	return logview.Watermark{Name: name, X: s.ax.X + m.Pos*s.ax.Pitch, Offset: m.Off, Ink: ink}
}

// fate says what a tombstone or a marker waits for under coordinated compaction.
func (s *scene) fate(l *lane, r *view.Record) string {
	rules := l.cleaning.Coordinated
	if rules == nil || len(s.rails(l)) == 0 || l.state == down || s.in.Cue.Question {
		return ""
	}
	marker := r.Kind != view.KindTombstone
	half := roundFor(marker)
	say := "replicas.may-go"
	switch rules.Evidence(l.Now, r.Offset, marker, s.in.After.Now.MS()) {
	case why.EvidenceNotClean:
		say = "replicas.waits-cleaner"
	case why.EvidenceTooYoung:
		say = "replicas.waits-time"
	case why.MarkerAboveSnapshot:
		say = "replicas.waits-snapshot"
	case why.TombstoneAboveLimit, why.MarkerAboveLimit:
		say = "replicas.waits-replica"
		if s.holder(marker) == 0 {
			say = "replicas.waits-replicas"
		}
		if lead := s.lead(); lead != nil && half.limit(l.agreed) < half.limit(lead.agreed) &&
			r.Offset < int64(half.limit(lead.agreed)) {
			say = "replicas.waits-limit" // the leader has it, but this replica has not been told
		}
	}
	return s.in.Say(say, "n", int(s.holder(marker).Local()), "name", half.limitName)
}

// transactional tells that there has been a record of a transaction in the partition.
func (s *scene) transactional() bool {
	for i := range s.copies.Held {
		if c := &s.copies.Held[i]; c.Txn && c.Topic == s.topic && c.Part == s.part &&
			c.Step <= s.in.Step.N {
			return true
		}
	}
	return false
}
