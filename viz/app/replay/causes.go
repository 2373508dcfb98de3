package replay

// A cure is something that an engineer would change. Its ID is the key of its standing price, and
// of its name if it has no setting: those cannot be simulated.
type cure struct {
	id string
	// key is the setting, and value says what it becomes: a value, or one of the steps below.
	key, value string
}

// How a numeric setting moves from the values in effect.
const (
	lowest  = "lowest"
	highest = "highest"
	oneLess = "one less"
	oneMore = "one more"
)

var (
	acksAll            = cure{"acks-all", "acks", "all"}
	idempotence        = cure{"idempotence", "enable.idempotence", "true"}
	higherMinISR       = cure{"higher-min-isr", "min.insync.replicas", "2"}
	lowerMinISR        = cure{"lower-min-isr", "min.insync.replicas", oneLess}
	moreReplicas       = cure{"more-replicas", factorKey, oneMore}
	cleanElection      = cure{"clean-election", "unclean.leader.election.enable", "false"}
	uncleanElection    = cure{"unclean-election", "unclean.leader.election.enable", "true"}
	shortBrokerSession = cure{"short-broker-session", "broker.session.timeout.ms", lowest}
	shortReplicaLag    = cure{"short-replica-lag", "replica.lag.time.max.ms", lowest}
	shortRequest       = cure{"short-request", "request.timeout.ms", lowest}
	longDelivery       = cure{"long-delivery", "delivery.timeout.ms", highest}
	retries            = cure{"retries", "retries", highest}
	oneInFlight        = cure{"one-in-flight", inFlightKey, "1"}
	shortTransaction   = cure{"short-transaction", "transaction.timeout.ms", lowest}
	shortSession       = cure{"short-session", sessionKey, lowest}
	shortPoll          = cure{"short-poll", "max.poll.interval.ms", lowest}
	longPoll           = cure{"long-poll", "max.poll.interval.ms", highest}
	smallPolls         = cure{"small-polls", "max.poll.records", lowest}
	manualCommit       = cure{"manual-commit", autoCommitKey, "false"}
	resetEarliest      = cure{"reset-earliest", "auto.offset.reset", "earliest"}
	newProtocol        = cure{"new-protocol", protocolKey, "consumer"}
	cooperative        = cure{"cooperative", protocolKey, "cooperative"}
	longOffsets        = cure{"long-offsets", "offsets.retention.minutes", highest}
	longRetention      = cure{"long-retention", "retention.ms", highest}
	longTombstones     = cure{"long-tombstones", "delete.retention.ms", highest}
	coordinated        = cure{"coordinated", "compaction", "coordinated"}
	syncGroups         = cure{"sync-groups", groupSyncKey, "true"}

	checkBeforeWipe   = cure{id: "check-before-wipe"}
	separatePower     = cure{id: "separate-power"}
	flush             = cure{id: "flush"}
	rebuildReplica    = cure{id: "rebuild-replica"}
	spreadReplicas    = cure{id: "spread-replicas"}
	spreadControllers = cure{id: "spread-controllers"}
	drainMirror       = cure{id: "drain-mirror"}
	switchClients     = cure{id: "switch-clients"}
	closeProducer     = cure{id: "close-producer"}
	deduplicate       = cure{id: "deduplicate"}
	restrictAdmin     = cure{id: "restrict-admin"}
	abortHanging      = cure{id: "abort-hanging"}
	morePartitions    = cure{id: "more-partitions"}
	betterKey         = cure{id: "better-key"}
	fasterProcessing  = cure{id: "faster-processing"}
	staticMembers     = cure{id: "static-members"}
	supervise         = cure{id: "supervise"}
	stopCleanly       = cure{id: "stop-cleanly"}
	rewindGroup       = cure{id: "rewind-group"}
	restoreAccess     = cure{id: "restore-access"}
	failOver          = cure{id: "fail-over"}
	moveTogether      = cure{id: "move-together"}
	copyBack          = cure{id: "copy-back"}
	makerBack         = cure{id: "maker-back"}
	consumersFirst    = cure{id: "consumers-first"}
	rescueRecords     = cure{id: "rescue-records"}
	recoverMirror     = cure{id: "recover-mirror"}
	raiseThrottle     = cure{id: "raise-throttle"}
	exactlyOnce       = cure{id: "exactly-once"}
	prefixTopics      = cure{id: "prefix-topics"}
	frequentSyncs     = cure{id: "frequent-syncs"}
	readBoth          = cure{id: "read-both"}
)

// reason is the key of a way in which a harm comes about, such as "not-replicated". Most are the
// core's, from its damage and its obstacles.
type reason string

// The causes that the core gives no reason for.
const (
	deliveryExpired reason = "delivery-expired"
	sendRejected    reason = "send-rejected"
	standbyReady    reason = "standby-ready"
	leftInTarget    reason = "left-in-target"
	stoppedEarly    reason = "stopped-early"
	copyUnread      reason = "copy-unread"
	bufferDropped   reason = "buffer-dropped"
	deletedUnread   reason = "deleted-unread"
	// A deleted topic has the reason of its obstacle.
	topicDeleted reason = "no-topic"
)

