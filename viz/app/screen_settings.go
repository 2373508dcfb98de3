package app

import (
	"highwater/viz/disk"
	"highwater/viz/draw"
	"highwater/viz/internal/player"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// settingsScreen shows the files of a partition with the places where a setting may stand.
type settingsScreen struct{ stageScreen }

// Draw implements view.Screen.
func (settingsScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	disk.Settings{}.Draw(k, in, area, f)
}

// startScreen shows them with what a broker reads when it starts.
type startScreen struct{ stageScreen }

// Draw implements view.Screen.
func (startScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	disk.Start{}.Draw(k, in, area, f)
}

// moment adds the setting that the latest line was about.
func (sc settingsScreen) moment(in *view.Input, before, after *player.State) {
	sc.stageScreen.moment(in, before, after)
	in.Setting = after.Run.LatestSetting(after.Step)
}
