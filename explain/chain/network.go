package chain

import (
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

// network explains what became of messages and connections.
func (f *finder) network(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.DroppedByCommand:
		if e.Kind == event.Faulted && !strings.HasPrefix(f.line(), "drop ") {
			return f.back(func(x *event.Event) bool {
				if x.Why == why.RecordFaultPending || x.Why == why.MemberFaultPending {
					return x.Node == e.Node || x.Node == e.Peer
				}
				if x.Why == why.RequestDropPending {
					return x.Node == e.Node && (x.Peer == 0 || x.Peer == e.Peer)
				}
				return x.Why == why.ResponseDropPending && x.Node == e.Peer &&
					(x.Peer == 0 || x.Peer == e.Node)
			})
		}
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Faulted && x.Msg == e.Msg && x.Why == e.Why
		})
	case why.DelayedByCommand:
		if !strings.HasPrefix(f.line(), "delay ") {
			return f.back(func(x *event.Event) bool {
				return x.Why == why.MemberFaultPending && (x.Node == e.Node || x.Node == e.Peer)
			})
		}
	case why.BehindLost:
		return f.back(func(x *event.Event) bool {
			return x.Node == e.Node && x.Peer == e.Peer && x.Msg < e.Msg &&
				(x.Kind == event.Faulted && x.Why == why.DroppedByCommand ||
					x.Kind == event.Lost && x.Why == why.LinkCut)
		})
	case why.LinkCut:
		return f.fault(why.LinkCutByCommand, e.Node, e.Peer)
	case why.ConnClosed:
		return f.closed(e.Node, e.Peer)
	case why.BrokerIsDown:
		return f.down(broker(e))
	case why.ConnNotMade, why.ConnectionRefused:
		return f.unreachable(e)
	case why.ConnClosedByClient:
		return f.overdue(e)
	case why.ConnClosedByBroker:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Refused && x.Node == e.Peer && x.Peer == e.Node
		})
	case why.ConnClosedByCommand:
		return f.here(func(x *event.Event) bool {
			return x.Kind == event.Faulted && x.Why == e.Why && between(x, e.Node, e.Peer)
		})
	case why.ConnectionLost, why.ConnReset:
		return f.closed(e.Node, e.Peer)
	case why.RequestOverdue:
		if e.Kind == event.ClientTimeout {
			return f.unanswered(e)
		}
		return f.overdue(e)
	}
	return Ref{}, false
}

// broker is the side of an event that is a broker.
func broker(e *event.Event) api.NodeID {
	if isClient(e.Node) {
		return e.Peer
	}
	return e.Node
}

// closed finds where the connection between two nodes was closed.
func (f *finder) closed(a, b api.NodeID) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		return x.Kind == event.Disconnected && between(x, a, b)
	})
}

// unreachable finds why no connection could be made: the broker is down, or the link is cut.
func (f *finder) unreachable(e *event.Event) (Ref, bool) {
	return f.back(func(x *event.Event) bool {
		return x.Kind == event.BrokerDown && x.Node == broker(e) ||
			x.Kind == event.Faulted && x.Why == why.LinkCutByCommand && between(x, e.Node, e.Peer)
	})
}

// overdue finds the request that was not answered in time; or, if a connection was given up before
// it stood, why it could not be made.
func (f *finder) overdue(e *event.Event) (Ref, bool) {
	if r, ok := f.here(func(x *event.Event) bool {
		return x.Kind == event.ClientTimeout && x.Node == e.Node && x.Peer == e.Peer
	}); ok {
		return r, true
	}
	return f.unreachable(e)
}

// unanswered finds why a request has no answer: it or its answer was lost, its answer says that the
// replicas were too slow, or something holds it up.
func (f *finder) unanswered(e *event.Event) (Ref, bool) {
	sent, ok := f.back(func(x *event.Event) bool {
		return x.Kind == event.Sent && x.D == 0 && x.B == e.A && x.Node == e.Node &&
			x.Peer == e.Peer
	})
	if !ok {
		return Ref{}, false
	}
	if r, ok := f.back(func(x *event.Event) bool {
		return x.Kind == event.Lost && x.B == e.A && between(x, e.Node, e.Peer)
	}); ok && sent.before(r) {
		return r, true
	}
	return f.back(func(x *event.Event) bool {
		if x.Kind != event.Faulted {
			return false
		}
		held := x.Why == why.DelayedByCommand && x.B == e.A || x.Why == why.ConnStalled ||
			x.Why == why.LinkCutByCommand
		return held && between(x, e.Node, e.Peer) || x.Why == why.FollowerSlowed
	})
}

func (r Ref) before(o Ref) bool {
	return r.Step < o.Step || r.Step == o.Step && r.Event < o.Event
}
