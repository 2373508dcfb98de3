package fate

import (
	"slices"

	"highwater/sim/world"
)

// StrandedHarm is among the Harms of a record that is stranded in its source.
const StrandedHarm = "stranded"

// markStranded marks the records that the world counts as stranded in a source. It must be called
// after markHarms and closeLogs, whose results it reads.
func (l *Ledger) markStranded(end *world.World) {
	for _, m := range end.Mirroring() {
		for _, p := range m.Partitions {
			for _, r := range l.table.logs {
				if p.StrandedInSource > 0 && r.place() == Place(p.Source) {
					l.table.markUncopied(r, m.Target)
				}
			}
		}
	}
}

func (t *Table) markUncopied(source *replica, target int) {
	for _, own := range source.byOffset {
		row := own.row
		isPromised := row.Answer.Told == OK || row.Answer.Told == Unacknowledged
		isKept := own.IsThere() && own.State != Aborted
		isCounted := slices.Contains(row.Harms, lostHarm) ||
			slices.Contains(row.Harms, StrandedHarm)
		if isPromised && isKept && !isCounted && !t.hasReached(target, row) {
			row.Harms = append(row.Harms, StrandedHarm)
		}
	}
}
