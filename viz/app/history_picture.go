package app

import (
	"math"

	"highwater/viz/draw"
	"highwater/viz/internal/player"
	"highwater/viz/scene"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// onPaper is a history's last moment on a workbench of its own, on which nothing can be pressed.
func (s *snapshot) onPaper() *snapshot {
	running := s.run().Running()
	still := &snapshot{opened: newOpened(running.Lesson, 0), library: s.library,
		preferences: preferences{chrome: Plate, texts: s.texts, lang: s.lang, display: s.display},
		figure:      new(player.Figure), terms: s.terms, layouts: new(layouts), bench: new(bench)}
	still.playhead = player.NewPlayhead(still.figure)
	still.playhead.Run = running
	still.playhead.Rest(running.Plan.Total)
	return still
}

// picture draws the moment at a width, and as high as it needs.
func (s *snapshot) picture(colours *theme.Theme, width float32) *draw.Frame {
	const heightLeast, heightMost, tries = 300, 900, 8
	f, height := new(draw.Frame), float32(heightLeast)
	for range tries {
		in := s.frameInput(shot{size: draw.P(width, height)})
		in.Theme, in.Bare, in.Panel = colours, true, &view.Panel{}
		scene.Build(f, in)
		if in.Room.Lacking <= 0 || height >= heightMost {
			break
		}
		height = min(height+float32(math.Ceil(float64(in.Room.Lacking))), heightMost)
	}
	return f
}
