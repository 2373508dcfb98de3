package pasted

import (
	"highwater/core/errcode"
	"highwater/core/event"
)

// storage is what happens to the files of a broker.
var storage = []Kind{
	{
		Key: "uncleanable", Weight: Stuck, Event: event.CleanFailed,
		Patterns: []string{"Marking its partition ({tp}) as uncleanable"},
		Causes:   []string{"next-lines", "bad-disk", "index-full"},
		Look:     lookCleaner,
		Scene: `cluster
topic {topic=t} cleanup.policy=compact segment.index.bytes=24 index.interval.bytes=100 \
  min.cleanable.dirty.ratio=0.01
producer app enable.idempotence=false batch.size=0
produce app {topic=t} key=k%d value=abcdefgh count=12
clean b1`,
	},
	{
		Key: "map-too-small", Weight: Stuck,
		Patterns: []string{
			"offset map is too small to fit",
			"{records} messages in segment*but offset map can fit only {slots}",
		},
		Causes: []string{"small-map", "many-keys"},
		Look:   lookCleaner,
	},
	{
		Key: "map-full", Weight: Usual, Event: event.MapBuilt,
		Patterns: []string{"Offset map is full, {segments} segments fully mapped, segment with " +
			"base offset {base}"},
		Causes: []string{"many-keys", "small-map"},
		Look:   lookCleaner,
		Scene: `cluster log.cleaner.dedupe.buffer.size=72 log.cleaner.backoff.ms=600000
topic {topic=t} cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.01
producer app
produce app {topic=t} count=5 key=k%d every=2s
clean b1`,
	},
	{
		Key: "cleaned", Weight: Usual, Event: event.CleanDone,
		Patterns: []string{"cleaned log {tp} (dirty section = [{base}, {end}])"},
		Causes:   []string{"as-it-should"},
		Look:     lookCleaner,
		Scene: `cluster log.cleaner.backoff.ms=600000
topic {topic=t} cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0.01
producer app
produce app {topic=t} records=(a=1, a=2, b=1, a=3) every=2s
clean b1`,
	},
	{
		Key: "checkpoint-beyond", Weight: Passing,
		Patterns: []string{
			"first dirty offset of {tp} to log start offset {start} since the checkpointed " +
				"offset " +
				"{offset} is invalid",
			"dirty offset for partition {tp} is {offset}, which is larger than the log end " +
				"offset " +
				"{end}",
		},
		Causes: []string{"retention", "power-lost", "unclean-election", "delete-records",
			"files-touched"},
		Look: lookCleaner,
	},
	{
		Key: "retention-time", Weight: Usual, Event: event.SegmentRemoved,
		Patterns: []string{"baseOffset={base}, size={size}*retention time {ms}ms breach"},
		Causes:   []string{"as-it-should", "wrong-clock"},
		Look:     lookSettings,
		Scene: `cluster log.retention.check.interval.ms=300000
topic {topic=t} retention.ms={ms=604800000} segment.ms=3600000
producer app
produce app {topic=t} count=3 every=2h
wait 9d`,
	},
	{
		Key: "retention-size", Weight: Usual, Event: event.SegmentRemoved,
		Patterns: []string{"baseOffset={base}, size={size}*retention size {limit} breach"},
		Causes:   []string{"as-it-should", "too-fast"},
		Look:     lookSettings,
		Scene: `cluster
topic {topic=t} retention.bytes=100 segment.ms=1000
producer app
produce app {topic=t} count=3 every=2s
wait 10m`,
	},
	{
		Key: "future-timestamp", Weight: Stuck,
		Patterns: []string{"baseOffset={base}, size={size}*contains future timestamp"},
		Causes:   []string{"wrong-clock"},
		Look:     lookCleaner,
	},
	{
		Key: "log-start-moved", Weight: Usual, Event: event.LogStartMoved,
		Patterns: []string{"Incremented log start offset to {start} due to"},
		Causes:   []string{"retention", "delete-records"},
		Look:     lookOffsets,
		Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t} count=5
delete-records {topic=t} before=3`,
	},
	{
		Key: "rolled", Weight: Usual, Event: event.Rolled,
		Patterns: []string{"Rolled new log segment at offset {base} in"},
		Causes:   []string{"as-it-should", "small-segments"},
		Look:     lookSettings,
		Scene: `cluster
topic {topic=t} segment.ms=1000
producer app
produce app {topic=t} count=2 every=2s`,
	},
	{
		Key: "start-above-hw", Weight: Stuck, Code: errcode.OffsetOutOfRange,
		Patterns: []string{"increment the log start offset to {offset} of partition {tp} " +
			"since it " +
			"is larger than the high watermark {hw}"},
		Causes: []string{"offset-too-high", "slow-follower"},
		Look:   lookOffsets,
		Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t} count=5
delete-records {topic=t} before={offset=900}`,
	},
	{
		Key: "deletion-forbidden", Weight: Stuck, Code: errcode.PolicyViolation,
		Patterns: []string{"Records of partition {tp} can not be deleted due to"},
		Causes:   []string{"only-compact"},
		Look:     lookSettings,
		Scene: `cluster
topic {topic=t} cleanup.policy=compact
delete-records {topic=t} before=0`,
	},
	{
		Key: "corrupt", Weight: Loss,
		Patterns: []string{
			"Record is corrupt (stored crc = {stored-crc}, computed crc = {crc})",
			"Record batch is corrupt (the size {size}",
			"invalid messages during fetch for partition {tp} offset {offset}",
			"corrupt message when fetching offset {offset} for topic-partition {tp}",
		},
		Causes: []string{"bad-disk", "power-lost", "hand-made-client", "rejected-write"},
		Look:   lookFiles,
	},
	{
		Key: "recovery-cut", Weight: Loss, Event: event.Truncated,
		Patterns: []string{
			"Corruption found in segment {base}, truncating to offset {offset}",
			"Truncated {size} invalid bytes at the end of segment",
		},
		Causes: []string{"power-lost", "bad-disk"},
		Look:   lookFiles,
		Scene: `cluster
topic {topic=t}
producer app batch.size=0
produce app {topic=t} count=4
kill b1 losing=1
start b1`,
	},
	{
		Key: "recovery", Weight: Passing, Event: event.BrokerUp,
		Patterns: []string{
			"Recovering {logs} logs from*no clean shutdown",
			"Recovering unflushed segment {base}",
		},
		Causes: []string{"killed", "power-lost"},
		Look:   lookFiles,
		Scene: `cluster
topic {topic=t}
producer app
produce app {topic=t} count=4
kill b1
wait 20s brief
start b1`,
	},
	{
		Key: "index-rebuilt", Weight: Passing,
		Patterns: []string{
			"corrupted index file corresponding to log file",
			"not find offset index file corresponding to log file",
			"ndex file*is corrupt, found {size} bytes",
		},
		Causes: []string{"killed", "power-lost", "files-touched"},
		Look:   lookFiles,
	},
	{
		Key: "all-segments-deleted", Weight: Loss,
		Patterns: []string{"all segments because logEndOffset ({end}) is smaller than " +
			"logStartOffset {start}"},
		Causes: []string{"files-touched", "power-lost"},
		Look:   lookReplica,
	},
	{
		Key: "directory-failed", Weight: Stuck,
		Patterns: []string{
			"Stopping serving replicas in dir",
			"Shutdown broker because all log dirs in*have failed",
			"already offline due to a previous IO exception",
			"Error while appending records to {tp} in dir",
			"Disk error when trying to access log file",
			"Error while deleting segments for {tp} in dir",
			"No space left on device",
		},
		Causes: []string{"disk-full", "shared-volume", "file-access", "file-missing", "file-in-use",
			"bad-disk", "low-limits", "files-touched", "name-too-long", "earlier-disk-error"},
		Look: lookSpace,
	},
	{
		Key: "checkpoint-broken", Weight: Stuck,
		Patterns: []string{"Malformed line in checkpoint file"},
		Causes:   []string{"power-lost", "disk-full", "files-touched"},
		Look:     lookFiles,
	},
	{
		Key: "too-many-files", Weight: Stuck,
		Patterns: []string{"Too many open files", "Map failed"},
		Causes:   []string{"low-limits", "small-segments"},
		Look:     lookLimits,
	},
	{
		Key: "other-topic", Weight: Stuck,
		Patterns: []string{"does not match the topic ID for partition {tp}"},
		Causes: []string{"cluster-recreated", "topic-id-reassigned", "remade-while-down",
			"files-touched"},
		Look: lookFiles,
	},
	{
		Key: "not-deserialized", Weight: Stuck,
		Patterns: []string{"Error deserializing*for partition {tp} at offset {offset}"},
		Causes:   []string{"other-format"},
		Look:     lookFiles + " -offset {offset=0}",
	},
	{
		Key: "directory-locked", Weight: Stuck,
		Patterns: []string{"Failed to acquire lock on file .lock"},
		Causes:   []string{"second-process", "shared-volume"},
		Look:     "lsof DIR/.lock",
	},
}
