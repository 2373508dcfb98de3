package pasted

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/event"
)

// groupMarks and transactionMarks tell a group's coordinator from a transaction's.
var (
	groupMarks = []string{"group", "Group", "GROUP", "eartbeat", "onsumer", "ffset commit",
		"OffsetCommit", "loading offsets", "Offset's topic", "Marking the coordinator"}
	transactionMarks = []string{"ransaction", "Txn", "TXN", "roducer"}
)

// coordinatorKinds are about either coordinator. Their own examples show a transaction's.
var coordinatorKinds = []string{"coordinator-unavailable", "coordinator-moved", "coordinator-loads",
	"coordinator-handover", "coordinator-log-failed"}

// evictionMarks show that the group has removed a member, and is not only rebalancing.
var evictionMarks = []string{"UNKNOWN_MEMBER", "UnknownMember", "nknown member", "not aware of",
	"not recognized", "is not known", "member id", "is unknown", "fenced", "FENCED", "Fenced",
	"lost", "Lost", "_LOST"}

const lostHeartbeats = classicMember + "cut c1 b1\nwait 50s\nheal c1 b1\nwait 10s"

// variation changes a kind for the lines that have one of some marks.
type variation struct {
	key   string
	marks []string
	// fits takes the place of marks where the values in the line decide.
	fits func(line string) bool
	// detail is its name in links, if that is not the key of its remedy or wording.
	detail string
	// to has the Wording, Weight, Causes, Look and remedy that differ from the kind's.
	to Kind
	// example replaces the simulation, and lessons.txt the link; an empty one removes them.
	example *Kind
}

