package disk

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// records draws the log as equal cells in their segments.
func (s *shot) records(g *grid) {
	drawn := make([]bool, len(g.slots))
	cells := func(slots []slot) {
		for i := range g.slots {
			if !drawn[i] && slices.Contains(slots, g.slots[i]) {
				drawn[i] = true
				s.slot(g, i)
			}
		}
	}
	files, bin := s.list(), g.bin
	s.expired(g, files, cells)
	for i := range files {
		switch f := &files[i]; {
		case f.state == deleted && f.base >= s.now().LogStart && !bin.Empty() && !f.old:
			s.Faded(f.here, func() { s.bin(f, bin, bin.W/float32(max(f.size, 1))) })
			bin = draw.Box{}
		case f.seg != nil && f.state != deleted && f.here > 0 && s.stands(f):
			s.track(g, f, cells)
		}
	}
	cells(g.slots) // those that wait for their segment, or whose segment is fading
	s.drawArrows(g)
	s.drawDropped(g)
	s.drawVisit(g)
	s.drawPointers(g)
	s.sweepCells(g)
}

// stands picks one of two files with the same offsets: the old one until it is swapped out.
func (s *shot) stands(f *file) bool {
	if f.fresh {
		return s.sweep.swap >= 0.5
	}
	return f.state == staged || f.old || f.here >= 0.5 || f.base >= s.before.EndOffset
}

// span returns the slots of the log, or of its staged files, that begin in a range of offsets.
func (g *grid) span(from, to int64, staged bool) (slots []slot) {
	for _, x := range g.slots {
		if x.staged == staged && from <= x.From && x.From < to {
			slots = append(slots, x)
		}
	}
	return slots
}

// tracks joins the slots of each line.
func (g *grid) tracks(slots []slot) (boxes []draw.Box) {
	for i, x := range slots {
		x.box = x.box.Pad(-g.padding/2, 0)
		if i > 0 && slots[i-1].line == x.line {
			boxes[len(boxes)-1] = boxes[len(boxes)-1].Join(x.box)
		} else {
			boxes = append(boxes, x.box)
		}
	}
	return boxes
}

// labelOf is the room for the name of the segment that begins in a slot.
func (g *grid) labelOf(x slot) draw.Box {
	row := g.lines[x.line].label
	return draw.B(x.box.X, row.Y, x.reach-x.box.X, row.H)
}

// track draws a file with its name and its cells.
func (s *shot) track(g *grid, f *file, cells func([]slot)) {
	l := s.after
	if f.is.is == deleted {
		l = s.before
	}
	slots := g.span(f.base, segmentEnd(l, f.base), f.state == staged)
	if next := slices.IndexFunc(slots, func(x slot) bool {
		return x.first && x.From > f.base && x.From >= view.SegEnd(f.seg)
	}); next > 0 && s.isOpen(f) {
		slots = slots[:next] // the rest is for a segment that is still to come
	}
	if len(slots) == 0 {
		return
	}
	if f.here < 1 {
		cells = func([]slot) {}
	}
	s.shown(f.here, func() {
		for _, b := range g.tracks(slots) {
			s.mark(view.SelectSegment, f.base, b)
		}
		if row := g.labelOf(slots[0]); !row.Empty() {
			s.fileTarget(f, row.Meet(g.tracks(slots)[0].Pad(0, -row.H*3)))
			row.W = labelReach(slots) - row.X
			if f.state == active {
				row.W = g.lines[slots[0].line].label.Right() - row.X
			} else if next := g.span(segmentEnd(l, f.base), math.MaxInt64, false); s.in.InSteps &&
				next != nil && !next[0].first && next[0].line == slots[0].line {
				row.W = min(row.W, next[0].box.X-row.X) // no stop has that segment
			}
			s.fileLabel(f, row, 8, s.named.HasSegment(f.base))
		}
		s.segmentLines(g, s.ground(f), slots, cells)
	})
}

