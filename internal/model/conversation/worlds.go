package conversation

import (
	"slices"

	"highwater/core/event"
	"highwater/core/why"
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
		case t.Name == "isr" && elects: // one record of the controller's makes both changes
			t.rule = rule{traits: early}
		case t.has(controller) && elects:
			t.traits |= early
		case t.Name == "hw" && writes:
			t.traits, t.Test, t.Lit = t.traits|early, nil, nil
		}
	}
	return turns
}

// mergeSimultaneous tells as one what a picture can show only at once: the partitions of one poll
// or rebalance, the segments of one check, and a marker with the last stable offset that it moves.
func mergeSimultaneous(turns []Turn) []Turn {
	for i := range turns {
		for j := range i {
			switch t, earlier := &turns[i], &turns[j]; {
			case t.rank == housekeeping || earlier.rank == housekeeping:
			case t.Name == "partition-revoked" && earlier.Name == t.Name &&
				t.Event.Group == earlier.Event.Group:
				t.absorb(earlier)
			case t.Name == "synced-setting" && earlier.Name == t.Name &&
				t.Event.Topic == earlier.Event.Topic:
				t.absorb(earlier)
			case t.From != earlier.From:
			case t.Name == "p-bump-wanted" && earlier.Name == "p-retry":
				earlier.rank = companion
			case t.Name == "partition-assigned" && earlier.Name == t.Name && t.Case == "":
				t.absorb(earlier)
			case t.Name == "remove-segment" && earlier.Name == t.Name &&
				t.Event.Why == why.RetentionMs && earlier.Event.Why == why.RetentionMs &&
				t.partition() == earlier.partition():
				t.Event.From = earlier.Event.From
				t.absorb(earlier)
			case t.Name == "member-fetched" && t.pattern() == earlier.pattern() &&
				t.Case == "unstable" && t.Records != nil && earlier.Records != nil:
				earlier.Records = slices.Concat(earlier.Records, t.Records)
				earlier.Lit, t.rule = slices.Concat(earlier.Lit, t.Lit), rule{}
			case t.Name == "lso" && earlier.Name == "append-marker" &&
				t.partition() == earlier.partition() && earlier.Event.Why != why.MirrorEnded &&
				earlier.Records[0].ProducerID >= 0:
				earlier.Case, t.rule = "stable", rule{}
				earlier.note("stable", t.Event.To)
			}
		}
	}
	return turns
}

// absorb makes a turn stand for an earlier one of its kind too, and for all that that one did.
func (t *Turn) absorb(earlier *Turn) {
	t.absorbed = earlier.absorbed + 1
	t.Case, t.Lit = "several", slices.Concat(earlier.Lit, t.Lit)
	t.note("count", t.absorbed+1)
	earlier.rule = rule{traits: early}
}
