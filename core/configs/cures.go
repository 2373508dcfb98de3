package configs

import "strings"

// Cure is something that an engineer would change after a harm. Its ID is the key of its standing
// price, and of its name if it has no Config: such a cure cannot be simulated.
type Cure struct {
	ID     string
	Config *Config
	// Value is what the setting becomes, or a Step.
	Value string
}

// The steps by which a cure moves a number from the values in effect.
const (
	Lowest  = "lowest"
	Highest = "highest"
	OneLess = "one-less"
	OneMore = "one-more"
)

// Cause is a finding as far as advice needs it: the ID of its harm, and the key of its reason.
type Cause struct{ Harm, Reason string }

// Cures lists those that suit it, the likeliest first.
func (c Cause) Cures() (cures []Cure) {
	for _, key := range []string{c.Reason + "/" + c.Harm, c.Reason} {
		for _, row := range causes {
			if !row.reasons.Has(key) {
				continue
			}
			for _, id := range row.cures.Words() {
				cures = append(cures, cureOf(id))
			}
			return cures
		}
	}
	return nil
}

func cureOf(id string) Cure {
	for _, c := range table {
		for _, cure := range c.Cures.Words() {
			if value, isOwn := strings.CutPrefix(cure, id+"="); isOwn {
				return Cure{ID: id, Config: c, Value: value}
			}
		}
	}
	return Cure{ID: id}
}

// causes gives the reasons of damage, of obstacles and of other findings their cures. A reason with
// a harm after a slash holds only for that harm.
var causes = []struct{ reasons, cures List }{
	// Lost records.
	{reasons: "never-written not-replicated stale-leader", cures: "acks-all"},
	{reasons: "not-flushed", cures: "acks-all separate-power flush"},
	{reasons: "only-copy", cures: "higher-min-isr more-replicas flush"},
	{reasons: "unclean-config", cures: "clean-election higher-min-isr"},
	{reasons: "unclean-forced", cures: "higher-min-isr"},
	{reasons: "last-known-leader elected-after-loss",
		cures: "check-before-wipe separate-power flush"},
	{reasons: "failover failback", cures: "drain-mirror"},
	{reasons: "no-topic", cures: "restrict-admin"},
	{reasons: "buffer-dropped late-process", cures: "close-producer"},
	{reasons: "missed-tombstone", cures: "long-tombstones rebuild-replica coordinated"},
	{reasons: "expired-uncopied", cures: "long-tombstones"},
	{reasons: "deleted-uncopied", cures: "long-retention"},

	// Duplicated and reordered records.
	{reasons: "retry late-request new-epoch no-producer-state", cures: "idempotence deduplicate"},
	{reasons: "resent outbox", cures: "deduplicate"},
	{reasons: "retry/reordered late-request/reordered resent/reordered",
		cures: "idempotence one-in-flight"},

	// Skipped records, and those read twice.
	{reasons: "retention log-start deleted-unread", cures: "long-retention"},
	{reasons: "delete-records", cures: "restrict-admin"},
	{reasons: "reset-latest beyond-end new-partition recreated-topic no-offset poll-throws",
		cures: "reset-earliest"},
	{reasons: "offsets-expired", cures: "long-offsets reset-earliest"},
	{reasons: "rewritten", cures: "clean-election higher-min-isr"},
	{reasons: "early-commit committed-ahead", cures: "manual-commit small-polls"},
	{reasons: "crash session-timeout revoked uncommitted", cures: "manual-commit deduplicate"},
	{reasons: "poll-timeout slow-batch late-rejoin overdue",
		cures: "small-polls long-poll faster-processing"},
	{reasons: "busy", cures: "small-polls faster-processing"},
	{reasons: "commit-lost", cures: "deduplicate"},
	{reasons: "seek offsets-reset reset-earliest", cures: "deduplicate restrict-admin"},
	{reasons: "seek/skipped", cures: "rewind-group"},
	{reasons: "offsets-reset/skipped", cures: "rewind-group restrict-admin"},

	// Writes that fail or wait.
	{reasons: "delivery-expired", cures: "long-delivery"},
	{reasons: "send-rejected", cures: "retries"},
	{reasons: "unfenced", cures: "short-broker-session stop-cleanly"},
	{reasons: "no-quorum no-election", cures: "spread-controllers"},
	{reasons: "no-replica replicas-silent", cures: "more-replicas spread-replicas"},
	{reasons: "no-broker", cures: "separate-power"},
	{reasons: "no-clean-replica", cures: "higher-min-isr unclean-election"},
	{reasons: "unclean-due", cures: "higher-min-isr"},
	{reasons: "min-isr", cures: "more-replicas lower-min-isr"},
	{reasons: "follower-cut follower-slow", cures: "short-replica-lag"},
	{reasons: "no-response leader-moving", cures: "short-request"},
	{reasons: "followers-late", cures: "short-replica-lag"},
	{reasons: "read-only", cures: "switch-clients"},

	// Two clusters.
	{reasons: "standby-ready", cures: "fail-over"},
	{reasons: "mirror-failed", cures: "recover-mirror"},
	{reasons: "mirror-throttled", cures: "raise-throttle"},
	{reasons: "stopped-early", cures: "drain-mirror rescue-records"},
	{reasons: "mirror-stopped", cures: "move-together rescue-records"},
	{reasons: "maker-copy-lost maker-source-truncated", cures: "rescue-records clean-election"},
	{reasons: "maker-passed maker-copy-deleted maker-source-recreated", cures: "rescue-records"},
	{reasons: "left-in-target", cures: "copy-back maker-back read-both rescue-records"},
	{reasons: "copy-unread", cures: "read-both sync-groups"},
	{reasons: "maker-restart maker-retry", cures: "exactly-once deduplicate"},
	{reasons: "maker-loop", cures: "prefix-topics deduplicate"},
	{reasons: "not-synced", cures: "sync-groups reset-earliest rewind-group"},
	{reasons: "other-cluster/skipped", cures: "reset-earliest consumers-first rewind-group"},
	{reasons: "other-cluster", cures: "deduplicate"},
	{reasons: "translated", cures: "sync-groups frequent-syncs deduplicate"},

	// Reads that wait.
	{reasons: "open-transaction", cures: "short-transaction"},
	{reasons: "no-marker", cures: "abort-hanging coordinated"},
	{reasons: "session static-session", cures: "short-session supervise"},
	{reasons: "hung", cures: "short-poll supervise"},
	{reasons: "no-members", cures: "supervise"},
	{reasons: "not-authorized", cures: "restore-access"},
	{reasons: "rebalance-eager", cures: "new-protocol cooperative static-members"},
	{reasons: "rebalance-cooperative rebalance-consumer", cures: "new-protocol static-members"},
	{reasons: "slow-consumer", cures: "faster-processing more-partitions"},
	{reasons: "hot-key", cures: "better-key faster-processing"},
}
