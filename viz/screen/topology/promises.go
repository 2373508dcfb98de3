package topology

import (
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// showsPromises reports whether a leader's row has OK badges and its high watermark, as in the
// games. They take the place of the consumers' pointers, which only a lesson's legend explains.
func (g *gridRow) showsPromises() bool {
	return !g.full && g.in.Cue.End == nil && !g.w.upright && !g.focused
}

// drawPromises draws them. The watermark's name stands in the row's title, if that has room.
func (g *gridRow) drawPromises() {
	if !g.showsPromises() || len(g.w.Cols) == 0 {
		return
	}
	for _, c := range g.w.Cols {
		isRecord := c.Single() && c.From < g.r.log.EndOffset
		if isRecord && g.World.IsAcknowledged(g.r.id, g.r.tp, c.From) {
			cell, _ := g.w.at(c.From)
			g.slide(c.From, func() { g.drawOK(cell) })
		}
	}
	if hw := g.r.log.HW; !g.w.startsAfter(hw) {
		const half, overhang = 1.25, 2
		cell, _ := g.w.at(hw)
		x := g.w.way(g.row.Log.Before.HW, hw, theme.InOut(g.change))
		pole := draw.B(x-half, cell.Y-overhang, 2*half, cell.H+2*overhang)
		g.At(draw.Fx, func() { g.Rect(pole, draw.Fill(g.T.Flight.Edge).MayCross()) })
		g.r.watermark = x
	}
}

// drawOK puts the badge under a record, where its offset would stand.
func (g *gridRow) drawOK(cell draw.Box) {
	const width, height, overlap, radius = 24, 14, 2, 4
	badge := draw.B(cell.Mid().X-width/2, cell.Bottom()-overlap, width, height)
	if g.showsOffsets() || g.w.ruler < height-overlap || cell.W < width {
		return
	}
	g.At(draw.Fx, func() {
		g.Rect(badge, draw.Fill(g.T.Live.Edge).Round(radius))
		g.TextIn(badge, "OK", g.T.Words(theme.Tiny).Bold().In(g.T.Pale).At(draw.Middle))
	})
}

// nameFirstOffset says where a row with a high watermark begins, if its log begins earlier: the
// badges have the place of its offsets. It returns what is left of a free box.
func (s *scene) nameFirstOffset(r *replica, w *window, free draw.Box) draw.Box {
	const gap = 4
	if r.watermark == 0 || !w.startsAfter(r.log.LogStart) {
		return free
	}
	first, words := w.Cols[0].From, s.T.Words(theme.Tiny).In(s.T.Mute)
	_, nameWidth := s.watermarkName(free.W)
	_, room := free.CutRight(nameWidth, gap)
	used := s.label(room, words, s.in.Say("cluster.from-offset", "n", first),
		s.in.Say("cluster.from", "n", first), "…")
	_, free = free.CutLeft(used, min(used, gap))
	return free
}

// watermarkName returns the fullest name that fits a width, or an empty one.
func (s *scene) watermarkName(room float32) (name string, width float32) {
	for _, name := range []string{"high watermark", "HW"} {
		if width := s.T.Words(theme.Tiny).Bold().Width(name) + 1; width <= room {
			return name, width
		}
	}
	return "", 0
}

// nameWatermark writes the name of a replica's high watermark over its line, in a free box.
func (s *scene) nameWatermark(r *replica, free draw.Box) {
	const rounding = 0.01 // nameFirstOffset may have left exactly its width
	name, width := s.watermarkName(free.W + rounding)
	if r.watermark > 0 && name != "" {
		left := min(max(r.watermark-width/2, free.X), free.Right()-width)
		words := s.T.Words(theme.Tiny).Bold().In(s.T.Flight.Edge)
		s.label(draw.B(left, free.Y, width, free.H), words, name)
	}
}
