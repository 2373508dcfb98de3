package sim

import (
	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/record"
	"highwater/core/why"
)

// passTo moves the clock on to a time before which nothing is due, and returns to the command.
func (s *step) passTo(t api.Time) {
	if t > s.w.Now {
		s.observer.End()
		s.w.Now = t
	}
	s.observer.Resume()
}

// observeDelivery announces a message and its fate, while the world still has it on the wire.
func (s *step) observeDelivery(id int64, cause event.Cause) {
	if s.observer == nil {
		return
	}
	m := *s.w.Net.Message(id)
	if m.Lost == why.None && s.w.Net.IsCut(m.From, m.To) {
		m.Lost = why.LinkCut
	}
	s.observer.Begin(cause, &m)
}

// observeSend reports an application's call of send. No event has its record.
func (s *step) observeSend(id api.NodeID, send int64, tp api.TP, r *record.Record) {
	if s.observer != nil && id.IsClient() {
		e := event.Event{Node: id, Topic: tp.Topic, Part: tp.Partition}
		eventview.SendFields{Number: send}.Put(&e)
		s.observer.Decisions().Add(
			decision.Report{Verdict: decision.Sends, Record: new(*r), Event: e})
	}
}
