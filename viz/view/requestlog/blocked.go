package requestlog

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// Blocked is a call of send that could not put its record into a batch at once.
type Blocked struct {
	producer.Call
	Client api.NodeID
	// From and Until are steps. Until is 0 if the call still blocks at the end of the run.
	From, Until int
	// Lost is set if it ended without a batch.
	Lost bool
}

// blocking follows the calls that block.
func (l *Log) blocking(e *event.Event, step int, after func() *world.World) {
	waits := func(b Blocked) bool { return b.Client == e.Node && b.Until == 0 }
	send := eventview.Send(e).Number
	same := func(b Blocked) bool { return waits(b) && int64(b.Send) == send }
	switch e.Kind {
	case event.ClientBlocked:
		p := cluster.Producer(after(), e.Node)
		if p == nil || slices.ContainsFunc(l.Blocked, same) {
			return
		}
		for _, call := range p.Client.Calls {
			if int64(call.Send) == send {
				l.Blocked = append(l.Blocked, Blocked{Call: call, Client: e.Node, From: step})
			}
		}
	case event.ClientAppended, event.SendDone, event.ClientGone:
		for i, b := range l.Blocked {
			if same(b) || waits(b) && e.Kind == event.ClientGone {
				l.Blocked[i].Until, l.Blocked[i].Lost = step, e.Kind != event.ClientAppended
			}
		}
	}
}
