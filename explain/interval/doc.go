// Package interval finds what lasts in a trace: an outage, a tombstone's life, a request that
// waits, and the limits that they race. A lesson's stop names them in time=.
package interval
