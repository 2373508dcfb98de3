package scene

import (
	"cmp"

	"highwater/book/lesson"
	"highwater/viz/draw"
	"highwater/viz/stage/layers"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// filesScreen draws one replica in its segments, for moments that belong to no lesson.
type filesScreen struct{}

// Draw implements view.Screen.
func (filesScreen) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	in.Cue.Parts, in.Copies = lesson.ScreenParts("stage"), cmp.Or(in.Copies, &view.Copies{})
	layers.DrawRuns(k, in, area, f,
		func(in *view.Input, area draw.Box) *layers.Shown { return layers.DrawRun(k, in, area) })
}