// labelReach is where the label of a segment ends. It may pass the places of segments that the
// cleaner has merged into it.
func labelReach(slots []slot) (reach float32) {
	for _, x := range slots {
		if x.line == slots[0].line {
			reach = x.reach
		}
	}
	return reach
}

// ground is the shared part that draws a file.
func (s *shot) ground(f *file) logview.Log {
	const anyWidth = 10_000
	ground := logview.Log{Segment: true, ID: name(f), Say: sentence(s.label(f, anyWidth, true)),
		Base: f.base, Closed: !s.isOpen(f)}
	if f.state == staged {
		ground.Role = logview.Mirrored
	}
	return ground
}

// segmentLines draws a segment's ground around its cells. It is open where it goes on in another
// line.
func (s *shot) segmentLines(g *grid, ground logview.Log, slots []slot, cells func([]slot)) {
	tracks := g.tracks(slots)
	last := slots[len(slots)-1]
	if !ground.Closed && !ground.Expired && last == g.slots[len(g.slots)-1] {
		open := &tracks[len(tracks)-1] // no segment follows it in this scene
		open.W = max(open.W, last.reach-open.X)
	}
	for i, b := range tracks {
		line := ground
		line.Closed = ground.Closed && i == len(tracks)-1
		if i > 0 {
			line.ID, line.Say = fmt.Sprint(ground.ID, "+", i), ""
		}
		line.Draw(s.Kit, b, func() {
			cells(slices.DeleteFunc(slices.Clone(slots),
				func(x slot) bool { return x.line != slots[0].line+i }))
		})
	}
}

func (s *shot) fileTarget(f *file, b draw.Box) {
	tip := name(f) + " · " + i18n.Bytes(s.in.Lang, f.size)
	s.Hit(draw.Hit{Box: ui.Target(b), Line: s.fileLine(f.base), Tip: tip, Say: tip})
}

// expired draws the outlines of the segments that retention has deleted, under one label.
func (s *shot) expired(g *grid, files []file, cells func([]slot)) {
	end := s.now().LogStart
	for i := range files {
		if f := &files[i]; f.seg != nil && f.state != deleted {
			end = min(end, f.base)
		}
	}
	gone := g.span(0, end, false)
	if len(gone) == 0 {
		return
	}
	texts := s.expiredLabels()
	for _, slots := range segmentsOf(gone) {
		ground := logview.Log{Segment: true, ID: name(&file{base: slots[0].From}), Say: texts[0],
			Base: slots[0].From, Expired: true}
		s.segmentLines(g, ground, slots, cells)
		for i := range files {
			if files[i].base == slots[0].From && !g.sharedLabels {
				s.fileTarget(&files[i], g.labelOf(slots[0]))
			}
		}
	}
	if g.sharedLabels {
		s.expiredBadge(g.tracks(gone)[0], g.lines[0].under)
		return
	}
	label := g.labelOf(gone[0])
	label.W = labelReach(gone) - label.X
	logview.Whole(s.Kit, label, s.T.Words(s.px).Bold().In(s.T.Wait.Edge), texts...)
}

// expiredLabels also count the deleted records that a group has not read. The fullest is first.
func (s *shot) expiredLabels() []string {
	tp := api.TP{Topic: s.topic, Partition: s.part}
	if s.in.Overview.DeletedBelowStart(s.node, tp, s.now().LogStart) {
		return []string{s.in.Say("disk.deleted")}
	}
	var unread int64
	for _, o := range s.unread() {
		unread = max(unread, min(o.To, s.now().LogStart)-o.From)
	}
	if unread == 0 {
		return []string{s.in.Say("disk.expired"), s.in.Say("disk.deleted")}
	}
	return []string{s.in.Say("disk.expired-unread", "n", unread),
		s.in.Say("disk.unread-count", "n", unread), s.in.Say("disk.deleted")}
}

