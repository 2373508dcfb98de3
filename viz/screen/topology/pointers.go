package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// progressIn lists how far the groups of a cluster have come in a partition.
func (m *Summary) progressIn(cluster int, tp api.TP) (list []*world.GroupPartition) {
	for i := range m.Groups {
		g := &m.Groups[i]
		for j := range g.Partitions {
			if p := &g.Partitions[j]; g.Cluster == cluster && p.TP == tp {
				list = append(list, p)
			}
		}
	}
	return list
}

// hasConsumers reports whether logs need a row for pointers.
func (m *Summary) hasConsumers() bool {
	return len(m.Groups)+len(cluster.ConsumerList(m.World)) > 0
}

// pointers draws consumers under a leader's log. Without a row of their own they stand between the
// offsets and have no labels, and a position before the window points to the left.
func (s *scene) pointers(r *replica, w *window) {
	list := s.shownReaders(r.id.Cluster(), r.tp)
	if !s.full {
		list = slices.DeleteFunc(list, func(r logrow.Reader) bool { return r.Committed() })
	}
	logrow.Explain(s.in, list)
	place := func(from, to int64) float32 { return w.way(from, to, theme.InOut(s.change)) }
	if w.pointers.H > 0 {
		logrow.DrawReaders(s.Kit, s.in, list, w.pointers, theme.Body, place)
		return
	}
	cell, ruler := w.at(0)
	for _, p := range slices.Backward(list) { // a position covers a committed offset
		at, earlier := place(p.From, p.Offset), w.startsAfter(p.Offset)
		switch {
		case ruler.Empty() || earlier && (w.upright || p.Committed()):
		case earlier:
			s.marker(draw.P(w.box.X-4, ruler.Mid().Y), draw.Left, false)
		case w.upright:
			s.marker(draw.P(cell.X, max(at, w.box.Y+5)), draw.Right, p.Committed())
		default:
			logview.Pointer{X: at, Committed: p.Committed()}.Draw(s.Kit,
				draw.B(ruler.X, ruler.Y, ruler.W, min(ruler.H, 12)))
		}
	}
}

func (w *window) startsAfter(offset int64) bool {
	return len(w.Cols) > 0 && offset < w.Cols[0].From
}

// marker is a pointer that lies on its side.
func (s *scene) marker(tip draw.Pt, to draw.Side, committed bool) {
	style := draw.Fill(s.T.Flight.Edge)
	if committed {
		style = draw.Fill(s.T.Card).Edged(s.T.Flight.Edge, 1.5)
	}
	s.At(draw.Fx, func() { s.Triangle(tip, to, 9, style) })
}

// lastStable draws the line behind which read_committed consumers wait.
func (s *scene) lastStable(l *log.Log, w *window) {
	if lso := l.LastStableOffset(); lso < l.HW && !w.upright && !w.startsAfter(lso) {
		cell, _ := w.at(lso)
		logview.Watermark{Level: logview.LSO, X: w.way(lso, lso, 1)}.Line(s.Kit, cell)
		s.in.Explain(view.SymbolLSO)
	}
}

// shownReaders returns the pointers of a partition, without those of a hidden part.
func (s *scene) shownReaders(index int, tp api.TP) []logrow.Reader {
	return slices.DeleteFunc(logrow.Readers(s.in, index, tp.Topic, tp.Partition),
		func(r logrow.Reader) bool {
			if r.Committed() {
				return !s.in.Cue.Parts.Shows("commits")
			}
			return !s.in.Cue.Parts.Shows("positions")
		})
}
