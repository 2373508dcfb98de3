package events

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/txn"
	"highwater/core/why"
)

// table has a row for every kind of event. A step's caption tells the two kinds that stand highest.
var table = []row{
	{kind: event.ConfigWarning},
	{kind: event.ConfigRefused, ask: 10, seconds: 0.7},
	{kind: event.MetadataRefused, ask: 20, seconds: 0.7, tone: Warning},
	{kind: event.GroupBlocked, tone: Warning, variants: of(
		both("group-offline", because(why.OffsetsOffline), Warning))},
	{kind: event.RemoteUnread, seconds: 0.7},
	{kind: event.RemoteFailed, seconds: 0.7},
	{kind: event.RemoteRead, seconds: 0.9},
	{kind: event.StoreDown, seconds: 0.5, state: true},
	{kind: event.StoreUp, seconds: 0.5, state: true},
	{kind: event.Refused, outcome: 150, ask: 30, seconds: 0.7, tone: Warning, variants: of(
		short("offsets-unstable", because(why.OffsetsUnstable)),
		short("refuse-group", Event.hasGroup),
		long("too-few", because(why.TooFewInSync), Warning),
		long("too-few-after", because(why.TooFewAfterAppend), Warning),
		long("replicas-slow", because(why.ReplicasTooSlow), Warning),
		long("held-by-min-isr", because(why.HeldByMinISR), Warning),
		long("not-leader", because(why.NotTheLeader), Plain),
		long("epoch-changed", Event.leaderStayed, Plain),
		long("leader-moved", because(why.LeaderMoved), Plain),
		long("read-only", because(why.MirrorReadOnly), Warning),
		long("not-authorized", because(why.NotAuthorized), Warning))},
	{kind: event.Duplicate, outcome: 50, ask: 40, seconds: 0.5},
	{kind: event.ClientFailed, outcome: 40, ask: 60, seconds: 0.7, tone: Warning, variants: of(
		long("delivery-timeout", because(why.FailDeadline), Warning))},
	{kind: event.Lost, ask: 50, seconds: 0.7, tone: Warning, variants: of(
		both("lost-answer", Event.isResponse, Warning))},
	{kind: event.ClientTimeout, seconds: 0.5, tone: Warning},
	{kind: event.ClientExpired, seconds: 0.5},
	{kind: event.CleanFailed, ask: 120, seconds: 0.7, tone: Warning},
	{kind: event.CleanDone, outcome: 110, seconds: 0.3},
	{kind: event.CleanSkipped, ask: 130, seconds: 0.7, state: true},
	{kind: event.RemoteCopied, outcome: 130, seconds: 0.9},
	{kind: event.RemoteRemoved, seconds: 0.5},
	{kind: event.RemoteState, seconds: 0.5},
	{kind: event.SegmentRemoved, outcome: 100, ask: 140, seconds: 0.5, variants: of(
		long("retention-ms", because(why.RetentionMs), Plain),
		long("retention-bytes", because(why.RetentionBytes), Plain))},
	{kind: event.FileGone, ask: 220, seconds: 0.5},
	{kind: event.Truncated, outcome: 20, ask: 70, seconds: 0.5, tone: Warning, variants: of(
		both("log-restarted", Event.logGrew, Plain),
		short("not-truncated", Event.unmoved),
		long("truncated-unflushed", because(why.PowerLost), Warning),
		long("truncated-diverged", because(why.Diverged), Warning),
		long("replica-removed", because(why.AssignedToOthers), Plain))},
	{kind: event.FileSettled, ask: 80, seconds: 0.5, variants: of(
		short("swap-finished", because(why.FileSwapReplaced, why.FileSwapFinished)))},
	{kind: event.LimitsRaised, outcome: 120, seconds: 0.35},
	{kind: event.LimitHeld},
	{kind: event.CleanBelow},
	{kind: event.MirrorEnds},
	{kind: event.MirrorState, outcome: 30, ask: 270, tone: Warning, variants: of(
		long("mirror-gave-up", Event.isLast, Warning),
		long("mirror-not-stopped", because(why.MirrorNotStopped), Warning),
		long("mirroring", becomes(mirror.Mirroring), Plain),
		long("mirror-paused", becomes(mirror.Paused), Plain),
		long("mirror-stopping", becomes(mirror.Stopping), Plain),
		long("mirror-stopped", becomes(mirror.Stopped), Plain))},
	{kind: event.MirrorAsked},
	{kind: event.MirrorConnected, seconds: 0.5, state: true},
	{kind: event.ProducersForgotten, ask: 290},
	{kind: event.MirrorFenced, ask: 280},
	{kind: event.Translated, seconds: 0.5, state: true},
	{kind: event.Copied, outcome: 190, seconds: 0.7},
	{kind: event.Synced, seconds: 0.3, state: true},
	{kind: event.GroupOffset, seconds: 0.5, state: true},
	{kind: event.QuorumChanged},
	{kind: event.QuorumMissed, tone: Warning, variants: of(
		long("no-quorum-fencing", because(why.NoQuorumFencing), Warning),
		long("no-quorum-isr", because(why.NoQuorumISR), Warning),
		long("no-quorum-registration", because(why.NoQuorumRegistration), Warning),
		long("no-quorum-shutdown", because(why.NoQuorumShutdown), Warning),
		long("registration-timed-out", because(why.RegistrationTimedOut), Warning))},
	{kind: event.Maintenance, tone: Warning, variants: of(
		long("restart-stops", because(why.RestartStopsBroker), Plain),
		long("restart-starts", because(why.RestartStartsBroker), Plain),
		long("restart-finished", because(why.RestartFinished), Plain),
		long("restart-abandoned-replica", atReplica(why.RestartAbandoned), Warning),
		long("restart-abandoned", because(why.RestartAbandoned), Warning),
		long("removal-abandoned-replica", atReplica(why.RemovalAbandoned), Warning),
		long("removal-stops", because(why.RemovalStopsBroker), Plain),
		long("removal-finished", because(why.RemovalFinished), Plain))},
	{kind: event.Reassigned, variants: of(
		both("reassignment-finished", Event.reassignmentFinished, Plain))},
	{kind: event.LeaderChanged, outcome: 10, ask: 90, seconds: 0.5, state: true, variants: of(
		long("no-clean-leader", Event.needsUnclean, Warning),
		both("no-leader", Event.NoLeader, Warning),
		short("same-leader", Event.unmoved),
		long("leader-unclean", because(why.ElectedUnclean), Warning),
		long("leader-last-known", because(why.ElectedLastKnown), Warning),
		long("leader-eligible", because(why.ElectedFromELR), Plain))},
	{kind: event.ISRChanged, outcome: 90, ask: 100, seconds: 0.5, state: true, tone: Warning,
		variants: of(
			both("isr-joined", Event.JoinedISR, Plain),
			long("isr-lagged", because(why.FollowerLags), Warning))},
	{kind: event.BrokerDown, seconds: 0.7, state: true, variants: of(
		short("killed", Event.killed))},
	{kind: event.BrokerUp, seconds: 0.7, state: true, variants: of(
		short("recovered", Event.recoveredLogs))},
	{kind: event.Fenced, outcome: 230, seconds: 0.5, state: true, tone: Warning},
	{kind: event.Unfenced, outcome: 220, seconds: 0.5, state: true, variants: of(
		long("back-outside-isr", Event.needsUnclean, Warning))},
	{kind: event.Registered, seconds: 0.5, state: true, variants: of(
		both("not-registered", Event.failed, Warning))},
	{kind: event.ShuttingDown, seconds: 0.5, state: true},
	{kind: event.BrokerPaused, seconds: 0.5, state: true},
	{kind: event.BrokerResumed, seconds: 0.5, state: true},
	{kind: event.FetchRefused, seconds: 0.7},
	{kind: event.ISRRefused, seconds: 0.7},
	{kind: event.ConfigDeleted},
	{kind: event.PollFailed, tone: Warning, variants: of(
		long("offsets-timed-out", because(why.OffsetsTimedOut), Warning),
		long("poll-denied", because(why.NotAuthorized), Warning),
		long("instance-unreleased", because(why.InstanceUnreleased), Warning),
		long("instance-fenced", because(why.InstanceFenced), Warning),
		long("no-common-assignor", because(why.NoCommonAssignor), Warning))},
	{kind: event.PollChanged, variants: of(
		short("consumer-closed", because(why.ConsumerClosed)),
		short("consumer-crashed", because(why.ConsumerCrashed)),
		short("consumer-paused", because(why.ConsumerPaused)),
		short("consumer-hung", because(why.ConsumerHung)),
		short("consumer-resumed", because(why.ConsumerResumed)))},
	{kind: event.MemberLeft, outcome: 70, variants: of(
		long("session-expired", because(why.MemberTimedOut), Warning),
		long("expired-while-joining", Event.expiredWhileJoining, Warning),
		long("classic-session-expired", because(why.ClassicTimedOut), Warning),
		long("rebalance-timed-out", because(why.RebalanceTimedOut), Warning),
		long("poll-overdue", because(why.PollIntervalExceeded), Warning),
		long("rebalance-loop", Event.isLast, Warning),
		long("batch-overdue", because(why.BatchTooSlow), Warning))},
	{kind: event.MemberJoined, variants: of(
		long("static-returned", because(why.StaticReturned), Plain),
		long("assignment-skipped", because(why.AssignmentSkipped), Warning))},
	{kind: event.RebalanceStarted, variants: of(
		long("rebalance-unstored", because(why.AssignmentNotStored), Warning),
		long("rebalance-second", because(why.PartitionsRevoked), Plain),
		long("rebalance-metadata", because(why.MetadataChanged), Plain))},
	{kind: event.MemberBehind, tone: Warning, variants: of(
		long("behind-on-one", because(why.SlowOnOnePartition), Warning))},
	{kind: event.OffsetExpired, tone: Warning},
	{kind: event.NothingCommitted, tone: Warning},
	{kind: event.TaskFailed, tone: Damage, seconds: 0.5, state: true},
	{kind: event.PartitionRevoked, variants: of(
		long("revoked-eager", because(why.EagerRebalance), Warning),
		long("revoked-overdue", because(why.BatchTooSlow), Warning))},
	{kind: event.PartitionAssigned, outcome: 80, variants: of(
		long("assigned-unread", Event.wasUnread, Plain))},
	{kind: event.PositionReset, tone: Warning, variants: of(
		short("deleted-and-skipped", Event.deletedAndSkipped),
		short("deleted-unread", Event.deletedUnread),
		short("records-skipped", Event.skippedRecords),
		long("position-truncated", because(why.PositionTruncated), Warning))},
	{kind: event.TrafficSet, variants: of(
		short("traffic-in-transaction", because(why.TrafficNeedsTransaction)))},
	{kind: event.TrafficStopped},
	{kind: event.Appended, outcome: 170, seconds: 0.5},
	{kind: event.TxnState, outcome: 60, seconds: 0.7, state: true, variants: of(
		short("txn-unchanged", Event.unmoved),
		long("txn-timed-out", because(why.TxnTimedOut), Warning),
		long("txn-fenced", because(why.TxnFencing), Warning),
		long("txn-committed", becomes(txn.PrepareCommit), Plain))},
	{kind: event.Rolled, ask: 200, seconds: 0.5},
	{kind: event.Fetched, outcome: 210, seconds: 0.7},
	{kind: event.ConsumerRead, seconds: 0.7},
	{kind: event.OffsetsListed, seconds: 0.5},
	{kind: event.LookedUp, seconds: 1.5, variants: of(short("not-found", Event.foundNothing))},
	{kind: event.MemberFetched, outcome: 180, seconds: 0.9},
	{kind: event.ClientRetry, outcome: 160, ask: 110, seconds: 0.5},
	{kind: event.ClientRewritten, ask: 240, seconds: 0.5},
	{kind: event.ClientEpoch, seconds: 0.5, variants: of(
		short("no-producer-id", Event.lacksProducerID))},
	{kind: event.ClientAcked, outcome: 140, seconds: 0.5, variants: of(
		short("unacknowledged", because(why.DoneNoResponse)),
		short("no-offset", Event.ackLacksOffset))},
	{kind: event.Faulted, seconds: 0.5, state: true, variants: of(
		short("link-cut", because(why.LinkCutByCommand)),
		short("link-healed", because(why.LinkHealed)),
		short("message-dropped", because(why.DroppedByCommand)),
		short("drop-pending", because(why.ResponseDropPending)),
		short("request-drop-pending", because(why.RequestDropPending)),
		short("record-fault-pending", because(why.RecordFaultPending)),
		short("member-fault-pending", because(why.MemberFaultPending)),
		short("message-delayed", because(why.DelayedByCommand)),
		short("stalled", because(why.ConnStalled)),
		short("fetch-delayed", because(why.FollowerDelayed)),
		short("fetch-stopped", because(why.FollowerSlowed)))},
	{kind: event.Disconnected, ask: 230, variants: of(
		short("not-connected", because(why.ConnNotMade)))},
	{kind: event.ClientDisconnected, variants: of(
		short("not-connected", because(why.ConnectionRefused)))},
	{kind: event.Connected},
	{kind: event.ClientBlocked, ask: 250},
	{kind: event.ClientMuted, ask: 260},
	{kind: event.ClientLate},
	{kind: event.ClientSplit},
	{kind: event.ClientUnresolved},
	{kind: event.ClientResolved},
	{kind: event.ClientBumpWanted},
	{kind: event.Sent, seconds: 0.25, variants: of(short("send-answer", Event.isResponse))},
	{kind: event.Arrived, seconds: 0.25, variants: of(short("arrive-answer", Event.isResponse))},
	{kind: event.ClientDrained},
	{kind: event.ClientAppended},
	{kind: event.SendDone, variants: of(
		both("send-failed", Event.failed, Warning),
		short("unacknowledged", because(why.DoneNoResponse)),
		short("no-offset", Event.sendLacksOffset))},
	{kind: event.ClientBatchFull},
	{kind: event.ClientPartition},
	{kind: event.ClientMetadata},
	{kind: event.ClientConnecting},
	{kind: event.ClientConnected},
	{kind: event.ProducerExpired},
	{kind: event.ConfigSet, seconds: 0.5, state: true},
	{kind: event.TopicMade, seconds: 0.5, state: true},
	{kind: event.PartitionsAdded, seconds: 0.5},
	{kind: event.TopicDeleted, seconds: 0.5},
	{kind: event.LogGone, seconds: 0.5},
	{kind: event.AccessDenied, seconds: 0.5, state: true},
	{kind: event.AccessAllowed, seconds: 0.5, state: true},
	{kind: event.MirrorThrottled, seconds: 0.5, state: true},
	{kind: event.ClientMade, seconds: 0.5, state: true},
	{kind: event.ClientGone, seconds: 0.5, state: true,
		variants: of(short("maker-no-target", because(why.MakerNoTarget)),
			short("maker-no-source", because(why.MakerNoSource)),
			short("maker-no-storage", because(why.MakerNoStorage)))},
	{kind: event.ClientClosed, seconds: 0.5, state: true},
	{kind: event.ClusterMade},
	{kind: event.LogStartMoved, ask: 210, seconds: 0.5, state: true},
	{kind: event.HighWatermarkMoved, outcome: 200, tone: Damage},
	{kind: event.LastStableMoved},
	{kind: event.CleanStarted, ask: 190, seconds: 0.3, variants: of(
		short("clean-again", Event.unmoved))},
	{kind: event.MapBuilt, seconds: 0.9},
	{kind: event.RecordRemoved, ask: 150, seconds: 0.6, tone: Warning},
	{kind: event.RecordKept, ask: 160, seconds: 0.6},
	{kind: event.HorizonSet, ask: 180, seconds: 0.6},
	{kind: event.BatchEmptied, ask: 170, seconds: 0.6},
	{kind: event.GroupSwapped, seconds: 0.6},
	{kind: event.OffsetCommitted},
	{kind: event.TxnCallDone, variants: of(both("call-failed", Event.failed, Warning))},
	{kind: event.ClientTxnState},
	{kind: event.TxnLoaded},
	{kind: event.ClientTxnRetry, variants: of(short("txn-request-waits", Event.succeeded))},
	{kind: event.ClientTxnAdded},
	{kind: event.ClientCoordinator},
	{kind: event.Waited},
}

