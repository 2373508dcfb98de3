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
	// tailKept is how many offsets at the end are not folded while there is room.
	tailKept = 5
)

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
