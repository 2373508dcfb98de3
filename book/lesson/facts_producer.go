package lesson

import (
	"cmp"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
)

func producerFact(w *world.World, p *world.Producer, fact, what string) (value, error) {
	switch what {
	case "cut":
		for _, b := range w.Clusters[p.Cluster].Brokers {
			if w.Net.IsCut(p.ID, b.ID) {
				return value{n: int64(b.ID.Local())}, nil
			}
		}
		return value{none: true}, nil
	case "transaction":
		return transactionState(w, p), nil
	case "obstacle":
		return value{name: cmp.Or(string(w.ObstacleOf(p).Reason), "no-obstacle")}, nil
	case "awaited":
		broker := w.ObstacleOf(p).Broker
		return value{n: int64(broker.Local()), none: broker == 0}, nil
	case "resent":
		return resentFact(p), nil
	case "outbox-writes":
		return value{n: p.Sends.OutboxWrites()}, nil
	case "pending":
		return value{n: p.Pending()}, nil
	case "throughput":
		return throughputFact(w, p)
	}
	if v, ok := attemptFact(w, p, what); ok {
		return v, nil
	}
	var wire, queue, retrying, idempotent int64
	for i := range p.Client.Partitions {
		wire += int64(len(p.Client.Partitions[i].Net))
		queue += int64(len(p.Client.Partitions[i].Deque))
	}
	for i := range p.Client.Batches {
		if b := &p.Client.Batches[i]; b.Attempts > 0 && b.Final == producer.Pending {
			retrying++
		}
	}
	id, config := p.Client.ProducerID, &p.Client.Config
	if config.EnableIdempotence {
		idempotent = 1
	}
	perMinute, hot := trafficOf(w, p)
	return pick(fact, what, []named{{"sent", p.Sent}, {"acked", p.Acked}, {"failed", p.Failed},
		{"pid", id.PID}, {"epoch", int64(id.Epoch)}, {"wire", wire}, {"queue", queue},
		{"retrying", retrying}, {"acks", int64(config.Acks)}, {"idempotent", idempotent},
		{"retries", int64(config.Retries)}, {"inflight", int64(config.MaxInFlight)},
		{"rate", perMinute}, {"hot", hot}, {"up", oneIf(!p.Client.Closed)}})
}

// trafficOf returns a producer's background traffic in records a minute, and the largest
// percentage of a topic's records that one key or a fixed partition takes.
func trafficOf(w *world.World, p *world.Producer) (perMinute, hot int64) {
	for _, t := range w.Traffic {
		if t.Producer != p.ID {
			continue
		}
		perMinute += int64(api.Minute / max(t.Every, 1))
		switch {
		case t.Partition >= 0:
			hot = 100
		case t.Keys > 0:
			hot = max(hot, t.HotPercent, (100-t.HotPercent)/t.Keys)
		default:
			hot = max(hot, t.HotPercent)
		}
	}
	return perMinute, hot
}

// transactionState is what a running coordinator knows of the producer's transactional ID.
func transactionState(w *world.World, p *world.Producer) value {
	for _, b := range w.Clusters[p.Cluster].Brokers {
		if !b.Up || b.Txn == nil {
			continue
		}
		for _, shard := range b.Txn.Shards {
			for _, t := range shard.Txns {
				if t.ID == p.Client.Config.TransactionalID {
					return value{name: t.State.String()}
				}
			}
		}
	}
	return value{name: "Unknown"}
}