// The accessors name the numbers of an event. Each applies to the kinds whose rows use it.

func (e Event) failed() bool            { return e.Code != errcode.None }
func (e Event) succeeded() bool         { return e.Code == errcode.None }
func (e Event) hasGroup() bool          { return e.Group != "" }
func (e Event) unmoved() bool           { return e.From == e.To }
func (e Event) logGrew() bool           { return e.To > e.From }
func (e Event) foundNothing() bool      { return e.To < 0 }
func (e Event) killed() bool            { return eventview.BrokerDown(&e.Event).WasKilled }
func (e Event) recoveredLogs() bool     { return !eventview.BrokerUp(&e.Event).StoppedCleanly }
func (e Event) isResponse() bool        { return eventview.Message(&e.Event).IsResponse }
func (e Event) lacksProducerID() bool   { return eventview.ClientEpoch(&e.Event).ProducerID < 0 }
func (e Event) ackLacksOffset() bool    { return eventview.ClientAcked(&e.Event).BaseOffset < 0 }
func (e Event) sendLacksOffset() bool   { return eventview.SendDone(&e.Event).Offset < 0 }
func (e Event) deletedUnread() bool     { return eventview.PositionReset(&e.Event).Deleted > 0 }
func (e Event) skippedRecords() bool    { return eventview.PositionReset(&e.Event).PassedOver > 0 }
func (e Event) deletedAndSkipped() bool { return e.deletedUnread() && e.skippedRecords() }
func (e Event) isLast() bool            { return e.Last }
func (e Event) needsUnclean() bool      { return e.OnlyUnclean }
func (e Event) wasUnread() bool         { return e.Limit > 0 }

