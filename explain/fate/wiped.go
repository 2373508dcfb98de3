package fate

import (
	"slices"

	"highwater/explain/subject"
	"highwater/sim/world"
)

// markWiped marks the acknowledged records that are on no disk while their partition has no leader.
// The world counts them as lost only once it has one. It must be called after markHarms.
func (l *Ledger) markWiped(end *world.World) {
	for _, d := range end.Wiped() {
		partition := subject.Partition{Topic: d.Topic, Index: d.Partition}
		for _, row := range l.table.Rows {
			isThat := row.Cluster == d.Cluster && row.Partition == partition &&
				d.From <= row.Offset && row.Offset < d.To
			if isThat && row.Answer.Told == OK && !slices.Contains(row.Harms, lostHarm) {
				row.Harms = append(row.Harms, lostHarm)
				l.table.Wiped = append(l.table.Wiped, row)
			}
		}
	}
}
