package lesson

import (
	"fmt"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// orderFact is TOPIC.partitions.KEY, the number of partitions that have a record with a key, or
// GROUP.overtaken. ok is false for any other fact.
func orderFact(w *world.World, who, what string) (v value, ok bool, err error) {
	if key, found := strings.CutPrefix(what, "partitions."); found {
		if _, exists := partitionNamed(w, who+"-0"); exists {
			v.n, err = partitionsWithKey(w, who, key)
			return v, true, err
		}
	}
	if what != "overtaken" {
		return v, false, nil
	}
	for _, g := range w.DescribeGroups() {
		if g.Name == who {
			v.n, err = overtaken(w, g)
			return v, true, err
		}
	}
	return v, false, nil
}

func partitionsWithKey(w *world.World, topic, key string) (count int64, err error) {
	for i := 0; ; i++ {
		tp, exists := partitionNamed(w, fmt.Sprint(topic, "-", i))
		if !exists {
			return count, nil
		}
		leader := w.Clusters[0].LeaderReplica(tp.Topic, tp.Partition)
		if leader == nil {
			return 0, fmt.Errorf("partition %d of %.40q has no leader", i, topic)
		}
		copies, err := countKey(leader.Log, key)
		if err != nil {
			return 0, err
		}
		count += min(copies, 1)
	}
}

// overtaken counts the records that a group has not read, although it has read one with the same
// key and a later timestamp.
func overtaken(w *world.World, g world.GroupDescription) (count int64, err error) {
	type topicKey struct {
		topic int32
		key   string
	}
	latestRead, unread := map[topicKey]int64{}, []record.Record{}
	var topics []int32 // of the unread records
	for _, p := range g.Partitions {
		leader := w.Clusters[g.Cluster].LeaderReplica(p.Topic, p.Partition)
		if leader == nil {
			continue
		}
		err := eachKeyed(leader.Log, func(r record.Record) {
			key := (topicKey{p.Topic, string(r.Key)})
			if r.Offset < max(p.Position, p.Committed) {
				latestRead[key] = max(latestRead[key], r.Timestamp)
			} else {
				unread, topics = append(unread, r), append(topics, p.Topic)
			}
		})
		if err != nil {
			return 0, err
		}
	}
	for i, r := range unread {
		if r.Timestamp < latestRead[topicKey{topics[i], string(r.Key)}] {
			count++
		}
	}
	return count, nil
}

// eachKeyed visits the records of a log that have a key, without the control records.
func eachKeyed(l *log.Log, visit func(record.Record)) error {
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			batch := &l.Segments[i].Batches[j]
			if batch.Control() {
				continue
			}
			records, err := batch.Records()
			if err != nil {
				return err
			}
			for _, r := range records {
				if r.Key != nil && r.Offset >= l.LogStart {
					visit(r)
				}
			}
		}
	}
	return nil
}

// idleMembers counts the running members of a group that own no partition.
func idleMembers(w *world.World, g world.GroupDescription) (count int64) {
	for i := range w.Members {
		m := &w.Members[i]
		if m.Group == g.Name && m.Cluster == g.Cluster && m.Running && len(m.Owned) == 0 {
			count++
		}
	}
	return count
}
