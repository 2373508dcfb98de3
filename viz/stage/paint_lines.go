package stage

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// paintBody draws a log that divides its room by itself, and the rows that belong to all of it. The
// files of an offline broker stay on a light ground, since they are still there.
func (r *rowPainter) paintBody() {
	const margin, radius = 4, 8
	log, place := r.log, r.logPlace
	name := r.model.Partitions[r.partition].Name
	at := Places{Host: r.host.ID, Partition: r.partition, Body: place.body, Px: r.px,
		Inner: place.rows[0].box.Join(place.rows[len(place.rows)-1].box)}
	if r.host.IsDown {
		r.At(draw.Back,
			func() { r.Rect(at.Inner.Pad(-margin, -1), draw.Fill(r.T.Panel).Round(radius)) })
	}
	r.words = r.Kit
	r.Group(draw.Group{ID: name, Role: draw.RoleLog, Box: place.body, Names: subject.NameLog,
		Partition: name}, func() {
		switch log.Body {
		case InLines:
			for n := range place.lines {
				r.inLine(&place.lines[n]).paintLine(place.lines[n].Column)
			}
		case OnShelf:
			r.paintShelf(&at)
		}
		for i := range log.Rows {
			if row := &log.Rows[i]; row.isWhole() {
				r.paintRow(row, find(place.rows, row.Name, row.Index))
			}
		}
		r.paintDiagrams(at)
	})
}

// paintDiagrams tells them where the log and their own rows are.
func (r *rowPainter) paintDiagrams(at Places) {
	at.Insets = map[string]draw.Box{}
	for _, row := range r.logPlace.rows {
		switch {
		case row.Shape != Inset:
		case row.Room.Width > 0 && r.table > 0:
			at.Insets[row.Name], _ = at.Inner.CutRight(r.table-insetGap, 0)
			at.Insets[row.Name] = at.Insets[row.Name].Meet(
				draw.B(at.Inner.X, at.Body.Y, at.Inner.W, at.Body.H))
		case row.box.H > 0:
			at.Insets[row.Name] = row.box
		}
	}
	r.diagrams(at)
}

// inLine is the painter of one line of the log.
func (r *rowPainter) inLine(line *linePlace) *rowPainter {
	own, place := *r, *r.logPlace
	place.rows, place.records = line.rows, line.records
	own.axis, own.logPlace, own.isInBody = &line.axis, &place, true
	return &own
}

// paintLine draws the marks and the cells of some offsets.
func (r *rowPainter) paintLine(offsets Column) {
	r.paintRowsWithin(offsets, -1)
	r.paintCellsIn(offsets)
	r.paintOthers(offsets)
	r.paintRowsWithin(offsets, 1)
	r.paintCursors(offsets)
}

// paintCellsIn draws those in some offsets that no segment has drawn. In a body, each has its
// offset above it.
func (r *rowPainter) paintCellsIn(offsets Column) {
	ruler := find(r.logPlace.rows, rowRuler, 0)
	for i := range r.log.Cells {
		c := &r.log.Cells[i]
		if !offsets.has(At(c.From)) || r.isFiled != nil && r.isFiled[i] {
			continue
		} else if r.isFiled != nil {
			r.isFiled[i] = true
		}
		r.paintCell(c)
		isThere := c.Motion.Kind != Arrives || c.Motion.Done >= 1
		column := r.column(c.From, ruler)
		if ruler.H > 0 && c.Loss.Forms != nil {
			c.Loss.write(r.Kit, column)
		} else if ruler.H > 0 && isThere && !r.axis.IsQuiet(r.axis.column(c.From)) {
			logview.Offset(r.Kit, column, c.From, c.To, theme.Body)
		}
	}
}

// paintRowsWithin draws the marks in some offsets, of the rows on one side of the records.
func (r *rowPainter) paintRowsWithin(offsets Column, side int) {
	for _, row := range r.log.Rows {
		if row.isWhole() || row.Rank*side < 0 {
			continue
		}
		all := row.Marks
		row.Marks, row.Title = nil, Text{}
		for _, mark := range all {
			if own := within(mark, offsets); own != nil {
				row.Marks = append(row.Marks, own)
			}
		}
		if row.Marks != nil {
			r.paintRow(&row, r.spanning(find(r.logPlace.rows, row.Name, row.Index)))
		}
	}
}

// groundOf is the box around the records of some offsets in a row.
func (r *rowPainter) groundOf(c Column, row draw.Box) draw.Box {
	from, to := r.x(At(c.From)), r.x(At(c.To))
	if i := r.axis.column(c.To); i < len(r.axis.Cols) && r.axis.Cols[i].From == c.To {
		to -= float32(r.axis.gapBefore(i) * r.axis.Pitch)
	} else if c.To > r.axis.End() {
		to = r.end()
	}
	return draw.B(from, row.Y, max(to-from, 0), row.H).Pad(-groundMargin, 0)
}

