package incident

import (
	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/why"
	"highwater/sim/world"
)

// cleanersChoice is what the cleaner makes of a deadline's log at present.
func cleanersChoice(w *world.World, d world.Deadline) cleaner.Choice {
	r := w.Broker(d.Node).Replica(d.TP.Topic, d.TP.Partition)
	choice := cleaner.Select(r.Log, r.Cleaning(), w.Now.MS())
	if r.Uncleanable {
		choice.Eligible, choice.Why = false, why.None
	}
	return choice
}

// lacksPass reports whether a tombstone has expired in a log that the cleaner does not pick. Expiry
// alone begins no pass, so there is nothing to wait for.
func lacksPass(w *world.World, d world.Deadline) bool {
	return d.Kind == world.TombstoneRemoval && d.At <= w.Now && !cleanersChoice(w, d).Eligible
}

// HeldTombstone says why an expired tombstone stays in a leader's log. It is empty if none does.
func (w Words) HeldTombstone() string {
	for _, d := range w.World.Deadlines() {
		if !lacksPass(w.World, d) {
			continue
		}
		if leader, _ := w.World.ActiveLeader(d.Node.Cluster(), d.TP); leader != d.Node {
			continue
		}
		held := w.say("keeping.tombstone", "offset", d.Offset,
			"parts", w.Partitions([]api.TP{d.TP}))
		switch choice := cleanersChoice(w.World, d); choice.Why {
		case why.None:
			return held
		case why.NothingToClean:
			return held + " " + w.say("keeping.no-pass")
		default:
			return held + " " + w.say("why."+choice.Why.Key(), "a", choice.A, "b", choice.B)
		}
	}
	return ""
}
