package scene

import (
	"highwater/viz/draw"
	"highwater/viz/internal/machine"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// boardColumn is the width of a board that stands beside its picture, in points.
const boardColumn = 360

func hasBoard(in *view.Input) bool { return in.Machine != nil && in.Machine.Board != nil }

// withBoard draws a machine with cards. On a slide, its board stands beside the picture.
func withBoard(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	panel := in.Machine
	defer func() { in.Machine = panel }()
	if in.Bare && in.Panel != nil && in.Panel.Slide != "" {
		var column draw.Box
		column, area = area.CutRight(boardColumn, 0)
		in.Machine = &machine.Panel{Saved: panel.Saved}
		staged(k, in, area, form)
		boardBeside(k, in, panel, column)
	} else {
		staged(k, in, panel.Board.DrawHead(k, area), form)
		area.H -= panel.Board.Height(draw.P(area.W, area.H))
	}
	panel.Board.DrawReasons(k, area)
}

// boardBeside draws the dare, the moves without an object and the board in the middle of a column.
func boardBeside(k ui.Kit, in *view.Input, panel *machine.Panel, column draw.Box) {
	const headUsual = 54
	size := draw.P(column.W, column.H)
	moves, board := in.Stops()[0].Machine.Height(k.T, column.W), panel.Board.Height(size)
	moves = max(moves, panel.Height(k.T, column.W))
	column, _ = column.CutBottom(min((column.H+headUsual+moves+board)/2, column.H), 0)
	_, column = panel.Board.DrawHead(k, column).CutTop(airLeast, 0)
	in.Need(column.H, moves+board)
	panel.Draw(k, column)
	panel.Board.Draw(k, draw.B(column.X, column.Y+moves, column.W, board), size)
}

// withBoardOf gives a stop of a machine's scene the place that a moment has for the board.
func withBoardOf(in, stop *view.Input) *view.Input {
	if !hasBoard(stop) {
		return stop
	}
	stop = new(*stop)
	if !hasBoard(in) {
		stop.Machine = in.Machine
	}
	return stop
}
