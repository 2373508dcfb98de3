package screens

import (
	"slices"

	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// files shows the segments of one replica.
type files struct{ usualScreen }

// Draw implements view.Screen.
func (files) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	Replicas{}.Draw(k, in, area, f)
}

// Complete adds what the cleaner says of the logs, what consumers have read, when what happened,
// and the setting that the latest line was about.
func (files) Complete(in *view.Input, before, after *player.State) {
	in.Cleanings = [2][]view.Cleaning{before.Cleanings(), after.Cleanings()}
	r := after.Run
	in.Diary, in.Readings = r.Diary()
	if in.Cue.Parts.Shows("sources") {
		in.Setting = r.LatestSetting(after.Step)
	}
	in.Copies = &view.Copies{}
	if !r.OnClusterScreen() { // too costly after every tick
		in.Copies = r.Copies()
	}
}

// Tables adds what the picture has room for only in part: the consumers' tables, and the history of
// compaction.
func (sc files) Tables(d Moment) []Table {
	w := d.World
	step := d.Step
	diary, readings := d.Run.Diary()
	return slices.Concat(sc.usualScreen.Tables(d), d.consumerTables(w, readings, diary, step),
		d.compactionTable(w, diary, step))
}

// Facts adds the ages of a segment's records.
func (sc files) Facts(d Moment, sel *view.Selection, out *Selected) bool {
	w := d.World
	found := sc.usualScreen.Facts(d, sel, out)
	l := cluster.Log(w, sel.Node, sel.Topic, sel.Part)
	if l != nil && sel.Kind == view.SelectSegment {
		d.segmentAges(l, sel.ID, out)
	}
	return found
}

func (files) RunsOn() bool { return false }
