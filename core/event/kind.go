package event

import "highwater/core/trait"

// Kind says what an Event is about.
type Kind uint8

// Events. Sizes are bytes, times are milliseconds of the broker unless a kind says otherwise.
const (
	// None is no
	None Kind = iota

	// ClusterMade: A brokers.
	ClusterMade
	// TopicMade: the topic of the event exists. A partitions, B replicas of each.
	TopicMade
	// ConfigSet: a setting was changed. A index into World.Topics[Topic].Settings or, without a
	// topic, into those that broker Node was given, all of them if it is 0.
	ConfigSet
	// ConfigRefused: Code and Why say what was wrong with a setting; A the value that was asked
	// for, if it is a number, B the least one if that was the reason.
	ConfigRefused
	// ClientMade: a producer or consumer exists.
	ClientMade
	// ClientGone: a producer crashed. A sends that it had not been told the end of.
	ClientGone
	// BrokerDown: A is 1 after a kill, 0 after an orderly stop.
	BrokerDown
	// BrokerUp: A is 1 if the last stop was orderly, 0 if the logs had to be recovered.
	BrokerUp
	// Waited: From..To on the clock, microseconds. A whole wait, at its end.
	Waited

	// Appended: a batch got offsets From..To. A size, B position in its segment, C base of that
	// segment, D base sequence, -1 if the batch has none. Peer is the client.
	Appended
	// Duplicate: the broker recognised a batch it has: From..To are the offsets it had got.
	// A base sequence, B last sequence, C producer id.
	Duplicate
	// Refused: a batch or request was refused with Code for the reason Why. A wanted, B got; what
	// they count is written at the Why.
	Refused
	// Rolled: From the new segment's base, To the old one's. A, B, C numbers of the reason Why,
	// D size of the old segment.
	Rolled
	// HighWatermarkMoved: From..To; A is the leader epoch in which it moved.
	HighWatermarkMoved
	// LastStableMoved: From..To.
	LastStableMoved
	// LogStartMoved: From..To, for the reason Why; A, B, C its numbers.
	LogStartMoved

	// SegmentRemoved: retention renamed a segment to .deleted. From base, To last offset, A, B, C
	// numbers of the reason Why, D size.
	SegmentRemoved
	// FileGone: a .deleted segment left the disk. From base, A size, B file.delete.delay.ms.
	FileGone
	// FileSettled: a starting broker met a file that the end of its former life had left: From its
	// base, Why what became of it, A, B the numbers of that.
	FileSettled

	// ProducerExpired: the partition forgot producer A, idle for B; C is producer.id.expiration.ms.
	ProducerExpired

	// CleanSkipped: somebody asked for a pass and the cleaner declined for the reason Why; A, B its
	// numbers, C cleanable bytes, From first dirty offset, To first uncleanable offset.
	CleanSkipped
	// CleanStarted: a pass begins. From first dirty offset, To first uncleanable offset, A clean
	// bytes, B cleanable bytes, C dirty ratio in millionths. Why is what made the log eligible, D
	// its first number: the ratio, or the age of the oldest dirty batch in milliseconds.
	CleanStarted
	// MapBuilt: the offset map is ready. From first dirty offset, To end offset, A keys, B slots
	// that may be used.
	MapBuilt
	// RecordRemoved: the pass drops the record at From for the reason Why; A, B, C its numbers. To
	// is the last offset of the record's batch.
	RecordRemoved
	// RecordKept: the pass keeps a tombstone or marker at From that a reader may wonder about;
	// Why and A, B, C say until when.
	RecordKept
	// HorizonSet: batch From..To got its delete horizon. A the horizon, B delete.retention.ms.
	HorizonSet
	// BatchEmptied: batch From..To lost its records and stays, for the reason Why.
	BatchEmptied
	// GroupSwapped: segments From..To (bases) became one. A bytes before, B bytes after,
	// C segments before.
	GroupSwapped
	// CleanDone: From the old checkpoint, To the new one. A bytes before, B bytes after,
	// C records removed.
	CleanDone
	// CleanFailed: the partition became uncleanable for the reason Why.
	CleanFailed

	// ConsumerRead: the consumer, a member of Group if it has one, read From..To at broker Peer (To
	// is its next position). A records it got, B keys with a value in its table, C tombstones among
	// the records.
	ConsumerRead
	// OffsetsListed: From earliest, To latest. Of a tiered topic A is the first one on the leader's
	// disk and B the last one in the object store; of another one A is -1.
	OffsetsListed
	// LookedUp: a reader asked for offset From, or with From -1 for the first record not older than
	// D ms, and found the record To, -1 for none. A bytes were read from position B of segment C.
	LookedUp

	// Sent: message Msg left Node for Peer. A the request's API key, B correlation id, C when it is
	// due, microseconds, D is 1 for a response. From..To sequences of its first batch, -1 if it
	// has none.
	Sent
	// Arrived: message Msg of Peer reached Node. A, B, D, From, To as in Sent.
	Arrived
	// Lost: message Msg will never arrive, for the reason Why.
	Lost
	// Connected: Node opened connection A to Peer.
	Connected
	// Disconnected: connection A of Node to Peer closed, for the reason Why.
	Disconnected
	// Faulted: a command put a fault on message Msg or on the link Node-Peer: Why says which,
	// A the delay in microseconds.
	Faulted

	// The producer client's notes, in the order of producer.NoteKind. From is the client's batch
	// (0 if none), To the send it is about or -1, Peer the broker it concerns.

	// ClientAppended: the record of send A was added to the batch.
	ClientAppended
	// ClientBatchFull: the batch takes no more records. A records, B bytes.
	ClientBatchFull
	// ClientBlocked: send A waits; Why says for what.
	ClientBlocked
	// ClientPartition: a sticky partition was chosen. A bytes since the last choice.
	ClientPartition
	// ClientDrained: the batch left the queue for a request. A base sequence, B records,
	// C attempt.
	ClientDrained
	// ClientAcked: the batch is known to be written. A base offset, B base sequence.
	ClientAcked
	// ClientRetry: the batch is back in the queue. A its place, B back-off, C attempts.
	ClientRetry
	// ClientFailed: the batch failed for good with Code. A base sequence, B attempts.
	ClientFailed
	// ClientSplit: the batch was too large. A pieces.
	ClientSplit
	// ClientExpired: the batch reached delivery.timeout.ms. A its age, B is 1 in a retry.
	ClientExpired
	// ClientUnresolved: nobody knows whether an expired batch was written. A next sequence.
	ClientUnresolved
	// ClientResolved: that doubt is gone. A that sequence, B the last acknowledged one.
	ClientResolved
	// ClientBumpWanted: the client asks for a new epoch. A base sequence, B last acknowledged.
	ClientBumpWanted
	// ClientEpoch: the identity is now producer id A with epoch B; C is the epoch before.
	ClientEpoch
	// ClientRewritten: the batch has new sequences. A base sequence, B the one before, C epoch.
	ClientRewritten
	// ClientMuted: the partition waits for a response, as max.in.flight is 1.
	ClientMuted
	// ClientLate: a response came for a batch that is final already.
	ClientLate
	// ClientConnecting: a connection is being opened.
	ClientConnecting
	// ClientConnected: the connection stands.
	ClientConnected
	// ClientDisconnected: the connection is gone. A requests lost with it.
	ClientDisconnected
	// ClientTimeout: request A is overdue. B its age.
	ClientTimeout
	// ClientMetadata: the client knows the leaders anew. A leaders changed.
	ClientMetadata
	// SendDone: the future of send A resolved: offset B, or Code and Why. A record that has found
	// no room needs D bytes, and C is the limit.
	SendDone

	// LeaderChanged: From the old leader, To the new one, A leader epoch. B is 1 if the partition
	// had not recovered from an unclean election.
	LeaderChanged
	// ISRChanged: Node left (A = 0) or joined (A = 1) the set of in-sync replicas.
	ISRChanged
	// Fetched: the follower Node copied From..To from Peer. A bytes.
	// For a fetch by a mirror, D is the version of the mirror state that Node knew.
	Fetched
	// Truncated: the log of Node was cut: From the old end, To the new one.
	Truncated
	// Registered: the controller knows a life of broker Node. A its broker epoch; or Code and Why
	// if it was refused.
	Registered
	// Fenced: broker Node may not lead nor be in sync any more, for the reason Why. A is
	// broker.session.timeout.ms if that is the reason.
	Fenced
	// Unfenced: broker Node may again.
	Unfenced
	// ShuttingDown: broker Node has asked to shut down; A partitions that it leads.
	ShuttingDown
	// FetchRefused: leader Peer refused a fetch of follower Node with Code for the reason Why. A
	// the leader epoch that the leader knows, B the follower's.
	FetchRefused
	// ISRRefused: the controller refused a change of the ISR that leader Node asked for, with Code
	// for the reason Why. A partition epoch of the controller, B of the request.
	ISRRefused
	// BrokerPaused: broker Node does not get the processor. BrokerResumed: it does again.
	BrokerPaused
	BrokerResumed

	// Reassigned: the partition is to have A replicas; B of them are being added, C more will
	// leave.
	Reassigned

	// TxnState: the coordinator Node has written that the transaction of producer A with epoch B
	// went From one txn.State To another. Why says who ended it, if not the producer.
	TxnState
	// TxnLoaded: Node coordinates the transactional ids of partition A of __transaction_state now;
	// B of them.
	TxnLoaded
	// ClientTxnState: the producer's transaction went from producer.TxnState A to B, with Code if
	// that is an error.
	ClientTxnState
	// ClientCoordinator: the client knows that broker Peer coordinates its transactions.
	ClientCoordinator
	// ClientTxnAdded: A partitions are in the client's transaction now; B in all.
	ClientTxnAdded
	// ClientTxnRetry: a request of kind A goes once more after Code. B back-off.
	ClientTxnRetry
	// TxnCallDone: the call A (producer.TxnOp) of the application has returned, with Code and Why.
	TxnCallDone
	// OffsetCommitted: the consumer Node has committed position To with coordinator Peer.
	OffsetCommitted

	// CleanBelow: the log of Node is clean below A (MCCO), and free of transactions below B (MXFO).
	// Why is set when that is known of all replicas, and not by looking at this one.
	CleanBelow
	// LimitsRaised: the cleaner of Node may remove tombstones below A (MTRO) and markers below B
	// (MXRO). Peer is the leader that has said so, if it is not Node.
	LimitsRaised
	// LimitHeld: leader Node cannot raise a limit, since replica Peer has reported no more than A;
	// -1 if it has not answered.
	LimitHeld

	// MirrorAsked: an operator wants the copy of the topic to come To a mirror.Desired.
	MirrorAsked
	// MirrorState: the coordinator Peer has written that the copy that Node leads went From one
	// mirror.State To another. A version of the state, B leader epoch, C failures in a row; Why is
	// the reason of FAILED.
	MirrorState
	// MirrorEnds: the coordinator Peer has written where the copy that Node leads was stopped:
	// offset B, after a batch of leader epoch A.
	MirrorEnds
	// MirrorFenced: a change From one state To another came too late, with Code. A version, B
	// leader epoch that had been written meanwhile.
	MirrorFenced
	// ProducersForgotten: the log of Node has forgotten A producers, for the reason Why.
	ProducersForgotten
	// ConfigDeleted: a setting was taken back. A as in ConfigSet.
	ConfigDeleted

	// ClientClosed: MirrorMaker Node has ended in an orderly way.
	ClientClosed
	// GroupOffset: a group goes on at To instead of From, -1 if it had no offset, because somebody
	// else than its members says so: Node. Peer is its coordinator.
	GroupOffset
	// Copied: MirrorMaker Node has written From..To; at the source these were A..B of topic C.
	Copied
	// Synced: MirrorMaker Node has noted that offset From of the source has become To.
	Synced
	// Translated: MirrorMaker Node has noted that a group that has committed From at the source
	// goes on at To here.
	Translated

	// RemoteCopied: leader Node has copied segment From, up to offset To, to the object store. A
	// bytes, B how long it took.
	RemoteCopied
	// RemoteFailed: the store has not taken segment From, for the reason Why.
	RemoteFailed
	// RemoteRemoved: the copy of segment From, up to offset To, was deleted from the store. A, B, C
	// numbers of the reason Why, D size.
	RemoteRemoved
	// RemoteRead: broker Peer got From..To for reader Node from the store. A bytes, B how long it
	// took, C requests.
	RemoteRead
	// RemoteUnread: reader Node asked broker Peer for From, which only the store has, and got
	// nothing for the reason Why. A is how long a request takes, B remote.fetch.max.wait.ms.
	RemoteUnread
	// RemoteState: follower Node ended at From and goes on at To, behind what the store has; what
	// it needs to know of that it got from there.
	RemoteState
	// StoreDown: somebody has made the object store fail.
	StoreDown
	// StoreUp: somebody has made it work. A is the time to its first byte, B bytes a second.
	StoreUp

	// MetadataRefused: reader Node does not take it from broker Peer who leads, and gets nothing. A
	// is the leader epoch there, B the one that the reader has met.
	MetadataRefused

	// MirrorConnected: mirror Group was given the addresses of cluster To.
	MirrorConnected
	// PartitionsAdded: the topic has To partitions instead of From.
	PartitionsAdded
	// TopicDeleted: the topic is no more. It had A partitions.
	TopicDeleted
	// LogGone: the directory of a log that was deleted has left the disk of Node. A bytes, B how
	// long it had waited, in ms.
	LogGone
	// AccessDenied: client Node may not write to the topic any more or, if it is a consumer, not
	// read it. AccessAllowed: it may again. Peer is the controller that says so, if it is not that
	// of the first cluster.
	AccessDenied
	AccessAllowed
	// MirrorThrottled: the copies on Node have fetched A bytes in this second, and fetch nothing
	// for B ms.
	MirrorThrottled
	// ConfigWarning: the setting named in Group was accepted, but Kafka would reject it or the
	// simulator ignores it. Why says which.
	ConfigWarning

	// MemberJoined: consumer Node joined Group at coordinator Peer. A is the group epoch.
	MemberJoined
	// MemberLeft: consumer Node is no longer in Group. A is the group epoch, and B the
	// session.timeout.ms of a classic member that timed out. C is 1 if that member was outside
	// poll with its JoinGroup response unread.
	MemberLeft
	// PartitionAssigned: member Node got the partition. A is its member epoch.
	PartitionAssigned
	// PartitionRevoked: member Node gave up the partition. A is its member epoch.
	PartitionRevoked
	// MemberFetched: member Node read from From up to To at leader Peer. A records, B re-read.
	MemberFetched
	// PositionReset: the position of member Node moved From (-1 if unknown) To. The group never
	// got B records that were deleted, and C more that the reset passed over.
	PositionReset
	// PollFailed: poll throws in member Node, whose position is From.
	PollFailed
	// PollChanged: the application of member Node did what Why says.
	PollChanged
	// TrafficSet: producer Node sends a record to the topic every A ms.
	TrafficSet
	// TrafficStopped: it no longer does, after A records.
	TrafficStopped
	// GroupBlocked: Node cannot join Group or commit, because partition C of __consumer_offsets on
	// coordinator Peer has A in-sync replicas and needs B, or has no leader. Broker D is missing.
	GroupBlocked
	// RebalanceStarted: classic Group waits for its A members to rejoin, because of member Node.
	RebalanceStarted
	// MemberBehind: while member Node processed A records, at C ms each, B more arrived. It has D
	// records left to read.
	MemberBehind
	// OffsetExpired: coordinator Node removed Group's committed offset, which it kept for A ms.
	OffsetExpired

	// Maintenance: a rolling restart or a removal has come to what Why says, at broker Node. If it
	// was abandoned, that was after waiting A ms for node Peer, or for its replica of a partition.
	Maintenance
	// QuorumChanged: the quorum of controller Node has lost or regained its majority, as Why says.
	QuorumChanged
	// QuorumMissed: broker Node needs the controller for what Why says, and there is no majority.
	// If it has given up, that was after A ms.
	QuorumMissed

	// NothingCommitted: commitSync of member Node has returned normally, and stored no offset.
	NothingCommitted

	// TaskFailed: a task of MirrorMaker Node has got Code for the reason Why, and has stopped. The
	// refused record was for a partition, and has the offset From in the source. Topic and From
	// are -1 for a refused transaction. A is 1 for the checkpoint task, and B if the topic lacks
	// the configs of its source, the topic C. D is as in SendDone.
	TaskFailed

	kindEnd
)

