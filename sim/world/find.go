package world

import (
	"iter"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/sim/network"
)

// nothing is the cluster of a world that has none.
var nothing = Cluster{Config: &metadata.Config{}}

// Home is the first cluster, an empty one if there is none yet.
func (w *World) Home() *Cluster {
	if len(w.Clusters) == 0 {
		return &nothing
	}
	return &w.Clusters[0]
}

// Brokers are the brokers of the first cluster.
func (w *World) Brokers() []*broker.Broker { return w.Home().Brokers }

// InService returns the brokers that have not been removed, to be read only.
func (c *Cluster) InService() []*broker.Broker {
	removed := func(b *broker.Broker) bool { return b.Removed }
	if !slices.ContainsFunc(c.Brokers, removed) {
		return c.Brokers
	}
	return slices.DeleteFunc(slices.Clone(c.Brokers), removed)
}

// AllBrokers are the brokers of all clusters.
func (w *World) AllBrokers() iter.Seq[*broker.Broker] {
	return func(yield func(*broker.Broker) bool) {
		for i := range w.Clusters {
			for _, b := range w.Clusters[i].Brokers {
				if !yield(b) {
					return
				}
			}
		}
	}
}

// Topics are the topics of the world by their numbers, as the controller of the first cluster knows
// them. Those that only another cluster has are there by name.
func (w *World) Topics() []metadata.Topic { return w.Home().Image().Topics }

// ClusterOf is the cluster of a broker or controller, or the one that a client talks to.
func (w *World) ClusterOf(id api.NodeID) int {
	if p := w.makersClient(id); p != nil {
		return p.Cluster
	}
	if !id.IsClient() {
		return id.Cluster()
	}
	for _, p := range w.Producers {
		if p.ID == id {
			return p.Cluster
		}
	}
	for i := range w.Consumers {
		if w.Consumers[i].ID == id {
			return w.Consumers[i].Cluster
		}
	}
	if m := w.MemberByID(id); m != nil {
		return m.Cluster
	}
	return 0
}

// Of is the cluster of a node, an empty one if there is none yet.
func (w *World) Of(id api.NodeID) *Cluster {
	if c := w.ClusterOf(id); c < len(w.Clusters) {
		return &w.Clusters[c]
	}
	return &nothing
}

// noImage is what the controller of no cluster knows.
var noImage metadata.Image

// Image is what the controller knows.
func (c *Cluster) Image() *metadata.Image {
	if c.Controller == nil {
		return &noImage
	}
	return c.Controller.Image
}

// ConfigOf is what a broker works with or, with id 0, one that was given nothing by itself.
func (c *Cluster) ConfigOf(id api.NodeID) *metadata.Config {
	return c.Image().ConfigOf(id, c.Config)
}

// Broker finds a broker, to be read only.
func (w *World) Broker(id api.NodeID) *broker.Broker {
	if !id.IsBroker() || id.Cluster() >= len(w.Clusters) {
		return nil
	}
	list := w.Clusters[id.Cluster()].Brokers
	if i := int(id.Local()) - 1; i < len(list) {
		return list[i]
	}
	return nil
}

// TopicIndex finds a topic by name, -1 if there is none.
func (w *World) TopicIndex(name string) int32 { return w.Home().Image().TopicIndex(name) }

// Partition finds what the controller knows of a partition.
func (w *World) Partition(topic, part int32) *metadata.Partition {
	return w.Home().Partition(topic, part)
}

// Copy is what __mirror_state says of a partition that is copied from another cluster; the entry of
// one that is none has no state.
func (c *Cluster) Copy(topic, part int32) mirror.Entry {
	states := c.Image().TopicIndex(mirror.Topic)
	if c.Partition(topic, part) == nil || states < 0 {
		return mirror.New()
	}
	t := &c.Image().Topics[topic]
	k := mirror.Key{Mirror: t.Mirror, Topic: t.Name, Partition: part}
	for i := range c.Image().Topics[states].Parts {
		if r := c.LeaderReplica(states, int32(i)); r != nil {
			if e := mirror.Find(r.Log, k); e.Version > 0 {
				return e
			}
		}
	}
	return mirror.New()
}

