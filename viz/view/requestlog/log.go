package requestlog

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// Moment is an event of a run. The zero Moment never comes.
type Moment struct {
	Step, Event int
	At          api.Time
}

// Request is one attempt to write one batch.
type Request struct {
	Client, Broker api.NodeID
	api.TP
	// Batch is unique within one Life of the client, counted from 1.
	Batch api.BatchID
	Life  int32
	// ProducerID and the sequences are -1 without idempotence.
	ProducerID                  int64
	FirstSequence, LastSequence int32
	// Previous is the index of the batch's previous attempt, or -1.
	Previous int
	// ByHand is set for a batch of the raw command, which has neither a client nor messages.
	ByHand bool
	// Named are the records of such a batch, if its command lists them.
	Named []world.KeyValue
	// LogEnd is where the broker's log ended when the request was sent.
	LogEnd int64
	// Message and Response are the IDs of the two messages.
	Message, Response int64

	Sent, Arrived, Handled, Answered, Returned, Lost Moment
	// Verdict is the Appended, Duplicate or Refused event of Handled.
	Verdict event.Event
	// Code is the error in the response.
	Code errcode.Code

	connection int64
	id         api.RequestID
	part       int
}

// Kind is what a Mark records.
type Kind uint8

// The kinds of marks.
const (
	Sent    Kind = iota
	Arrived      // at the broker; and again when the broker takes the request up
	Ended        // the response has returned, or one of the two messages is lost
	TimedOut
	Disconnected // with requests in flight
	GaveUp
	Crashed
	Restarted
)

// Mark is something that happened to a request or to its client.
type Mark struct {
	Moment
	Kind   Kind
	Client api.NodeID
	// Request is an index into Log.Requests, for the kinds up to Ended.
	Request int
	// Cause is the client's event, for the other kinds.
	Cause event.Event
}

// Log is the requests of a run, and the marks in the order in which they happened.
type Log struct {
	Requests []Request
	Marks    []Mark
	Blocked  []Blocked

	open   []int // the requests that have a message in the network
	active int64 // the connection of the step's latest arrival or response
	lives  map[api.NodeID]int32
}

// Read takes in the next step. after returns the world that it leaves.
func (l *Log) Read(step *event.Step, after func() *world.World) {
	l.active = 0
	for i := range step.Events {
		e, now := &step.Events[i], Moment{Step: step.N, Event: i, At: step.At}
		switch e.Kind {
		case event.Sent:
			l.sent(e, now, after)
		case event.Arrived, event.Lost:
			l.travelled(e, now)
		case event.Appended, event.Duplicate, event.Refused:
			if step.Cause.Kind == event.CauseLine && strings.HasPrefix(step.Cause.Line, "raw ") {
				l.byHand(e, now, after(), namedRecords(step.Cause.Line))
			} else {
				l.handled(e, now, after)
			}
		default:
			l.clientEvent(e, now)
			l.blocking(e, step.N, after)
		}
	}
	l.open = slices.DeleteFunc(l.open, func(i int) bool {
		r := &l.Requests[i]
		return cluster.MessageNamed(after(), max(r.Message, r.Response)) == nil
	})
}

func (l *Log) sent(e *event.Event, now Moment, after func() *world.World) {
	if api.RequestKind(eventview.Message(e).APIKey) != api.Produce {
		return
	}
	m := cluster.MessageNamed(after(), e.Msg)
	switch {
	case m == nil: // it has come and gone within one step
	case m.Answer:
		l.answered(m, now)
	case m.From.IsClient():
		for part := range m.Request.Parts {
			l.add(m, part, now, after())
		}
	}
}

func (l *Log) add(m *cluster.Message, part int, now Moment, w *world.World) {
	p := &m.Request.Parts[part]
	r := Request{Client: m.From, Broker: m.To, TP: p.TP, Batch: p.Batch, Life: l.lives[m.From],
		ProducerID: -1, FirstSequence: -1, LastSequence: -1, Previous: -1, Message: m.ID, Sent: now,
		connection: m.Conn, id: m.Request.ID, part: part}
	if p.Data.ProducerID >= 0 {
		r.ProducerID = p.Data.ProducerID
		r.FirstSequence, r.LastSequence = p.Data.BaseSequence, p.Data.LastSequence()
	}
	if log := cluster.Log(w, m.To, p.Topic, p.Partition); log != nil {
		r.LogEnd = log.EndOffset
	}
	for i := len(l.Requests) - 1; i >= 0 && r.Previous < 0; i-- {
		old := &l.Requests[i]
		if old.Client == r.Client && old.Life == r.Life && old.Batch == r.Batch {
			r.Previous = i
		}
	}
	l.open = append(l.open, len(l.Requests))
	l.Requests = append(l.Requests, r)
	l.mark(Sent, len(l.Requests)-1, now)
}

