package stage

import (
	"slices"
)

const (
	// longValue is the width of a column from which a record deserves one of its own size.
	longValue = 90
	// besideWide is the least pitch of the other columns then, and easyPitch one that reads well.
	besideWide, easyPitch = 31, 44
	// foldedLeast is how many columns a bare figure keeps when it folds to make room.
	foldedLeast = 6
)

// widen gives the only long record of an axis a column in which it is whole, if the others can
// spare the room. A bare figure folds other records for that, since it has no hover.
func (s Stops) widen(a Axis, width float32) Axis {
	offset, need := s.longRecord(&a)
	if need <= a.Pitch {
		return a
	}
	rest := width - need
	pitch := func(a *Axis) float32 { return min(a.Pitch, rest/float32(max(len(a.Cols)-1, 1))) }
	out := a
	if s.List[0].IsBare && pitch(&a) < easyPitch && len(a.Cols) > foldedLeast {
		out = s.columns(a.X, width, max(int(rest/easyPitch)+1, foldedLeast))
	}
	if kept, _ := s.longRecord(&out); kept != offset || pitch(&out) < besideWide ||
		!s.List[0].IsBare && pitch(&out) < min(a.Pitch, easyPitch) {
		return a
	}
	out.Pitch = pitch(&out)
	out.widths = slices.Repeat([]float32{1}, len(out.Cols))
	out.widths[out.column(offset)] = max(need/out.Pitch, 1)
	return out
}

// longRecord returns the offset and the width of the one long record that has a column of its own,
// or -1 and 0 if there is none or several.
func (s Stops) longRecord(a *Axis) (offset int64, need float32) {
	offset = -1
	for _, y := range s.List {
		for i := range y.Records {
			r := &y.Records[i]
			if !slices.Contains(a.Cols, Column{From: r.Offset, To: r.Offset + 1}) {
				continue
			}
			width := r.width(s.Theme)
			if width < longValue {
				continue
			}
			if offset >= 0 && offset != r.Offset || width > pitchMost {
				return -1, 0
			}
			offset, need = r.Offset, max(need, width)
		}
	}
	return offset, need
}
