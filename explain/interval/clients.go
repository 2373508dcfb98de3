package interval

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/sim/world"
)

func (h history) absences(name Name) []Interval {
	reads := h.at(name, event.ConsumerRead)
	return h.pair(pairing{starts: reads, ends: reads})
}

func (h history) committedOffsets(name Name) []Interval {
	c := h.world.Consumer(name.Of)
	if c == nil {
		return nil
	}
	return h.pair(pairing{starts: h.at(name, event.OffsetCommitted),
		ends: func(e *event.Event) bool {
			return e.Kind == event.OffsetExpired && e.Group == c.Group
		},
		config: "offsets.retention.minutes"})
}

func readOffsetsRetention(v *Interval, w *world.World) {
	v.Configured = w.Clusters[v.start.Peer.Cluster()].Config.OffsetsRetention()
}

func (h history) fetchesRecords(name Name) match {
	return h.at(name, event.MemberFetched).and(
		func(e *event.Event) bool { return eventview.MemberFetched(e).Records > 0 })
}

func (h history) exits(name Name) match {
	return h.at(name, event.PollChanged).and(func(e *event.Event) bool {
		return e.Why == why.ConsumerCrashed || e.Why == why.ConsumerClosed
	})
}

func (h history) runsAfterRead(name Name) []Interval {
	return h.pair(pairing{starts: h.fetchesRecords(name), ends: h.exits(name)})
}

func (h history) autoCommits(name Name) []Interval {
	return h.pair(pairing{starts: h.fetchesRecords(name), ends: h.at(name, event.OffsetCommitted),
		cancels: h.exits(name), config: "auto.commit.interval.ms"})
}

func readCommitInterval(v *Interval, w *world.World) {
	for i := range w.Members {
		if m := &w.Members[i]; m.ID == v.Node {
			v.Configured = m.Config.CommitInterval
		}
	}
}

func readMemberSession(v *Interval, w *world.World) { v.readDeadline(w, world.SessionTimeout) }

func (h history) sessions(name Name) []Interval {
	return h.pair(pairing{starts: h.exits(name), ends: h.at(name, event.MemberLeft),
		cancels: h.at(name, event.MemberJoined)})
}

// produceRequest is a Produce request of one producer, with the messages that carry it.
type produceRequest struct {
	Interval
	broker      api.NodeID
	correlation int64
	due         map[int64]api.Time // by message
	faulted     bool
}

func (h history) produceRequests(name Name) (all []produceRequest) {
	client := h.node(name)
	for moment, e := range h.events() {
		for i := 0; e.Kind == event.ClientTimeout && e.Node == client && i < len(all); i++ {
			all[i].giveUp(moment, e.Peer)
		}
		message := eventview.Message(e)
		// A fault does not name its API.
		isProduce := message.APIKey == int64(api.Produce) || e.Kind == event.Faulted
		if e.Msg == 0 || !isProduce || e.Node != client && e.Peer != client {
			continue
		}
		if e.Kind == event.Sent && !message.IsResponse {
			all = append(all, produceRequest{Interval: Interval{Node: client, From: moment},
				broker: e.Peer, correlation: message.CorrelationID, due: map[int64]api.Time{}})
		}
		for i := range slices.Backward(all) { // a restarted producer counts from the start again
			if all[i].correlation == message.CorrelationID {
				all[i].note(moment, e)
				break
			}
		}
	}
	return all
}

func (r *produceRequest) note(moment Moment, e *event.Event) {
	isResponse := eventview.Message(e).IsResponse
	switch {
	case e.Kind == event.Sent:
		r.due[e.Msg] = eventview.Message(e).Due
	case e.Kind == event.Faulted:
		r.faulted = true
		if e.Why == why.DelayedByCommand && isResponse {
			r.To = Moment{r.due[e.Msg].Add(eventview.MessageDelay(e).Delay), moment.Step}
		}
	case e.Kind == event.Arrived && isResponse && r.To.Step == 0:
		r.To = moment
	}
}

// giveUp ends the wait for a response that will never come: a timeout closes its connection.
func (r *produceRequest) giveUp(moment Moment, broker api.NodeID) {
	if r.broker == broker && r.To.Step == 0 && r.Cancelled.Step == 0 {
		r.Cancelled = moment
	}
}

// responses are the waits for the requests whose messages were delayed or dropped. A delayed
// response ends its wait when it is due, even if the producer has given up by then.
func (h history) responses(name Name) (all []Interval) {
	for _, r := range h.produceRequests(name) {
		if r.faulted {
			all = append(all, r.Interval)
		}
	}
	return all
}

func (h history) requestTimeouts(name Name) (all []Interval) {
	p := h.world.Producer(name.Of)
	if p == nil {
		return nil
	}
	timeout := api.Span(p.Client.Config.RequestTimeoutMS) * api.Millisecond
	for _, r := range h.produceRequests(name) {
		all = append(all, Interval{Node: p.ID, From: r.From, Config: "request.timeout.ms",
			Configured: timeout, To: Moment{r.From.At.Add(timeout), r.From.Step}})
	}
	return all
}

// remoteRequests calls do with the start of each read from remote storage, the time that one of its
// requests takes, and the broker's limit for that.
func (h history) remoteRequests(name Name, do func(from Moment, takes, limit api.Span)) {
	reads := h.at(name, event.RemoteRead, event.RemoteUnread)
	for moment, e := range h.events() {
		if !reads(e) || e.Why == why.StoreFails {
			continue
		}
		limit := api.Span(h.world.Broker(e.Peer).Config.RemoteWaitMS) * api.Millisecond
		takes := api.Span(eventview.RemoteUnread(e).RequestMS) * api.Millisecond
		waited := min(takes, limit)
		if e.Kind == event.RemoteRead {
			read := eventview.RemoteRead(e)
			takes = api.Span(read.TookMS/max(read.Requests, 1)) * api.Millisecond
			waited = api.Span(read.TookMS) * api.Millisecond
		}
		do(Moment{moment.At.Add(-waited), moment.Step}, takes, limit)
	}
}

func (h history) remoteReads(name Name) (all []Interval) {
	h.remoteRequests(name, func(from Moment, takes, _ api.Span) {
		all = append(all, Interval{From: from, To: Moment{from.At.Add(takes), from.Step}})
	})
	return all
}

func (h history) remoteWaits(name Name) (all []Interval) {
	h.remoteRequests(name, func(from Moment, _, limit api.Span) {
		all = append(all, Interval{From: from, To: Moment{from.At.Add(limit), from.Step},
			Config: "remote.fetch.max.wait.ms", Configured: limit})
	})
	return all
}
