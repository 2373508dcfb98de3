package timestrip

import "highwater/viz/draw"

func (p *painter) marks(lane *Lane, track draw.Box) {
	for _, m := range lane.Marks {
		ink, b := p.T.Flight.Edge, draw.B(p.x(m.At)-1, track.Y, 2, track.H)
		if !m.Reached {
			ink, b = p.T.Mute, b.Pad(0.5, track.H/4)
		}
		p.At(draw.Boxes, func() { p.Rect(b, draw.Fill(ink).MayCross()) })
	}
}
