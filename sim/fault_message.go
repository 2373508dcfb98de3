package sim

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// faultMessage drops or delays one message: one that is on the way, or that of a record.
func (s *step) faultMessage(c *world.Command) error {
	if c.API != api.Produce {
		return s.awaitMessage(c, why.MemberFaultPending,
			network.Pending{IsRequest: c.How == "request", Kind: c.API, Delay: c.Span})
	}
	if c.How != "" {
		return s.awaitMessage(c, why.RecordFaultPending, network.Pending{
			IsRequest: c.How == "request", Send: c.First, Attempt: c.Count, Delay: c.Span})
	}
	m, err := s.onTheWay(c)
	if err != nil {
		return err
	}
	s.rearm()
	if c.Verb == world.DropMessage {
		s.drop(m)
	} else {
		s.delay(m, c.Span)
	}
	return nil
}

func (s *step) drop(m *network.Message) {
	e := messageEvent(event.Faulted, m.From, m.To, m)
	e.Why = why.DroppedByCommand
	s.emit(e)
	s.w.Net.Drop(s.w.Now, m.ID)
}

func (s *step) delay(m *network.Message, by api.Span) {
	e := messageEvent(event.Faulted, m.From, m.To, m)
	e.Why = why.DelayedByCommand
	eventview.MessageDelayFields{Delay: by}.Put(&e)
	s.emit(e)
	s.w.Net.Delay(m.ID, by)
}

// dropNext drops a producer's next Produce request or response.
func (s *step) dropNext(c *world.Command) error {
	if c.Verb == world.DropRequest {
		return s.awaitMessage(c, why.RequestDropPending, network.Pending{IsRequest: true})
	}
	return s.awaitMessage(c, why.ResponseDropPending, network.Pending{})
}

// awaitMessage gives a fault to a client's future message. Only a fault that names its record can
// also take a message in flight.
func (s *step) awaitMessage(c *world.Command, reason why.Why, fault network.Pending) error {
	switch p, m := s.w.Producer(c.Who), s.w.Member(c.Who); {
	case fault.Kind == api.Produce && p != nil:
		fault.Client = p.ID
	case fault.Kind == api.Produce:
		return s.noClient(c.Who)
	case m != nil:
		fault.Client = m.ID
	default:
		return &line.Error{Key: line.ErrNotMember, Got: c.Who}
	}
	if c.Node != 0 {
		if _, err := s.aBroker(c.Node); err != nil {
			return err
		}
	}
	fault.Broker = c.Node
	if !s.w.Net.Await(fault) {
		return &line.Error{Key: line.ErrAlready}
	}
	e := plain(event.Faulted, fault.Client)
	e.Peer, e.Why = c.Node, reason
	s.emit(e)
	for _, m := range s.w.Net.Messages {
		if fault.Send == 0 || s.applyPending(m) {
			break
		}
	}
	return nil
}

// applyPending drops or delays a message if a command is waiting for it.
func (s *step) applyPending(m *network.Message) bool {
	fault, isMet := s.w.Net.TakePending(m)
	switch {
	case isMet && fault.Delay > 0:
		s.delay(m, fault.Delay)
	case isMet:
		s.drop(m)
	}
	return isMet
}

// MessageOf finds the message in flight that a drop or a delay names, or returns nil.
func MessageOf(w *world.World, c *world.Command) *network.Message {
	m, _ := (&step{w: w}).onTheWay(c) // its error only says that there is none
	return m
}

func (s *step) onTheWay(c *world.Command) (*network.Message, error) {
	name := network.MessageName(max(c.Msg, 0))
	m := s.w.Net.OnTheWay(c.Msg)
	if c.Who != "" {
		from, err := s.node(c.Who)
		if err != nil {
			return nil, err
		}
		to, err := s.node(c.Peer)
		if err != nil {
			return nil, err
		}
		m, name = s.w.Net.OnLink(from, to), c.Who+">"+c.Peer
	}
	if m == nil && c.Who == "" && c.Msg < 0 { // first or last
		return nil, &line.Error{Key: "no-client-message"}
	}
	if m == nil {
		return nil, &line.Error{Key: line.ErrNoMessage, Got: name}
	}
	return m, nil
}
