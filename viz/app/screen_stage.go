package app

import (
	"slices"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/internal/player"
	"highwater/viz/view"
)

// stageScreen shows the files of a partition, in one of the pictures of viz/disk.
type stageScreen struct {
	view.Screen
	usualScreen
}

// settingsScreen shows them with the places where a setting may stand.
type settingsScreen struct{ stageScreen }

// moment adds what the cleaner says of the logs, what consumers have read, and when what happened.
func (stageScreen) moment(in *view.Input, before, after *player.State) {
	in.Cleanings = [2][]view.Cleaning{before.Cleanings(), after.Cleanings()}
	r := after.Run
	in.Diary, in.Readings = r.Diary()
	if !r.OnClusterScreen() { // too costly after every tick
		in.Copies = r.Copies()
	}
}

// tables adds what the picture has room for only in part: the consumers' tables, and the history of
// compaction.
func (sc stageScreen) tables(s *snapshot, w *world.World) []Table {
	d := s.describer()
	step, _ := s.playhead.Step()
	diary, readings := s.run().Diary()
	return slices.Concat(sc.usualScreen.tables(s, w), d.consumerTables(w, readings, diary, step),
		d.compactionTable(w, diary, step))
}

// facts adds the ages of a segment's records.
func (sc stageScreen) facts(s *snapshot, w *world.World, sel *view.Selection, out *Selected) bool {
	found := sc.usualScreen.facts(s, w, sel, out)
	l := cluster.Log(w, sel.Node, sel.Topic, sel.Part)
	if l != nil && sel.Kind == view.SelectSegment {
		s.describer().segmentAges(l, sel.ID, out)
	}
	return found
}

func (stageScreen) runsOn() bool { return false }

// moment adds the setting that the latest line was about.
func (sc settingsScreen) moment(in *view.Input, before, after *player.State) {
	sc.stageScreen.moment(in, before, after)
	in.Setting = after.Run.LatestSetting(after.Step)
}