// held returns how many records the slot has at this moment, and the first of them.
func (s *shot) held(g *grid, i int) (count int, first *view.Record) {
	x, l := &g.slots[i], s.now()
	if x.From >= s.before.EndOffset || s.sweep == nil && s.before.LogStart == s.after.LogStart &&
		x.To > s.before.EndOffset {
		l = s.after
	} else if s.sweep != nil {
		l = s.before
		if s.sweptPast(g, i) {
			l = s.after
		}
	}
	segments, to := l.Segments, x.To
	if x.staged {
		segments = s.now().Staged
	} else if x.To-x.From > 1 {
		to = min(to, s.upTo)
	}
	for j := range segments {
		seg := &segments[j]
		for k := view.BatchAt(seg, x.From); k < len(seg.Batches); k++ {
			batch := &seg.Batches[k]
			if batch.BaseOffset >= to {
				break
			} else if first != nil && batch.LastOffset() < to {
				count += int(batch.Count)
				continue
			}
			records := s.in.Cache.Batch(batch).Records
			for n := range records {
				if r := &records[n]; x.Has(r.Offset) && r.Offset < to {
					count++
					if first == nil {
						first = r
					}
				}
			}
		}
	}
	if l != s.after && first != nil && !x.staged { // the step's writes come before its pass
		count += int(max(min(to, s.upTo)-l.EndOffset, 0))
	}
	return count, first
}

// slot draws a record, a pile or a gap, with its offsets.
func (s *shot) slot(g *grid, i int) {
	x := &g.slots[i]
	count, r := s.held(g, i)
	arrived := s.offered(x.From)
	if x.From >= s.after.EndOffset || arrived <= 0 || x.staged && count == 0 {
		return
	}
	b := g.cellBox(x).Shift(0, (theme.Out(arrived)-1)*fallHeight)
	if row := g.lines[x.line].offsets; x.followed && !row.Empty() && s.fallen(x.From) >= 1 {
		logview.Offset(s.Kit, draw.B(x.box.X, row.Y, x.box.W, row.H), x.From, x.To, theme.Body)
	}
	if x.followed && !x.staged {
		s.spots[x.From] = b
	}
	s.Faded(arrived, func() {
		switch {
		case count == 0:
			s.gap(x, b)
		case x.followed:
			s.record(s.cellOf(r, b.W), r, b)
		default:
			s.quietSlot(x, count, r, b)
		}
	})
}

// quietSlot draws a slot without a cell that holds some records, the first of which is r.
func (s *shot) quietSlot(x *slot, count int, r *view.Record, b draw.Box) {
	tile, c := logview.TileBox(b), s.cellOf(r, b.W)
	tint := s.tintAt(x.From)
	if s.subject.All { // blue would pass for the colour of a key
		tint = s.quietTint()
	}
	switch {
	case x.To > x.From+1:
		tile.X, tile.W = b.X, b.W
		say := s.in.Say("replicas.folded", "n", count, "from", x.From, "to", x.To-1)
		s.Group(draw.Group{ID: c.ID, Role: draw.RoleRecord, Say: say, Box: tile}, func() {
			logview.Pile(s.Kit, tile, count, tint.Style(1, 5), theme.Body)
		})
		s.logRow().Target(r, b, say)
	case tint != s.quietTint() && c.Marks&^logview.Selected == 0:
		logview.Cell{ID: c.ID, Names: c.Names, Tint: tint}.Draw(s.Kit, tile)
		s.mark(view.SelectRecord, r.Offset, tile)
		s.logRow().Target(r, b, "")
	default:
		c.Quiet = true
		s.record(c, r, b)
	}
}

