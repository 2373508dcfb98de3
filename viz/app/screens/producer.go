package screens

import (
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/screen/wire"
	"highwater/viz/stage/layers"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// producerScreen shows a producer's requests and the brokers' responses (viz/screen/wire).
type producerScreen struct {
	wire.Screen
	usualScreen
}

func (producerScreen) Jumps() bool { return false }

func (producerScreen) Complete(in *view.Input, before, after *player.State) {
	in.Screen = producerPicture{before: before, after: after}
}

// producerPicture is a moment's request diagram or, if one diagram cannot tell its scene, its flow.
type producerPicture struct{ before, after *player.State }

// Draw implements view.Screen.
func (p producerPicture) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	scope := wire.ScopeOf(in)
	if scope.FitsDiagram() || !layers.HasOneSite(&view.Cue{End: scope.End}) {
		wire.Screen{}.Draw(k, in, area, f)
		return
	}
	if in.Beside != nil {
		if other, ok := in.Beside.Screen.(producerPicture); ok {
			in.Beside.Screen = other.flow()
		}
	}
	p.flow().Draw(k, in, area, f)
}

func (p producerPicture) flow() layers.Flow {
	return layers.Flow{Before: p.before.Summary(), After: p.after.Summary()}
}

// Tables are the picture in words, and under it the nodes and the replicas.
func (producerScreen) Tables(d Moment) []Table {
	w := d.World
	var out []Table
	for _, t := range wire.Tables(d.Input()) {
		table := Table{Title: t.Title, Columns: t.Columns}
		for _, r := range t.Rows {
			row := Row{Cells: r.Cells}
			if r.Thing != "" {
				row = d.objectRow(r.Thing, r.Cells...)
			}
			table.Rows = append(table.Rows, row)
		}
		out = append(out, table)
	}
	if cluster.Made(w) {
		out = append(out, d.nodeTable(w))
	}
	return append(out, d.replicaTables(w)...)
}
