package logrow

import (
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// drawJump draws a fetch that asks for an offset which its source no longer has: its pointer stands
// at that offset, and then jumps to the first record that it gets.
func (r *Row) drawJump() {
	if r.In.Reduced || r.In.Current() != r.In.After {
		return
	}
	for i, window := range r.Play.Wins {
		e, asked := &r.In.Step.Events[i], r.Log.Before.EndOffset
		if e.Kind != event.Fetched || !r.Log.About(e) {
			continue
		}
		if e.From > asked && r.Log.Has.At(asked) == nil {
			r.jump(asked, e.From, window.Ease(r.In.Phase))
		}
		return
	}
}

func (r *Row) jump(from, to int64, progress float32) {
	const waits, lands = 0.3, 0.8 // of the fetch's time
	const rise, size = 14, 14
	t := theme.InOut(theme.Phase(progress, waits, lands))
	middle := func(offset int64) float32 { return r.Axis.Left(offset) + r.Axis.Width(offset)/2 }
	tip := draw.P(draw.Lerp(middle(from), middle(to), t), r.Box.Y+size-float32(theme.Pulse(t)*rise))
	view.InFlight(r.Kit, func() { r.Triangle(tip, draw.Down, size, draw.Fill(r.T.Flight.Edge)) })
	label := draw.P(tip.X, tip.Y-size-r.Px/2)
	view.Token(r.Kit, label, r.In.Say("replicas.fetch", "n", from), r.T.Flight, r.Px)
}