func (s Segment) paint(r *rowPainter) {
	label, records := r.box, r.logPlace.records
	if r.row != SegmentRow.Name { // it stands beside the log
		label, records = r.box.CutTop(labelRow, 0)
	}
	box, isFirst := r.groundOf(s.Column, records), len(r.axis.Cols) == 0
	isFirst = isFirst || s.From >= r.axis.Cols[0].From || !r.isInBody ||
		r.axis.Cols[0] == r.logPlace.lines[0].axis.Cols[0]
	reach := r.groundOf(Column{From: s.From, To: max(s.To, s.Reach)}, label).Right()
	if max(s.To, s.Reach) >= r.axis.End() {
		reach = r.end()
	}
	label.X, label.W = box.X+groundMargin, reach-box.X
	ground := s.ground(r.log.IsOff && !r.isInBody)
	ground.Closed = ground.Closed && s.To <= r.axis.End()
	if !isFirst {
		ground.ID, ground.Say = fmt.Sprint(s.ID, "+", r.axis.Cols[0].From), ""
	}
	faded(r.Kit, s.Fade, func() {
		nodeview.Ring(r.Kit, box.Inset(-2), s.IsSelected)
		if isFirst && label.H > 0 {
			s.offer(r.Kit, label.Meet(box.Pad(0, -3*label.H)))
		}
		ground.Draw(r.Kit, box, func() {
			if isFirst && label.H > 0 {
				writeLabel(r.words, s.Label, label, r.px, fileGap)
			}
			writeStack(r.words, s.Inside, box, r.px)
			s.paintCells(r, records)
			if r.row == SegmentRow.Name && s.Fade <= 0 && len(r.axis.Cols) > 0 {
				r.paintCellsIn(Column{From: max(s.From, r.axis.Cols[0].From),
					To: min(s.To, r.axis.End())})
			}
		})
	})
}

// paintCells draws those of a file that stands beside the log.
func (s *Segment) paintCells(r *rowPainter, row draw.Box) {
	own, place := *r, *r.logPlace
	place.records, own.logPlace = row, &place
	for i := range s.Cells {
		if c := &s.Cells[i]; r.axis.Cols[0].From <= c.From && c.From < r.axis.End() {
			own.paintCell(c)
		}
	}
}

func (s *Segment) ground(isOff bool) logview.Log {
	ground := logview.Log{Segment: true, ID: s.ID, Say: s.Say, Base: s.Base,
		Closed: s.State != Active, Expired: s.State >= Renamed}
	if s.State == Staged {
		ground.Role = logview.Mirrored
	} else if isOff {
		ground.Role = logview.Offline
	}
	return ground
}

// offer lets the file be selected in a box.
func (s *Segment) offer(k ui.Kit, b draw.Box) {
	if s.Select != "" {
		k.Hit(draw.Hit{Box: ui.Target(b), Line: s.Select, Tip: s.Tip, Say: s.Tip})
	}
}

// faded draws what is there in part half transparent.
func faded(k ui.Kit, fade float32, paint func()) {
	switch {
	case fade <= 0:
		paint()
	case fade < 1:
		k.Faded((1-fade)*0.99, paint)
	}
}

// sized is the text in the size of a body's labels.
func (text Text) sized(t *theme.Theme, px float32) nodeview.Text {
	styled := text.styled(t)
	styled.Words = styled.Words.Size(px)
	return styled
}

// writeLabel writes a file's label after its shape, if that costs no word. The first text gives way
// to the others. It returns the rest of the row.
func writeLabel(k ui.Kit, label []Text, row draw.Box, px, gap float32) draw.Box {
	if label == nil {
		return row
	}
	texts := make([]nodeview.Text, len(label))
	var others, inFull, second float32
	for i, text := range slices.Backward(label) {
		texts[i] = text.sized(k.T, px)
		if i > 0 {
			second = texts[i].Words.Width(text.Forms[len(text.Forms)-1]) + gap
			others += second
			inFull += texts[i].Words.Width(text.Forms[0]) + gap
		}
	}
	first, shape := &texts[0], nodeview.File.Width(px)
	shortest := first.Words.Width(first.Forms[min(1, len(first.Forms)-1)])
	room := row.W
	if shortest+inFull <= row.W && label[0].IsData {
		room -= inFull
	} else if shortest+others <= row.W && label[0].IsData {
		room -= others
	} else if shortest+second <= row.W && len(label) > 1 && label[1].Tone != Muted {
		room -= second
	}
	first.Forms = []string{logview.FirstFitting(first.Words, room, first.Forms...)}
	if shape+first.Words.Width(first.Forms[0])+others <= row.W && row.H >= px {
		row = nodeview.File.Before(k, row, px)
	}
	return nodeview.WriteRow(k, row, gap, texts...)
}

