package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

// The simulator makes all decisions of a happening at once. These functions keep the picture of
// one of them from showing the next.

// rolled is the world between a roll and its write, at which the simulator does not stop.
func rolled(before *world.World, t *Turn) *world.World {
	old := replicaOf(before, t.From, t.Partition())
	if old == nil || old.Log.EndOffset != t.Event.From {
		return before
	}
	replica := *old
	replica.Log = old.Log.Clone()
	replica.Log.Roll(t.At.MS())
	return withReplica(before, t.From, &replica)
}

// reported is the world in which a leader has a replica's report, and has yet to move its limits.
func reported(before, after *world.World, t *Turn) *world.World {
	old, now := replicaOf(before, t.To, t.Partition()), replicaOf(after, t.To, t.Partition())
	if old == nil || now == nil || old.Coordinator == nil || now.Coordinator == nil {
		return before
	}
	replica, coordinator := *old, *old.Coordinator
	coordinator.Peers, replica.Coordinator = now.Coordinator.Peers, &coordinator
	return withReplica(before, t.To, &replica)
}

// withReplica is a copy of a world in which a broker has another state of one of its replicas.
func withReplica(w *world.World, id api.NodeID, r *broker.Replica) *world.World {
	w = w.Clone()
	b := w.EditBroker(id)
	if at := slices.Index(b.Replicas, b.Replica(r.Topic, r.Part)); at >= 0 {
		b.Replicas[at] = r
	}
	return w
}

// withoutLaterWrites is the world after a happening, except for the other partitions that its later
// turns write to.
func withoutLaterWrites(before, after *world.World, t *Turn, later []*Turn) *world.World {
	w := after
	for _, next := range later {
		old := replicaOf(before, next.From, next.Partition())
		writes := next.Event.Kind == event.Appended || next.Event.Kind == event.Fetched
		if !writes || old == nil || t.Event.Topic < 0 || next.Partition() == t.Partition() {
			continue
		}
		w = withReplica(w, next.From, old)
	}
	return w
}

// deferEffects leaves the world as it was for the turns that lead up to an election, and for a high
// watermark that lets the leader write. The world after them already has that leader or that write.
func deferEffects(turns []*Turn) {
	var election, write *Turn
	for _, t := range slices.Backward(turns) {
		switch {
		case t.Name == Leader:
			election = t
		case t.Event.Kind == event.Appended:
			write = t
		case t.has(controller) && election != nil:
			t.traits |= early
			// One record of the controller's makes both changes.
			isOfItsPartition := t.Partition() == election.Partition()
			admitsWinner := t.Name == JoinsISR && t.Event.Node == election.Event.Node
			if isOfItsPartition && t.Case != decision.BelowMinimum || admitsWinner {
				t.partOf = election
			}
		case t.Name == Watermark && write != nil:
			t.traits, t.Lit = t.traits|early, nil
		}
	}
}

// mergeSimultaneous tells as one what a picture can show only at once: the partitions of one
// rebalance, the segments of one check, and a marker with the last stable offset that it moves.
func mergeSimultaneous(turns []*Turn) {
	for i, t := range turns {
		for _, earlier := range turns[:i] {
			isAlike := earlier.Name == t.Name && earlier.Event.Why == t.Event.Why
			switch inOneLog := t.Partition() == earlier.Partition(); {
			case earlier.partOf != nil:
			case t.syncsTopicOf(earlier):
				t.absorb(earlier)
			case t.From != earlier.From:
			case t.Name == LimitHeld && earlier.Name == Limits && inOneLog:
				t.partOf = earlier
			case isAlike && (t.Name == Revoked || t.Name == Assigned) && t.Case == "":
				t.absorb(earlier)
			case isAlike && t.Name == RemoveSegment && inOneLog &&
				!eventview.RemovesLocalCopy(&t.Event):
				t.Event.From = earlier.Event.From
				t.absorb(earlier)
			case t.Name == StableOffset && earlier.isPlainMarker() && inOneLog:
				earlier.retell(MovesStable, earlier.Test)
				t.partOf = earlier
				earlier.note(stableOffset, t.Event.To)
			}
		}
	}
}

// syncsTopicOf reports whether two turns copy settings of one topic. That a mirror has picked the
// topic is news of its own.
func (t *Turn) syncsTopicOf(earlier *Turn) bool {
	bothSync := t.Name == SyncedSetting && earlier.Name == SyncedSetting
	arePlain := t.Case == "" && earlier.Case != Picked
	return bothSync && arePlain && t.Event.Topic == earlier.Event.Topic
}

// isPlainMarker reports whether a turn writes a marker, and has nothing else to say of it. One that
// a stopping mirror writes has its own words.
func (t *Turn) isPlainMarker() bool {
	return t.Name == AppendMarker && t.Case == "" && t.Event.Why != why.MirrorEnded
}

// absorb makes a turn stand for an earlier one of its kind too, and for those omitted between.
func (t *Turn) absorb(earlier *Turn) {
	t.note(itemCount, max(earlier.Number(itemCount), 1)+t.Omitted.Turns+1)
	t.Records.Count += t.Omitted.Records
	t.retell(Several, t.Test)
	t.Lit, t.Omitted = slices.Concat(earlier.Lit, t.Lit), Omitted{}
	t.Records = earlier.Records.with(t.Records)
	earlier.partOf, earlier.traits = t, earlier.traits|early
}

// stateApplied is the world that the press of a saved mirror state ends in. A picture draws the
// state that the mirror's leader has, and the leader takes it only after it is saved. If the leader
// does so soon, and before any of the untold turns changes the picture, the result is that later
// world. Otherwise, and for any other kind of turn, it is the turn's own After.
func stateApplied(saved *Turn, untold []*Turn) *world.World {
	for _, next := range untold {
		if saved.Event.Kind != event.MirrorState || next.Shows() ||
			next.At >= saved.At.Add(shortPause) {
			break
		}
		r := replicaOf(next.After, saved.From, saved.Partition())
		if r != nil && r.Mirror != nil && int64(r.Mirror.State) == saved.Event.To {
			return next.After
		}
	}
	return saved.After
}

// catchUpClock sets the clock in the world of a message that left during housekeeping. No world is
// kept of housekeeping, so the turn has an earlier one, in which only the clock is out of date for
// a picture.
func (t *Turn) catchUpClock() {
	if t.Kind == Message && t.After.Now < t.Wire.Sent {
		t.After = t.After.Clone()
		t.After.Now = t.At
	}
}
