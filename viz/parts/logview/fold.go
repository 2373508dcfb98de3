package logview

import "slices"

// Fold chooses the columns of a row. A screen asks for what matters most first. The columns reach
// from the lowest cut up to To without a hole, so whatever is left out has a column that says so.
type Fold struct {
	From, To int64 // cuts outside these offsets are ignored
	Most     int   // the number of columns that there is room for

	cuts []int64
}

// Cut begins a column at each offset. Without room for all, it begins none and returns false.
func (f *Fold) Cut(offsets ...int64) bool {
	before := len(f.cuts)
	for _, offset := range offsets {
		if f.From <= offset && offset < f.To && !slices.Contains(f.cuts, offset) {
			f.cuts = append(f.cuts, offset)
		}
	}
	if len(f.cuts) > max(f.Most, before) {
		f.cuts = f.cuts[:before]
		return false
	}
	return true
}

// Keep gives each offset a column of its own, or none of them.
func (f *Fold) Keep(offsets ...int64) bool {
	cuts := make([]int64, 0, 16)
	for _, offset := range offsets {
		cuts = append(cuts, offset, offset+1)
	}
	return f.Cut(cuts...)
}

// Spread gives every offset a column, except in stretches of more than longest.
func (f *Fold) Spread(longest int) {
	for _, c := range Columns[struct{ From, To int64 }](f) {
		for offset := c.From + 1; offset < c.To && c.To-c.From <= int64(longest); offset++ {
			f.cuts = append(f.cuts, offset)
		}
	}
}

// Columns returns the columns of a fold from left to right.
func Columns[C ~struct{ From, To int64 }](f *Fold) []C {
	slices.Sort(f.cuts)
	columns := make([]C, len(f.cuts))
	to := f.To
	for i, from := range slices.Backward(f.cuts) {
		columns[i] = C{From: from, To: to}
		to = from
	}
	return columns
}
