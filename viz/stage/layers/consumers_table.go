package layers

import (
	"cmp"
	"slices"

	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// keptTable is what a consumer's own reads have left in its table.
func (f *flow) keptTable(m *world.Member) (held []stage.Received) {
	revived := f.settled.World.RevivedIn(m)
	for _, row := range m.Table.Rows {
		tp := m.TP(row.Partition)
		record := view.Record{Offset: row.Offset, Key: row.Key, Value: view.Clip([]byte(row.Value))}
		h := stage.Received{Cell: f.in.Cell(tp.Topic, &record)}
		h.ID = "table-" + row.Key
		for _, r := range revived {
			if key, _ := r.Whole(); key == row.Key {
				h.Marks = logview.Wrong
			}
		}
		// The rows of a table that is being built come from the log.
		for _, got := range f.in.After.Receipts(m.ID) {
			hasRow := got.TP == tp && row.Offset < got.To
			if b := f.leading(tp, m.Cluster); b != nil && hasRow &&
				got.From <= b.lane.After.LogStart {
				h.From, h.Left = b.source(row.Offset), 1-f.delivery(m.ID, got)
			}
		}
		h.Cell, h.Tag = f.in.Worded(h.Cell), f.damageTag(h.Marks)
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
func (f *flow) freshTable() (held []stage.Received) {
	l := f.leading(f.partitions[0].tp(), 0)
	if l == nil {
		return nil
	}
	records := slices.Clone(l.harmed.forgotten)
	for _, row := range world.Read(l.lane.After, true).Rows {
		records = append(records,
			world.DamagedRecord{Offset: row.Offset, Key: row.Key, Value: row.Value})
	}
	sorting.Stable(records,
		func(a, b world.DamagedRecord) int { return cmp.Compare(a.Key, b.Key) })
	for _, r := range records {
		cell := l.writtenCell(r)
		cell.ID, cell.Marks = "table-"+cell.Key, l.harmed.markOf(r.Offset)
		held = append(held, stage.Received{Cell: f.in.Worded(cell), Tag: f.damageTag(cell.Marks)})
	}
	return held
}
