package actions

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// partitionsMax is how many partitions of a cluster fit on screen.
const partitionsMax = 12

func (m *menu) state(p partition) *cluster.Partition {
	return cluster.PartitionIn(m.World, p.cluster, p.topic, p.number)
}

func (m *menu) topicName(p partition) string { return cluster.TopicName(m.World, p.topic) }

// target is a partition as command arguments; a negative number stands for the whole topic.
func (m *menu) target(p partition) string {
	if p.number < 0 || len(cluster.TopicIn(m.World, p.cluster, p.topic).Parts) == 1 {
		return m.topicName(p)
	}
	return fmt.Sprintf("%s partition=%d", m.topicName(p), p.number)
}

func (m *menu) partitionLink(p partition) {
	m.related(objectName("partition", m.World.PartName(p.topic, p.number), p.cluster))
}

func (m *menu) topicLinks(in int) {
	for _, p := range topics(m.World, in) {
		m.related(objectName("topic", m.topicName(p), in))
	}
}

// record offers the actions of a record or a segment.
func (m *menu) record(sel view.Selection, p partition) {
	defer m.related(sel.Node.String())
	l := cluster.Log(m.World, sel.Node, p.topic, p.number)
	if l == nil || m.state(p) == nil {
		return
	}
	writer := sender(m.World, p.cluster)
	if key := keyAt(l, sel.ID); key != "" && sel.Kind == view.SelectRecord {
		m.beginIfNeeded(writer)
		m.write("write-key", m.Say("menu.write-key", "key", key), writer, p, m.update(key))
		m.write("delete-key", m.Say("menu.delete-key", "key", key), writer, p, tombstone(key))
	} else {
		m.send(writer, p)
	}
	if sel.Kind == view.SelectRecord {
		m.add("follow-record", fmt.Sprintf("steps follow=%s/%s/%d", sel.Node,
			m.World.PartName(p.topic, p.number), sel.ID))
	}
	m.read(p)
	m.compact(sel.Node, p)
	where := m.target(p) + m.on(p.cluster)
	if m.Storage {
		m.add("lookup", fmt.Sprintf("lookup %s offset=%d", where, sel.ID))
	}
	if l.Config.Delete {
		a := m.add("delete-records", fmt.Sprintf("delete-records %s before=%d", where, sel.ID))
		if sel.ID <= l.LogStart || sel.ID > l.HW {
			m.disable(a, "verb-off.outside")
		}
	}
	m.openTransactions(p)
	m.submenu("topic-settings", func(m *menu) { m.topicSettings(p) })
	m.partitionLink(p)
}

func (m *menu) partition(p partition) {
	state := m.state(p)
	m.writes(sender(m.World, p.cluster), p)
	m.read(p)
	m.compact(state.Leader, p)
	m.openTransactions(p)
	if len(brokers(m.World, p.cluster)) > 1 {
		m.submenu("leader", func(m *menu) {
			for _, id := range state.Replicas {
				m.elect(id.String(), m.nodeTitle(id), id, p)
			}
		})
		m.submenu("replicas", func(m *menu) { m.reassignments(p) })
	}
	m.submenu("topic-settings", func(m *menu) { m.topicSettings(p) })
	m.related(objectName("topic", m.topicName(p), p.cluster))
}

func (m *menu) reassignments(p partition) {
	current := m.state(p).Replicas
	for _, id := range brokers(m.World, p.cluster) {
		key, next := "menu.add-replica", append(slices.Clone(current), id)
		if slices.Contains(current, id) {
			key = "menu.remove-replica"
			next = slices.DeleteFunc(next, func(other api.NodeID) bool { return other == id })
		}
		if len(next) > 0 {
			m.addLabelled(id.String(), m.Say(key, "n", cluster.Number(id)),
				"reassign "+m.target(p)+" replicas="+brokerList(next)+m.on(p.cluster))
		}
	}
}

func (m *menu) topic(first partition) {
	all := first
	all.number = -1
	m.writes(sender(m.World, first.cluster), all)
	count := len(cluster.TopicIn(m.World, first.cluster, first.topic).Parts)
	links := func(m *menu) {
		for n := range int32(count) {
			m.partitionLink(partition{first.cluster, first.topic, n})
		}
	}
	if count == 1 {
		m.read(first)
	}
	m.addPartition(first)
	m.addGroup(first)
	m.submenu("topic-settings", func(m *menu) { m.topicSettings(first) })
	m.add("delete-topic", "delete-topic "+m.topicName(first)+m.on(first.cluster))
	if count <= 3 {
		links(m)
	} else {
		m.submenu("partitions", links)
	}
}

func (m *menu) addPartition(p partition) {
	t := cluster.TopicIn(m.World, p.cluster, p.topic)
	m.limitPartitions(p.cluster, m.add("add-partition", fmt.Sprintf("alter %s partitions=%d%s",
		t.Name, len(t.Parts)+1, m.on(p.cluster)), "topic", t.Name))
}

func (m *menu) limitPartitions(in int, a *Action) {
	if len(partitions(m.World, in)) >= partitionsMax {
		a.Disabled = m.Say("verb-off.partition-limit", "n", partitionsMax)
	}
}

// read reads a partition from the beginning, with a consumer that belongs to no group.
func (m *menu) read(p partition) {
	name := m.unusedName("audit")
	for _, c := range cluster.ConsumerList(m.World) {
		if c.Group == "" && c.Cluster == p.cluster {
			name = c.Name
		}
	}
	command := "consume " + name + " " + m.target(p) + m.on(p.cluster)
	m.add("read", command)
	if slices.ContainsFunc(m.World.Producers, transactional) {
		m.add("read-committed", command+" isolation=read_committed")
	}
}

// openTransactions offers to end the oldest open transaction of a partition.
func (m *menu) openTransactions(p partition) {
	leader := m.World.Clusters[p.cluster].LeaderReplica(p.topic, p.number)
	if leader == nil || leader.Log.Producers.Open() == nil {
		return
	}
	for _, owner := range m.World.Producers {
		if owner.Cluster == p.cluster && transactional(owner) && cannotSend(owner) == "" &&
			owner.Client.ProducerID.PID == leader.Log.Producers.Open().ID {
			m.endTransaction(owner)
			return
		}
	}
	m.add("abort-hanging", "abort-transaction "+m.target(p)+m.on(p.cluster))
}
