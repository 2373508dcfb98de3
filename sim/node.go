package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/maintenance"
	"highwater/sim/network"
	"highwater/sim/world"
)

// broker moves a broker on by a call, carries out what that asks for, and sets the broker's alarm.
func (s *step) broker(id api.NodeID, call func(*broker.Broker, *effect.Effects)) {
	s.rearm()
	e := s.emptyEffects()
	b := s.w.EditBroker(id)
	told := b.Image
	call(b, e)
	if len(e.Events) > 0 {
		b.Stirred(s.w.Now)
	}
	if len(e.Events) > 0 || b.Image != told {
		s.stirKeepers(id.Cluster())
	}
	s.carryOut(id, e)
	s.spent = e
	s.alarm(id)
	s.stirMakers(id.Cluster())
}

// emptyEffects reuses the spent ones, if there are any: a step calls brokers many times.
func (s *step) emptyEffects() *effect.Effects {
	e := s.spent
	if e == nil {
		return &effect.Effects{Decisions: s.observer.Decisions()}
	}
	s.spent = nil
	*e = effect.Effects{Decisions: s.observer.Decisions()}
	return e
}

// controller moves the controller of a cluster on by a call.
func (s *step) controller(cluster int, call func(*controller.Controller, *effect.Effects)) {
	s.rearm()
	e := effect.Effects{Decisions: s.observer.Decisions()}
	c := s.w.EditController(cluster)
	before := c.Image
	call(c, &e)
	s.carryOut(c.ID, &e)
	s.alarm(c.ID)
	if c.Image != before {
		s.stirMirrors(cluster)
		s.stirKeepers(cluster)
	}
}

// stirMirrors lets copies of a cluster's topics ask it again, for something has changed there: as
// long as nothing does they need not.
func (s *step) stirMirrors(source int) {
	for i := range s.w.Clusters {
		from := func(m metadata.Mirror) bool { return m.At() == source }
		if !slices.ContainsFunc(s.w.Clusters[i].Image().Mirrors, from) {
			continue
		}
		for _, b := range s.w.Clusters[i].Brokers {
			s.w.EditBroker(b.ID).Stir(s.w.Now)
			s.alarm(b.ID)
		}
	}
}

// carryOut does what a node asks of the world, in its order.
func (s *step) carryOut(node api.NodeID, e *effect.Effects) {
	s.take(node, e)
	for _, h := range e.Hangups {
		s.hangUp(node, h.To, h.Channel)
	}
	s.answerBeforeMarkers(e)
	for i := range e.Sends {
		s.send(node, &e.Sends[i])
	}
	for i := range e.Replies {
		s.reply(&e.Replies[i])
	}
	for _, tp := range e.Reports {
		s.report(node, tp)
	}
	for _, to := range e.Wider {
		s.broker(to, func(b *broker.Broker, _ *effect.Effects) { b.StirFetch(s.w.Now, node) })
	}
	s.placeGroups(node, e.Groups)
	if e.Store != nil {
		s.stored(node.Cluster(), e.Store)
	}
	if e.Down {
		s.goDown(node, true, 0)
	}
}

// report lets the leaders of a partition ask again how far its replicas are clean: there was no
// need to as long as every answer would have been the one before.
func (s *step) report(from api.NodeID, tp api.TP) {
	for _, b := range s.w.Clusters[from.Cluster()].Brokers {
		r := b.Replica(tp.Topic, tp.Partition)
		if b.ID != from && r != nil && r.Coordinator != nil && r.Coordinator.Leads {
			s.broker(b.ID, func(b *broker.Broker, _ *effect.Effects) { b.AskAround(s.w.Now, tp) })
		}
	}
}

// alarm notes when a node has something to do by itself. An alarm that stays the same keeps its
// place among others of the same moment.
func (s *step) alarm(id api.NodeID) {
	at, kind := s.wake(id)
	i := 0
	for i < len(s.w.Alarms) && s.w.Alarms[i].Node < id {
		i++
	}
	set := i < len(s.w.Alarms) && s.w.Alarms[i].Node == id
	switch {
	case set && at == api.Never:
		s.w.Alarms = slices.Delete(s.w.Alarms, i, i+1)
	case set && s.w.Alarms[i].At == at && s.w.Alarms[i].Kind == kind && !id.IsClient():
	case set:
		s.w.Alarms[i] = world.Alarm{At: at, Seq: s.w.Net.Stamp(), Node: id, Kind: kind}
	case at != api.Never:
		s.w.Alarms = slices.Insert(s.w.Alarms, i, world.Alarm{At: at, Seq: s.w.Net.Stamp(),
			Node: id, Kind: kind})
	}
}

func (s *step) wake(id api.NodeID) (api.Time, event.TimerKind) {
	switch {
	case id.IsMaker() && id == id.Process():
		return s.makerWakes(id), event.TimerMaker
	case id.IsClient() && s.w.MemberByID(id) != nil:
		return s.nextMemberTimer(s.w.MemberByID(id)), event.TimerConsumer
	case produces(id):
		creation, _ := s.nextIdleCreation(id, s.w.Now)
		return min(s.clientWakesInJump(id), s.nextTraffic(id), s.nextResend(id), creation),
			event.TimerClient
	case id.IsController():
		c := &s.w.Clusters[id.Cluster()]
		if t := c.Maintenance; t.Phase != maintenance.Idle && t.CheckAt < c.Controller.Wake() {
			return t.CheckAt, event.TimerMaintenance
		}
		return c.Controller.Wake(), event.TimerSession
	default:
		return s.w.Broker(id).Wake(s.w.Now)
	}
}

