package cleaner

import (
	"slices"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
)

// Hold says why a log still has a tombstone, or a record that a pass over all of it would remove.
type Hold struct {
	// RecordVerdict is that of such a pass.
	RecordVerdict
	// Reach is the offset that a pass has to read for it: that of its successor, or its own.
	Reach int64
	// By is a bound or the reason of the log's Choice, or the reason for which a pass keeps it. It
	// is why.None if the next pass removes it.
	By why.Why
}

// Holds lists those of a log by offset. It compares two passes, and changes nothing: the one that
// could run now, and one that no bound stops.
func Holds(l *log.Log, s Settings, now int64) (holds []Hold) {
	possible := map[int64]RecordVerdict{}
	c := Walk(l, s, now, eachRecord(func(v RecordVerdict) { possible[v.Offset] = v })).Choice
	unbounded(l, s, now, eachRecord(func(v RecordVerdict) {
		h := Hold{RecordVerdict: v, Reach: v.Offset}
		next, isRead := possible[v.Offset]
		goes := isRead && !next.Keep
		if goes {
			h.RecordVerdict = next
		}
		if h.Why == why.RecordSuperseded {
			h.Reach = h.A
		}
		switch {
		case h.Why == why.RecordNewest, h.Why == why.RecordKeyNotDirty, h.Offset < l.LogStart:
			return
		case !l.Config.CleanerEnabled:
			h.By = why.CleanerDisabled
		case !goes && h.Reach >= c.FirstUncleanable:
			h.By = c.BoundBy
		case h.Keep && h.Why != why.TombstoneGetsHorizon && h.Why != why.EvidenceNotClean:
			h.By = h.Why
		case !c.Eligible:
			h.By = c.Why
		case !isRead || next.Why == why.RecordNotExamined:
			h.By = why.BoundByFullMap
		case !goes:
			h.By = next.Why
		}
		holds = append(holds, h)
	}))
	return holds
}

// unbounded decides a pass as if the active segment had rolled, and all of the log were dirty.
func unbounded(l *log.Log, s Settings, now int64, visit Visitor) {
	whole := l.Clone()
	if l.ActiveSegment().Size > 0 {
		whole.Segments = append(slices.Clip(l.Segments), log.Segment{BaseOffset: l.EndOffset})
	}
	s.Slots = 0
	p := newPass(whole, s, now, false, visit)
	p.plan.Choice = Choice{FirstDirty: l.LogStart, Bound: l.EndOffset, BoundSegment: -1,
		FirstUncleanable: l.EndOffset, CleanableBytes: l.SizeInBytes()}
	p.run()
}

// eachRecord hears the verdict on each data record.
func eachRecord(visit func(RecordVerdict)) Visitor {
	return func(b *record.Batch, v *BatchVerdict) {
		for i := 0; i < len(v.Records) && !b.Control(); i++ {
			visit(v.Records[i])
		}
	}
}
