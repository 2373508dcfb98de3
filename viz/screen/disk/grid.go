package disk

import (
	"iter"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// grid places a log as cells that flow in lines, grouped by segment. It has a place for every
// record of the scene, so nothing moves. Until it is placed, its corner is at zero.
type grid struct {
	slots []slot
	lines []gridLine
	// cell is the usual size of a record. padding is the space around those of a segment.
	cell    draw.Pt
	padding float32
	width   float32
	// bin is the row of a file that waits for deletion on an offline broker.
	bin draw.Box

	wraps        bool // a segment takes several lines
	foldsNamed   bool // a record that the scene names has no cell
	keysOnly     bool // its tracks may be too low for values
	sharedLabels bool
	// pileMost is set if every record is as wide as a cell, even in a pile, which it limits.
	pileMost float32
}

// slot is the place of one record, or of a pile of them.
type slot struct {
	view.Offsets
	first    bool // of a segment
	staged   bool // in a .cleaned or .swap file
	followed bool // a record of the subject
	line     int
	box      draw.Box // the column, as high as the track
	reach    float32  // where the segment's label must end
}

// gridLine has the rows of a line, from top to bottom. Those that it does without are empty. under
// is free for arrows and notes.
type gridLine struct{ label, offsets, track, pointers, under draw.Box }

// The sizes of a grid, in points.
const (
	cellLeast, cellUsual, cellMost = 36, 76, 124
	cellShape                      = 0.72 // its height, as a share of its width
	tileShare                      = 0.3  // of a cell's width
	pileWidth                      = 46
	activeWidth                    = 62 // what the word "active" takes
	segmentGap                     = 6
	labelHeight, offsetsHeight     = 19, 16
	pointersHeight, noteHeight     = 20, 38
	countdownHeight                = 54
	lineGap                        = 6
	trackLeast                     = logview.RecordHeightLeast + 4
	trackOfKeys                    = 24
)

func (l *layout) cellStops() []*shot {
	return slices.DeleteFunc(slices.Clone(l.stops), func(s *shot) bool {
		return s.form() != asCells
	})
}

// grids yields grids in which ever fewer records have a cell. The others are tiles or piles.
func (l *layout) grids() iter.Seq[*grid] {
	const tilesMost, tilesFew = 12, 3 // in a row; more become a pile
	return func(yield func(*grid) bool) {
		stops := l.cellStops()
		frame, fits := outlineOf(stops)
		if !fits {
			return
		}
		offsets, named := cellOffsets(stops)
		if len(offsets) == 0 && !yield(l.gridOf(frame.slots(nil, tilesMost))) {
			return
		}
		for count := len(offsets); ; {
			cells := offsets[:count]
			g := l.gridOf(frame.slots(cells, tilesMost), frame.slots(cells, tilesFew))
			g.foldsNamed = count < named
			if !yield(g) || count <= cellsLeast {
				return
			}
			if count > named {
				count = max(count*3/4, named)
			} else {
				count = count * 3 / 4
			}
		}
	}
}

// gridOf tries each width of a cell for some ways to cut the log, and returns the best grid.
func (l *layout) gridOf(cuts ...[]slot) (best *grid) {
	const step, narrowPadding = 2, 3
	least := l.most(func(s *shot) float32 { return s.cellWidth(cuts[0]) })
	most, padding := max(least, cellUsual), float32(logview.LogPadding)
	if slices.Contains(l.stops[0].in.Cue.Scene.Large, recordsRow) {
		most = cellMost
	}
	if !l.wide {
		padding = narrowPadding
	}
	var pileMost float32
	if slices.ContainsFunc(l.cellStops(), (*shot).comparesSegments) {
		pileMost = l.logWidth() - padding
	}
	for _, slots := range cuts {
		for width := most; width > least-step; width -= step {
			g := &grid{slots: slices.Clone(slots), padding: padding, pileMost: pileMost}
			g.cell.X = max(width, least)
			g.cell.Y = max(min(width, cellUsual)*cellShape, logview.RecordHeight-padding)
			g.flow(l.logWidth())
			if best == nil || g.cost() < best.cost() {
				best = g
			}
		}
	}
	best.sharedLabels = len(best.lines) == 1 && l.inStep()
	for _, s := range l.cellStops() {
		s.reserveRows(best)
	}
	return best
}

// cost weighs lines and broken segments against cells that are smaller than usual.
func (g *grid) cost() float32 {
	const perLine, perWrap = 60, 35
	cost := float32(len(g.lines))*perLine - min(g.cell.X, logview.RecordWidth)
	if g.wraps {
		cost += perWrap
	}
	return cost
}

// cellWidth is the least in which the records of some slots can be read.
func (s *shot) cellWidth(slots []slot) float32 {
	const spare = 8.5 // of the margins of a column
	width := float32(cellLeast)
	for _, x := range slots {
		if r := s.original(x.From); x.followed && r != nil {
			cell := logview.Cell{Key: r.Key, Value: s.valueOf(r)}
			if sign, _ := logview.Sign(s.T, logview.Kind(r.Kind)); sign != "" {
				cell.Key = sign
			}
			width = max(width, cell.Width(s.T, theme.Body)-spare)
		}
	}
	return min(width, cellMost)
}

// widthOf is that of a slot's column.
func (g *grid) widthOf(x *slot) float32 {
	switch {
	case x.followed:
		return g.cell.X + g.padding
	case g.pileMost > 0:
		return min(float32(x.To-x.From)*(g.cell.X+g.padding), g.pileMost)
	case x.To > x.From+1:
		return pileWidth
	}
	return float32(g.cell.X*tileShare) + g.padding
}

// segmentsOf cuts slots where a segment begins.
func segmentsOf(slots []slot) (segments [][]slot) {
	from := 0
	for i := range slots {
		if i+1 == len(slots) || slots[i+1].first {
			segments = append(segments, slots[from:i+1])
			from = i + 1
		}
	}
	return segments
}

// flow gives each slot its line and its place in a width. A segment starts a new line unless it
// fits the current one.
func (g *grid) flow(room float32) {
	var x float32
	line, segments := 0, segmentsOf(g.slots)
	for n, slots := range segments {
		width := g.padding
		for i := range slots {
			width += g.widthOf(&slots[i])
		}
		if n+1 == len(segments) || segments[n+1][0].staged {
			width = max(width, activeWidth)
		}
		if n > 0 && (slots[0].staged || x+width > room) {
			x, line = 0, line+1
		}
		g.width = max(g.width, min(x+width, room))
		for i := range slots {
			at := &slots[i]
			if x+g.widthOf(at)+g.padding > room && i > 0 {
				x, line, g.wraps = 0, line+1, true
			}
			at.line, at.box = line, draw.B(x+g.padding/2, 0, g.widthOf(at), 0)
			x += at.box.W
		}
		x += g.padding + segmentGap
	}
	g.lines = make([]gridLine, line+1)
	g.raiseStaged()
}

// raiseStaged moves the last staged file right under its original.
func (g *grid) raiseStaged() {
	last := g.slots[len(g.slots)-1]
	if !last.staged || g.wraps {
		return
	}
	original, _ := g.boundary(last.From)
	for i := range g.slots {
		if at := &g.slots[i]; at.line == last.line {
			at.line = original + 1
		} else if at.line > original {
			at.line++
		}
	}
}

// cellBox is the place of a record in its column. A low track gives its padding to the record.
func (g *grid) cellBox(x *slot) draw.Box {
	return x.box.Pad(g.padding/2, min(g.padding, max((x.box.H-logview.RecordHeightLeast)/2, 2)))
}

// cellAt is the index of the cell of an offset, or -1.
func (g *grid) cellAt(offset int64) int {
	return slices.IndexFunc(g.slots, func(x slot) bool { return x.followed && x.From == offset })
}

// boundary is the place just before an offset, or else the end of the last slot.
func (g *grid) boundary(offset int64) (line int, x float32) {
	for _, at := range g.slots {
		if at.staged {
			break
		}
		line, x = at.line, at.box.Right()
		if offset < at.To {
			share := float32(max(offset-at.From, 0)) / float32(at.To-at.From)
			return line, at.box.X + at.box.W*share
		}
	}
	return line, x
}
