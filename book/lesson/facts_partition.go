package lesson

import (
	"slices"
	"sort"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// partitionNamed finds a partition of the first cluster, such as orders-0.
func partitionNamed(w *world.World, name string) (tp api.TP, ok bool) {
	if len(w.Clusters) == 0 {
		return tp, false
	}
	for topic, t := range w.Clusters[0].Image().Topics {
		for part := range t.Partitions() {
			if w.PartName(int32(topic), part) == name {
				return api.TP{Topic: int32(topic), Partition: part}, true
			}
		}
	}
	return tp, false
}

// partitionFact is the number of a partition's leader, or a fact about that leader's replica.
func partitionFact(w *world.World, tp api.TP, fact, what string) (value, error) {
	cluster := &w.Clusters[0]
	leader := cluster.LeaderReplica(tp.Topic, tp.Partition)
	switch {
	case what == "single":
		return value{n: singleCopies(cluster, tp)}, nil
	case what == "elected":
		return electedFact(w, tp), nil
	case leader == nil:
		return value{none: true, text: strings.HasPrefix(what, "value.")}, nil
	case what == "leader":
		return value{n: int64(cluster.Partition(tp.Topic, tp.Partition).Leader.Local())}, nil
	case what == "slow":
		return value{n: slowFollowers(cluster, tp)}, nil
	}
	if v, ok := cleanupFact(w, cluster.Partition(tp.Topic, tp.Partition).Leader, leader, what); ok {
		return v, nil
	}
	return replicaFact(cluster, leader, fact, what)
}

// slowFollowers counts the followers that the command slow holds back, and that can be elected:
// those in the ISR, and the eligible leader replicas.
func slowFollowers(in *world.Cluster, tp api.TP) (count int64) {
	p := in.Partition(tp.Topic, tp.Partition)
	for _, b := range in.Brokers {
		isEligible := slices.Contains(p.ISR, b.ID) || slices.Contains(p.ELR, b.ID)
		if isEligible && b.Up && b.ID != p.Leader && b.FetchDelay > 0 {
			count++
		}
	}
	return count
}

// singleCopies counts the offsets at which a replica has a record that no other one has. The disks
// of stopped brokers count too.
func singleCopies(in *world.Cluster, tp api.TP) (count int64) {
	var logs []*log.Log
	for _, b := range in.Brokers {
		if r := b.Replica(tp.Topic, tp.Partition); r != nil {
			logs = append(logs, r.Log)
		}
	}
	for _, own := range logs {
		shared := own.LogStart
		for _, other := range logs {
			if other != own {
				shared = max(shared, commonEnd(own, other))
			}
		}
		count += own.EndOffset - shared
	}
	return count
}

// commonEnd is the offset up to which two replicas match. Where they have the same leader epoch,
// they also agree on all that comes before.
func commonEnd(left, right *log.Log) int64 {
	start, end := max(left.LogStart, right.LogStart), min(left.EndOffset, right.EndOffset)
	if end <= start {
		return end
	}
	return start + int64(sort.Search(int(end-start), func(i int) bool {
		leftEpoch, _ := left.Epochs.EpochAt(start + int64(i))
		rightEpoch, _ := right.Epochs.EpochAt(start + int64(i))
		return leftEpoch != rightEpoch
	}))
}

// ageFact is the time since the first batch of a log was written, and none if the log is empty.
func ageFact(l *log.Log, now api.Time) value {
	for i := range l.Segments {
		if batches := l.Segments[i].Batches; len(batches) > 0 {
			return value{n: int64(now - api.FromMS(batches[0].MaxTimestamp)), time: true, age: true}
		}
	}
	return value{none: true, time: true}
}

// tombstoneFact describes the newest tombstone in a replica's log, and is none without one:
//
//	tombstone   its offset
//	removable   its delete horizon; none until the cleaner has set it
//	unaware     the number of the partition's replicas whose logs end before it
func tombstoneFact(in *world.Cluster, r *broker.Replica, what string) (v value, ok bool) {
	if what != "tombstone" && what != "removable" && what != "unaware" {
		return value{}, false
	}
	batch, offset := newestTombstone(r.Log)
	switch {
	case batch == nil:
		return value{none: true}, true
	case what == "tombstone":
		return value{n: offset}, true
	case what == "removable":
		return batchFact(batch, "horizon"), true
	}
	for _, b := range in.Brokers {
		if other := b.Replica(r.Topic, r.Part); other != nil && other.Log.EndOffset <= offset {
			v.n++
		}
	}
	return v, true
}

func newestTombstone(l *log.Log) (*record.Batch, int64) {
	for i := len(l.Segments) - 1; i >= 0; i-- {
		for j := len(l.Segments[i].Batches) - 1; j >= 0; j-- {
			batch := &l.Segments[i].Batches[j]
			records, _ := batch.Records() // a damaged batch has no readable tombstone
			for _, r := range slices.Backward(records) {
				if r.Value == nil && !batch.Control() {
					return batch, r.Offset
				}
			}
		}
	}
	return nil, 0
}
