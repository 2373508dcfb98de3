package topology

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

// hasButtonsAboveLogs reports whether a straight way between a machine's logs would cross a button.
func (f *flow) hasButtonsAboveLogs() bool {
	return slices.ContainsFunc(f.hosts, func(h host) bool {
		return h.NameInLine && len(f.in.Stops()[0].Moves.On(h.broker.String())) > 0
	})
}

// detour is where a message is on its way from a height to a cell, if it passes the brokers at
// their right. It is a small square there, behind some others, and grows to the cell's size once
// it is level with that.
func (f *flow) detour(fromY float32, to draw.Box, side float32, behind int,
	progress float32) draw.Box {
	const gathers, turns = 0.74, 0.8
	x := min(f.hosts[0].Box.Right()+side/2, f.W-side/2)
	y := draw.Lerp(fromY, to.Mid().Y, theme.Phase(progress, 0, turns))
	y -= float32(float32(behind) * side * (1 - theme.Phase(progress, gathers, turns)))
	return around(draw.P(x, y), side, side).Lerp(to, theme.Phase(progress, turns, 1))
}
