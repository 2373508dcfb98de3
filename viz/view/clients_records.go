package view

import (
	"fmt"
	"slices"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

const (
	heldWidthLeast = 64 // of a cell, in points
	heldMost       = 3  // cells; a longer reading is told in words
)

// heldCell is a record that a consumer has received, or a key that it has not found.
type heldCell struct {
	cell   logview.Cell
	offset int64 // -1 for a key that it has not found
}

// withoutFiller narrows each write to the subject's offsets. One that has none is dropped, with the
// attempts that led to it and its acknowledgement.
func (c *Clients) withoutFiller(actions []*Action) (kept []*Action) {
	if c.in.Cue.Subject.HasAll() {
		return actions
	}
	var settled int // how many of the kept actions no later write can take back
	var filler bool
	for _, a := range actions {
		switch {
		case a.Kind == Wrote:
			records := c.subjectRecords(a, c.in.Cue.End)
			if filler = len(records) == 0; filler {
				kept = kept[:settled]
				continue
			}
			narrowed := *a
			narrowed.First, narrowed.Last = records[0].Offset, records[len(records)-1].Offset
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
func (c *Clients) subjectRecords(a *Action, w *world.World) (records []Record) {
	add := func(r *Record) {
		if r.Kind <= KindTombstone && c.in.Cue.About(a.Topic, a.Part, r) {
			records = append(records, *r)
		}
	}
	if a.Kind != Wrote || c.in.Copies == nil {
		c.in.Cache.eachIn(cluster.Log(w, a.Broker, a.Topic, a.Part), a.First, a.Last+1, add)
		return records
	}
	for i := range c.in.Copies.Held { // the log may have lost them since
		h := &c.in.Copies.Held[i]
		if h.Step == a.Step && h.Node == a.Broker && h.Topic == a.Topic && h.Part == a.Part &&
			a.First <= h.Offset && h.Offset <= a.Last {
			add(&h.Record)
		}
	}
	return records
}

// received is what a consumer holds of the subject after a read: the latest value of each key or,
// if it keeps no table, the records themselves.
func (c *Clients) received(a *Action, w *world.World) (held []heldCell) {
	consumer := cluster.Consumer(w, a.Client)
	if consumer == nil || consumer.Reading.Keys == 0 || consumer.Reading.Keys > world.RowsMax {
		l := cluster.Log(w, a.Broker, a.Topic, a.Part)
		for _, r := range c.subjectRecords(a, w) {
			if !Aborted(l, &r) {
				held = append(held, heldCell{cell: c.in.Cell(a.Topic, &r), offset: r.Offset})
			}
		}
	} else {
		held = c.tableCells(a, consumer.Reading.Rows, w)
	}
	if len(held) > heldMost || a.Rereads > 0 {
		return nil
	}
	return held
}

// tableCells are the subject's rows of a consumer's table. Without any, a consumer that has read
// from the beginning shows that it lacks the subject's key.
func (c *Clients) tableCells(a *Action, rows []world.Row, w *world.World) (held []heldCell) {
	inLog := c.subjectRecords(a, w)
	for _, row := range rows {
		r := Record{Offset: row.Offset, Key: row.Key, Value: row.Value}
		if c.in.Cue.About(a.Topic, a.Part, &r) ||
			slices.ContainsFunc(inLog, func(x Record) bool { return x.Offset == r.Offset }) {
			held = append(held, heldCell{cell: c.in.Cell(a.Topic, &r), offset: r.Offset})
		}
	}
	if len(held) > 0 || c.in.Cue.Subject == nil {
		return held
	}
	keys := c.in.Cue.Subject.Keys
	if len(keys) != 1 || a.First > 0 ||
		slices.ContainsFunc(rows, func(row world.Row) bool { return row.Key == keys[0].Name }) {
		return held
	}
	lacking := logview.Cell{Marks: logview.Removed,
		Caption: [2]string{keys[0].Name, c.in.Say("clients.not-found")}}
	return []heldCell{{cell: lacking, offset: -1}}
}

// heldWidth is the width that cells need in a row.
func (c *Clients) heldWidth(held ...heldCell) (width float32) {
	for _, h := range held {
		width += max(h.cell.Width(c.in.Theme, theme.Body), heldWidthLeast)
	}
	return width
}

// arriving is what a consumer holds after a read that has come the share t of its way.
func (c *Clients) arriving(k ui.Kit, a *Action, t float32, target Target) (list []nodeview.Held) {
	for _, h := range c.received(a, c.in.After) {
		held := nodeview.Held{Cell: h.cell, Progress: t, Share: c.heldWidth(h) / heldWidthLeast}
		if t < 1 && h.offset >= 0 {
			slot, _ := target(a)
			held.From = c.cellBox(k, a, h.offset, slot)
		}
		list = append(list, held)
	}
	return list
}

// cellBox is where the picture has a record of the log that an action concerns, or else the slot.
func (c *Clients) cellBox(k ui.Kit, a *Action, offset int64, slot draw.Box) draw.Box {
	line := fmt.Sprintf("select %s/%s/%d", c.in.After.PartName(a.Topic, a.Part), a.Broker, offset)
	for _, hit := range slices.Backward(k.Hits) {
		if hit.Line == line {
			return hit.Box
		}
	}
	return slot
}