// variations are tried in order.
var variations = []variation{
	{key: "coordinator-unavailable", marks: groupMarks,
		to:      Kind{Wording: "group-coordinator-unavailable", Look: lookOffsetsTopic},
		example: &Kind{Event: event.GroupBlocked, Scene: blockedGroup}},
	{key: "coordinator-moved", marks: []string{"[GroupCoordinator", "[GroupMetadataManager"},
		to: Kind{Wording: "group-coordinator-deposed", Look: lookOffsetsTopic}, example: &Kind{}},
	{key: "coordinator-moved", marks: []string{"NOT_COORDINATOR", "NotCoordinator",
		"Not coordinator", "correct coordinator", "not coordinated by", "is incorrect"},
		to: Kind{Wording: "group-coordinator-moved"}, example: &Kind{}},
	{key: "coordinator-moved", marks: groupMarks, example: &Kind{},
		to: Kind{Wording: "group-coordinator-lost",
			Causes: []string{"broker-down", "leadership-moved", "network", "wrong-address"}}},
	{key: "coordinator-loads", marks: groupMarks, example: &Kind{},
		to: Kind{Wording: "group-coordinator-loads", Look: lookOffsetsTopic}},
	{key: "coordinator-handover", marks: groupMarks, example: &Kind{},
		to: Kind{Wording: "group-coordinator-handover", Look: lookOffsetsTopic}},
	{key: "coordinator-log-failed", marks: groupMarks, example: &Kind{},
		to: Kind{Wording: "group-log-failed", Look: lookOffsetsTopic}},

	{key: "group-rebalanced", marks: evictionMarks,
		to: Kind{Wording: "member-removed", remedy: "session",
			Causes: []string{"heartbeats-missed", "slow-processing", "leadership-moved"}},
		example: &Kind{Event: event.MemberLeft,
			Scene: lostHeartbeats}},
	{key: "group-rebalanced", marks: []string{"ILLEGAL_GENERATION", "IllegalGeneration",
		"generation id", "llegal generation", "since generation", "stale", "STALE", "Stale"},
		to: Kind{Wording: "generation-old"}},
	{key: "group-rebalanced", marks: []string{"KafkaJSProtocolError: The group is rebalancing",
		"[Runner] The group is rebalancing", "Response Heartbeat("},
		to: Kind{Wording: "rebalancing", remedy: "rejoin"}},
	{key: "group-rebalanced", marks: []string{"REBALANCE_IN", "RebalanceIn", "rebalancing",
		"in progress", "another rebalance", "a rebalance"}, to: Kind{Wording: "rebalancing"}},

	{key: "group-rebalance-started", marks: []string{"Adding new member", "joins the consumer"},
		to: Kind{Wording: "member-joins", Causes: []string{"members-changed", "heartbeats-missed",
			"slow-processing"}}},
	{key: "group-rebalance-started", marks: []string{"Updating metadata for", "during Stable"},
		to: Kind{Wording: "member-rejoins",
			Causes: []string{"subscription-changed", "members-changed"}}},

	{key: "instance-fenced",
		marks: []string{"nreleased", "UNRELEASED", "still used by", "owned by"},
		to: Kind{Wording: "instance-unreleased",
			Causes: []string{"session-not-expired", "same-instance"}},
		example: &Kind{Event: event.PollFailed,
			Scene: `cluster
topic t
consumer c1 t group=g group.protocol=consumer group.instance.id=one
wait 7s
crash c1
consumer c2 t group=g group.protocol=consumer group.instance.id=one
wait 7s`}},
	{key: "position-reset", marks: []string{"no committed offset", "no previously committed"},
		to: Kind{Wording: "no-offset-yet", Causes: []string{"new-group", "offsets-expired"}},
		example: &Kind{Event: event.PositionReset, Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t} count=3
consumer c1 {topic=t} group=g
wait 7s`}},
	{key: "unreachable", marks: []string{"NoBrokersAvailable", "run out of available brokers",
		"describe Kafka cluster"}, detail: "no-brokers",
		to: Kind{Weight: Stuck, Causes: []string{"wrong-address", "broker-down", "tls-mismatch",
			"version-gap", "dns"}}},
	{key: "unreachable", marks: []string{"Bootstrap broker"}, detail: "bootstrap",
		to: Kind{Causes: []string{"tls-mismatch", "wrong-address", "broker-down", "network"}}},
	{key: "streams-state-locked", marks: []string{"Unable to initialize"}, detail: "at-start",
		to: Kind{Weight: Stuck}},
	{key: "mm2-topic-sync", marks: []string{"'connect-", "-offsets", "-configs", "-status"},
		to: Kind{remedy: "worker-topics"}},
	{key: "response-unreadable", marks: []string{"Error reading field", "request for apiKey"},
		to: Kind{remedy: "version"}},
	{key: "settings-conflict", marks: []string{"<= `transaction.timeout.ms"},
		to: Kind{remedy: "conflict-transaction"}},
	{key: "settings-conflict", marks: []string{"linger", "delivery.timeout", "delivery_timeout"},
		to: Kind{remedy: "conflict-delivery"}},
	{key: "settings-conflict", marks: []string{"max.bytes`"}, to: Kind{remedy: "conflict-fetch"}},
	{key: "settings-conflict", marks: []string{">= `session"}, to: Kind{remedy: "conflict-poll"}},
	{key: "poll-too-slow", marks: []string{"aximum poll interval", "application poll interval",
		"MAXPOLL", "MAX_POLL_EXCEEDED", "MaxPollExceeded"}, to: Kind{remedy: "poll-librdkafka"}},
	{key: "poll-too-slow", marks: []string{"cannot be completed", "CommitFailed"},
		to: Kind{remedy: "commit-rejected", Causes: []string{"slow-processing", "poll-blocked",
			"heartbeats-missed", "members-changed", "group-shared"}}},
	{key: "acl-missing", marks: []string{"roup authorization", "GroupAuthorization",
		"GROUP_AUTHORIZATION", "access group", "access this group", "offsets for group"},
		to: Kind{Wording: "group-not-authorized"}},
	{key: "acl-missing", marks: []string{"luster authorization", "ClusterAuthorization",
		"CLUSTER_AUTHORIZATION"}, to: Kind{remedy: "cluster-acl"}},
	{key: "consume-failed", marks: []string{"terminating consumer process"},
		to: Kind{remedy: "console-consumer"}},
	{key: "epoch-fallback", marks: []string{"initial fetch offset 0 will"}, example: &Kind{},
		to: Kind{Wording: "epoch-unknown-empty", Look: lookTopic, Causes: []string{"replica-new"}}},
	{key: "follower-ahead", marks: []string{"truncation is not allowed"},
		to: Kind{Wording: "truncation-refused"}},
	{key: "callback-failed", marks: []string{"eachMessage", "eachBatch", "ListenerExecution"},
		to: Kind{Wording: "handler-failed"}},
	{key: "group-join-rejected", marks: []string{"max", "MAX_SIZE", "MaxSize"},
		to: Kind{Wording: "group-full", Causes: []string{"config-value", "session-not-expired"}}},
	{key: "group-session-expired", marks: []string{"the member session expired"},
		to: Kind{remedy: "session-on-broker"}},
	{key: "node-config", marks: []string{"controller.quorum.voters is not set on this controller"},
		to: Kind{remedy: "format"}},
	{key: "election-unclean", fits: electsLastLeader, example: &Kind{},
		to: Kind{Wording: "last-leader-elected", remedy: "last-leader",
			Causes: []string{"last-known-leader", "unclean-allowed"}}},
}

