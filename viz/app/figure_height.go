package app

import (
	"highwater/viz/draw"
	"highwater/viz/internal/player"
	"highwater/viz/scene"
	"highwater/viz/view"
)

// FigureHeight is the height in points that a bare figure needs in a width. It is the same at every
// moment of the range, and for every value of the control. It is 0 for any other layout.
func (s *Session) FigureHeight(width float32) float32 {
	if !s.figure.IsBare() {
		return 0
	}
	return s.fitFigure(width).Height
}

// inputAt is the input of a frame at another moment.
func (s *Session) inputAt(r *player.Run, beat, w, h float32) *view.Input {
	defer func(now player.Playhead) { s.playhead = now }(s.playhead)
	s.playhead.Run, s.playhead.Beat = r, beat
	return s.frameInput(w, h)
}

// legendRows is the room for the legend of a picture that cannot show the rest of it on hover.
func (s *Session) legendRows(w, h float32) int {
	if s.figure.IsBare() {
		return s.fitFigure(w).LegendRows
	}
	r, beat := s.run(), s.playhead.Beat
	if i := r.StopAhead(beat); i < len(r.Stops) && !r.Forked {
		beat = r.StopBeat(i) // the layout holds still during a transition
	}
	in := s.inputAt(r, beat, w, h)
	scene.Build(new(draw.Frame), in)
	return in.Room.LegendRows
}

func (s *Session) fitFigure(width float32) player.Fit {
	// Measuring another run would make the tasks of this one be checked from its start again.
	defer func(progress taskProgress) { s.progress = progress }(s.progress)
	drawing := player.Drawing{Run: s.figure.Anchor(&s.library, s.run()),
		Beside: s.comparison.Beside(), Width: width, Lang: s.lang}
	return s.figure.Fit(&s.library, drawing, func(r *player.Run, beat float32) *view.Input {
		return s.inputAt(r, beat, width, 0)
	})
}
