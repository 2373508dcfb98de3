package conversation

import "highwater/core/event"

// kind is what all turns of one name have in common. A name without one is housekeeping.
type kind struct {
	role   role
	traits trait
	// plays are the events, as play= names them, of which the turn is a part.
	plays []event.Kind
}

// role says which questions ask for a turn. Whatever the question, a turn can also be told as the
// cause of another, unless it is housekeeping.
type role uint8

const (
	housekeeping role = iota
	mechanics         // a scene that plays it
	ordinary          // any question about its records, but a scene only if it plays it
	mishap            // any question about its records
	move              // any question but that about one record
)

type trait uint16

const (
	visible    trait = 1 << iota // it changes the picture
	early                        // it comes before the effects of its happening
	carrier                      // it only passes its cause on, and is told if it causes a mishap
	perRecord                    // it is news again for another record
	perNode                      // it is news again at another node
	acts                         // it is an Action
	controller                   // the controller decides it
	anyBroker                    // it matters even at a broker outside the cast
	replicates                   // it passes between the replicas of one cluster
	retries                      // it belongs to a producer's failed attempt
	forgotten                    // it is a late repeat, whose causes are not kept
	extra                        // it has no cut of its own
	struck                       // it is a member's message that a command drops or delays
)

var kinds = func() map[Name]kind {
	all := map[Name]kind{}
	for _, row := range kindRows {
		for _, name := range row.names {
			all[name] = kind{role: row.role, traits: row.traits, plays: row.plays}
		}
	}
	return all
}()

type (
	names = []Name
	plays = []event.Kind
)

