package view

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
)

// Read is one response to a consumer. It gives the events of both kinds of consumers one form.
type Read struct {
	Consumer api.NodeID
	TP       api.TP
	From, To int64 // offsets [From, To)
	Records  int64
	// Polled is set for a member of a group that polls by itself, and not for the consume command.
	Polled bool
}

// ReadOf returns the read that an event tells of.
func ReadOf(e *event.Event) (r Read, ok bool) {
	r = Read{Consumer: e.Node, TP: api.TP{Topic: e.Topic, Partition: e.Part}, From: e.From,
		To: e.To, Records: eventview.Read(e).Records, Polled: e.Kind == event.MemberFetched}
	return r, r.Polled || e.Kind == event.ConsumerRead
}
