// Package counterpart finds what has become, in another run, of a record that one run has damaged.
//
// A record is known by its key and value, because its offset may differ between the runs. If
// another record near it looks the same, in either run, nothing is claimed about it.
//
// Like core, the package has no clock, goroutines, floats, I/O or dependence on map order.
package counterpart
