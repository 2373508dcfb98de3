package ui

import "highwater/viz/draw"

// Countdown draws a ring of which a part, from 0 to 1, is left.
func (k Kit) Countdown(c draw.Pt, radius, left float32, ink draw.RGBA) {
	wide := min(max(radius/4, 2.5), 5)
	k.Circle(c, radius, draw.Fill(k.T.Card).Edged(k.T.Line, wide))
	switch {
	case left >= 0.999:
		k.Circle(c, radius, draw.Edge(ink, wide))
	case left > 0:
		k.Line(draw.Edge(ink, wide), arc(c, radius, left)...)
	}
}

// arc are points on a circle, from the part that is over round to the top.
func arc(c draw.Pt, radius, part float32) []draw.Pt {
	round, _ := (&draw.Frame{}).Outline(nil, &draw.Op{Kind: draw.KindRect, X: c.X - radius,
		Y: c.Y - radius, W: 2 * radius, H: 2 * radius, R: radius})
	n := len(round)
	from := float32(n) * (1 - part)
	i := int(from)
	a, b, t := round[i%n], round[(i+1)%n], from-float32(i)
	out := []draw.Pt{draw.P(draw.Lerp(a.X, b.X, t), draw.Lerp(a.Y, b.Y, t))}
	out = append(out, round[min(i+1, n):]...)
	return append(out, round[0])
}
