package topology

import (
	"slices"

	"highwater/core/network"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// hasButtonsAboveLogs reports whether a straight way between a machine's logs would cross a button.
func (f *flow) hasButtonsAboveLogs() bool {
	return slices.ContainsFunc(f.hosts, func(h host) bool {
		return h.NameInLine && len(f.in.Stops()[0].Moves.On(h.broker.String())) > 0
	})
}

// detour is where a record is on its way from a height to a cell, beside the brokers. It follows
// the producer's arrow at their left, or the followers' at their right. It is a small square there,
// behind some others, and grows to the cell's size once it is level with that.
func (f *flow) detour(m *network.Message, fromY float32, to draw.Box, behind int) draw.Box {
	const side, gathers, turns = 22, 0.74, 0.8
	x, progress := float32(side/2), f.progressOf(m)
	if m.Answer {
		x = min(f.hosts[0].Box.Right()+side/2, f.W-side/2)
	}
	y := draw.Lerp(fromY, to.Mid().Y, theme.Phase(progress, 0, turns))
	y -= float32(float32(behind) * side * (1 - theme.Phase(progress, gathers, turns)))
	return around(draw.P(x, y), side, side).Lerp(to, theme.Phase(progress, turns, 1))
}
