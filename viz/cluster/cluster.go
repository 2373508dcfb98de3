package cluster

import (
	"iter"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/cleaner"
	"highwater/core/coordinate"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim/network"
	"highwater/sim/world"
)

// Replica is one partition on one broker.
type Replica struct {
	Node        api.NodeID
	Up          bool
	Topic, Part int32
	Log         *log.Log
	Uncleanable bool // a pass over it has failed
	// Agreed is its part in what the replicas agree on before evidence goes; nil where every
	// cleaner decides alone.
	Agreed *coordinate.Coordinator
	// Cleaning are the rules of its cleaner.
	Cleaning cleaner.Settings
}

// Replicas lists the replicas of all brokers of the first cluster, broker by broker.
func Replicas(w *world.World) iter.Seq[Replica] {
	return func(yield func(Replica) bool) {
		for _, b := range w.Brokers() {
			for _, r := range b.Replicas {
				if !yield(replicaOf(b, r)) {
					return
				}
			}
		}
	}
}

// HeldByMinISR reports whether a leader's ISR is too small for its high watermark to advance, and
// how many replicas it needs.
func HeldByMinISR(w *world.World, leader api.NodeID, topic, part int32) (needs int, held bool) {
	b := w.Broker(leader)
	r := b.Replica(topic, part)
	if r == nil || r.Role != broker.Leader {
		return 0, false
	}
	return b.Image.Partition(r.TP()).MinISR(r.Log.Config), b.HeldByMinISR(r)
}

// ReplicaOf finds a partition on a broker, nil if it has none.
func ReplicaOf(w *world.World, node api.NodeID, topic, part int32) *Replica {
	b := w.Broker(node)
	if b == nil {
		return nil
	}
	r := b.Replica(topic, part)
	if r == nil {
		return nil
	}
	out := replicaOf(b, r)
	return &out
}

// Assigned lists the replicas that a partition has in the first cluster.
func Assigned(w *world.World, topic, part int32) iter.Seq[Replica] {
	return AssignedIn(w, 0, topic, part)
}

// Log finds the log of a partition on a broker, nil if it has none.
func Log(w *world.World, node api.NodeID, topic, part int32) *log.Log {
	if r := ReplicaOf(w, node, topic, part); r != nil {
		return r.Log
	}
	return nil
}

// Made tells that there is a cluster: its first line has been given.
func Made(w *world.World) bool { return len(w.Brokers()) > 0 }

// Brokers are the ids of all brokers, up or down.
func Brokers(w *world.World) []api.NodeID {
	var out []api.NodeID
	for _, b := range w.Home().InService() {
		out = append(out, b.ID)
	}
	return out
}

// HasBroker tells that a broker exists, up or down.
func HasBroker(w *world.World, id api.NodeID) bool { return w.Broker(id) != nil }

// Up tells that a broker exists and runs.
func Up(w *world.World, id api.NodeID) bool {
	b := w.Broker(id)
	return b != nil && b.Up
}

// Clean tells that a broker that is down was stopped in an orderly way.
func Clean(w *world.World, id api.NodeID) bool {
	b := w.Broker(id)
	return b != nil && b.Clean
}

// Topics is the number of topics; they are called by their numbers below it.
func Topics(w *world.World) int { return len(w.Topics()) }

// Topic finds a topic by its number, nil if there is none.
func Topic(w *world.World, n int32) *metadata.Topic {
	if n < 0 || int(n) >= len(w.Topics()) {
		return nil
	}
	return &w.Topics()[n]
}

// TopicName is the name of a topic, empty if there is none.
func TopicName(w *world.World, n int32) string {
	if t := Topic(w, n); t != nil {
		return t.Name
	}
	return ""
}

// FirstTopic is the first topic that exists and is not one of Kafka's own.
func FirstTopic(w *world.World) int32 {
	for i := range w.Topics() {
		if t := &w.Topics()[i]; t.Exists() && !t.Internal() {
			return int32(i)
		}
	}
	return 0
}

// TopicNamed finds the number of a topic.
func TopicNamed(w *world.World, name string) (int32, bool) {
	i := w.TopicIndex(name)
	return max(i, 0), i >= 0
}

// OfTopics tells that a setting is one that topics have.
func OfTopics(key string) bool { return len(log.Synonyms(key)) > 0 }

// Given are the values that a setting was given, the one that counts first: of a topic on a broker
// or, without one, of the broker.
func Given(w *world.World, t *metadata.Topic, node api.NodeID, key string) []metadata.Given {
	return w.Of(node).Image().Given(w.Of(node).Config, t, node, key)
}

