package pasted

import (
	"slices"
	"strings"
)

// The KRaft metadata log is stored by the same code as a topic's partition, so both have the same
// messages. But it has no ISR, no topic configs and no assignment, and the topic tools refuse it.
const (
	metadataTopic  = "__cluster_metadata"
	metadataRemedy = "metadata-log"
)

// replicaRemedies are the remedies that rebuild, elect or shrink the replica of a topic.
var replicaRemedies = []string{"directory", "vanished", "bad-disk", "disk-full", "checkpoint",
	"partition-directory", "topic-id", "stray", "replicas", "no-leader", "follower"}

// fitMetadataLog removes what is only about topics, and reports whether the kind may have had any.
func (k *Kind) fitMetadataLog() bool {
	looksAtTopic := strings.Contains(k.Look, "{topic") || strings.Contains(k.Look, "{tp") ||
		k.Look == lookMinISR
	if !looksAtTopic && k.Scene == "" && k.remedy != "file" &&
		!slices.Contains(replicaRemedies, k.remedy) {
		return false
	}
	k.setExample(&Kind{})
	if looksAtTopic && k.remedy != "" {
		k.remedy = metadataRemedy
		k.producerRemedy = ""
	}
	if looksAtTopic && k.Look != lookFiles {
		k.Look = lookQuorum
		if k.remedy != "" {
			k.Causes = []string{"next-lines", "power-lost", "files-touched", "broker-bug"}
		}
	}
	return true
}

// fittedRemedy returns the remedy, or the metadata log's in place of one for a replica.
func (k *Kind) fittedRemedy(remedy string) string {
	if slices.Contains(k.details, detailMetadataLog) && slices.Contains(replicaRemedies, remedy) {
		return metadataRemedy
	}
	return remedy
}
