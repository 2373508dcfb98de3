package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
)

// pinnedColumns keeps in view what matters in a machine's log, and then its newest records. Those
// between them share a column, which counts them.
func (f *flow) pinnedColumns(tp api.TP, w *window) []stage.Column {
	const aheadMost = 2
	ahead := min(f.expected(tp, nil), aheadMost)
	fold := logview.Fold{To: w.end + int64(ahead), Most: w.count}
	for _, offset := range f.namedOffsets(tp) {
		fold.Keep(offset)
	}
	fold.Keep(latest(fold.To, ahead+1)...)
	for _, offset := range slices.Concat(f.bookmarked(tp), f.retried(tp)) {
		fold.Keep(offset)
	}
	for _, offset := range latest(w.end, w.count) {
		if !fold.Keep(offset) {
			break
		}
	}
	if columns := logview.Columns[stage.Column](&fold); len(columns) > 0 {
		return columns
	}
	return []stage.Column{{From: w.end, To: w.end + 1}}
}

// namedOffsets are those of the records that the words under the picture speak of, and then
// one record for each other kind of harm.
func (f *flow) namedOffsets(tp api.TP) []int64 {
	const harmedMax = 2
	worst := worstFirst(f.Damage, tp)
	if !f.live.KeepsHarm || len(worst) == 0 {
		return f.saved[tp]
	}
	var offsets []int64
	for _, r := range worst[0].Records {
		offsets = append(offsets, r.Offset, r.Related)
	}
	offsets = slices.DeleteFunc(offsets, func(offset int64) bool { return offset < 0 })
	offsets = offsets[:min(len(offsets), harmedMax)]
	for i, d := range worst[1:] {
		if isOtherKind := d.Kind != worst[i].Kind; isOtherKind && d.Records[0].Offset >= 0 {
			offsets = append(offsets, d.Records[0].Offset)
		}
	}
	return offsets
}

// bookmarked lists the start of a log that is read, and the offsets that are committed in it.
func (f *flow) bookmarked(tp api.TP) (offsets []int64) {
	for _, r := range f.shownReaders(0, tp) {
		if l := f.leaderLog(0, tp); l != nil && r.Committed() {
			offsets = append(offsets, l.LogStart, r.Offset)
		}
	}
	return offsets
}

// retried lists the newest record that a retry has harmed, and the newest that it has not. After
// them come those without an OK, and then the earlier harms, each with the record that it concerns.
func (f *flow) retried(tp api.TP) []int64 {
	p := f.requester()
	if p == nil {
		return nil
	}
	var harmed, waiting []int64
	for _, d := range slices.Backward(f.World.Damage()) {
		for _, r := range slices.Backward(d.Records) {
			if d.TP == tp && r.Related >= 0 && len(harmed) < liveColumns {
				harmed = append(harmed, r.Offset, r.Related)
			}
		}
	}
	for _, a := range f.World.Attempts(p) {
		if a.Offset >= 0 {
			waiting = append(waiting, a.Offset)
		}
	}
	seen := f.recognisedOffsets()
	first := func(offsets []int64) []int64 { return offsets[:min(len(offsets), 1)] }
	return slices.Concat(first(waiting), first(harmed), waiting, first(seen), harmed)
}
