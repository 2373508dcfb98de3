package check

import (
	"slices"

	"highwater/core/broker"
	"highwater/core/event"
	"highwater/sim/world"
)

// SameTable: a reader of committed records gets the same table from every in-sync replica of a
// compacted partition. Kafka promises this only as long as no replica has been away for longer than
// delete.retention.ms: a tombstone or a marker that it missed may be gone by then. Of a partition
// whose records are deleted too, every replica deletes its own when its broker looks.
const SameTable = "same-table"

// SameLSO: in-sync replicas that know the same high watermark have the same last stable offset. It
// breaks as SameTable does: who missed a marker that is gone has a transaction open for ever.
const SameLSO = "same-lso"

// tables compares what each in-sync replica gives a reader with what the leader gives him. Replicas
// whose high watermark is still on its way are left out.
func tables(w *world.World) []event.Violation {
	return beside(w, func(leader *broker.Replica) func(*report, *broker.Replica) {
		want := world.Read(leader.Log, true)
		return func(r *report, f *broker.Replica) {
			got := world.Read(f.Log, true)
			if got.Keys != want.Keys || !slices.EqualFunc(got.Rows, want.Rows, sameRow) {
				r.add(SameTable, want.Keys, got.Keys)
			}
		}
	})
}

// stable compares the last stable offsets of in-sync replicas.
func stable(w *world.World) []event.Violation {
	return beside(w, func(leader *broker.Replica) func(*report, *broker.Replica) {
		want := leader.Log.LastStableOffset()
		return func(r *report, f *broker.Replica) {
			if got := f.Log.LastStableOffset(); got != want {
				r.add(SameLSO, want, got)
			}
		}
	})
}

// beside holds each in-sync replica of a compacted partition against its leader.
func beside(w *world.World,
	against func(leader *broker.Replica) func(*report, *broker.Replica)) []event.Violation {
	var r report
	for i := range w.Clusters {
		r.beside(w, &w.Clusters[i], against)
	}
	return r.broken
}

func (r *report) beside(w *world.World, in *world.Cluster,
	against func(leader *broker.Replica) func(*report, *broker.Replica)) {
	topics := in.Image().Topics
	for t := range topics {
		if c := topics[t].Config; c == nil || !c.Compact || c.Delete || topics[t].Internal() {
			continue
		}
		for p := range topics[t].Parts {
			leader := in.LeaderReplica(int32(t), int32(p))
			if leader == nil || leader.Role != broker.Leader {
				continue
			}
			compare := against(leader)
			for _, id := range topics[t].Parts[p].ISR {
				f := w.Broker(id).Replica(int32(t), int32(p))
				if f == leader || f == nil || !w.Broker(id).Up || f.Log.HW != leader.Log.HW {
					continue
				}
				r.about(f.TP(), id)
				compare(r, f)
			}
		}
	}
}

func sameRow(a, b world.Row) bool { return a.Key == b.Key && a.Value == b.Value }
