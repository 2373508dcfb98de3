package stage

import (
	"sort"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/ui"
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
	// begins marks those that begin a segment, and so stand apart. It may be nil.
	begins []bool
	// Elides is set if a column of several offsets is an ellipsis rather than a pile.
	Elides bool
	// Limit is the right edge of a window, which may have free places after the columns.
	Limit float32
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
	for j := range min(i+1, len(a.begins)) {
		at += a.gapBefore(j)
	}
	if i == len(a.Cols) && i > 0 {
		at += float32(o - a.Cols[i-1].To)
	}
	return at
}

// Within is like At, but places an offset inside a folded column in proportion.
func (a *Axis) Within(o int64) float32 {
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

// Moving is a watermark on its way: a place that may lie between two columns, and the offset to be
// told.
type Moving struct {
	Pos float32
	Off int64
}

// Way is a mark that goes from one offset to another; its number changes when it is there.
func (a *Axis) Way(from, to int64, t float32) Moving {
	m := Moving{Off: from}
	if t >= 1 {
		m.Off = to
	}
	m.Pos = draw.Lerp(a.Within(from), a.Within(to), t)
	return m
}

// XOf is where a place stands.
func (a *Axis) XOf(p Place) float32 {
	at := a.Within(p.Offset)
	for _, leg := range p.Legs {
		at = draw.Lerp(at, a.Within(leg.To), leg.Done)
	}
	return a.X + float32(at*a.Pitch)
}

// Along is XOf for something that begins at a home of its own, and stops at whole columns.
func (a *Axis) Along(home float32, p Place) float32 {
	x := home
	if p.Offset != Home {
		x = a.Left(min(p.Offset, a.End()))
	}
	for _, leg := range p.Legs {
		x = draw.Lerp(x, a.Left(min(leg.To, a.End())), leg.Done)
	}
	return x
}

// After is where a log that ends before an offset leaves the columns free.
func (a *Axis) After(end int64) float32 {
	if i := a.column(end); i < len(a.Cols) && a.Cols[i].From < end {
		end = a.Cols[i].To
	}
	return a.Left(end)
}

// Ruler writes the offsets over their columns, except narrow ones outside the subject.
func (a *Axis) Ruler(k ui.Kit, row draw.Box, px float32) {
	const quietLeast = 22
	for i, c := range a.Cols {
		isPile := !c.Single() && !a.Elides
		if a.IsQuiet(i) && (isPile || a.Width(c.From) < quietLeast || a.begins != nil) {
			continue
		}
		logview.Offset(k, draw.B(a.Left(c.From), row.Y, a.Width(c.From), row.H), c.From, c.To, px)
	}
}