func (e Event) reassignmentFinished() bool {
	moved := eventview.Reassigned(&e.Event)
	return moved.Adding+moved.Removing == 0
}

func (e Event) leaderStayed() bool {
	moved := eventview.LeaderMoved(&e.Event)
	return e.Why == why.LeaderMoved && moved.Leader == moved.Refuser
}

func (e Event) expiredWhileJoining() bool {
	return e.Why == why.ClassicTimedOut && eventview.MemberLeft(&e.Event).WasJoining
}

// JoinedISR reports whether the replica of an ISRChanged event joined rather than left.
func (e Event) JoinedISR() bool { return eventview.ISRChanged(&e.Event).Joined }

// NoLeader reports whether a LeaderChanged event left its partition without a leader.
func (e Event) NoLeader() bool { return e.To <= 0 }

// ISRSize is the size of the ISR after ISRChanged.
func (e Event) ISRSize() int64 { return eventview.ISRChanged(&e.Event).Size }

// TopicSize is the number of partitions and the replication factor of a TopicMade event.
func (e Event) TopicSize() (partitions, replicas int64) {
	made := eventview.TopicMade(&e.Event)
	return made.Partitions, made.ReplicationFactor
}

// RecordsRemoved is the number of records that the pass of a CleanDone event removed.
func (e Event) RecordsRemoved() int64 { return eventview.CleanDone(&e.Event).RemovedRecords }

// HasNewLeaders reports whether the response of a ClientMetadata event changed any leader.
func (e Event) HasNewLeaders() bool { return eventview.ClientMetadata(&e.Event).ChangedLeaders > 0 }

// IsMetadata reports whether the message of a Sent or Arrived event is a Metadata exchange.
func (e Event) IsMetadata() bool {
	return api.RequestKind(eventview.Message(&e.Event).APIKey) == api.FetchMetadata
}
