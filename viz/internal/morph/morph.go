package morph

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/font"
)

// Blend writes the picture that is a share t of the way from one to another. An op that both have
// moves; any other fades, and follows the object that it belongs to.
func Blend(out, from, to *draw.Frame, t float32) {
	out.Reset(to.W, to.H, to.Ground)
	out.Title, out.Say, out.Transparent = to.Title, to.Say, to.Transparent
	out.Hits = append(out.Hits, to.Hits...)
	b := blend{out: out, from: sideOf(from), to: sideOf(to), t: t}
	partners := b.partners()
	for i := range from.Ops {
		if !slices.Contains(partners, i) {
			b.alone(&b.from, &b.to, i, t)
		}
	}
	for j, i := range partners {
		if i < 0 {
			b.alone(&b.to, &b.from, j, 1-t)
		} else {
			b.both(&from.Ops[i], &to.Ops[j])
		}
	}
	draw.On(out).Done()
}

type blend struct {
	out      *draw.Frame
	from, to side
	t        float32
}

// side is a picture with the object of each op: the smallest click target around it, or nil.
type side struct {
	*draw.Frame
	owners []*draw.Hit
}

func sideOf(f *draw.Frame) side {
	const slack = 3 // an outline may stand out of its object
	s := side{f, make([]*draw.Hit, len(f.Ops))}
	for i := range f.Ops {
		box := f.Ops[i].Box()
		for k := range f.Hits {
			h, best := &f.Hits[k], s.owners[i]
			if h.Line != "" && h.Box.Holds(box, slack) &&
				(best == nil || h.Box.W*h.Box.H < best.Box.W*best.Box.H) {
				s.owners[i] = h
			}
		}
	}
	return s
}

func (s *side) owner(i int) string {
	if s.owners[i] == nil {
		return ""
	}
	return s.owners[i].Line
}

// partners returns, for each op of the later picture, its op in the earlier one or -1. Ops that
// have not changed find each other first.
func (b *blend) partners() []int {
	partners, taken := make([]int, len(b.to.Ops)), make([]bool, len(b.from.Ops))
	for j := range partners {
		partners[j] = -1
	}
	for _, reach := range []float32{1, b.to.W + b.to.H} {
		for j := range partners {
			if partners[j] >= 0 {
				continue
			}
			nearest := reach
			for i := range taken {
				if taken[i] || !b.alike(i, j) {
					continue
				}
				if d := distance(&b.from.Ops[i], &b.to.Ops[j]); d < nearest {
					partners[j], nearest = i, d
				}
			}
			if partners[j] >= 0 {
				taken[partners[j]] = true
			}
		}
	}
	return partners
}

// alike reports whether two ops can be the same thing. Outside any object, only their look tells.
func (b *blend) alike(i, j int) bool {
	x, y := &b.from.Ops[i], &b.to.Ops[j]
	if x.Kind != y.Kind || x.Layer != y.Layer || x.N != y.N || x.Text != y.Text ||
		x.Face != y.Face || b.from.owner(i) != b.to.owner(j) {
		return false
	}
	return b.to.owners[j] != nil || x.Fill == y.Fill && x.Edge == y.Edge
}

func distance(x, y *draw.Op) float32 {
	abs := func(v float32) float32 { return max(v, -v) }
	return abs(x.X-y.X) + abs(x.Y-y.Y) + (abs(x.W-y.W)+abs(x.H-y.H))/2
}

func (b *blend) both(x, y *draw.Op) {
	op, t := *y, b.t
	box := draw.B(x.X, x.Y, x.W, x.H).Lerp(draw.B(y.X, y.Y, y.W, y.H), t)
	op.X, op.Y, op.W, op.H = box.X, box.Y, box.W, box.H
	op.R, op.Stroke = draw.Lerp(x.R, y.R, t), draw.Lerp(x.Stroke, y.Stroke, t)
	op.Fill, op.Edge = mix(x.Fill, y.Fill, t), mix(x.Edge, y.Edge, t)
	if x.Px != y.Px { // whole sizes, so that a renderer has few to prepare
		op.Px = float32(int(draw.Lerp(x.Px, y.Px, t) + 0.5))
		op.W = font.Measure(op.Face, op.Px, op.Text)
	}
	op.From = int32(len(b.out.Pts))
	for k, end := range b.to.Points(y) {
		start := b.from.Points(x)[k]
		b.out.Pts = append(b.out.Pts,
			draw.P(draw.Lerp(start.X, end.X, t), draw.Lerp(start.Y, end.Y, t)))
	}
	b.add(op, b.from.Boxes[x.Clip].Lerp(b.to.Boxes[y.Clip], t))
}

// mix fades a colour in or out, rather than through black, where one side has none.
func mix(x, y draw.RGBA, t float32) draw.RGBA {
	switch {
	case x == y:
		return x
	case x.A == 0:
		return y.Fade(t)
	case y.A == 0:
		return x.Fade(1 - t)
	}
	return x.Mix(y, t)
}

// alone adds an op that only one picture has, when the blend is a share away from that picture.
// It is gone halfway, so that old and new words never stand on each other.
func (b *blend) alone(own, other *side, i int, away float32) {
	opacity := 1 - 2*away
	if opacity <= 0 {
		return
	}
	op, shift := own.Ops[i], draw.Pt{}
	if k := slices.IndexFunc(other.Hits, func(h draw.Hit) bool {
		return h.Line != "" && h.Line == own.owner(i)
	}); k >= 0 {
		here, there := own.owners[i].Box.Mid(), other.Hits[k].Box.Mid()
		shift = draw.P((there.X-here.X)*away, (there.Y-here.Y)*away)
	}
	op.X, op.Y = op.X+shift.X, op.Y+shift.Y
	op.Fill, op.Edge = op.Fill.Fade(opacity), op.Edge.Fade(opacity)
	op.From = int32(len(b.out.Pts))
	for _, p := range own.Points(&own.Ops[i]) {
		b.out.Pts = append(b.out.Pts, draw.P(p.X+shift.X, p.Y+shift.Y))
	}
	b.add(op, own.Boxes[op.Clip].Shift(shift.X, shift.Y))
}

func (b *blend) add(op draw.Op, clip draw.Box) {
	at := slices.Index(b.out.Boxes, clip)
	if at < 0 {
		at, b.out.Boxes = len(b.out.Boxes), append(b.out.Boxes, clip)
	}
	op.Clip, op.In, op.Flags = uint16(at), 0, op.Flags|draw.Fading
	b.out.Ops = append(b.out.Ops, op)
}