// gap draws the place of records that compaction or retention has removed. A record of the subject
// stays readable there.
func (s *shot) gap(x *slot, b draw.Box) {
	unread := x.From < s.now().LogStart &&
		slices.ContainsFunc(s.unread(), func(o view.Offsets) bool { return o.Has(x.From) })
	if x.From >= s.now().LogStart {
		s.in.Explain(view.SymbolRemoved)
	}
	r := s.original(x.From)
	if !x.followed || r == nil {
		tile := logview.TileBox(b)
		if x.To > x.From+1 {
			tile.X, tile.W = b.X, b.W
		}
		style := draw.Edge(s.quietTint().Edge, 1).Dashed(2, 3)
		if unread {
			style = logview.LostStyle(s.T)
		}
		s.At(draw.Boxes, func() { s.Rect(tile, style.Round(min(5, tile.W/4))) })
		compacted := s.now().LogStart <= x.From && x.To <= s.before.EndOffset
		if count := x.To - x.From; count > 1 && compacted {
			logview.Whole(s.Kit, tile, s.T.Words(theme.Body).In(s.T.Mute).At(draw.Middle),
				fmt.Sprint("−", count))
		}
		return
	}
	c := s.cellOf(r, b.W)
	c.Marks = logview.Removed
	c.Say = c.Words() + " (" + s.in.Say("describe.removed") + ")"
	if unread {
		c.Marks = logview.Lost
	}
	c.Draw(s.Kit, b)
	tip := s.in.TipOf(r) + "\n" + s.in.Say("disk.deleted")
	s.Hit(draw.Hit{Box: b, Line: s.recordLine(x.From), Tip: tip, Say: tip})
}

// logRow is the log that the cells and their marks come from.
func (s *shot) logRow() *logrow.Row {
	return &logrow.Row{Kit: s.Kit, In: s.in, Log: &strip.Log{Node: s.node, Topic: s.topic,
		Part: s.part, Before: s.before, After: s.after, Now: s.now()}}
}

// record draws the cell of a record that is in the log.
func (s *shot) record(c logview.Cell, r *view.Record, b draw.Box) {
	s.in.DrawCell(s.Kit, c, b)
	if !c.Quiet { // tiles stand too close for that
		b = b.Pad(0, min(b.H-draw.TargetMin, 0)/2)
	}
	s.logRow().Target(r, b, "")
}

// valueMax is the length in bytes above which a value is named instead of spelled out.
const valueMax = 40

// cellOf describes a record for a cell of a width. A size is written whole or not at all.
func (s *shot) cellOf(r *view.Record, width float32) logview.Cell {
	c := s.logRow().Cell(r)
	c.Value = s.valueOf(r)
	if r.Size > valueMax && s.T.Words(theme.Tiny).Width(c.Value) > width-5 {
		c.Value = ""
	}
	if !s.draws("positions") && s.in.Cue.Scene.Name != "" { // nothing says who has read it
		c.Marks &^= logview.Skipped | logview.ReadTwice
	}
	if r.NoKey {
		c.Tint = s.T.Flight
	}
	if len(c.Prefix[0]) < 3 { // keys that share a letter by chance
		c.Prefix[0] = ""
	}
	return c
}

// valueOf is a record's value. A long one is called by its version, "v2" for the second value of
// its key, or by its size in a log where no key is ever updated.
func (s *shot) valueOf(r *view.Record) string {
	if r.Size <= valueMax {
		return r.Value
	}
	if h := s.history(); h.updates && h.versions[r.Offset] > 0 {
		return fmt.Sprint("v", h.versions[r.Offset])
	}
	if !s.draws("sizes") {
		return ""
	}
	return i18n.Size(s.in.Lang, int64(r.Size))
}

// segmentEnd is the base offset of the segment after the one at a base, or the largest offset.
func segmentEnd(l *log.Log, base int64) int64 {
	for i := range l.Segments {
		if next := l.Segments[i].BaseOffset; next > base {
			return next
		}
	}
	return math.MaxInt64
}

func (s *shot) recordLine(offset int64) string {
	return "select " + s.dir() + "/" + s.node.String() + "/" + strconv.FormatInt(offset, 10)
}
