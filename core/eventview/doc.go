// Package eventview names the numbers of an event.
//
// All kinds of event.Event share the fields A to D, so that an event stays flat and comparable. A
// view is a small struct that holds those of one kind, or of one reason, under their names:
//
//	if eventview.Message(e).IsResponse { … }
//	s.emit(eventview.TrafficSetFields{EveryMS: 500}.Event(event.Event{Node: producer}))
//
// A view does not check the kind: its caller does. It names only what some caller needs, and the
// compiler inlines it. A few views name another field that a kind uses for a purpose of its own.
//
// The views are generated from views.txt. Outside this package, tests/style refuses the raw fields.
package eventview

//go:generate go run ./gen
