// Package sim moves a world: it picks what happens next, hands it to a node, and carries out what
// the node asks for.
//
//	Do(run, command) ────────────┐                     ┌─ broker.Handle, OnResponse, Tick
//	soonest of wire and alarms ──┼─▶ one cause ─▶ node ─┼─ controller.Handle, Tick
//	Fire(world, choice) ─────────┘                     └─ producer: Send, RunOnce, OnResponse
//	                                                        │ effects
//	                                network.Send, alarms ◀──┴──▶ event.Step: events with reasons,
//	                                                             broken invariants
//
// A step is one cause with everything that follows from it at once. Time passes only inside a wait
// or a burst; then what is due happens in the order (time, age). Enabled says what may happen next
// in any order, and Fire makes it happen: that is all a search over schedules needs.
//
// Invariants: equal runs and equal commands give equal steps; a command that cannot be done returns
// an error and changes nothing; every loop is bounded, and a limit that is hit is said.
//
// It knows no rule of the log, a broker, the controller or a client: they decide, sim carries.
package sim
