package stage

import (
	"cmp"
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// everywhere has all offsets.
var everywhere = Column{From: math.MinInt64, To: math.MaxInt64}

func (r *rowPainter) paintLog() {
	if r.log.Absent.Forms != nil {
		r.paintName()
		r.log.Absent.write(r.words, cmp.Or(r.logPlace.body, r.records()))
		return
	} else if r.log.Body != OneLine {
		r.paintBody()
		return
	}
	rows := r.log.Rows
	first := slices.IndexFunc(rows, func(row Row) bool { return row.Rank > 0 })
	if first < 0 {
		first = len(rows)
	}
	paint := func(rows []Row) {
		for i := range rows {
			box := r.spanning(find(r.logPlace.rows, rows[i].Name, rows[i].Index))
			if rows[i].InRuler && r.logPlace.hasShared {
				box = r.ground(find(r.shared[r.partition], rowRuler, 0))
				// Their words need room.
			} else if rows[i].Shape == Tables || rows[i].Shape == Pointers {
				box.X, box.W = box.X-r.title, box.W+r.title
			}
			r.paintRow(&rows[i], box)
		}
	}
	if r.window != nil {
		r.paintWindow(func() {
			r.paintHeads()
			paint(rows)
		})
		return
	}
	inside := rows[:0] // the segments hold the records
	if len(rows) > 0 && rows[0].Shape == Labels {
		inside = rows[:1]
	}
	paint(rows[len(inside):first])
	r.paintRecords(func() { paint(inside) })
	paint(rows[first:])
	r.paintCursors(everywhere)
	if r.log.InFiles {
		r.paintDiagrams(Places{Host: r.host.ID, Partition: r.partition, Body: r.records(),
			Px: r.px, Inner: r.logPlace.records})
	}
}

// paintRecords draws the log's ground, its segments and its cells.
func (r *rowPainter) paintRecords(segments func()) {
	const margin, widthLeast = 3, 90
	b, name := r.records(), r.model.Partitions[r.partition].Name
	ground := draw.B(b.X-r.title, b.Y, r.title+max(r.end()-b.X, min(widthLeast, b.W)), b.H).
		Pad(-margin, 0)
	log := logview.Log{ID: name, Partition: name, InFiles: r.log.InFiles}
	if r.log.IsOff {
		log.Role = logview.Offline
	} else if r.log.Leads && r.title > 0 {
		log.Edge = r.T.Ink
	}
	log.Draw(r.Kit, ground, func() {
		r.paintName()
		segments()
		r.paintCellsIn(everywhere)
		r.paintOthers(everywhere)
	})
	if r.log.Select != "" {
		r.Hit(draw.Hit{Box: ui.Target(ground), Line: r.log.Select, Say: name})
	}
	if asked := &r.log.Asked; asked.Labels != nil {
		PointAt(r.Kit, r.column(asked.Offset, b), asked.Labels[0], theme.Body)
	}
	if r.log.Visit.Label != "" {
		r.paintVisit(&r.log.Visit)
	}
	for _, offset := range r.log.Clashes {
		r.At(draw.Back, func() { r.Rect(r.column(offset, b).Pad(0, 1), draw.Fill(r.T.Gone.Fill)) })
	}
	_, rest := ground.CutLeft(r.axis.After(r.log.End)-b.X+r.title, sideGap)
	r.log.Rest.write(r.words, rest)
}

// paintName writes the partition and the replica's state before a log, in a picture of several.
func (r *rowPainter) paintName() {
	if r.title == 0 {
		return
	}
	const inset = 3
	b, words := r.records(), r.T.Data(theme.Body).In(r.words.T.Ink)
	name := draw.B(b.X-r.title+inset, b.Y, r.title-narrowEdge, b.H)
	if r.log.State.Forms != nil {
		var state draw.Box
		name, state = name.Pad(0, max(b.H/2-textRow, 0)).CutTop(min(textRow, b.H/2), 0)
		r.log.State.write(r.words, state)
	}
	whole := r.model.Partitions[r.partition].Name
	logview.Whole(r.words, name, words, whole, logview.ShortenPartition(words, whole, name.W))
}

func (r *rowPainter) paintCell(c *Cell) {
	const clearance, widthLeast = 4, 16 // a cell leaves room for the pole that stops a cleaner
	column := r.column(c.From, r.records())
	s := Slot{Column: column, Px: theme.Body, IsOff: r.log.IsOff && !r.isInBody,
		Box: CellIn(column, r.model.Partitions[r.partition].HasSubject, r.isCompact)}
	poles := r.poles[r.partition]
	if r.Name > 0 && s.Box.W >= widthLeast && slices.Contains(poles, c.From) {
		_, s.Box = s.Box.CutLeft(clearance, 0)
	}
	if r.Name > 0 && s.Box.W >= widthLeast && slices.Contains(poles, c.To) {
		s.Box.W -= clearance
	}
	if c.Motion.Kind == Arrives && c.Motion.Done < 1 {
		if card := r.card(c.Motion.From); card != nil {
			s.Sender = card.Box
		} else if source := r.logOn(c.Motion.From, r.partition); source != nil {
			s.Fall = sizeIf(len(source.lines) < 2, source.records.Y-column.Y)
		}
	}
	if c.Timer.Labels == nil {
		c.Draw(r.Kit, s, nil)
		return
	}
	c.Draw(r.Kit, s, func(b draw.Box) { r.paintTimer(c, b) })
}
