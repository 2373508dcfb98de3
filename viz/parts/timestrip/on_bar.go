package timestrip

import (
	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// OnBar says that a slider's values are a replica's MCCO, from one offset up to another. The end of
// that replica's bar is then the handle, and the strip has no row of its own.
type OnBar struct {
	Broker      api.NodeID
	First, Last int64
}

// DrawOnBar draws only the handle and its way, which reaches from the first value to the last.
func (s *Strip) DrawOnBar(k ui.Kit, way draw.Box) {
	p := painter{Kit: k, Strip: s, axis: way, beside: true}
	p.axis.W = way.W / (1 - s.Ticks[0].At)
	p.axis.X = way.Right() - p.axis.W
	k.At(draw.Links, func() {
		rail := draw.Fill(k.T.Line.Mix(k.T.Mute, 0.4)).MayCross()
		k.Rect(way.Pad(0, (way.H-railHeight)/2), rail)
		for _, tick := range s.Ticks {
			k.Circle(draw.P(p.x(tick.At), way.Mid().Y), railHeight, rail)
		}
	})
	rail := p.handle(p.axis)
	k.Group(draw.Group{ID: "control", Role: draw.RoleControl, Say: s.Slider.Label, Box: rail},
		func() {})
}
