package chain

import (
	"highwater/core/event"
	"highwater/core/why"
)

// evidence explains what replicas know of each other's logs: who has said what, and who has not.
func (f *finder) evidence(e *event.Event) (Ref, bool) {
	switch e.Why {
	case why.LimitsAnnounced:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LimitsRaised && x.Node == e.Peer && samePart(x, e)
		})
	case why.CleanElsewhere:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LimitsRaised && x.Node != e.Node && samePart(x, e)
		})
	case why.CleanEverywhere:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.CleanBelow && x.A == e.A && samePart(x, e) // the least of all
		})
	case why.TombstonesHeld, why.MarkersHeld, why.ReportMissing:
		if r, ok := f.away(e); ok {
			return r, true
		}
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.CleanBelow && x.Node == e.Peer && samePart(x, e)
		})
	}
	if e.Kind == event.CleanBelow {
		if r, ok := f.here(func(x *event.Event) bool {
			return x.Kind == event.CleanStarted && x.Node == e.Node && samePart(x, e)
		}); ok {
			return r, true
		}
		// Nothing was cleaned: the log has only got longer, or began later.
		return f.back(func(x *event.Event) bool {
			return (x.Kind == event.Appended || x.Kind == event.LogStartMoved) && samePart(x, e)
		})
	}
	return Ref{}, false
}

// away finds why the replica that keeps a limit cannot go on: its broker went down and has not come
// back.
func (f *finder) away(e *event.Event) (Ref, bool) {
	r, ok := f.back(func(x *event.Event) bool {
		return comesOrGoes(x) && x.Node == e.Peer || x.Kind == event.BrokerPaused &&
			x.Node == e.Peer || x.Kind == event.BrokerResumed && x.Node == e.Peer
	})
	if !ok {
		return Ref{}, false
	}
	kind := f.event(r).Kind
	return r, kind == event.BrokerDown || kind == event.BrokerPaused
}
