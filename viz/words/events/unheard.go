package events

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/sim/world"
)

// IsUnheardStop reports whether an event is a mirror's stop that the coordinator has written, and
// the leader has yet to learn of. Until then, the leader accepts no writes.
func IsUnheardStop(w *world.World, e *event.Event) bool {
	if e.Kind != event.MirrorState || mirror.State(e.To) != mirror.Stopped {
		return false
	}
	_, r := w.ActiveLeader(e.Node.Cluster(), api.TP{Topic: e.Topic, Partition: e.Part})
	return r != nil && r.Mirror != nil && r.Mirror.State == mirror.Stopping
}
