package strip

import (
	"sort"

	"highwater/viz/draw"
)

// Column is one offset, or a stretch of offsets in which all logs are equal.
type Column struct{ From, To int64 }

// Single tells that a column is one offset, which has a cell of its own.
func (c Column) Single() bool { return c.To == c.From+1 }

// Axis is the columns from left to right, and where they stand.
type Axis struct {
	Cols     []Column
	X, Pitch float32

	// widths are those of the columns, in pitches; nil if each is one pitch wide.
	widths []float32
	// quiet marks the columns outside the subject; nil in the full picture.
	quiet []bool
	// Elides is set if a column of several offsets is an ellipsis rather than a pile.
	Elides bool
}

// Width is that of the column that begins at an offset.
func (a *Axis) Width(o int64) float32 {
	return a.Pitch * a.pitches(a.column(o))
}

// pitches is the width of column i, in pitches.
func (a *Axis) pitches(i int) float32 {
	if i < len(a.widths) {
		return a.widths[i]
	}
	return 1
}

// Columns of a cell, in points.
const (
	pitchMost  = 200
	pitchLeast = 30
	// pitchFine is the width in which a record has room for its name. A long log folds further
	// before its cells get narrower, where a caller says how.
	pitchFine = 64
	// roomFor is how many columns there is room for at least: a short log does not jump with every
	// record.
	roomFor = 7
	// tailKept is how many offsets at the end are not folded while there is room.
	tailKept = 5
)

// Fit lays the offsets [lo, hi) out in a width. Where they are too many, stretches in which equal
// says that nothing differs share a column, then those that each of the looser rules allows, and if
// that is not enough, the oldest ones. A bound is an offset at which a column begins in any case,
// since something ends there.
func Fit(lo, hi int64, x, width float32, equal, bound func(o int64) bool,
	looser ...func(o int64) bool) Axis {
	room := width - tail(width)
	most := max(int(room/pitchLeast), 3)
	a := Axis{X: x}
	if hi-lo <= int64(most) {
		for o := lo; o < hi; o++ {
			a.Cols = append(a.Cols, Column{o, o + 1})
		}
	} else {
		a.Cols = fold(lo, hi, most, equal, bound)
		for _, rule := range looser {
			if room/float32(len(a.Cols)) < min(pitchFine, room/roomFor) {
				a.Cols = folded(lo, hi, 0, rule, bound)
			}
		}
	}
	if over := len(a.Cols) - most; over > 0 {
		a.Cols[over].From = lo
		a.Cols = a.Cols[over:]
	}
	a.Pitch = min(room/float32(max(len(a.Cols), roomFor)), pitchMost)
	return a
}

// tail is the room behind the last column, where requests arrive.
func tail(width float32) float32 { return min(max(width*0.05, 24), 60) }

func fold(lo, hi int64, most int, equal, bound func(o int64) bool) []Column {
	for tail := int64(tailKept); ; tail -= 2 {
		if out := folded(lo, hi, tail, equal, bound); len(out) <= most || tail <= 2 {
			return out
		}
	}
}

// folded gives every offset a column of its own that is not equal on all replicas, or among the
// last ones.
func folded(lo, hi, tail int64, equal, bound func(o int64) bool) []Column {
	var out []Column
	for o := lo; o < hi; o++ {
		last := len(out) - 1
		if o < hi-tail && last >= 0 && out[last].To == o && equal(o) && equal(o-1) &&
			!bound(o) {
			out[last].To++
			continue
		}
		out = append(out, Column{o, o + 1})
	}
	return out
}

func (a *Axis) column(o int64) int {
	return sort.Search(len(a.Cols), func(i int) bool { return a.Cols[i].To > o })
}

// At is where the column that holds an offset begins, in pitches; one behind the end is counted on.
func (a *Axis) At(o int64) float32 {
	i := a.column(o)
	at := float32(i)
	for _, width := range a.widths[:min(i, len(a.widths))] {
		at += width - 1
	}
	if i == len(a.Cols) && i > 0 {
		at += float32(o - a.Cols[i-1].To)
	}
	return at
}

// within is like At, but places an offset inside a folded column in proportion.
func (a *Axis) within(o int64) float32 {
	at := a.At(o)
	if i := a.column(o); i < len(a.Cols) && o > a.Cols[i].From {
		at += a.pitches(i) * float32(o-a.Cols[i].From) / float32(a.Cols[i].To-a.Cols[i].From)
	}
	return at
}

// End is the offset behind the last column.
func (a *Axis) End() int64 {
	if len(a.Cols) == 0 {
		return 0
	}
	return a.Cols[len(a.Cols)-1].To
}

// Left is where the column of an offset begins.
func (a *Axis) Left(o int64) float32 { return a.X + a.At(o)*a.Pitch }

// Mark is a watermark on its way: a place that may lie between two columns, and the offset to be
// told.
type Mark struct {
	Pos float32
	Off int64
}

// Way is a mark that goes from one offset to another; its number changes when it is there.
func (a *Axis) Way(from, to int64, t float32) Mark {
	m := Mark{Off: from}
	if t >= 1 {
		m.Off = to
	}
	m.Pos = draw.Lerp(a.within(from), a.within(to), t)
	return m
}
