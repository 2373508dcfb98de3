package replica

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/log"
)

// Read is what a leader answers to a follower's fetch of its log (Partition.readRecords). The
// leader epoch has been compared before. Another cluster's copy does not read beyond the high
// watermark.
func Read(l *log.Log, ask api.FetchPart, iso log.Isolation, maxBytes int) api.FetchedPart {
	out := api.FetchedPart{TP: ask.TP, HW: l.HW, LogStart: l.LogStart}
	if ask.LastEpoch != log.UndefinedEpoch {
		epoch, end := l.Epochs.EndOffsetFor(ask.LastEpoch, l.EndOffset)
		switch {
		case end == log.UndefinedOffset || ask.Offset < l.LogStart:
			out.Code = errcode.OffsetOutOfRange
			return out
		case epoch < ask.LastEpoch || end < ask.Offset:
			out.Diverges, out.Epoch, out.EndOffset = true, epoch, end
			return out
		}
	}
	if iso == log.ReadLogEnd && l.OnlyRemote(ask.Offset) {
		// A follower copies nothing that is in the object store; another cluster reads it.
		out.Code = errcode.OffsetMovedToTieredStorage
		return out
	}
	r := l.Fetch(ask.Offset, iso, maxBytes)
	out.Code, out.Batches, out.Size = r.Code, r.Batches, r.Size
	for _, t := range r.Aborted {
		out.Aborted = append(out.Aborted,
			api.AbortedTxn{ProducerID: t.ProducerID, FirstOffset: t.FirstOffset})
	}
	return out
}
