package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
)

// alterPartition is ReplicationControlManager.alterPartition: a leader asks for another ISR. It is
// refused when it was decided on an older state, or lets in a broker that may not be in it
// (KIP-841, KIP-903).
func (c *Controller) alterPartition(r *api.AlterPartitionRequest,
	e *effect.Effects) *api.AlterPartitionResponse {
	p := c.Image.Partition(r.TP)
	code, reason := c.mayAlter(r, p)
	if code != errcode.None {
		x := event.Event{Kind: event.ISRRefused, Node: r.Broker, Topic: r.Topic, Part: r.Partition,
			Code: code, Why: reason, B: int64(r.PartitionEpoch)}
		if p != nil {
			x.A = int64(p.Epoch)
		}
		e.Tell(x)
		return &api.AlterPartitionResponse{TP: r.TP, Code: code}
	}
	c.change(r.TP, change{isr: r.ISR, recovered: r.Recovered, why: r.Reason}, e)
	answer := c.partitionState(r.TP)
	if answer.Leader != r.Broker { // it has completed a reassignment that removes the leader
		return &api.AlterPartitionResponse{TP: r.TP, Code: errcode.NewLeaderElected}
	}
	return answer
}

func (c *Controller) partitionState(tp api.TP) *api.AlterPartitionResponse {
	p := c.Image.Partition(tp)
	return &api.AlterPartitionResponse{TP: tp, Leader: p.Leader, LeaderEpoch: p.LeaderEpoch,
		PartitionEpoch: p.Epoch, ISR: p.ISR}
}

// mayAlter is validateAlterPartitionData.
func (c *Controller) mayAlter(r *api.AlterPartitionRequest, p *metadata.Partition) (
	errcode.Code, why.Why) {
	reg := c.Image.Broker(r.Broker)
	switch {
	case reg == nil || reg.Epoch != r.BrokerEpoch:
		return errcode.StaleBrokerEpoch, why.ISRChangeStale
	case p == nil && c.isDeleted(r.Topic):
		return errcode.UnknownTopicID, why.ISRChangeStale
	case p == nil:
		return errcode.UnknownTopicOrPartition, why.ISRChangeStale
	case r.LeaderEpoch < p.LeaderEpoch:
		return errcode.FencedLeaderEpoch, why.ISRChangeStale
	case r.LeaderEpoch > p.LeaderEpoch || p.Leader != r.Broker:
		return errcode.InvalidRequest, why.ISRChangeStale
	case r.PartitionEpoch != p.Epoch:
		return errcode.InvalidUpdateVersion, why.ISRChangeStale
	case !slices.Contains(r.ISR, r.Broker), len(except(r.ISR, p.Replicas)) > 0:
		return errcode.InvalidRequest, why.ISRChangeIneligible
	case !r.Recovered && (len(r.ISR) > 1 || !p.Recovering):
		return errcode.InvalidRequest, why.ISRChangeIneligible
	}
	for i, id := range r.ISR {
		reg := c.Image.Broker(id)
		if !reg.Active() || i < len(r.Epochs) && r.Epochs[i] >= 0 && r.Epochs[i] != reg.Epoch {
			return errcode.IneligibleReplica, why.ISRChangeIneligible
		}
	}
	return errcode.None, why.None
}

func (c *Controller) isDeleted(topic int32) bool {
	return topic >= 0 && int(topic) < len(c.Image.Topics) && c.Image.Topics[topic].Gone
}

// CanPlace tells whether a new partition would have a leader: Kafka's controller makes none while
// all brokers are fenced or shutting down (StripedReplicaPlacer.place).
func (c *Controller) CanPlace() bool {
	return slices.ContainsFunc(c.Image.Brokers, func(r metadata.Registration) bool {
		return r.Active()
	})
}

// Place puts the replicas of a topic's partitions on consecutive brokers: those that are active
// come first, so that each partition can be led (StripedReplicaPlacer.place). If brokers have
// racks, the replicas go to consecutive racks.
func (c *Controller) Place(parts, factor int32) []api.NodeID {
	if racks := c.racks(); len(racks) > 1 {
		return placeOnRacks(racks, int(parts), int(factor))
	}
	var active, others, replicas []api.NodeID
	for _, r := range c.Image.Brokers {
		if r.Active() {
			active = append(active, r.ID)
		} else {
			others = append(others, r.ID)
		}
	}
	for p := range int(parts) {
		for i := range int(factor) {
			from := active
			if i >= len(active) {
				from = others
			}
			replicas = append(replicas, from[(p+i)%len(from)])
		}
	}
	return replicas
}

