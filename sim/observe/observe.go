package observe

import (
	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/network"
	"highwater/sim/world"
)

// Happening is one cause and its immediate effects. A step of a trace may hold thousands, and tells
// only some of their events. No time passes within a happening, and happenings never overlap.
type Happening struct {
	// Step is the step of the trace, and Index counts its happenings from 0. Both are the same in
	// every replay of a timeline.
	Step, Index int
	At          api.Time
	// Cause is a command, a timer, or the arrival or loss of Message.
	Cause event.Cause
	// Resumed marks a later part of a command that lets time pass, such as its second record or the
	// end of a wait.
	Resumed bool
	// Message is nil unless it is the cause. Its Lost is why.None if it arrived.
	Message *network.Message
	// Events include those that the trace hides.
	Events []event.Event
	// Decisions have what the events leave out, in the order in which they were made.
	Decisions []decision.Report
	// Sent are the messages that left. Each has the same ID when it arrives or is lost.
	Sent []network.Message
	// Served are the requests that a server began to handle. A request is served later than it
	// arrives if it waits behind another one, or at a paused broker.
	Served []network.Message
	// Dropped are the messages lost without travelling: unread requests of a connection that was
	// reset, and responses, with no ID, to a closed one.
	Dropped []network.Message
}

// Observer collects the happening that is under way. The methods that the simulator calls do
// nothing on a nil Observer, which is what every run but a replay has.
type Observer struct {
	World         *world.World
	Before, After func(Happening, *world.World)

	current Happening
	decided decision.Log
	open    bool
	command event.Cause
	clock   bool
}

// BeginStep starts a step that belongs to a command, or to the running clock.
func (o *Observer) BeginStep(step int, command event.Cause, clock bool) {
	o.current, o.command, o.clock = Happening{Step: step}, command, clock
}

// EndStep reports the last happening even if it is empty, because its world is the step's.
func (o *Observer) EndStep() {
	if !o.open {
		o.Resume()
	}
	o.report()
}

// Begin starts a happening. The previous one must have ended before the clock moved.
func (o *Observer) Begin(cause event.Cause, m *network.Message) {
	if o != nil {
		o.begin(Happening{Cause: cause, Message: m})
	}
}

// Resume attributes what follows to the command.
func (o *Observer) Resume() {
	if o != nil && (!o.open || o.current.Cause.Kind != event.CauseLine) {
		o.End()
		o.begin(Happening{Cause: o.command, Resumed: true})
	}
}

func (o *Observer) begin(h Happening) {
	h.Step, h.Index, h.At = o.current.Step, o.current.Index, o.World.Now
	o.current, o.open = h, true
	o.Before(h, o.World)
}

// End reports the happening under way, unless it is a command that resumed and did nothing.
func (o *Observer) End() {
	if o == nil || !o.open {
		return
	}
	if h := &o.current; !h.Resumed || len(h.Events)+len(h.Sent)+len(h.Served)+len(h.Dropped) > 0 {
		o.report()
	}
	o.open = false
}

// Decisions is where the nodes report. It is nil for a nil Observer.
func (o *Observer) Decisions() *decision.Log {
	if o == nil {
		return nil
	}
	return &o.decided
}

func (o *Observer) report() {
	o.current.Decisions, o.decided = o.decided, nil
	o.After(o.current, o.World)
	o.current.Index++
	o.open = false
}

// Fired names the timer, which a controller knows only once it has acted.
func (o *Observer) Fired(timer event.TimerKind) {
	if o != nil {
		o.current.Cause.Timer = timer
	}
}

// Emitted notes an event. The waits of which a clock step is made are nobody's commands.
func (o *Observer) Emitted(e *event.Event) {
	if o != nil && (!o.clock || e.Kind != event.Waited) {
		o.current.Events = append(o.current.Events, *e)
	}
}

// Sent notes a message that leaves.
func (o *Observer) Sent(m *network.Message) {
	if o != nil {
		o.current.Sent = append(o.current.Sent, *m)
	}
}

// Served notes a request that a server begins to handle.
func (o *Observer) Served(m *network.Message) {
	if o != nil {
		o.current.Served = append(o.current.Served, *m)
	}
}

// Dropped notes a message that is lost without travelling.
func (o *Observer) Dropped(m *network.Message, reason why.Why) {
	if o != nil {
		lost := *m
		lost.Lost = reason
		o.current.Dropped = append(o.current.Dropped, lost)
	}
}