// causes gives the reasons of damage and of obstacles their cures, the likeliest first. A reason
// with a measure after a slash holds where it has raised that measure. What a command can end
// is in package repair.
var causes = []struct {
	reasons reason // one, or several with spaces between them
	cures   []cure
}{
	// Lost records.
	{"never-written not-replicated stale-leader", []cure{acksAll}},
	{"not-flushed", []cure{acksAll, separatePower, flush}},
	{"only-copy", []cure{higherMinISR, moreReplicas, flush}},
	{"unclean-config", []cure{cleanElection, higherMinISR}},
	{"unclean-forced", []cure{higherMinISR}},
	{"last-known-leader elected-after-loss", []cure{checkBeforeWipe, separatePower, flush}},
	{"failover failback", []cure{drainMirror}},
	{topicDeleted, []cure{restrictAdmin}},
	{bufferDropped + " late-process", []cure{closeProducer}},
	{"missed-tombstone", []cure{longTombstones, rebuildReplica, coordinated}},
	{"expired-uncopied", []cure{longTombstones}},
	{"deleted-uncopied", []cure{longRetention}},

	// Duplicated and reordered records.
	{"retry late-request new-epoch no-producer-state", []cure{idempotence, deduplicate}},
	{"resent outbox", []cure{deduplicate}},
	{"retry/reordered late-request/reordered resent/reordered", []cure{idempotence, oneInFlight}},

	// Skipped records, and those read twice.
	{"retention log-start " + deletedUnread, []cure{longRetention}},
	{"delete-records", []cure{restrictAdmin}},
	{"reset-latest beyond-end new-partition recreated-topic no-offset poll-throws",
		[]cure{resetEarliest}},
	{"offsets-expired", []cure{longOffsets, resetEarliest}},
	{"rewritten", []cure{cleanElection, higherMinISR}},
	{"early-commit committed-ahead", []cure{manualCommit, smallPolls}},
	{"crash session-timeout revoked uncommitted", []cure{manualCommit, deduplicate}},
	{"poll-timeout slow-batch late-rejoin overdue", []cure{smallPolls, longPoll, fasterProcessing}},
	{"busy", []cure{smallPolls, fasterProcessing}},
	{"commit-lost", []cure{deduplicate}},
	{"seek offsets-reset reset-earliest", []cure{deduplicate, restrictAdmin}},
	{"seek/skipped", []cure{rewindGroup}},
	{"offsets-reset/skipped", []cure{rewindGroup, restrictAdmin}},

	// Writes that fail or wait.
	{deliveryExpired, []cure{longDelivery}},
	{sendRejected, []cure{retries}},
	{"unfenced", []cure{shortBrokerSession, stopCleanly}},
	{"no-quorum no-election", []cure{spreadControllers}},
	{"no-replica replicas-silent", []cure{moreReplicas, spreadReplicas}},
	{"no-broker", []cure{separatePower}},
	{"no-clean-replica", []cure{higherMinISR, uncleanElection}},
	{"unclean-due", []cure{higherMinISR}},
	{"min-isr", []cure{moreReplicas, lowerMinISR}},
	{"follower-cut follower-slow", []cure{shortReplicaLag}},
	{"no-response leader-moving", []cure{shortRequest}},
	{"followers-late", []cure{shortReplicaLag}},
	{"read-only", []cure{switchClients}},

	// Two clusters.
	{standbyReady, []cure{failOver}},
	{"mirror-failed", []cure{recoverMirror}},
	{"mirror-throttled", []cure{raiseThrottle}},
	{stoppedEarly, []cure{drainMirror, rescueRecords}},
	{"mirror-stopped", []cure{moveTogether, rescueRecords}},
	{"maker-copy-lost maker-source-truncated", []cure{rescueRecords, cleanElection}},
	{"maker-passed maker-copy-deleted maker-source-recreated", []cure{rescueRecords}},
	{leftInTarget, []cure{copyBack, makerBack, readBoth, rescueRecords}},
	{copyUnread, []cure{readBoth, syncGroups}},
	{"maker-restart maker-retry", []cure{exactlyOnce, deduplicate}},
	{"maker-loop", []cure{prefixTopics, deduplicate}},
	{"not-synced", []cure{syncGroups, resetEarliest, rewindGroup}},
	{"other-cluster/skipped", []cure{resetEarliest, consumersFirst, rewindGroup}},
	{"other-cluster", []cure{deduplicate}},
	{"translated", []cure{syncGroups, frequentSyncs, deduplicate}},

	// Reads that wait.
	{"open-transaction", []cure{shortTransaction}},
	{"no-marker", []cure{abortHanging, coordinated}},
	{"session static-session", []cure{shortSession, supervise}},
	{"hung", []cure{shortPoll, supervise}},
	{"no-members", []cure{supervise}},
	{"not-authorized", []cure{restoreAccess}},
	{"rebalance-eager", []cure{newProtocol, cooperative, staticMembers}},
	{"rebalance-cooperative rebalance-consumer", []cure{newProtocol, staticMembers}},
	{"slow-consumer", []cure{fasterProcessing, morePartitions}},
	{"hot-key", []cure{betterKey, fasterProcessing}},
}
