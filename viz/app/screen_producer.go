package app

import (
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
	"highwater/viz/wire"
)

// producerScreen shows clients, the network and the brokers' answers (viz/wire).
type producerScreen struct {
	wire.Screen
	usualScreen
}

func (producerScreen) jumps() bool { return false }

func (producerScreen) facts(s *Session, w *world.World, sel *view.Selection, out *Selected) bool {
	ok := usualScreen{}.facts(s, w, sel, out)
	if m := cluster.MessageNamed(w, sel.ID); m != nil && sel.Kind == view.SelectMessage {
		out.addFacts(wire.MessageFacts(s.still(), m))
	}
	return ok
}

// tables are the picture in words, and under it the replicas.
func (producerScreen) tables(s *Session, w *world.World) []Table {
	var out []Table
	for _, t := range wire.Tables(s.still()) {
		table := Table{Title: t.Title, Columns: t.Columns}
		for _, r := range t.Rows {
			row := Row{Cells: r.Cells}
			if r.Thing != "" {
				row = s.describer().objectRow(r.Thing, r.Cells...)
			}
			table.Rows = append(table.Rows, row)
		}
		out = append(out, table)
	}
	return append(out, s.describer().replicaTables(w)...)
}
