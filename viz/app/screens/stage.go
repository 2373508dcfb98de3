package screens

import (
	"slices"

	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// stageScreen shows the files of a partition, in one of the pictures of viz/screen/disk.
type stageScreen struct {
	view.Screen
	usualScreen
}

// settingsScreen shows them with the places where a setting may stand.
type settingsScreen struct{ stageScreen }

// Complete adds what the cleaner says of the logs, what consumers have read, and when what
// happened.
func (stageScreen) Complete(in *view.Input, before, after *player.State) {
	in.Cleanings = [2][]view.Cleaning{before.Cleanings(), after.Cleanings()}
	r := after.Run
	in.Diary, in.Readings = r.Diary()
	if !r.OnClusterScreen() { // too costly after every tick
		in.Copies = r.Copies()
	}
}

// Tables adds what the picture has room for only in part: the consumers' tables, and the history of
// compaction.
func (sc stageScreen) Tables(d Moment) []Table {
	w := d.World
	step := d.Step
	diary, readings := d.Run.Diary()
	return slices.Concat(sc.usualScreen.Tables(d), d.consumerTables(w, readings, diary, step),
		d.compactionTable(w, diary, step))
}

// Facts adds the ages of a segment's records.
func (sc stageScreen) Facts(d Moment, sel *view.Selection, out *Selected) bool {
	w := d.World
	found := sc.usualScreen.Facts(d, sel, out)
	l := cluster.Log(w, sel.Node, sel.Topic, sel.Part)
	if l != nil && sel.Kind == view.SelectSegment {
		d.segmentAges(l, sel.ID, out)
	}
	return found
}

func (stageScreen) RunsOn() bool { return false }

// Complete adds the setting that the latest line was about.
func (sc settingsScreen) Complete(in *view.Input, before, after *player.State) {
	sc.stageScreen.Complete(in, before, after)
	in.Setting = after.Run.LatestSetting(after.Step)
}
