package scene

import (
	"highwater/text/markup"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes of a task's buttons, in points.
const (
	taskButton                    = 36 // their height
	taskGap, taskPadding          = 6, 6
	taskWidthLeast, taskWidthMost = 150, 240
	taskEdge                      = 1.5
	taskLeading                   = 16
	// A drill has more buttons than any task, with shorter labels.
	taskMovesMost, drillWidthLeast = 6, 78
	// The rows leave this height to the picture, or else there are fewer of them.
	overTaskRows = 185
)

// taskRows is how many rows some buttons would like in a width. It depends on their number alone,
// so that no button moves when its words change.
func taskRows(count int, width float32) int {
	least := float32(taskWidthLeast)
	if count > taskMovesMost {
		least = drillWidthLeast
	}
	fitting := max(int((width-2*outcomeMargin+taskGap)/(least+taskGap)), 1)
	return max((count+fitting-1)/fitting, 1)
}

// taskHeight is the room for a task's buttons on a stage.
func taskHeight(in *view.Input, area draw.Box) float32 {
	if in.Panel == nil || !in.Panel.InTask {
		return 0
	}
	rows := min(taskRows(len(in.Panel.TaskActions), area.W),
		max(int((area.H-overTaskRows)/(taskButton+taskGap)), 1))
	return float32(rows*(taskButton+taskGap) - taskGap)
}

// taskButtons draws a task's actions. One that is not possible now keeps its place.
func (m moment) taskButtons(band draw.Box) {
	k, panel := m.Kit, m.in.Panel
	count := len(panel.TaskActions)
	rows := min(taskRows(count, band.W), max(int(band.H+taskGap+1)/(taskButton+taskGap), 1))
	columns := max((count+rows-1)/rows, 1)
	pitch := min((band.W-2*outcomeMargin+taskGap)/float32(columns), taskWidthMost)
	left := band.Mid().X - (float32(pitch*float32(columns))-taskGap)/2
	for i, action := range panel.TaskActions {
		b := draw.B(left+float32(float32(i%columns)*pitch),
			band.Y+float32(i/columns*(taskButton+taskGap)), pitch-taskGap, taskButton)
		words := k.T.Words(theme.Body).At(draw.Middle)
		style := draw.Fill(k.T.Card).Edged(k.T.Wood, taskEdge)
		switch {
		case action.Chosen:
			words, style = words.In(k.T.Pale), draw.Fill(k.T.Wood)
		case action.Line == "":
			words, style = words.In(k.T.Mute), draw.Edge(k.T.Line, taskEdge)
		}
		k.At(draw.UI, func() {
			k.Rect(b, style.Round(taskLeading/2))
			taskLabel(k, action, b.Pad(taskPadding, 0), words)
			k.Hit(draw.Hit{Box: b, Line: action.Line, Say: action.Name, Tip: action.Name})
		})
	}
}

// taskLabel writes an action in up to two lines.
func taskLabel(k ui.Kit, action view.TaskAction, b draw.Box, words draw.Words) {
	text := markup.Escape(action.Label)
	for _, words.Px = range []float32{words.Px, theme.Tiny} {
		if height := draw.RichHeight(text, words, b.W, taskLeading); height <= b.H {
			k.Rich(b.Pad(0, (b.H-height)/2), text, words, taskLeading, draw.RGBA{})
			return
		}
	}
	k.TextIn(b, action.Label, words)
}
