package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
)

// Planned returns a topic whose partitions have their brokers, but do not exist yet. Kafka begins
// its stripes at a random broker. Here they begin so that the first partition in use is on the
// first broker.
func (c *Controller) Planned(t metadata.Topic, parts, factor, first int32) metadata.Topic {
	stripes := int32(len(c.Image.Brokers))
	t.Plan = slices.Collect(slices.Chunk(c.Place(stripes, factor), int(factor)))
	turn := stripes - first%stripes
	t.Plan = slices.Concat(t.Plan[turn:], t.Plan[:turn])
	t.Parts, t.Jitter = make([]metadata.Partition, parts), make([][]uint64, parts)
	return t
}

// UsePartition lets a planned partition exist, as if it had been there and empty all along. If one
// of its brokers has left the cluster, an operator has moved it.
func (c *Controller) UsePartition(tp api.TP) {
	t := c.Image.Topics[tp.Topic]
	replicas := t.PlannedReplicas(tp.Partition)
	hasLeft := func(id api.NodeID) bool { return c.Image.Broker(id) == nil }
	if slices.ContainsFunc(replicas, hasLeft) {
		replicas = c.Place(1, int32(min(len(replicas), len(c.Image.Brokers))))
	}
	factor, seed := int32(len(replicas)), t.Jitter[t.FirstPartition()][0]
	t.Jitter = slices.Clone(t.Jitter)
	t.Jitter[tp.Partition] = jitter(seed, tp.Partition, 1, factor)[0]
	c.CreateTopic(tp.Topic, t, tp.Partition, factor, replicas)
}
