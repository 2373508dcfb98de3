package chain

import (
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// consumerGroup finds the cause of an event about a group member.
func (f *finder) consumerGroup(e *event.Event) (Ref, bool) {
	own := func(x *event.Event, reason why.Why) bool { return x.Node == e.Node && x.Why == reason }
	rebalanced := func(x *event.Event) bool {
		return changesMembers(x, e.Group) || x.Kind == event.PartitionsAdded && x.Topic == e.Topic
	}
	switch e.Why {
	case why.MemberSubscribed, why.ClassicJoined, why.StaticReturned, why.NoCommonAssignor:
		return f.back(func(x *event.Event) bool { return x.Node == e.Node && makesJoin(x) })
	case why.EagerRebalance, why.CooperativeRebalance, why.ClassicAssigned:
		return f.back(func(x *event.Event) bool {
			return x.Group == e.Group && x.Kind == event.RebalanceStarted ||
				own(x, why.StaticReturned) || own(x, why.AssignmentSkipped)
		})
	case why.PartitionsRevoked:
		return f.back(func(x *event.Event) bool { return own(x, why.CooperativeRebalance) })
	case why.MetadataChanged, why.AssignmentSkipped:
		return f.back(func(x *event.Event) bool { return x.Kind == event.PartitionsAdded })
	case why.TargetMoved, why.MembersChanged, why.OffsetsRetention:
		return f.back(rebalanced)
	case why.PartitionReleased:
		return f.back(func(x *event.Event) bool {
			return rebalanced(x) || x.Why == why.TargetMoved && x.Group == e.Group && samePart(x, e)
		})
	case why.MemberTimedOut, why.ClassicTimedOut, why.RebalanceTimedOut, why.InstanceUnreleased:
		return f.silence(e)
	case why.InstanceFenced:
		return f.back(func(x *event.Event) bool {
			return x.Group == e.Group && x.Node != e.Node &&
				(x.Why == why.StaticReturned || x.Why == why.AssignmentSkipped)
		})
	case why.MemberFenced:
		return f.back(func(x *event.Event) bool {
			return x.Node == e.Node && x.Kind == event.MemberLeft
		})
	case why.GenerationStale, why.AssignmentAwaited:
		return f.back(func(x *event.Event) bool {
			return rebalanced(x) || x.Group == e.Group && x.Kind == event.RebalanceStarted
		})
	case why.CommitTimedOut, why.OffsetsTimedOut, why.AssignmentNotStored:
		return f.back(func(x *event.Event) bool {
			isBlocked := x.Kind == event.GroupBlocked && x.Group == e.Group
			halts := x.Kind == event.BrokerDown || x.Kind == event.BrokerPaused
			return isBlocked || halts || hindersMember(x, e)
		})
	case why.PollIntervalExceeded, why.CommitWithoutPositions:
		isCommit := e.Kind == event.Refused || e.Kind == event.NothingCommitted
		return f.back(func(x *event.Event) bool {
			return own(x, why.ConsumerHung) || isCommit && own(x, why.BatchTooSlow)
		})
	case why.RecordsReread, why.NoCommittedOffset:
		return f.back(func(x *event.Event) bool {
			isAssignment := x.Node == e.Node && x.Kind == event.PartitionAssigned && samePart(x, e)
			return isAssignment || own(x, why.ApplicationSeeked) && x.Kind == event.PollChanged
		})
	}
	return f.groupOffset(e)
}

// groupOffset finds why a member's position is invalid, or its group's offsets are out of reach.
func (f *finder) groupOffset(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.PositionOutOfRange:
		return f.back(func(x *event.Event) bool {
			passesPosition := x.Kind == event.LogStartMoved && x.To > e.From
			setsPosition := x.Kind == event.GroupOffset && x.Group == e.Group
			return samePart(x, e) && (passesPosition || setsPosition)
		})
	case why.OffsetsUnderMinISR, why.OffsetsOffline:
		absent := eventview.GroupBlocked(e).Absent
		return f.back(func(x *event.Event) bool {
			halts := x.Kind == event.BrokerDown || x.Kind == event.Fenced ||
				x.Kind == event.BrokerPaused
			return x.Node == absent && halts || cutsBetween(x, absent, e.Peer)
		})
	case why.PositionTruncated:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LeaderChanged && samePart(x, e)
		})
	}
	return Ref{}, false
}

func changesMembers(e *event.Event, group string) bool {
	return e.Group == group && (e.Kind == event.MemberJoined || e.Kind == event.MemberLeft)
}

// makesJoin reports whether an event gives its member a reason to join the group.
func makesJoin(e *event.Event) bool {
	switch e.Why {
	case why.MemberTimedOut, why.ConsumerResumed, why.ClassicTimedOut, why.BatchTooSlow,
		why.RebalanceTimedOut:
		return true
	}
	return e.Kind == event.ClientMade
}

// silence finds why the coordinator has not heard from a member.
func (f *finder) silence(e *event.Event) (Ref, bool) {
	if e.Why == why.ClassicTimedOut && eventview.MemberLeft(e).WasJoining {
		return f.back(func(x *event.Event) bool {
			return x.Group == e.Group && x.Kind == event.RebalanceStarted
		})
	}
	return f.back(func(x *event.Event) bool {
		stops := x.Why == why.ConsumerCrashed || x.Why == why.ConsumerClosed
		return x.Node == e.Node && stops || hindersMember(x, e)
	})
}

// hindersMember reports whether x comes between the member of event e and its coordinator.
func hindersMember(x, e *event.Event) bool {
	strikes := x.Kind == event.Faulted && between(x, e.Node, e.Peer) &&
		(x.Why == why.DroppedByCommand || x.Why == why.DelayedByCommand)
	return strikes || cutsBetween(x, e.Node, e.Peer)
}
