// Package requestlog reads the Produce requests of a run off its events: when each was sent, what
// the broker did with it, and whether the response came back.
package requestlog
