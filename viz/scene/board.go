package scene

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a machine with cards, in points.
const (
	boardColumn = 360 // beside the picture
	// The least stage on which the whole board stands beside the picture, and under it.
	// A figure in an author's post is narrower, and one in the book is not.
	boardBesideWidth, boardBesideHeight = 780, 370
	boardUnderHeight                    = 660
	// Likewise for a level.
	levelBesideWidth, levelBesideHeight = 640, 560
	levelUnderHeight                    = 840
)

// The stage that it is designed for, and the largest that it fills.
var boardStageUsual, boardStageMost = draw.P(780, boardUnderHeight), draw.P(1100, 760)

func hasBoard(in *view.Input) bool { return in.Machine != nil && in.Machine.Board != nil }

func isSlide(in *view.Input) bool { return in.Panel != nil && in.Panel.Slide != "" }

// placeBoard reports whether a stage shows the whole board, and whether beside the picture.
func placeBoard(in *view.Input, area draw.Box) (whole, isBeside bool) {
	switch {
	case in.Chrome == view.Plate:
		return in.Bare, in.Bare && (isSlide(in) || area.W >= boardBesideWidth)
	case area.H >= boardUnderHeight:
		return true, false
	}
	isBeside = area.W >= boardBesideWidth && area.H >= boardBesideHeight
	return isBeside, isBeside
}

// withBoard draws a machine with cards.
func withBoard(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	defer func(given *machine.Panel) { in.Machine = given }(in.Machine)
	if in.Machine.Board.Level != nil {
		withLevel(k, in, area, form)
		return
	}
	whole, isBeside := placeBoard(in, area)
	panel := in.Machine.On(whole, "")
	in.Machine = panel
	if isBeside {
		panel.Board.IsBeside = in.Bare && !isSlide(in) // only a figure can grow to stack its cards
		var column draw.Box
		column, area = area.CutRight(boardColumn, 0)
		in.Machine = &machine.Panel{Saved: panel.Saved}
		staged(k, in, area, form)
		boardBeside(k, in, panel, column)
	} else {
		staged(k, in, panel.Board.DrawHead(k, area), form)
	}
}

// withLevel draws a level. On a small stage, the page's own buttons stand in for its board.
func withLevel(k ui.Kit, in *view.Input, area draw.Box, form view.Form) {
	isBeside := area.W >= levelBesideWidth
	whole := in.Bare || isBeside && area.H >= levelBesideHeight || area.H >= levelUnderHeight
	in.Machine = in.Machine.On(whole, "")
	board, room := in.Machine.Board, area
	board.IsBeside = isBeside
	if whole {
		var least float32
		room, least = board.Level.Draw(k, area, board.Title, isBeside)
		in.Need(area.H, least)
	}
	staged(k, in, room, form)
	board.Level.DrawGhost(k)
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
	if hasBoard(in) {
		stop.Machine = stop.Machine.On(in.Machine.Board.Alone, "")
	} else {
		stop.Machine = in.Machine
	}
	return stop
}

// hasDrawn reports whether a frame has a part of a board so far.
func hasDrawn(k ui.Kit, id string) bool {
	_, found := invite.Find(k.Frame, id)
	return found
}

// boardWords writes what the stage lacks of a board, and then the dares with their hints.
func (c panel) boardWords() {
	board := c.in.Machine.Board
	if !hasDrawn(c.Kit, machine.LineID) {
		c.prose(strings.TrimPrefix(board.Title+". "+board.Line, ". "), c.lead)
	}
	var list []view.Button
	for _, m := range board.Around(nil) {
		if !slices.ContainsFunc(c.Hits, func(h draw.Hit) bool { return h.Line == m.Line }) {
			list = append(list, view.Button{Label: m.Name, Line: m.Line, On: m.Urges})
		}
	}
	c.buttons(list...)
	c.place()
	for _, goal := range c.in.Panel.Goals {
		c.goal(goal)
	}
}