// kindKeys are stable: texts, traces and links refer to them.
var kindKeys = [kindEnd]string{
	"none",
	"cluster", "topic", "config", "config-refused", "client", "client-gone", "down", "up", "waited",
	"append", "duplicate", "refuse", "roll", "hw", "lso", "log-start",
	"remove-segment", "file-gone", "file-settled", "producer-expired",
	"clean-skipped", "clean", "map", "drop", "keep", "horizon", "empty", "swap", "cleaned",
	"clean-failed",
	"read", "offsets", "lookup",
	"send", "arrive", "lost", "connect", "disconnect", "fault",
	"p-append", "p-full", "p-blocked", "p-partition", "p-drain", "p-ack", "p-retry", "p-fail",
	"p-split", "p-expire", "p-unresolved", "p-resolved", "p-bump-wanted", "p-epoch", "p-rewrite",
	"p-mute", "p-late", "p-connecting", "p-connected", "p-disconnected", "p-timeout",
	"p-metadata", "p-done",
	"leader", "isr", "fetch", "truncate",
	"registered", "fenced", "unfenced", "shutting-down", "fetch-refused", "isr-refused",
	"paused", "resumed",
	"reassigned", "txn", "txn-loaded", "p-txn", "p-coordinator", "p-txn-added", "p-txn-retry",
	"p-txn-done",
	"commit",
	"clean-below", "limits", "limit-held",
	"mirror-asked", "mirror", "mirror-ends", "mirror-fenced", "producers-forgotten",
	"config-deleted",
	"client-closed", "group-offset", "copied", "synced", "translated",
	"remote-copied", "remote-failed", "remote-removed", "remote-read", "remote-unread",
	"remote-state", "store-down", "store-up", "metadata-refused",
	"mirror-connected",
	"partitions-added", "topic-deleted", "log-gone",
	"access-denied", "access-allowed", "mirror-throttled", "config-warning",
	"member-joined", "member-left", "partition-assigned", "partition-revoked", "member-fetched",
	"position-reset", "poll-failed", "poll-changed", "traffic-set", "traffic-stopped",
	"group-blocked", "rebalance-started", "member-behind", "offset-expired",
	"maintenance", "quorum", "quorum-missed",
	"nothing-committed", "task-failed",
}

