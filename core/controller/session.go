package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/text/sorting"
)

// register is ClusterControlManager.registerBroker. A new life of a broker has to wait until the
// session of its former one is over, even after a controlled shutdown. A broker that did not leave
// a clean shutdown behind may lack what it had acknowledged: it leaves the ISR and the ELR.
func (c *Controller) register(now api.Time, r *api.RegisterBrokerRequest,
	e *effect.Effects) *api.RegisterBrokerResponse {
	s := c.session(r.Broker)
	if s != nil && s.Incarnation != r.Incarnation && now < c.SessionEnd(r.Broker) {
		x := tell(e, event.Registered, r.Broker)
		x.Code, x.Why = errcode.DuplicateBrokerRegistration, why.SessionStillValid
		x.A = (c.sessionEnd(s) - now).MS()
		return &api.RegisterBrokerResponse{Code: errcode.DuplicateBrokerRegistration}
	}
	old := c.Image.Broker(r.Broker)
	if s != nil && s.Incarnation == r.Incarnation { // a retry: the broker keeps its epoch
		c.Image = c.Image.WithBroker(*old)
		s.amendedAt = c.Image.Offset
		s.forgetProgress()
		tell(e, event.Registered, r.Broker).A = old.Epoch
		return &api.RegisterBrokerResponse{Epoch: old.Epoch}
	}
	epoch := c.Image.Offset + 1 // the next offset to be written, whatever record that will be

	// What follows from the shutdown is written first and told last.
	left := effect.Effects{Decisions: e.Decisions}
	if old == nil || r.PreviousEpoch != old.Epoch {
		c.leaveUncleanly(r.Broker, &left)
	} else {
		c.leaveISR(r.Broker, &left)
	}
	c.Image = c.Image.WithBroker(metadata.Registration{ID: r.Broker, Fenced: true, Epoch: epoch,
		Rack: r.Rack})
	if s == nil {
		c.Sessions = append(c.Sessions, Session{Broker: r.Broker})
		sorting.Stable(c.Sessions, func(a, b Session) int { return int(a.Broker - b.Broker) })
		s = c.session(r.Broker)
	}
	*s = Session{Broker: r.Broker, Incarnation: r.Incarnation, Contact: now, Closed: true}
	tell(e, event.Registered, r.Broker).A = epoch
	e.Events = append(e.Events, left.Events...)
	return &api.RegisterBrokerResponse{Epoch: epoch}
}

// forgetProgress drops what Kafka keeps only in BrokerHeartbeatManager's memory.
func (s *Session) forgetProgress() { s.MetadataOffset, s.ShutdownOffset = -1, 0 }

// leaveUncleanly takes a broker that may have lost its tail out of every ISR and ELR
// (handleUncleanBrokerShutdown). The records come before its registration, so it cannot be elected
// by them.
func (c *Controller) leaveUncleanly(id api.NodeID, e *effect.Effects) {
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if p.InISR(id) || slices.Contains(p.ELR, id) {
			c.change(tp, change{isr: metadata.Without(p.ISR, id), remove: id, unclean: id,
				why: why.LeftWithBroker}, e)
		}
	})
}

// sessionEnd is when a session is over if no heartbeat comes, whatever follows from that.
func (c *Controller) sessionEnd(s *Session) api.Time {
	return s.Contact.Add(api.Span(c.Config.SessionMS) * api.Millisecond)
}

// SessionEnd is until when a broker's new life cannot register, or 0 if it has no session.
func (c *Controller) SessionEnd(broker api.NodeID) api.Time {
	if s := c.session(broker); s != nil && !s.Closed && !c.NoQuorum {
		return c.sessionEnd(s)
	}
	return 0
}

// expires is when a broker is fenced if no heartbeat comes.
func (c *Controller) expires(s *Session) api.Time {
	if r := c.Image.Broker(s.Broker); s.Steady || s.Closed || r == nil || r.Fenced {
		return api.Never
	}
	return c.sessionEnd(s)
}

