package scene

import (
	"highwater/viz/draw"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// plan is where the parts of a frame are. A part that the form does not have is empty.
type plan struct {
	form                            view.Form
	header, stage, words, transport draw.Box
}

// Sizes of the parts, in points.
const (
	headerHeight    = 52
	transportHeight = 52
	toolRowHeight   = 32
	toolHeight      = 26
	laneHeight      = 16
	narrowTransport = 112
	underWidth      = 900
	figureWidth     = 560
	incidentWidth   = 1024 // of a frame with room for the incident beside the stage
	// A low frame has no room for a question under the stage.
	lowBesideWidth, lowHeight = 740, 600
)

// The column's width beside the stage, and the stage's margins.
const (
	wordsShare, wordsLeast, wordsMost = 0.28, 300, 440
	wordsLow                          = 240
	stageOver, stageUnder             = 12, 8
)

// arrange chooses the form for a size, and cuts a frame with full chrome into its parts.
func arrange(k ui.Kit, in *view.Input) plan {
	all := draw.B(0, 0, in.W, in.H)
	p := plan{form: formOf(in)}
	if !in.NoHeader {
		p.header, all = all.CutTop(headerHeight, 0)
	}
	if beside(in) && running(in) && !covered(in) { // an incident needs the whole height
		p.words, all = all.CutLeft(wordsWidth(in), 0)
	}
	p.transport, all = all.CutBottom(footHeight(in, p.form), 0)
	switch {
	case covered(in):
		p.words = all
		return p
	case !beside(in):
		p.words, all = all.CutBottom(wordsUnder(k, in, all.H), 0)
	case !running(in):
		p.words, all = all.CutLeft(wordsWidth(in), 0)
	}
	if p.stage = all; p.form != view.FormFigure {
		p.stage = draw.B(all.X, all.Y+stageOver, all.W, all.H-stageOver-stageUnder)
	} else if beside(in) {
		p.stage = all.Pad(0, stageUnder/2)
	}
	return p
}

// wordsUnder is how much of a height the column takes under the stage. It is the same throughout a
// scene. In a low frame it leaves more to the picture, unless the scene asks for something.
func wordsUnder(k ui.Kit, in *view.Input, height float32) float32 {
	const share, stageWanted, least, asking, narrowBoard = 0.45, 256, 88, 264, 130
	if hasBoard(in) && in.W < figureWidth { // for its line and its buttons
		return min(height*share, narrowBoard)
	} else if hasBoard(in) {
		return min(height*share, least)
	}
	if in.Scene != nil && in.Scene.Asks {
		return min(height*share, asking)
	}
	return min(wordsHeight(k, in), height*share, max(height-stageWanted, least))
}

func formOf(in *view.Input) view.Form {
	height := in.H
	if in.NoHeader {
		height += headerHeight
	}
	switch {
	case in.Figure, in.W < figureWidth, height < view.FigureHeight:
		return view.FormFigure
	case in.W < underWidth:
		return view.FormUnder
	}
	return view.FormFull
}

func wordsWidth(in *view.Input) float32 {
	if in.W < underWidth {
		return wordsLow
	}
	return min(max(float32(int(in.W*wordsShare)), wordsLeast), wordsMost)
}

// footHeight is the height of the transport, with the tools and lanes of an experiment.
func footHeight(in *view.Input, form view.Form) float32 {
	switch {
	case in.W < figureWidth:
		return narrowTransport
	case in.Panel == nil || in.Panel.Reading:
		return transportHeight
	case in.Track == nil || form == view.FormFigure:
		return transportHeight + toolRowHeight
	}
	return transportHeight + toolRowHeight + float32(len(in.Track.Lanes))*laneHeight
}

// running reports whether the frame is of a lesson whose clock runs.
func running(in *view.Input) bool { return in.Panel != nil && in.Panel.Incident != nil }

// beside reports whether the column stands beside the stage, and not under it.
func beside(in *view.Input) bool {
	if running(in) {
		return in.W >= incidentWidth
	}
	low := in.W >= lowBesideWidth && in.H < lowHeight
	return (in.W >= underWidth || low) && in.Chrome == view.Full
}

// covered reports whether the column takes the stage's place, for a list or an incident.
func covered(in *view.Input) bool {
	return in.Dialog != nil || running(in) && in.Panel.IncidentButton.On && !beside(in)
}
