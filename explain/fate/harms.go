package fate

import (
	"cmp"
	"slices"

	"highwater/sim/world"
)

// Some kinds of damage, as the world names them.
const (
	lostHarm        = "lost"
	duplicatedHarm  = "duplicated"
	reorderedHarm   = "reordered"
	rereadHarm      = "reread"
	resurrectedHarm = "resurrected"
)

// StrandedHarm is among the Harms of a record that is stranded in its source.
const StrandedHarm = "stranded"

// Unread are records that one cause has deleted ahead of a group's position. No member has moved
// past them yet, so they do not count as skipped. Rows is never empty.
type Unread struct {
	Place
	Group string
	// Removal is their Cell.Reason.
	Removal string
	Rows    []*Row
}

// mark gives a row a harm, and reports whether that is new. The row may be nil.
func (r *Row) mark(harm string) bool {
	if r == nil || slices.Contains(r.Harms, harm) {
		return false
	}
	r.Harms = append(r.Harms, harm)
	if harm == duplicatedHarm {
		r.firstCall().hasDuplicate = true
	}
	return true
}

// firstCall is the row of the call that an outbox repeats with this one, or else this one.
func (r *Row) firstCall() *Row { return cmp.Or(r.first, r) }

// HasDuplicate reports whether its send was written twice, by this call or by another.
func (r *Row) HasDuplicate() bool { return r.firstCall().hasDuplicate }

// markRuns gives each row the kinds of damage that the audit has counted for it.
func (l *Ledger) markRuns(end *world.World, runs []world.DamagedRun) {
	for i := range runs {
		run := &runs[i]
		for _, id := range l.walk.InRun(run) {
			l.Row(id).mark(string(run.Kind))
			if m := end.Member(run.Fetcher); m != nil {
				l.reader(end, m.ID, Place{Cluster: run.Cluster, TP: run.TP}).left[l.Row(id)] = true
			}
		}
	}
}

// markOpenHarms finds the rows of the harms that the world derives from its present state.
func (l *Ledger) markOpenHarms(end *world.World) {
	for _, d := range end.Wiped() {
		for _, r := range d.Records {
			row := l.Row(l.walk.Damaged(&d, r))
			if row != nil && row.Answer.Told == OK && row.mark(lostHarm) {
				l.table.Wiped = append(l.table.Wiped, row)
			}
		}
	}
	for _, m := range end.Mirroring() {
		for _, p := range m.Partitions {
			source, offsets := end.Stranded(&p)
			for _, offset := range offsets {
				l.walk.Log(Place(p.Source), source, offset, offset,
					func(r Record) { l.Row(r.ID).mark(StrandedHarm) })
			}
		}
	}
	for _, d := range end.Unread() {
		leader, _ := end.ActiveLeader(d.Cluster, d.TP)
		r := l.replica(replicaID{broker: leader, TP: d.TP})
		for _, w := range r.between(d.From, d.To) {
			l.table.addUnread(Unread{Place: r.place(), Group: d.Cause.Group, Removal: w.Reason()},
				w.row)
		}
	}
}

func (t *Table) addUnread(next Unread, row *Row) {
	i := slices.IndexFunc(t.Unread, func(u Unread) bool {
		return u.Place == next.Place && u.Group == next.Group && u.Removal == next.Removal
	})
	if i < 0 {
		i, t.Unread = len(t.Unread), append(t.Unread, next)
	}
	t.Unread[i].Rows = append(t.Unread[i].Rows, row)
}
