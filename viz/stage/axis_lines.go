package stage

import (
	"cmp"
	"math"
	"slices"

	"highwater/text/sorting"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// The sizes of columns that flow in lines, in points.
const (
	filedLeast, filedUsual, filedMost = 39, 83, 129
	filedPile                         = 46
	// segmentsApart is the gap before a segment, of which its ground takes groundMargin.
	segmentsApart, groundMargin = 10, 2
	activeWidth                 = 54 // what the word "active" takes
)

const (
	// The records that get a cell, unless a stop keeps more in view.
	cellsLeast, cellsMost = 3, 24
	// linesMost is more lines than a log of few enough segments takes.
	linesMost = 24
)

// flowed is an axis that is broken into lines.
type flowed struct {
	Axis
	// breaks has the index of each line's first column.
	breaks []int
	// cell is the width of a named record, and width that of the longest line.
	cell, width float32
	// splits is set if a segment takes several lines, and hidesNamed if a record that the scene
	// names has no cell.
	splits, hidesNamed bool
	hasFewTiles        bool
}

// cost weighs lines, broken segments and piles against cells that are smaller than usual.
func (f *flowed) cost() float32 {
	const perLine, perSplit, cellEnough = 60, 35, logview.RecordWidth + 5
	return float32(len(f.breaks)*perLine) - min(f.cell, cellEnough) +
		sizeIf(f.splits, perSplit) + sizeIf(f.hasFewTiles, 2*perLine+perSplit) +
		sizeIf(f.partsCells(), 2*perLine)
}

// partsCells reports whether a line ends between two cells, although tiles could make room.
func (f *flowed) partsCells() bool {
	return slices.Contains(f.quiet, true) &&
		slices.ContainsFunc(f.breaks[1:], func(i int) bool { return !f.quiet[i-1] && !f.quiet[i] })
}

// flow lays the offsets of all stops out segment by segment, in at most some lines of a width. For
// that it gives ever fewer records a cell.
func (s Stops) flow(width float32, lines int) (best *flowed) {
	const tilesFew, step = 3, 4
	wanted, stressed := s.wantedCells()
	for count := len(wanted); ; {
		cells := wanted[:count]
		least, most := s.cellWidths(cells)
		best = nil
		for _, tiles := range []int{tilesUsual, tilesFew} {
			columns := s.filedColumns(cells, tiles)
			for cell := most; cell > least-step; cell -= step {
				f := s.flowAt(columns, max(cell, least), width)
				f.hasFewTiles = tiles == tilesFew
				if best == nil || cmp.Or(cmp.Compare(max(len(f.breaks), lines),
					max(len(best.breaks), lines)), cmp.Compare(f.cost(), best.cost())) < 0 {
					best = f
				}
			}
		}
		best.hidesNamed = count < stressed
		switch {
		case len(best.breaks) <= lines:
			return best
		case count <= cellsLeast:
			return s.squeezed(s.filedColumns(cells, 1), least, width, best.hidesNamed)
		case count > stressed:
			count = max(count*3/4, stressed, cellsLeast)
		default:
			count = max(count*3/4, cellsLeast)
		}
	}
}

// squeezed has all columns in one line.
func (s Stops) squeezed(columns Axis, cell, width float32, hidesNamed bool) *flowed {
	f := s.flowAt(columns, cell, math.MaxFloat32)
	f.Pitch *= min((width-activeWidth/2)/f.width, 1)
	f.width, f.hidesNamed = min(f.width, width), hidesNamed
	return f
}

// wantedCells lists the records that may get a cell, those that are dropped last first. The first
// so many are stressed by some stop.
func (s Stops) wantedCells() (wanted []Worded, stressed int) {
	var all []Worded
	for _, y := range s.List {
		all = append(all, y.Named...)
	}
	sorting.Stable(all, func(a, b Worded) int {
		return cmp.Or(cmp.Compare(b.Weight, a.Weight), cmp.Compare(b.Offset, a.Offset))
	})
	counts, isKnown := map[Weight]int{}, map[int64]bool{}
	for _, r := range all {
		isFull := r.Weight <= CutRecent && len(wanted) >= cellsMost ||
			r.Weight >= CutNamed && counts[r.Weight] >= cellsMost
		if !isFull && !isKnown[r.Offset] {
			wanted, isKnown[r.Offset] = append(wanted, r), true
			counts[r.Weight]++
		}
	}
	return wanted, counts[CutNamed] + counts[CutFocus]
}

// cellWidths are the least width of a column in which some records can be read, and the most.
func (s Stops) cellWidths(cells []Worded) (least, most float32) {
	const spare = 5.5 // of the margins of a column
	least = filedLeast
	for i := range cells {
		c := logview.Cell{Key: cmp.Or(cmp.Or(cells[i].Signs...), cells[i].Key),
			Value: cells[i].Value}
		least = max(least, min(c.Width(s.Theme, theme.Body)-spare, filedMost))
	}
	if s.List[0].IsLarge {
		return least, filedMost
	}
	return least, max(least, filedUsual)
}

// filedColumns cuts the offsets into cells, tiles, and piles of more than some tiles. A segment
// begins a column.
func (s Stops) filedColumns(cells []Worded, tiles int) (a Axis) {
	lo, hi := s.span()
	fold := logview.Fold{From: lo, To: hi, Most: math.MaxInt}
	bases := []int64{lo}
	for _, y := range s.List {
		bases = append(bases, y.Bases...)
		fold.Cut(y.Bounds...)
	}
	if slices.Contains(bases, hi) { // an empty active segment
		fold.To++
	}
	fold.Cut(bases...)
	for i := range cells {
		fold.Keep(cells[i].Offset)
	}
	fold.Spread(tiles)
	a.Cols = logview.Columns[Column](&fold)
	for _, c := range a.Cols {
		isCell := c.Single() &&
			slices.ContainsFunc(cells, func(r Worded) bool { return r.Offset == c.From })
		a.quiet = append(a.quiet, !isCell)
		a.begins = append(a.begins, slices.Contains(bases, c.From))
	}
	return a
}

// flowAt gives each column its width and its line. A segment starts a new line unless it fits the
// current one.
func (s Stops) flowAt(a Axis, cell, room float32) *flowed {
	const tileShare, tileMargins = 0.3, 3.5
	isEven := slices.ContainsFunc(s.List, func(y *Offsets) bool { return y.IsEven })
	room -= 2 * groundMargin
	a.Pitch, a.widths = 1, make([]float32, len(a.Cols))
	for i, c := range a.Cols {
		switch {
		case !a.quiet[i]:
			a.widths[i] = cell
		case isEven:
			a.widths[i] = min(float32(c.To-c.From)*cell, room)
		case c.To-c.From >= pileLarge:
			a.widths[i] = min(largePileWidths[equalWidth], room)
		case !c.Single():
			a.widths[i] = filedPile
		default:
			a.widths[i] = float32(cell*tileShare) + tileMargins
		}
	}
	f := &flowed{Axis: a, breaks: []int{0}, cell: cell}
	var x float32
	for from := 0; from < len(a.Cols); {
		to, width := from+1, a.widths[from]
		for ; to < len(a.Cols) && !a.begins[to]; to++ {
			width += a.widths[to]
		}
		if to == len(a.Cols) {
			width = max(width, activeWidth)
		}
		if from > 0 && x+width > room {
			x, f.breaks = 0, append(f.breaks, from)
		}
		f.width = max(f.width, min(x+width, room)+2*groundMargin)
		for i := from; i < to; i++ {
			if x+a.widths[i] > room && i > from {
				x, f.breaks, f.splits = 0, append(f.breaks, i), true
			}
			x += a.widths[i]
		}
		x, from = x+segmentsApart, to
	}
	return f
}

// line is the axis of one line, between two edges.
func (f *flowed) line(n int, left, right float32) Axis {
	from, to := f.breaks[n], len(f.Cols)
	if n+1 < len(f.breaks) {
		to = f.breaks[n+1]
	}
	return Axis{Cols: f.Cols[from:to], widths: f.widths[from:to], quiet: f.quiet[from:to],
		begins: f.begins[from:to], Pitch: f.Pitch, X: left + groundMargin,
		Limit: right - groundMargin}
}

// IsQuiet reports whether column i is too narrow for a record's words.
func (a *Axis) IsQuiet(i int) bool { return a.quiet != nil && a.quiet[i] }

// Segments are the offsets of those that some stop has.
func (a *Axis) Segments() (list []Column) {
	for i, c := range a.Cols {
		if i == 0 || a.begins != nil && a.begins[i] {
			list = append(list, c)
		}
		list[len(list)-1].To = c.To
	}
	return list
}

// gapBefore is the room between column i and the one before it, in pitches.
func (a *Axis) gapBefore(i int) float32 {
	return sizeIf(i > 0 && i < len(a.begins) && a.begins[i], segmentsApart)
}