// The turn of an event always plays that event.
var kindRows = []struct {
	names  names
	role   role
	traits trait
	plays  plays
}{
	{names{Command}, move, acts, nil},
	{names{Call}, ordinary, acts, nil},
	{names{Repair}, ordinary, acts | perNode, plays{event.HighWatermarkMoved}},
	{names{Setup}, mechanics, acts, nil},
	{names{Down, Up}, move, acts | visible | perNode, nil},
	{names{ShuttingDown}, mechanics, early | perNode, nil},
	{names{Fenced}, ordinary, controller | early | perNode, nil},
	{names{NotRegistered}, ordinary, controller | perNode | extra, nil},
	{names{Rejected, Duplicate, Refuse}, mishap, retries | perRecord, nil},
	{names{Lost, Retry, ProduceAgain, Timeout}, mishap, retries, nil},
	{names{OKAgain, OKDuplicate, OKAlone}, mishap, retries, plays{event.ClientAcked}},
	{names{RefuseCall, QuorumMissed, Fail}, mishap, 0, nil},
	{names{CallFails}, mishap, extra | anyBroker | perRecord, nil},

	{names{Produce, ProduceNumbered}, ordinary, carrier, plays{event.Sent, event.ClientAcked}},
	{names{OK, OKLeader}, ordinary, 0, plays{event.ClientAcked}},
	{names{Append, AppendTombstone, AppendTxn, AppendMarker}, ordinary, visible | perRecord, nil},
	{names{AppendAgain}, mishap, visible | perRecord, nil},
	{names{Renumber, BumpWanted, SendBlocks, Split}, ordinary, 0, nil},
	{names{NewEpoch}, mechanics, carrier, nil},
	{names{BatchFull, ProducerExpired, ProducersForgotten}, mechanics, 0, nil},

	{names{RollDue}, ordinary, early, nil},
	{names{Roll}, ordinary, visible, nil},
	{names{RemoveSegment}, ordinary, visible | perRecord, nil},
	{names{KeepSegment}, ordinary, extra, nil},
	{names{FileSettled, CleanFailed}, mishap, visible, nil},
	{names{CleanSkipped, Lookup}, ordinary, perRecord, nil},
	{names{LookupSegment, LookupIndex}, ordinary, early, nil},
	{names{Clean}, ordinary, early | carrier, plays{event.Rolled}},
	{names{Map, Empty}, mechanics, early, nil},
	{names{Drop}, ordinary, early | visible | perRecord, plays{event.RecordRemoved}},
	{names{Keep}, ordinary, early | perRecord, nil},
	{names{Cleaned}, mechanics, perRecord, plays{event.Rolled}},
	{names{RemoteCopied, RemoteRemoved}, ordinary, acts | visible | perRecord, nil},
	{names{RemoteFailed, RemoteRead, RemoteUnread, RemoteState}, ordinary, acts, nil},

	{names{FetchNext, Fetched}, mechanics, carrier | replicates | perNode,
		plays{event.HighWatermarkMoved}},
	{names{Copy}, mechanics, visible | replicates, nil},
	{names{Watermark}, mechanics, replicates, nil},
	{names{WatermarkWaits}, ordinary, replicates, plays{event.HighWatermarkMoved}},
	{names{WatermarkHeld}, mishap, 0, nil},
	{names{FetchBehind, FetchedBehind}, ordinary, replicates | carrier, plays{event.Fetched}},
	{names{FetchDiverging, FetchedDiverging}, mechanics, replicates, nil},
	{names{Declined, AlterPartition}, mechanics, carrier | replicates, nil},
	{names{FetchedGap, CopyGap, CopyMarker}, mishap, replicates, nil},
	{names{TakesOver}, mishap, anyBroker, nil},
	{names{Truncate}, mishap, visible | perRecord, nil},
	{names{CaughtUp, Lagging, ISRRefused}, ordinary, replicates, plays{event.ISRChanged}},
	{names{LeavesISR, JoinsISR}, ordinary, controller | replicates | perNode, nil},
	{names{Leader}, ordinary, controller | visible | perNode | anyBroker, nil},

	{names{EndTxn, TxnDecided}, ordinary, anyBroker | perRecord, nil},
	{names{TxnOffsetCommit}, ordinary, anyBroker, nil},
	{names{InitProducerID}, mechanics, anyBroker, nil},
	{names{AddPartitionsToTxn, EndTxnResponse, WriteTxnMarkers}, mechanics, anyBroker | carrier,
		plays{event.TxnState}},
	{names{StableOffset}, mechanics, 0, nil},

	{names{CleanBelow}, mechanics, perNode | carrier, nil},
	{names{Collected}, ordinary, carrier | perNode, plays{event.LimitsRaised}},
	{names{Collect, Announce}, ordinary, carrier, plays{event.LimitsRaised}},
	{names{AnnounceLate}, mishap, anyBroker, nil},
	{names{Limits, LimitHeld, LastReport}, ordinary, early | perRecord, plays{event.LimitsRaised}},

	{names{AskSource, SourceAnswers, FetchMirror}, mechanics, carrier, nil},
	{names{FetchedMirror}, ordinary, carrier, plays{event.Fetched}},
	{names{CopyMirror}, ordinary, visible | perRecord, nil},
	{names{LogStart}, ordinary, visible | extra | perRecord, nil},
	{names{StartReturns}, ordinary, visible | perRecord, nil},
	{names{MirrorState}, ordinary, carrier, nil},
	{names{MirrorEnds}, ordinary, 0, plays{event.MirrorState}},
	{names{AskMirrors, MirrorsAnswer, AskEpochEnd, EpochEnd}, mechanics, 0, nil},
	{names{BumpEpoch}, mechanics, 0, nil},
	{names{EpochRaised}, ordinary, controller | perRecord, plays{event.MirrorState}},
	{names{MirrorFailed, MirrorThrottled, MetadataRefused, MakerRewound}, mishap, 0, nil},
	{names{MakerSkips}, mishap, extra, nil},
	{names{TaskFailed}, mishap, extra | anyBroker, nil},
	{names{MakerCopied, MakerSynced}, mechanics, acts | perRecord, nil},
	{names{Translated, GroupOffset, SyncedSetting}, ordinary, acts | perRecord, nil},

	{names{Consume}, move, acts | visible, nil},
	{names{Poll}, ordinary, acts | visible | perRecord, plays{event.ConsumerRead}},
	{names{Resume}, ordinary, acts | early | extra | perNode,
		plays{event.GroupOffset, event.OffsetCommitted}},
	{names{Assigned, Revoked}, ordinary, acts | perNode, plays{event.PartitionAssigned}},
	{names{Commit, GroupBlocked, MemberLeft, PositionReset}, ordinary, acts, nil},
	{names{MemberJoined, Rebalance}, mechanics, acts | early | carrier, nil},
	{names{JoinGroup, JoinGroupResponse, SyncGroup, SyncGroupResponse, LeaveGroup, GroupHeartbeat,
		GroupHeartbeatResponse, OffsetCommit}, mechanics, anyBroker | perNode, nil},
	{names{GroupError, CommitRefused}, mishap, anyBroker | perNode, nil},
	{names{PollFailed, MemberBehind, OffsetExpired, NothingCommitted}, mishap, acts, nil},
}
