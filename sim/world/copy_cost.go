package world

import (
	"highwater/core/broker"
	"highwater/core/log"
)

// Rounded sizes in bytes. They are constants, so that a limit on memory falls at the same step on
// every machine.
const (
	worldBytes     = 8 << 10 // with its network and its notable events
	nodeBytes      = 1 << 10
	replicaBytes   = 640
	segmentBytes   = 384
	partitionBytes = 256
	batchBytes     = 192
	entryBytes     = 64
)

// CopyCost estimates how many bytes a world takes besides what it shares with an earlier state of
// the same run. A list that has changed is counted whole, since a change copies it.
func (w *World) CopyCost(earlier *World) int64 {
	cost := worldBytes + w.observed.audit.ListedEntries()*entryBytes +
		len(w.Members)*nodeBytes + len(w.Net.Messages)*batchBytes
	for i := range w.Clusters {
		c := &w.Clusters[i]
		if i >= len(earlier.Clusters) || c.Controller != earlier.Clusters[i].Controller {
			for _, topic := range c.Image().Topics {
				cost += (1 + len(topic.Parts)) * partitionBytes
			}
		}
		for _, b := range c.Brokers {
			cost += brokerCost(b, earlier.Broker(b.ID))
		}
	}
	for i, p := range w.Producers {
		if i >= len(earlier.Producers) || p != earlier.Producers[i] {
			cost += producerCost(p)
		}
	}
	for i, m := range w.Makers {
		hasChanged := i >= len(earlier.Makers) || m != earlier.Makers[i]
		for n := 0; hasChanged && n < len(m.Clients); n++ {
			cost += producerCost(&m.Clients[n])
		}
	}
	return int64(cost)
}

func producerCost(p *Producer) int {
	return nodeBytes + (len(p.Client.Batches)+len(p.Client.Calls))*batchBytes +
		len(p.Sends.List)*entryBytes
}

// brokerCost compares a broker with its earlier state, which may be nil.
func brokerCost(b, earlier *broker.Broker) int {
	if b == earlier {
		return 0
	}
	cost := nodeBytes
	for i, r := range b.Replicas {
		var was *broker.Replica
		if earlier != nil && i < len(earlier.Replicas) {
			was = earlier.Replicas[i]
		}
		switch {
		case r == was:
		case was != nil && r.Log == was.Log:
			cost += replicaBytes
		default: // a start reads the batches again, and a new leader can have them truncated
			isRebuilt := was == nil || r.LeaderEpoch != was.LeaderEpoch ||
				b.Tasks.Started != earlier.Tasks.Started
			cost += replicaBytes + logCost(r.Log, isRebuilt)
		}
	}
	return cost
}

// logCost leaves out the batches unless the log is rebuilt: an append does not copy them.
func logCost(l *log.Log, isRebuilt bool) int {
	cost := (len(l.Segments)+len(l.Remote))*segmentBytes + len(l.Producers.Entries)*batchBytes +
		(len(l.Snapshots)+len(l.Doomed))*entryBytes
	if isRebuilt {
		cost += len(l.Epochs.Entries) * entryBytes
		for i := range l.Segments {
			cost += len(l.Segments[i].Batches) * batchBytes
		}
	}
	return cost
}
