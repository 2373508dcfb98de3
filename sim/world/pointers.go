package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/txn"
	"highwater/sim/audit"
)

// Pointer is a consumer's position in a partition, or a group's committed offset.
type Pointer = audit.Pointer

// Pointers returns a partition's pointers in a cluster: the positions of Consumers whose latest
// read of it was there, those of running Members, and the committed offsets by group name.
func (w *World) Pointers(cluster int, tp api.TP) (list []Pointer) {
	if cluster < 0 || cluster >= len(w.Clusters) {
		return nil
	}
	c := &w.Clusters[cluster]
	partition := c.Partition(tp.Topic, tp.Partition)
	if partition == nil {
		return nil
	}
	for _, v := range w.observed.audit.Visits() {
		if v.TP == tp && v.Broker.Cluster() == cluster {
			list = append(list, v.Pointer)
		}
	}
	for i := range w.Members {
		m := &w.Members[i]
		for _, p := range m.Owned {
			if m.Running && m.Cluster == cluster && m.TP(p.Partition) == tp && p.Offset >= 0 {
				list = append(list, Pointer{Client: m.ID, Group: m.Group, Broker: partition.Leader,
					Offset: p.Offset})
			}
		}
	}
	for _, name := range w.groupNames() {
		if offset := w.committedOffset(cluster, name, tp); offset >= 0 {
			list = append(list, Pointer{Group: name, Broker: partition.Leader, Offset: offset})
		}
	}
	if leader := c.LeaderReplica(tp.Topic, tp.Partition); leader != nil {
		for i := range list {
			if p := &list[i]; p.Group != "" && p.Offset < leader.Log.LogStart {
				p.Deleted = audit.Offsets{From: p.Offset, To: leader.Log.LogStart}
			}
		}
	}
	return list
}

// PendingPointers lists the offsets of a partition that open transactions are committing for
// groups.
func (w *World) PendingPointers(cluster int, tp api.TP) (list []Pointer) {
	c := &w.Clusters[cluster]
	offsets, partition := c.Image().TopicIndex(metadata.ConsumerOffsets),
		c.Partition(tp.Topic, tp.Partition)
	if offsets < 0 || partition == nil {
		return nil
	}
	topics := c.Image().Topics
	for n := range topics[offsets].Parts {
		leader := c.LeaderReplica(offsets, int32(n))
		if leader == nil {
			continue
		}
		for _, commit := range group.Pending(leader.Log) {
			if commit.Topic == topics[tp.Topic].Name && commit.Partition == tp.Partition {
				list = append(list, Pointer{Group: commit.Group, Broker: partition.Leader,
					Offset: commit.Offset.Offset})
			}
		}
	}
	return list
}

// groupNames lists the groups that may have committed offsets, in any cluster.
func (w *World) groupNames() []string {
	names := w.observed.audit.UsedGroups()
	for i := range w.Groups {
		names = append(names, w.Groups[i].Name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// committedOffset returns a group's committed offset, or -1. It reads __consumer_offsets only if
// the coordinator's state lacks the partition, because that log grows with every auto-commit.
func (w *World) committedOffset(cluster int, name string, tp api.TP) int64 {
	if g := w.Group(cluster, name); g != nil && g.Offset(tp) != nil {
		return g.Offset(tp).Committed
	}
	c := &w.Clusters[cluster]
	topics := c.Image().Topics
	offsets := c.Image().TopicIndex(metadata.ConsumerOffsets)
	if offsets < 0 || !slices.Contains(w.observed.audit.UsedGroups(), name) {
		return -1
	}
	leader := c.LeaderReplica(offsets, txn.PartitionFor(name, int32(len(topics[offsets].Parts))))
	if leader == nil {
		return -1
	}
	last, _ := group.Committed(leader.Log, name, topics[tp.Topic].Name, tp.Partition)
	return last.Offset
}
