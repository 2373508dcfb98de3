package logrow

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Row is one log in the step that plays. A screen that places the records itself needs no Axis or
// Box, and no Play unless it calls Place.
type Row struct {
	ui.Kit
	In   *view.Input
	Play *strip.Play
	Axis *strip.Axis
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
	// Poles are the offsets before which the cells leave room for a marker.
	Poles []int64
	// CellBox, if set, places a cell in its column.
	CellBox func(column draw.Box) draw.Box
	// Pale is set if records that consumers cannot read yet are marked.
	Pale    bool
	Readers []Reader
	// Expired, if set, reports whether the tombstone at an offset has been kept for long enough.
	Expired func(offset int64) bool
	// Sender, if set, finds the card from which a new record comes. That may be empty.
	Sender func(offset int64) draw.Box
}

// Painter is what a screen adds to a row.
type Painter struct {
	// Record draws a record, usually with Row.Cell and Row.Record.
	Record func(r *view.Record, b draw.Box)
	// Absent draws a column without records, inside the log or after its end.
	Absent func(c strip.Column, b draw.Box)
}

// End is where the log ends on the stage.
func (r *Row) End() float32 { return r.x(r.Play.End(r.Log, r.Axis)) }

// TrackEnd is like End, but holds the whole pile in which the log ends.
func (r *Row) TrackEnd() float32 {
	end := min(r.Log.Before.EndOffset, r.Log.After.EndOffset)
	for _, c := range r.Axis.Cols {
		if c.From < end && end < c.To {
			return max(r.End(), r.Axis.Left(c.To))
		}
	}
	return r.End()
}

func (r *Row) x(m strip.Mark) float32 { return r.Axis.X + m.Pos*r.Axis.Pitch }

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
	r.drawMissedFetch()
}

// cellIn is the box of a cell in its column. The margins give way before the words do.
func (r *Row) cellIn(column draw.Box) draw.Box {
	const tight, roomy, long, low, high = 66, 90, 140, 44, 58
	const tileLeast, tileRoomy = 12, 33
	ease := theme.Phase(column.W, tight, roomy)
	if !r.In.Cue.Subject.HasAll() && column.W < tileRoomy {
		ease = theme.Phase(column.W, tileLeast, tileRoomy)
	} else if column.W > long {
		ease = 0
	}
	above := draw.Lerp(logview.LogPaddingLeast, logview.LogPadding-1,
		theme.Phase(column.H, low, high))
	if r.In.Compact {
		above = logview.LogPaddingLeast
	}
	return column.Pad(min(draw.Lerp(1.25, logview.RecordGap/2, ease), column.W/6), above)
}

// DrawWindow draws the columns of a log of any length, without a track. It reads only the offsets
// that have a column of their own, so Absent gets the folded ones. New records fade in by progress.
func (r *Row) DrawWindow(progress float32, p Painter) {
	l := r.Log
	for _, c := range r.Axis.Cols {
		record := RecordAt(r.In, l.After, c.From)
		if record == nil || !c.Single() || c.From < l.After.LogStart {
			continue
		}
		l.Has = append(l.Has, record)
		if c.From < l.Before.EndOffset {
			l.Had = l.Has
		}
	}
	r.Play, r.Still = &strip.Play{T: progress}, true
	r.columns(p)
}

// RecordAt returns the record that a log has at an offset, or nil.
func RecordAt(in *view.Input, l *log.Log, offset int64) (found *view.Record) {
	if segment := l.Holding(offset); segment != nil {
		in.Cache.Each(segment, offset, offset+1, func(r *view.Record) { found = r })
	}
	return found
}

func (r *Row) clearOfPoles(c strip.Column, cell draw.Box) draw.Box {
	const clearance, widthLeast = 4, 16
	if cell.W >= widthLeast && slices.Contains(r.Poles, c.From) {
		_, cell = cell.CutLeft(clearance, 0)
	}
	if cell.W >= widthLeast && slices.Contains(r.Poles, c.To) {
		cell.W -= clearance
	}
	return cell
}

