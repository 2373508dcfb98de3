package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// deliveryTime is for how long a running consumer's records are shown on their way, after the poll
// that has returned them.
const deliveryTime = 400 * api.Millisecond

// heldBy lists the latest records that a consumer has received, and reports whether the transaction
// of one is still open. Those that it has yet to process are pale.
func (f *flow) heldBy(r reader) (held []stage.Received, hasUndecided bool) {
	if f.names(partFreshTable) {
		return f.freshTable(), false
	} else if keepsTable(r.member) {
		return f.keptTable(r.member), false
	}
	receipts, pinned := f.in.After.Receipts(r.id), -1
	var pinnedOffset, unprocessed int64
	if r.member != nil {
		unprocessed = f.unprocessed(r.member)
	}
	for i, got := range receipts {
		offset := got.Record.Offset
		done := inTurn(f.delivery(r.id, got), offset-got.From, got.To-got.From)
		isStillInLog := done == 0 && f.live == nil
		if isStillInLog || !f.isWhole && !f.cast.hasPartition(got.TP) {
			continue
		}
		h, isUndecided := f.received(f.in.After.ClusterOf(r.id), got, done)
		h.Dim = h.Dim || int64(len(receipts)-i) <= unprocessed
		hasUndecided = hasUndecided || isUndecided && done == 1
		if f.live != nil && f.isMarked(offset) && (pinned < 0 || offset <= pinnedOffset) {
			pinned, pinnedOffset = len(held), offset
		}
		held = append(held, h)
	}
	if pinned >= 0 {
		held[pinned].IsPinned = true
	}
	if f.names(partTable) {
		return lastValues(held), hasUndecided
	}
	return held, hasUndecided
}

func (c *flowCast) hasPartition(tp api.TP) bool {
	return slices.ContainsFunc(c.partitions, func(p castPartition) bool { return p.tp == tp })
}

// delivery is how far the response with a record has come on its way to the consumer.
func (f *flow) delivery(consumer api.NodeID, got *world.Receipt) float32 {
	if f.live != nil && f.in.Steps == nil {
		since := f.live.Now - f.live.ReadAt(got.Record.At)
		return theme.Clamp(float32(since) / float32(deliveryTime))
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

// source is the command that selects the record from which a copy flies. It is empty if the log is
// nil, or nothing flies.
func (b *draft) source(offset int64) string {
	if b == nil || b.in.Reduced {
		return ""
	}
	return b.row.Selecting(b.lane.Node, offset)
}

// received is a consumer's copy of a record in a cluster. It has the marks of the log's, unless
// another record has taken that offset.
func (f *flow) received(at int, got *world.Receipt, done float32) (h stage.Received,
	isUndecided bool) {
	tp, offset := got.TP, got.Record.Offset
	s := &partition{in: f.in, flow: f, topic: tp.Topic, part: tp.Partition, at: at}
	id, l := longestLog(f.in.After, at, tp)
	if led := s.leaderLog(); led != nil {
		id, l = cluster.PartitionIn(f.in.After, at, tp.Topic, tp.Partition).Leader, led
	}
	h = stage.Received{Cell: s.writtenCell(got.Record), Left: 1 - done}
	isLate := false
	if l != nil && !isSuperseded(got, l) {
		row := &logrow.Row{In: f.in, Log: &strip.Log{Node: id, Topic: tp.Topic, Part: tp.Partition,
			Before: l, After: l, Now: l}}
		r := cmp.Or(logrow.RecordAt(f.in, l, offset), writtenRecord(got.Record))
		h.Cell, isUndecided = f.cellOf(row, r), row.Log.Undecided(r)
		isLate = f.live != nil && h.Marks&logview.Wrong != 0 && s.isReordered(id, l, offset)
	}
	h.ID = "read-" + number(got.Number)
	// A consumer's copy says nothing about its transaction.
	h.Marks &^= logview.Selected | logview.Open | logview.Aborted
	if f.live != nil {
		h.Marks &^= logview.ReadTwice
	}
	if f.live != nil && got.IsRepeat {
		h.Marks |= logview.ReadTwice
	}
	h.Tag = f.damageTag(h.Marks)
	if isLate && h.Marks&logview.Duplicate == 0 {
		h.Tag = f.reorderedTag()
	}
	if done == 1 {
		h.Cell = f.in.Worded(h.Cell)
		return h, isUndecided
	}
	h.From = f.leading(tp, at).source(offset)
	if slices.ContainsFunc(f.in.Step.Events, func(e event.Event) bool {
		_, isRead := view.ReadOf(&e)
		return isRead && e.From == offset
	}) {
		h.Fetch = fetchLines(offset)
	}
	return h, isUndecided
}

// isSuperseded reports whether a log lacks a record for another reason than its cleanup: it ends
// before it, or has its offset from another leader.
func isSuperseded(got *world.Receipt, l *log.Log) bool {
	epoch, _ := l.Epochs.EpochAt(got.Record.Offset)
	isInRange := got.Record.Offset >= l.LogStart
	return got.Record.Offset >= l.EndOffset || isInRange && epoch != got.Record.Epoch
}

// lastValues keeps the last record of each key, in the place of its first.
func lastValues(held []stage.Received) (table []stage.Received) {
	for _, h := range held {
		i := slices.IndexFunc(table, func(old stage.Received) bool {
			return old.Key == h.Key
		})
		if i < 0 {
			table = append(table, h)
			continue
		}
		old := table[i].Cell
		h.Replaces = &old
		table[i] = h
	}
	return table
}
