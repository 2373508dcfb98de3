package conversation

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/fate"
	"highwater/sim/world"
)

// Record is one record, with the call of send that it comes from.
type Record = fate.Record

// Records are those of one turn. Count is exact, however few are Named: the first ones, and those
// that the question is about.
type Records struct {
	Named []Record
	Count int64
}

// IsWhole reports whether there are some, and all are named.
func (s Records) IsWhole() bool { return s.Count > 0 && int64(len(s.Named)) == s.Count }

func (s Records) with(more Records) Records {
	return Records{Named: slices.Concat(s.Named, more.Named), Count: s.Count + more.Count}
}

func (s Records) any(matches func(Record) bool) bool {
	return slices.ContainsFunc(s.Named, matches)
}

func (s Records) has(r Record) bool {
	return s.any(func(own Record) bool { return own.ID == r.ID })
}

func only(r Record) Records { return Records{Named: []Record{r}, Count: 1} }

// recordsMax is how many a turn names, besides those that the question is about.
const recordsMax = 16

// collect returns the function that adds a record to a turn's.
func (q *Question) collect(s *Records) func(Record) {
	return func(r Record) {
		s.Count++
		if len(s.Named) < recordsMax || q.follows(r) ||
			len(s.Named) < 2*recordsMax && q.names(r) {
			s.Named = append(s.Named, r)
		}
	}
}

// inLog reads offsets from to last of a replica. Kafka's own records are not for reading.
func (q *Question) inLog(w *world.World, node api.NodeID, tp api.TP, from, last int64) (s Records) {
	if r := replicaOf(w, node, tp); r != nil && !fate.IsInternal(w, tp.Topic) {
		q.Walker.Log(placeOf(node, tp), r.Log, from, last, q.collect(&s))
	}
	return s
}

func placeOf(node api.NodeID, tp api.TP) fate.Place {
	return fate.Place{Cluster: node.Cluster(), TP: tp}
}

// RecordsIn lists the first few records at offsets from to last of a replica.
func (q *Question) RecordsIn(w *world.World, node api.NodeID, tp api.TP, from,
	last int64) []Record {
	return q.inLog(w, node, tp, from, last).Named
}

func (q *Question) inBatches(w *world.World, at fate.Place, batches []record.Batch) (s Records) {
	for i := 0; i < len(batches) && !fate.IsInternal(w, at.Topic); i++ {
		q.Walker.Batch(at, &batches[i], 0, math.MaxInt64, q.collect(&s))
	}
	return s
}

// atOffsets reads the records that a decision lists.
func (q *Question) atOffsets(at fate.Place, l *log.Log, offsets []int64) (s Records) {
	add := q.collect(&s)
	if len(offsets) > 0 {
		q.Walker.Log(at, l, offsets[0], offsets[len(offsets)-1], func(r Record) {
			if _, isListed := slices.BinarySearch(offsets, r.Offset); isListed {
				add(r)
			}
		})
	}
	s.Count = int64(len(offsets))
	return s
}

func replicaOf(w *world.World, id api.NodeID, tp api.TP) *broker.Replica {
	if !id.IsBroker() || tp.Topic < 0 || id.Cluster() >= len(w.Clusters) || w.Broker(id) == nil {
		return nil
	}
	return w.Broker(id).Replica(tp.Topic, tp.Partition)
}

// Covers reports whether the others name some records, and all of those are among these.
func (s Records) Covers(others Records) bool {
	return len(others.Named) > 0 && !others.any(func(r Record) bool { return !s.has(r) })
}

// walkOffsets visits the offset of each record in some batches.
func walkOffsets(batches []record.Batch, visit func(int64)) {
	for i := range batches {
		records, _ := batches[i].Records() // a corrupt batch has none
		for _, r := range records {
			visit(r.Offset)
		}
	}
}
