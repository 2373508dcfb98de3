package topology

import (
	"cmp"

	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// gridRow is a replica's row in the grid: the shared row, with the damage that only the grid names.
type gridRow struct {
	*scene
	r   *replica
	w   *window
	row *logrow.Row
	// reach is where the row ends: with the log, or after it with the records that were lost.
	reach int64
	// fates has what happened to the records of each column; nil for those that are not affected.
	fates  []*pin
	losses []world.DamagedRun
}

// records draws a replica's window, and the consumers under that of a leader. It returns a pin
// whose word found no room, if there is one.
func (s *scene) records(r *replica, w *window) (unnamed *pin) {
	r.log = cluster.Log(s.in.After, r.id, r.tp.Topic, r.tp.Partition)
	if r.log == nil || w.box.H < 4 || w.box.W < 8 {
		return nil
	}
	behind := s.fill(w, r)
	g := &gridRow{scene: s, r: r, w: w, row: s.rowOf(r), reach: r.log.EndOffset,
		losses: s.lost(r.tp)}
	if behind > 0 {
		g.behind(behind)
	}
	for _, run := range g.losses {
		if behind == 0 && run.Cluster == r.id.Cluster() {
			g.reach = max(g.reach, run.To)
		}
	}
	for _, c := range w.Cols {
		g.fates = append(g.fates, g.fateOf(c))
	}
	if s.change < 1 {
		g.row.Log.Before = cmp.Or(cluster.Log(s.in.Before, r.id, r.tp.Topic, r.tp.Partition), r.log)
	}
	g.row.Axis, g.row.Box, g.row.Pale = &w.Axis, w.box, true
	g.row.CellBox = func(column draw.Box) draw.Box {
		cell, _ := w.split(column)
		return cell
	}
	g.row.DrawWindow(s.change, logrow.Painter{Record: g.record, Absent: g.absent})
	for i, c := range w.Cols {
		g.slide(c.From, func() { g.annotate(c, g.fates[i]) })
	}
	if r.leads {
		s.lastStable(r.log, w)
		g.drawPromises()
	}
	if r.leads && !g.showsPromises() {
		s.pointers(r, w)
	}
	return s.captions(w, g.fates)
}

// rowOf gives a replica's records their marks and click targets.
func (s *scene) rowOf(r *replica) *logrow.Row {
	return &logrow.Row{Kit: s.Kit, In: s.in, Log: &strip.Log{Node: r.id, Topic: r.tp.Topic,
		Part: r.tp.Partition, Before: r.log, After: r.log, Now: r.log}}
}

// behind says how far the replica lags, in the places after its last record.
func (g *gridRow) behind(n int64) {
	start, _ := g.w.along()
	used, free := float32(0), g.w.box
	if len(g.w.Cols) > 0 && g.w.Cols[0].From < g.reach {
		used = max(g.w.Left(g.reach-1)+g.w.Pitch+4-start, 0)
	}
	if g.w.upright {
		_, free = free.CutTop(used, 0)
	} else {
		_, free = free.CutLeft(used, 0)
	}
	g.label(free, g.muted(theme.Small), g.in.Say("cluster.behind", "n", n),
		g.in.Say("cluster.lag-of", "n", n), "-"+number(n))
}

// slide draws the contents of a column, which fade while they cross an end of the window.
func (g *gridRow) slide(offset int64, paint func()) {
	start, length := g.w.along()
	left := g.w.Left(offset) - start
	outside := max(-left, left+g.w.Pitch-length) / g.w.Pitch
	if outside < 0.01 {
		paint()
	} else if opacity := 1 - 3*outside; opacity > 0 {
		g.Faded(opacity, paint)
	}
}

func (g *gridRow) fateAt(offset int64) *pin { return g.fates[int(g.w.At(offset))] }

func (g *gridRow) record(record *view.Record, b draw.Box) {
	c, fate := g.row.Cell(record), g.fateAt(record.Offset)
	isAside := g.focused && fate == nil
	c.Tint, c.Quiet, c.Dim = g.tint(record), isAside && !g.single(), isAside && g.single()
	if g.row.Selects(&g.in.Cue.Focus, record.Offset) {
		c.Marks |= logview.Selected
	}
	g.slide(record.Offset, func() {
		if min(b.W, b.H) >= draw.TargetMin*2/3 {
			g.row.Target(record, ui.Target(b), "")
		}
		if fate != nil && fate.ghost {
			_, b = g.w.underGhost(b)
			c.Quiet, fate = true, nil
		}
		g.drawCell(c, b, fate)
	})
}

// underGhost divides a cell between a lost record and the one that has taken its offset.
func (w *window) underGhost(b draw.Box) (ghost, successor draw.Box) {
	if w.upright {
		successor, ghost = b.CutRight(b.W/8, 2)
		return ghost, successor
	}
	b.H += 3 // a low ghost keeps its height
	successor, ghost = b.CutBottom(max((b.H-26)/2.5, 3), 0)
	return ghost, successor
}

// absent draws the number of offsets that are left out, or the place of a removed record.
func (g *gridRow) absent(c stage.Column, b draw.Box) {
	fate, ink := g.fateAt(c.From), g.T.Mute
	switch {
	case c.From >= g.reach:
	case !c.Single():
		if fate != nil && fate.word != "" {
			_, ink = g.wording(fate, false)
		}
		logview.Gap(g.Kit, b, min(c.To, g.reach)-c.From, g.T.Words(theme.Small).In(ink))
	case fate == nil || !fate.ghost:
		cell := g.remembered(fate, logview.Removed)
		if fate != nil && g.hasMissed(c.From) { // it was never there, so nothing is struck out
			cell.Marks, cell.Caption = logview.Missed, [2]string{g.in.Say("flow.without"), "∅"}
			fate.word, fate.marks = "damage.mark.missed", logview.Missed
		}
		cell.Quiet = g.focused && fate == nil
		g.slide(c.From, func() { g.drawCell(cell, b, fate) })
	}
}

// hasMissed reports whether the replica still has a value that the tombstone at an offset deletes.
func (g *gridRow) hasMissed(offset int64) bool {
	harmed := harmedKeys{revived: g.World.Cleanup(g.r.id, g.r.tp).Revived()}
	return harmed.markOf(offset) == logview.Missed
}

// showsOffsets reports whether the row is numbered. Followers share the offsets of their leader.
func (g *gridRow) showsOffsets() bool {
	matters := len(g.shown) == 1 || len(g.pinned(g.r.tp)) > 0
	return g.full || matters && !g.onlyFollows()
}

// onlyFollows reports whether the replica is in sync with a running leader.
func (g *gridRow) onlyFollows() bool {
	return g.roleOf(g.r.id, g.r.tp) == node.InSync && g.leaderLog(g.r.id.Cluster(), g.r.tp) != nil
}

// simplify leaves an unaffected record only its key among several partitions. Replicas of a
// compacted log can differ, so they keep all their words.
func (g *gridRow) simplify(c *logview.Cell) {
	if g.full || c.Quiet || c.Kind != logview.Value || g.r.log.Config.Compact {
		return
	}
	c.Say = c.Words()
	if len(g.shown) > 1 && c.Key != "" {
		c.Value, c.Px = "", theme.Lead
	}
}

// annotate draws what a column has besides the log's own record: a ghost, and the offset.
func (g *gridRow) annotate(c stage.Column, fate *pin) {
	b, ruler := g.w.at(c.From)
	g.drawSegmentStart(c, b)
	switch {
	case fate == nil || !fate.ghost:
	case !c.Single() && c.From >= g.w.end:
		logview.Gap(g.Kit, b, 0, g.muted(theme.Small))
	case c.Single() && c.From < g.r.log.EndOffset:
		ghost, _ := g.w.underGhost(b)
		g.drawCell(g.remembered(fate, 0), ghost, fate)
	case c.Single():
		g.drawCell(g.remembered(fate, 0), b, fate)
	}
	if !g.showsOffsets() {
		return
	}
	spare, kit := g.spare[column{g.r.id.Cluster(), g.r.tp}], g.Kit
	if above := draw.B(b.X, spare.Bottom()-13, b.W, 13); ruler.Empty() && g.r.leads && !g.tall &&
		spare.Holds(above, 0) {
		ruler, kit = above, g.recordKit // low replicas share the leader's offsets
	}
	opacity := float32(1)
	if c.From >= g.row.Log.Before.EndOffset && (fate == nil || !fate.ghost) {
		opacity = g.change // it comes with its record
	}
	if !ruler.Empty() && c.Single() && c.From < g.reach && opacity > 0 {
		g.Faded(opacity, func() {
			logview.Offset(kit, ruler, c.From, c.To, min(ruler.H-3, theme.Body))
		})
	}
}

// drawSegmentStart draws a wall before the cell with which a later segment begins.
func (g *gridRow) drawSegmentStart(c stage.Column, cell draw.Box) {
	const width, overhang = 2.5, 3
	i := g.r.log.SegmentIndex(c.From)
	if !g.in.Cue.Parts.Shows(partSegments) || i <= 0 || g.r.log.Segments[i].BaseOffset != c.From {
		return
	}
	at, reach := g.w.Left(c.From), cell.Inset(-overhang)
	from, to := draw.P(at, reach.Y), draw.P(at, reach.Bottom())
	if g.w.upright {
		from, to = draw.P(reach.X, at), draw.P(reach.Right(), at)
	}
	g.At(draw.Fx, func() { g.Line(draw.Edge(g.T.Ink, width).MayCross(), from, to) })
}

// drawCell draws a cell with its fate, which may be nil. A word that finds room inside is taken
// out of the fate.
func (g *gridRow) drawCell(c logview.Cell, b draw.Box, fate *pin) {
	if fate != nil {
		c.Marks |= fate.marks
	}
	if c.Marks&logview.Removed != 0 {
		c.Marks &^= logview.Duplicate
	} else if c.Marks&logview.Wrong != 0 && fate != nil {
		c.Marks &^= logview.Unreadable // it keeps its colour
	}
	if c.Marks&(logview.Wrong|logview.Intact) != 0 && !c.Quiet { // room for the ring
		b = b.Pad(min(b.W/16, 2.5), theme.Clamp(b.H-28)*1.5)
	}
	if c.Marks&logview.Duplicate != 0 && !c.Quiet { // room for the second card
		b = draw.B(b.X, b.Y+2, b.W-2, b.H-2)
	}
	kit := g.recordKit
	if c.Quiet || c.Kind > logview.Tombstone { // their inks stand on the log itself
		kit = g.Kit
	}
	if fate == nil {
		g.simplify(&c)
		g.in.DrawCell(kit, c, b)
		return
	}
	if fate.word != "" && g.w.words.Empty() && g.putWord(&c, fate, b) {
		fate.word = ""
	}
	c.Draw(kit, b) // without the usual note, which would replace the value
}

func (s *scene) tint(r *view.Record) theme.Pair {
	if r.NoKey || r.Kind > view.KindTombstone {
		return s.T.Plain
	}
	if lesson := s.in.Overview; lesson != nil && lesson.Tint(r.Key) >= 0 {
		return s.T.Key(lesson.Tint(r.Key))
	}
	return s.T.Key(subject.Colour(r.Key))
}
