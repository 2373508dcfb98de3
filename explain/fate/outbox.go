package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Resend lists the records that were written more than once because one producer's outbox called
// send again. After is the answer to the first call that was written, and Rows has that call for
// each record.
type Resend struct {
	Producer api.NodeID
	After    Answer
	Rows     []*Row
}

// noteResend checks whether an outbox makes a call to repeat an earlier one, and then links the
// two.
func (l *Ledger) noteResend(h *trace.Happening, w *world.World, row *Row, call int64) {
	p := w.Producer(w.Name(row.ID.Producer))
	if p == nil || !p.Sends.IsOutbox {
		return
	}
	for _, kept := range p.Sends.List {
		if int64(kept.Call) != call || !kept.IsOpen() || kept.TakenAt == h.At {
			continue
		}
		for _, old := range slices.Backward(l.table.Rows[:row.number]) {
			isOpen := old.Answer.Told == Failed || old.Answer.Told == Waiting
			isSame := old.ID.Producer == row.ID.Producer && old.Text() == row.Text() &&
				old.Partition.Topic == row.Partition.Topic
			if isOpen && isSame && old.resentAs == nil {
				old.resentAs, row.Journey.IsFromOutbox = row, true
				return
			}
		}
	}
}

// findResends marks the records that an outbox has had written more than once, and lists them in
// the table's Resends. It leaves out the duplicates that the audit has counted.
func (l *Ledger) findResends(end *world.World) {
	t := l.table
	for _, first := range t.Rows {
		if first.resentAs == nil || first.Journey.IsFromOutbox {
			continue
		}
		var written []*Row
		isCounted := false
		for row := first; row != nil; row = row.resentAs {
			isCounted = isCounted || slices.Contains(row.Harms, duplicatedHarm)
			if l.hasReachedLeader(end, row) {
				written = append(written, row)
			}
		}
		if len(written) < 2 || isCounted {
			continue
		}
		for _, row := range written[1:] {
			row.Harms = append(row.Harms, duplicatedHarm)
		}
		next := Resend{Producer: first.ID.Producer, After: written[0].Answer}
		i := slices.IndexFunc(t.Resends,
			func(r Resend) bool { return r.Producer == next.Producer && r.After == next.After })
		if i < 0 {
			i, t.Resends = len(t.Resends), append(t.Resends, next)
		}
		t.Resends[i].Rows = append(t.Resends[i].Rows, written[0])
	}
}

// hasReachedLeader reports whether the last leader has a write of a record that was neither
// truncated nor aborted.
func (l *Ledger) hasReachedLeader(end *world.World, row *Row) bool {
	if row.Offset < 0 {
		return false
	}
	leader, _ := end.ActiveLeader(row.Cluster, row.TP())
	r := l.logOf[replicaID{broker: leader, TP: row.TP()}]
	return r != nil && slices.ContainsFunc(r.of[row],
		func(w *write) bool { return !wasTruncated(w) && w.AbortedBy == "" })
}
