package prose

import (
	"highwater/viz/draw"
	"highwater/viz/font"
)

// OffsetAt returns the place in Plain that is nearest to a point, measured from the corner.
func (t *Text) OffsetAt(at draw.Pt) (offset int) {
	for i := range t.Pieces {
		p := &t.Pieces[i]
		switch {
		case at.Y < p.Box.Y:
			return offset
		case at.Y >= p.Box.Bottom() || at.X >= p.Box.Right():
			offset = p.from + len(p.Text)
			continue
		}
		for n, letter := range p.Text {
			if at.X < p.xOf(n)+font.Measure(p.face, p.px, string(letter))/2 {
				return p.from + n
			}
		}
		return p.from + len(p.Text)
	}
	return offset
}

func (p *Piece) xOf(offset int) float32 {
	return p.Box.X + p.before + font.Measure(p.face, p.px, p.Text[:offset])
}

// Boxes returns those that cover a part of Plain, measured from the corner.
func (t *Text) Boxes(from, to int) (boxes []draw.Box) {
	for i := range t.Pieces {
		p := &t.Pieces[i]
		start, end := max(from-p.from, 0), min(to-p.from, len(p.Text))
		if start < end {
			boxes = append(boxes, draw.B(p.xOf(start), p.Box.Y, p.xOf(end)-p.xOf(start), p.Box.H))
		}
	}
	return boxes
}