// electsLastLeader reports whether a partition change makes the last known leader lead again. The
// controller keeps that broker in lastKnownElr, and clears the field at any election.
func electsLastLeader(line string) bool {
	_, rest, found := strings.Cut(line, "lastKnownElr: [")
	lastLeader, _, _ := strings.Cut(rest, "]")
	return found && strings.Contains(line, "leader: -1 -> "+lastLeader+",")
}

// Wordings lists the values of Kind.Wording.
func Wordings() []string {
	var keys []string
	for _, v := range variations {
		if v.to.Wording != "" {
			keys = append(keys, v.to.Wording)
		}
	}
	return keys
}

// varied returns the kind with the text, causes, lesson and simulation that fit a line.
func (k *Kind) varied(line string) *Kind {
	if slices.Contains(coordinatorKinds, k.Key) && roleOf(line) != roleConsumer {
		isSentence := strings.Contains(strings.TrimSpace(line), " ")
		switch {
		case containsAny(line, transactionMarks):
			return k.WithDetail(detailTransaction)
		case containsAny(line, groupMarks):
		case isSentence:
			return k.WithDetail(detailEitherCoordinator)
		default:
			return k
		}
	}
	for _, v := range variations {
		if v.key == k.Key && (containsAny(line, v.marks) || v.fits != nil && v.fits(line)) {
			return k.WithDetail(v.name())
		}
	}
	return k
}

// name tells a variation from the others of its kind.
func (v *variation) name() string { return cmp.Or(v.detail, v.to.remedy, v.to.Wording) }

func (v *variation) applyTo(k *Kind) {
	k.Wording = v.to.Wording
	k.Look = cmp.Or(v.to.Look, k.Look)
	k.Weight = max(v.to.Weight, k.Weight)
	k.remedy = cmp.Or(v.to.remedy, k.remedy)
	if v.to.Causes != nil {
		k.Causes = v.to.Causes
	}
	if v.example != nil {
		k.setExample(v.example)
		k.linkAs(v.key + ":" + v.name())
	}
}

// setExample replaces the simulation, and removes the link.
func (k *Kind) setExample(e *Kind) {
	k.Lesson, k.Variant, k.Stop = "", "", ""
	k.Scene, k.Code, k.Event = e.Scene, e.Code, e.Event
}

func containsAny(line string, marks []string) bool {
	return slices.ContainsFunc(marks, func(mark string) bool {
		return strings.Contains(line, mark)
	})
}
