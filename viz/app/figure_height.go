package app

import (
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
	"highwater/viz/draw"
	"highwater/viz/scene"
	"highwater/viz/view"
)

// FigureHeight is the height in points that a bare figure needs in a width. It is the same at every
// moment of the range, and for every value of the control. It is 0 for any other layout.
// Open steps have a height of their own, which is the same at every press.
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
	if !in.Cue.Parts.Shows("legend") {
		return 0
	}
	scene.Build(new(draw.Frame), in)
	return in.Room.LegendRows
}

// fitsMax is how many measurements a session keeps. A resized window asks for many.
const fitsMax = 32

// fitKey is all that a figure's height depends on. It outlives the link that has opened the figure.
type fitKey struct {
	run, beside *player.Run
	framing     player.Framing
	caption     *string
	width       float32
	lang        i18n.Lang
	chrome      Chrome
	presenting  bool
	// steps is nil unless the figure shows them, and onlyDiagram hides all else of such a one.
	steps       *stepper.Stepper
	onlyDiagram bool
}

func (s *snapshot) fitFigure(width float32) player.Fit {
	key := fitKey{run: s.library.FirstDesign(s.figure.Anchor(s.library, s.run())),
		beside: s.comparison.Beside(), framing: s.figure.Framing(), caption: s.figure.Caption,
		width: width, lang: s.lang, chrome: s.chrome, presenting: s.display.presenting}
	if s.steps != nil {
		key.steps, key.onlyDiagram = s.stepping.first, s.showsOnlyDiagram()
	}
	if fit, known := s.layouts.fits[key]; known {
		return fit
	}
	var fit player.Fit
	if s.steps != nil {
		fit = s.fitSteps(width)
	} else {
		fit = s.figure.Fit(s.library, key.run, func(r *player.Run, beat float32) *view.Input {
			return s.at(r, beat).frameInput(shot{size: draw.P(width, 0)})
		})
	}
	if s.layouts.fits == nil || len(s.layouts.fits) >= fitsMax {
		s.layouts.fits = map[fitKey]player.Fit{}
	}
	s.layouts.fits[key] = fit
	return fit
}
