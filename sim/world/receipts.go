package world

import (
	"slices"

	"highwater/core/api"
)

// ReceiptsKept is how many of a consumer's latest records a world remembers.
const ReceiptsKept = 24

// Receipt is a record as a poll has returned it to a consumer. It outlasts the record in the log,
// which retention, compaction or a truncation may remove, and it never changes.
type Receipt struct {
	TP api.TP
	// Record has the time of the poll. Its epoch tells it from a later one at its offset.
	Record DamagedRecord
	// From and To are the consumer's positions before and after the fetch.
	From, To int64
	// Number counts the consumer's receipts, from 1.
	Number int64
	// IsRepeat is set if the consumer or its group has had the record before.
	IsRepeat bool
}

// Receipts returns the latest records that a consumer has got, in their order and across its
// restarts. They must not be changed.
func (w *World) Receipts(consumer api.NodeID) []*Receipt {
	for _, box := range w.observed.inboxes {
		if box.consumer == consumer {
			return box.receipts
		}
	}
	return nil
}

// inbox is shared by the clones of a world, so it is replaced and never edited.
type inbox struct {
	consumer api.NodeID
	receipts []*Receipt
}

// Receive numbers the records of a fetch, and adds them to a consumer's receipts.
func (w *World) Receive(consumer api.NodeID, got []*Receipt) {
	had, last := w.Receipts(consumer), int64(0)
	if len(had) > 0 {
		last = had[len(had)-1].Number
	}
	for i, r := range got {
		r.Number = last + int64(i) + 1
		r.IsRepeat = r.IsRepeat || slices.ContainsFunc(had, r.isOfSameRecord)
	}
	all := slices.Concat(had, got)
	others := slices.DeleteFunc(slices.Clone(w.observed.inboxes),
		func(box inbox) bool { return box.consumer == consumer })
	w.observed.inboxes = append(others,
		inbox{consumer: consumer, receipts: all[max(len(all)-ReceiptsKept, 0):]})
}

func (r *Receipt) isOfSameRecord(other *Receipt) bool {
	return r.TP == other.TP && r.Record.Offset == other.Record.Offset &&
		r.Record.Epoch == other.Record.Epoch
}
