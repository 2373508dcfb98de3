package view

import (
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// Outline is what the stops of a run need room for. With it, a screen keeps one layout throughout.
type Outline struct{ logs []outlined }

// outlined is one replica at one stop.
type outlined struct {
	node        api.NodeID
	topic, part int32
	end         int64
	needs       Need
	step        int
	look        replicaLook
}

// replicaLook is equal for two replicas that one row can stand for.
type replicaLook struct {
	up, paused, inSync, cut bool
	end, unstable           int64
	batches                 int
	checksums               uint32
	report                  coordinate.Report
}

func lookOf(w *world.World, r *cluster.Replica) replicaLook {
	p := cluster.PartitionIn(w, r.Node.Cluster(), r.Topic, r.Part)
	look := replicaLook{up: r.Up, paused: cluster.Paused(w, r.Node), end: r.Log.EndOffset,
		inSync: p != nil && p.InSync(r.Node), cut: len(cluster.CutFrom(w, r.Node)) > 0,
		unstable: r.Log.HW - r.Log.LastStableOffset()}
	for i := range r.Log.Segments {
		for j := range r.Log.Segments[i].Batches {
			look.batches++
			look.checksums += r.Log.Segments[i].Batches[j].CRC
		}
	}
	if r.Agreed != nil {
		look.report = r.Agreed.Report
	}
	return look
}

// Alike reports whether two replicas have the same records and state at every stop between two
// steps.
func (o Outline) Alike(a, b api.NodeID, topic, part int32, from, to int) bool {
	looks := func(node api.NodeID) (list []replicaLook) {
		for _, l := range o.logs {
			isOfReplica := l.node == node && l.topic == topic && l.part == part
			if isOfReplica && from <= l.step && l.step <= to {
				list = append(list, l.look)
			}
		}
		return list
	}
	own := looks(a)
	return len(own) > 0 && slices.Equal(own, looks(b))
}

// Need is a set of things that a replica has to show at some stop.
type Need uint8

// The needs.
const (
	NeedsWatermarks Need = 1 << iota // its HW or LSO is below its log end
	NeedsPointer                     // the same, while it is the leader
	NeedsIsolation                   // it has an open or an aborted transaction
	NeedsFollowers                   // it is a follower that is offline or differs from its leader
)

// NewOutline looks at the worlds after the given steps, and at the last one.
func NewOutline(src Source, steps []int) Outline {
	var o Outline
	for _, n := range slices.Compact(append(slices.Clone(steps), src.Len())) {
		w := src.World(min(n, src.Len()))
		for _, r := range cluster.ReplicasIn(w, cluster.All) {
			o.logs = append(o.logs, outlined{node: r.Node, topic: r.Topic, part: r.Part,
				end: r.Log.EndOffset, needs: needsOf(w, &r), step: n, look: lookOf(w, &r)})
		}
	}
	return o
}

func needsOf(w *world.World, r *cluster.Replica) (needs Need) {
	p := cluster.PartitionIn(w, r.Node.Cluster(), r.Topic, r.Part)
	if p == nil {
		return 0
	}
	if r.Log.LastStableOffset() < r.Log.EndOffset && p.Leader == r.Node {
		needs |= NeedsWatermarks | NeedsPointer
	}
	if r.Log.LastStableOffset() < r.Log.HW {
		needs |= NeedsWatermarks | NeedsIsolation
	}
	if slices.ContainsFunc(r.Log.Segments,
		func(s log.Segment) bool { return len(s.TxnIndex) > 0 }) {
		needs |= NeedsIsolation
	}
	if leader := cluster.Log(w, p.Leader, r.Topic, r.Part); leader != nil &&
		cluster.Up(w, p.Leader) && (!r.Up || leader.EndOffset != r.Log.EndOffset) {
		needs |= NeedsFollowers
	}
	return needs
}

// Of returns the needs of a replica, or of all replicas if node is 0, and their highest log end.
func (o Outline) Of(node api.NodeID, topic, part int32) (needs Need, end int64) {
	for _, l := range o.logs {
		if (node == 0 || l.node == node) && l.topic == topic && l.part == part {
			needs, end = needs|l.needs, max(end, l.end)
		}
	}
	return needs, end
}