// traits lists the kinds that the simulator treats specially.
var traits = [kindEnd]trait.Set{
	Appended:           trait.Routine,
	Duplicate:          trait.Recurring,
	HighWatermarkMoved: trait.Routine,
	SegmentRemoved:     trait.Recurring,
	CleanFailed:        trait.Recurring,
	Lost:               trait.Retried,
	Disconnected:       trait.Retried,
	ClientFailed:       trait.Recurring,
	ClientTimeout:      trait.Recurring,
	ISRChanged:         trait.Routine | trait.Change,
	Fetched:            trait.Routine,
	Unfenced:           trait.Change,
	CleanBelow:         trait.Routine,
	LimitsRaised:       trait.Routine,
	LimitHeld:          trait.Routine | trait.Retried,
	RemoteFailed:       trait.Retried,
	MetadataRefused:    trait.Recurring,
	MemberJoined:       trait.Change,
	MemberLeft:         trait.Change,
	PartitionAssigned:  trait.Change,
	PollFailed:         trait.Recurring,
	GroupBlocked:       trait.Recurring,
	RebalanceStarted:   trait.Change,
	MemberBehind:       trait.Change,
	OffsetExpired:      trait.Change,
	QuorumMissed:       trait.Recurring,
	TaskFailed:         trait.Change,
}

// Has reports whether the kind has a trait. It is for the simulator's own use.
func (k Kind) Has(t trait.Set) bool { return k < kindEnd && traits[k]&t != 0 }

// String returns the kind's stable kebab-case key.
func (k Kind) String() string {
	if k < kindEnd {
		return kindKeys[k]
	}
	return "kind-" + itoa(int64(k))
}

// Kinds returns every kind but None.
func Kinds() []Kind {
	all := make([]Kind, 0, kindEnd)
	for k := None + 1; k < kindEnd; k++ {
		all = append(all, k)
	}
	return all
}
