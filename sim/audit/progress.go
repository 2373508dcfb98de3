package audit

import (
	"slices"

	"highwater/core/log"
)

// progress is what a group has done with the records of a partition. A record is skipped once a
// position of the group is past it, unless it was processed, is in a batch, or precedes the group.
type progress struct {
	// The cluster is that of the latest position.
	groupPartition
	// The records below origin in the log that the group first found precede it. A rewind lowers
	// origin. Clones share firstLog.
	origin   int64
	firstLog []epochRange
	// settled holds the records that were processed or have been counted, by leader epoch. offsets
	// holds them regardless of the epoch, which a deleted record no longer has.
	settled []epochOffsets
	offsets offsetSet
	// Nothing is left to count below checked, in a log whose offset before it has checkedEpoch.
	checked      int64
	checkedEpoch epochID
	// abandoned holds the offsets that a consumer fetched and ended without processing.
	abandoned    offsetSet
	abandonedFor Cause
	// hidden holds the aborted copies that the group's isolation level has kept from it.
	hidden offsetSet
	// readCommitted is the isolation level of its latest position.
	readCommitted bool
}

type epochOffsets struct {
	epoch   epochID
	offsets offsetSet
}

func (p *progress) clone() progress {
	c := *p
	c.offsets = slices.Clone(p.offsets)
	c.abandoned = slices.Clone(p.abandoned)
	c.hidden = slices.Clone(p.hidden)
	c.settled = slices.Clone(p.settled)
	for i := range c.settled {
		c.settled[i].offsets = slices.Clone(c.settled[i].offsets)
	}
	return c
}

func (p *progress) settledIn(epoch epochID) *offsetSet {
	for i := len(p.settled) - 1; i >= 0; i-- {
		if p.settled[i].epoch == epoch {
			return &p.settled[i].offsets
		}
	}
	p.settled = append(p.settled, epochOffsets{epoch: epoch})
	return &p.settled[len(p.settled)-1].offsets
}

// settledAt is settledIn for a query, which must change nothing.
func (p *progress) settledAt(epoch epochID) offsetSet {
	for _, s := range slices.Backward(p.settled) {
		if s.epoch == epoch {
			return s.offsets
		}
	}
	return nil
}

func (p *progress) settle(r epochRange) {
	p.settledIn(r.epoch).add(r.from, r.to)
	p.offsets.add(r.from, r.to)
}

// sinceOrigin leaves out the records of a range that precede the group.
func (p *progress) sinceOrigin(r epochRange) epochRange {
	for _, first := range p.firstLog {
		if first.epoch == r.epoch || first.epoch == noEpoch {
			r.from = max(r.from, min(first.to, p.origin))
		}
	}
	return r
}

func (a *Audit) sameLog(topic int32, cluster, other int) bool {
	return cluster == other || a.isMirrored(topic)
}

// progressOf returns nil until a group has had a position.
func (a *Audit) progressOf(at groupPartition) *progress {
	for i := range a.progress {
		p := &a.progress[i]
		if p.tp == at.tp && p.group == at.group && a.sameLog(at.tp.Topic, p.cluster, at.cluster) {
			return p
		}
	}
	return nil
}

// subscription is a topic as a group first found it.
type subscription struct {
	cluster           int
	group             string
	topic, partitions int32
	recreated         bool
}

// Subscribed notes that a group was assigned a partition of a topic. replaces reports whether the
// topic took the name of a deleted one.
func (a *Audit) Subscribed(cluster int, group string, topic, partitions int32,
	replaces func(deleted int32) bool) {
	if a.subscriptionOf(cluster, group, topic) != nil {
		return
	}
	recreated := a.HadTopic(group, replaces)
	a.subscriptions = append(slices.Clip(a.subscriptions), subscription{cluster: cluster,
		group: group, topic: topic, partitions: partitions, recreated: recreated})
}

// HadTopic reports whether a group was ever assigned a topic that matches.
func (a *Audit) HadTopic(group string, matches func(topic int32) bool) bool {
	return slices.ContainsFunc(a.subscriptions,
		func(s subscription) bool { return s.group == group && matches(s.topic) })
}

func (a *Audit) subscriptionOf(cluster int, group string, topic int32) *subscription {
	for i := range a.subscriptions {
		s := &a.subscriptions[i]
		if s.topic == topic && s.group == group && a.sameLog(topic, s.cluster, cluster) {
			return s
		}
	}
	return nil
}

// appeared says how a group came to a partition after it had subscribed, or is empty.
func (a *Audit) appeared(at groupPartition) Reason {
	switch s := a.subscriptionOf(at.cluster, at.group, at.tp.Topic); {
	case s == nil:
		return ""
	case at.tp.Partition >= s.partitions:
		return newPartition
	case slices.Contains(a.movedGroups, at.group):
		return otherCluster
	case s.recreated:
		return recreatedTopic
	}
	return ""
}

// begin returns a group's progress, after it was given an offset to read from.
func (a *Audit) begin(at groupPartition, l *log.Log, offset int64) *progress {
	p := a.progressOf(at)
	if p == nil {
		a.progress = append(a.progress, progress{groupPartition: at, origin: offset})
		p = &a.progress[len(a.progress)-1]
		p.firstLog = a.epochRanges(at.cluster, at.tp, l, 0, offset)
		if a.appeared(at) != "" || len(a.elsewhere(at)) > 0 {
			p.origin = 0
		}
	}
	if offset < p.origin {
		p.origin = offset
		p.checked = 0
	}
	p.cluster = at.cluster
	return p
}
