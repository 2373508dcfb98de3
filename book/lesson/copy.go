package lesson

import (
	"highwater/core/broker"
	"highwater/core/mirror"
	"highwater/sim/world"
)

// copyFact is a fact about the copy of another cluster's partition, whose replica is given:
//
//	state, version, attempt   what __mirror_state says: the state, how many records it has had,
//	                          failures in a row (-1: only an operator ends this one)
//	lme, lmeepoch             where the copy was stopped: the offset, and the epoch below it
//	copied                    leader epoch of the newest record in the log
//	source, lag               leader epoch of the source as the copy's leader knows it, and how
//	                          many records of its last answer are not committed here
func copyFact(in *world.Cluster, r *broker.Replica, what string) (v value, ok bool) {
	e := in.Copy(r.Topic, r.Part)
	switch what {
	case "state":
		return value{name: e.State.String()}, true
	case "version":
		return value{n: int64(e.Version)}, true
	case "attempt":
		return value{n: int64(e.Attempt)}, true
	case "lme":
		return value{n: e.Last.Offset, none: e.Last == mirror.Nowhere}, true
	case "lmeepoch":
		return value{n: int64(e.Last.Epoch), none: e.Last == mirror.Nowhere}, true
	case "copied":
		return value{n: int64(mirror.EpochOf(r.Log))}, true
	case "source", "lag":
		l := in.LeaderReplica(r.Topic, r.Part)
		if l == nil || l.Mirror == nil || l.Mirror.Epoch < 0 {
			return value{none: true}, true
		}
		if what == "lag" {
			return value{n: max(l.Mirror.HW-l.Log.HW, 0)}, true
		}
		return value{n: int64(l.Mirror.Epoch)}, true
	}
	return value{}, false
}
