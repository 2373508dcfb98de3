package cluster

import (
	"iter"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/sim/world"
)

// Clusters is the number of clusters.
func Clusters(w *world.World) int { return len(w.Clusters) }

// Number is what follows the word broker in a name: 1, and 1 (B) in a second cluster.
func Number(id api.NodeID) string {
	if id.Cluster() == 0 {
		return strconv.Itoa(int(id))
	}
	return strconv.Itoa(int(id.Local())) + " (" + Letter(id.Cluster()) + ")"
}

// Letter is what a cluster is called, as MirrorMaker 2 calls it in the names of its topics.
func Letter(in int) string { return string(rune('A' + in)) }

// TopicIn finds a topic in a cluster, nil if there is none.
func TopicIn(w *world.World, in int, n int32) *metadata.Topic {
	list := w.Clusters[in].Image().Topics
	if n < 0 || int(n) >= len(list) || !list[n].Exists() {
		return nil
	}
	return &list[n]
}

// PartitionIn finds a partition in a cluster, nil if there is none.
func PartitionIn(w *world.World, in int, topic, part int32) *Partition {
	if in >= len(w.Clusters) {
		return nil
	}
	p := w.Clusters[in].Partition(topic, part)
	if p == nil {
		return nil
	}
	return &Partition{Replicas: p.Replicas, Leader: p.Leader, Epoch: p.LeaderEpoch, ISR: p.ISR}
}

// AssignedIn lists the replicas that a partition has in a cluster. A broker that was away when its
// replica was given to another still has the log, and deletes it when it starts.
func AssignedIn(w *world.World, in int, topic, part int32) iter.Seq[Replica] {
	p := PartitionIn(w, in, topic, part)
	return func(yield func(Replica) bool) {
		if in >= len(w.Clusters) {
			return
		}
		for _, b := range w.Clusters[in].Brokers {
			r := b.Replica(topic, part)
			if r != nil && (p == nil || slices.Contains(p.Replicas, b.ID)) &&
				!yield(replicaOf(b, r)) {
				return
			}
		}
	}
}

// Mirror is the copy of a partition that one cluster makes from another.
type Mirror struct {
	Name     string
	From, To int
	Desired  mirror.Desired
	// Copy is what the leader of the copy keeps of it, nil if nobody leads it.
	Copy *mirror.Partition
	// Held says that the copy waits because its broker may not copy more in this second.
	Held bool
	// Fenced says that the copy keeps its leader epoch above the source's.
	Fenced bool
}

// Ended tells that the copy was stopped and is an ordinary partition now.
func (m *Mirror) Ended() bool { return m.Copy != nil && m.Copy.State == mirror.Stopped }

// MirrorIn is the copy of a partition in a cluster, nil if it has always been the cluster's own.
func MirrorIn(w *world.World, in int, topic, part int32) *Mirror {
	t := TopicIn(w, in, topic)
	if t == nil || t.Mirror == "" {
		return nil
	}
	c := &w.Clusters[in]
	link := c.Image().Mirror(t.Mirror)
	if link == nil {
		return nil
	}
	m := &Mirror{Name: t.Mirror, From: link.Source, To: in, Desired: t.Desired,
		Fenced: c.Config.Mirror.Without.Hold(mirror.Fencing)}
	if r := c.LeaderReplica(topic, part); r != nil && Up(w, c.Partition(topic, part).Leader) {
		m.Copy = r.Mirror
		m.Held = w.Broker(c.Partition(topic, part).Leader).Throttled(w.Now)
		if m.Copy != nil && m.Copy.Source != 0 {
			m.From = m.Copy.Source.Cluster() // it may have the addresses of another one
		}
	}
	return m
}

// Addressed is the cluster that the mirror's bootstrap servers belong to.
func (m *Mirror) Addressed(w *world.World) int {
	return w.Clusters[m.To].Image().Mirror(m.Name).At()
}

// Backoff is the delay after a failed attempt, in milliseconds.
func (m *Mirror) Backoff(w *world.World, attempt int16) int64 {
	return mirror.Backoff(attempt, &w.Clusters[m.To].Config.Mirror)
}

// Relay is a MirrorMaker 2 that copies a topic under another name.
type Relay struct {
	Name     string
	From, To int
	Up       bool
	// Copy is the number of the topic in To, or -1 until it is made.
	Copy int32
}

// IsRelayed reports whether a MirrorMaker 2 has made a copy of a topic.
func IsRelayed(w *world.World, topic int32) bool {
	for _, m := range w.Makers {
		from, to := m.Ends[mirrormaker.Source], m.Ends[mirrormaker.Target]
		name := m.Worker.Config.Remote(TopicName(w, topic))
		if TopicIn(w, from, topic) != nil && w.Clusters[to].Image().TopicIndex(name) >= 0 {
			return true
		}
	}
	return false
}

func replicaOf(b *broker.Broker, r *broker.Replica) Replica {
	return Replica{Node: b.ID, Up: b.Up, Topic: r.Topic, Part: r.Part, Log: r.Log,
		Uncleanable: r.Uncleanable, Agreed: r.Coordinator, Cleaning: r.Cleaning()}
}

// Logs lists the logs on all brokers of all clusters.
func Logs(w *world.World) iter.Seq[*log.Log] {
	return func(yield func(*log.Log) bool) {
		for b := range w.AllBrokers() {
			for _, r := range b.Replicas {
				if !yield(r.Log) {
					return
				}
			}
		}
	}
}

// Weakened names the protocol rules that a cluster runs without.
func Weakened(w *world.World, in int) []string {
	c := w.Clusters[in].Config
	return append(c.Dropped.Names(), c.Mirror.Without.Names()...)
}

// All stands for every cluster where a function takes a cluster's index.
const All = -1

// ReplicasIn lists the replicas of one cluster, or of All, broker by broker.
func ReplicasIn(w *world.World, in int) (out []Replica) {
	for i := range w.Clusters {
		if in != All && in != i {
			continue
		}
		for _, b := range w.Clusters[i].Brokers {
			for _, r := range b.Replicas {
				out = append(out, replicaOf(b, r))
			}
		}
	}
	return out
}

// Mirrored lists a broker's replicas that belong to a mirror, and know their source broker.
func Mirrored(w *World, id api.NodeID, mirrorName string) (replicas []*broker.Replica) {
	for _, r := range w.Broker(id).Replicas {
		if r.Mirror != nil && r.Mirror.Of == mirrorName && r.Mirror.Source.IsBroker() {
			replicas = append(replicas, r)
		}
	}
	return replicas
}
