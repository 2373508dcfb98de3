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
// their right. It has a size there, and grows to that of the cell once it is level with it.
func (f *flow) detour(fromY float32, to draw.Box, size draw.Pt, progress float32) draw.Box {
	const turns = 0.8
	x := min(f.hosts[0].Box.Right()+size.X/2, f.W-size.X/2)
	y := draw.Lerp(fromY, to.Mid().Y, theme.Phase(progress, 0, turns))
	return around(draw.P(x, y), size.X, size.Y).Lerp(to, theme.Phase(progress, turns, 1))
}