// Setting is the one that an event is about, as key=value, or its key if it was taken back; "" if
// there is none.
func (w *World) Setting(e event.Event) string {
	var list []metadata.Setting
	image := w.Of(e.Node).Image()
	if e.Topic >= 0 && int(e.Topic) < len(image.Topics) {
		list = image.Topics[e.Topic].Settings
	} else if own := image.Own(e.Node); own != nil {
		list = own.Settings
	} else if all := image.Own(0); all != nil {
		list = all.Settings
	}
	switch {
	case e.A < 0 || int(e.A) >= len(list):
		return ""
	case list[e.A].Gone:
		return list[e.A].Key
	}
	return list[e.A].Key + "=" + list[e.A].Value
}

// LeaderReplica is the replica on the broker that the controller has made the leader, nil if there
// is none.
func (w *World) LeaderReplica(topic, part int32) *broker.Replica {
	return w.Home().LeaderReplica(topic, part)
}

// Partition finds what the controller of a cluster knows of a partition.
func (c *Cluster) Partition(topic, part int32) *metadata.Partition {
	return c.Image().Partition(api.TP{Topic: topic, Partition: part})
}

// LeaderReplica is the replica on the broker that the controller of a cluster has made the leader,
// nil if there is none.
func (c *Cluster) LeaderReplica(topic, part int32) *broker.Replica {
	p := c.Partition(topic, part)
	if p == nil || p.Leader == 0 {
		return nil
	}
	return c.Brokers[p.Leader.Local()-1].Replica(topic, part)
}

// Producer finds a producer by name, to be read only.
func (w *World) Producer(name string) *Producer {
	if i := w.ProducerIndex(name); i >= 0 {
		return w.Producers[i]
	}
	return nil
}

// ProducerIndex finds the place of a producer, -1 if there is none.
func (w *World) ProducerIndex(name string) int {
	for i := range w.Producers {
		if w.Producers[i].Client.Name == name {
			return i
		}
	}
	return -1
}

// Consumer finds a consumer by name.
func (w *World) Consumer(name string) *Consumer {
	for i := range w.Consumers {
		if w.Consumers[i].Name == name {
			return &w.Consumers[i]
		}
	}
	return nil
}

// HasMembers reports whether a consumer has joined a group. One that assigns its own partitions
// joins none, although it commits under the group's name.
func (w *World) HasMembers(cluster int, group string) bool {
	g := w.Group(cluster, group)
	return g != nil && len(g.Sessions) > 0
}

// Message finds a message that is on the way or waits at a server.
func (w *World) Message(id int64) *network.Message { return w.Net.Message(id) }

// Messages are those of clients: what brokers say to each other is left out.
func (w *World) Messages() []network.Message {
	var out []network.Message
	for _, m := range w.Net.Messages {
		if !m.Internal() {
			out = append(out, *m)
		}
	}
	return out
}

// Conns are the connections of clients.
func (w *World) Conns() []network.Conn {
	var out []network.Conn
	for _, c := range w.Net.Conns {
		if !c.Internal() {
			out = append(out, *c)
		}
	}
	return out
}

// Name returns what a node is called: b1, or the client's name.
func (w *World) Name(id api.NodeID) string {
	for i := range w.Producers {
		if w.Producers[i].ID == id {
			return w.Producers[i].Client.Name
		}
	}
	for i := range w.Consumers {
		if w.Consumers[i].ID == id {
			return w.Consumers[i].Name
		}
	}
	if m := w.MemberByID(id); m != nil {
		return m.Name
	}
	if m := w.MakerOf(id); m != nil {
		return m.Name
	}
	return id.String()
}

// PartName returns t-0 for a partition.
func (w *World) PartName(topic, part int32) string {
	topics := w.Topics()
	if topic < 0 || int(topic) >= len(topics) {
		return ""
	}
	return topics[topic].Name + "-" + itoa(int64(w.PartNumber(topic, part)))
}

// Needs are what a produce request waits for that a broker has in hand.
func (w *World) Needs(m *network.Message) []broker.Need {
	b := w.Broker(m.To)
	if b == nil {
		return nil
	}
	for i := range b.Produces {
		if b.Produces[i].Msg == m.ID {
			return b.Produces[i].Needs
		}
	}
	return nil
}
