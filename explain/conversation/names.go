package conversation

import "highwater/core/decision"

// Name is the kind of a turn, and the key of its words. That of an event's turn is the event's
// name in a trace. A message that is only housekeeping has its API's name, and no constant.
type Name string

// Turns that stand for no single event.
const (
	Pause  Name = "time"
	Group  Name = "fold"
	Ending Name = "result"
	// Opening is no turn. An edit of that kind words the question that the turns answer.
	Opening Name = "start"
	Stays   Name = "stays"
)

// Commands, nodes and the network.
const (
	Command       Name = "command"
	Call          Name = "command-routine"
	Repair        Name = "command-repair"
	Setup         Name = "command-setup"
	Down          Name = "down"
	Up            Name = "up"
	ShuttingDown  Name = "shutting-down"
	Fenced        Name = "fenced"
	NotRegistered Name = "not-registered"
	QuorumMissed  Name = "quorum-missed"
	Lost          Name = "lost"
	Rejected      Name = "rejected"
)

// A write.
const (
	Produce         Name = "produce"
	ProduceNumbered Name = "produce-numbered"
	ProduceAgain    Name = "produce-again"
	OK              Name = "ok"
	OKLeader        Name = "ok-leader"
	OKAgain         Name = "ok-again"
	OKDuplicate     Name = "ok-duplicate"
	OKAlone         Name = "ok-alone"
	Append          Name = "append"
	AppendAgain     Name = "append-again"
	AppendTombstone Name = "append-tombstone"
	AppendTxn       Name = "append-txn"
	AppendMarker    Name = "append-marker"
	Duplicate       Name = "duplicate"
	Refuse          Name = "refuse"
	RefuseCall      Name = "refuse-call"
	Retry           Name = "p-retry"
	Renumber        Name = "p-rewrite"
	SendBlocks      Name = "p-blocked"
	Split           Name = "p-split"
	Timeout         Name = "p-timeout"
	CallFails       Name = "call-fails" // without a batch that fails
	Fail            Name = "p-fail"
	BumpWanted      Name = "p-bump-wanted"
	NewEpoch        Name = "p-epoch"
	BatchFull       Name = "p-full"
	ProducerExpired Name = "producer-expired"
)

// The log and its cleaner.
const (
	RollDue       Name = "roll-due"
	Roll          Name = "roll"
	RemoveSegment Name = "remove-segment"
	KeepSegment   Name = "keep-segment"
	FileSettled   Name = "file-settled"
	Lookup        Name = "lookup"
	LookupSegment Name = "lookup-segment"
	LookupIndex   Name = "lookup-index"
	Clean         Name = "clean"
	CleanSkipped  Name = "clean-skipped"
	CleanFailed   Name = "clean-failed"
	Map           Name = "map"
	Drop          Name = "drop"
	Keep          Name = "keep"
	Empty         Name = "empty"
	Cleaned       Name = "cleaned"
	RemoteCopied  Name = "remote-copied"
	RemoteRemoved Name = "remote-removed"
	RemoteFailed  Name = "remote-failed"
	RemoteRead    Name = "remote-read"
	RemoteUnread  Name = "remote-unread"
	RemoteState   Name = "remote-state"
)

// Replication.
const (
	FetchIdle        Name = "fetch-idle"
	FetchNext        Name = "fetch-next"
	FetchBehind      Name = "fetch-behind"
	FetchDiverging   Name = "fetch-diverging"
	Fetched          Name = "fetched"
	FetchedNothing   Name = "fetched-nothing"
	FetchedBehind    Name = "fetched-behind"
	FetchedGap       Name = "fetched-gap"
	FetchedDiverging Name = "fetched-diverging"
	Declined         Name = "declined" // an error that is not about a write
	Copy             Name = "fetch"
	CopyGap          Name = "copy-gap"
	CopyMarker       Name = "copy-marker"
	Watermark        Name = "hw"
	WatermarkWaits   Name = "hw-waits"
	WatermarkHeld    Name = "hw-held"
	TakesOver        Name = "takes-over"
	Truncate         Name = "truncate"
	CaughtUp         Name = "caught-up"
	Lagging          Name = "lagging"
	AlterPartition   Name = "alter-partition"
	ISRRefused       Name = "isr-refused"
	LeavesISR        Name = "isr"
	JoinsISR         Name = "isr-joined"
	Leader           Name = "leader"
)

// Transactions.
const (
	InitProducerID     Name = "init-producer-id"
	AddPartitionsToTxn Name = "add-partitions-to-txn"
	TxnOffsetCommit    Name = "txn-offset-commit"
	EndTxn             Name = "end-txn"
	EndTxnResponse     Name = "end-txn-response"
	TxnDecided         Name = "txn-decided"
	WriteTxnMarkers    Name = "write-txn-markers"
	StableOffset       Name = "lso"
)

// Coordinated compaction.
const (
	CleanBelow   Name = "clean-below"
	Collect      Name = "collect-clean-offsets"
	Collected    Name = "collect-clean-offsets-response"
	Announce     Name = "announce-removable-offsets"
	AnnounceLate Name = "announce-late"
	Limits       Name = "limits"
	LimitHeld    Name = "limit-held"
	LastReport   Name = "last-report"
)

