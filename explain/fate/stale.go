package fate

import (
	"slices"

	"highwater/core/why"
	"highwater/sim/world"
)

// StaleHarm is among the Harms of a StaleValue's Older row.
const StaleHarm = "stale"

// StaleValue is a key whose last record in a leader's log is not the one that was sent last,
// because a retry, a late request or an outbox has put Older at Offset, behind Newer.
type StaleValue struct {
	Place
	Older, Newer *Row
	Offset       int64
}

// findStaleValues lists the stale values of each leader's log. It must be called after markRuns
// and closeLogs, whose results it reads.
func (l *Ledger) findStaleValues(end *world.World) {
	for _, r := range l.table.logs {
		if leader, _ := end.ActiveLeader(r.broker.Cluster(), r.TP); leader != r.broker {
			continue
		}
		for _, stale := range r.staleValues() {
			l.table.StaleValues = append(l.table.StaleValues, stale)
			stale.Older.mark(StaleHarm)
		}
	}
}

func (r *replica) staleValues() (list []StaleValue) {
	newest, last := map[string]*Row{}, map[string]*write{}
	for _, w := range r.byOffset {
		wasSuperseded := w.Removal != nil && w.Removal.Why == why.RecordSuperseded
		if w.row.LacksKey || w.row.Marker != "" || w.State != Readable && !wasSuperseded {
			continue
		}
		last[w.row.Key] = w
		known := newest[w.row.Key]
		if known == nil || known.firstCall().number < w.row.firstCall().number {
			newest[w.row.Key] = w.row
		}
	}
	for _, w := range r.byOffset {
		if last[w.row.Key] != w || w.State != Readable {
			continue
		}
		older, newer := w.row, newest[w.row.Key]
		isDisplaced := slices.Contains(older.Harms, duplicatedHarm) ||
			slices.Contains(older.Harms, reorderedHarm)
		if isDisplaced && (older.Value != newer.Value || older.Tombstone != newer.Tombstone) {
			list = append(list,
				StaleValue{Place: r.place(), Older: older, Newer: newer, Offset: w.Offset})
		}
	}
	return list
}
