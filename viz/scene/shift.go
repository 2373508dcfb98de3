package scene

import "highwater/viz/draw"

// lengths are those of a frame's lists at one point of drawing.
type lengths struct{ ops, hits, points, boxes, groups int }

func lengthsOf(f *draw.Frame) lengths {
	return lengths{len(f.Ops), len(f.Hits), len(f.Pts), len(f.Boxes), len(f.Groups)}
}

// rewind removes all that was drawn after that point.
func (l lengths) rewind(f *draw.Frame) {
	f.Ops, f.Hits = f.Ops[:l.ops], f.Hits[:l.hits]
	f.Pts, f.Boxes, f.Groups = f.Pts[:l.points], f.Boxes[:l.boxes], f.Groups[:l.groups]
}

// shiftRest moves all that was drawn after that point.
func (l lengths) shiftRest(f *draw.Frame, by draw.Pt) {
	for i := l.ops; i < len(f.Ops); i++ {
		f.Ops[i].X += by.X
		f.Ops[i].Y += by.Y
	}
	for i := l.hits; i < len(f.Hits); i++ {
		f.Hits[i].Box = f.Hits[i].Box.Shift(by.X, by.Y).Meet(f.Boxes[0])
	}
	for i := l.groups; i < len(f.Groups); i++ {
		f.Groups[i].Box = f.Groups[i].Box.Shift(by.X, by.Y)
	}
	for i := l.points; i < len(f.Pts); i++ {
		f.Pts[i] = draw.P(f.Pts[i].X+by.X, f.Pts[i].Y+by.Y)
	}
	for i := l.boxes; i < len(f.Boxes); i++ {
		f.Boxes[i] = f.Boxes[i].Shift(by.X, by.Y)
	}
}

// extent is the box around all that a frame has gained.
func (l lengths) extent(f *draw.Frame) (box draw.Box) {
	for i := l.ops; i < len(f.Ops); i++ {
		op := &f.Ops[i]
		box = box.Join(op.Box().Inset(-1).Meet(f.Boxes[op.Clip]))
	}
	return box
}
