package sim

import (
	"highwater/core/event"
	"highwater/sim/network"
	"highwater/sim/world"
)

// Choice is something that may happen now: the message in front of a pipe arrives, a connection
// stands or is reset, or the alarm that is set for the earliest moment rings.
type Choice struct {
	Wire  network.Due // What is Nothing for an alarm
	Alarm world.Alarm
}

// Enabled are the things that may happen next in a world whose messages and nodes take their time:
// a pipe keeps its order and clocks run alike, everything else may come in any order.
func Enabled(w *world.World) []Choice {
	s := step{w: w}
	heads := w.Net.Heads()
	out := make([]Choice, 0, len(heads)+1)
	for _, d := range heads {
		out = append(out, Choice{Wire: d})
	}
	if i := s.firstAlarm(); i >= 0 {
		out = append(out, Choice{Alarm: w.Alarms[i]})
	}
	return out
}

// Fire lets a choice happen in the world and returns what came of it. The clock moves on to the
// moment of the choice, and never back.
func Fire(w *world.World, c Choice) []event.Event {
	s := step{w: w, uncounted: true}
	defer s.scheduleMembers()
	if c.Wire.What != network.Nothing {
		w.Now = max(w.Now, c.Wire.At)
		s.falls(c.Wire)
		return s.events
	}
	w.Now = max(w.Now, c.Alarm.At)
	s.ring(c.Alarm)
	return s.events
}
