package conversation

import (
	"slices"

	"highwater/core/event"
	"highwater/core/world"
)

// The simulator makes all decisions of a happening at once. These functions keep the picture of
// one of them from showing the next.

// rolled is the world between a roll and its write, at which the simulator does not stop.
func rolled(before *world.World, t *Turn) *world.World {
	old := replicaOf(before, t.From, t.partition())
	if old == nil || old.Log.EndOffset != t.Event.From {
		return before
	}
	w, replica := before.Clone(), *old
	replica.Log = old.Log.Clone()
	replica.Log.Roll(t.At.MS())
	b := w.EditBroker(t.From)
	b.Replicas[slices.Index(b.Replicas, old)] = &replica
	return w
}

// withoutLaterWrites is the world after a happening, except for the other partitions that its later
// turns write to.
func withoutLaterWrites(before, after *world.World, t *Turn, later []Turn) *world.World {
	w := after
	for i := range later {
		next := &later[i]
		old := replicaOf(before, next.From, next.partition())
		writes := next.Event.Kind == event.Appended || next.Event.Kind == event.Fetched
		if !writes || old == nil || t.Event.Topic < 0 || next.partition() == t.partition() {
			continue
		}
		w = w.Clone()
		b := w.EditBroker(next.From)
		if at := slices.Index(b.Replicas, b.Replica(old.Topic, old.Part)); at >= 0 {
			b.Replicas[at] = old
		}
	}
	return w
}

// deferEffects leaves the world as it was for the turns that lead up to an election, and for a high
// watermark that lets the leader write. The world after them already has that leader or that write.
func deferEffects(turns []Turn) []Turn {
	var elects, writes bool
	for i := range slices.Backward(turns) {
		switch t := &turns[i]; {
		case t.Name == "leader":
			elects = true
		case t.Event.Kind == event.Appended:
			writes = true
		case t.has(controller) && elects:
			t.traits |= early
		case t.Name == "hw" && writes:
			t.traits, t.Test, t.Lit = t.traits|early, nil, nil
		}
	}
	return turns
}
