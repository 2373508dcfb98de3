package disk

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/view"
)

// reserveRows gives each line the rows that a stop needs, in their usual heights.
func (s *shot) reserveRows(g *grid) {
	callouts := make([]float32, len(g.lines))
	under := func(line int, height float32) {
		g.lines[line].under.H = max(g.lines[line].under.H, height)
	}
	for _, x := range g.slots {
		line := &g.lines[x.line]
		line.track.H = g.cell.Y + 2*g.padding
		under(x.line, lineGap)
		if g.sharedLabels {
			under(x.line, offsetsHeight)
			continue
		}
		if x.first {
			line.label.H = labelHeight
		}
		if x.followed {
			line.offsets.H = offsetsHeight
		}
		if !x.staged && s.hasCallout(x.From) {
			callouts[x.line] = max(callouts[x.line], noteHeight)
		}
		if s.hasCountdown(x.From) {
			callouts[x.line] = countdownHeight
		}
		under(x.line, callouts[x.line])
	}
	for _, p := range s.pointers() {
		line, _ := g.boundary(p.Offset)
		g.lines[line].pointers.H = pointersHeight
	}
	for _, a := range s.arrows(g) {
		line := g.slots[a.newer].line
		under(line, a.depth()+max(callouts[line]-lineGap, lineGap))
	}
	if len(s.after.Doomed) > 0 && !cluster.Up(s.in.After, s.node) {
		g.bin.H = labelHeight + lineGap
	}
}

// hasCallout reports whether a stop of a scene has a note at a record.
func (s *shot) hasCallout(offset int64) bool {
	return s.in.Scene != nil && slices.ContainsFunc(s.in.Callouts, func(c view.Callout) bool {
		return len(c.Objects) > 0 && "select "+c.Objects[0] == s.recordLine(offset)
	})
}

// hasCountdown reports whether a stop counts down to a tombstone's removal, unless its strip does.
func (s *shot) hasCountdown(offset int64) bool {
	r := s.original(offset)
	return r != nil && r.Kind == view.KindTombstone && s.asks("removal-timer") && s.in.Strip == nil
}

// table lists the rows of all lines. Drawing it gives each its box.
func (g *grid) table() (rows fit.Table[*grid]) {
	lowest := float32(trackLeast)
	if g.keysOnly {
		lowest = trackOfKeys
	}
	add := func(row *draw.Box, name string, least float32, priority int) {
		rows = append(rows, fit.Part[*grid]{Name: name, Size: row.H, Least: min(least, row.H),
			Priority: priority, Draw: func(_ *grid, b draw.Box) { *row = b }})
	}
	for i := range g.lines {
		line := &g.lines[i]
		add(&line.label, "", labelHeight, fit.Essential)
		add(&line.offsets, "", offsetsHeight, 0)
		add(&line.track, recordsRow, lowest, fit.Essential)
		add(&line.pointers, "", pointersHeight, fit.Essential)
		add(&line.under, "", 2, fit.Essential)
	}
	add(&g.bin, "", labelHeight, fit.Essential)
	return rows
}

// heights are the usual one, and the least one without offsets.
func (g *grid) heights() (usual, least float32) {
	for _, row := range g.table() {
		usual += row.Size
		if row.Priority == fit.Essential {
			least += row.Least
		}
	}
	return usual, least
}

// stack divides a height among the rows. Wide cells take what is spare.
func (g *grid) stack(height float32) {
	var demands fit.Demands
	if g.cell.X > cellUsual {
		demands.Large = []string{recordsRow}
	}
	plan := g.table().Fit(height, demands)
	clear(g.lines)
	plan.Draw(g, draw.Box{})
}

// placed returns a copy of the grid in a box.
func (g grid) placed(b draw.Box) *grid {
	g.slots, g.lines = slices.Clone(g.slots), slices.Clone(g.lines)
	place := func(rows ...*draw.Box) {
		for _, row := range rows {
			*row = draw.B(b.X, b.Y+row.Y, b.W, row.H)
		}
	}
	place(&g.bin)
	for i := range g.lines {
		line := &g.lines[i]
		place(&line.label, &line.offsets, &line.track, &line.pointers, &line.under)
	}
	reach := b.Right()
	for i := len(g.slots) - 1; i >= 0; i-- {
		at := &g.slots[i]
		if i+1 < len(g.slots) && g.slots[i+1].line != at.line {
			reach = b.Right()
		}
		track := g.lines[at.line].track
		at.box = draw.B(b.X+at.box.X, track.Y, at.box.W, track.H)
		at.reach = reach
		if at.first {
			reach = at.box.X - segmentGap
		}
	}
	return &g
}
