package vector

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/viz/bare"
	"highwater/viz/draw"
	"highwater/viz/font"
)

// Kind is the name of an SVG element.
type Kind string

// The kinds of shapes.
const (
	Clip Kind = "svg"
	Rect Kind = "rect"
	Path Kind = "path"
	Text Kind = "text"
)

// Shape is one SVG element. The comments give each field's name in the changes.
type Shape struct {
	Kind        Kind      // k
	X, Y, W, H  Tenths    // x, y, w, h
	Radius      Tenths    // r
	Outline     string    // d, the data of a path
	Text        string    // t
	Face        string    // c, the class of the font: s, sb, m or mb
	Size        Tenths    // z, of the font
	Length      Tenths    // l, the text's measured width
	Fill        draw.RGBA // f as rrggbb or "" for none, and fo for the opacity
	Stroke      draw.RGBA // s and so
	StrokeWidth Tenths    // sw
	Dashes      string    // sd
	Names       string    // n, by which prose points at the place of a shape without paint
	Finding     string    // fi, the place of the finding that it draws; see package bare
}

// Tenths is a length in tenths of a point.
type Tenths int32

// Round returns a length in points to a tenth.
func Round(points float32) Tenths {
	tenths := Tenths(max(points, -points)*10 + 0.5)
	if points < 0 {
		return -tenths
	}
	return tenths
}

// Points is the inverse of Round.
func (t Tenths) Points() float32 { return float32(t) / 10 }

// Append writes the length in points.
func (t Tenths) Append(out []byte) []byte {
	if t < 0 {
		out, t = append(out, '-'), -t
	}
	out = strconv.AppendInt(out, int64(t/10), 10)
	if t%10 > 0 {
		out = append(out, '.', byte('0'+t%10))
	}
	return out
}

// Opacity writes an alpha below 255 as a fraction with three places.
func Opacity(alpha uint8) string {
	thousandths := (int(alpha)*1000 + 127) / 255
	return strings.TrimRight("0."+strconv.Itoa(1000 + thousandths)[1:], "0")
}

// Class is the short name of a font in styles.
func Class(f font.Face) string { return [...]string{"s", "sb", "m", "mb"}[f] }

// Box is a shape that covers a box.
func Box(kind Kind, b draw.Box) Shape {
	return Shape{Kind: kind, X: Round(b.X), Y: Round(b.Y), W: Round(b.W), H: Round(b.H)}
}

// AppendOp adds the shapes that draw one operation of a frame.
func AppendOp(shapes []Shape, f *draw.Frame, op *draw.Op) []Shape {
	switch op.Kind {
	case draw.KindRect:
		rect := roundRect(draw.B(op.X, op.Y, op.W, op.H), op.R, op.Fill)
		return append(shapes, stroked(rect, f, op))
	case draw.KindLine:
		line := Shape{Kind: Path, Outline: string(appendPoints(nil, f.Points(op)))}
		return append(shapes, stroked(line, f, op))
	case draw.KindPoly:
		outline := append(appendPoints(nil, f.Points(op)), 'Z')
		polygon := Shape{Kind: Path, Outline: string(outline), Fill: op.Fill}
		return append(shapes, stroked(polygon, f, op))
	case draw.KindText:
		return appendText(shapes, op)
	case draw.KindGlow:
		return appendGlow(shapes, op)
	case draw.KindHatch:
		return append(shapes, Shape{Kind: Path, Outline: stripes(f, op), Fill: op.Fill})
	}
	return shapes
}

func roundRect(b draw.Box, radius float32, fill draw.RGBA) Shape {
	b.W, b.H = max(b.W, 0), max(b.H, 0) // a browser reports a negative size as an error
	rect := Box(Rect, b)
	rect.Radius, rect.Fill = Round(max(radius, 0)), fill
	return rect
}

func stroked(s Shape, f *draw.Frame, op *draw.Op) Shape {
	if op.Stroke <= 0 || op.Edge.A == 0 {
		return s
	}
	s.Stroke, s.StrokeWidth = op.Edge, Round(op.Stroke)
	if op.Dash > 0 && op.Gap > 0 {
		dash, gap := op.Dash, op.Gap
		if points, closed := f.Outline(nil, op); closed {
			dash, gap = draw.FitDash(draw.Length(points, true), dash, gap)
		}
		s.Dashes = hundredths(dash) + " " + hundredths(gap)
	}
	return s
}

