package scene

import (
	"highwater/viz/draw"
	"highwater/viz/internal/parts/callout"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a task's buttons, in points.
const (
	taskButton  = 32 // their height
	taskGap     = 6
	taskPadding = 12
	// A stage narrower than this keeps two rows for them, if it is at least twoRowsHeight high.
	twoRowsWidth, twoRowsHeight = 560, 440
	// A stage lower than this keeps no row.
	taskStageLeast = 230
)

// cutTaskRows takes the room for the buttons that belong to no object, or find no place at theirs.
func cutTaskRows(in *view.Input, area draw.Box) (rows, rest draw.Box) {
	if in.Panel == nil || !in.Panel.InTask || area.H < taskStageLeast {
		return draw.Box{}, area
	}
	height := float32(taskButton)
	if area.W < twoRowsWidth && area.H >= twoRowsHeight {
		height += taskGap + taskButton
	}
	rows, rest = area.CutBottom(height, taskGap)
	return rows.Pad(outcomeMargin, 0), rest
}

// taskButtons draws a task's actions beside their objects, and the rest in the rows kept for them.
func taskButtons(k ui.Kit, in *view.Input, stage, rows draw.Box) {
	if in.Panel == nil {
		return
	}
	words := k.T.Words(theme.Body).Bold().In(k.T.Pale).At(draw.Middle)
	button := func(b draw.Box, label string, action view.TaskAction) {
		k.At(draw.UI, func() {
			k.Rect(b, draw.Fill(k.T.Wood).Round(b.H/2))
			k.TextIn(b.Pad(taskPadding-2, 0), label, words)
			k.Hit(draw.Hit{Box: b, Line: action.Line, Say: action.Name, Tip: action.Name})
		})
	}
	x, y := rows.X, rows.Y
	for _, action := range in.Panel.TaskActions {
		size := draw.P(words.Width(action.Label)+2*taskPadding, taskButton)
		if b, ok := callout.Beside(k, action.Objects, size, stage, k.T.Wood); ok {
			button(b, action.Label, action)
			continue
		}
		label := action.Name
		if len(action.Objects) == 0 || words.Width(label)+2*taskPadding > rows.W {
			label = action.Label
		}
		width := min(words.Width(label)+2*taskPadding, rows.W)
		if x+width > rows.Right()+0.5 {
			x, y = rows.X, y+taskButton+taskGap
		}
		if !rows.Empty() && y+taskButton <= rows.Bottom()+0.5 {
			button(draw.B(x, y, width, taskButton), label, action)
			x += width + taskGap
		}
	}
}
