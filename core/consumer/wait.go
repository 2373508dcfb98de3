package consumer

// Wait is why a member does not read. It is empty while nothing is in the member's way.
type Wait string

// Reasons about the whole member.
const (
	Stopped      Wait = "stopped"
	Restarting   Wait = "restarting"
	NotPolling   Wait = "not-polling"
	NotAllowed   Wait = "not-authorized"
	NoPartitions Wait = "no-partitions"
	// PollThrows: a position is invalid and auto.offset.reset is none.
	PollThrows Wait = "poll-throws"
	// NoCoordinator: the coordinator is down, unreachable, or has too few in-sync replicas.
	NoCoordinator Wait = "no-coordinator"
	// Rebalancing: a classic member has no partitions until the rebalance ends.
	Rebalancing Wait = "rebalancing"
	// OtherProtocol: the group still has sessions with another protocol or assignor.
	OtherProtocol Wait = "other-protocol"
	// InstanceInUse: the coordinator answered UNRELEASED_INSTANCE_ID or FENCED_INSTANCE_ID.
	InstanceInUse Wait = "instance-in-use"
	// Overdue: the member has left its group, and is still processing the batch that took too long.
	Overdue Wait = "overdue"
)

// Reasons about one partition.
const (
	PartitionPaused Wait = "paused"
	// UnstableOffset: an open transaction commits another offset for the group (KIP-447).
	UnstableOffset Wait = "unstable-offset"
	NoLeader       Wait = "no-leader"
	// StaleLeaderEpoch: the group has seen a higher leader epoch than the leader's (KIP-320).
	StaleLeaderEpoch Wait = "stale-leader-epoch"
	// OpenTransaction: a read_committed member has reached the last stable offset.
	OpenTransaction Wait = "open-transaction"
	NoRemoteStorage Wait = "no-remote-storage"
	// SlowRemoteStorage: a fetch from it takes longer than remote.fetch.max.wait.ms.
	SlowRemoteStorage Wait = "slow-remote-storage"
)
