package logrow

import (
	"highwater/core/log"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Saved lists the offsets at which a log has the records that a machine's fix has saved.
func Saved(in *view.Input, l *log.Log) (offsets []int64) {
	if in.Machine == nil || l == nil {
		return nil
	}
	for _, saved := range in.Machine.Saved.Records {
		for offset := l.EndOffset - 1; offset >= l.LogStart; offset-- {
			r := RecordAt(in, l, offset)
			hasKey := r != nil && r.Kind <= view.KindTombstone && r.Key == saved.Key
			if hasKey && (saved.Value == "" || r.HasValue(saved.Value)) {
				offsets = append(offsets, offset)
				break
			}
		}
	}
	return offsets
}

// MarkSaved puts a green ring around such a record, and its badge on the lower edge.
func MarkSaved(k ui.Kit, in *view.Input, cell *logview.Cell, b draw.Box) {
	const overlap, overhang, height, radius, ring = 4, 1.5, 15, 4, 3
	label := in.Machine.Saved.Label
	words := logview.Fitting(label, b.W, k.T.Words(theme.Body).Bold().In(k.T.Pale).At(draw.Middle))
	width := max(b.W+2*overhang, words.Width(label)+overhang)
	badge := draw.B(b.Mid().X-width/2, b.Bottom()-overlap, width, height)
	group := draw.Group{ID: "saved-" + cell.ID, Role: draw.RoleNote, Box: badge,
		Say: cell.Words() + ": " + label}
	k.Group(group, func() {
		pen := draw.Edge(k.T.Live.Edge, ring).Round(logview.Radius(b)).MayCross()
		k.At(draw.Fx, func() { k.Rect(b, pen) })
		k.At(draw.Over, func() {
			k.Rect(badge, draw.Fill(k.T.Live.Edge).Round(radius))
			k.TextIn(badge.Shift(0, -1), label, words) // small letters look low
		})
	})
}
