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
	variantsHeight  = 32
	wordsLeast      = 128
	transportHeight = 64
	laneHeight      = 16
	figureHeader    = 48
	figureTransport = 52
	underWidth      = 900
	figureWidth     = 560
)

// arrange chooses the form for a size and cuts the frame into its parts. The stage gets what the
// words leave: their height changes only where something is asked or opened.
func arrange(k ui.Kit, in *view.Input) plan {
	all := draw.B(0, 0, in.W, in.H)
	p := plan{form: view.FormFull}
	switch {
	case in.Chrome == view.Canvas:
		p.form = view.FormCanvas
	case in.Chrome == view.Plate, in.Figure, in.W < figureWidth, in.H < view.FigureHeight:
		p.form = view.FormFigure
	case in.W < underWidth:
		p.form = view.FormUnder
	}
	switch p.form {
	case view.FormCanvas:
		p.stage = all
	case view.FormFigure:
		p.header, all = all.CutTop(figureHeader, 0)
		h := float32(figureTransport)
		switch {
		case in.Chrome == view.Plate:
			h = 0
		case in.W < figureWidth:
			h = 112
		}
		p.transport, p.stage = all.CutBottom(h, 0)
	default:
		top := float32(headerHeight)
		if in.Panel != nil && len(in.Panel.Variants) > 1 {
			top += variantsHeight
		}
		p.header, all = all.CutTop(top, 0)
		lanes := 0
		if in.Track != nil {
			lanes = len(in.Track.Lanes)
		}
		p.transport, all = all.CutBottom(transportHeight+float32(lanes)*laneHeight, 0)
		h := min(max(wordsHeight(k, in, p.form), wordsLeast), all.H*0.55)
		p.words, p.stage = all.CutBottom(h, 0)
	}
	return p
}
