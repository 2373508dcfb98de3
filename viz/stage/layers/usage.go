package layers

import (
	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// Usage is what a partition takes on its leader's disk, for the diagram of the disks. It counts
// records, so that equal counts look equal.
type Usage struct {
	Broker             string
	Values, Tombstones float32
	// Overdue are the further tombstones that have expired, and that only the MTRO keeps.
	Overdue float32
	Count   int // of all tombstones
	// Holder is the number of the broker that they wait for.
	Holder        int
	MTRO          string
	IsCoordinated bool
	Cluster       int
	Replicas      []api.NodeID
}

// UsageIn is that of the chosen partition in a cluster.
func UsageIn(in *view.Input, at int) (u Usage, hasLeader bool) {
	s := read(in, at, Chosen(in))
	l := s.leading()
	if l == nil {
		return u, false
	}
	u = Usage{Broker: l.Node.String(), IsCoordinated: l.agreed != nil, Cluster: at,
		Replicas: cluster.PartitionIn(in.After, at, s.topic, s.part).Replicas}
	if u.IsCoordinated {
		// A step may rest where all have compacted further, and the MTRO waits for nobody.
		if slowest := s.slowest(tombstoneRound); s.in.Steps == nil ||
			slowest.settled().MCCO <= l.agreed.MTRO {
			u.Holder = int(slowest.Node.Local())
		}
		u.MTRO = BoundText(l.agreed.MTRO)
	}
	for i := range l.After.Segments {
		for j := range l.After.Segments[i].Batches {
			batch := &l.After.Segments[i].Batches[j]
			for _, r := range s.in.Cache.Batch(batch).Records {
				if r.Kind != view.KindTombstone {
					u.Values++
					continue
				}
				u.Count++
				if s.isOverdue(l, r.Offset) {
					u.Overdue++
				} else if s.in.Steps != nil && u.IsCoordinated && s.looksExpired(l, r.Offset) {
					u.Overdue, u.Holder = u.Overdue+1, 0 // it waits only for the cleaner
				} else {
					u.Tombstones++
				}
			}
		}
	}
	return u, true
}
