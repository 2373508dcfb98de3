package scene

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/timestrip"
	"highwater/viz/view"
)

// foot is what a moment has at the bottom of its stage. A scene keeps room for the highest.
type foot struct {
	width   float32
	strip   *timestrip.Strip // or nil
	buttons float32          // the height of a task's
	panel   float32          // the height of a machine's
	board   float32          // and that of its line, time bar and cards
	// lacksTime is set if the stage is too low for the stop's intervals.
	lacksTime bool
}

func footOf(in *view.Input, width, stageHeight float32) foot {
	f := foot{width: width, buttons: taskHeight(in, draw.B(0, 0, width, stageHeight))}
	if in.Machine != nil {
		f.panel = in.Machine.Height(in.Theme, width)
		const bothFrom = 280 // a lower stage has room only for the moves
		if board := in.Machine.Board; board != nil &&
			(in.Bare || f.panel == 0 || stageHeight >= bothFrom) {
			f.board = board.Height(draw.P(width, stageHeight))
		}
	}
	strip, rest := in.Strip, float32(besideStrip)
	if strip != nil && strip.Slider != nil &&
		(strip.Slider.Form == subject.Arrows || strip.Slider.OnBar != nil) {
		strip = strip.Above // the screen draws the control
	}
	if in.Cue.Subject == nil {
		rest = gridLeast
	} else if !in.Cue.Parts.ByName {
		rest = besideStripFull
	}
	switch {
	case strip == nil:
	case in.Bare || stageHeight-f.height()-strip.Height(width) >= rest:
		f.strip = strip
	case strip.Slider != nil:
		f.strip = strip.Shortened()
		f.lacksTime = len(strip.Lanes) > 1 || strip.Above != nil
	default:
		f.lacksTime = true
	}
	return f
}

func (f foot) height() float32 {
	height := f.buttons + f.panel + f.board
	if f.strip == nil {
		return height
	}
	if height > 0 {
		height += taskGap
	}
	return height + f.strip.Height(f.width)
}

// foot draws from the bottom up, so that a control keeps its place.
func (m moment) foot(row draw.Box) {
	var band draw.Box
	f := footOf(m.in, row.W, m.stageHeight)
	if f.panel > 0 {
		m.in.Machine.Draw(m.Kit, row)
	}
	if f.board > 0 {
		m.in.Machine.Board.Draw(m.Kit, draw.B(row.X, row.Y+f.panel, row.W, f.board),
			draw.P(row.W, m.stageHeight))
	}
	if f.buttons > 0 {
		band, row = row.CutBottom(f.buttons, taskGap)
		m.taskButtons(band)
	}
	if f.strip == nil || f.strip.Height(row.W) > row.H+1 { // no stop has kept room for it
		return
	}
	band, _ = row.CutBottom(f.strip.Height(row.W), taskGap)
	if rail := f.strip.Draw(m.Kit, band); !rail.Empty() {
		m.in.Room.Rail = rail
	}
}
