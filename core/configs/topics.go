package configs

// times are worth trying for how long something is kept: a minute, an hour, a day and a week.
const times = "60000 3600000 86400000 604800000"

var ofTopics = owned(Topic, []*Config{
	{Key: "delete.retention.ms", Synonyms: "log.cleaner.delete.retention.ms",
		Decides: "tombstone-expired marker-expired tombstone-waits marker-waits " +
			"evidence-too-young tombstone-gets-horizon marker-gets-horizon",
		Explains: "batch-gets-horizon", Values: times, Range: "0..3650d",
		Cures: "long-tombstones=highest"},
	{Key: "retention.ms", Synonyms: "log.retention.ms log.retention.minutes log.retention.hours",
		Decides: "retention-ms total-retention-ms", Explains: "too-young",
		Values: times, Range: "1s..3650d", IsRetention: true, Cures: "long-retention=highest"},
	{Key: "retention.bytes", Synonyms: "log.retention.bytes",
		Decides: "retention-bytes total-retention-bytes undeleted-counted", Explains: "size-within",
		Values: "1024 1048576 10485760", IsRetention: true},
	{Key: "local.retention.ms", Synonyms: "log.local.retention.ms",
		Decides: "local-retention-ms", Explains: "local-too-young", Values: times},
	{Key: "local.retention.bytes", Synonyms: "log.local.retention.bytes",
		Decides: "local-retention-bytes", Explains: "local-size-within"},
	{Key: "remote.storage.enable", Decides: "tiering-turned-off", Explains: "lost-between-tiers"},
	{Key: "min.compaction.lag.ms", Synonyms: "log.cleaner.min.compaction.lag.ms",
		Decides: "bound-by-min-compaction-lag", Values: "0 3600000 86400000"},
	{Key: "max.compaction.lag.ms", Synonyms: "log.cleaner.max.compaction.lag.ms",
		Decides: "max-compaction-lag-passed " + RolledByLag, Values: times},
	{Key: "cleanup.policy", Synonyms: "log.cleanup.policy",
		Decides:  "record-superseded key-missing policy-without-delete",
		Explains: "not-compacted policy-keeps", Values: "delete compact compact,delete"},
	{Key: "min.cleanable.dirty.ratio", Synonyms: "log.cleaner.min.cleanable.ratio",
		Decides: "dirty-ratio-too-low dirty-ratio-reached", Values: "0.01 0.1 0.5 0.9"},
	{Key: "segment.bytes", Synonyms: "log.segment.bytes",
		Decides: "segment-full append-too-large group-full", Values: "1048576 2097152 1073741824"},
	{Key: "segment.ms", Synonyms: "log.roll.ms log.roll.hours",
		Decides: "segment-old segment-old-by-clock", Values: "10000 600000 3600000 604800000"},
	{Key: "segment.jitter.ms", Synonyms: "log.roll.jitter.ms log.roll.jitter.hours",
		Decides: "segment-jittered"},
	{Key: "segment.index.bytes", Synonyms: "log.index.size.max.bytes",
		Decides: "offset-index-full time-index-full group-index-full"},
	{Key: "max.message.bytes", Synonyms: "message.max.bytes",
		Decides: "batch-too-large split-too-large", Values: "1024 1048588"},
	{Key: "message.timestamp.before.max.ms", Synonyms: "log.message.timestamp.before.max.ms",
		Decides: "timestamp-too-old"},
	{Key: "message.timestamp.after.max.ms", Synonyms: "log.message.timestamp.after.max.ms",
		Decides: "timestamp-too-new"},
	{Key: "file.delete.delay.ms", Synonyms: "log.segment.delete.delay.ms",
		Explains: "file-delete-delay"},
	{Key: "producer.id.expiration.ms", Explains: "producer-expired"},
	{Key: "min.insync.replicas", Synonyms: "min.insync.replicas",
		Decides:  "too-few-in-sync too-few-after-append held-by-min-isr",
		Explains: "elected-from-elr", Values: "1 2 3", Range: "1..9", Safer: "1 2 3",
		Cures: "higher-min-isr=2 lower-min-isr=one-less", Believed: "lost resurrected"},
	{Key: "unclean.leader.election.enable", Synonyms: "unclean.leader.election.enable",
		Decides: "elected-unclean", Values: "false true", Safer: "true false", Off: "false",
		Cures: "clean-election=false unclean-election=true"},
	{Key: "replication.factor", Values: "1 2 3 4 5", Range: "1..9", Safer: "1 2 3 4 5",
		Cures: "more-replicas=one-more", Believed: "lost"},
	{Key: "partitions", Values: "1 2 3 4 5 6 7 8", Range: "1..8"},
	{Key: "compression.type", Synonyms: "compression.type",
		Values: "producer uncompressed lz4 zstd"},
	{Key: "compression.gzip.level", Synonyms: "compression.gzip.level"},
	{Key: "compression.lz4.level", Synonyms: "compression.lz4.level"},
	{Key: "compression.zstd.level", Synonyms: "compression.zstd.level"},
	{Key: "index.interval.bytes", Synonyms: "log.index.interval.bytes"},
	{Key: "message.timestamp.type", Synonyms: "log.message.timestamp.type"},
	{Key: "max.decompressed.message.bytes", Synonyms: "max.decompressed.message.bytes",
		Explains: "undecodable cleaned-unreadable"},
	{Key: "remote.copy.lag.ms", Synonyms: "log.remote.copy.lag.ms"},
	{Key: "remote.copy.lag.bytes", Synonyms: "log.remote.copy.lag.bytes"},
	{Key: "flush.messages", Synonyms: "log.flush.interval.messages"},
	{Key: "preallocate", Synonyms: "log.preallocate"},
	// No topic has this one in Kafka; here it stands among the settings that a log works with.
	{Key: "transaction.partition.verification.enable",
		Synonyms: "transaction.partition.verification.enable"},
})

var ofClusters = append(owned(Cluster, []*Config{
	{Key: "compaction", Values: "kafka coordinated", Cures: "coordinated=coordinated",
		Decides: "tombstone-above-limit marker-above-limit tombstone-agreed marker-agreed"},
	{Key: "log.cleaner.enable", Decides: "cleaner-disabled"},
	{Key: "broker.session.timeout.ms", Decides: "session-expired", Explains: "session-still-valid",
		Values: "6000 9000 18000 30000", Range: "3s..10m", Cures: "short-broker-session=lowest"},
	{Key: "replica.lag.time.max.ms", Decides: "follower-lags",
		Values: "5000 10000 30000 60000", Range: "1s..10m", Cures: "short-replica-lag=lowest"},
	{Key: "offsets.retention.minutes", Decides: "offsets-retention",
		Values: "1 60 1440 10080", Range: "1..525600", Cures: "long-offsets=highest"},
	{Key: "remote.fetch.max.wait.ms", Decides: "store-too-slow"},
	{Key: "log.segment.delete.delay.ms", Explains: "log-delete-delay"},
	{Key: "mirror.replication.throttled.rate", Decides: "mirror-throttled"},
}), owned(Maker, []*Config{
	{Key: "sync.group.offsets.enabled", Values: "false true", Cures: "sync-groups=true"},
})...)

func owned(owner Owner, rows []*Config) []*Config {
	for _, c := range rows {
		c.Owner = owner
	}
	return rows
}
