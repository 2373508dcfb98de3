package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
)

// Reassign is Admin.alterPartitionReassignments. Replicas that are new copy the log first; when the
// whole target is in sync, those that are not wanted any more leave. Another order of the same
// replicas is one record. A nil target cancels the reassignment in progress.
func (c *Controller) Reassign(now api.Time, tp api.TP, target []api.NodeID, e *effect.Effects) {
	if c.mayReassign(tp, target) == errcode.None {
		c.change(tp, reassignment(c.Image.Partition(tp), target), e)
	}
	c.publish(now, e)
}

func reassignment(p *metadata.Partition, target []api.NodeID) change {
	return change{isr: p.ISR, target: target, cancel: target == nil}
}

// mayReassign returns Kafka's error for a reassignment. A target needs registered brokers. To
// cancel, one of the original replicas must be in sync, unless the topic allows unclean elections.
func (c *Controller) mayReassign(tp api.TP, target []api.NodeID) errcode.Code {
	p := c.Image.Partition(tp)
	switch {
	case p == nil:
		return errcode.UnknownTopicOrPartition
	case slices.ContainsFunc(target, func(id api.NodeID) bool { return c.Image.Broker(id) == nil }):
		return errcode.InvalidReplicaAssignment
	case target == nil && !reassigning(p):
		return errcode.NoReassignmentInProgress
	case target == nil && len(except(p.ISR, p.Adding)) == 0 &&
		!c.Image.Topics[tp.Topic].Config.UncleanLeaderElection:
		return errcode.InvalidReplicaAssignment
	}
	if b := c.build(tp, reassignment(p, target)); b.electsFormerReplica() {
		return errcode.UnknownServerError
	}
	return errcode.None
}

func reassigning(p *metadata.Partition) bool { return len(p.Adding)+len(p.Removing) > 0 }

// except returns the brokers of a list that another list lacks.
func except(list, others []api.NodeID) []api.NodeID {
	return slices.DeleteFunc(slices.Clone(list), func(id api.NodeID) bool {
		return slices.Contains(others, id)
	})
}

// reassign begins a reassignment (changePartitionReassignment): those that leave stand behind the
// new assignment until its end. If it replaces another one and adds no replica, or removes none,
// the earlier list of adding or removing replicas stays in force.
func (b *builder) reassign() {
	if b.target == nil {
		return
	}
	adding, removing := except(b.target, b.old.Replicas), except(b.old.Replicas, b.target)
	slices.Sort(adding)
	slices.Sort(removing)
	b.next.Replicas = slices.Concat(b.target, removing)
	if len(adding) > 0 {
		b.next.Adding = adding
	}
	if len(removing) > 0 {
		b.next.Removing = removing
	}
}

// revert drops the replicas that were being added (PartitionReassignmentRevert). If only they were
// in sync, the first of the others is declared to be.
func (b *builder) revert() {
	if !b.cancel {
		return
	}
	n := &b.next
	n.Replicas, n.ISR = except(n.Replicas, n.Adding), except(n.ISR, n.Adding)
	n.Adding, n.Removing = nil, nil
	if len(n.ISR) == 0 {
		n.ISR = []api.NodeID{n.Replicas[0]}
	}
}

// complete ends a reassignment once all replicas that stay are in sync (maybeCompleteReassignment).
func (b *builder) complete() {
	n := &b.next
	if !reassigning(n) {
		return
	}
	staying := except(n.Replicas, n.Removing)
	if len(except(staying, n.ISR)) == 0 {
		n.ISR, n.Replicas, n.Adding, n.Removing = except(n.ISR, n.Removing), staying, nil, nil
	}
}

// reassigned tells whether the assignment is another one.
func (b *builder) reassigned() bool {
	return !slices.Equal(b.old.Replicas, b.next.Replicas) ||
		!slices.Equal(b.old.Adding, b.next.Adding) || !slices.Equal(b.old.Removing, b.next.Removing)
}

// lost tells whether a replica is none any more. It must hear of a new leader epoch
// (triggerLeaderEpochBumpForReplicaReassignmentIfNeeded).
func (b *builder) lost() bool {
	return slices.ContainsFunc(b.old.Replicas, func(id api.NodeID) bool {
		return !slices.Contains(b.next.Replicas, id)
	})
}

// tellAssignment tells of replicas that come and go.
func (c *Controller) tellAssignment(tp api.TP, old, next *metadata.Partition, e *effect.Effects) {
	if !reassigning(old) && !reassigning(next) {
		return
	}
	e.Tell(event.Event{Kind: event.Reassigned, Topic: tp.Topic, Part: tp.Partition,
		A: int64(len(next.Replicas) - len(next.Removing)), B: int64(len(next.Adding)),
		C: int64(len(next.Removing))})
}
