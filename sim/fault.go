package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// faultLink cuts or heals the link between two nodes.
func (s *step) faultLink(c *world.Command) error {
	x, err := s.node(c.Who)
	if err != nil {
		return err
	}
	y, err := s.node(c.Peer)
	if err != nil {
		return err
	}
	if x == y {
		return &line.Error{Key: line.ErrSelf, Got: c.Who}
	}
	switch sever := c.Verb == world.CutLink; {
	case sever != s.w.Net.IsCut(x, y):
		s.setLink(x, y, sever)
		return nil
	case sever:
		return &line.Error{Key: line.ErrCut}
	}
	return &line.Error{Key: line.ErrNotCut}
}

// setLink cuts a link, or heals it. Healing a link across a split leaves only separate cuts.
func (s *step) setLink(x, y api.NodeID, sever bool) {
	cut := network.NewCut(x, y)
	e := plain(event.Faulted, x)
	e.Peer, e.Why = y, why.LinkCutByCommand
	if s.rearm(); sever {
		s.loseLink(x, y)
		s.w.Net.Sever(cut)
		s.emit(e)
		return
	}
	if c := s.w.Of(x); crosses(c.Split, x, y) {
		c.Split = nil
	}
	broken := s.w.Net.Heal(s.w.Now, cut)
	e.Why = why.LinkHealed
	s.emit(e)
	for i := range broken {
		c := &broken[i]
		if produces(c.Client) {
			s.lose(c, why.ConnReset)
			continue
		}
		s.w.Net.Close(c.ID, why.ConnReset)
		s.abandon(c.Client, c.Node, c.Channel)
		s.refused(c.Client, c.Node, c.Channel)
	}
}

// faultConn stalls or breaks a connection.
func (s *step) faultConn(c *world.Command) error {
	p := s.w.Producer(c.Who)
	if p == nil {
		return s.noClient(c.Who)
	}
	id := p.ID
	conn := s.w.Net.Between(id, c.Node, api.ClientChannel)
	if conn == nil {
		conn = s.w.Net.Between(id, c.Node, api.BootstrapChannel)
	}
	if conn == nil {
		return &line.Error{Key: line.ErrNoConnection, Got: c.Node.String()}
	}
	e := plain(event.Faulted, id)
	e.Peer = c.Node
	if c.Verb == world.CloseConn {
		e.Why = why.ConnClosedByCommand
		s.emit(e)
		s.lose(conn, why.ConnClosedByCommand)
		return nil
	}
	e.Why, e.A = why.ConnStalled, int64(c.Span)
	s.emit(e)
	s.w.Net.Stall(conn.ID, s.w.Now.Add(c.Span))
	return nil
}

// crashClient ends a producer, or gives it a new life without any memory.
func (s *step) crashClient(c *world.Command) error {
	if c.How == "resend" {
		return s.restartAndResend(*c)
	}
	if s.w.Maker(c.Who) != nil {
		return s.crashMaker(c)
	}
	if k := s.w.Consumer(c.Who); k != nil && c.Verb == world.CrashClient {
		return s.leaveGroup(k)
	}
	p := s.w.Producer(c.Who)
	if p == nil {
		return s.noClient(c.Who)
	}
	cfg, id := p.Client.Config, p.ID
	if c.Verb == world.CrashClient && p.Client.Closed {
		return &line.Error{Key: line.ErrCrashed, Got: c.Who}
	}
	if len(c.Settings) > 0 {
		var err error
		if cfg, err = clientConfig(c.Settings); err != nil {
			return &line.Error{Key: line.ErrSetting, Got: err.Error()}
		}
	}
	if !p.Client.Closed {
		e := plain(event.ClientGone, id)
		e.A = s.end(id)
		s.emit(e)
	}
	if c.Verb == world.RestartClient {
		if cfg.TransactionalID != "" {
			s.findCoordinator(metadata.TransactionState, cfg.TransactionalID)
		}
		s.client(id).Client = producer.New(c.Who, cfg, s.w.Rand.Next())
		s.client(id).Cluster = s.at
		s.emit(plain(event.ClientMade, id))
		s.getsProducerID(id)
		if p.Sends.IsOutbox {
			s.w.EditAudit().Resends(s.w.Now, id)
			s.sendOutbox(id)
		}
	}
	s.alarm(id)
	return nil
}

// leaveGroup ends a consumer; what its group has committed stays.
func (s *step) leaveGroup(k *world.Consumer) error {
	if k.Gone {
		return &line.Error{Key: line.ErrCrashed, Got: k.Name}
	}
	s.rearm()
	k.Gone = true
	s.emit(plain(event.ClientGone, k.ID))
	return nil
}

// end is the end of a producer with its connections. It returns how many sends had no answer.
func (s *step) end(id api.NodeID) (lost int64) {
	s.w.Net.EndSends(id)
	if !s.client(id).Sends.IsOutbox {
		s.countBuffer(id)
	}
	s.client(id).Sends.Crash(s.w.Now)
	lost = s.client(id).Client.Crash()
	for _, conn := range s.w.Net.OpenedBy(id) {
		s.lose(s.w.Net.Conn(conn.ID), why.ClientIsGone)
	}
	return lost
}

// setACL denies a producer to write to a topic, or a consumer to read it, or allows it again.
func (s *step) setACL(c *world.Command) error {
	var id api.NodeID
	if p := s.w.Producer(c.Who); p != nil {
		id = p.ID
	} else if k := s.w.Consumer(c.Who); k != nil {
		id = k.ID
	} else if m := s.w.Member(c.Who); m != nil {
		id = m.ID
	} else {
		return s.noClient(c.Who)
	}
	topic, err := s.topic(c.Topic)
	if err != nil {
		return err
	}
	t := s.topics()[topic]
	denied := slices.Contains(t.Denied, id)
	if denied == (c.How == "deny") {
		return &line.Error{Key: line.ErrAlready}
	}
	e := event.Event{Kind: event.AccessDenied, Node: id, Peer: s.speaker(), Topic: topic,
		Why: why.DeniedByCommand}
	if denied {
		e.Kind, e.Why = event.AccessAllowed, why.AllowedByCommand
		t.Denied = metadata.Without(t.Denied, id)
	} else {
		t.Denied = append(slices.Clip(t.Denied), id)
	}
	s.w.EditController(s.at).SetTopic(topic, t)
	s.emit(e)
	s.atOnce(s.at)
	return nil
}
