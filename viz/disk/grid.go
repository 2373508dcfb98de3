package disk

import (
	"slices"

	"highwater/core/log"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// grid places a log as cells that flow in lines, grouped by segment. It is computed from the
// logs at both ends of a transition, so nothing moves while the transition plays.
type grid struct {
	slots []slot
	lines []gridLine
	// noOffsets leaves out the offsets above the cells, to fit a small stage.
	noOffsets bool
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

// gridLine has the rows of a line, from top to bottom. Those that it does without are empty.
type gridLine struct{ label, offsets, track, pointers draw.Box }

// The sizes of a grid, in points.
const (
	cellLeast, cellMost   = 44, 124
	tileLeast, tileMost   = 12, 34
	tileShare             = 0.3 // of a cell's width
	pileWidth             = 52
	activeWidth           = 72 // what the word "active" takes
	narrowLog             = 400
	segmentGap            = 10
	trackLeast, trackMost = 28, 104
	// twoLineTrack holds a key above its value.
	twoLineTrack = 40
)

// ends returns the log at the start and at the end of the transition.
func (s *scene) ends() (start, end *log.Log) {
	at := func(w *cluster.World, fallback *log.Log) *log.Log {
		if w != nil && cluster.Log(w, s.node, s.topic, s.part) != nil {
			return cluster.Log(w, s.node, s.topic, s.part)
		}
		return fallback
	}
	return at(s.in.Cue.Start, s.before), at(s.in.Cue.End, s.after)
}

// byOffset reports whether the log is drawn as cells. A compacted one is drawn in bytes only if the
// stop asks for that, or a caller outside any lesson, or if the reader zooms in.
func (s *scene) byOffset() bool {
	cue := &s.in.Cue
	asked := cue.Parts.Wants("byte-scale") || cue.End == nil && cue.Details&view.ByteScale != 0
	return !s.tiered() && s.in.View.Zoom <= 1 && !asked &&
		(s.after.Config.Compact || cue.DetailsOff&view.ByteScale != 0)
}

// arrange gives the subject's records whole cells and the others narrow tiles. Until the log fits a
// box, it gives fewer records a cell, but drops the pointers before any record that the stop names.
// It returns nil if the log never fits.
func (s *scene) arrange(b draw.Box) *grid {
	offsets, stressed := s.cellOffsets()
	least := max(stressed, cellsLeast)
	for count := len(offsets); ; {
		g, whole := s.fit(b, offsets[:count])
		switch {
		case whole:
			return g
		case count > least:
			count = max(count*3/4, least)
		case !s.asks("pointers") && len(s.pointers(s.in.AtStop())) > 0:
			s.pointersDropped = true
		case g != nil || count <= cellsLeast:
			return g
		default:
			count = count * 3 / 4
		}
	}
}

// fit returns the best grid in which some offsets have a cell, or nil, and whether those cells have
// room for a key above its value. It folds long stretches of tiles, and then drops the offsets.
func (s *scene) fit(b draw.Box, offsets []int64) (low *grid, whole bool) {
	for _, noOffsets := range []bool{false, true} {
		for _, tilesMost := range []int{12, 4} {
			g, track := s.largestCells(s.slots(offsets, tilesMost), b, noOffsets)
			if track >= twoLineTrack {
				return g, true
			}
			if low == nil && track >= trackLeast {
				low = g
			}
		}
		s.in.Need(b.H, min(b.H+10, filesMost))
	}
	return low, false
}

// largestCells tries each width of a cell. It returns the best grid and the height of its tracks.
func (s *scene) largestCells(slots []slot, b draw.Box, noOffsets bool) (best *grid, track float32) {
	const wrapPenalty = 15
	linePenalty, enough := float32(60), float32(cellMost)
	// A narrow stage has height to spare, but a staged file must stay right under its original.
	if b.W < narrowLog && !slices.ContainsFunc(slots, func(x slot) bool { return x.staged }) {
		linePenalty, enough = 10, 84
	}
	need, cells := float32(cellLeast), 0
	for _, x := range slots {
		if r := s.original(x.From); x.followed && r != nil {
			cell := logview.Cell{Key: r.Key, Value: s.valueOf(r)}
			need = max(need, min(cell.Width(s.T, theme.Body), cellMost))
			cells++
		}
	}
	noOffsets = noOffsets || cells == 0
	var bestScore float32
	for width := need; width <= cellMost && len(slots) > 0; width += 4 {
		g := &grid{slots: slices.Clone(slots), noOffsets: noOffsets}
		wraps := g.flow(b, width)
		height := s.stackLines(g, b, width*0.75)
		score := min(width, enough, 1.6*height) + height/8 - linePenalty*float32(len(g.lines))
		if wraps {
			score -= wrapPenalty
		}
		if height < twoLineTrack {
			score -= 3 * cellMost
		}
		if best == nil || score > bestScore {
			best, bestScore, track = g, score, height
		}
	}
	return best, track
}

// width is that of a slot's column, beside cells of some width.
func (x *slot) width(cell float32) float32 {
	switch {
	case x.followed:
		return cell
	case x.To > x.From+1:
		return pileWidth
	}
	return min(max(cell*tileShare, tileLeast), tileMost)
}

// flow gives each slot its line and its place, beside cells of some width. A segment starts a new
// line unless it fits the current one. It reports whether a segment takes several lines.
func (g *grid) flow(b draw.Box, cell float32) (wraps bool) {
	x, right, line := b.X, b.X, 0
	for from, to := 0, 0; from < len(g.slots); from = to {
		width := g.slots[from].width(cell)
		for to = from + 1; to < len(g.slots) && !g.slots[to].first; to++ {
			width += g.slots[to].width(cell)
		}
		if to == len(g.slots) || g.slots[to].staged {
			width = max(width, activeWidth)
		}
		if from > 0 && (g.slots[from].staged || x+width > b.Right()+0.5) {
			x, line = b.X, line+1
		}
		right = max(right, min(x+width, b.Right()))
		for i := from; i < to; i++ {
			at := &g.slots[i]
			if x+at.width(cell) > b.Right()+0.5 && i > from {
				x, line, wraps = b.X, line+1, true
			}
			at.line, at.box = line, draw.B(x, 0, at.width(cell), 0)
			x += at.box.W
		}
		x += segmentGap
	}
	g.lines = make([]gridLine, line+1)
	reach := b.Right()
	for i := len(g.slots) - 1; i >= 0; i-- {
		at := &g.slots[i]
		if i+1 < len(g.slots) && g.slots[i+1].line != at.line {
			reach = b.Right()
		}
		at.box.X += (b.Right() - right) / 2
		at.reach = reach
		if at.first {
			reach = at.box.X - 6
		}
	}
	return wraps
}

// stackLines divides the height of a box among the lines, and returns the height of a track.
func (s *scene) stackLines(g *grid, b draw.Box, pitch float32) float32 {
	label, offsets, gap := s.px+5, s.px+2, float32(2)
	if g.noOffsets {
		offsets = 0
	}
	for _, x := range g.slots {
		if x.first {
			g.lines[x.line].label.H = label
		}
	}
	for _, p := range s.pointers(s.in.AtStop()) {
		line, _ := g.boundary(p.Offset)
		g.lines[line].pointers.H = label
	}
	n, spare := float32(len(g.lines)), b.H
	for _, l := range g.lines {
		spare -= l.label.H + offsets + l.pointers.H + gap
	}
	track := min(spare/n, trackMost, max(pitch*1.1, 44))
	spare -= track * n
	gap += min(spare/n, 14)
	_, b = b.CutTop(max(spare-14*n, 0)*0.4, 0)
	for i := range g.lines {
		l := &g.lines[i]
		l.label, b = b.CutTop(l.label.H, 0)
		l.offsets, b = b.CutTop(offsets, 0)
		l.track, b = b.CutTop(track, 0)
		l.pointers, b = b.CutTop(l.pointers.H, gap)
	}
	for i := range g.slots {
		x := &g.slots[i]
		x.box.Y, x.box.H = g.lines[x.line].track.Y, track
	}
	return track
}

// boundary is the place just before an offset, or else the end of the last slot.
func (g *grid) boundary(offset int64) (line int, x float32) {
	for _, at := range g.slots {
		if at.staged {
			break
		}
		if line, x = at.line, at.box.Right(); offset < at.To {
			share := float32(max(offset-at.From, 0)) / float32(at.To-at.From)
			return line, at.box.X + at.box.W*share
		}
	}
	return line, x
}
