package pasted

import (
	"highwater/core/errcode"
	"highwater/core/event"
)

// producers is what concerns one producer: its sequences, its epoch, and records that are refused.
var producers = []Kind{
	{
		Key: "sequence-not-zero", Weight: Stuck, Code: errcode.OutOfOrderSequenceNumber,
		Patterns: []string{"Invalid sequence number for new epoch of producer {pid}*at offset " +
			"{offset} in partition {tp}: {epoch} (*, {incoming} (*, {known-epoch} ("},
		Causes: []string{"lost-batch", "hand-made-client"},
		Look:   lookProducers,
		Scene: `cluster
topic {topic=t}
raw {topic=t} pid={pid=1000} epoch={known-epoch=3} seq=0
raw {topic=t} pid={pid=1000} epoch={epoch=4} seq={incoming=7}`,
	},
	{
		Key: "sequence-first", Weight: Stuck,
		Patterns: []string{
			"sequence number for producer {pid} at offset {offset} in partition {tp}: " +
				"{incoming} (" +
				"*{earliest} (earliest seen",
			"Invalid sequence number for producer {pid} at offset {offset} in partition {tp}: " +
				"{incoming} (",
		},
		Causes: []string{"batch-retried", "state-forgotten", "lost-batch", "unclean-election"},
		Look:   lookProducers,
	},
	{
		Key: "sequence-gap", Weight: Stuck, Code: errcode.OutOfOrderSequenceNumber,
		Patterns: []string{
			"sequence number for producer {pid} at offset {offset} in partition {tp}: " +
				"{incoming} (" +
				"*{last} (current end",
			"out of order sequence number. for topic-partition {tp} with producerId {pid}, epoch " +
				"{epoch}, and sequence number {incoming}",
			"received an out of order sequence number",
		},
		Causes: []string{"batch-retried", "lost-batch", "unclean-election", "state-forgotten",
			"hand-made-client"},
		Look: lookProducers,
		Scene: `cluster
topic {topic=t}
raw {topic=t} pid={pid=1000} epoch=0 seq={last=4}
raw {topic=t} pid={pid=1000} epoch=0 seq={incoming=17}`,
	},
	{
		Key: "producer-fenced", Weight: Stuck, Code: errcode.ProducerFenced,
		Patterns: []string{
			"transactionalId '{id}'*producerId={pid}, epoch={epoch}*fenced by another producer",
			"newer producer with the same transactionalId",
		},
		Causes: []string{"same-id", "transaction-too-long", "zombie"},
		Look:   lookTransaction,
		Scene: `cluster brokers=3
topic {topic=t} replicas=3
producer old transactional.id=shared
txn old init
txn old begin
produce old {topic=t} records=(a=1)
producer new transactional.id=shared
txn new init
txn old commit`,
	},
	{
		Key: "epoch-stale", Weight: Stuck, Code: errcode.InvalidProducerEpoch,
		Patterns: []string{
			"Epoch of producer {pid} at offset {offset} in {tp} is {epoch}, which is *last seen " +
				"epoch {known-epoch}",
			"Epoch of producer {pid} is {epoch}, which is *last seen epoch {known-epoch}",
			"attempted to produce with an old epoch",
		},
		Causes: []string{"transaction-too-long", "same-id", "zombie"},
		Look:   lookProducers,
		Scene: `cluster
topic {topic=t}
raw {topic=t} pid={pid=1000} epoch={known-epoch=3} seq=0
raw {topic=t} pid={pid=1000} epoch={epoch=2} seq=1`,
	},
	{
		Key: "coordinator-fenced", Weight: Passing,
		Patterns: []string{
			"nvalid coordinator epoch for producerId {pid} at offset {offset} in partition {tp}: " +
				"{epoch} *{known-epoch}",
			"sending a WriteTxnMarker is no longer the current coordinator",
		},
		Causes: []string{"leadership-moved", "long-pause"},
		Look:   lookHanging,
	},
	{
		Key: "transaction-open", Weight: Stuck, Code: errcode.InvalidTxnState,
		Patterns: []string{"Expected transactional write from producer {pid} at offset {offset} " +
			"in partition {tp}"},
		Causes: []string{"hand-made-client", "same-id"},
		Look:   lookProducers,
		Scene: `cluster
topic {topic=t}
producer app transactional.id=orders
txn app init
txn app begin
produce app {topic=t} records=(a=1)
raw {topic=t} pid=1 epoch=0 seq=1`,
	},
	{
		Key: "transaction-unknown", Weight: Stuck, Code: errcode.InvalidTxnState,
		Patterns: []string{
			"Partition was not added to the transaction",
			"not part of an ongoing transaction",
		},
		Causes: []string{"transaction-too-long", "transaction-empty", "late-batch", "old-client"},
		Look:   lookTransaction,
		Scene: `cluster
topic {topic=t}
raw {topic=t} txn pid={pid=1000} epoch=0 seq=0`,
	},
	{
		Key: "producer-unknown", Weight: Stuck,
		Patterns: []string{"could not locate the producer metadata"},
		Causes:   []string{"retention", "state-forgotten"},
		Look:     lookProducers,
	},
	{
		Key: "batch-expired", Weight: Loss, Code: errcode.RequestTimedOut,
		Patterns: []string{"Expiring {records} record(s) for {tp}:{ms} ms"},
		Causes: []string{"no-leader", "wrong-address", "too-fast",
			"slow-broker", "short-timeout"},
		Look: lookTopic,
		Scene: `cluster
topic {topic=t}
producer app delivery.timeout.ms=3000 request.timeout.ms=1000
send app {topic=t}
wait 1s brief
kill b1
send app {topic=t} count={records=4}
wait 5s`,
	},
	{
		Key: "record-over-request", Weight: Stuck, Code: errcode.MessageTooLarge,
		Patterns: []string{"The message is {size} bytes when serialized which is larger than " +
			"{limit}, which is the value of the max.request.size"},
		Causes: []string{"big-records", "compression-later"},
		Look:   lookSettings,
		Scene: `cluster
topic {topic=t}
producer app max.request.size={limit=1000}
produce app {topic=t} size={size=1200}`,
	},
	{
		Key: "batch-over-segment", Weight: Stuck, Code: errcode.RecordListTooLarge,
		Patterns: []string{
			"batch size is {size} bytes in append to*partition {tp}*segment size of {limit}",
			"message batch larger than the configured segment size",
		},
		Causes: []string{"small-segment-size", "big-records"},
		Look:   lookSettings,
		Scene: `cluster
topic {topic=t} internal.segment.bytes={limit=1000}
producer app batch.size=0
produce app {topic=t} size={size=1200}`,
	},
	{
		Key: "batch-too-large", Weight: Stuck, Code: errcode.MessageTooLarge,
		Patterns: []string{
			"batch size is {size} bytes in append to*partition {tp}*exceeds*size of {limit}",
			"batch size in the append to {tp} is {size} bytes*value of {limit}",
			"larger than the max message size the server will accept",
		},
		Causes: []string{"limits-differ", "batch-shared", "big-records", "compression-off",
			"compression-later"},
		Look: lookSettings,
		Scene: `cluster
topic {topic=t} max.message.bytes={limit=1000}
producer app batch.size=0
produce app {topic=t} size={size=1200}`,
	},
	{
		Key: "buffer-full", Weight: Stuck, Code: errcode.RequestTimedOut,
		Patterns: []string{"Failed to allocate {size} bytes within the configured max blocking " +
			"time {ms} ms"},
		Causes: []string{"no-leader", "slow-broker", "too-fast"},
		Look:   lookTopic,
		Scene: `cluster
topic {topic=t}
producer app buffer.memory=20000 max.block.ms=1000 linger.ms=0
produce app {topic=t}
kill b1
send app {topic=t} count=3 size=9000
wait 3s`,
	},
	{
		Key: "topic-unknown", Weight: Stuck,
		Patterns: []string{
			"Topic {topic} not present in metadata after {ms} ms",
			"of topic {topic} with partition count*not present in metadata",
		},
		Causes: []string{"topic-missing", "wrong-address", "tls-mismatch", "broker-down",
			"partitioner"},
		Look: lookTopic,
	},
	{
		Key: "not-authorized", Weight: Stuck, Code: errcode.TopicAuthorizationFailed,
		Patterns: []string{
			"Topic authorization failed",
			"Not authorized to access topics: [{topic}",
		},
		Causes: []string{"right-missing", "other-principal"},
		Look:   lookRights,
		Scene: `cluster
topic {topic=t}
producer app
acl app deny {topic=t}
produce app {topic=t}`,
	},
	{
		Key: "timestamp-refused", Weight: Stuck, Code: errcode.InvalidTimestamp,
		Patterns: []string{
			"Timestamp {timestamp} of message with offset*out of range",
			"timestamp of the message is out of acceptable range",
			"records have been rejected due to invalid timestamp",
		},
		Causes: []string{"wrong-clock", "old-data"},
		Look:   lookSettings,
		Scene: `cluster
topic {topic=t} message.timestamp.after.max.ms=3600000
producer app
produce app {topic=t} records=(a=1) timestamps=(99999999)`,
	},
	{
		Key: "key-missing", Weight: Stuck, Code: errcode.InvalidRecord,
		Patterns: []string{
			"Compacted topic cannot accept message without key in topic partition {tp}",
			"One or more records have been rejected",
		},
		Causes: []string{"key-forgotten", "policy-changed", "broker-validation"},
		Look:   lookSettings,
		Scene: `cluster
topic {topic=t} cleanup.policy=compact
producer app
produce app {topic=t} value=a`,
	},
	{
		Key: "epoch-given", Weight: Usual, Event: event.ClientEpoch,
		Patterns: []string{"ProducerId set to {pid} with epoch {epoch}"},
		Causes:   []string{"client-started", "epoch-raised"},
		Look:     lookProducers,
		Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t}`,
	},
}
