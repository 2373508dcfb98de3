package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/network"
	"highwater/sim/world"
)

// registrationLimit is initial.broker.registration.timeout.ms.
const registrationLimit = api.Minute

func (s *step) noQuorum(cluster int) bool { return s.w.Clusters[cluster].Controller.NoQuorum }

// cannotCreate reports whether a topic is missing, and must stay so for lack of a quorum.
func (s *step) cannotCreate(topic string) bool {
	return s.noQuorum(s.at) && s.home().Image().TopicIndex(topic) < 0
}

// setQuorum takes the controllers' majority away or gives it back. Either way the brokers lose
// their connections to the controller.
func (s *step) setQuorum(lost bool) error {
	if lost == s.noQuorum(s.at) {
		return &line.Error{Key: line.ErrAlready}
	}
	s.rearm()
	ctl := s.w.EditController(s.at)
	e := event.Event{Kind: event.QuorumChanged, Node: ctl.ID, Topic: -1, Why: why.QuorumLost}
	ctl.NoQuorum, ctl.Waiting = lost, nil
	if !lost {
		e.Why = why.QuorumRegained
		ctl.Activate(s.w.Now)
	}
	s.emit(e)
	s.alarm(ctl.ID)
	for _, b := range s.home().Brokers {
		s.w.EditBroker(b.ID).Life.GiveUpAt = 0
	}
	for _, c := range s.w.Net.ServerGone(ctl.ID) {
		s.refused(c.Client, ctl.ID, c.Channel)
	}
	return nil
}

// requireQuorum tries a command on a copy of the world, and rejects it if it would write a metadata
// record in a cluster whose quorum has no majority.
func (s *step) requireQuorum(c world.Command) error {
	lost := func(c world.Cluster) bool { return c.Controller.NoQuorum }
	if !slices.ContainsFunc(s.w.Clusters, lost) || c.Verb == world.Jump {
		return nil
	}
	trial := step{w: s.w.Clone(), at: s.at, sent: new(int64), uncounted: true}
	if err := trial.commandWithSettings(&c); err != nil {
		return err
	}
	for i := range s.w.Clusters {
		written := trial.w.Clusters[i].Image().Offset - s.w.Clusters[i].Image().Offset
		if s.noQuorum(i) && written > trial.firstUses {
			return &line.Error{Key: line.ErrNoQuorum}
		}
	}
	return nil
}

// ignore leaves a request to a quorum without a majority unanswered. The broker sends it again
// after its timeout, but does not wait forever to start or to stop.
func (s *step) ignore(m *network.Message) {
	s.w.Net.Done(m.ID)
	b := s.w.Broker(m.From)
	switch {
	case !b.Up || b.Paused:
	case m.Request.Kind == api.AlterPartition:
		s.missQuorum(b.ID, why.NoQuorumISR, 0)
	case m.Request.Kind == api.RegisterBroker:
		s.awaitQuorum(b, b.Tasks.Started, registrationLimit, why.NoQuorumRegistration,
			why.RegistrationTimedOut)
	case m.Request.Kind == api.BrokerHeartbeat && b.Life.Phase == broker.Leaving:
		s.awaitQuorum(b, s.w.Now, shutdownLimit, why.NoQuorumShutdown, why.ShutdownTimedOut)
	}
}

// awaitQuorum starts a broker's wait for the quorum, or ends its process once the limit has passed.
func (s *step) awaitQuorum(b *broker.Broker, since api.Time, limit api.Span,
	waiting, timedOut why.Why) {
	switch {
	case b.Life.GiveUpAt == 0:
		s.w.EditBroker(b.ID).Life.GiveUpAt = since.Add(limit)
		s.missQuorum(b.ID, waiting, limit)
	case s.w.Now >= b.Life.GiveUpAt:
		s.missQuorum(b.ID, timedOut, limit)
		s.goDown(b.ID, true, 0)
	}
}

func (s *step) missQuorum(id api.NodeID, reason why.Why, limit api.Span) {
	s.emit(eventview.QuorumMissedFields{WaitedMS: limit.MS()}.Event(
		event.Event{Node: id, Topic: -1, Why: reason, Code: errcode.RequestTimedOut}))
}
