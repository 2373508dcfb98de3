package app

import (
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

func (stageScreen) runsOn() bool { return false }

// moment adds the setting that the latest line was about.
func (sc settingsScreen) moment(in *view.Input, before, after *player.State) {
	sc.stageScreen.moment(in, before, after)
	in.Setting = after.Run.LatestSetting(after.Step)
}
