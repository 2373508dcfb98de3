package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/txn"
	"highwater/core/why"
	"highwater/sim/audit"
)

// These obstacles lie in a client or in its transaction, and not in the partition.

// HasDroppedMetadata reports whether a producer has had a topic's metadata, and has forgotten it in
// a rebootstrap (KIP-899).
func (p *Producer) HasDroppedMetadata(topic int32) bool {
	t, isUsed := p.Client.Topic(topic)
	return isUsed && !t.Known && t.Partitions > 0
}

// sampleBlockedSend notes a send that waits for metadata, in those of its possible partitions for
// which no batch has been sampled.
func (w *World) sampleBlockedSend(p *Producer, sampled Period, batched []api.TP) {
	calls := p.Client.Calls
	if p.Client.Closed || len(calls) == 0 || calls[0].Blocked != why.WaitMetadata {
		return
	}
	call := &calls[0]
	o := Obstacle{Reason: "no-metadata", Config: "max.block.ms", Value: p.Client.Config.MaxBlockMS}
	hasDropped := p.HasDroppedMetadata(call.TP.Topic)
	if hasDropped {
		o.Reason = "dropped-metadata"
	}
	span := api.Span(sampled.To - sampled.From)
	sampled.From = max(sampled.From, call.StartedAt)
	for n := range w.partitionsOf(clusterTopic{cluster: p.Cluster, topic: call.TP.Topic}) {
		tp := api.TP{Topic: call.TP.Topic, Partition: n}
		isPossible := call.TP.Partition == n || call.TP.Partition == api.AnyPartition
		if !isPossible || slices.Contains(batched, tp) {
			continue
		}
		flow := audit.Flow{Client: p.Client.Name, TP: tp}
		w.EditAudit().Held(flow, sampled, o)
		if hasDropped { // the outage stalls its writes, as it would stall a batch
			w.EditAudit().Waiting(flow, call.StartedAt, sampled.To, span, w.writeObstacle(p, tp))
		}
	}
}

// transactions lists those that the running coordinators of a cluster have.
func (w *World) transactions(cluster int) (list []*txn.Metadata) {
	for _, b := range w.Clusters[cluster].Brokers {
		if !b.Up || b.Txn == nil {
			continue
		}
		for _, shard := range b.Txn.Shards {
			for i := range shard.Txns {
				list = append(list, &shard.Txns[i])
			}
		}
	}
	return list
}

// AwaitsMarkers reports whether the outcome of a producer's transaction is decided, and its
// coordinator has yet to write all the markers. Until then, the next transaction cannot begin.
func (w *World) AwaitsMarkers(p *Producer) bool {
	return slices.ContainsFunc(w.transactions(p.Cluster), func(t *txn.Metadata) bool {
		isDecided := t.State == txn.PrepareCommit || t.State == txn.PrepareAbort
		return isDecided && t.ID == p.Client.Config.TransactionalID
	})
}

// producerObstacle is what holds a batch up if its partition is in order.
func (w *World) producerObstacle(p *Producer, b *producer.Batch) Obstacle {
	const usualBackoffMS = 1000
	config := &p.Client.Config
	isOwn := func(t *txn.Metadata) bool { return t.ID == config.TransactionalID }
	switch isTransactional := config.TransactionalID != ""; {
	case isTransactional && w.AwaitsMarkers(p):
		return Obstacle{Reason: "previous-transaction"}
	case isTransactional && !slices.ContainsFunc(w.transactions(p.Cluster), isOwn):
		return Obstacle{Reason: "no-txn-coordinator"}
	case config.EnableIdempotence && !isTransactional && !p.Client.ProducerID.Valid():
		return Obstacle{Reason: "no-producer-id"}
	case b.Attempts > 0 && b.Request == 0 && config.RetryBackoffMaxMS > usualBackoffMS:
		return Obstacle{Reason: "retry-backoff", Config: "retry.backoff.max.ms",
			Value: config.RetryBackoffMaxMS}
	}
	return Obstacle{}
}

// withTransactionTimeout names the timeout that ends a wait for a partition's open transaction. It
// names none unless a coordinator has exactly one ongoing transaction that a test accepts.
func (w *World) withTransactionTimeout(o Obstacle, cluster int,
	isAwaited func(*txn.Metadata) bool) Obstacle {
	awaited := slices.DeleteFunc(w.transactions(cluster),
		func(t *txn.Metadata) bool { return t.State != txn.Ongoing || !isAwaited(t) })
	if len(awaited) == 1 {
		o.Config, o.Value = "transaction.timeout.ms", int64(awaited[0].TimeoutMS)
	}
	return o
}

// transactionObstacle is that of a read_committed consumer at a leader's last stable offset.
func (w *World) transactionObstacle(cluster int, l *log.Log) Obstacle {
	open := l.Producers.Open()
	return w.withTransactionTimeout(Obstacle{Reason: audit.OpenTransaction}, cluster,
		func(t *txn.Metadata) bool { return open != nil && t.ProducerID == open.ID })
}

// unstableOffset is the obstacle of a member whose group's offset a transaction is committing.
func (w *World) unstableOffset(m *Member) Obstacle {
	offsets := w.Clusters[m.Cluster].Image().TopicIndex(metadata.ConsumerOffsets)
	o := Obstacle{Reason: audit.Reason(consumer.UnstableOffset), Client: m.Name}
	return w.withTransactionTimeout(o, m.Cluster, func(t *txn.Metadata) bool {
		return slices.ContainsFunc(t.Partitions,
			func(tp api.TP) bool { return tp.Topic == offsets })
	})
}
