package replicas

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/view"
)

// underlineUnflushed marks the records above each recovery point. Unasked, it does so only
// once records have been lost.
func (s *scene) underlineUnflushed() {
	parts := &s.in.Cue.Parts
	if !parts.ShowsHere(partPageCache) || !parts.ShowsIf(partPageCache, len(s.lost()) > 0) ||
		s.in.Phase < 1 {
		return
	}
	for i := range s.lanes {
		l, b := &s.lanes[i], s.lanes[i].logBox()
		from, to := s.ax.Left(l.After.RecoveryPoint), s.ax.Left(l.After.EndOffset)
		if from >= to || l.shownBy != nil || !cluster.Up(s.in.After, l.Node) {
			continue
		}
		s.in.Explain(view.SymbolUnflushed)
		s.At(draw.Fx, func() {
			s.Rect(draw.B(from+2, b.Bottom()-3, to-from-4, 4), draw.Fill(s.in.Theme.Wait.Edge))
		})
	}
}
