package notes

import (
	"strconv"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// waitingObjects names what waits for a deadline, and then the objects that contain it.
func (m *Moment) waitingObjects(d world.Deadline) (names []string) {
	sel := view.Selection{Kind: view.SelectBroker, Node: d.Node, Topic: d.TP.Topic,
		Part: d.TP.Partition, ID: d.Offset}
	name := func(kind view.SelectKind) {
		sel.Kind = kind
		names = append(names, actions.TargetNames(m.World, &sel)...)
	}
	switch d.Kind {
	case world.TombstoneRemoval, world.MarkerRemoval, world.ProducerIDExpiry:
		name(view.SelectRecord)
	case world.SegmentRetention:
		name(view.SelectSegment)
		name(view.SelectRecord)
	case world.MirrorRetry:
		name(view.SelectMirror)
	}
	if d.Node.IsClient() {
		name(view.SelectClient)
		return names
	}
	name(view.SelectBroker)
	names = append(names, d.Node.String())
	for _, r := range cluster.ReplicasIn(m.World, d.Node.Cluster()) {
		sel.Topic, sel.Part = r.Topic, r.Part
		if d.TP.Topic < 0 {
			name(view.SelectBroker) // some screens draw a broker as its replica
		}
	}
	return names
}

// objectsNamed returns the click targets for a name in a lesson, and then for what contains it.
func (m *Moment) objectsNamed(name string) []string {
	sel, ok := actions.ParseObject(name, m.World)
	if !ok {
		return []string{name}
	}
	names := append(actions.TargetNames(m.World, &sel), name)
	if sel.Kind == view.SelectRecord {
		if l := cluster.Log(m.World, sel.Node, sel.Topic, sel.Part); l != nil &&
			l.SegmentIndex(sel.ID) >= 0 {
			sel.Kind, sel.ID = view.SelectSegment, l.Segments[l.SegmentIndex(sel.ID)].BaseOffset
			names = append(names, actions.TargetNames(m.World, &sel)...)
		}
	}
	if sel.Node.IsBroker() || sel.Node.IsClient() {
		names = append(names, m.waitingObjects(world.Deadline{Node: sel.Node,
			TP: api.TP{Topic: sel.Topic, Partition: sel.Part}})...)
	}
	if sel.Node.IsBroker() {
		names = append(names, "cluster:"+strconv.Itoa(sel.Node.Cluster()+1))
	}
	return names
}