func writeStack(k ui.Kit, lines []Text, b draw.Box, px float32) {
	texts := make([]nodeview.Text, len(lines))
	for i, text := range lines {
		texts[i] = text.sized(k.T, px)
	}
	nodeview.WriteStack(k, b, texts...)
}

// paintCursors draws those that stand in some offsets.
func (r *rowPainter) paintCursors(offsets Column) {
	const width, overshoot = 3, 4
	for _, c := range r.log.Cursors {
		if !offsets.has(c.At) {
			continue
		}
		track, x := r.logPlace.records, r.x(c.At.settled())
		nodeview.InFlight(r.Kit, func() {
			r.Rect(draw.B(x-width/2.0, track.Y, width, track.H).Pad(0, -overshoot),
				draw.Fill(c.Tone.Pair(r.T).Edge).MayCross())
			if c.Says != "" {
				r.paintSaying(c.Says, x, track)
			}
		})
	}
}

// paintSaying draws the cleaner over the edge of a track that has no labels.
func (r *rowPainter) paintSaying(text string, x float32, track draw.Box) {
	host := r.place.Box
	half := min(logview.CleanerWidthFor(r.T, text), host.W) / 2
	x = max(min(x, host.Right()-half), host.X+half)
	y := min(track.Bottom(), host.Bottom()-logview.MarkerHeight)
	if r.log.Body == OnShelf {
		y = track.Y - logview.MarkerHeight*3/4
	}
	box := draw.B(x-half, y, 2*half, logview.MarkerHeight)
	r.Group(draw.Group{ID: "sweep", Role: draw.RoleMarker, Say: text, Box: box,
		Names: subject.NameCleaner}, func() { logview.CleanerSaying(r.Kit, box, text) })
}

// paintArcs draws those between two cells. Each record from which some lead has a lane.
func (r *rowPainter) paintArcs(arcs []Arc) {
	const drop, pitch, head, lanesMost = 8, 5, 8, 3
	var lanes []int64
	for _, a := range arcs {
		isCell := func(o int64) bool { return !r.axis.IsQuiet(r.axis.column(o)) }
		if max(a.From, a.To) >= r.axis.End() || !isCell(a.From) || !isCell(a.To) {
			continue
		} else if !slices.Contains(lanes, a.From) {
			lanes = append(lanes, a.From)
		}
		lane, track := slices.Index(lanes, a.From), r.logPlace.records
		if a.IsAhead || lane >= lanesMost {
			continue
		}
		from := CellIn(r.column(a.From, track), false, r.isCompact)
		to := CellIn(r.column(a.To, track), false, r.isCompact)
		y := r.box.Y + min(float32(drop+lane*pitch), r.box.H)
		turn, tip := draw.P(to.Mid().X, y), draw.P(to.Mid().X, to.Bottom())
		ink := cmp.Or(a.Ink, r.T.Ink)
		r.At(draw.Fx, func() {
			r.Line(draw.Edge(ink, LinkStroke), draw.P(from.Mid().X, from.Bottom()),
				draw.P(from.Mid().X, y), turn, draw.P(tip.X, tip.Y+head/2))
			logview.Arrowhead(r.Kit, turn, tip, head, draw.Fill(ink))
		})
	}
}

func (b Badge) paint(r *rowPainter) {
	const point, height, broom, margin, radius = 7, 22, 14, 6, 4
	tip := draw.P(r.column(b.Offset, r.box).Mid().X, r.logPlace.records.Bottom())
	if b.Label == "" || r.box.Bottom()-tip.Y < point+height {
		return
	}
	fill := draw.Fill(r.T.Wait.Edge)
	words := r.T.Words(theme.Body).Bold().In(r.T.Pale)
	width := words.Width(b.Label) + broom + 3*margin
	box := draw.B(max(tip.X-width/2, r.axis.X), tip.Y+point, width, height)
	r.Group(draw.Group{ID: "pass", Role: draw.RoleNote, Say: b.Label, Box: box,
		Names: subject.NameCleaner}, func() {
		r.At(draw.Boxes, func() {
			r.Poly(fill, tip, draw.P(tip.X+point, box.Y+1), draw.P(tip.X-point, box.Y+1))
			r.Rect(box, fill.Round(radius))
			logview.Broom(r.Kit, draw.B(box.X+margin, box.Mid().Y-broom/2, broom, broom), r.T.Pale)
		})
		_, label := box.CutLeft(margin+broom, margin)
		logview.Whole(r.Kit, label, words, b.Label)
	})
}
