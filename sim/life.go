package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/world"
)

// shutdownLimit is how long an orderly stop may take before the broker goes down all the same: the
// controller may be out of reach.
const shutdownLimit = 5 * api.Minute

// brokerLife stops, kills, starts, pauses or resumes a broker.
func (s *step) brokerLife(c *world.Command) error {
	b, err := s.aBroker(c.Node)
	if err != nil {
		return err
	}
	switch c.Verb {
	case world.StartBroker:
		if b.Up {
			return &line.Error{Key: line.ErrUp, Got: b.ID.String()}
		}
		if c.Async {
			s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) { b.Start(s.w.Now, e) })
		} else {
			s.start(b.ID)
		}
		return nil
	case world.ResumeBroker:
		if !b.Paused {
			return &line.Error{Key: line.ErrNotPaused, Got: b.ID.String()}
		}
		s.resume(b.ID)
		return nil
	}
	if b, err = s.upBroker(c.Node); err != nil {
		return err
	}
	switch c.Verb {
	case world.StopBroker:
		s.stop(b.ID)
	case world.PauseBroker:
		s.rearm()
		s.w.EditBroker(b.ID).Paused = true
		s.alarm(b.ID)
		s.emit(plain(event.BrokerPaused, b.ID))
	default:
		if c.Torn {
			s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) { b.Tear(s.w.Now, e) })
		}
		if c.How != "" {
			s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
				b.CleanInPart(s.w.Now, "."+c.How, e)
			})
		}
		s.goDown(b.ID, false, c.Count)
	}
	return nil
}

// wipe deletes the directory of a partition on a broker that is down.
func (s *step) wipe(c *world.Command) error {
	tp, err := s.tp(c.Topic, c.Part)
	if err != nil {
		return err
	}
	b, err := s.aBroker(c.Node)
	switch {
	case err != nil:
		return err
	case b.Up:
		return &line.Error{Key: line.ErrUp, Got: b.ID.String()}
	case b.Replica(tp.Topic, tp.Partition) == nil:
		return &line.Error{Key: line.ErrNoPartition, Got: s.w.PartName(tp.Topic, tp.Partition)}
	}
	s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) { b.Wipe(tp, e) })
	return nil
}

// stop asks a broker to shut down and lets time run until it has: the controller moves its
// leaderships away first. Without a quorum it keeps serving, so no time is skipped.
func (s *step) stop(id api.NodeID) {
	s.broker(id, func(b *broker.Broker, e *effect.Effects) { b.Stop(s.w.Now, e) })
	s.stopping = id
	limit := s.w.Now.Add(shutdownLimit)
	for s.w.Broker(id).Up && s.fell < fallsMax && !s.noQuorum(id.Cluster()) {
		at, ok := s.nextAt()
		if !ok || at > limit {
			s.goDown(id, true, 0)
			return
		}
		if s.runUntil(at); s.shutdownAwaitsSkippedHeartbeat(id) {
			s.resumePolling()
		}
	}
}

// shutdownAwaitsSkippedHeartbeat reports whether a controlled shutdown waits for another broker to
// confirm the new leaders, while that broker's heartbeats are being skipped as idle.
func (s *step) shutdownAwaitsSkippedHeartbeat(id api.NodeID) bool {
	sessions, wanted := s.w.Of(id).Controller.Sessions, int64(0)
	for _, session := range sessions {
		if session.Broker == id {
			wanted = session.ShutdownOffset
		}
	}
	for _, session := range sessions {
		if session.MetadataOffset < wanted && s.w.Broker(session.Broker).Life.Steady {
			return true
		}
	}
	return false
}

// start begins a new life of a broker and lets time run until it may lead. While its former life
// still has a session at the controller, it is refused. After a clean stop that is waited out, and
// after a crash the broker is left to try again.
func (s *step) start(id api.NodeID) {
	s.rearm()
	c, limit := s.w.Of(id), s.w.Now
	if end := c.Controller.SessionEnd(id); s.w.Broker(id).Clean && end > limit {
		limit = min(end.Add(api.Span(c.Config.HeartbeatMS)*api.Millisecond),
			limit.Add(registrationLimit))
	}
	s.broker(id, func(b *broker.Broker, e *effect.Effects) { b.Start(s.w.Now, e) })
	s.runFor(limit.Add(10*s.w.Net.Latency), func() bool { return s.mayLead(id) })
}

// runFor lets things fall due until a condition holds, or nothing more does up to a limit. It
// reports whether the condition holds.
func (s *step) runFor(limit api.Time, holds func() bool) bool {
	for !holds() {
		at, isDue := s.nextAt()
		if !isDue || at > limit || s.fell >= fallsMax {
			return false
		}
		s.runUntil(at)
	}
	return true
}

// mayLead tells whether a broker runs and has heard that it is unfenced.
func (s *step) mayLead(id api.NodeID) bool {
	b := s.w.Broker(id)
	return b.Life.Phase == broker.Running && b.Image.Broker(id).Active()
}

// resume lets a broker go on with what has piled up.
func (s *step) resume(id api.NodeID) {
	s.rearm()
	s.w.EditBroker(id).Paused = false
	s.emit(plain(event.BrokerResumed, id))
	s.w.Net.Resume(s.w.Now, id)
	for _, c := range s.w.Net.ServedBy(id) {
		s.serve(c)
	}
	s.alarm(id)
}
