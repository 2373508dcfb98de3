package world

import "highwater/sim/chronicle"

// Notable is an event that is out of the ordinary, with its time and the facts of its moment.
type Notable = chronicle.Notable

// Sample holds the acknowledgements, consumer lag and smallest ISR of one second.
type Sample = chronicle.Sample

// Notables returns the latest notable events. Only the simulator may change them.
func (w *World) Notables() *chronicle.Events { return &w.notables }

// Samples returns the measurements of the last seconds. Only the simulator may change them.
func (w *World) Samples() *chronicle.Samples { return &w.samples }
