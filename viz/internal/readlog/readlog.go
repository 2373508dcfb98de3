package readlog

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/internal/eventview"
)

// Read is one response to a consumer.
type Read struct {
	Step, Event int
	Consumer    api.NodeID
	TP          api.TP
	From, To    int64 // offsets [From, To)
	Records     int64
	// Polled is set for a member of a group that polls by itself, and not for the consume command.
	Polled bool
}

// Of returns the read that an event tells of, without its place in the run.
func Of(e *event.Event) (r Read, ok bool) {
	r = Read{Consumer: e.Node, TP: api.TP{Topic: e.Topic, Partition: e.Part}, From: e.From,
		To: e.To, Records: eventview.Read(e).Records, Polled: e.Kind == event.MemberFetched}
	return r, r.Polled || e.Kind == event.ConsumerRead
}

// Run is the steps of a history, numbered from 1.
type Run interface {
	Len() int
	Step(n int) event.Step
}

// Scan lists the reads of a run, in order.
func Scan(run Run) (reads []Read) {
	for n := 1; n <= run.Len(); n++ {
		events := run.Step(n).Events
		for i := range events {
			if r, ok := Of(&events[i]); ok {
				r.Step, r.Event = n, i
				reads = append(reads, r)
			}
		}
	}
	return reads
}
