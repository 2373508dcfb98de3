package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/metadata"
	"highwater/core/why"
)

// change is what is asked for a partition (PartitionChangeBuilder).
type change struct {
	isr []api.NodeID
	// target is a new assignment, nil if it stays.
	target []api.NodeID
	// cancel takes back the reassignment in progress.
	cancel bool
	// remove may not lead; unclean has lost its right to be in the ELR; 0 if nobody.
	remove, unclean api.NodeID
	election        Election
	// recovered ends the recovery of an unclean election.
	recovered bool
	why       why.Why
}

// Election says which leaders may be chosen.
type Election uint8

const (
	// online keeps a leader that can go on.
	online Election = iota
	// Preferred elects the first replica of the assignment, if it is in sync.
	Preferred
	// Unclean elects any replica that lives, where there is no leader.
	Unclean
	// Onward elects the next replica that is in sync, as if the leader had gone for a moment.
	Onward
)

// elected is how an election went.
type elected struct {
	leader  api.NodeID
	unclean bool
	why     why.Why
}

// change makes the one record that brings a partition into the state that is asked for, elects a
// leader if the present one cannot go on, and tells of it. It does nothing when nothing changes.
func (c *Controller) change(tp api.TP, x change, e *effect.Effects) {
	b := c.build(tp, x)
	if !b.changes() {
		return
	}
	c.Image = c.Image.WithPartition(tp, b.next, b.bumpsLeaderEpoch())
	c.tellChange(tp, b.old, c.Image.Partition(tp), x, b.won, e)
}

// wouldChange reports whether an election would write a record.
func (c *Controller) wouldChange(tp api.TP, how Election) bool {
	b := c.build(tp, change{isr: c.Image.Partition(tp).ISR, election: how})
	return b.changes()
}

type builder struct {
	change
	c     *Controller
	topic *metadata.Topic
	old   *metadata.Partition
	next  metadata.Partition
	won   elected
}

// build computes a partition's next state (PartitionChangeBuilder.build).
func (c *Controller) build(tp api.TP, x change) builder {
	old := c.Image.Partition(tp)
	b := builder{c: c, topic: &c.Image.Topics[tp.Topic], old: old, next: *old, change: x}
	n := &b.next
	n.ISR = x.isr
	b.reassign()
	b.revert()
	b.complete()
	b.eligible()
	b.won = b.elect()
	n.Leader = b.won.leader
	switch {
	case b.won.unclean:
		n.ISR, n.ELR, n.Recovering = []api.NodeID{n.Leader}, nil, true
	case slices.Contains(n.ELR, n.Leader):
		n.ISR, n.ELR = []api.NodeID{n.Leader}, metadata.Without(n.ELR, n.Leader)
	case len(n.ISR) == 0 && c.Config.ELR == 0:
		n.ISR = old.ISR // without ELR the last member stays
	}
	b.lastKnown()
	if x.recovered {
		n.Recovering = false
	}
	return b
}

func (b *builder) bumpsLeaderEpoch() bool { return b.next.Leader != b.old.Leader || b.lost() }

// electsFormerReplica reports whether the leader would be a broker that only the ELR still lists.
// Kafka fails such an operation (ReplicationControlManager.LeaderAcceptor).
func (b *builder) electsFormerReplica() bool {
	return b.next.Leader != 0 && !slices.Contains(b.old.Replicas, b.next.Leader)
}

// changes reports whether there is a record to write.
func (b *builder) changes() bool {
	old, next := b.old, &b.next
	if b.electsFormerReplica() {
		return false
	}
	return b.bumpsLeaderEpoch() || b.reassigned() || !slices.Equal(old.ISR, next.ISR) ||
		!slices.Equal(old.ELR, next.ELR) || !slices.Equal(old.LastELR, next.LastELR) ||
		old.Recovering != next.Recovering
}

// eligible computes the ELR (maybePopulateTargetElr): while the ISR is below its minimum, who
// leaves it stays eligible, because nothing is acknowledged without it. The controller caps that
// minimum by the replicas that the topic's first partition had before the change
// (getTopicEffectiveMinIsr), and keeps brokers in the ELR that a reassignment removes.
func (b *builder) eligible() {
	n := &b.next
	first := &b.topic.Parts[b.topic.FirstPartition()]
	if b.c.Config.ELR == 0 || len(n.ISR) >= first.MinISR(b.topic.Config) {
		n.ELR = nil
		return
	}
	n.ELR = slices.DeleteFunc(slices.Concat(b.old.ELR, b.old.ISR), func(id api.NodeID) bool {
		return n.InISR(id) || id == b.unclean
	})
	slices.Sort(n.ELR)
}

