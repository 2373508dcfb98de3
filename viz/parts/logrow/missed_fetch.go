package logrow

import (
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/view"
)

// drawMissedFetch points at an offset that a fetch asks for, and that its source no longer has.
func (r *Row) drawMissedFetch() {
	if r.In.Reduced || r.In.Current() != r.In.After {
		return
	}
	for i := range r.Play.Wins {
		e, asked := &r.In.Step.Events[i], r.Log.Before.EndOffset
		if e.Kind != event.Fetched || !r.Log.About(e) {
			continue
		}
		if e.From > asked && r.Log.Has.At(asked) == nil {
			r.pointAt(asked)
		}
		return
	}
}

func (r *Row) pointAt(offset int64) {
	const size = 14
	tip := draw.P(r.Axis.Left(offset)+r.Axis.Width(offset)/2, r.Box.Y+size)
	nodeview.InFlight(r.Kit, func() {
		r.Triangle(tip, draw.Down, size,
			draw.Fill(r.T.Flight.Edge))
	})
	label := draw.P(tip.X, tip.Y-size-r.Px/2)
	view.Token(r.Kit, label, r.In.Say("replicas.fetch", "n", offset), r.T.Flight, r.Px)
}
