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
	roleOther: {"ReplicaFetcher", "[Controller", "[RaftManager", "ControllerChannelManager",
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
		Causes: []string{"follower-too-late", "delete-records", "unclean-election"}},
}

// peerMarks show that a broker or a controller reports on a request of its own.
var peerMarks = []string{"ReplicaFetcher", "[RaftManager", "ControllerChannelManager",
	"[BrokerLifecycleManager", "targetBrokerId=", "RequestSendThread", "TxnMarkerSenderThread"}

// foreignCauses are, by who wrote a line, the causes that only another party can have. Each has
// the writer's counterpart, or "".
var foreignCauses = map[string]map[string]string{
	detailPeer: {"wrong-address": "inter-broker-address", "dns": "inter-broker-address",
		"tls-mismatch": "inter-broker-protocol", "topic-remade": "remade-while-down",
		"away-too-long": "follower-too-late", "right-missing": "cluster-action",
		"other-acl": "cluster-action", "client-details": "next-lines", "other-principal": "",
		"app-stopping": "", "too-fast": "", "short-timeout": "", "short-deadline": "",
		"key-forgotten": "", "rejected-write": "", "limits-differ": "", "batch-shared": "",
		"partitioner": "", "hand-made-client": "", "compression-later": ""},
	detailConsumer: {"too-fast": "", "slow-follower": "", "call-order": "", "partitioner": "",
		"short-timeout": "", "fetcher-stopping": ""},
	detailProducer: {"partition-not-assigned": "", "fetcher-stopping": ""},
}

// fitCauses replaces the causes that are foreign to a writer, and reports whether there were any.
// A kind that has no others is only that party's, whatever else its line mentions.
func (k *Kind) fitCauses(writer string) bool {
	var fitted []string
	for _, cause := range k.Causes {
		if own, isForeign := foreignCauses[writer][cause]; isForeign {
			cause = own
		}
		if cause != "" && !slices.Contains(fitted, cause) {
			fitted = append(fitted, cause)
		}
	}
	if fitted == nil || slices.Equal(fitted, k.Causes) {
		return false
	}
	k.Causes = fitted
	return true
}

// ForRole returns the kind without a producer's lesson, simulation and advice if the line shows
// that another role logged it. A follower does not get a client's causes and remedy, nor the
// metadata log a topic's.
func (k *Kind) ForRole(line string) *Kind {
	if strings.Contains(line, metadataTopic) {
		k = k.WithDetail(detailMetadataLog)
	}
	if strings.Contains(line, "ReplicaFetcher") {
		k = k.WithDetail(detailFollower)
	}
	if containsAny(line, peerMarks) {
		k = k.WithDetail(detailPeer)
	}
	switch roleOf(line) {
	case roleProducer:
		return k.WithDetail(detailProducer)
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
		k.setExample(&Kind{}) // it shows a client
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
		k.setExample(&Kind{})
	}
	if r == roleConsumer {
		k.Scene = ""
	}
	return true
}
