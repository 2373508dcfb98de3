package world

import (
	"highwater/core/api"
	"highwater/core/internal/audit"
	"highwater/core/record"
)

// Cleanup tells what retention and compaction have done to a replica, which must exist.
func (w *World) Cleanup(broker api.NodeID, tp api.TP) audit.Cleanup {
	l := w.Broker(broker).Replica(tp.Topic, tp.Partition).Log
	return w.observed.audit.CleanupOf(broker, tp, l, func(take func(*record.Record, int32)) {
		Poll(l, true, l.LogStart, func(r *record.Record) bool {
			epoch, _ := l.Epochs.EpochAt(r.Offset)
			take(r, epoch)
			return true
		})
	})
}
