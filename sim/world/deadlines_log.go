package world

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/record"
)

// longestWaitMS keeps "for ever", which configs write as the largest number, out of the deadlines.
const longestWaitMS = 100 * 365 * 24 * 3600 * 1000

// logDeadlines returns what a replica may remove first, of each kind.
func logDeadlines(node api.NodeID, r *broker.Replica) (list []Deadline) {
	l := r.Log
	add := func(kind DeadlineKind, offset, startMS, lengthMS int64, config string) {
		if lengthMS < 0 || lengthMS > longestWaitMS {
			return
		}
		d := Deadline{Kind: kind, Node: node, TP: r.TP(), Offset: offset,
			At: api.FromMS(startMS + lengthMS), Length: millis(lengthMS), Config: config}
		for i := range list {
			if list[i].Kind == kind {
				if d.At < list[i].At {
					list[i] = d
				}
				return
			}
		}
		list = append(list, d)
	}
	for i := 0; l.Config.Compact && i < len(l.Segments)-1; i++ {
		for j := range l.Segments[i].Batches {
			b := &l.Segments[i].Batches[j]
			if horizon, stamped := b.DeleteHorizon(); stamped {
				if kind, offset, ok := removable(b); ok {
					keep := l.Config.DeleteRetentionMs
					add(kind, offset, horizon-keep, keep, "delete.retention.ms")
				}
			}
		}
	}
	for _, p := range l.Producers.Entries {
		if p.TxnFirstOffset < 0 {
			offset := p.LastDataOffset()
			if offset < 0 { // its marker has begun a new epoch
				offset = lastBatchOffset(l, p.ID)
			}
			add(ProducerIDExpiry, offset, p.LastTimestamp,
				l.Config.ProducerIDExpirationMs, "producer.id.expiration.ms")
		}
	}
	if s := &l.Segments[0]; l.Config.Delete && s.Size > 0 {
		add(SegmentRetention, s.BaseOffset, s.LargestTimestamp(), l.Config.LocalRetentionMS(),
			retentionConfig(l.Config))
	}
	return list
}

// removable returns the marker or the first tombstone of a batch.
func removable(b *record.Batch) (kind DeadlineKind, offset int64, ok bool) {
	if b.Control() {
		return MarkerRemoval, b.BaseOffset, b.Count > 0
	}
	records, _ := b.Records() // a damaged batch has no tombstone to wait for
	for _, r := range records {
		if r.Value == nil {
			return TombstoneRemoval, r.Offset, true
		}
	}
	return "", 0, false
}

func retentionConfig(c *log.Config) string {
	if c.LocalRetentionMS() != c.RetentionMs {
		return "local.retention.ms"
	}
	return "retention.ms"
}

// lastBatchOffset is where a producer's last batch in a log begins, or -1.
func lastBatchOffset(l *log.Log, producer int64) int64 {
	for i := len(l.Segments) - 1; i >= 0; i-- {
		batches := l.Segments[i].Batches
		for j := len(batches) - 1; j >= 0; j-- {
			if batches[j].ProducerID == producer {
				return batches[j].BaseOffset
			}
		}
	}
	return -1
}
