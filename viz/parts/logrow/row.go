package logrow

import (
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Row is one log in the step that plays. A screen that places the records itself needs no Axis or
// Box.
type Row struct {
	ui.Kit
	In   *view.Input
	Play *strip.Play
	Axis *stage.Axis
	Log  *strip.Log
	Box  draw.Box
	Role logview.Role
	Px   float32 // the size of labels
	// Fall is the distance to the row from which it fetches; 0 if its records come from a client.
	Fall float32
	// Still is set if new records fade in where they stand.
	Still bool
	// Coordinated is set if expiry alone does not remove a tombstone or a marker.
	Coordinated bool
	// Pale is set if records that consumers cannot read yet are marked.
	Pale    bool
	Readers []Reader
	// Sender, if set, finds the card from which a new record comes. That may be empty.
	Sender func(offset int64) draw.Box
}

// Painter is what a screen adds to a row.
type Painter struct {
	// Record draws a record, usually with Row.Cell and Row.Record.
	Record func(r *view.Record, b draw.Box)
	// Absent draws a column without records, inside the log or after its end.
	Absent func(c stage.Column, b draw.Box)
}

// End is where the log ends on the stage.
func (r *Row) End() float32 { return r.x(r.Play.End(r.Log, r.Axis)) }

func (r *Row) x(m stage.Moving) float32 { return r.Axis.X + m.Pos*r.Axis.Pitch }

// Ground is the box of the log. It has room for all columns of the axis.
func (r *Row) Ground() draw.Box {
	const margin, widthLeast = 3, 90
	width := max(r.Axis.Left(r.Axis.End())-r.Box.X, min(widthLeast, r.Box.W))
	return draw.B(r.Box.X-margin, r.Box.Y, width+2*margin, r.Box.H)
}

// Draw draws the log and its columns.
func (r *Row) Draw(p Painter) {
	name, ground := r.In.After.PartName(r.Log.Topic, r.Log.Part), r.Ground()
	log := logview.Log{ID: name, Partition: name, Role: r.Role}
	log.Draw(r.Kit, ground, func() { r.columns(p) })
	if len(r.Log.Has) == 0 { // a note about an empty log has nothing else to point at
		r.Hit(draw.Hit{Box: ui.Target(ground), Line: "select " + name + "/" + r.Log.Node.String(),
			Say: name})
	}
	if asked := r.MissedFetch(); asked.Labels != nil {
		stage.PointAt(r.Kit, r.column(asked.Offset), asked.Labels[0], r.Px)
	}
}

// RecordAt returns the record that a log has at an offset, or nil.
func RecordAt(in *view.Input, l *log.Log, offset int64) (found *view.Record) {
	if segment := l.Holding(offset); segment != nil {
		in.Cache.Each(segment, offset, offset+1, func(r *view.Record) { found = r })
	}
	return found
}

func (r *Row) column(offset int64) draw.Box {
	return draw.B(r.Axis.Left(offset), r.Box.Y, r.Axis.Width(offset), r.Box.H)
}

func (r *Row) columns(p Painter) {
	for _, c := range r.Axis.Cols {
		slot := stage.Slot{Column: r.column(c.From), Fall: r.Fall, Px: r.Px}
		slot.Box = stage.CellIn(slot.Column, !r.In.Cue.Subject.HasAll(), r.In.Compact)
		moves, isPile := r.Moves(c)
		for _, m := range moves {
			if m.Kind == stage.Arrives && r.Sender != nil &&
				r.In.Cue.About(r.Log.Topic, r.Log.Part, m.Record) {
				slot.Sender = r.Sender(m.Record.Offset)
			}
			m.Draw(r.Kit, slot, func(b draw.Box) {
				if m.Record == nil {
					p.Absent(m.Column, b)
				} else {
					p.Record(m.Record, b)
				}
			})
		}
		if isPile {
			for _, pile := range r.Piles(c) {
				pile.Draw(r.Kit, slot, nil)
			}
		}
	}
}

// Record draws the cell of a record with its click target. more is added to its tooltip.
func (r *Row) Record(record *view.Record, c logview.Cell, b draw.Box, more string) {
	cell := r.Present(record, c, more)
	cell.Draw(r.Kit, stage.Slot{Box: b, IsOff: r.Role == logview.Offline}, nil)
}

// Absent draws a record that the log does not have; was is nil if it is unknown.
func (r *Row) Absent(was *view.Record, mark logview.Mark, b draw.Box, tip string) {
	cell := r.Missing(was, mark, tip)
	cell.Draw(r.Kit, stage.Slot{Box: b}, nil)
}

// Cell is the cell of a record, with the marks that the log and its readers give it.
func (r *Row) Cell(record *view.Record) logview.Cell {
	l := r.Log
	c := r.In.Cell(l.Topic, record)
	c.Names = subject.OffsetName(record.Offset)
	c.Quiet = !r.In.Cue.About(l.Topic, l.Part, record)
	c.Dim = r.In.Cue.Dims(l.Topic, l.Part, record)
	mark := func(m logview.Mark, when bool) {
		if when {
			c.Marks |= m
		}
	}
	open := record.Kind == view.KindValue && l.Undecided(record)
	mark(logview.Open, open)
	mark(logview.Aborted, l.Aborted(record))
	mark(logview.Unreadable, r.Pale && !open && record.Kind == view.KindValue &&
		record.Offset >= l.Now.LastStableOffset())
	mark(logview.Selected, r.Selects(&r.In.Select, record.Offset))
	mark(logview.Removed, slices.ContainsFunc(r.In.Cleaned,
		func(q view.Selection) bool { return r.Selects(&q, record.Offset) }))
	c.Marks |= Marks(r.In, l.Node, l.Topic, l.Part, l.After, record.Offset)
	return c
}

// Selects reports whether a selection is the log's record at an offset.
func (r *Row) Selects(q *view.Selection, offset int64) bool {
	isOfLog := q.Node == r.Log.Node && q.Topic == r.Log.Topic && q.Part == r.Log.Part
	return q.Kind == view.SelectRecord && isOfLog && q.ID == offset
}

// Target lets a record be selected in a box.
func (r *Row) Target(record *view.Record, b draw.Box, more string) {
	b = b.Meet(draw.B(0, 0, r.In.W, r.In.H))
	if b.Empty() {
		return
	}
	tip := r.tip(record, more)
	r.Hit(draw.Hit{Box: b, Tip: tip, Say: tip, Line: r.Selecting(r.Log.Node, record.Offset)})
}

// Held is the last record that a log has had at an offset so far; nil if there was none.
func Held(in *view.Input, l *strip.Log, offset int64) *view.Record {
	return HeldUntil(in, l, offset, in.Step.N)
}

// HeldUntil is Held as of the end of a step.
func HeldUntil(in *view.Input, l *strip.Log, offset int64, step int) *view.Record {
	for i := len(in.Copies.Held) - 1; i >= 0; i-- {
		h := &in.Copies.Held[i]
		isOfLog := h.Node == l.Node && h.Topic == l.Topic && h.Part == l.Part
		if h.Offset == offset && h.Step <= step && isOfLog {
			return &h.Record
		}
	}
	return nil
}