func (l *Log) mark(kind Kind, request int, now Moment) {
	l.Marks = append(l.Marks,
		Mark{Moment: now, Kind: kind, Client: l.Requests[request].Client, Request: request})
}

func (l *Log) answered(m *cluster.Message, now Moment) {
	for _, i := range l.open {
		r := &l.Requests[i]
		if r.connection == m.Conn && r.id == m.Request.ID && r.part < len(m.Response.Parts) {
			r.Response, r.Answered, r.Code = m.ID, now, m.Response.Parts[r.part].Code
			l.active = m.Conn
		}
	}
}

// travelled notes the end of a message's way.
func (l *Log) travelled(e *event.Event, now Moment) {
	for _, i := range l.open {
		switch r := &l.Requests[i]; {
		case e.Msg == 0 || e.Msg != r.Message && e.Msg != r.Response:
		case e.Kind == event.Lost:
			r.Lost = now
			l.mark(Ended, i, now)
		case e.Msg == r.Response:
			r.Returned = now
			l.mark(Ended, i, now)
		default:
			r.Arrived, l.active = now, r.connection
			l.mark(Arrived, i, now)
		}
	}
}

// handled gives a verdict to the request that the broker has taken up. A broker takes the requests
// of one connection in order, each after it has answered the one before. If several connections
// have one ready, it is the one that was last active in this step, or else the oldest.
func (l *Log) handled(e *event.Event, now Moment, after func() *world.World) {
	chosen, busy := -1, map[int64]int64{} // by connection: the message in work
	for _, i := range l.open {
		r := &l.Requests[i]
		if r.Client != e.Peer || r.Broker != e.Node || r.Arrived.Step == 0 || r.Answered.Step > 0 {
			continue
		}
		if message, taken := busy[r.connection]; taken && message != r.Message {
			continue
		}
		finishes := r.Handled.Step > 0 && cluster.MessageNamed(after(), r.Message) == nil
		if !finishes {
			busy[r.connection] = r.Message
		}
		if r.Topic != e.Topic || r.Partition != e.Part {
			continue
		}
		if finishes && e.Kind == event.Refused {
			return // an error after the append
		}
		if r.Handled.Step == 0 && (chosen < 0 || r.connection == l.active) {
			chosen = i
		}
	}
	if chosen >= 0 {
		l.Requests[chosen].Handled, l.Requests[chosen].Verdict = now, *e
		l.mark(Arrived, chosen, now)
	}
}

// namedRecords lists the records of a command that has run, and is therefore valid.
func namedRecords(text string) []world.KeyValue {
	parsed, _ := line.Parse(text)
	command, _ := parsed.Command()
	return command.Records
}

func (l *Log) byHand(e *event.Event, now Moment, w *world.World, named []world.KeyValue) {
	r := Request{Broker: e.Node, TP: api.TP{Topic: e.Topic, Partition: e.Part}, ByHand: true,
		ProducerID: -1, FirstSequence: -1, LastSequence: -1, Previous: -1,
		Verdict: *e, Code: e.Code, Named: named,
		Sent: now, Arrived: now, Handled: now, Answered: now, Returned: now}
	if log := cluster.Log(w, e.Node, e.Topic, e.Part); log != nil {
		r.LogEnd = log.EndOffset
	}
	l.Requests = append(l.Requests, r)
	l.mark(Sent, len(l.Requests)-1, now)
	l.mark(Ended, len(l.Requests)-1, now)
}

func (l *Log) clientEvent(e *event.Event, now Moment) {
	mark := Mark{Moment: now, Client: e.Node, Cause: *e}
	var last *Mark // of the same client, in the same step
	if n := len(l.Marks); n > 0 && l.Marks[n-1].Step == now.Step && l.Marks[n-1].Client == e.Node {
		last = &l.Marks[n-1]
	}
	switch {
	case e.Kind == event.ClientTimeout:
		mark.Kind = TimedOut
	case e.Kind == event.ClientDisconnected && eventview.ClientDisconnected(e).LostRequests > 0 &&
		(last == nil || last.Kind != TimedOut):
		mark.Kind = Disconnected
	case e.Kind == event.ClientFailed && (last == nil || last.Kind != GaveUp):
		mark.Kind = GaveUp
	case e.Kind == event.ClientGone:
		mark.Kind = Crashed
	case e.Kind == event.ClientMade:
		if l.lives == nil {
			l.lives = map[api.NodeID]int32{}
		}
		l.lives[e.Node]++
		if last != nil && last.Kind == Crashed {
			last.Kind = Restarted
			return
		}
		if l.lives[e.Node] == 1 {
			return
		}
		mark.Kind = Restarted
	default:
		return
	}
	l.Marks = append(l.Marks, mark)
}
