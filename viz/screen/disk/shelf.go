package disk

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/log"
	"highwater/text/sorting"
	"highwater/viz/draw"
)

// key names a file of a directory: closed is any with a plain name, beside which a .deleted or
// staged one of the same base may lie.
type key struct {
	base int64
	is   state
}

// shelf is where the files of a log stand: one under the other, in columns where they are many.
type shelf struct {
	keys  []key
	rows  []draw.Box
	scale float32 // points a byte, the same for all files
	limit int64   // segment.bytes
	many  bool    // there is more than one column
}

// Sizes of rows, in points.
const (
	rowMost   = 110
	rowGrowth = 44 // from the least height of a row to the usual one
	rowGap    = 8
	colLeast  = 64
	colGap    = 14
)

// way is how files are laid out.
type way uint8

const (
	lying way = iota // those that wait for their deletion have low rows; many files take columns
	tall             // all rows are equal
)

// shelve lays the files of a log out.
func (s *shot) shelve(l *log.Log, area draw.Box, how way) shelf {
	h := shelf{limit: l.Config.SegmentSize()}
	most, doomed := h.limit, 0
	if s.showsCodecs() && !s.draws("size-limit") {
		most = s.largestSegment()
	}
	for i := range l.Segments {
		h.keys = append(h.keys, key{l.Segments[i].BaseOffset, closed})
		most = max(most, int64(l.Segments[i].Size))
	}
	for i := range l.Staged {
		h.keys = append(h.keys, key{l.Staged[i].BaseOffset, staged})
	}
	for i := range l.Doomed {
		if d := &l.Doomed[i]; isLog(d) {
			h.keys = append(h.keys, key{d.Base, deleted})
			most = max(most, d.Size)
			doomed++
		}
	}
	sorting.Stable(h.keys, func(a, b key) int {
		return cmp.Or(cmp.Compare(a.base, b.base), cmp.Compare(a.is, b.is))
	})
	n, cols, low := len(h.keys), 1, s.px+15
	if s.heightOf(l)+float32(doomed)*8 > area.H {
		low = s.px + 7
	}
	for area.W/float32(cols+1) >= colLeast &&
		(float32(n-doomed)*(s.px+11)+float32(doomed)*low)/float32(cols) > area.H {
		cols++
	}
	h.many = cols > 1
	width := (area.W - float32(cols-1)*colGap) / float32(cols)
	h.scale = (width - 6) / float32(most)
	rows := (n + cols - 1) / cols
	if how == tall || h.many || float32(doomed)*low > area.H/2 {
		low, doomed = 0, 0
	}
	spare := area.H - float32(doomed)*low
	pitch := min(spare/float32(max(rows-doomed, 1)), rowMost)
	if s.layout != nil && !h.many { // the files that are still to come keep their rows
		pitch = min(pitch, max(area.H/s.layout.most((*shot).fileCount), s.namedPitch()))
	}
	if doomed > 0 { // deleted files shrink only as far as the others need their room
		low = max(low, min((area.H-float32(n-doomed)*pitch)/float32(doomed), pitch))
	}
	y := area.Y
	for i, k := range h.keys {
		if i%rows == 0 {
			y = area.Y
		}
		height := pitch
		if k.is == deleted && low > 0 {
			height = low
		}
		x := area.X + float32(i/rows)*(width+colGap)
		h.rows = append(h.rows, draw.B(x, y, width, height-min(rowGap, height/8)))
		y += height
	}
	return h
}

// of is the row of a file, and whether it has one.
func (h *shelf) of(k key) (draw.Box, bool) {
	if i := slices.Index(h.keys, k); i >= 0 {
		return h.rows[i], true
	}
	return draw.Box{}, false
}

func isLog(d *log.DoomedFile) bool { return strings.HasSuffix(d.Name, ".log"+log.SuffixDeleted) }

// namedRow is the lowest row that holds a file's name above its batches.
func (s *shot) namedRow() float32 {
	if s.indexed {
		return s.px + 20 + indexMarks
	}
	if s.wide() {
		return s.px + 26
	}
	return s.px + 13
}

// heightOf is the height in which all files of a log stand in one column with their names.
func (s *shot) heightOf(l *log.Log) float32 {
	h := float32(len(l.Segments)+len(l.Staged)) * s.namedPitch()
	for i := range l.Doomed {
		if isLog(&l.Doomed[i]) {
			h += s.px + 7
		}
	}
	return h
}

// namedPitch is namedRow with the gap under it.
func (s *shot) namedPitch() float32 { return (s.namedRow() + 0.1) * 8 / 7 }

// fileCount is the rows that a stop needs for its files, and for what it compares them with.
func (s *shot) fileCount() float32 {
	count := len(s.after.Segments) + len(s.after.Staged)
	if s.comparesUncompressed() {
		count += uncompressedRows
	}
	return float32(count)
}
