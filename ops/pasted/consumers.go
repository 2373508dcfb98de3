package pasted

import "highwater/core/event"

// The simulations of several kinds start with one member that has joined its group.
const (
	classicMember = `cluster
topic {topic=t} partitions=2
consumer c1 {topic=t} group=g group.protocol=classic
wait 7s
`
	secondMember = `consumer c2 {topic=t} group=g group.protocol=classic
wait 10s`
	blockedGroup = `cluster brokers=3 min.insync.replicas=2
topic t
consumer c1 t group=g
wait 7s
stop b2
stop b3
consumer c2 t group=g
wait 10s`
)

// consumers are the messages about consumer groups that the simulator can reproduce.
var consumers = []Kind{
	{
		Key: "no-committed-offset", Weight: Stuck, Event: event.PollFailed,
		Patterns: []string{
			"Undefined offset with no reset policy for partition: {tp}",
			"Undefined offset with no reset policy for partitions: [{tp}",
		},
		Causes: []string{"offsets-expired", "new-group"},
		Look:   lookGroup,
		Scene: `cluster
topic {topic=t}
consumer c1 {topic=t} group=g auto.offset.reset=none
wait 7s`,
	},
	{
		Key: "position-reset", Weight: Usual,
		Patterns: []string{
			"Resetting offset for partition {tp} to position*offset={offset},",
			"Found no committed offset for partition {tp}",
		},
		Causes: []string{"new-group", "away-too-long", "offsets-expired", "topic-remade"},
		Look:   lookGroup,
	},
	{
		Key: "poll-too-slow", Weight: Stuck, Event: event.MemberLeft,
		Patterns: []string{
			"onsumer poll timeout has expired",
			"group has already rebalanced",
			"cannot be completed since the group",
			"consumer is not part of an active group",
		},
		Causes: []string{"slow-processing", "poll-blocked", "long-pause"},
		Look:   lookGroup,
		Scene:  classicMember + "poll c1 hang\nwait 301s",
	},
	{
		Key: "group-rebalanced", Weight: Passing, Event: event.RebalanceStarted,
		Causes: []string{"members-changed", "slow-processing", "heartbeats-missed"},
		Look:   lookGroup,
		Scene:  classicMember + secondMember,
	},
	{
		Key: "group-rebalance-started", Weight: Usual, Event: event.RebalanceStarted,
		Causes: []string{"members-changed", "slow-processing", "subscription-changed"},
		Look:   lookGroup,
		Scene:  classicMember + secondMember,
	},
	{
		Key: "group-rebalance-step", Weight: Usual, Event: event.PartitionAssigned,
		Causes: []string{"members-changed", "slow-processing", "subscription-changed"},
		Look:   lookGroup,
		Scene:  classicMember + secondMember,
	},
	{
		Key: "group-rebalance-timed-out", Weight: Passing, Event: event.MemberLeft,
		Causes: []string{"slow-processing", "poll-blocked", "member-gone"},
		Look:   lookGroup,
		Scene: `cluster
topic t partitions=2
consumer c1 t group=g group.protocol=classic max.poll.interval.ms=10000
wait 7s
crash c1
consumer c2 t group=g group.protocol=classic max.poll.interval.ms=10000
wait 15s`,
	},
	{
		Key: "group-session-expired", Weight: Passing, Event: event.MemberLeft,
		Causes: []string{"member-gone", "long-pause", "network", "broker-down"},
		Look:   lookGroup,
		Scene:  classicMember + "cut c1 b1\nwait 50s",
	},
	{
		Key: "heartbeat-unanswered", Weight: Passing, Event: event.MemberLeft,
		Causes: []string{"client-stalled", "network", "slow-broker", "broker-down"},
		Look:   lookGroup,
		Scene:  classicMember + "cut c1 b1\nwait 50s",
	},
	{
		Key: "member-left", Weight: Usual, Event: event.MemberLeft,
		Causes: []string{"consumer-closed", "slow-processing"},
		Look:   lookGroup,
		Scene:  classicMember + "close c1",
	},
	{
		Key: "static-member", Weight: Usual, Event: event.MemberJoined,
		Causes: []string{"as-it-should", "same-instance"},
		Look:   lookGroup,
		Scene: `cluster
topic t
consumer c1 t group=g group.protocol=classic group.instance.id=one
wait 7s
restart c1 after=5s
wait 10s`,
	},
	{
		Key: "offsets-expiry-check", Weight: Usual, Event: event.OffsetExpired,
		Causes: []string{"as-it-should", "offsets-expired"},
		Look:   lookGroup,
		Scene: `cluster offsets.retention.minutes=1
topic t
consumer c1 t group=g
wait 7s
close c1
wait 11m`,
	},
	{
		Key: "offsets-too-few-in-sync", Weight: Stuck, Event: event.GroupBlocked,
		Causes: []string{"internal-replicas-few", "broker-down", "slow-follower"},
		Look:   lookOffsetsTopic,
		Scene:  blockedGroup,
	},
}
