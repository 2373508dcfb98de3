package disk

import (
	"fmt"

	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// cells draws the batches of a file, each as long as it is and with what it says. One that is too
// short to see is widened.
func (s *shot) cells(f *file, b draw.Box, k float32) {
	var widened []span
	if !s.indexed {
		widened = s.widened(f.seg, b, k)
	}
	for i := range f.seg.Batches {
		batch := &f.seg.Batches[i]
		at := draw.B(b.X+float32(f.seg.Positions[i])*k, b.Y, float32(batch.Size())*k, b.H)
		if widened != nil {
			at.X, at.W = widened[i].x, widened[i].w
		}
		way := float32(1)
		switch {
		case f.old:
			s.spots[batch.BaseOffset] = at
			way = 1 - 0.75*s.passed(batch.BaseOffset)
		case f.fresh:
			way = s.passed(batch.BaseOffset)
			if from, ok := s.spots[batch.BaseOffset]; ok && way < 1 {
				at = from.Lerp(at, theme.InOut(way))
			}
		case s.offered(batch.BaseOffset) > s.fallen(batch.BaseOffset):
			continue // see rollingBatch
		default:
			way = s.fallen(batch.BaseOffset)
			at.Y -= (1 - theme.Out(way)) * fallHeight
		}
		if way > 0 {
			s.Faded(way, func() { s.batch(batch, at) })
		}
	}
}

// fallHeight is how far above its place a written batch appears.
const fallHeight = 10

// block draws a record or a batch that is as wide as its bytes, with the lines that fit.
func (s *shot) block(offset int64, name string, b draw.Box, tint theme.Pair, lines ...word) {
	const spokenLeast = 30 // the width under which it has no words
	group := draw.Group{ID: fmt.Sprint(offset), Role: draw.RoleRecord, Names: name, Box: b}
	if b.W >= spokenLeast {
		group.Say = sentence(lines)
	}
	s.Group(group, func() {
		s.At(draw.Boxes, func() { s.Rect(b, tint.Style(1.2, min(6, b.W/4))) })
		s.stack(b.Pad(0, -1), lines...)
	})
}

// least is the width of a cell that can be told from others.
const least = 14

// batch draws the records of a batch side by side.
func (s *shot) batch(b *record.Batch, at draw.Box) {
	list := s.in.Cache.Batch(b).Records
	w := at.W / float32(len(list))
	if w < least && len(list) != 1 {
		s.Rect(at.Pad(min(1, at.W/10), 3), s.tintAt(b.BaseOffset).Style(1, min(4, at.W/3)))
		return
	}
	for i := range list {
		s.sized(b, &list[i], draw.B(at.X+float32(i)*w, at.Y, w, at.H))
	}
}

// sized draws a record in a column that is as wide as its bytes. One without a key and with a long
// value is known by its offset, and so are those in a segment of the subject.
func (s *shot) sized(of *record.Batch, r *view.Record, column draw.Box) {
	b := column.Pad(min(2, column.W/10), min(3, column.H/10))
	sought := s.search != nil && s.search.e.To == r.Offset && !s.scanned(r.Offset)
	c, named := s.cellOf(r, b.W), s.singlesOut(r) && !sought // the scan finds it first
	if s.indexed && s.in.Steps != nil && s.search == nil {   // the steps have yet to look for it
		named = false
	}
	keyed := !r.NoKey && r.Kind <= view.KindTombstone
	switch {
	case c.Marks&^logview.Selected != 0,
		s.follows(r) && !sought && (keyed || !named && r.Size <= valueMax):
		s.record(c, r, b)
		return
	case named:
		s.offsetCell(r.Offset, b, !s.namesNeighbour(r))
	default:
		tint := s.tintAt(r.Offset)
		if s.scanned(r.Offset) {
			tint = s.T.Flight
		}
		if tint == s.quietTint() && s.follows(r) && !s.indexed {
			tint = s.dimTint()
		}
		words := s.T.Words(s.px)
		size := word{w: words}
		if s.follows(r) && of.Count == 1 && s.draws("sizes") {
			size = fittingWord(b.W-6, words, i18n.Bytes(s.in.Lang, int64(of.Size())),
				i18n.Size(s.in.Lang, int64(of.Size())))
		}
		var lines []word
		var name string
		if tint != s.quietTint() && !s.indexed {
			lines, name = []word{{fmt.Sprint(r.Offset), words}, size}, subject.OffsetName(r.Offset)
		}
		s.block(r.Offset, name, b, tint, lines...)
	}
	s.mark(view.SelectRecord, r.Offset, b)
	s.logRow().Target(r, b, "")
}

// namesNeighbour reports whether the subject would name this record at the next offset or the
// previous one.
func (s *shot) namesNeighbour(r *view.Record) bool {
	before, after := *r, *r
	before.Offset--
	after.Offset++
	return r.Kind == view.KindValue && (s.singlesOut(&before) || s.singlesOut(&after))
}

// offsetCell draws a record that is known by its offset. A narrow cell that stands alone swells
// around the number.
func (s *shot) offsetCell(offset int64, b draw.Box, alone bool) {
	group := draw.Group{ID: fmt.Sprint(offset), Role: draw.RoleRecord, Box: b,
		Say: s.in.Say("disk.offset", "n", offset), Names: subject.OffsetName(offset)}
	if alone {
		group.Box = b.Join(s.offsetBadge(offset, b))
	}
	s.Group(group, func() { s.paintOffset(offset, b, alone) })
}

// offsetBadge is a cell, or what it swells to if its offset needs more width.
func (s *shot) offsetBadge(offset int64, b draw.Box) draw.Box {
	lacking := s.T.Words(s.px).Bold().Width(fmt.Sprint(offset)) + 8 - b.W
	if lacking <= 0 {
		return b
	}
	return b.Pad(-lacking/2, (b.H-s.px-4)/2)
}

func (s *shot) paintOffset(offset int64, b draw.Box, alone bool) {
	const narrowest = 7 // that has a number; shorter records may lie too close together
	fill, number := draw.Fill(s.T.Flight.Edge), fmt.Sprint(offset)
	s.At(draw.Boxes, func() { s.Rect(b, fill.Round(min(6, b.W/4))) })
	if b.H < s.px+4 || b.W < narrowest {
		return
	}
	words := s.T.Words(s.px).Bold().In(s.T.Pale).At(draw.Middle)
	if badge := s.offsetBadge(offset, b); badge != b && alone {
		b = badge
		s.At(draw.Labels, func() { s.Rect(b, fill.Round(6)) })
	}
	logview.Whole(s.Kit, b.Pad(3, 0), words, s.in.Say("disk.offset", "n", offset), number)
}

// markNamedBatches draws the subject's batches in a bar whose batches are too short to be seen.
func (s *shot) markNamedBatches(f *file, bar draw.Box, scale float32) {
	const leastWidth = 7
	for _, named := range s.namedOffsets() {
		i := view.BatchAt(f.seg, named.From)
		if i >= len(f.seg.Batches) || f.seg.Batches[i].BaseOffset > named.From ||
			int64(f.seg.Positions[i]) >= f.size {
			continue
		}
		batch := &f.seg.Batches[i]
		at := draw.B(bar.X+float32(f.seg.Positions[i])*scale, bar.Y,
			max(float32(batch.Size())*scale, leastWidth), bar.H)
		if i == 0 { // the segment's label has its offset
			s.Rect(at, draw.Fill(s.T.Flight.Edge).Round(3))
		} else {
			s.offsetCell(named.From, at, true)
		}
		s.batchTarget(batch, at)
	}
}

// batchTarget lets a batch's first record be selected in a box.
func (s *shot) batchTarget(batch *record.Batch, b draw.Box) {
	if records := s.in.Cache.Batch(batch).Records; len(records) > 0 {
		s.logRow().Target(&records[0], b, "")
	}
}

// stack writes words under each other in the middle of a box, the first ones first where there is
// no room for all.
func (s *shot) stack(b draw.Box, list ...word) {
	line := s.px + 6
	var fit []word
	for _, x := range list {
		x.w = fitting(x.text, b.W-6, x.w).At(draw.Middle)
		if x.text != "" && x.w.Width(x.text) <= b.W-5 && float32(len(fit)+1)*line <= b.H {
			fit = append(fit, x)
		}
	}
	y := b.Mid().Y - float32(len(fit))*line/2
	for i, x := range fit {
		s.write(draw.B(b.X+2, y+float32(i)*line, b.W-4, line), x.text, x.w)
	}
}

// write sets one line on the layer of labels.
func (s *shot) write(b draw.Box, text string, w draw.Words) {
	s.At(draw.Labels, func() { s.TextIn(b, text, w) })
}
