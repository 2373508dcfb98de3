package sim

import (
	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/network"
)

// send puts a request of a broker on its way. Brokers keep their connections: making one takes no
// time, and is refused at once when nobody is there.
func (s *step) send(from api.NodeID, x *effect.Send) {
	c := s.w.Net.Between(from, x.To, x.Channel)
	if c == nil {
		if !s.there(x.To) {
			s.refused(from, x.To, x.Channel)
			return
		}
		c = s.w.Net.Open(from, x.To, x.Channel)
	}
	m := s.w.Net.Send(s.w.Now, c.ID, x.Request)
	s.tellMessage(event.Sent, m.From, m.To, m)
}

// there tells whether a process listens at a node.
func (s *step) there(id api.NodeID) bool {
	if id.IsController() {
		return id.Cluster() < len(s.w.Clusters)
	}
	b := s.w.Broker(id)
	return b != nil && b.Up
}

// refused tells a broker that its connection is gone, or could not be made.
func (s *step) refused(from, to api.NodeID, c api.Channel) {
	if b := s.w.Broker(from); b != nil && b.Up {
		s.broker(from, func(b *broker.Broker, e *effect.Effects) {
			b.OnDisconnect(s.w.Now, to, c, e)
		})
		if c == api.MirrorChannel {
			s.stirTopics(from.Cluster())
		}
	}
}

// hangUp closes a connection that a broker had opened, because the broker gives it up.
func (s *step) hangUp(from, to api.NodeID, channel api.Channel) {
	c := s.w.Net.Between(from, to, channel)
	if c == nil {
		return
	}
	id := c.ID
	s.w.Net.Close(id, why.ConnClosedByClient)
	s.abandon(from, to, channel)
}

// abandon lets a server forget the request of a broker that it has in hand and that nobody waits
// for any more.
func (s *step) abandon(from, to api.NodeID, channel api.Channel) {
	switch {
	case !s.there(to):
	case to.IsController() && channel == api.MetadataChannel:
		for _, msg := range s.w.EditController(to.Cluster()).Hangup(from) {
			s.reply(&effect.Reply{Msg: msg, Close: true})
		}
		s.alarm(to)
	case to.IsBroker() && channel == api.FetchChannel:
		for _, msg := range s.w.EditBroker(to).Hangup(s.w.Now, from) {
			s.reply(&effect.Reply{Msg: msg, Close: true})
		}
		s.alarm(to)
	}
}

// closedByServer closes a connection from the server's side.
func (s *step) closedByServer(conn int64) {
	if c := s.w.Net.Conn(conn); c != nil && c.Open {
		if produces(c.Client) {
			s.lose(c, why.ConnClosedByBroker)
			return
		}
		from, to, channel := c.Client, c.Node, c.Channel
		s.w.Net.Close(conn, why.ConnClosedByBroker)
		s.refused(from, to, channel)
	}
}

// falls does what is due on the wire.
func (s *step) falls(d network.Due) event.Cause {
	switch d.What {
	case network.Standing:
		c := s.w.Net.Conn(d.ID)
		cause := event.Cause{Kind: event.CauseTimer, Timer: event.TimerConnect, Node: c.Client,
			Msg: d.ID}
		s.observer.Begin(cause, nil)
		s.connected(d.ID)
		return cause
	case network.Resetting:
		c := s.w.Net.Conn(d.ID)
		cause := event.Cause{Kind: event.CauseTimer, Timer: event.TimerConnect, Node: c.Node,
			Msg: d.ID}
		s.observer.Begin(cause, nil)
		for _, m := range s.w.Net.Reset(d.ID) {
			s.observer.Dropped(&m, why.ConnReset)
			s.tellLost(&m, why.ConnReset)
		}
		return cause
	default:
		return s.deliver(d.ID)
	}
}

// deliver ends the journey of a message: it arrives, or breaks.
func (s *step) deliver(id int64) event.Cause {
	p := s.w.Net.Message(id)
	if s.paused(p.To) && p.Answer && p.Lost == why.None {
		s.observer.Resume() // it is delivered when the broker resumes
		s.w.Net.Pause(id)
		return event.Cause{}
	}
	cause := event.Cause{Kind: event.CauseMessage, Node: p.To, Msg: p.ID}
	if p.Internal() {
		cause.Msg, cause.API, cause.Answer = 0, p.Request.Kind, p.Answer
	}
	s.observeDelivery(id, cause)
	m, arrived := s.w.Net.Deliver(id)
	if !arrived {
		s.tellLost(&m, m.Lost)
		return cause
	}
	s.tellMessage(event.Arrived, m.To, m.From, &m)
	switch {
	case !m.Answer:
		s.serve(m.Conn)
	case m.OfConsumer():
		member := s.w.MemberByID(m.To)
		member.OnResponse(m.Request.Node, m.Response)
		s.memberActs(member)
	case produces(m.To):
		p, answer := s.client(m.To), *m.Response
		answer.Node = m.Request.Node
		for _, t := range answer.Topics {
			s.followRecreated(p, t.Topic)
		}
		s.apply(m.To, p.Client.OnResponse(s.w.Now, answer))
		s.clientActs(m.To)
	default:
		s.broker(m.To, func(b *broker.Broker, e *effect.Effects) {
			b.OnResponse(s.w.Now, m.From, m.Response, e)
		})
	}
	return cause
}

