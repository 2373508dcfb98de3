package shown

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Choice is the replica that a show means. The command prints it and the line's note names it, so
// both take it from here. No field is nil.
type Choice struct {
	Cluster   *world.Cluster
	Topic     *metadata.Topic
	Partition *metadata.Partition
	Broker    api.NodeID
	Replica   *broker.Replica
}

// Choose finds a show's replica. What its line leaves open is the first: cluster with the topic,
// topic, partition and replica. The leader stands in for a first replica that has no log yet.
func Choose(w *world.World, ln line.Line) (Choice, error) {
	topic, named := ln.Value("subject"), ln.Value("broker")
	c := Choice{Cluster: clusterOf(w, topic, named)}
	topics := c.Cluster.Image().Topics
	index := int32(slices.IndexFunc(topics, func(t metadata.Topic) bool {
		return t.Exists() && t.Name == cmp.Or(topic, t.Name)
	}))
	if index < 0 && topic == "" {
		return c, &line.Error{Key: line.ErrMissing, Got: "topic", Want: "topic NAME"}
	} else if index < 0 {
		return c, &line.Error{Key: line.ErrNoTopic, Got: topic,
			Hint: line.Nearest(topic, topicNames(topics))}
	}
	part := int32(ln.Number("partition", int64(topics[index].FirstPartition())))
	c.Topic, c.Partition = &topics[index], c.Cluster.Partition(index, part)
	if c.Partition == nil {
		return c, &line.Error{Key: line.ErrNoPartition, Got: w.PartName(index, part)}
	}
	names := []string{named}
	if named == "" {
		names = []string{c.Partition.Replicas[0].String(), c.Partition.Leader.String()}
	}
	for _, name := range names {
		for _, b := range c.Cluster.Brokers {
			c.Broker, c.Replica = b.ID, b.Replica(index, part)
			if c.Replica != nil &&
				b.ID.String() == name {
				return c, nil
			}
		}
	}
	return c, &line.Error{Key: line.ErrNoBroker, Got: names[0]}
}

func clusterOf(w *world.World, topic, named string) *world.Cluster {
	for b := range w.AllBrokers() {
		if cluster := w.Of(b.ID); b.ID.String() == named ||
			named == "" && cluster.Image().TopicIndex(topic) >= 0 {
			return cluster
		}
	}
	return w.Home()
}

func topicNames(topics []metadata.Topic) (names []string) {
	for i := range topics {
		if topics[i].Exists() {
			names = append(names, topics[i].Name)
		}
	}
	return names
}
