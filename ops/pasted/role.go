package pasted

import (
	"slices"
	"strings"
)

// role is the kind of program that logged a line.
type role uint8

const (
	roleUnknown role = iota
	roleConsumer
	roleProducer
	roleOther // a broker, a controller or an admin client
)

// groupRequestMarks name the requests that a consumer sends to its group coordinator.
var groupRequestMarks = []string{"JoinGroup", "SyncGroup", "LeaveGroup", "JOIN_GROUP", "SYNC_GROUP",
	"join group", "Join group", "Heartbeat failed", "heartbeat error", "Request Heartbeat(",
	"Response Heartbeat(", "out HeartbeatRequest", "GroupHeartbeat", "Heartbeat send request",
	"to heartbeat", "in heartbeat response", "Marking the coordinator", "roup coordinator"}

var commitMarks = []string{"ffset commit", "OffsetCommit", "ommit of offsets"}

var roleMarks = [...][]string{
	roleConsumer: slices.Concat(groupRequestMarks, commitMarks, []string{"[Consumer", "#consumer-",
		"clients.consumer.", "kafka.consumer.", "ConsumerCoordinator", "AbstractCoordinator",
		"internals.Fetcher", "group_coordinator", "while consuming", "consumer/broker",
		"ConsumeException", "onsumer error", "from consumer", "Response Fetch(", "OffsetFetch",
		"Fetch from broker", "fetching data", "fetch messages", "Subscribed topic"}),
	roleProducer: {"[Producer", "#producer-", "clients.producer.", "kafka.producer.", "producer/",
		"kafka-producer-network", "ProduceRequest", "Produce(", "to produce", "produce re",
		"ProduceException", "TransactionManager", "TxnOffsetCommit", "to transaction",
		"Expiring ", "sending record"},
	roleOther: {"[ReplicaFetcher", "[Controller", "[RaftManager", "ControllerChannelManager",
		"[BrokerLifecycleManager", "[TransactionCoordinator", "[GroupCoordinator", "[AdminClient"},
}

// roleOf is roleUnknown for a line with no marks, or with those of a consumer and a producer.
func roleOf(line string) role {
	if containsAny(line, roleMarks[roleOther]) {
		return roleOther
	}
	consumer := containsAny(line, roleMarks[roleConsumer])
	producer := containsAny(line, roleMarks[roleProducer])
	switch {
	case strings.Contains(line, "[Producer"), producer && !consumer:
		return roleProducer
	case consumer && !producer:
		return roleConsumer
	}
	return roleUnknown
}

// consumerKinds say what an error means if a consumer got it and not a producer.
var consumerKinds = map[string]string{
	"batch-expired":     "request-timed-out",
	"request-timed-out": "request-timed-out",
	"batch-too-large":   "fetch-too-small",
	"corrupt-message":   "fetched-batch-corrupt",
	"corrupt":           "fetched-batch-corrupt",
	"topic-not-found":   "partition-unknown",
	"key-missing":       "fetched-batch-corrupt",
	"retries-exhausted": "consumer-crashed",
}

// forConsumer returns the key of the kind that an error has in a consumer's line.
func forConsumer(key, line string) string {
	own, differs := consumerKinds[key]
	switch {
	case !differs || roleOf(line) != roleConsumer:
		return key
	case own == "request-timed-out" && containsAny(line, commitMarks):
		return "commit-timed-out"
	case own == "request-timed-out" && containsAny(line, groupRequestMarks):
		return "group-request-timed-out"
	case key == "batch-too-large" && containsAny(line, commitMarks):
		return "commit-too-large"
	}
	return own
}

// sharedKinds are logged by any role, but their simulations show a producer. The value says
// whether the lesson is about producers too.
var sharedKinds = map[string]bool{
	"request-timed-out": true, "request-overdue": true, "request-not-sent": true,
	"unreachable": true, "connection-lost": true, "response-late": true, "wait-timed-out": true,
	"retries-exhausted": true, "not-authorized": true, "codec-library": true,
	"not-leader": false, "leader-epoch-old": false, "leader-epoch-unknown": false,
	"call-out-of-order": false,
}

// followerKinds have the causes and the remedy of an error that a follower got.
var followerKinds = map[string]Kind{
	"partition-unknown": {remedy: "leader",
		Causes: []string{"topic-new", "address-shared", "stale-metadata"}},
	"unreachable": {remedy: "peer",
		Causes: []string{"broker-down", "inter-broker-address", "network"}},
	"request-overdue": {remedy: "peer",
		Causes: []string{"broker-down", "slow-broker", "network", "long-pause"}},
	"offset-gone": {remedy: "catch-up",
		Causes: []string{"away-too-long", "delete-records", "unclean-election"}},
}

// ForRole returns the kind without a producer's lesson, simulation and advice if the line shows
// that another role logged it. A follower does not get a client's causes and remedy, nor the
// metadata log a topic's.
func (k *Kind) ForRole(line string) *Kind {
	if strings.Contains(line, metadataTopic) {
		k = k.WithDetail(detailMetadataLog)
	}
	if strings.Contains(line, "[ReplicaFetcher") {
		k = k.WithDetail(detailFollower)
	}
	switch roleOf(line) {
	case roleConsumer:
		return k.WithDetail(detailConsumer)
	case roleOther:
		return k.WithDetail(detailOtherRole)
	}
	return k
}

// fitFollower reports whether a follower has its own causes and remedy, and sets them.
func (k *Kind) fitFollower() bool {
	own, ok := followerKinds[k.Key]
	if ok {
		k.Causes, k.remedy = own.Causes, own.remedy
	}
	return ok
}

// fitRole removes what is only about producers, and reports whether the kind may have had any.
func (k *Kind) fitRole(r role) bool {
	producerLesson, shared := sharedKinds[k.Key]
	if !shared {
		return false
	}
	k.producerRemedy = ""
	if producerLesson {
		k.Lesson, k.Stop, k.Scene = "", "", ""
	}
	if r == roleConsumer {
		k.Scene = ""
		k.Causes = slices.DeleteFunc(slices.Clone(k.Causes), func(cause string) bool {
			return cause == "too-fast" || cause == "slow-follower" || cause == "call-order"
		})
	}
	return true
}