// hundredths is finer than Tenths, because an error in a dash adds up along the edge.
func hundredths(v float32) string {
	n := int64(v*100 + 0.5)
	return strings.TrimRight(strings.TrimRight(fmt.Sprintf("%d.%02d", n/100, n%100), "0"), ".")
}

func appendPoints(out []byte, points []draw.Pt) []byte {
	for i, p := range points {
		out = append(out, "ML"[min(i, 1)])
		out = append(Round(p.X).Append(out), ' ')
		out = Round(p.Y).Append(out)
	}
	return out
}

func appendText(shapes []Shape, op *draw.Op) []Shape {
	shapes = append(shapes, Shape{Kind: Text, X: Round(op.X), Y: Round(op.Y), Text: op.Text,
		Face: Class(op.Face), Size: Round(op.Px), Length: Round(op.W), Fill: op.Fill})
	if op.Flags&draw.Strike != 0 {
		shapes = append(shapes, roundRect(op.StrikeBox(), 0, op.Fill))
	}
	return shapes
}

// appendGlow draws a glow as nested boxes. Each adds what the ones around it lack.
func appendGlow(shapes []Shape, op *draw.Op) []Shape {
	const steps = 8
	outside := float32(0)
	for i := range steps {
		reach := op.Stroke * (float32(steps-1-i) + 0.5) / steps
		want := draw.GlowAt(reach, op.Stroke) * float32(op.Fill.A) / 255
		fill := op.Fill
		fill.A = uint8((want-outside)/(1-outside)*255 + 0.5)
		if fill.A == 0 {
			continue
		}
		outside = want
		box := draw.B(op.X, op.Y, op.W, op.H).Inset(-reach)
		shapes = append(shapes, roundRect(box, op.R+reach, fill))
	}
	return shapes
}

// stripes is a hatch as polygons, cut to its rounded box.
func stripes(f *draw.Frame, op *draw.Op) string {
	const diagonal = 1.41421356
	outline, _ := f.Outline(nil, op)
	var out []byte
	for u := float32(0); u < op.W+op.H; u += draw.HatchPeriod * diagonal {
		from := op.X + op.Y + u
		stripe := cut(cut(outline, from, 1), from+draw.HatchWidth*diagonal, -1)
		if len(stripe) > 2 {
			out = append(appendPoints(out, stripe), 'Z')
		}
	}
	return string(out)
}

// cut keeps the part of a convex polygon where sign·(x + y − at) ≥ 0.
func cut(points []draw.Pt, at, sign float32) []draw.Pt {
	var out []draw.Pt
	for i, a := range points {
		b := points[(i+1)%len(points)]
		da, db := sign*(a.X+a.Y-at), sign*(b.X+b.Y-at)
		if da >= 0 {
			out = append(out, a)
		}
		if da < 0 != (db < 0) {
			t := da / (da - db)
			out = append(out, draw.P(draw.Lerp(a.X, b.X, t), draw.Lerp(a.Y, b.Y, t)))
		}
	}
	return out
}

// AppendFrame adds all shapes of a frame, with a Clip wherever the clipping changes.
func AppendFrame(shapes []Shape, f *draw.Frame) []Shape {
	whole := draw.B(0, 0, f.W, f.H)
	shapes = append(shapes, Box(Clip, whole))
	if !f.Transparent {
		shapes = append(shapes, roundRect(whole, 0, f.Ground))
	}
	clip := uint16(0)
	for i := range f.Ops {
		op := &f.Ops[i]
		if op.Clip != clip {
			box := whole
			clip = op.Clip
			if clip != 0 {
				box = f.Boxes[clip]
			}
			box.W, box.H = max(box.W, 0), max(box.H, 0)
			shapes = append(shapes, Box(Clip, box))
		}
		first := len(shapes)
		shapes = AppendOp(shapes, f, op)
		for group := op.Group; group != 0; group = f.Groups[group].Parent {
			place, isFinding := bare.FindingPlace(f.Groups[group].ID)
			for n := first; isFinding && n < len(shapes); n++ {
				shapes[n].Finding = strconv.Itoa(place)
			}
		}
	}
	return shapes
}
