package view

import (
	"fmt"
	"slices"

	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const (
	heldHeight = 42 // of a cell, in points
	heldMost   = 3  // cells; a longer reading is told in words
)

// heldCell is a record that a consumer has received, or a key that it has not found.
type heldCell struct {
	cell   logview.Cell
	offset int64 // -1 for a key that it has not found
}

// withoutFiller narrows each write to the subject's offsets. One that has none is dropped, with the
// attempts that led to it and its acknowledgement.
func (in *Input) withoutFiller(actions []*Action) (kept []*Action) {
	if in.Cue.Spotlight.HasAll() {
		return actions
	}
	var settled int // how many of the kept actions no later write can take back
	var filler bool
	for _, a := range actions {
		switch {
		case a.Kind == Wrote:
			records := in.subjectRecords(a, in.Cue.End)
			filler = len(records) == 0
			if filler {
				kept = kept[:settled]
				continue
			}
			narrowed := *a
			narrowed.First, narrowed.Last = records[0].Offset, records[len(records)-1].Offset
			deletes := slices.DeleteFunc(records,
				func(r Record) bool { return r.Kind != KindTombstone })
			if len(deletes) == 1 {
				narrowed.deleted = deletes[0].Key
			}
			kept = append(kept, &narrowed)
		case a.Kind != Acknowledged || !filler:
			kept = append(kept, a)
		}
		if a.Kind != Sending && a.Kind != Rejected {
			settled = len(kept)
		}
	}
	return kept
}

// subjectRecords are the records of the subject among the offsets of an action.
func (in *Input) subjectRecords(a *Action, w *world.World) (records []Record) {
	add := func(r *Record) {
		if r.Kind <= KindTombstone && !in.Cue.Dims(a.Topic, a.Part, r) {
			records = append(records, *r)
		}
	}
	if a.Kind != Wrote || in.Copies == nil {
		in.Cache.eachIn(cluster.Log(w, a.Broker, a.Topic, a.Part), a.First, a.Last+1, add)
		return records
	}
	for i := range in.Copies.Held { // the log may have lost them since
		h := &in.Copies.Held[i]
		if h.Step == a.Step && a.writesTo(h.Node, h.Topic, h.Part) && a.covers(h.Offset) {
			add(&h.Record)
		}
	}
	return records
}

// received is what a consumer holds of the subject after a read: the latest value of each key or,
// if it keeps no table, the records themselves.
func (in *Input) received(a *Action, w *world.World) (held []heldCell) {
	if a == nil || a.Kind != Consumed {
		return nil
	}
	consumer := cluster.Consumer(w, a.Client)
	if consumer == nil || consumer.Reading.Keys == 0 || consumer.Reading.Keys > world.RowsMax {
		l := cluster.Log(w, a.Broker, a.Topic, a.Part)
		for _, r := range in.subjectRecords(a, w) {
			if !Aborted(l, &r) {
				held = append(held, heldCell{cell: in.Cell(a.Topic, &r), offset: r.Offset})
			}
		}
	} else {
		held = in.tableCells(a, consumer.Reading.Rows, w)
	}
	if len(held) > heldMost || a.Rereads > 0 {
		return nil
	}
	return held
}

// tableCells are the subject's rows of a consumer's table. Without any, a consumer that has read
// from the beginning shows that it lacks the subject's key.
func (in *Input) tableCells(a *Action, rows []world.Row, w *world.World) (held []heldCell) {
	inLog := in.subjectRecords(a, w)
	for _, row := range rows {
		r := Record{Offset: row.Offset, Key: row.Key, Value: row.Value}
		if !in.Cue.Dims(a.Topic, a.Part, &r) ||
			slices.ContainsFunc(inLog, func(x Record) bool { return x.Offset == r.Offset }) {
			held = append(held, heldCell{cell: in.Cell(a.Topic, &r), offset: r.Offset})
		}
	}
	if len(held) > 0 || in.Cue.Spotlight == nil {
		return held
	}
	keys := in.Cue.Spotlight.Keys
	if len(keys) != 1 || a.First > 0 ||
		slices.ContainsFunc(rows, func(row world.Row) bool { return row.Key == keys[0].Name }) {
		return held
	}
	lacking := logview.Cell{Marks: logview.Removed,
		Caption: [2]string{keys[0].Name, in.Say("clients.not-found")}}
	return []heldCell{{cell: lacking, offset: -1}}
}

// heldWidth is the width that cells need in a row.
func (in *Input) heldWidth(held ...heldCell) (width float32) {
	for _, h := range held {
		width += max(h.cell.Width(in.Theme, theme.Body), logview.RecordWidth)
	}
	return width
}

// arrival is a record on its way from a log to a consumer.
type arrival struct {
	heldCell
	from     draw.Box // empty if it has no place in the log
	progress float32
}

// arriving is what a consumer holds after a read that has come the share t of its way.
func (c *Clients) arriving(k ui.Kit, a *Action, t float32) (list []arrival) {
	for _, h := range c.in.received(a, c.in.After) {
		held := arrival{heldCell: h, progress: min(t, 1)}
		if t < 1 && h.offset >= 0 && !c.in.Reduced {
			held.from = c.cellBox(k, a, h.offset)
		}
		list = append(list, held)
	}
	return list
}

// drawHeld draws a consumer's records in the middle of a box.
func (c *Clients) drawHeld(k ui.Kit, held []arrival, b draw.Box) {
	const gap = 4
	var total float32
	for _, h := range held {
		total += c.in.heldWidth(h.heldCell)
	}
	if total == 0 || b.Empty() {
		return
	}
	scale := min(b.W/total, 1)
	b = b.Pad(0, max(b.H-heldHeight, 0)/2)
	for _, h := range held {
		var place draw.Box
		place, b = b.CutLeft(float32(scale*c.in.heldWidth(h.heldCell))-gap, gap)
		if h.from.Empty() {
			k.Faded(h.progress, func() { h.cell.Draw(k, place) })
		} else {
			nodeview.InFlight(k, func() {
				h.cell.Draw(k, h.from.Lerp(place,
					theme.InOut(h.progress)))
			})
		}
	}
}

// cellBox is where the picture has a record of the log that an action concerns; empty if nowhere.
func (c *Clients) cellBox(k ui.Kit, a *Action, offset int64) draw.Box {
	line := fmt.Sprintf("select %s/%s/%d", c.in.After.PartName(a.Topic, a.Part), a.Broker, offset)
	for _, hit := range slices.Backward(k.Hits) {
		if hit.Line == line {
			return hit.Box
		}
	}
	return draw.Box{}
}