// tellLost tells of a message that will never arrive.
func (s *step) tellLost(m *network.Message, reason why.Why) {
	if m.OfConsumer() && reason != why.DroppedByCommand {
		return // what comes of that is told
	}
	if m.Internal() && (reason == why.BrokerIsDown || reason == why.ConnClosed) {
		return // who sent it hears of that at once
	}
	e := messageEvent(event.Lost, m.From, m.To, m)
	e.Why = reason
	s.emit(e)
}

// tellMessage tells of a message of a client. What brokers say to each other goes on all the time;
// it is told when something comes of it.
func (s *step) tellMessage(k event.Kind, node, peer api.NodeID, m *network.Message) {
	if k == event.Sent {
		s.observer.Sent(m)
	}
	if m.Internal() {
		return
	}
	e := messageEvent(k, node, peer, m)
	if k == event.Sent {
		e.C = int64(m.Due)
	}
	s.emit(e)
}

func messageEvent(k event.Kind, node, peer api.NodeID, m *network.Message) event.Event {
	e := plain(k, node)
	e.Peer, e.Msg, e.From, e.To = peer, m.ID, -1, -1
	e.A, e.B = int64(m.Request.Kind), int64(m.Request.ID)
	if m.Answer {
		e.D = 1
		for i := range m.Response.Parts {
			e.Topic, e.Part = m.Response.Parts[i].Topic, m.Response.Parts[i].Partition
			e.Code = m.Response.Parts[i].Code
			break
		}
		return e
	}
	for i := range m.Request.Parts {
		p := &m.Request.Parts[i]
		e.Topic, e.Part = p.Topic, p.Partition
		if p.Data.ProducerID >= 0 {
			e.From, e.To = int64(p.Data.BaseSequence), int64(p.Data.LastSequence())
		}
		break
	}
	return e
}

// connected ends the making of a client's connection.
func (s *step) connected(id int64) {
	before := s.w.Net.Conn(id)
	c, open := s.w.Net.Ready(id, s.there(before.Node))
	if c == nil {
		return
	}
	client, node, called := c.Client, c.Node, nodeOf(c)
	if !open {
		s.lose(c, why.ConnNotMade)
		return
	}
	if c.OfConsumer() {
		s.w.MemberByID(client).OnConnect(called)
		s.memberActs(s.w.MemberByID(client))
		return
	}
	e := plain(event.Connected, client)
	e.Peer, e.A = node, id
	s.emit(e)
	s.apply(client, s.client(client).Client.OnConnect(s.w.Now, called))
	s.clientActs(client)
}

// lose closes a connection of a client, which hears of it at once unless it has closed it itself.
func (s *step) lose(c *network.Conn, reason why.Why) {
	was := *c
	s.w.Net.Close(c.ID, reason)
	s.tellClosed(&was, reason)
}

func (s *step) tellClosed(c *network.Conn, reason why.Why) {
	if c.OfConsumer() {
		if m := s.w.MemberByID(c.Client); reason != why.ConnClosedByClient {
			m.OnDisconnect(nodeOf(c))
			s.memberActs(m)
		}
		return
	}
	e := plain(event.Disconnected, c.Client)
	e.Peer, e.A, e.Why = c.Node, c.ID, reason
	s.emit(e)
	if reason != why.ConnClosedByClient && reason != why.ClientIsGone {
		s.apply(c.Client, s.client(c.Client).Client.OnDisconnect(s.w.Now, nodeOf(c)))
		s.clientActs(c.Client)
	}
}

// goDown is the end of a broker's process, with all its connections.
func (s *step) goDown(id api.NodeID, clean bool, losing int64) {
	s.broker(id, func(b *broker.Broker, e *effect.Effects) {
		if clean {
			b.Down(s.w.Now, true, e)
		} else {
			b.PowerOff(s.w.Now, losing, e)
		}
	})
	if s.noQuorum(id.Cluster()) && s.w.Of(id).Image().Broker(id).Active() {
		s.missQuorum(id, why.NoQuorumFencing, 0)
	}
	opened := s.w.Net.OpenedBy(id)
	closed := s.w.Net.ServerGone(id)
	s.w.Net.ClientGone(id)
	for _, c := range opened {
		s.abandon(id, c.Node, c.Channel)
	}
	for i := range closed {
		c := &closed[i]
		if produces(c.Client) {
			s.tellClosed(c, why.BrokerIsDown)
		} else {
			s.refused(c.Client, id, c.Channel)
		}
	}
	s.loseCluster(id.Cluster())
}
