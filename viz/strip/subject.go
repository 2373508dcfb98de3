package strip

import (
	"highwater/internal/subject"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The widths of the columns around a subject, in points.
const (
	tileLeast    = 12
	tileMost     = 44
	pileWidth    = 52
	subjectLeast = 44
	subjectMost  = 150
	// tilesMost is how many tiles a log has before they are folded into piles.
	tilesMost = 24
)

// subjectAxis gives the subject's records wide columns and the others narrow ones. It reports false
// if the subject alone is too long for that.
func (y *Layout) subjectAxis(x, width float32) (Axis, bool) {
	hi, _ := y.ends()
	widths := y.subjectWidths(hi)
	need := float32(subjectLeast)
	for _, own := range widths {
		need = max(need, own)
	}
	room := width - tail(width)
	spare := room - need*float32(len(widths))
	for most := tilesMost; most >= 0; most-- {
		a := Axis{X: x, Cols: y.subjectColumns(hi, widths, most)}
		var tiles, piles float32
		for _, c := range a.Cols {
			a.quiet = append(a.quiet, !c.Single() || widths[c.From] == 0)
			if !c.Single() {
				piles++
			} else if widths[c.From] == 0 {
				tiles++
			}
		}
		if tiles <= tilesMost && tiles*tileLeast+piles*pileWidth <= spare {
			a.share(room-piles*pileWidth, need, float32(len(widths)), tiles)
			return a, true
		}
	}
	return Axis{}, false
}

// subjectWidths returns the width that each offset of the subject needs for its words.
func (y *Layout) subjectWidths(hi int64) map[int64]float32 {
	in, first, widths := y.In, y.Logs[0], map[int64]float32{}
	add := func(r *view.Record) {
		if r.Offset >= y.Lo && r.Offset < hi && in.Cue.About(first.Topic, first.Part, r) {
			width := logview.Cell{Key: r.Key, Value: r.Value}.Width(in.Theme, theme.Body)
			widths[r.Offset] = max(widths[r.Offset], min(width, subjectMost))
		}
	}
	for _, l := range y.Logs {
		for _, r := range l.Has {
			add(r)
		}
	}
	if in.Copies != nil {
		for i := range in.Copies.Held {
			held := &in.Copies.Held[i]
			if held.Step <= in.Step.N && held.Topic == first.Topic && held.Part == first.Part {
				add(&held.Record)
			}
		}
	}
	partition := subject.Partition{Topic: first.Topic, Index: first.Part}
	for offset := y.Lo; offset < hi; offset++ {
		if in.Cue.Subject.HasOffset(partition, offset) {
			widths[offset] = max(widths[offset], subjectLeast)
		}
	}
	return widths
}

// subjectColumns gives each offset of the subject a column. A stretch of other offsets is one pile
// if it is longer than most. Stretches end where a log or a mark does.
func (y *Layout) subjectColumns(hi int64, widths map[int64]float32, most int) (columns []Column) {
	const pileLeast = pileWidth/tileLeast + 1
	from := y.Lo
	for to := from + 1; to <= hi; to++ {
		if to < hi && widths[to] == 0 && widths[to-1] == 0 && !y.Bound(to) && !y.logEndsAt(to) {
			continue
		}
		if to-from > int64(most) && to-from >= pileLeast {
			columns = append(columns, Column{from, to})
			from = to
		}
		for ; from < to; from++ {
			columns = append(columns, Column{from, from + 1})
		}
	}
	return columns
}

func (y *Layout) logEndsAt(offset int64) bool {
	for _, l := range y.Logs {
		if l.After.EndOffset == offset {
			return true
		}
	}
	return false
}

// share divides a width between the subject's columns, each of which needs some, and the tiles.
func (a *Axis) share(room, need, subjects, tiles float32) {
	const tileShare = 0.3 // of a column of the subject
	a.Pitch = min(max(room/max(subjects+tiles*tileShare, 1), need), max(subjectMost, need))
	tile := min((room-a.Pitch*subjects)/max(tiles, 1), tileMost)
	if tiles > 0 && tile < tileLeast {
		tile = tileLeast
		a.Pitch = (room - tiles*tile) / max(subjects, 1)
	}
	for i, c := range a.Cols {
		width := a.Pitch
		if !c.Single() {
			width = pileWidth
		} else if a.quiet[i] {
			width = tile
		}
		a.widths = append(a.widths, width/a.Pitch)
	}
}
