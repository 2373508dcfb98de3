package layers

import (
	"slices"

	"highwater/core/cleaner"
	"highwater/core/coordinate"
	"highwater/viz/cluster"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/node"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// lane is one replica before and after the step that plays.
type lane struct {
	strip.Log
	status node.Replica
	state  node.State // the one in its label
	// deposed is set if it still acts as the leader, although the controller has replaced it.
	deposed bool
	added   bool           // the step that plays assigns the replica
	stale   []*view.Record // whose tombstone or marker the replica has missed
	// agreed is the part that the replica has in what all agree on before evidence may go, and
	// cleaning are the rules of its cleaner.
	agreed, agreedBefore *coordinate.Coordinator
	cleaning             cleaner.Settings
	reads                table         // what a read_committed consumer gets from this very log
	files                *logfiles.Log // nil unless the picture has them
	dirty                table         // what a read_uncommitted one gets
}

// The states that the layout depends on.
const (
	leads  = node.Leader
	paused = node.Frozen
	down   = node.Offline
)

func (s *partition) laneOf(r *cluster.Replica) lane {
	l := lane{agreed: r.Agreed, cleaning: r.Cleaning}
	before := r.Log
	if b := cluster.ReplicaOf(s.in.Before, r.Node, r.Topic, r.Part); b != nil && s.in.Phase < 1 {
		before, l.agreedBefore, l.cleaning = b.Log, b.Agreed, b.Cleaning
	}
	p := cluster.PartitionIn(s.in.Before, s.at, r.Topic, r.Part)
	l.added = s.in.Phase < 1 && p != nil && (!slices.Contains(p.Replicas, r.Node) ||
		cluster.ReplicaOf(s.in.Before, r.Node, r.Topic, r.Part) == nil)
	l.Log = s.play.Log(r.Node, r.Topic, r.Part, before, r.Log)
	l.status = node.ReplicaOf(s.in.Current(), r.Node, r.Topic, r.Part)
	l.state, l.deposed = l.status.State(), l.status.Deposed
	l.stale = s.staleIn(&l)
	return l
}

// hasStateOf reports whether two brokers are in one condition, and both in the ISR or both not.
func (l *lane) hasStateOf(other *lane) bool {
	isOut := func(l *lane) bool { return l.status.Role == node.OutOfSync }
	return l.status.Condition == other.status.Condition && isOut(l) == isOut(other)
}

// looksLike reports whether two lanes have the same records, and their brokers the same state.
func (l *lane) looksLike(other *lane) bool {
	return l.status.Condition == other.status.Condition && l.deposed == other.deposed &&
		slices.EqualFunc(l.Has, other.Has, strip.Same)
}
