package search

import (
	"slices"

	"highwater/core/api"
	"highwater/core/mirror"
	"highwater/sim/check"
	"highwater/sim/world"
)

// mirrored begins with a topic that a second cluster copies. Either of its two brokers can store
// the mirror's state alone, or nothing would happen after a fault.
var mirrored = Setup{"cluster brokers=1",
	"cluster brokers=2 mirror.version=1 mirror.state.topic.min.isr=1",
	"topic t replicas=1", "topic t assignment=(2b2:2b1) on=2", "producer app",
	"mirror copy create from=1 on=2", "mirror copy start topics=(t)", "wait 10s"}

// mirroredTable is one that is compacted, with a broker on each side.
var mirroredTable = Setup{"cluster brokers=1", "cluster brokers=1 mirror.version=1",
	"topic t replicas=1 cleanup.policy=compact segment.ms=600000 min.cleanable.dirty.ratio=0.01",
	"producer app", "mirror copy create from=1 on=2", "mirror copy start topics=(t)", "wait 10s"}

// ofCopies tells whether an invariant is about partitions that are copied.
func ofCopies(invariant string) bool {
	switch invariant {
	case check.CopyStates, check.CopyReadOnly, check.CopiedAsIs, check.CopyConverges,
		check.LossHasCause, check.CopyEndsOnce, check.CopyEndsClean, check.OneWay,
		check.CopyRetries, check.GroupWithin, check.SameCopy:
		return true
	}
	return false
}

// copied tells whether another cluster copies topics. Copies lose patience and try again in their
// own time, so a world that has them is never at rest.
func (a *alphabet) copied() bool {
	return slices.ContainsFunc(a.w.Clusters, func(c world.Cluster) bool {
		return len(c.Image().Mirrors) > 0
	})
}

// mirrors are what an operator asks of the copies, and the faults of the clusters that copy.
func (a *alphabet) mirrors(f Faults) {
	for i := range a.w.Clusters {
		c := &a.w.Clusters[i]
		if len(c.Image().Mirrors) == 0 {
			continue
		}
		a.free("wait until=change", func(st *state) bool { return a.turns(&st.run.W.Clusters[i]) })
		for _, m := range c.Image().Mirrors {
			does := []string{"stop", "start"}
			if a.topic.Config.Compact { // the source forgets while the copy rests
				does = append(does, "pause", "resume")
			}
			for _, how := range does {
				a.act("mirror "+m.Name+" "+how+" topics=("+a.topic.Name+")", 0, nil)
			}
			a.parts(f, c, &a.w.Clusters[m.Source])
		}
	}
}

// turns tells whether a copy is on its way to what an operator wants of it.
func (a *alphabet) turns(c *world.Cluster) bool {
	if c.Partition(a.tp.Topic, a.tp.Partition) == nil {
		return false
	}
	switch c.Image().Topics[a.tp.Topic].Desired {
	case mirror.Started:
		return c.Copy(a.tp.Topic, a.tp.Partition).State != mirror.Mirroring
	case mirror.Ended:
		return c.Copy(a.tp.Topic, a.tp.Partition).State != mirror.Stopped
	}
	return false
}

// parts cuts the lines of brokers that copy, to their controller and to the source, and heals them;
// and it loses and holds up what is on its way between them and the source.
func (a *alphabet) parts(f Faults, c, source *world.Cluster) {
	for _, b := range c.Brokers {
		if f[Cut] > 0 {
			a.cut(b.ID, c.Controller.ID)
		}
		for _, s := range source.Brokers {
			if f[Cut] > 0 {
				a.cut(b.ID, s.ID)
			}
			for _, way := range []string{b.ID.String() + ">" + s.ID.String(),
				s.ID.String() + ">" + b.ID.String()} {
				a.message(f, way)
			}
		}
	}
}

// cut parts two nodes.
func (a *alphabet) cut(x, y api.NodeID) {
	both := x.String() + " " + y.String()
	a.add(Move{Line: "cut " + both, fault: Cut, more: free, names: ^nodes(0)})
	a.free("heal "+both, nil)
}
