package pasted

import (
	"highwater/core/errcode"
	"highwater/core/event"
)

// groups is what coordinators and consumers write, and what any client says of its connections.
var groups = []Kind{
	{
		Key: "transaction-hangs", Weight: Stuck,
		Patterns: []string{
			"transaction marker for partition {tp} has permanently failed with error",
			"CoordinatorEpoch*StartOffset*LastTimestamp*Duration(min)",
		},
		Causes: []string{"marker-lost", "old-client", "replicas-differ"},
		Look:   lookHanging,
	},
	{
		Key: "transaction-timed-out", Weight: Passing, Event: event.TxnState,
		Patterns: []string{"rollback of ongoing transaction for transactionalId {id} due to " +
			"timeout"},
		Causes: []string{"transaction-too-long", "crashed"},
		Look:   lookTransaction,
		Scene: `cluster
topic {topic=t}
producer app transactional.id={id=orders} transaction.timeout.ms=10000
txn app init
txn app begin
produce app {topic=t} records=(a=1)
wait 30s`,
	},
	{
		Key: "transaction-busy", Weight: Passing, Code: errcode.ConcurrentTransactions,
		Patterns: []string{"another concurrent operation on the same transaction"},
		Causes:   []string{"markers-under-way", "slow-broker", "same-id"},
		Look:     lookTransaction,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
producer old transactional.id=shared linger.ms=0
txn old init
txn old begin
produce old {topic=t} records=(a=1)
producer new transactional.id=shared linger.ms=0
txn new init async
wait until=quiet`,
	},
	{
		Key: "offsets-unstable", Weight: Passing, Code: errcode.UnstableOffsetCommit,
		Patterns: []string{
			"still have unstable offsets",
			"unstable offsets that need to be cleared",
		},
		Causes: []string{"transaction-still-open", "marker-lost"},
		Look:   lookHanging,
		Scene: `cluster
topic in
topic out
producer feed
produce feed in count=2
producer app transactional.id=orders
txn app init
consume worker in group=g
txn app begin
produce app out records=(a=1)
txn app offsets of=worker
consume other in group=g`,
	},
	{
		Key: "coordinator-loads", Weight: Passing, Event: event.TxnLoaded,
		Patterns: []string{
			"coordinator is loading and hence can't process requests",
			"Loading transaction metadata from {tp} at epoch",
			"Scheduling loading of metadata from {tp} with epoch",
			"is loading the group",
			"COORDINATOR_LOAD_IN_PROGRESS",
		},
		Causes: []string{"leadership-moved", "coordinator-log-long"},
		Look:   nextCommands["txnlog"],
		Scene: `cluster brokers=3
producer app transactional.id=orders
txn app init
kill b1
wait 20s`,
	},
	{
		Key: "coordinator-moved", Weight: Passing, Event: event.ClientCoordinator,
		Patterns: []string{
			"This is not the correct coordinator",
			"NOT_COORDINATOR",
		},
		Causes: []string{"leadership-moved", "broker-down"},
		Look:   lookGroup,
		Scene: `cluster brokers=3
producer app transactional.id=orders
txn app init
stop b1
producer next transactional.id=orders
txn next init async
wait 1s`,
	},
	{
		Key: "offset-gone", Weight: Loss,
		Patterns: []string{
			"request for offset {offset} for partition {tp}, but we only have log segments in " +
				"the " +
				"range {start} to {end}",
			"request for offset {offset} for partition {tp}, but we only have log segments",
			"Fetch position*offset={offset},*is out of range for partition {tp}",
			"Offsets out of range with no configured reset policy",
			"not within the range of offsets maintained by the server",
			"Broker: Offset out of range",
		},
		Causes: []string{"away-too-long", "topic-remade", "unclean-election", "delete-records"},
		Look:   lookOffsets,
	},
	{
		Key: "truncation-seen", Weight: Loss,
		Patterns: []string{
			"Truncation detected for partition {tp} at offset*offset={offset},",
			"Truncation detected for partition {tp}",
			"Truncated partitions detected with divergent offsets",
		},
		Causes: []string{"unclean-election", "power-lost", "topic-remade"},
		Look:   lookReplica,
	},
	{
		Key: "request-overdue", Weight: Passing, Event: event.ClientTimeout,
		Patterns: []string{
			"Disconnecting from node {node} due to request timeout",
			"Cancelled in-flight {request} request*due to node {node} being disconnected",
		},
		Causes: []string{"broker-down", "slow-broker", "network", "long-pause"},
		Look:   lookBrokers,
		Scene: `cluster
topic {topic=t}
producer app request.timeout.ms=1000
produce app {topic=t}
stall app b1 for=3s
send app {topic=t}
wait 5s`,
	},
	{
		Key: "unreachable", Weight: Passing, Event: event.ClientDisconnected,
		Patterns: []string{
			"Connection to node {node} *could not be established",
			"Bootstrap broker*disconnected",
		},
		Causes: []string{"broker-down", "wrong-address", "tls-mismatch", "network", "dns"},
		Look:   lookBrokers,
		Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t}
kill b1
send app {topic=t}
wait 1s`,
	},
	{
		Key: "produce-again", Weight: Passing, Event: event.ClientRetry,
		Causes: []string{"leadership-moved", "broker-down", "slow-broker", "network"},
		Look:   lookTopic,
		Scene: `cluster
topic {topic=t}
producer app request.timeout.ms=1000
produce app {topic=t}
stall app b1 for=3s
send app {topic=t}
wait 5s`,
	},
}