// FencesAt returns when a broker is fenced unless a heartbeat comes first, or api.Never.
func (c *Controller) FencesAt(broker api.NodeID) api.Time {
	i := slices.IndexFunc(c.Sessions, func(s Session) bool { return s.Broker == broker })
	if i < 0 || c.NoQuorum {
		return api.Never
	}
	return c.expires(&c.Sessions[i])
}

// overdue is the first session that is over, -1 if none is.
func (c *Controller) overdue(now api.Time) int {
	return slices.IndexFunc(c.Sessions, func(s Session) bool { return c.expires(&s) <= now })
}

// expire fences a broker whose heartbeats have stopped (maybeFenceStaleBroker).
func (c *Controller) expire(s *Session, e *effect.Effects) {
	x := tell(e, event.Fenced, s.Broker)
	x.Why, x.A = why.SessionExpired, c.Config.SessionMS
	c.fence(s.Broker, e)
}

// fence takes a broker out of everything (ReplicationControlManager.handleBrokerFenced): first the
// records of its partitions, then the one that fences it.
func (c *Controller) fence(id api.NodeID, e *effect.Effects) {
	c.leaveISR(id, e)
	c.session(id).ShutdownOffset = 0
	r := *c.Image.Broker(id)
	r.Fenced, r.ShuttingDown = true, false
	c.Image = c.Image.WithBroker(r)
}

// leaveISR takes a broker out of every ISR, and gives away what it leads.
func (c *Controller) leaveISR(id api.NodeID, e *effect.Effects) {
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if p.InISR(id) {
			c.change(tp, change{isr: metadata.Without(p.ISR, id), remove: id,
				why: why.LeftWithBroker}, e)
		}
	})
}

// eachPartition calls f for every partition, as it is then.
func (c *Controller) eachPartition(f func(api.TP, *metadata.Partition)) {
	for t := range c.Image.Topics {
		for k := range c.Image.Topics[t].Partitions() {
			f(api.TP{Topic: int32(t), Partition: k}, &c.Image.Topics[t].Parts[k])
		}
	}
}

// heartbeat is ReplicationControlManager.processBrokerHeartbeat.
func (c *Controller) heartbeat(now api.Time, r *api.HeartbeatRequest,
	e *effect.Effects) *api.HeartbeatResponse {
	s, reg := c.session(r.Broker), c.Image.Broker(r.Broker)
	if reg == nil || r.Epoch != reg.Epoch {
		return &api.HeartbeatResponse{Code: errcode.StaleBrokerEpoch}
	}
	before := c.Image.Offset
	s.Contact, s.MetadataOffset = now, r.MetadataOffset
	out := &api.HeartbeatResponse{}
	switch {
	case reg.Fenced && r.WantShutDown:
		c.leaveISR(r.Broker, e) // it can be the last member of an ISR
		out.ShouldShutDown = true
	case reg.Fenced && !r.WantFence && r.MetadataOffset >= max(reg.Epoch, s.amendedAt):
		c.unfence(*reg, e)
		s.MetadataOffset = -1 // unknown until the next heartbeat (BrokerHeartbeatManager.register)
	case !reg.Fenced && r.WantShutDown:
		out.ShouldShutDown = c.shutDown(s, *reg, e)
	}
	s.Closed = false
	out.Fenced = c.Image.Broker(r.Broker).Fenced
	s.Steady = !out.Fenced && !r.WantShutDown && c.Image.Offset == before
	out.Steady = s.Steady
	return out
}

// unfence lets a broker lead and be in sync again; every partition without a leader may get one,
// even if it has no replica on that broker (handleBrokerUnfenced).
func (c *Controller) unfence(r metadata.Registration, e *effect.Effects) {
	r.Fenced = false
	c.Image = c.Image.WithBroker(r)
	tell(e, event.Unfenced, r.ID).Why = why.CaughtUpWithMetadata
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		switch {
		case awaitsFirstLeader(p) && slices.Contains(p.Replicas, r.ID):
			c.change(tp, change{isr: []api.NodeID{r.ID}}, e)
		case p.Leader == 0:
			c.change(tp, change{isr: p.ISR}, e)
		}
	})
}

