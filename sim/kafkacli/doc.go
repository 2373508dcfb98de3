// Package kafkacli reads command lines of Kafka's tools and answers them from a simulated world.
//
//	pasted text ─ Parse ─▶ Command ─ Plan(world) ─▶ commands of sim/line, and the tool's output
//
// A change is only ever a list of ordinary commands, so a history and its link never hold a tool's
// line. An option is either honoured or an error. Addresses only select a simulated cluster, and no
// file is read. Like core, the package has no clock, I/O or dependence on map order.
package kafkacli
