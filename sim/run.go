package sim

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim/check"
	"highwater/sim/observe"
	"highwater/sim/world"
)

// Run is a world on its way, with the bookkeeping of how it got there, which is not a part of it:
// two worlds are equal or not whatever led to them.
type Run struct {
	W    *world.World
	Wait Wait
	// Err says that a command was cut short by its limit. The world is then no result, and the run
	// cannot go on.
	Err error
	// Steps made so far, and the chain of their hashes.
	Steps int
	Chain uint64
	// Sent is about how many bytes all records take that lines have asked for so far.
	Sent int64
	// Work counts what the simulator has done, in units of about a microsecond, so that a timeline
	// knows which steps are dear to run again.
	Work int64
	// History remembers what was acknowledged, what could be read, and who led.
	History check.History
	// Observer is nil unless sim/trace plays steps again to look inside them. A clone has none.
	Observer *observe.Observer
	// Pulse, unless it is nil, is told the time before each timer or message. A clone has none.
	Pulse func(api.Time)

	// waits are the members' current waits, which have been reported. Clones share the list.
	waits []event.Event
}

// Wait is the wait that is going on.
type Wait struct {
	Kind world.WaitKind
	// From is when it began, and Until its end or limit.
	From, Until api.Time
	// Line is the command.
	Line string
	// Fell counts what has fallen due since it began.
	Fell int
	lull lull
}

// NewRun is a run before its first step.
func NewRun() *Run { return &Run{W: world.New()} }

// Clone returns a run that goes on by itself.
func (r *Run) Clone() *Run {
	c := *r
	c.Observer, c.Pulse = nil, nil
	c.W, c.History = r.W.Clone(), r.History.Clone()
	return &c
}
