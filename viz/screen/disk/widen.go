package disk

import (
	"highwater/core/log"
	"highwater/viz/draw"
)

// widened returns the places of a segment's batches in a row. A batch too
// small to see, such as a tombstone, gets a cell of its own in offset order; the others shrink if
// they must.
func (s *shot) widened(seg *log.Segment, row draw.Box, scale float32) []span {
	out := make([]span, len(seg.Batches))
	var tiny, rest float32
	const visible = 3
	for i := range out {
		out[i].w = float32(seg.Batches[i].Size()) * scale
		if out[i].w < visible {
			tiny++
		} else {
			rest += out[i].w
		}
	}
	room := max(float32(s.after.Config.SegmentSize())*scale, rest)
	cell := min(90, max(room/float32(max(len(out), 1)), (room-rest)/max(tiny, 1)))
	x := row.X
	for i := range out {
		if out[i].w < visible {
			out[i].w = cell
		} else {
			out[i].w *= min((room-tiny*cell)/rest, 1)
		}
		out[i].x = x
		x += out[i].w
	}
	return out
}
