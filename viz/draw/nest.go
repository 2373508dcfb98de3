package draw

// Nest copies src into an area of dst, clipped to it. In a hole, it keeps only menus and tips.
func Nest(dst, src *Frame, area, hole Box) {
	hole = hole.Shift(-area.X, -area.Y)
	hidden := func(b Box, layer Layer) bool {
		return layer != Over && !hole.Empty() && hole.Holds(b, 1)
	}
	boxes, points := uint16(len(dst.Boxes)), int32(len(dst.Pts))
	for _, b := range src.Boxes {
		dst.Boxes = append(dst.Boxes, b.Shift(area.X, area.Y))
	}
	for _, p := range src.Pts {
		dst.Pts = append(dst.Pts, P(p.X+area.X, p.Y+area.Y))
	}
	for _, op := range src.Ops {
		if hidden(src.Boxes[op.Clip], op.Layer) {
			continue
		}
		op.X, op.Y = op.X+area.X, op.Y+area.Y
		op.Clip, op.In, op.From = op.Clip+boxes, op.In+boxes, op.From+points
		op.Group = 0 // the groups stay in src
		dst.Ops = append(dst.Ops, op)
	}
	for _, hit := range src.Hits {
		if hidden(hit.Box, hit.Layer) {
			continue
		}
		hit.Box = hit.Box.Shift(area.X, area.Y)
		dst.Hits = append(dst.Hits, hit)
	}
}
