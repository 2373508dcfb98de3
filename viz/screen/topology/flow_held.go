package topology

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// heldRecord is a record that a consumer has received, or is receiving.
type heldRecord struct {
	cell      logview.Cell
	from      draw.Box // its place in the log; empty if the picture has none
	progress  float32  // of its way from there
	undecided bool     // its transaction is still open
	isRead    bool     // it is a machine's receipt, and so has an offset
	offset    int64
	isLate    bool // a record that was sent after it came first
	// replaces, if set, stands in its place until it has arrived.
	replaces *logview.Cell
}

// heldBy lists the latest records that a consumer has received.
func (f *flow) heldBy(r reader) (held []heldRecord) {
	if f.in.Cue.Parts.Names(partFreshTable) {
		return f.freshTable()
	} else if keepsTable(r.member) {
		return f.keptTable(r.member)
	}
	for _, got := range f.in.After.Receipts(r.id) {
		progress := inTurn(f.delivery(r.id, got), got.Record.Offset-got.From, got.To-got.From)
		isStillInLog := progress == 0 && f.live == nil
		if !isStillInLog && slices.Contains(f.partitions, got.TP) {
			held = append(held, f.received(got, progress))
		}
	}
	if f.in.Cue.Parts.Names(partTable) {
		return lastValues(held)
	}
	return held
}

// delivery is how far the response with a record has come on its way to the consumer.
func (f *flow) delivery(consumer api.NodeID, got *world.Receipt) float32 {
	if f.live != nil && f.in.Steps == nil {
		since := f.live.Now - f.live.ReadAt(got.Record.At)
		return theme.Clamp(float32(since) / float32(DeliveryTime))
	}
	isSame := func(earlier *world.Receipt) bool { return earlier.Number >= got.Number }
	if slices.ContainsFunc(f.in.Before.Receipts(consumer), isSame) {
		return 1
	}
	for i := range f.windows {
		read, isRead := view.ReadOf(&f.in.Step.Events[i])
		if isRead && read.Consumer == consumer && read.TP == got.TP && read.From == got.From {
			return f.progress(i)
		}
	}
	return 1
}

// received is a consumer's copy of a record. It has the marks of the log's, unless another record
// has taken that offset.
func (f *flow) received(got *world.Receipt, progress float32) heldRecord {
	tp, offset := got.TP, got.Record.Offset
	source := replica{tp: tp}
	source.id, source.log = longestLog(f.in.After, tp)
	if l := f.leaderLog(0, tp); l != nil {
		source.id, source.log = cluster.LeaderOf(f.in.After, tp.Topic, tp.Partition), l
	}
	h := heldRecord{cell: f.writtenCell(tp, got.Record), from: f.leading(tp).boxOf(offset),
		progress: progress, isRead: f.live != nil, offset: offset}
	if source.log != nil && !isSuperseded(got, source.log) {
		row := f.rowOf(&source)
		r := cmp.Or(logrow.RecordAt(f.in, source.log, offset), writtenRecord(got.Record))
		h.cell, h.undecided = f.cellOf(row, r), row.Log.Undecided(r)
		h.isLate = f.live != nil && f.isReordered(source.id, tp, source.log, offset)
	}
	h.cell.ID = "read-" + number(got.Number)
	// A consumer's copy says nothing about its transaction.
	h.cell.Marks &^= logview.Selected | logview.Open | logview.Aborted
	if f.live != nil && got.IsRepeat {
		h.cell.Marks |= logview.ReadTwice
	}
	return h
}

// isSuperseded reports whether a log lacks a record for another reason than its cleanup: it ends
// before it, or has its offset from another leader.
func isSuperseded(got *world.Receipt, l *log.Log) bool {
	epoch, _ := l.Epochs.EpochAt(got.Record.Offset)
	isInRange := got.Record.Offset >= l.LogStart
	return got.Record.Offset >= l.EndOffset || isInRange && epoch != got.Record.Epoch
}

// lastValues keeps the last record of each key, in the place of its first.
func lastValues(held []heldRecord) (table []heldRecord) {
	for _, h := range held {
		i := slices.IndexFunc(table, func(old heldRecord) bool {
			return old.cell.Key == h.cell.Key
		})
		if i < 0 {
			table = append(table, h)
			continue
		}
		old := table[i].cell
		h.replaces = &old
		table[i] = h
	}
	return table
}

func (f *flow) heldWidth(held ...heldRecord) (sum float32) {
	for _, h := range held {
		if h.cell.Quiet {
			sum += heldTile + cellGap
		} else {
			sum += f.cell.X + cellGap
		}
	}
	return sum - cellGap
}

// dotsWidth is that of the dots which stand for a consumer's further records.
const dotsWidth = 12

// keepMarked puts dots for a machine's latest records, if they would push the first one that a step
// marks out of view. It returns the remaining records and room.
func (f *flow) keepMarked(held []heldRecord, room draw.Box) ([]heldRecord, draw.Box) {
	first := -1
	for i := 0; f.live != nil && f.in.Steps != nil && i < len(held); i++ {
		if h := &held[i]; h.isRead && f.isMarked(h.offset) &&
			(first < 0 || h.offset <= held[first].offset) {
			first = i
		}
	}
	fits := func() bool { return f.heldWidth(held[first:]...) <= room.W-dotsWidth-2 }
	if first < 0 || fits() || f.heldWidth(held...) <= room.W {
		return held, room
	}
	dots, room := room.CutRight(dotsWidth, 2)
	logview.Gap(f.Kit, dots, 0, f.muted(theme.Body))
	for len(held) > first+1 && !fits() {
		held = held[:len(held)-1]
	}
	return held, room
}

// drawHeld draws as many records as fit. Tiles give way first, and dots stand for earlier records.
func (f *flow) drawHeld(held []heldRecord, room draw.Box) {
	if room.Empty() {
		return
	}
	held, room = f.keepMarked(held, room)
	var dots draw.Box
	for len(held) > 0 && f.heldWidth(held...) > room.W {
		oldest := slices.IndexFunc(held, func(h heldRecord) bool { return h.cell.Quiet })
		if oldest < 0 && dots.Empty() {
			dots, room = room.CutLeft(dotsWidth, 2)
			logview.Gap(f.Kit, dots, 0, f.muted(theme.Body))
		}
		oldest = max(oldest, 0)
		held = slices.Delete(held, oldest, oldest+1)
	}
	for _, h := range held {
		var place draw.Box
		place, room = room.CutLeft(f.heldWidth(h), cellGap)
		if h.progress == 1 {
			f.in.DrawCell(f.Kit, h.cell, place)
			if h.isLate && h.cell.Marks&(logview.Wrong|logview.Duplicate) == logview.Wrong {
				f.nameReordering(&h.cell, place)
			} else {
				f.nameDamage(&h.cell, place)
			}
			continue
		}
		if h.replaces != nil {
			f.in.DrawCell(f.Kit, *h.replaces, place)
		}
		if f.byBroker() && len(f.hosts) > 1 && place.Y > f.Body.Bottom() && !h.from.Empty() {
			f.drawFetchedInPlace(&h, place)
		} else {
			f.fly(h.cell, h.from, place, h.progress)
		}
	}
}
