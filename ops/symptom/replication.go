package symptom

import (
	"math"

	"highwater/explain/delivery"
	"highwater/sim/quantity"
)

const (
	factor        = "replication.factor"
	minISR        = "min.insync.replicas"
	offsetsFactor = "offsets.topic.replication.factor"
	unclean       = "unclean.leader.election.enable"
	largestBatch  = "max.message.bytes"
)

// Replication is the empty form of the settings that decide whether a broker takes a write.
var Replication = Stated{kind: &statedKind{
	fields: []delivery.Field{
		{Name: factor, Range: count},
		{Name: minISR, Range: count},
		{Name: offsetsFactor, Range: count},
		{Name: unclean, Choices: switches},
		{Name: largestBatch, Range: quantity.Range{Unit: quantity.Bytes, High: math.MaxInt32},
			Advanced: true},
	},
	headline: (*list).availability,
	symptoms: (*list).replication,
	scene:    "#lesson=high-watermark&at=stuck",
}}

// availability puts the weakest stated point into the headline.
func (l *list) availability(s Stated) (key, decides string) {
	replicas, needed := s.number(factor), s.number(minISR)
	l.fill("n", replicas-needed)
	switch {
	case replicas > 0 && needed > replicas:
		return "too-few", minISR
	case replicas == 1:
		return "single", factor
	case s.number(offsetsFactor) == 1:
		return "groups-stop", offsetsFactor
	case replicas > 0 && needed == replicas:
		return "no-spare", minISR
	case replicas > 0 && needed > 0:
		return "spare", minISR
	case len(s.values) == 1 && s.values[largestBatch] != "":
		return "largest", largestBatch
	}
	return "needs-replicas", ""
}

func (l *list) replication(s Stated) {
	l.area = "area-replication"
	replicas, needed := s.number(factor), s.number(minISR)

	l.excludeIf(replicas > 1, "default-replicas")

	l.symptom("outage")
	l.addIf(replicas == 1, "single-why")
	l.addIf(replicas == 0, "default-replicas")
	l.addIf(replicas > 1 && needed == replicas, "no-spare-why")
	l.addIf(replicas > 1 && needed > replicas, "too-few-why")
	l.add("offsets-replicas", "last-in-sync", "existing-topics", "quorum")
	l.addIf(needed != 1, "small-isr")

	l.symptom("rejected")
	l.addIf(replicas > 0 && needed > replicas, "too-few-why")
	l.add("small-isr", "minimum-bypassed", "existing-topics")

	l.symptom("never-works")
	l.add("no-coordinator", "transaction-log", "unreachable")

	l.symptom("no-leader")
	l.addIf(replicas == 1, "single-why")
	l.addIf(replicas == 0, "default-replicas")
	l.add("last-in-sync", "new-broker-id", "recovering")

	l.symptom("out-of-sync")
	l.add("follower-away", "follower-slow", "new-broker-id")

	l.symptom("uneven")
	l.add("preferred-leader", "existing-topics", "reassignment", "stray-replica", "auto-created")

	l.symptom("lost")
	l.addBy(unclean, s.values[unclean] == "true", "unclean-on")
	l.add("one-copy", "acks-leader", "no-volume", "unflushed", "offset-gaps")

	l.alsoExplains("nothing-read")
	l.addIf(s.number(offsetsFactor) == 1, "offsets-replicas")
	l.add("no-coordinator")
	l.addIf(needed > 1, "watermark-held")

	l.symptom("ignored")
	l.addIf(needed > 1, "minimum-bypassed")
	l.add("existing-topics", "auto-created", "setting-applied", "not-in-effect", "client-settings")

	l.symptom("skew")
	l.add("keys-decide", "partition-count", "shared-group")

	l.symptom("too-large")
	l.add("size-limits")
}