// lastKnown keeps the last leader of a partition that has none (maybeUpdateLastKnownLeader).
func (b *builder) lastKnown() {
	n := &b.next
	switch {
	case b.c.Config.ELR == 0, n.Leader != 0:
		n.LastELR = nil
	case b.bumpsLeaderEpoch() && len(n.LastELR) == 0:
		n.LastELR = []api.NodeID{b.old.Leader}
	}
}

// elect is electLeader: the present leader if it may go on, else the first of the assignment that
// is in the ISR, or eligible when the ISR is empty; else the last known leader; else, if the topic
// allows it, anybody.
func (b *builder) elect() elected {
	switch {
	case b.election == Preferred && b.clean(b.next.Replicas[0]):
		return elected{leader: b.next.Replicas[0], why: why.ElectedPreferred}
	case b.election == Onward && b.onward() != 0:
		return elected{leader: b.onward(), why: why.ElectedOnward}
	case b.clean(b.old.Leader):
		return elected{leader: b.old.Leader}
	}
	for _, id := range b.next.Replicas {
		if b.clean(id) {
			won := elected{leader: id}
			if !slices.Contains(b.next.ISR, id) {
				won.why = why.ElectedFromELR
			}
			return won
		}
	}
	if b.lastKnownMay() {
		return elected{leader: b.old.LastELR[0], unclean: true, why: why.ElectedLastKnown}
	}
	if b.allowsUnclean() {
		for _, id := range b.next.Replicas {
			if b.acceptable(id) {
				return elected{leader: id, unclean: true, why: why.ElectedUnclean}
			}
		}
	}
	return elected{why: why.LastInSync}
}

// allowsUnclean reports whether any live replica may be elected. Preferred elections and new
// reassignments ignore unclean.leader.election.enable.
func (b *builder) allowsUnclean() bool {
	return b.election == Unclean ||
		b.topic.Config.UncleanLeaderElection && b.election != Preferred && b.target == nil
}

// onward is the next replica after the leader that may lead without loss, 0 if there is none.
func (b *builder) onward() api.NodeID {
	at := slices.Index(b.next.Replicas, b.old.Leader)
	for i := range len(b.next.Replicas) - 1 {
		id := b.next.Replicas[(at+1+i)%len(b.next.Replicas)]
		if id != b.old.Leader && b.clean(id) {
			return id
		}
	}
	return 0
}

// clean tells that a broker may lead without loss (isValidNewLeader).
func (b *builder) clean(id api.NodeID) bool {
	in := b.next.InISR(id) || len(b.next.ISR) == 0 && slices.Contains(b.next.ELR, id)
	return in && b.acceptable(id)
}

func (b *builder) acceptable(id api.NodeID) bool {
	return id != b.remove && b.c.Image.Broker(id).Active()
}

// lastKnownMay tells that the last leader is the only hope (canElectLastKnownLeader).
func (b *builder) lastKnownMay() bool {
	return b.c.Config.ELR > 0 && len(b.next.ELR) == 0 && len(b.next.ISR) == 0 &&
		len(b.old.LastELR) == 1 && b.acceptable(b.old.LastELR[0])
}

// tellChange tells who left the ISR, who joined it, and who leads.
func (c *Controller) tellChange(tp api.TP, old, next *metadata.Partition, x change, won elected,
	e *effect.Effects) {
	moved := func(id api.NodeID, joined int64, reason why.Why) {
		e.Tell(event.Event{Kind: event.ISRChanged, Node: id, Topic: tp.Topic, Part: tp.Partition,
			A: joined, B: int64(len(next.ISR)), C: c.lag(reason), Why: reason})
		c.reportISR(tp, next, e)
	}
	for _, id := range old.ISR {
		switch {
		case next.InISR(id):
		case slices.Contains(next.Replicas, id):
			moved(id, 0, x.why)
		default:
			moved(id, 0, why.AssignedToOthers)
		}
	}
	for _, id := range next.ISR {
		if !old.InISR(id) {
			reason := x.why
			if won.leader == id && won.why != why.None {
				reason = won.why
			}
			moved(id, 1, reason)
		}
	}
	c.tellAssignment(tp, old, next, e)
	if next.LeaderEpoch != old.LeaderEpoch {
		e.Tell(event.Event{Kind: event.LeaderChanged, Node: next.Leader, Topic: tp.Topic,
			Part: tp.Partition, From: int64(old.Leader), To: int64(next.Leader),
			A: int64(next.LeaderEpoch), B: key.Flag(old.Recovering), Why: won.why})
		reportElection(old, next, x.election, e)
	}
}

// lag is the number of a reason to leave the ISR.
func (c *Controller) lag(w why.Why) int64 {
	if w == why.FollowerLags || w == why.OutOfISRByCommand {
		return c.Config.ReplicaLagMS
	}
	return 0
}
