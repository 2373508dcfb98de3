package player

import (
	"math"
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/scene"
	"highwater/viz/view"
)

// The limits of a bare figure's height, in points.
const (
	figureLeast = 100
	figureMost  = 900
	heightStep  = 2
	steppedMost = 1600 // it holds the diagram of the longest conversation
	// More height does not always help a note or a countdown, so they get only so much.
	calloutStep, calloutSpare = 16, 96
)

// Fit is the room that a bare figure needs.
type Fit struct {
	Height     float32
	LegendRows int
	// Compact is set if it must be drawn so, to stay in view above a phone's text.
	Compact bool
}

// Framing is what an author has asked of a figure, in a form that can be a cache's key.
type Framing struct {
	layout, from, to, still, show, hide, control, controlValue string
	full                                                       bool
}

// Framing returns the figure's present one.
func (f *Figure) Framing() Framing {
	return Framing{layout: f.Layout, from: f.From, to: f.To, still: f.Still, full: f.Full,
		show: strings.Join(f.Show, ","), hide: strings.Join(f.Hide, ","), control: f.Control,
		controlValue: f.ControlValue}
}

// Fit measures the figure at every stop of its range, and for every value of its control. input
// returns the input of the frame at any moment of any run.
func (f *Figure) Fit(lib *Library, run *Run, input func(r *Run, beat float32) *view.Input) Fit {
	var moments []*view.Input
	for _, r := range f.RunsOf(lib, run, f.Controls(run, "")...) {
		for _, beat := range f.Span(r).Rests(r) {
			moments = append(moments, input(r, beat))
		}
	}
	usual := fitAll(moments, figureLeast, figureMost)
	if slices.ContainsFunc(moments, isGameOnPhone) {
		return squeezed(moments, usual)
	}
	if !slices.ContainsFunc(moments, outgrowsPhone) {
		return usual
	}
	for _, in := range moments {
		in.Compact = true
	}
	compact := fitAll(moments, figureLeast, figureMost)
	compact.Compact = true
	if compact.Height < usual.Height {
		return compact
	}
	return usual
}

// outgrowsPhone reports whether a scene's picture, as it was last drawn, would take most of a
// phone's screen, and so would each of its stills. A machine and two runs have no stills.
func outgrowsPhone(in *view.Input) bool {
	const heightMost = 456
	return in.W < phoneWidth && in.Room.ControlsFrom > heightMost && in.Machine == nil &&
		in.Beside == nil
}

// FitTurns measures a figure that shows its range as steps, while its reader waits. Each height
// that is tried lays out the whole scene, so the last turn first grows by itself.
func FitTurns(turns []*view.Input) Fit {
	alone := *turns[len(turns)-1]
	if alone.Scene != nil && alone.Machine == nil {
		stop := *alone.Scene.Stops[len(alone.Scene.Stops)-1]
		alone.Scene = &view.Scene{Stops: []*view.Input{&stop}}
		stop.Scene = alone.Scene
	}
	least := fitAll([]*view.Input{&alone}, figureLeast, steppedMost).Height
	return fitAll(turns, least, steppedMost)
}

// FirstDesign is that of a level's round, or else the run itself. A level keeps its height, or its
// dials would move under the reader's finger.
func (lib *Library) FirstDesign(r *Run) *Run {
	if !r.HasCards() || r.Home().Played.Round() == nil {
		return r
	}
	first, err := lib.Play(r.Lesson, r.Variant, r.Home().Played.Round().Settings(nil))
	if err != nil { // Kafka refuses it, and the figure has set another
		return r
	}
	return first
}

// fitAll draws the moments in turn, and adds height until none of them lacks any.
func fitAll(moments []*view.Input, least, most float32) Fit {
	fit, spare := Fit{Height: least}, calloutSpare
	var frame draw.Frame
	for i, fitting := 0, 0; fitting < len(moments) && fit.Height < most; {
		in := moments[i]
		in.H, in.Room = fit.Height, view.Room{LegendRows: fit.LegendRows}
		scene.Build(&frame, in)
		switch {
		case in.Room.LegendRows > fit.LegendRows:
			fit.LegendRows, fitting = in.Room.LegendRows, 0
		case in.Room.Lacking > 0:
			more := heightStep * float32(math.Ceil(float64(in.Room.Lacking)/heightStep))
			fit.Height, fitting = min(fit.Height+more, most), 0
		case in.Room.Crowded && spare > 0:
			fit.Height, fitting = fit.Height+calloutStep, 0
			spare -= calloutStep
		default:
			i = (i + 1) % len(moments)
			fitting++
		}
	}
	return fit
}
