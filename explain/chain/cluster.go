package chain

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

// cluster explains what the controller has decided: who may lead, who is in sync.
func (f *finder) cluster(e *event.Event) (Ref, bool) {
	if e.Why == why.AssignedToOthers {
		if r, ok := f.back(func(x *event.Event) bool {
			return x.Kind == event.Reassigned && x.C > 0 && samePart(x, e) // it was told to leave
		}); ok {
			return r, true
		}
		return f.back(func(x *event.Event) bool { // it left at once, and the epoch tells it
			return x.Kind == event.LeaderChanged && x.From == x.To && samePart(x, e)
		})
	}
	if e.Why == why.NobodyToPlaceOn {
		return f.back(func(x *event.Event) bool {
			return (x.Kind == event.Fenced || x.Kind == event.ShuttingDown) &&
				x.Node.Cluster() == e.Node.Cluster()
		})
	}
	switch e.Kind {
	case event.LeaderChanged:
		return f.here(func(x *event.Event) bool {
			return decision(x) || comesOrGoes(x) || x.Why == why.AssignedToOthers && samePart(x, e)
		})
	case event.ISRChanged:
		if e.Why == why.LeftWithBroker || e.Why == why.ElectedUnclean ||
			e.Why == why.ElectedLastKnown || e.Why == why.ElectedFromELR {
			return f.here(decision)
		}
	case event.Fenced, event.Unfenced, event.Registered, event.ShuttingDown, event.BrokerDown:
		return f.life(e)
	case event.ISRRefused, event.FetchRefused:
		return f.back(func(x *event.Event) bool {
			changed := x.Kind == event.LeaderChanged || x.Kind == event.ISRChanged
			return changed && samePart(x, e) || x.Kind == event.Fenced ||
				x.Kind == event.ShuttingDown
		})
	}
	return Ref{}, false
}

// gone explains what comes of a topic that was deleted, and of a log that its broker has given up.
func (f *finder) gone(e *event.Event) (Ref, bool) {
	if e.Kind == event.LogGone {
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Truncated && x.Node == e.Node && samePart(x, e)
		})
	}
	switch e.Why {
	case why.TopicDeleted, why.LogIsStray, why.MirrorTopicGone:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.TopicDeleted && x.Topic == e.Topic
		})
	}
	return Ref{}, false
}

// decision tells what the controller says of a broker.
func decision(x *event.Event) bool {
	switch x.Kind {
	case event.Fenced, event.Unfenced, event.ShuttingDown:
		return true
	}
	return x.Kind == event.Registered && x.Code == 0
}

func comesOrGoes(x *event.Event) bool {
	return x.Kind == event.BrokerDown || x.Kind == event.BrokerUp
}

// life explains how a broker came to where it is: it was cut off or taken down, has come back, or
// has asked to go.
func (f *finder) life(e *event.Event) (Ref, bool) {
	of := func(kinds ...event.Kind) (Ref, bool) {
		return f.back(func(x *event.Event) bool {
			for _, k := range kinds {
				if x.Kind == k && x.Node == e.Node {
					return true
				}
			}
			return false
		})
	}
	switch {
	case e.Why == why.SessionExpired:
		return f.back(func(x *event.Event) bool {
			return (x.Kind == event.BrokerDown || x.Kind == event.BrokerPaused) &&
				x.Node == e.Node ||
				x.Kind == event.Faulted && x.Why == why.LinkCutByCommand &&
					between(x, e.Node, api.Controller(e.Node.Cluster()))
		})
	case e.Why == why.ShutdownGranted:
		return of(event.ShuttingDown)
	case e.Kind == event.BrokerDown && e.Why == why.BrokerStopped:
		return of(event.Fenced)
	case e.Kind == event.Unfenced:
		return of(event.Registered, event.Fenced)
	case e.Why == why.SessionStillValid:
		return of(event.BrokerDown)
	case e.Kind == event.Registered:
		return of(event.BrokerUp)
	}
	return Ref{}, false
}
