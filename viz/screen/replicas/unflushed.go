package replicas

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// hasUnflushed reports whether to mark a replica's records above its recovery point. Unasked, that
// is done only once records have been lost.
func (s *scene) hasUnflushed(l *lane) bool {
	parts := &s.in.Cue.Parts
	return parts.ShowsHere(partPageCache) && parts.ShowsIf(partPageCache, len(s.lost()) > 0) &&
		l.Now.RecoveryPoint < l.Now.EndOffset && l.state != down
}

func (b *broker) drawUnflushed(row draw.Box) {
	if !b.hasUnflushed(b.lane) {
		return
	}
	log := b.lane.Now
	bar := logview.Bar{ID: partPageCache, Tint: b.T.Wait, Names: subject.PartPrefix + partPageCache,
		Labels: []string{b.in.Say("legend.unflushed"), b.in.Say("replicas.page-cache")}}
	if !bar.Draw(b.Kit, barBox(row, b.ax.Left(log.RecoveryPoint), b.ax.Left(log.EndOffset))) {
		b.in.Explain(view.SymbolUnflushed)
	}
}
