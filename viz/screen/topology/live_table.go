package topology

import (
	"cmp"
	"slices"

	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/parts/logview"
	"highwater/viz/view"
)

// keepsTable reports whether a consumer has keep=table. It may be nil.
func keepsTable(m *world.Member) bool { return m != nil && m.Table.IsKept }

// readsAsTable reports whether a picture is about the last value of each key in its logs.
func readsAsTable(in *view.Input) bool {
	return in.Cue.Parts.Names(partFreshTable) ||
		slices.ContainsFunc(in.After.Members, func(m world.Member) bool { return keepsTable(&m) })
}

// keptTable is what a consumer's own reads have left in its table.
func (f *flow) keptTable(m *world.Member) (held []heldRecord) {
	revived := f.settled.World.RevivedIn(m)
	for _, row := range m.Table.Rows {
		tp := m.TP(row.Partition)
		record := view.Record{Offset: row.Offset, Key: row.Key, Value: view.Clip([]byte(row.Value))}
		h := heldRecord{cell: f.in.Cell(tp.Topic, &record), progress: 1}
		h.cell.ID = "table-" + row.Key
		for _, r := range revived {
			if key, _ := r.Whole(); key == row.Key {
				h.cell.Marks = logview.Wrong
			}
		}
		// The rows of a table that is being built come from the log.
		for _, got := range f.in.After.Receipts(m.ID) {
			hasRow := got.TP == tp && row.Offset < got.To
			if l := f.leading(tp); l != nil && hasRow && got.From <= l.log.LogStart {
				h.from, h.progress = l.boxOf(row.Offset), f.delivery(m.ID, got)
			}
		}
		held = append(held, h)
	}
	return held
}

// tableStatus says where such a consumer reads its only partition.
func (f *flow) tableStatus(m *world.Member) string {
	if offset := m.Owned[0].Offset; offset > 0 {
		return f.in.Say("flow.reads-on", "n", offset)
	}
	return f.in.Say("flow.from-start")
}

// freshTable is what a consumer gets if it reads the leader's log from its start now, and the
// values that it should have got too.
func (f *flow) freshTable() (held []heldRecord) {
	l := f.leading(f.partitions[0])
	if l == nil {
		return nil
	}
	records := slices.Clone(l.harmed.forgotten)
	for _, row := range world.Read(l.log, true).Rows {
		records = append(records,
			world.DamagedRecord{Offset: row.Offset, Key: row.Key, Value: row.Value})
	}
	sorting.Stable(records,
		func(a, b world.DamagedRecord) int { return cmp.Compare(a.Key, b.Key) })
	for _, r := range records {
		cell := f.writtenCell(l.tp, r)
		cell.ID, cell.Marks = "table-"+cell.Key, l.harmed.markOf(r.Offset)
		held = append(held, heldRecord{cell: cell, progress: 1})
	}
	return held
}
