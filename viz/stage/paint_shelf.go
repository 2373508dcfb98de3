package stage

import (
	"slices"
	"sort"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// shelfPainter draws a log to the scale of its bytes.
type shelfPainter struct {
	*rowPainter
	*Shelf
	at  *Places
	now shelving
	// spots are the places of the batches that the cleaner is about to move, by their offsets.
	spots map[int64]draw.Box
}

// paintShelf draws each file in its row, and says in at where.
func (r *rowPainter) paintShelf(at *Places) {
	s := shelfPainter{rowPainter: r, Shelf: &r.log.Shelf, at: at, spots: map[int64]draw.Box{}}
	all := &r.logPlace.shelves
	area := all.area(at.Body)
	before := all.shelve(s.Shelf, &s.Before, area, r.px, false)
	s.now = all.shelve(s.Shelf, &s.After, area, r.px, false)
	during := s.now
	if s.IsRewritten {
		during = all.shelve(s.Shelf, &s.After, area, r.px, true)
	}
	at.Tapes, at.Scale = map[int64]TapePlace{}, draw.Lerp(before.scale, s.now.scale, s.Shift)
	if all.hasLimit {
		at.Scale *= float32(s.After.Limit) / float32(s.After.Limit+s.Overhang)
	}
	if area.Y > at.Body.Y && !s.now.inColumns && s.Limit.Forms != nil {
		s.paintLimit(draw.B(area.X, at.Body.Y, s.limit()+TapePadding, labelRow))
	}
	var above draw.Box
	for _, f := range s.Files {
		row := s.rowOf(&f, &before, &during, &s.now)
		if _, had := before.of(f.Was); !had && !f.IsFresh && !row.Meet(above).Empty() {
			f.Fade = max(f.Fade, 1-s.Shift) // it appears as the file before it makes room
		}
		above = row
		faded(r.Kit, f.Fade, func() { s.paintFile(&f, row) })
	}
	for i := range s.Rolls {
		s.paintRoll(&s.Rolls[i], area)
	}
	s.paintTested(area)
	if !s.now.inColumns && len(s.now.rows) > 0 {
		_, at.Spare = area.CutTop(s.now.rows[len(s.now.rows)-1].Bottom()-area.Y, fileGap)
	}
	at.Vacated = r.vacatedRow(r.log, r.logPlace)
}

// vacatedRow is that of the file that is yet to come, or empty.
func (p *painter) vacatedRow(log *Log, place *logPlace) draw.Box {
	if log.Body != OnShelf || log.Shelf.Vacated == nil {
		return draw.Box{}
	}
	all := &place.shelves
	h := all.shelve(&log.Shelf, log.Shelf.Vacated, all.area(place.body), p.px, false)
	if h.inColumns {
		return draw.Box{}
	}
	return h.rows[len(h.rows)-1]
}

// limit is the length of a full file.
func (s *shelfPainter) limit() float32 { return float32(s.After.Limit) * s.at.Scale }

// paintLimit names the limit at the right end of a row.
func (s *shelfPainter) paintLimit(row draw.Box) {
	text := s.Limit.sized(s.T, s.px)
	label, _ := row.CutRight(text.Words.Width(text.Forms[0]), 0)
	logview.Part(s.Kit, s.Limit.ID, label,
		func() { logview.Whole(s.Kit, row, text.Words.At(draw.End), text.Forms...) })
}

// divide returns the places of a file's bytes, of its label and of the rows of its marks.
func (s *shelfPainter) divide(base int64, row draw.Box) (tape TapePlace, rows []rowPlace) {
	var marks []Row
	if s.now.hasMarks {
		marks = s.logPlace.shelves.rows[base]
	}
	spare := row.H - s.labelledRow(s.px)
	for _, own := range marks {
		spare -= heights[own.Shape][0]
	}
	if spare >= 0 {
		tape.Label, row = row.CutTop(s.px+min(4+spare/2, 8), 1)
		tape.Label.W -= fileGap // clear of the limit
	}
	if spare >= -1 {
		rows = make([]rowPlace, len(marks))
	}
	for i := 0; i < len(rows) && marks[i].Rank < 0; i++ {
		rows[i].Row = marks[i]
		rows[i].box, row = row.CutTop(heights[marks[i].Shape][0], 0)
	}
	for i := len(rows) - 1; i >= 0 && marks[i].Rank > 0; i-- {
		rows[i].Row = marks[i]
		rows[i].box, row = row.CutBottom(heights[marks[i].Shape][0], 0)
	}
	if s.Foot > 0 && row.H >= s.Foot+10 {
		row.H, tape.HasFoot = row.H-s.Foot, true
	}
	tape.Box = row.Pad(0, TapeMargin(row))
	return tape, rows
}

// TapeMargin is the height between a file's edge and its bytes.
func TapeMargin(b draw.Box) float32 { return TapePadding * theme.Clamp(b.H/labelRow-1) }

// axisOf has a column for each block. One that is too small to see, such as a tombstone among large
// records, is widened, and the others shrink if they must.
func (s *shelfPainter) axisOf(f *Tape, x float32) Axis {
	const visible, widenedMost = 3, 90
	a := Axis{X: x, Pitch: 1, Cols: make([]Column, len(f.Blocks)),
		widths: make([]float32, len(f.Blocks))}
	var tiny, rest float32
	for i, block := range f.Blocks {
		a.Cols[i], a.widths[i] = block.Column, float32(block.Size)*s.at.Scale
		if a.widths[i] < visible {
			tiny++
		} else {
			rest += a.widths[i]
		}
	}
	if !s.HasCells || s.IsExact || tiny == 0 {
		return a
	}
	room := max(s.limit(), rest)
	cell := min(widenedMost, max(room/float32(len(f.Blocks)), (room-rest)/tiny))
	for i, width := range a.widths {
		a.widths[i] = cell
		if width >= visible {
			a.widths[i] = width * min((room-float32(tiny*cell))/rest, 1)
		}
	}
	return a
}

// labelIn shortens the name of every file on a narrow shelf, so that they look alike.
func labelIn(label []Text, width float32) []Text {
	const narrow = 380
	if width < narrow && len(label) > 0 && label[0].IsData && len(label[0].Forms) > 1 {
		label = slices.Clone(label)
		label[0].Forms = label[0].Forms[1:]
	}
	return label
}

// paintFile draws a file's label, its bytes, the limit and the marks that stand in it.
func (s *shelfPainter) paintFile(f *Tape, row draw.Box) {
	const limitWidth, overshoot, ringLeast = 3, 4, 8
	f.offer(s.Kit, row)
	if f.State == Renamed {
		s.paintRenamed(f, row)
		return
	}
	tape, rows := s.divide(f.Base, row)
	if f.State == Staged || f.IsFresh {
		tape, rows = s.divide(-1, row)
	}
	axis := s.axisOf(f, tape.X)
	tape.Length = max(axis.Left(axis.End())-tape.X, 0)
	if len(f.Blocks) == 0 {
		tape.Length = float32(f.Whole) * s.at.Scale
	}
	ground := draw.B(tape.X, tape.Y, tape.Length, tape.H)
	if f.State == Active && !s.IsHollow {
		ground.W = max(ground.W, s.limit())
	}
	f.ground(false).Draw(s.Kit, ground.Pad(-TapePadding, -TapeMargin(tape.Box)), func() {
		if !tape.Label.Empty() {
			tape.Label = writeLabel(s.Kit, labelIn(f.Label, row.W), tape.Label, s.px,
				min(s.px+3, max(tape.Label.W/40, fileGap)))
		}
		s.At(draw.Boxes, func() {
			s.paintBar(f, tape.Box)
			s.paintBlocks(f, &axis, tape.Box)
			if s.Limit.Forms != nil {
				s.Rect(draw.B(tape.X+s.limit(), tape.Y, limitWidth, tape.H).Pad(0, -overshoot),
					draw.Fill(s.Limit.Tone.Pair(s.T).Edge))
			}
		})
	})
	s.at.Tapes[f.Base] = tape
	ground.W = max(float32(f.Size)*s.at.Scale, ringLeast)
	nodeview.Ring(s.Kit, ground.Inset(-2), f.IsSelected)
	if f.State <= Active && !f.IsFresh {
		axis.Limit = max(axis.Left(axis.End()), tape.X+0.01)
		if len(axis.Cols) == 0 {
			axis.Cols, axis.widths = []Column{{From: f.Base, To: f.Base + 1}}, []float32{0}
		}
		line := s.inLine(&linePlace{axis: axis, rows: rows, records: tape.Box})
		line.paintRowsWithin(s.offsetsOf(f), -1)
		line.paintRowsWithin(s.offsetsOf(f), 1)
		line.paintCursors(s.offsetsOf(f))
	}
}

// paintBar draws batches that are too short for words: a bar with a stroke between two of them.
func (s *shelfPainter) paintBar(f *Tape, b draw.Box) {
	if f.Positions == nil || f.Size == 0 {
		return
	}
	scale, width := s.at.Scale, max(float32(f.Size)*s.at.Scale, 2)
	s.Rect(draw.B(b.X, b.Y, width, b.H), f.Tint.Style(1.3, min(4, width/2)))
	step, ink := 3+sizeIf(s.now.inColumns, 4), draw.Fill(f.Tint.Fill.Mix(f.Tint.Edge, 0.5))
	for x := step; ; {
		i := sort.Search(len(f.Positions),
			func(i int) bool { return float32(f.Positions[i])*scale >= x })
		if i == len(f.Positions) || int64(f.Positions[i]) >= f.Size {
			break
		}
		at := float32(float32(f.Positions[i]) * scale)
		s.Rect(draw.B(b.X+at-0.5, b.Y+1.5, 1, b.H-3), ink)
		x = at + step
	}
}

// paintBlocks draws those that stand out of a bar, or else all.
func (s *shelfPainter) paintBlocks(f *Tape, axis *Axis, tape draw.Box) {
	const fall, fallOnBar, cellLeast, selectedLeast = 10, 34, 7, 4
	x := tape.X
	for i := 0; !s.IsHollow && i < len(f.Blocks); i++ {
		block, at := &f.Blocks[i], draw.B(x, tape.Y, axis.widths[i], tape.H)
		x += at.W
		from, moves := s.spots[block.From]
		drop := theme.Out(1-block.Fade) - 1
		switch {
		case f.Positions != nil:
			nodeview.Ring(s.Kit, draw.B(at.X, at.Y, max(at.W, selectedLeast), at.H).Inset(-2),
				block.IsSelected)
			if block.Falls && block.Fade > 0 {
				at = draw.B(at.X, at.Y+float32(drop*fallOnBar), max(at.W, 3), at.H)
				s.Faded(theme.Clamp(2-float32(2*block.Fade))*0.99,
					func() { s.Rect(at, s.T.Flight.Style(1, 1.5)) })
			} else if block.Cells != nil {
				at.W = max(at.W, cellLeast)
				block.Cells[0].Draw(s.Kit, Slot{Box: at, Px: s.px}, nil)
			}
			continue
		case f.IsOld:
			s.spots[block.From] = at
		case block.Falls:
			at.Y += float32(drop * fall)
		case moves:
			at = from.Lerp(at, theme.InOut(1-block.Fade))
		}
		if block.Fade < 1 {
			s.Faded(1-block.Fade, func() { block.Draw(s.Kit, at, s.px) })
		}
	}
}

// Draw draws the block's cells side by side, if each can be told from the others.
func (b *Block) Draw(k ui.Kit, at draw.Box, px float32) {
	const cellLeast = 14
	column := at
	column.W /= float32(max(len(b.Cells), 1))
	if b.Cells == nil || column.W < cellLeast && len(b.Cells) > 1 {
		k.Rect(at.Pad(min(1, at.W/10), 3), b.Tint.Style(1, min(4, at.W/3)))
		return
	}
	for i := range b.Cells {
		b.Cells[i].Draw(k, Slot{Box: column.Pad(min(2, column.W/10), min(3, column.H/10)), Px: px},
			nil)
		column.X += column.W
	}
}

// paintRenamed draws a file that takes its room on the disk until it is deleted.
func (s *shelfPainter) paintRenamed(f *Tape, row draw.Box) {
	const margin = 9
	box := draw.B(row.X, row.Y, min(max(float32(f.Size)*s.at.Scale, 6), row.W), row.H)
	s.Group(draw.Group{ID: "file " + f.ID, Role: draw.RoleNote, Box: box,
		Names: subject.SegmentNames(f.Base)}, func() {
		s.At(draw.Boxes, func() {
			s.Rect(box, draw.Fill(s.T.Paper.Mix(s.T.Gone.Fill, 0.5)).Edged(s.T.Gone.Edge, 1.3).
				Round(min(6, box.W/2)).Dashed(5, 4))
		})
	})
	nodeview.Ring(s.Kit, box.Inset(-2), f.IsSelected)
	label := f.Label[0].sized(s.T, s.px)
	_, rest := row.CutLeft(box.W, margin)
	room := box.Pad(margin, 0)
	if label.Words.Width(label.Forms[max(len(label.Forms)-2, 0)]) > room.W && rest.W > room.W {
		room = rest
	}
	logview.Note(s.Kit, f.ID, box, func() { nodeview.WriteRow(s.Kit, room, 0, label) })
}