func (r *Row) columns(p Painter) {
	b, l := r.Box, r.Log
	for _, c := range r.Axis.Cols {
		column := draw.B(r.Axis.Left(c.From), b.Y, r.Axis.Width(c.From), b.H)
		cell := r.clearOfPoles(c, r.cellIn(column))
		if r.CellBox != nil {
			cell = r.CellBox(column)
		}
		switch had, has := l.Had.Within(c), l.Has.Within(c); {
		case c.Single():
			r.Place(p, c.From, cell)
		case r.Axis.Elides:
			r.drawEllipsis(c, column)
		case had+has == 0:
			p.Absent(c, cell)
		case has == 1 && had <= 1: // one record needs no pile
			first := slices.IndexFunc(l.Has,
				func(x *view.Record) bool { return x.Offset >= c.From })
			r.Place(p, l.Has[first].Offset, cell)
		case r.NamesPile(c):
			r.drawNamedPile(c, cell)
		case !r.In.Cue.Subject.HasAll():
			quiet := draw.Fill(r.T.Card.Mix(r.T.Mute, 0.25)).Edged(r.T.Card, 1).Round(5)
			r.Play.Pile(r.Kit, l, c, column.Pad(0, b.H/12), r.Fall, quiet, theme.Body)
		default:
			r.Play.Pile(r.Kit, l, c, column, r.Fall, r.T.Plain.Style(1, 5), r.Px)
		}
	}
}

// Place draws what the log has at an offset, had there, or lacks.
func (r *Row) Place(p Painter, o int64, b draw.Box) {
	had, has := r.Log.Had.At(o), r.Log.Has.At(o)
	absent := func() { p.Absent(strip.Column{From: o, To: o + 1}, b) }
	out := r.Play.Goes(r.Log, o)
	switch same := strip.Same(had, has); {
	case same && has != nil:
		p.Record(has, b)
		return
	case same && r.copiesGap(o):
		r.Faded(r.Play.Comes(r.Log, o), absent)
	case same:
		absent()
	case has == nil && out > goneAt:
		r.Faded(theme.Phase(out, goneAt, 1), absent)
	}
	if had != nil && out < goneAt {
		r.leave(p, had, b, out/goneAt)
	}
	if cut, _ := r.Play.Cut(r.Log); has != nil && had != nil && o < cut { // rewritten in place
		r.Faded(out, func() { p.Record(has, b) })
	} else if has != nil {
		r.arrive(p, has, b)
	}
}

// copiesGap reports whether the log's end passes an empty offset at which it has missed nothing.
func (r *Row) copiesGap(o int64) bool {
	isPassed := o >= r.Log.Before.EndOffset && o < r.Log.After.EndOffset
	return isPassed && (r.In.Copies == nil ||
		r.In.Copies.MissOf(r.Log.Node, r.Log.Topic, r.Log.Part, o, r.In.Step.N) == nil)
}

// goneAt is the share of its time in which a record leaves. Only then does its hole appear.
const goneAt = 0.85

// leave draws a record that falls off with the end of the log, or else shrinks into its hole.
func (r *Row) leave(p Painter, record *view.Record, b draw.Box, t float32) {
	const fall, shrink = 0.7, 0.2 // of the cell's size
	if to, _ := r.Play.Cut(r.Log); record.Offset >= to {
		b.Y += t * b.H * fall
	} else {
		b = b.Pad(t*b.W*shrink, t*b.H*shrink)
	}
	r.Faded(min(1-theme.In(t), 0.999), func() { p.Record(record, b) })
}

