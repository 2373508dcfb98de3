package conversation

import (
	"highwater/explain/fate"
	"highwater/sim/world"
)

// Exposed is the record that best shows some damage. Of the records that were lost together, that
// is the first that is on no disk of w, since it had too few copies. Otherwise it is the first.
func (q *Question) Exposed(w *world.World, d *world.Damage) *Choice {
	for _, group := range q.Harms {
		for i := range group {
			part := &group[i] // a loss has one for each cause
			if d.Kind != lost || part.Kind != lost || part.TP != d.TP || part.At != d.At {
				continue
			}
			for _, r := range part.Records {
				if id := q.Walker.Damaged(part, r); !q.isOnDisk(w, part, id, r.Offset) {
					return &Choice{ID: id, Harm: part}
				}
			}
		}
	}
	return q.ChoiceOf(d)
}

// isOnDisk reports whether some replica of a damaged partition has a record, running or not.
func (q *Question) isOnDisk(w *world.World, d *world.Damage, id fate.ID, offset int64) bool {
	for b := range w.AllBrokers() {
		if b.ID.Cluster() == d.Cluster &&
			q.inLog(w, b.ID, d.TP, offset, offset).any(func(r Record) bool { return r.ID == id }) {
			return true
		}
	}
	return false
}
