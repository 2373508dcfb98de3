package lesson

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/sim/world"
)

// cleanupFact tells how old a replica's records are, and what retention and the cleaner have done.
func cleanupFact(w *world.World, id api.NodeID, r *broker.Replica, what string) (value, bool) {
	tp := api.TP{Topic: r.Topic, Partition: r.Part}
	switch what {
	case "age":
		return ageFact(r.Log, w.Now), true
	case "room":
		return value{n: int64(r.Log.Config.SegmentSize()) - int64(r.Log.ActiveSegment().Size)}, true
	case "pass.ago":
		at := w.Cleanup(id, tp).Pass.At
		return value{n: int64(w.Now - at), time: true, none: at == 0}, true
	case "pass.removed":
		return value{n: w.Cleanup(id, tp).Pass.Removed}, true
	case "pass.tombstones":
		return value{n: w.Cleanup(id, tp).Pass.Tombstones}, true
	case "forgotten":
		return countKeys(w.Cleanup(id, tp).Forgotten()), true
	case "revived":
		return countKeys(w.Cleanup(id, tp).Revived()), true
	case "tombstone.longest":
		life := inLargeUnits(w.Cleanup(id, tp).LongestTombstone)
		life.days = false // its hours are what the cleaner adds to the timer
		return life, true
	case "tombstone.age", "tombstone.left":
		return tombstoneTime(r, what, w.Now), true
	}
	return value{}, false
}

// tombstoneTime is the age of the newest tombstone, or the time left until its delete horizon.
func tombstoneTime(r *broker.Replica, what string, now api.Time) value {
	batch, _ := newestTombstone(r.Log)
	if batch == nil {
		return value{none: true, time: true}
	}
	if what == "tombstone.age" {
		return inLargeUnits(api.Span(now - api.FromMS(batch.MaxTimestamp)))
	}
	horizon, isSet := batch.DeleteHorizon()
	return value{n: int64(max(api.FromMS(horizon)-now, 0)), time: true, age: true, none: !isSet}
}

// inLargeUnits is a time in whole hours, which a text tells in whole days once it is long.
func inLargeUnits(span api.Span) value {
	return value{n: int64(span - span%api.Hour), time: true, days: true}
}

func countKeys(keys []world.DamagedRecord) value { return value{n: int64(len(keys)), keys: keys} }
