package replicas

import (
	"fmt"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// isOverdue reports whether a running replica keeps an expired tombstone because of the MTRO.
func (s *scene) isOverdue(l *lane, offset int64) bool {
	if r := l.Has.At(offset); r == nil || r.Kind != view.KindTombstone {
		return false
	}
	return l.state != down && l.agreed != nil && !l.agreed.MTRO.Covers(offset) &&
		s.hasExpired(l, offset, tombstoneRound)
}

// looksExpired reports whether a tombstone has expired, even one that the cleaner is removing.
func (s *scene) looksExpired(l *lane, offset int64) bool {
	if r := l.Has.At(offset); r == nil || r.Kind != view.KindTombstone {
		return l.agreed.MTRO.Covers(offset)
	}
	return s.hasExpired(l, offset, tombstoneRound)
}

// pileRun is neighbouring piles of tombstones that stay for the same reason.
type pileRun struct {
	from, to int64
	count    int
	overdue  bool
}

// pileRuns lists those beyond the MTRO.
func (b *broker) pileRuns() (runs []pileRun) {
	l := b.lane
	for _, c := range b.ax.Cols {
		last := l.Has.At(c.To - 1)
		isTombstonePile := b.row.NamesPile(c) && last != nil && last.Kind == view.KindTombstone
		if !isTombstonePile || c.To > l.Now.EndOffset || l.agreed.MTRO.Covers(c.From) {
			continue
		}
		overdue := b.isOverdue(l, last.Offset)
		if len(runs) == 0 || runs[len(runs)-1].overdue != overdue {
			runs = append(runs, pileRun{from: c.From, overdue: overdue})
		}
		run := &runs[len(runs)-1]
		run.to = c.To
		run.count += l.Has.Within(c)
	}
	return runs
}

// drawPileBars counts the tombstones that the MTRO costs, apart from those that would stay anyway.
// It reports whether there are any piles.
func (b *broker) drawPileBars(row draw.Box) bool {
	const margin = 4
	runs := b.pileRuns()
	for _, run := range runs {
		bar := logview.Bar{ID: fmt.Sprint("piles from ", run.from), Foreseen: true,
			Labels: []string{b.in.Say("replicas.waits-time"), b.in.Say("replicas.young")}}
		if run.overdue {
			bar.Tint, bar.Solid = b.T.Wait, true
			bar.Labels = []string{b.in.Say("replicas.overdue", "n", run.count),
				b.in.Say("replicas.overdue-short", "n", run.count), fmt.Sprint("+", run.count)}
		}
		left := b.ax.Left(run.from)
		box := draw.B(left, row.Y, b.ax.Left(run.to)-left, row.H).Pad(margin, 0)
		if run.overdue || box.W >= cleanerWidth { // or it would be an empty outline
			bar.Draw(b.Kit, box)
		}
	}
	return len(runs) > 0
}
