package interval

import (
	"highwater/core/event"
	"highwater/sim/world"
)

func (h history) outages(name Name) []Interval {
	return h.pair(pairing{perNode: true, starts: h.at(name, event.BrokerDown, event.BrokerPaused),
		ends: h.at(name, event.BrokerUp, event.BrokerResumed)})
}

func (h history) fencings(name Name) []Interval {
	return h.pair(pairing{perNode: true,
		starts:  h.at(name, event.BrokerDown, event.BrokerPaused),
		ends:    h.at(name, event.Fenced),
		cancels: h.at(name, event.BrokerUp, event.BrokerResumed)})
}

func readBrokerSession(v *Interval, w *world.World) {
	v.readDeadline(w, world.BrokerFencing)
	registration := w.Clusters[v.Node.Cluster()].Image().Broker(v.Node)
	if registration != nil && registration.Fenced && !v.To.Known(v.From.Step) {
		v.To = v.From // a controlled shutdown is fenced before the broker stops
	}
}

// outagesUntilCleaner end when any broker's cleaner next tries a pass.
func (h history) outagesUntilCleaner(name Name) []Interval {
	return h.pair(pairing{starts: h.at(name, event.BrokerDown, event.BrokerPaused),
		ends: func(e *event.Event) bool {
			return e.Kind == event.CleanStarted || e.Kind == event.CleanSkipped
		},
		cancels: h.at(name, event.BrokerUp, event.BrokerResumed)})
}
