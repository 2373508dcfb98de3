package check

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/sim/world"
)

// SameCopy: a copy that has caught up gives a reader of committed records the same table as its
// source. KIP-1279 does not promise it to one that was away for longer than delete.retention.ms.
const SameCopy = "same-copy"

// copies holds compacted partitions that are copied against their sources.
func copies(w *world.World) []event.Violation {
	var r report
	for i := range w.Clusters {
		c := &w.Clusters[i]
		topics := c.Image().Topics
		for t := range topics {
			m, set := c.Image().Mirror(topics[t].Mirror), topics[t].Config
			if m == nil || set == nil || !set.Compact || set.Delete {
				continue
			}
			for p := range topics[t].Parts {
				if c.Copy(int32(t), int32(p)).State == mirror.Mirroring {
					r.about(api.TP{Topic: int32(t), Partition: int32(p)}, topics[t].Parts[p].Leader)
					r.copied(c.LeaderReplica(int32(t), int32(p)),
						w.Clusters[m.Source].LeaderReplica(int32(t), int32(p)))
				}
			}
		}
	}
	return r.broken
}

// copied compares the leader of a copy with that of its source, if it has all that is committed.
func (r *report) copied(to, from *broker.Replica) {
	if to == nil || from == nil || from.Role != broker.Leader || to.Log.HW != from.Log.HW {
		return
	}
	got, want := world.Read(to.Log, true), world.Read(from.Log, true)
	if got.Keys != want.Keys || !slices.EqualFunc(got.Rows, want.Rows, sameRow) {
		r.add(SameCopy, want.Keys, got.Keys)
	}
}
