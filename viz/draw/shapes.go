package draw

import "highwater/viz/font"

// Diamond paints a square on its corner, r from its centre to a corner.
func (p *Pen) Diamond(c Pt, r float32, s Style) {
	p.Poly(s, Pt{c.X, c.Y - r}, Pt{c.X + r, c.Y}, Pt{c.X, c.Y + r}, Pt{c.X - r, c.Y})
}

// Side is a direction.
type Side uint8

// The directions.
const (
	Right Side = iota
	Left
	Up
	Down
)

// Triangle paints an arrowhead whose tip is at tip, size long and as wide.
func (p *Pen) Triangle(tip Pt, to Side, size float32, s Style) {
	h := size / 2
	switch to {
	case Right:
		p.Poly(s, tip, Pt{tip.X - size, tip.Y + h}, Pt{tip.X - size, tip.Y - h})
	case Left:
		p.Poly(s, tip, Pt{tip.X + size, tip.Y - h}, Pt{tip.X + size, tip.Y + h})
	case Up:
		p.Poly(s, tip, Pt{tip.X + h, tip.Y + size}, Pt{tip.X - h, tip.Y + size})
	default:
		p.Poly(s, tip, Pt{tip.X - h, tip.Y - size}, Pt{tip.X + h, tip.Y - size})
	}
}

// OpenBox paints a box without its right edge: the active segment, open for what comes.
func (p *Pen) OpenBox(b Box, s Style) {
	grow := s.R + s.Stroke
	p.Clipped(Box{b.X - s.Stroke, b.Y - s.Stroke, b.W + s.Stroke, b.H + 2*s.Stroke}, func() {
		p.Rect(Box{b.X, b.Y, b.W + grow, b.H}, s)
	})
}

// Ring paints the ring around what has the keyboard.
func (p *Pen) Ring(b Box, r float32, c RGBA) {
	p.Rect(b.Inset(-2.5), Edge(c, 2).Round(r+2.5))
}

// TextHead is TextIn for what is told by its end: …0206.log.
func (p *Pen) TextHead(b Box, s string, w Words) float32 {
	return p.TextIn(b, font.EllipsisHead(w.Face, w.Px, s, b.W), w)
}