// ring lets a node do what its alarm was set for.
func (s *step) ring(a world.Alarm) event.Cause {
	cause := event.Cause{Kind: event.CauseTimer, Timer: a.Kind, Node: a.Node}
	s.observer.Begin(cause, nil)
	s.w.Alarms = slices.DeleteFunc(s.w.Alarms, func(x world.Alarm) bool { return x == a })
	switch {
	case a.Kind == event.TimerMaker:
		s.makerActs(a.Node)
	case a.Kind == event.TimerMaintenance:
		s.maintain(a.Node.Cluster())
	case a.Kind == event.TimerConsumer && a.Node.IsClient():
		s.fireMemberTimers(s.w.MemberByID(a.Node))
	case produces(a.Node):
		s.createForIdle(a.Node)
		s.sendOutbox(a.Node)
		s.sendTraffic(a.Node)
		s.clientActs(a.Node)
	case a.Node.IsController():
		s.controller(a.Node.Cluster(), func(c *controller.Controller, e *effect.Effects) {
			cause.Timer = c.Tick(s.w.Now, e)
			s.observer.Fired(cause.Timer)
		})
	default:
		s.broker(a.Node, func(b *broker.Broker, e *effect.Effects) { b.Tick(s.w.Now, a.Kind, e) })
	}
	return cause
}

// serve lets a server work on the requests of a connection: one at a time, in order.
func (s *step) serve(conn int64) {
	for {
		if c := s.w.Net.Conn(conn); c == nil || s.paused(c.Node) {
			return
		}
		m, ok := s.w.Net.Read(conn)
		if !ok {
			return
		}
		s.observer.Served(m)
		s.handle(*m)
	}
}

// paused tells whether a broker does not get the processor.
func (s *step) paused(id api.NodeID) bool {
	b := s.w.Broker(id)
	return b != nil && b.Paused
}

// handle hands a request to the node that it was sent to.
func (s *step) handle(m network.Message) {
	if m.To.IsController() && s.noQuorum(m.To.Cluster()) {
		s.ignore(&m)
		return
	}
	if m.To.IsController() {
		s.controller(m.To.Cluster(), func(c *controller.Controller, e *effect.Effects) {
			c.Handle(s.w.Now, m.ID, m.Request, e)
		})
		if m.Request.Kind == api.BrokerHeartbeat && m.From != s.stopping &&
			s.w.Broker(m.From).Life.Phase == broker.Leaving &&
			s.shutdownAwaitsSkippedHeartbeat(m.From) {
			s.resumePolling() // for a shutdown that no command is waiting for
		}
		return
	}
	if m.Request.Kind == api.InitProducerID && m.Request.Body == nil {
		s.initProducerID(&m)
		return
	}
	if q, isOfMember := m.Request.Body.(*api.MetadataRequest); isOfMember {
		s.serveMetadata(&m, q)
	}
	in := broker.Incoming{Msg: m.ID, From: m.From, Request: m.Request}
	s.broker(m.To, func(b *broker.Broker, e *effect.Effects) {
		b.Handle(s.w.Now, in, e)
		// A fetch that was under way could not be stirred.
		if in.Request.Kind == api.Fetch && in.From.IsBroker() &&
			s.w.Broker(in.From).HasOutgrownFetch(s.w.Now, b.ID) {
			b.StirFetch(s.w.Now, in.From)
		}
	})
	if m.Request.Kind == api.FetchMetadata && produces(m.From) && !m.OfConsumer() {
		s.createForSends(m.From, m.To.Cluster())
	}
	if q, isFind := m.Request.Body.(*api.FindCoordinatorRequest); isFind {
		topic := metadata.TransactionState
		if q.KeyType == api.GroupCoordinator {
			topic = metadata.ConsumerOffsets
		}
		s.retryInternal(m.To.Cluster(), topic, q.Key)
	}
}

// reply writes the answer to a request and lets the server go on with the connection.
func (s *step) reply(r *effect.Reply) {
	m := s.w.Net.Message(r.Msg)
	if m == nil {
		return // its connection is gone
	}
	conn := m.Conn
	r.Response.Request, r.Response.Kind = m.Request.ID, m.Request.Kind
	switch {
	case r.Close:
		s.w.Net.Done(r.Msg)
		s.closedByServer(conn)
	case m.Request.Kind == api.Produce && m.Request.Acks == 0:
		s.w.Net.Done(r.Msg)
	default:
		crossing := s.limitMirrorFetch(m, &r.Response)
		if a, sent := s.w.Net.Answer(s.w.Now, r.Msg, r.Response); sent {
			s.tellMessage(event.Sent, a.From, a.To, a)
			s.applyPending(a)
			s.delayForSlowFollower(a)
			s.delayMirrorFetch(a, crossing)
		} else {
			s.observer.Dropped(a, why.ConnClosed)
			if a.To.IsClient() {
				s.tellLost(a, why.ConnClosed)
			}
		}
	}
	s.serve(conn)
}

// atOnce gives every broker that can hear it what the controller has decided, without a message: it
// is done by the hand of whoever tells the story.
func (s *step) atOnce(cluster int) {
	c := &s.w.Clusters[cluster]
	ctl := c.Controller.ID
	for i := range c.Brokers {
		b := c.Brokers[i]
		if !b.Up || b.Paused || s.w.Net.IsCut(b.ID, ctl) {
			continue
		}
		s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
			b.Learn(s.w.Now, c.Controller.Image, e)
		})
		s.w.EditController(cluster).Told(b.ID)
	}
	s.alarm(ctl)
}
