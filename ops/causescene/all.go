package causescene

import "strings"

// of writes the keys of a block.
func of(lesson, scene string, more ...string) string {
	keys := append([]string{"lesson: " + lesson, "scene: " + scene}, more...)
	return strings.Join(keys, "\n") + "\n"
}

// All are the scenes. The site has two recordings of each in each language.
var All = []Scene{
	// Storage
	{Name: "whole-segment", keys: of("retention", "files", "to: overdue"),
		Has: []string{"retention.ms=7 d", "segment.ms=7 d"}},
	{Name: "whole-segment-day",
		keys: of("retention", "files", "set: keep=86400000", "to: overdue"),
		Has:  []string{"retention.ms=24 h", "segment.ms=7 d"}},
	{Name: "unread", keys: of("retention", "too-late"),
		Stops: []string{"trimmed", "skipped"}},
	{Name: "all-expired", keys: of("retention", "empty-log"),
		Stops: []string{"emptied"}},
	{Name: "late-roll", keys: of("rolling", "write")},
	{Name: "override", keys: of("configs", "override")},
	{Name: "failed-upload", keys: of("tiers", "outage"),
		Stops: []string{"down"}},
	{Name: "small-batches", keys: of("codecs", "batch-size")},
	{Name: "compact-keeps", keys: of("policies", "what-stays", "set: day=10d")},
	{Name: "delete-keeps", keys: of("policies", "what-stays", "to: thinned")},
	{Name: "last-value", keys: of("compaction", "last-value", "to: swept"),
		Has: []string{"cleanup.policy=compact"}},
	{Name: "active-segment", keys: of("why-not-compacted", "obstacles", "to: list"),
		Has: []string{"cleanup.policy=compact"}},
	{Name: "too-young", keys: of("why-not-compacted", "obstacles", "from: closed"),
		Has: []string{"min.compaction.lag.ms=1 h"}},
	{Name: "dirty-ratio", keys: of("why-not-compacted", "ratio", "to: half"),
		Has: []string{"min.cleanable.dirty.ratio=0.5"}},
	{Name: "two-passes", keys: of("tombstone-calendar", "second-pass", "to: quiet"),
		Has: []string{"delete.retention.ms=24 h"}},
	{Name: "missed-tombstone", keys: of("tombstone-calendar", "late-reader"),
		Has: []string{"delete.retention.ms=24 h"}},

	// The compaction bug
	{Name: "key-returns", keys: of("deleted-comes-back", "key-returns", "to: back"),
		Has: []string{"delete.retention.ms=24 h"}},
	{Name: "missed-abort", keys: of("aborted-becomes-committed", "missed-abort", "to: leads"),
		Has: []string{"delete.retention.ms=24 h"}},
	{Name: "missed-commit", keys: of("committed-becomes-aborted", "missed-commit", "to: leads"),
		Has: []string{"delete.retention.ms=24 h"}},
	{Name: "frozen", keys: of("stuck-lso", "frozen"),
		Stops: []string{"stuck"}},

	// Producers
	{Name: "no-acks", keys: of("your-producer", "loss", "set: acks=0"), Has: []string{"acks=0"}},
	{Name: "no-retry", keys: of("lost-response", "one-attempt"), Has: []string{"retries=0"}},
	{Name: "gives-up", keys: of("lost-response", "two-minutes", "variant: outage"),
		Has: []string{"delivery.timeout.ms=2 min"}},
	{Name: "buffered", keys: of("beyond-idempotence", "buffer")},
	{Name: "retry", keys: of("lost-response", "duplicate", "to: retry"),
		Has: []string{"enable.idempotence=false"}},
	{Name: "restarted", keys: of("beyond-idempotence", "stranger"),
		Has: []string{"enable.idempotence=true"}},
	{Name: "two-sends", keys: of("idempotence", "second-click"),
		Has: []string{"enable.idempotence=true"}},
	{Name: "overtaken", keys: of("reorder", "late-retry"),
		Has: []string{"enable.idempotence=false", "max.in.flight.requests.per.connection=5"}},
	{Name: "late-request", keys: of("your-producer", "late", "set: flight=1"),
		Has: []string{"enable.idempotence=false", "max.in.flight.requests.per.connection=1"}},
	{Name: "half-transfer", keys: of("transactions", "atomic")},
	{Name: "open-transaction", keys: of("transactions", "blocking", "from: open", "to: waits"),
		Has: []string{"isolation.level=read_committed"}},
	{Name: "markers", keys: of("transactions", "blocking", "set: end=abort", "from: ended"),
		Has: []string{"isolation.level=read_committed"}},
	{Name: "fenced", keys: of("transactions", "fencing"),
		Stops: []string{"fenced"}},

	// Partitions and groups
	{Name: "two-partitions", keys: of("basics-partitions", "shared-work", "to: second-reads")},
	{Name: "added-partition", keys: of("partitions", "growth"),
		Stops: []string{"added"}},
	{Name: "idle-member", keys: of("basics-partitions", "shared-work", "from: second-reads"),
		Stops: []string{"third-waits"}},
	{Name: "resumes", keys: of("basics-consumers", "backlog")},
	{Name: "no-commit", keys: of("beyond-idempotence", "no-commit")},
	{Name: "crash", keys: of("consumer-groups", "crash"),
		Stops: []string{"reread"}},
	{Name: "dead-member", keys: of("consumer-groups", "crash", "to: gone")},

	// Replication
	{Name: "early-ok", keys: of("leader-change", "early-ok"), Has: []string{"acks=1"}},
	{Name: "one-copy", keys: of("high-watermark", "min-isr", "set: least=1"),
		Has: []string{"acks=all", "min.insync.replicas=1"}},
	{Name: "rejected", keys: of("high-watermark", "min-isr"),
		Stops: []string{"one"},
		Has:   []string{"acks=all", "min.insync.replicas=2"}},
	{Name: "held-watermark", keys: of("high-watermark", "small-isr", "to: stuck"),
		Has: []string{"acks=1", "min.insync.replicas=2"}},
	{Name: "slow-follower", keys: of("high-watermark", "slow-follower", "to: held"),
		Has: []string{"acks=all"}},
	{Name: "follower-down", keys: of("basics-replicas", "takeover", "set: broker=3", "to: moved")},
	{Name: "back-as-follower", keys: of("basics-replicas", "takeover")},
	{Name: "no-leader", keys: of("unclean-election", "dilemma", "set: choice=wait", "to: decided"),
		Stops: []string{"stranded"},
		Has:   []string{"unclean.leader.election.enable=false"}},
	{Name: "unclean", keys: of("unclean-election", "dilemma"),
		Stops: []string{"decided", "repaired"}},
	{Name: "power-cut", keys: of("power-loss", "power-cut", "set: copies=1", "to: back")},
	{Name: "recovery", keys: of("recovery", "startup", "to: checked"),
		Stops: []string{"checked"}},

	// Mirroring
	{Name: "no-sync", keys: of("offsets-mm2", "rounding", "set: sync=false"),
		Has: []string{"sync.group.offsets.enabled=false"}},
	{Name: "rounded", keys: of("offsets-mm2", "rounding")},
	{Name: "stranded", keys: of("failover", "blackout", "to: stranded")},
	{Name: "rebatched", keys: of("offsets-mm2", "batches")},
	{Name: "slow-link", keys: of("first-mirror", "lag")},
}
