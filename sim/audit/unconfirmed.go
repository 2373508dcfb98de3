package audit

import (
	"slices"

	"highwater/core/api"
	"highwater/core/log"
)

// writesOf returns the appends of a batch, to any log.
func (s *stream) writesOf(batch api.BatchID) (writes []*Write) {
	if batch > s.maxBatch {
		return nil
	}
	for w := s.latest; w != nil; w = w.previous {
		if w.Batch == batch {
			writes = append(writes, w)
		}
	}
	return writes
}

// BatchFailed notes that an application was told that a batch has failed.
func (a *Audit) BatchFailed(producer api.NodeID, tp api.TP, batch api.BatchID) {
	s := a.stream(a.running(producer), tp)
	if !slices.Contains(s.failed, batch) {
		s.failed = remember(s.failed, batch)
		a.failedWrites = append(slices.Clip(a.failedWrites), s.writesOf(batch)...)
	}
}

// FailedYetWritten counts the records that were reported as failed, and that a leader's log has.
// logOf returns nil for a partition without a leader.
func (a *Audit) FailedYetWritten(logOf func(cluster int, tp api.TP) *log.Log) (n int64) {
	var counted []*Write
	for _, w := range a.failedWrites {
		again := slices.ContainsFunc(counted, func(other *Write) bool {
			return other.process == w.process && other.TP == w.TP && other.Batch == w.Batch
		})
		if l := logOf(w.Cluster, w.TP); !again && l != nil && a.keptIn(w, l) {
			counted = append(counted, w)
			n += w.To - w.From
		}
	}
	return n
}

// DiedInBuffer notes a batch that was waiting to be sent when its producer's process ended. An
// earlier attempt may have reached a log.
func (a *Audit) DiedInBuffer(producer api.NodeID, tp api.TP, batch api.BatchID, records int64) {
	if len(a.stream(a.running(producer), tp).writesOf(batch)) == 0 {
		a.Dropped += records
	}
}

// DeletedUnread lists the offsets below a log's start that a group has not processed, and that do
// not count as skipped yet, because no member has come back to find them gone.
func (a *Audit) DeletedUnread(cluster int, group string, tp api.TP,
	logStart int64) (list []Damage) {
	p := a.progressOf(groupPartition{cluster, group, tp})
	if p == nil || p.cluster != cluster || logStart <= p.origin {
		return nil
	}
	for _, gap := range a.openBelow(p, logStart) {
		list = append(list, Damage{Kind: Skipped, Cluster: cluster, TP: tp, From: gap.from,
			To: gap.to, Count: gap.to - gap.from, Cause: Cause{Group: group}})
	}
	return list
}