// awaitsFirstLeader reports whether a partition was created while no broker was active. Kafka
// creates such an internal topic or copy only once one is, so the first to return may lead it.
func awaitsFirstLeader(p *metadata.Partition) bool {
	return p.Leader == 0 && p.LeaderEpoch == 0 && len(p.ISR) == 0
}

// shutDown moves the leaderships of a broker away, and tells whether it may go: it leads nothing,
// and everybody has heard of that (handleBrokerInControlledShutdown, handleBrokerShutdown).
func (c *Controller) shutDown(s *Session, r metadata.Registration, e *effect.Effects) bool {
	leads := c.leads(r.ID)
	switch {
	case s.ShutdownOffset == 0 && leads > 0:
		if !r.ShuttingDown {
			r.ShuttingDown = true
			c.Image = c.Image.WithBroker(r)
		}
		tell(e, event.ShuttingDown, r.ID).A = int64(leads)
		c.leaveISR(r.ID, e)
		s.ShutdownOffset = c.Image.Offset
		return false
	case s.ShutdownOffset != 0 && (leads > 0 || c.lowestOffset(r.ID) < s.ShutdownOffset):
		return false
	}
	x := tell(e, event.Fenced, r.ID)
	x.Why = why.ShutdownGranted
	c.fence(r.ID, e)
	return true
}

// leads counts the partitions that a broker leads.
func (c *Controller) leads(id api.NodeID) int {
	n := 0
	c.eachPartition(func(_ api.TP, p *metadata.Partition) {
		if p.Leader == id {
			n++
		}
	})
	return n
}

// lowestOffset is how far the active brokers have read, the slowest of them.
func (c *Controller) lowestOffset(except api.NodeID) int64 {
	lowest := int64(1)<<62 - 1
	for i := range c.Sessions {
		s := &c.Sessions[i]
		if s.Broker == except || c.Image.Broker(s.Broker).Fenced || s.ShutdownOffset != 0 {
			continue
		}
		lowest = min(lowest, s.MetadataOffset)
	}
	return lowest
}

// Join makes a broker a member that has been running for a while, and returns its broker epoch.
func (c *Controller) Join(id api.NodeID, rack string, now api.Time) int64 {
	epoch := c.Image.Offset + 1
	c.Image = c.Image.WithBroker(metadata.Registration{ID: id, Epoch: epoch, Rack: rack})
	c.Sessions = append(c.Sessions, Session{Broker: id, Incarnation: 1, Contact: now, Steady: true,
		MetadataOffset: epoch})
	return epoch
}

// Unregister takes a broker out of every ISR, and forgets it. It stays a replica, and in the ELR
// (ReplicationControlManager.unregisterBroker).
func (c *Controller) Unregister(now api.Time, id api.NodeID, e *effect.Effects) {
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if p.InISR(id) || slices.Contains(p.ELR, id) {
			c.change(tp, change{isr: metadata.Without(p.ISR, id), remove: id,
				why: why.LeftWithBroker}, e)
		}
	})
	c.Sessions = slices.DeleteFunc(c.Sessions, func(s Session) bool { return s.Broker == id })
	c.Image = c.Image.WithoutBroker(id)
	c.publish(now, e)
}

// Activate is a controller becoming active. It knows of no earlier heartbeat, so every unfenced
// broker gets a whole session, even a dead one, and a fenced one has none
// (ClusterControlManager.activate).
func (c *Controller) Activate(now api.Time) {
	c.NoQuorum = false
	for i := range c.Sessions {
		s := &c.Sessions[i]
		s.forgetProgress()
		if s.Closed = c.Image.Broker(s.Broker).Fenced; !s.Closed {
			s.Contact = now
		}
	}
	c.StartTasks(now)
	c.UncleanAt = api.Never
	c.WatchUnclean(now)
}
