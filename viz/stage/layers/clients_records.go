package layers

import (
	"fmt"
	"slices"

	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// heldMost is how many cells a card has. A longer reading is told in words.
const heldMost = 3

// heldCell is a record that a consumer has received, or a key that it has not found.
type heldCell struct {
	cell   logview.Cell
	offset int64 // -1 for a key that it has not found
}

// withoutFiller narrows each write to the subject's offsets. One that has none is dropped, with the
// attempts that led to it and its acknowledgement.
func (in clientsAt) withoutFiller(actions []*action) (kept []*action) {
	if in.Cue.Spotlight.HasAll() {
		return actions
	}
	var settled int // how many of the kept actions no later write can take back
	var filler bool
	for _, a := range actions {
		switch {
		case a.Kind == view.Wrote:
			records := in.subjectRecords(a, in.Cue.End)
			filler = len(records) == 0
			if filler {
				kept = kept[:settled]
				continue
			}
			narrowed := *a
			narrowed.First, narrowed.Last = records[0].Offset, records[len(records)-1].Offset
			deletes := slices.DeleteFunc(records,
				func(r view.Record) bool { return r.Kind != view.KindTombstone })
			if len(deletes) == 1 {
				narrowed.deleted = deletes[0].Key
			}
			kept = append(kept, &narrowed)
		case a.Kind != view.Acknowledged || !filler:
			kept = append(kept, a)
		}
		if a.Kind != view.Sending && a.Kind != view.Rejected {
			settled = len(kept)
		}
	}
	return kept
}

// subjectRecords are the records of the subject among the offsets of an action.
func (in clientsAt) subjectRecords(a *action, w *world.World) (records []view.Record) {
	add := func(r *view.Record) {
		if r.Kind <= view.KindTombstone && !in.Cue.Dims(a.Topic, a.Part, r) {
			records = append(records, *r)
		}
	}
	if a.Kind != view.Wrote || in.Copies == nil {
		in.Cache.EachIn(cluster.Log(w, a.Broker, a.Topic, a.Part), a.First, a.Last+1, add)
		return records
	}
	for i := range in.Copies.Held { // the log may have lost them since
		h := &in.Copies.Held[i]
		if h.Step == a.Step && a.WritesTo(h.Node, h.Topic, h.Part) && a.Covers(h.Offset) {
			add(&h.Record)
		}
	}
	return records
}

// received is what a consumer holds of the subject after a read: the latest value of each key or,
// if it keeps no table, the records themselves.
func (in clientsAt) received(a *action, w *world.World) (held []heldCell) {
	if a == nil || a.Kind != view.Consumed {
		return nil
	}
	consumer := cluster.Consumer(w, a.Client)
	if consumer == nil || consumer.Reading.Keys == 0 || consumer.Reading.Keys > world.RowsMax {
		l := cluster.Log(w, a.Broker, a.Topic, a.Part)
		for _, r := range in.subjectRecords(a, w) {
			if !view.Aborted(l, &r) {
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
func (in clientsAt) tableCells(a *action, rows []world.Row, w *world.World) (held []heldCell) {
	inLog := in.subjectRecords(a, w)
	for _, row := range rows {
		r := view.Record{Offset: row.Offset, Key: row.Key, Value: row.Value}
		if !in.Cue.Dims(a.Topic, a.Part, &r) ||
			slices.ContainsFunc(inLog, func(x view.Record) bool { return x.Offset == r.Offset }) {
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
func (in clientsAt) heldWidth(held ...heldCell) (width float32) {
	for _, h := range held {
		width += stage.TrayWidth(in.Theme, h.cell)
	}
	return width
}

// tray is what a consumer holds after a read that has come a share of its way. The read may be nil.
func (in clientsAt) tray(a *action, done float32) (tray []stage.Received) {
	for _, h := range in.received(a, in.After) {
		held := stage.Received{Cell: h.cell, Left: 1 - min(done, 1)}
		if done < 1 && h.offset >= 0 && !in.Reduced {
			held.From = fmt.Sprintf("select %s/%s/%d", in.After.PartName(a.Topic, a.Part), a.Broker,
				h.offset)
		}
		tray = append(tray, held)
	}
	return tray
}
