package why

// Reasons about consumer groups and background traffic.
const (
	// MemberSubscribed: a heartbeat came from a new member.
	MemberSubscribed Why = groupBase + iota
	// TargetMoved: the target assignment no longer gives the member this partition.
	TargetMoved
	// PartitionReleased: the partition is in the member's target and nobody else holds it.
	PartitionReleased
	// MemberTimedOut: no heartbeat came for group.consumer.session.timeout.ms.
	MemberTimedOut
	// MemberFenced: the coordinator no longer knows the member.
	MemberFenced
	// PollIntervalExceeded: poll was not called for max.poll.interval.ms.
	PollIntervalExceeded
	// ConsumerClosed: the application called close.
	ConsumerClosed
	// ConsumerCrashed: the process died.
	ConsumerCrashed
	// ConsumerPaused: the application paused its partitions.
	ConsumerPaused
	// ConsumerHung: the application stopped calling poll.
	ConsumerHung
	// ConsumerResumed: the application polls and fetches again.
	ConsumerResumed
	// ApplicationSeeked: the application moved to an end of the log.
	ApplicationSeeked
	// NoCommittedOffset: the group has no offset for the partition.
	NoCommittedOffset
	// PositionOutOfRange: the position is outside the log.
	PositionOutOfRange
	// PositionTruncated: the new leader lacks records that the member has read.
	PositionTruncated
	// RecordsReread: the group had already received some of the records.
	RecordsReread
	// TrafficLimit: background traffic has sent its maximum of A records.
	TrafficLimit
	// TrafficSuspended: a jump sent no background traffic.
	TrafficSuspended
	// TrafficNeedsTransaction: a transactional producer sends only while a transaction is open.
	TrafficNeedsTransaction
	// OffsetsUnderMinISR: the group's partition of __consumer_offsets has A in-sync replicas, and
	// a write needs B.
	OffsetsUnderMinISR
	// OffsetsOffline: the group's partition of __consumer_offsets has no running leader.
	OffsetsOffline
	// EagerRebalance: a member with an eager assignor revokes everything before it rejoins.
	EagerRebalance
	// CooperativeRebalance: the leader's assignment no longer has the partition.
	CooperativeRebalance
	// ClassicJoined: a JoinGroup request came from a new member.
	ClassicJoined
	// ClassicAssigned: the leader's assignment has the partition.
	ClassicAssigned
	// ClassicTimedOut: no heartbeat came for session.timeout.ms.
	ClassicTimedOut
	// MembersChanged: a member joined or left a classic group.
	MembersChanged
	// PartitionsRevoked: a cooperative member has revoked partitions, which need an owner.
	PartitionsRevoked
	// MetadataChanged: the group's leader has noticed another number of partitions.
	MetadataChanged
	// RebalanceTimedOut: no JoinGroup or no SyncGroup request came within the rebalance timeout.
	RebalanceTimedOut
	// StaticReturned: a static member took over the session with its instance ID.
	StaticReturned
	// InstanceUnreleased: a session that has not left holds the instance ID.
	InstanceUnreleased
	// BatchTooSlow: processing one batch took longer than max.poll.interval.ms.
	BatchTooSlow
	// SlowProcessing: records arrive faster than the member processes them.
	SlowProcessing
	// SlowOnOnePartition: likewise, and the member has a single partition.
	SlowOnOnePartition
	// OffsetsRetention: the group was empty, and offsets.retention.minutes had passed.
	OffsetsRetention
	// AssignmentSkipped: a static leader returned, and took new partitions as already assigned.
	AssignmentSkipped
	// InstanceFenced: another process has joined the classic group with the same instance ID.
	InstanceFenced
	// NoCommonAssignor: the member has none of the assignors that all the others have.
	NoCommonAssignor
	// CommitWithoutPositions: a KIP-848 client that has left its group has nothing to commit.
	CommitWithoutPositions
	// GenerationStale: a commit carries another generation or member epoch than the coordinator's.
	GenerationStale
	// AssignmentAwaited: a commit comes while a rebalance has yet to assign the partitions.
	AssignmentAwaited
	// CommitTimedOut: commitSync has not succeeded within default.api.timeout.ms.
	CommitTimedOut
	// AssignmentNotStored: the record of a classic group's assignment was not replicated in time.
	AssignmentNotStored
	// MemberFaultPending marks a member's next message of one API to be dropped or delayed.
	MemberFaultPending
	// OffsetsTimedOut: the committed offsets have not come within default.api.timeout.ms.
	OffsetsTimedOut
)

var groupKeys = [...]string{
	"member-subscribed",
	"target-moved",
	"partition-released",
	"member-timed-out",
	"member-fenced",
	"poll-interval-exceeded",
	"consumer-closed",
	"consumer-crashed",
	"consumer-paused",
	"consumer-hung",
	"consumer-resumed",
	"application-seeked",
	"no-committed-offset",
	"position-out-of-range",
	"position-truncated",
	"records-reread",
	"traffic-limit",
	"traffic-suspended",
	"traffic-needs-transaction",
	"offsets-under-min-isr",
	"offsets-offline",
	"eager-rebalance",
	"cooperative-rebalance",
	"classic-joined",
	"classic-assigned",
	"classic-timed-out",
	"members-changed",
	"partitions-revoked",
	"metadata-changed",
	"rebalance-timed-out",
	"static-returned",
	"instance-unreleased",
	"batch-too-slow",
	"slow-processing",
	"slow-on-one-partition",
	"offsets-retention",
	"assignment-skipped",
	"instance-fenced",
	"no-common-assignor",
	"commit-without-positions",
	"generation-stale",
	"assignment-awaited",
	"commit-timed-out",
	"assignment-not-stored",
	"member-fault-pending",
	"offsets-timed-out",
}
