package world

import (
	"highwater/core/api"
	"highwater/core/producer"
)

// Pending is the number of sends whose result the application still waits for.
func (p *Producer) Pending() int64 {
	if p.Client.Closed {
		return 0
	}
	return p.Client.Pending()
}

// Abandoned is the number of sends that had no result when their process ended.
func (p *Producer) Abandoned() int64 { return p.Sent - p.Acked - p.Failed - p.Pending() }

// ObstacleOf is what holds up a producer's writes now, in the first partition that has an obstacle.
func (w *World) ObstacleOf(p *Producer) Obstacle {
	for i := range p.Client.Partitions {
		if o := w.writeObstacle(p, p.Client.Partitions[i].TP); o.Reason != "" {
			return o
		}
	}
	return Obstacle{}
}

// LongestAck is the longest time that any batch has waited for its acknowledgement, or still does.
func (w *World) LongestAck() api.Span {
	longest := w.observed.audit.LongestAnswer()
	for _, p := range w.Producers {
		for i := range p.Client.Batches {
			if b := &p.Client.Batches[i]; b.Final == producer.Pending && !p.Client.Closed {
				longest = max(longest, api.Span(w.Now-b.CreatedAt))
			}
		}
	}
	return longest
}

// IsAcknowledged reports whether a broker's record was reported as written, and is not lost.
func (w *World) IsAcknowledged(broker api.NodeID, tp api.TP, offset int64) bool {
	r := w.Broker(broker).Replica(tp.Topic, tp.Partition)
	if r == nil {
		return false
	}
	epoch, _ := r.Log.Epochs.EpochAt(offset)
	return w.observed.audit.IsWritten(broker.Cluster(), tp, offset, epoch)
}
