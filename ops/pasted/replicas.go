package pasted

import (
	"highwater/core/errcode"
	"highwater/core/event"
)

// Scenes that more than one message fits.
const (
	sceneLeaderDies = `cluster brokers=3 latency=1ms
topic {topic=t} replicas=3
producer app linger.ms=0
produce app {topic=t}
send app {topic=t}
wait 1ms brief
kill b1
wait 20s brief
start b1
wait 20s`
	sceneUnclean = `cluster brokers=2
topic {topic=t} replicas=2
producer app acks=1
produce app {topic=t}
kill b2
produce app {topic=t} count=3
wait 10s brief
kill b1
wait 10s brief
start b2
wait 2s brief
elect {topic=t} unclean
start b1
wait 5s`
)

// replicas is what brokers say to each other and to the controller: who leads, who is in sync, and
// whose log is cut.
var replicas = []Kind{
	{
		Key: "too-few-after-append", Weight: Passing,
		Patterns: []string{"written to the log, but to fewer in-sync replicas"},
		Causes:   []string{"broker-down", "slow-follower"},
		Look:     lookMinISR,
	},
	{
		Key: "too-few-in-sync", Weight: Stuck, Code: errcode.NotEnoughReplicas,
		Patterns: []string{
			"current ISR*insufficient to satisfy the min.isr requirement of {min} for " +
				"partition {tp}",
			"fewer in-sync replicas than required",
		},
		Causes: []string{"min-isr-too-high", "broker-down", "slow-follower"},
		Look:   lookMinISR,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3 min.insync.replicas={min=2}
producer app retries=0
isr b2 out
isr b3 out
produce app {topic=t}`,
	},
	{
		Key: "isr-shrinks", Weight: Passing, Event: event.ISRChanged,
		Patterns: []string{"Shrinking ISR from {isr} to {to-isr}*highWatermark: {hw}, endOffset: " +
			"{end}"},
		Causes: []string{"slow-follower", "broker-down", "long-pause"},
		Look:   lookTopic,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
producer app acks=1
isr b2 slow
produce app {topic=t}
wait 1m`,
	},
	{
		Key: "isr-changed", Weight: Usual, Event: event.ISRChanged,
		Patterns: []string{"ISR updated to {isr}", "Expanding ISR from {isr} to {to-isr}"},
		Causes:   []string{"caught-up", "broker-down"},
		Look:     lookTopic,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
kill b2
wait 20s
start b2
wait 5s`,
	},
	{
		Key: "election-unclean", Weight: Loss, Event: event.LeaderChanged,
		Patterns: []string{"Triggering unclean leader election for offline partition {tp}"},
		Causes:   []string{"unclean-allowed", "all-in-sync-gone", "last-known-leader"},
		Look:     lookReplica,
		Scene:    sceneUnclean,
	},
	{
		Key: "cut-below-hw", Weight: Loss, Event: event.Truncated,
		Patterns: []string{
			"Truncating {tp} to offset {offset} below high watermark {hw}",
			"Truncating*to offset {offset} below high watermark {hw}",
		},
		Causes: []string{"unclean-election", "power-lost"},
		Look:   lookReplica,
		Scene:  sceneUnclean,
	},
	{
		Key: "behind-leader-start", Weight: Passing, Event: event.Truncated,
		Patterns: []string{
			"reset fetch offset for partition {tp} from {offset} to the current leader's start " +
				"offset {start}",
			"Current offset {offset} for partition {tp} is out of range*Reset fetch offset to " +
				"{start}",
		},
		Causes: []string{"follower-too-late", "delete-records", "leadership-moved"},
		Look:   lookOffsets,
		Scene: `cluster brokers=2
topic {topic=t} replicas=2
producer app acks=1
produce app {topic=t} count=5
kill b2
produce app {topic=t} count=5
wait 30s brief
delete-records {topic=t} before=-1
start b2
wait 2s`,
	},
	{
		Key: "cut-back", Weight: Passing, Event: event.Truncated,
		Patterns: []string{
			"Truncating partition {tp} with*offset={offset}*due to",
			"Truncating to offset {offset}",
		},
		Causes: []string{"leadership-moved", "acks-one", "unclean-election"},
		Look:   lookReplica,
		Scene:  sceneLeaderDies,
	},
	{
		Key: "leader-epoch-old", Weight: Passing, Code: errcode.FencedLeaderEpoch,
		Patterns: []string{
			"Partition {tp} has an older epoch ({epoch}) than the current leader",
			"leader epoch in the request is older than the epoch on the broker",
		},
		Causes: []string{"leadership-moved", "stale-metadata"},
		Look:   lookTopic,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
stop b1`,
	},
	{
		Key: "leader-epoch-unknown", Weight: Passing, Code: errcode.UnknownLeaderEpoch,
		Patterns: []string{
			"smaller leader epoch for partition {tp} than this replica's current leader epoch of " +
				"{epoch}",
			"Partition {tp} has a newer epoch ({epoch}) than the current leader",
			"unknown leader epoch error in fetch for partition {tp}",
			"leader epoch in the request is newer than the epoch on the broker",
		},
		Causes: []string{"stale-metadata", "long-pause"},
		Look:   lookQuorum,
		Scene: `cluster brokers=3 latency=10ms broker.heartbeat.interval.ms=20 \
  broker.session.timeout.ms=100
topic {topic=t} replicas=3 min.insync.replicas=1
producer app linger.ms=0 highwater.jitter=false acks=1 enable.idempotence=false
produce app {topic=t} count=2
wait 1s brief
kill b1
wait until=change
wait until=change
wait until=change
delay ctl>b2 by=300ms
wait 2s`,
	},
	{
		Key: "not-leader", Weight: Passing, Code: errcode.NotLeaderOrFollower,
		Patterns: []string{
			"Leader not local for partition {tp} on broker {node}",
			"Remote broker is not the leader for partition {tp}",
			"For requests intended only for the leader",
		},
		Causes: []string{"leadership-moved", "stale-metadata", "address-shared"},
		Look:   lookTopic,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
raw {topic=t} to=b2 records=(a=1)`,
	},
	{
		Key: "broker-fenced", Weight: Passing, Event: event.Fenced,
		Patterns: []string{"Fencing broker {node} at epoch * because its session has timed out"},
		Causes:   []string{"broker-down", "long-pause", "network"},
		Look:     lookQuorum,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
suspend b2
wait 20s`,
	},
	{
		Key: "fetch-failed", Weight: Passing,
		Patterns: []string{
			"Error in response for fetch request",
			"Connection to {node} was disconnected before the response was read",
		},
		Causes: []string{"broker-down", "network", "long-pause"},
		Look:   lookBrokers,
	},
	{
		Key: "replica-failed", Weight: Stuck,
		Patterns: []string{"Partition {tp} marked as failed"},
		Causes:   []string{"next-lines", "leadership-moved", "bad-disk"},
		Look:     lookFiles,
	},
	{
		Key: "high-watermark-behind", Weight: Passing,
		Patterns: []string{
			"for partition {tp} with leader*high watermark ({hw}) is lagging behind",
			"high watermark has not caught up from a recent leader election",
		},
		Causes: []string{"leadership-moved", "slow-follower"},
		Look:   lookTopic,
	},
}