// Mirrors and MirrorMaker 2.
const (
	AskSource          Name = "mirror-metadata"
	SourceAnswers      Name = "mirror-metadata-response"
	FetchMirror        Name = "fetch-mirror"
	FetchedMirror      Name = "fetched-mirror"
	CopyMirror         Name = "copy-mirror"
	MirrorState        Name = "mirror"
	MirrorFailed       Name = "mirror-failed"
	MirrorEnds         Name = "mirror-ends"
	MirrorThrottled    Name = "mirror-throttled"
	BumpEpoch          Name = "bump-leader-epochs"
	EpochRaised        Name = "epoch-raised"
	AskMirrors         Name = "describe-cluster-mirrors"
	MirrorsAnswer      Name = "describe-cluster-mirrors-response"
	AskEpochEnd        Name = "offset-for-leader-epoch"
	EpochEnd           Name = "offset-for-leader-epoch-response"
	ProducersForgotten Name = "producers-forgotten"
	LogStart           Name = "copied-log-start"
	StartReturns       Name = "start-returns"
	SyncedSetting      Name = "synced-setting"
	GroupOffset        Name = "group-offset"
	MakerCopied        Name = "copied"
	MakerSynced        Name = "synced"
	MakerRewound       Name = "maker-rewound"
	TaskFailed         Name = "task-failed"
	MakerSkips         Name = "maker-skips"
	Translated         Name = "translated"
)

// Consumers.
const (
	Consume          Name = "read"
	Poll             Name = "member-fetched"
	PollBlocked      Name = "poll-blocked"
	Commit           Name = "commit"
	MemberJoined     Name = "member-joined"
	MemberLeft       Name = "member-left"
	MemberBehind     Name = "member-behind"
	Rebalance        Name = "rebalance-started"
	Assigned         Name = "partition-assigned"
	Revoked          Name = "partition-revoked"
	PositionReset    Name = "position-reset"
	PollFailed       Name = "poll-failed"
	GroupBlocked     Name = "group-blocked"
	OffsetExpired    Name = "offset-expired"
	NothingCommitted Name = "nothing-committed"
	MetadataRefused  Name = "metadata-refused"
	Resume           Name = "resume"
)

// Messages between a group's member and its coordinator.
const (
	JoinGroup              Name = "join-group"
	JoinGroupResponse      Name = "join-group-response"
	SyncGroup              Name = "sync-group"
	SyncGroupResponse      Name = "sync-group-response"
	LeaveGroup             Name = "leave-group"
	GroupHeartbeat         Name = "consumer-group-heartbeat"
	GroupHeartbeatResponse Name = "consumer-group-heartbeat-response"
	OffsetCommit           Name = "offset-commit"
	CommitRefused          Name = "commit-refused"
	GroupError             Name = "group-error" // in the response to any other request
)

// Case is the condition under which a turn has other words than its reason gives it. It is a
// verdict of the core, or one of these facts of the turn's own message or events.
type Case = decision.Verdict

// The cases of a request and its write.
const (
	Plain          Case = "plain"
	NewLeader      Case = "new-leader"
	Several        Case = "several"
	Compressed     Case = "compressed"
	Pipelined      Case = "pipelined"
	Serial         Case = "serial"
	ByMaker        Case = "maker"
	Numbered       Case = "numbered"
	Renumbered     Case = "renumbered"
	Resent         Case = "resent"
	SameContent    Case = "same-content" // the producer already has an OK for such a record
	Unacknowledged Case = "unacknowledged"
	BehindOpen     Case = "behind-open" // another producer has a transaction open
	ClosesSegment  Case = "closes-segment"
	Unprocessed    Case = "unprocessed" // a commit covers a record that is never processed
	Backdated      Case = "backdated"   // by its application
	Postdated      Case = "postdated"
	Deposed        Case = "deposed"
	Written        Case = "written" // a batch that is refused, though it is in the log
	Late           Case = "late"
	Overtakes      Case = "overtakes"
	Partitioned    Case = "partitioned"
	WithEpoch      Case = "epoch"
)

// The other cases.
const (
	Unanswered   Case = "response"
	Closed       Case = "closed"
	BehindLost   Case = "behind-lost"
	PutAhead     Case = "put-ahead"
	NoRetries    Case = "no-retries"
	ForRetention Case = "retention"
	Named        Case = "named"
	Entry        Case = "entry"
	Scan         Case = "scan"
	CatchesUp    Case = "catches-up"
	Fresh        Case = "fresh"
	StaysOpen    Case = "open"
	Commits      Case = "commit"
	Aborts       Case = "abort"
	MovesStable  Case = "stable"
	StopRecord   Case = "mirror-forgets"
	OfMarkers    Case = "markers"
	Picked       Case = "picked"
	Retries      Case = "retry"
	Never        Case = "never"
	LeaderIsDown Case = "down"
	OfDuplicate  Case = "duplicate"
)

// The cases of a member's request, and of its coordinator's response.
const (
	Joins          Case = "joins"
	Leads          Case = "leads" // its group
	Releases       Case = "releases"
	Leaves         Case = "leaves"
	Overdue        Case = "overdue" // it leaves because its application has not polled
	Assigns        Case = "assigns"
	Unassigned     Case = "unassigned"
	UnknownMember  Case = "unknown-member"
	OldGeneration  Case = "old-generation"
	OldEpoch       Case = "old-epoch"
	Rebalancing    Case = "rebalancing"
	NotCoordinator Case = "not-coordinator"
	NotReplicated  Case = "not-replicated"
	PendingCommit  Case = "pending-commit"
)

// The cases of a session that expires.
const (
	earlierProcess Case = "earlier-process" // the consumer has been restarted since
	whileJoining   Case = "while-joining"   // it has not read its JoinGroup response
)

// The cases of a send that waits.
const (
	droppedMetadata Case = "dropped-metadata" // its producer has had it, until a rebootstrap
	awaitsMarkers   Case = "awaits-markers"   // the previous transaction is not complete
)
