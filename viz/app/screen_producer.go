package app

import (
	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/player"
	"highwater/viz/view"
	"highwater/viz/wire"
)

// producerScreen shows clients, the network and the brokers' answers (viz/wire).
type producerScreen struct{ wire.Screen }

func (producerScreen) moment(*view.Input, *player.State, *player.State) {}

func (producerScreen) jumps() bool { return false }

func (producerScreen) lanes(*Session, *player.Run) []view.TrackLane { return nil }

func (producerScreen) runsOn() bool { return true }

func (producerScreen) facts(s *Session, w *world.World, sel *view.Selection, out *Selected) bool {
	ok := stageScreen{}.facts(s, w, sel, out)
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
				row.Line, row.On = "select "+r.Thing, s.selectedName == r.Thing
			}
			table.Rows = append(table.Rows, row)
		}
		out = append(out, table)
	}
	return append(out, s.describer().replicaTables(w)...)
}
