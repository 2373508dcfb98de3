package strip

import (
	"slices"

	"highwater/internal/base/subject"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The widths of the columns around a subject, in points.
const (
	tileLeast    = 12
	tileMost     = 44
	pileWidth    = 44
	markerLeast  = 30
	subjectLeast = 44
	gapLeast     = 70 // has room for the name of a marker
	// subjectEasy has room for the words of a gap, and tiles shrink to give it that.
	subjectEasy = 86
	subjectMost = 190
	// tilesMost is how many tiles a log has before they are folded into piles.
	tilesMost = 24
	// pileLarge is the number of records from which a pile grows with the cells.
	pileLarge = 100
)

// subjectAxis gives the subject's records wide columns and the others narrow ones. It reports false
// if the subject alone is too long for that.
func (y *Layout) subjectAxis(x, width float32) (Axis, bool) {
	hi, final := y.ends()
	room := width - tail(width)
	// Where the whole run fits with ease, its cells keep their size from stop to stop.
	if a, ease := y.subjectColumns(x, room, final, tilesMost, false); ease >= 1 && hi > y.Lo {
		n := a.column(hi-1) + 1
		a.Cols, a.widths, a.quiet = a.Cols[:n], a.widths[:n], a.quiet[:n]
		a.Cols[n-1].To = hi
		return a, true
	}
	for _, wanted := range []float32{0.5, 0} {
		for _, most := range []int{tilesMost, 12, 6, 0} {
			if a, ease := y.subjectColumns(x, room, hi, most, false); ease >= wanted {
				return a, true
			}
		}
	}
	for _, most := range []int{12, 0} {
		if a, ease := y.subjectColumns(x, room, hi, most, true); ease >= 0 {
			return a, true
		}
	}
	return Axis{}, false
}

// subjectWidths returns the width that each offset of the subject needs for its words.
func (y *Layout) subjectWidths(hi int64) map[int64]float32 {
	in, first, widths := y.In, y.Logs[0], map[int64]float32{}
	add := func(r *view.Record) {
		if r.Offset < y.Lo || r.Offset >= hi || !in.Cue.About(first.Topic, first.Part, r) {
			return
		}
		width := float32(markerLeast)
		if r.Kind <= view.KindTombstone {
			cell := logview.Cell{Key: r.Key, Value: r.Value}
			width = min(max(cell.Width(in.Theme, theme.Body), subjectLeast), pitchMost)
		}
		if r.Kind != view.KindValue && y.isGap(r) {
			width = max(width, gapLeast)
		}
		widths[r.Offset] = max(widths[r.Offset], width)
	}
	for _, l := range y.Logs {
		for _, r := range l.Has {
			add(r)
		}
	}
	if in.Copies != nil {
		for i := range in.Copies.Held {
			held := &in.Copies.Held[i]
			if held.Topic == first.Topic && held.Part == first.Part &&
				held.Node.Cluster() == first.Node.Cluster() {
				add(&held.Record)
			}
		}
	}
	partition := subject.Partition{Topic: first.Topic, Index: first.Part}
	for offset := y.Lo; offset < hi; offset++ {
		if widths[offset] == 0 && in.Cue.Subject.HasOffset(partition, offset) {
			widths[offset] = subjectLeast
		}
	}
	return widths
}

// subjectColumns gives each offset of the subject below hi a column. A stretch of other offsets is
// one pile if it is longer than most. Stretches end where a log or a mark does. squeezed and ease
// are those of share.
func (y *Layout) subjectColumns(x, room float32, hi int64, most int,
	squeezed bool) (a Axis, ease float32) {
	const pileLeast = pileWidth/tileLeast + 1
	widths, fold := y.subjectWidths(hi), logview.Fold{From: y.Lo, To: hi, Most: int(hi)}
	for o := y.Lo; o < hi; o++ {
		if o == y.Lo || widths[o]+widths[o-1] > 0 || y.Bound(o) || y.logEndsAt(o) {
			fold.Cut(o)
		}
	}
	fold.Spread(max(most, pileLeast-1))
	a = Axis{X: x, Cols: logview.Columns[Column](&fold)}
	return a, a.share(room, widths, squeezed)
}

// isGap reports whether some log has gone past a record that it does not hold.
func (y *Layout) isGap(r *view.Record) bool {
	return slices.ContainsFunc(y.Logs, func(l *Log) bool {
		return r.Offset < l.After.EndOffset && l.Has.At(r.Offset) == nil
	})
}

func (y *Layout) logEndsAt(offset int64) bool {
	return slices.ContainsFunc(y.Logs, func(l *Log) bool { return l.After.EndOffset == offset })
}

// share divides a width among the columns. They all grow together, from their least widths through
// their easy ones to their greatest. The result is how far they get: 0, 1 and 2 stand for these
// three, and it is negative if they do not fit. If squeezed, tiles may be slivers and gaps may
// lose their words.
func (a *Axis) share(room float32, needs map[int64]float32, squeezed bool) (ease float32) {
	sizes := make([][3]float32, len(a.Cols))
	var sums [3]float32
	for i, c := range a.Cols {
		need := needs[c.From]
		switch {
		case c.To-c.From >= pileLarge: // it must not look smaller than one record
			sizes[i] = [3]float32{pileWidth, subjectEasy, 3 * subjectMost}
		case !c.Single():
			sizes[i] = [3]float32{pileWidth, pileWidth, pileWidth + 12}
		case need == 0:
			sizes[i] = [3]float32{tileLeast, tileLeast + 2, tileMost}
		case need == gapLeast: // its words matter more than the size of the other cells
			sizes[i] = [3]float32{need, subjectEasy + 6, subjectMost}
		case need == markerLeast:
			sizes[i] = [3]float32{need, subjectEasy - 8, subjectMost * 0.75}
		default:
			sizes[i] = [3]float32{need, max(need, subjectEasy), max(need+20, subjectMost)}
		}
		if squeezed && need == gapLeast {
			sizes[i][0] = markerLeast
		} else if squeezed && c.Single() && need == 0 {
			sizes[i][0] = tileLeast / 2
		}
		a.quiet = append(a.quiet, need == 0)
		for level, size := range sizes[i] {
			sums[level] += size
		}
	}
	if room < sums[0] {
		return -1
	}
	level := 0
	if room >= sums[1] {
		level = 1
	}
	t := theme.Clamp((room - sums[level]) / max(sums[level+1]-sums[level], 1))
	a.Pitch = subjectLeast
	for _, size := range sizes {
		width := size[level] + t*(size[level+1]-size[level])
		a.widths, a.Pitch = append(a.widths, width), max(a.Pitch, width)
	}
	for i := range a.widths {
		a.widths[i] /= a.Pitch
	}
	return float32(level) + t
}
