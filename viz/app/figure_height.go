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

// legendRows is the room for the legend of a picture that cannot show the rest of it on hover.
func (s *snapshot) legendRows(size draw.Pt) int {
	if s.figure.IsBare() {
		return s.fitFigure(size.X).LegendRows
	}
	r, beat := s.run(), s.playhead.Beat
	if i := r.StopAhead(beat); i < len(r.Stops) && !r.Forked {
		beat = r.StopBeat(i) // the layout holds still during a transition
	}
	in := s.at(r, beat).frameInput(shot{size: size})
	scene.Build(new(draw.Frame), in)
	return in.Room.LegendRows
}

func (s *snapshot) fitFigure(width float32) player.Fit {
	drawing := player.Drawing{Run: s.figure.Anchor(s.library, s.run()),
		Beside: s.comparison.Beside(), Width: width, Lang: s.lang}
	return s.figure.Fit(s.library, drawing, func(r *player.Run, beat float32) *view.Input {
		return s.at(r, beat).frameInput(shot{size: draw.P(width, 0)})
	})
}