// arrive draws a record that is coming to the log. One of the subject flies in from its producer.
func (r *Row) arrive(p Painter, record *view.Record, b draw.Box) {
	l := r.Log
	t := r.Play.Comes(l, record.Offset)
	card, sent := r.In.Sender(l.Node, l.Topic, l.Part, record.Offset)
	if r.Sender != nil {
		card = r.Sender(record.Offset)
		sent = !card.Empty()
	}
	switch {
	case r.Still:
		r.Faded(t, func() { p.Record(record, b) })
	case sent && t > 0 && t < 1 && r.In.Cue.About(l.Topic, l.Part, record):
		from := b.Shift(card.Mid().X-b.Mid().X, card.Mid().Y-b.Mid().Y)
		nodeview.InFlight(r.Kit, func() { p.Record(record, from.Lerp(b, t)) })
	default:
		strip.Arrive(r.Kit, b, r.Fall, t, func(b draw.Box) { p.Record(record, b) })
	}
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

// Record draws the cell of a record with its click target. more is added to its tooltip.
func (r *Row) Record(record *view.Record, c logview.Cell, b draw.Box, more string) {
	const diamondLeast = 38 // the height of a diamond with its name under it
	switch word, _ := logview.Sign(r.T, c.Kind); {
	case word == "" || c.Quiet:
	case b.H < diamondLeast && logview.Holds(r.T, b, word):
		c.Relabel(word)
		c.Kind, c.Tint = logview.Value, theme.Pair{Fill: r.T.Card, Edge: r.T.Ink}
	case r.Role == logview.Offline:
		plate := draw.Fill(r.T.Paper).Round(logview.Radius(b)) // a marker's name has no ground
		r.At(draw.Boxes, func() { r.Rect(b, plate) })
	}
	r.In.DrawCell(r.Kit, c, b)
	r.Target(record, ui.Target(b), more)
}

// Target lets a record be selected in a box.
func (r *Row) Target(record *view.Record, b draw.Box, more string) {
	b = b.Meet(draw.B(0, 0, r.In.W, r.In.H))
	if b.Empty() {
		return
	}
	var tip string
	if !r.In.Bare { // which has no tips
		tip = strings.TrimSpace(r.In.TipOf(record) + "\n" + more)
	}
	r.Hit(draw.Hit{Box: b, Tip: tip, Say: tip,
		Line: "select " + r.In.After.PartName(r.Log.Topic, r.Log.Part) + "/" +
			r.Log.Node.String() + "/" + strconv.FormatInt(record.Offset, 10)})
}

// Absent draws a record that the log does not have; was is nil if it is unknown.
func (r *Row) Absent(was *view.Record, mark logview.Mark, b draw.Box, tip string) {
	c := logview.Cell{Quiet: !r.In.Cue.Subject.HasAll()}
	if was != nil {
		c, tip = r.In.Cell(r.Log.Topic, was), r.In.TipOf(was)+"\n"+tip
		c.Names = subject.OffsetName(was.Offset)
		c.Quiet = !r.In.Cue.About(r.Log.Topic, r.Log.Part, was)
	}
	c.Marks = mark
	if was != nil && !c.Quiet {
		r.caption(&c, b)
	}
	r.In.DrawCell(r.Kit, c, b)
	r.Hit(draw.Hit{Box: b, Tip: tip, Say: tip})
}

// caption says in a gap of the subject what has happened to its record.
func (r *Row) caption(c *logview.Cell, b draw.Box) {
	sign, _ := logview.Sign(r.T, c.Kind)
	name, missed := sign, sign
	if c.Kind == logview.Tombstone {
		name, missed = r.In.Say("cell.tombstone"), r.In.Say("cell.the-delete")
	}
	switch {
	case sign != "" && !logview.Holds(r.T, b, sign): // it keeps its diamond
	case name != "" && c.Marks&logview.Missed != 0:
		c.Caption = [2]string{r.In.Say("cell.missed"), missed}
		if !logview.Holds(r.T, b, c.Caption[0]) { // a marker's name alone would say the opposite
			c.Caption = [2]string{r.In.Say("cell.missed-short"), name}
		}
	case c.Marks&logview.Removed == 0:
	case c.Kind == logview.Tombstone && r.Coordinated: // its key tells it from those that stay
		c.Note = r.In.Say("cell.removed")
	case name != "":
		if logview.Holds(r.T, b, name) {
			c.Relabel(name)
			c.Kind, c.Note = logview.Value, r.In.Say("cell.expired")
			if r.Coordinated {
				c.Note = r.In.Say("cell.removed")
			}
		}
	default:
		c.Note = r.In.Say("replicas.cleaned")
	}
}

// Gap draws the place of a removed record without words.
func (r *Row) Gap(was *view.Record, b draw.Box, tip string) {
	c := logview.Cell{ID: fmt.Sprint(was.Offset), Marks: logview.Removed,
		Names: subject.OffsetName(was.Offset), Quiet: !r.In.Cue.About(r.Log.Topic, r.Log.Part, was)}
	r.In.DrawCell(r.Kit, c, b)
	tip = r.In.TipOf(was) + "\n" + tip
	r.Hit(draw.Hit{Box: b, Tip: tip, Say: tip})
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
