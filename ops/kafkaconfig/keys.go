package kafkaconfig

import (
	"maps"
	"slices"
	"strings"

	"highwater/core/log"
)

// MetadataTopic is the KRaft log, to which topic configs do not apply.
const MetadataTopic = "__cluster_metadata"

const (
	keyPolicy       = "cleanup.policy"
	keySegmentBytes = "segment.bytes"
	keyCleaner      = "log.cleaner.enable"
	keyThreads      = "log.cleaner.threads"
	keyBuffer       = "log.cleaner.dedupe.buffer.size"
	keyRemoteSystem = "remote.log.storage.system.enable"
	hundredMiB      = "104857600"

	keyMaxDecompressed = "max.decompressed.message.bytes"
)

// brokerDefaults are the broker configs that matter here and have no topic equivalent.
var brokerDefaults = map[string]string{
	keyCleaner: "true", keyThreads: "1", keyBuffer: "134217728", keyRemoteSystem: "false",
	"metadata.max.retention.bytes": hundredMiB, "metadata.max.retention.ms": "604800000",
}

// internalTopics are the topic configs with which brokers create their own topics, and the broker
// configs that change them.
var internalTopics = map[string][]struct{ key, value, brokerKey string }{
	"__consumer_offsets": {{keyPolicy, "compact", ""},
		{keySegmentBytes, hundredMiB, "offsets.topic.segment.bytes"}},
	"__transaction_state": {{keyPolicy, "compact", ""},
		{keySegmentBytes, hundredMiB, "transaction.state.log.segment.bytes"}},
	"__share_group_state": {{keyPolicy, "delete", ""}, {"retention.ms", "-1", ""},
		{keySegmentBytes, hundredMiB, "share.coordinator.state.topic.segment.bytes"}},
	"__remote_log_metadata": {{keyPolicy, "delete", ""},
		{"retention.ms", "-1", "rlmm.config.remote.log.metadata.topic.retention.ms"}},
}

// newest are the rules of the newest release, which has every setting.
var newest, _ = log.RulesOf(log.V44)

var knownKeys = slices.Compact(slices.Sorted(slices.Values(slices.Concat(newest.Keys(),
	log.BrokerKeys(), slices.Collect(maps.Keys(brokerDefaults))))))

// canonical returns the name under which a setting is resolved, or "" if it is not modelled.
func canonical(key string) string {
	if topicKey := log.TopicKey(key); topicKey != "" {
		return topicKey
	}
	if _, ok := slices.BinarySearch(knownKeys, key); ok {
		return key
	}
	return ""
}

func isBrokerKey(key string) bool { return log.TopicKey(key) != "" || brokerDefaults[key] != "" }

// intended returns the known name that an unknown one is probably meant to be, or "".
func intended(key string) string {
	key = strings.ToLower(key)
	for edits := range 3 {
		for _, known := range knownKeys {
			if known == "log."+key || withinEdits(key, known, edits) {
				return known
			}
		}
	}
	return ""
}

// withinEdits reports whether the Levenshtein distance of two strings is at most n.
func withinEdits(a, b string, n int) bool {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if a == "" || b == "" {
		return len(a)+len(b) <= n
	}
	mayBeWithin := n > 0 && max(len(a)-len(b), len(b)-len(a)) <= n
	return mayBeWithin &&
		(withinEdits(a[1:], b[1:], n-1) || withinEdits(a[1:], b, n-1) || withinEdits(a, b[1:], n-1))
}
