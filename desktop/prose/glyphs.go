package prose

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/ui"
)

// The glyphs are drawn on a grid of this size, which stands for a text of glyphEm points.
const glyphHeight, glyphEm = 14, 18

// stroke is a part of a glyph, given by its corners as x and y in turn.
type stroke struct {
	form    strokeForm
	corners []float32
}

type strokeForm int

const (
	filled strokeForm = iota
	outlined
	open
	circle // its centre and its radius
)

func shape(form strokeForm, corners ...float32) stroke { return stroke{form, corners} }

func box(form strokeForm, left, top, right, bottom float32) stroke {
	return shape(form, left, top, right, top, right, bottom, left, bottom)
}

var arrow = []stroke{shape(filled, 0, 6, 8, 6, 8, 2, 16, 7, 8, 12, 8, 8, 0, 8)}

// glyphs are by subject.KindOf, and match those of web/embed/figure.css.
var glyphs = map[string][]stroke{
	"client":       {box(outlined, 2.7, 1.7, 13.3, 9.3), box(filled, 0, 11.5, 16, 13)},
	"broker":       {box(outlined, 1.7, 1.7, 14.3, 5.7), box(outlined, 1.7, 8.3, 14.3, 12.3)},
	"site":         {shape(filled, 3, 1, 13, 1, 16, 5, 0, 5), box(outlined, 2.7, 6.7, 13.3, 12.3)},
	"limit":        {flagShape},
	subject.NameHW: {flagShape},

	"progress": {box(outlined, 0.7, 4.7, 15.3, 10.3), box(filled, 0, 4, 10, 11)},

	subject.NameLog: {box(filled, 0, 3, 4, 11), box(filled, 5.5, 3, 9.5, 11),
		box(filled, 11, 3, 15, 11)},
	subject.NameSegment:   {shape(outlined, 3.7, 0.7, 9.7, 0.7, 13.3, 4.3, 13.3, 13.3, 3.7, 13.3)},
	subject.NameTombstone: {shape(circle, 8, 7, 5.3), shape(open, 4.3, 10.7, 11.7, 3.3)},
	subject.NameMarker:    {shape(filled, 8, 0, 15, 7, 8, 14, 1, 7)},
	subject.NameSequence:  {shape(filled, 1, 2, 10, 2, 15, 7, 10, 12, 1, 12)},
	subject.NameBookmark:  {shape(outlined, 8, 2.5, 13.7, 12.3, 2.3, 12.3)},
	subject.NameCleaner:   {shape(filled, 7, 0, 9, 0, 9, 6, 12, 6, 14, 14, 2, 14, 4, 6, 7, 6)},
	subject.NameHandle:    {shape(filled, 0, 7, 6, 2, 6, 12), shape(filled, 16, 7, 10, 12, 10, 2)},
	subject.NameMirror:    arrow,
	subject.AnyRequest:    arrow,
	subject.AnyResponse:   {shape(filled, 1, 8, 3, 6, 6, 9, 13, 2, 15, 4, 6, 13)},
}

// drawGlyph takes the middle of the glyph's left edge, and the size of the text.
func drawGlyph(k ui.Kit, kind string, left draw.Pt, px float32) {
	const lineWidth = 1.5
	scale := px / glyphEm
	edge := draw.Edge(k.T.Ink, lineWidth*scale)
	for _, s := range glyphs[kind] {
		var points []draw.Pt
		for i := 0; i+1 < len(s.corners); i += 2 {
			points = append(points,
				draw.P(left.X+s.corners[i]*scale, left.Y+(s.corners[i+1]-glyphHeight/2)*scale))
		}
		switch s.form {
		case filled:
			k.Poly(draw.Fill(k.T.Ink), points...)
		case outlined:
			k.Poly(edge, points...)
		case open:
			k.Line(edge, points...)
		case circle:
			k.Circle(points[0], s.corners[2]*scale, edge)
		}
	}
}

// flagShape is the glyph of every limit in a log.
var flagShape = shape(filled, 3, 0, 14, 0, 14, 7, 5, 7, 5, 14, 3, 14)
