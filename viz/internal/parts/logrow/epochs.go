package logrow

import (
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
)

// DrawEpochs draws the log's leader epoch cache in a row under it: from which offset on which
// leader has written. Labels stay clear of a line that crosses the row at the offset cut.
func (r *Row) DrawEpochs(row draw.Box, cut int64) {
	const heightLeast, widthLeast = 15, 6 // an epoch in which nothing is written yet has that width
	if row.H < max(heightLeast, r.T.Least+5) {
		return
	}
	entries := r.Log.Now.Epochs.Entries
	for i, e := range entries {
		from, to := r.Axis.Left(e.StartOffset), r.End()
		if r.Log.Now != r.Log.After { // a record on its way may bring another epoch
			to = min(to, r.Axis.Left(r.Log.Now.EndOffset))
		}
		if i+1 < len(entries) {
			to = min(r.Axis.Left(entries[i+1].StartOffset), to)
		}
		bar := draw.B(from+1, row.Y+2, max(to-from-2, widthLeast), row.H-3)
		tint := [2]theme.Pair{{Fill: r.T.Panel, Edge: r.T.Mute}, r.T.State}[i%2]
		r.At(draw.Boxes, func() { r.Rect(bar, tint.Style(1, 4)) })
		if x := r.Axis.Left(cut); bar.X < x && x < bar.Right() {
			bar.W = x - bar.X
		}
		w := r.T.Words(min(r.Px, max(bar.H-2, theme.Tiny))).In(tint.Edge).At(draw.Middle)
		text := r.In.Say("replicas.epoch", "n", int(e.Epoch))
		if w.Width(text) > bar.W-4 {
			text = r.In.Say("mirror.epoch", "n", int(e.Epoch))
		}
		logview.Whole(r.Kit, bar.Pad(2, 0), w, text)
	}
}
