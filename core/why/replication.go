package why

// Reasons of replication: who is in sync, how far, and what a write waited for.
const (
	// OutOfISRByCommand takes a follower out of the ISR because somebody asked for it.
	OutOfISRByCommand Why = replicationBase + iota
	// IntoISRByCommand lets a follower catch up and in again because somebody asked for it.
	IntoISRByCommand
	// FollowerSlowed keeps a follower from fetching because somebody asked for it.
	FollowerSlowed
	// FollowerLags takes a follower out of the ISR after replica.lag.time.max.ms.
	FollowerLags
	// FollowerCaughtUp lets a follower in: it has reached the leader's high watermark.
	FollowerCaughtUp
	// TooFewAfterAppend answers a write that is in the log while the ISR fell below the minimum.
	TooFewAfterAppend
	// ReplicasTooSlow gives up waiting for replicas after the request's timeout; the write is in
	// the leader's log.
	ReplicasTooSlow
	// LeaderMoved gives up waiting because another broker leads now.
	LeaderMoved
	// PowerLost loses the end of a log that had not reached the disk.
	PowerLost
	// DirectoryDeleted loses a whole log: somebody has deleted its directory.
	DirectoryDeleted
	// AssignedToOthers deletes a log: the broker is no replica of the partition any more.
	AssignedToOthers
	// Diverged cuts the end of a follower's log that its leader does not have (KIP-101).
	Diverged
	// LeftWithBroker takes a follower out of the ISR because its broker went down.
	LeftWithBroker
	// BelowLeaderStart drops a follower's whole log: its leader's begins above its end.
	BelowLeaderStart
	// AboveLeaderEnd cuts a follower that ends above its leader.
	AboveLeaderEnd
	// LeaderStartMoved raises a follower's log start to its leader's.
	LeaderStartMoved
	// ElectedFromELR elects a replica out of the ISR that is sure to have every acknowledged
	// record.
	ElectedFromELR
	// ElectedLastKnown elects the last leader, since nobody is eligible any more.
	ElectedLastKnown
	// ElectedUnclean elects a replica that may lack acknowledged records.
	ElectedUnclean
	// ElectedPreferred elects the first replica of the assignment.
	ElectedPreferred
	// SessionExpired fences a broker whose heartbeat has not come for broker.session.timeout.ms.
	SessionExpired
	// ShutdownGranted fences a broker that has asked to shut down and leads nothing any more.
	ShutdownGranted
	// SessionStillValid refuses the registration of a broker whose former life still has a session.
	SessionStillValid
	// CaughtUpWithMetadata unfences a broker that has read what was decided before it came.
	CaughtUpWithMetadata
	// ISRChangeStale refuses a change of the ISR that was decided on an older state.
	ISRChangeStale
	// ISRChangeIneligible refuses a change of the ISR that lets in a broker that may not be in it.
	ISRChangeIneligible
	// LeaderEpochFenced refuses a fetch of a follower that knows an older leader epoch.
	LeaderEpochFenced
	// LeaderEpochUnknown refuses a fetch of a follower that knows a newer leader epoch.
	LeaderEpochUnknown
	// ElectedOnward elects the next replica that is in sync, because somebody asks for it.
	ElectedOnward
	// TopicDeleted deletes a log with its topic.
	TopicDeleted
	// LogIsStray puts a log aside whose topic was deleted while its broker was down.
	LogIsStray
	// LogDeleteDelay ends log.segment.delete.delay.ms for the directory of a log. B how long that
	// was.
	LogDeleteDelay
	// NobodyToPlaceOn refuses partitions: all brokers are fenced or shutting down.
	NobodyToPlaceOn
	// HighWatermarkBehind rejects a lookup of the latest offset: the high watermark is below A,
	// where the leader's epoch began.
	HighWatermarkBehind
	// HeldByMinISR gives up a write after the request's timeout: the high watermark stands still,
	// because the ISR has B replicas and min.insync.replicas is A. The write is in the log.
	HeldByMinISR
	// DeletionUnconfirmed gives up DeleteRecords: a live follower has not reported the new start.
	DeletionUnconfirmed
	// StartNotCheckpointed moves a log start back: a crash came before its checkpoint.
	StartNotCheckpointed
)

var replicationKeys = [...]string{
	"out-of-isr-by-command",
	"into-isr-by-command",
	"follower-slowed",
	"follower-lags",
	"follower-caught-up",
	"too-few-after-append",
	"replicas-too-slow",
	"leader-moved",
	"power-lost",
	"directory-deleted",
	"assigned-to-others",
	"diverged",
	"left-with-broker",
	"below-leader-start",
	"above-leader-end",
	"leader-start-moved",
	"elected-from-elr",
	"elected-last-known",
	"elected-unclean",
	"elected-preferred",
	"session-expired",
	"shutdown-granted",
	"session-still-valid",
	"caught-up-with-metadata",
	"isr-change-stale",
	"isr-change-ineligible",
	"leader-epoch-fenced",
	"leader-epoch-unknown",
	"elected-onward",
	"topic-deleted",
	"log-is-stray",
	"log-delete-delay",
	"nobody-to-place-on",
	"high-watermark-behind",
	"held-by-min-isr",
	"deletion-unconfirmed",
	"start-not-checkpointed",
}