// Partition is a partition as the cluster has settled it.
type Partition struct {
	Replicas []api.NodeID
	Leader   api.NodeID // 0 when there is none
	Epoch    int32      // of the leader
	ISR      []api.NodeID
}

// InSync tells that a broker is among the in-sync replicas.
func (p *Partition) InSync(id api.NodeID) bool { return slices.Contains(p.ISR, id) }

// PartitionOf finds a partition in the first cluster, nil if there is none.
func PartitionOf(w *world.World, topic, part int32) *Partition {
	return PartitionIn(w, 0, topic, part)
}

// LeaderOf is the leader of a partition, or the replica that would be it.
func LeaderOf(w *world.World, topic, part int32) api.NodeID {
	p := PartitionOf(w, topic, part)
	switch {
	case p == nil:
		return 1
	case p.Leader != 0 || len(p.Replicas) == 0:
		return p.Leader
	}
	return p.Replicas[0]
}

// Producers are the producer clients and the applications that use them.
func Producers(w *world.World) []*world.Producer { return w.Producers }

// Producer finds a producer by its id, nil if there is none.
func Producer(w *world.World, id api.NodeID) *world.Producer {
	for i := range w.Producers {
		if w.Producers[i].ID == id {
			return w.Producers[i]
		}
	}
	return nil
}

// Consumer finds a consumer by its id, nil if there is none.
func Consumer(w *world.World, id api.NodeID) *world.Consumer {
	for i := range w.Consumers {
		if w.Consumers[i].ID == id {
			return &w.Consumers[i]
		}
	}
	return nil
}

// Messages are what is on the way or waits at a broker, in the order in which it was sent.
func Messages(w *world.World) []network.Message { return w.Messages() }

// MessageNamed finds a message, nil if it is not on the way any more.
func MessageNamed(w *world.World, id int64) *network.Message { return w.Message(id) }

// Link finds the newest connection of a client to a broker that the client has not closed. One to
// an address of bootstrap.servers counts until the client connects to the broker itself.
func Link(w *world.World, client, node api.NodeID) *network.Conn {
	for i := len(w.Net.Conns) - 1; i >= 0; i-- {
		c := w.Net.Conns[i]
		if c.Client != client || c.Node != node || c.Gone || c.OfConsumer() ||
			c.Channel == api.BootstrapChannel && hasTried(w, client, node) {
			continue
		}
		return c
	}
	return nil
}

// hasTried tells whether a client has ever connected to a broker that it knew.
func hasTried(w *world.World, client, node api.NodeID) bool {
	p := Producer(w, client)
	if p == nil {
		return false
	}
	n, known := p.Client.Node(node.Local())
	return known && n.TriedAt > 0
}

// Busy tells that a broker is at work on a request.
func Busy(w *world.World, message int64) bool {
	for i := range w.Net.Conns {
		if w.Net.Conns[i].Busy == message {
			return true
		}
	}
	return false
}

// Cut tells that the link between two nodes is cut.
func Cut(w *world.World, a, b api.NodeID) bool {
	for _, k := range w.Net.Cuts {
		if k.A == min(a, b) && k.B == max(a, b) {
			return true
		}
	}
	return false
}

// CutFrom lists the nodes whose link to a node is cut.
func CutFrom(w *world.World, node api.NodeID) (peers []api.NodeID) {
	for _, k := range w.Net.Cuts {
		if k.A == node {
			peers = append(peers, k.B)
		} else if k.B == node {
			peers = append(peers, k.A)
		}
	}
	return peers
}

// ActsAsLeader reports whether a running broker takes itself for the leader of a partition.
func ActsAsLeader(w *world.World, node api.NodeID, topic, part int32) bool {
	b := w.Broker(node)
	if b == nil || !b.Up || b.Paused {
		return false
	}
	r := b.Replica(topic, part)
	return r != nil && r.Role == broker.Leader
}

// StoreFails tells that the cluster has an object store, and that it refuses every request.
func StoreFails(w *world.World) bool {
	list := w.Brokers()
	return len(list) > 0 && list[0].Store != nil && list[0].Store.Down
}

// Latency is how long a message travels.
func Latency(w *world.World) api.Span { return w.Net.Latency }

// Message is a request or a response of a client on its way.
type Message = network.Message

// World is a simulated world.
type World = world.World

// Waits are the high watermarks that a request in a broker's hand waits for, by its parts.
func Waits(w *world.World, m *Message) []broker.Need { return w.Needs(m) }

// Paused tells that a broker does not get the processor.
func Paused(w *world.World, id api.NodeID) bool {
	b := w.Broker(id)
	return b != nil && b.Paused
}