// CreateTopic makes a topic, or partitions of one, with so many replicas each; the first of them
// that is active leads, and all that are active are in sync. They are numbered from first on.
func (c *Controller) CreateTopic(index int32, t metadata.Topic, first, factor int32,
	replicas []api.NodeID) {
	before, after := t.Parts[:first], t.Parts[min(int(first)+1, len(t.Parts)):]
	t.Parts = slices.Clone(before)
	for assigned := range slices.Chunk(replicas, int(factor)) {
		q := metadata.Partition{Replicas: assigned}
		for _, id := range assigned {
			if c.Image.Broker(id).Active() {
				q.ISR = append(q.ISR, id)
			}
		}
		if len(q.ISR) > 0 {
			q.Leader = q.ISR[0]
		}
		t.Parts = append(t.Parts, q)
	}
	t.Parts = append(t.Parts, after...)
	c.Image = c.Image.WithTopic(index, t)
}

// DeleteTopic removes a topic (ReplicationControlManager.deleteTopic). Brokers delete its logs when
// they hear of that.
func (c *Controller) DeleteTopic(topic int32) { c.Image = c.Image.WithoutTopic(topic) }

// AddPartitions gives a topic so many partitions more, with as many replicas each as its first one
// has (ReplicationControlManager.createPartitions). Records stay where they are.
func (c *Controller) AddPartitions(topic, more int32) {
	t := c.Image.Topics[topic]
	first := t.FirstPartition()
	had, factor := int32(len(t.Parts)), int32(len(t.Parts[first].Replicas))
	if len(t.Jitter) > 0 {
		t.Jitter = slices.Concat(t.Jitter, jitter(t.Jitter[first][0], had, more, factor))
	}
	c.CreateTopic(topic, t, had, factor, c.Place(had+more, factor)[had*factor:])
}

// jitter draws for each replica of new partitions.
func jitter(seed uint64, first, parts, factor int32) [][]uint64 {
	out := make([][]uint64, parts)
	for i := range out {
		draws := api.Rand(seed + uint64(first) + uint64(i))
		for range factor {
			out[i] = append(out[i], draws.Next())
		}
	}
	return out
}

// SetTopic changes a topic's settings or rights.
func (c *Controller) SetTopic(index int32, t metadata.Topic) {
	c.Image = c.Image.WithTopic(index, t)
}

// Elect is Admin.electLeaders: the first replica of the assignment if it is in the ISR, or anybody
// who lives, where there is no leader. It tells whether anything changed.
func (c *Controller) Elect(now api.Time, tp api.TP, how Election, e *effect.Effects) bool {
	return c.electLeader(now, tp, how, e) == errcode.None
}

// electLeader is Elect with Kafka's error (ReplicationControlManager.electLeader).
func (c *Controller) electLeader(now api.Time, tp api.TP, how Election,
	e *effect.Effects) errcode.Code {
	p := c.Image.Partition(tp)
	switch {
	case p == nil:
		return errcode.UnknownTopicOrPartition
	case how == Unclean && p.Leader != 0, how == Preferred && p.Leader == p.Replicas[0]:
		return errcode.ElectionNotNeeded
	}
	before := c.Image.Offset
	c.change(tp, change{isr: p.ISR, election: how}, e)
	c.publish(now, e)
	switch {
	case c.Image.Offset != before:
		return errcode.None
	case how == Preferred:
		return errcode.PreferredLeaderNotAvailable
	}
	return errcode.EligibleLeadersNotAvailable
}

// electUncleanly looks for partitions without a leader whose topics allow any replica to lead
// (maybeElectUncleanLeaders). It looks again only as long as there are some.
func (c *Controller) electUncleanly(now api.Time, e *effect.Effects) {
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if c.mayBeUnclean(tp) {
			c.change(tp, change{isr: p.ISR}, e)
		}
	})
	c.UncleanAt = api.Never
	c.WatchUnclean(now)
}

func (c *Controller) mayBeUnclean(tp api.TP) bool {
	return c.Image.Partition(tp).Leader == 0 &&
		c.Image.Topics[tp.Topic].Config.UncleanLeaderElection
}

// WatchUnclean plays the next of the checks for unclean elections, if it will find anything: a
// topic may have been allowed them while it had no leader. They come at every multiple of
// unclean.leader.election.interval.ms (QuorumController.registerElectUnclean).
func (c *Controller) WatchUnclean(now api.Time) {
	if c.UncleanAt != api.Never {
		return
	}
	c.eachPartition(func(tp api.TP, _ *metadata.Partition) {
		if c.mayBeUnclean(tp) && c.wouldChange(tp, Unclean) {
			every := api.Time(c.Config.UncleanCheckMS) * api.Time(api.Millisecond)
			c.UncleanAt = now + every - (now-c.ActiveSince)%every
		}
	})
}

// Alter decides on a leader's request for another ISR that came without a message.
func (c *Controller) Alter(now api.Time, r *api.AlterPartitionRequest, e *effect.Effects) {
	c.alterPartition(r, e)
	c.publish(now, e)
}
