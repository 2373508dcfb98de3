package metadata

import (
	"iter"

	"highwater/core/api"
)

// Partitions yields those that exist. An internal topic with Kafka's default of 50 has only those
// that a group or a transactional id hashes to; the others are in Parts without replicas.
func (t *Topic) Partitions() iter.Seq2[int32, *Partition] {
	return func(yield func(int32, *Partition) bool) {
		for i := range t.Parts {
			if p := &t.Parts[i]; len(p.Replicas) > 0 && !yield(int32(i), p) {
				return
			}
		}
	}
}

// FirstPartition is the lowest one that exists, or 0.
func (t *Topic) FirstPartition() int32 {
	for number := range t.Partitions() {
		return number
	}
	return 0
}

// PlannedReplicas is the assignment that a partition got when its topic was created.
func (t *Topic) PlannedReplicas(partition int32) []api.NodeID {
	return t.Plan[int(partition)%len(t.Plan)]
}
