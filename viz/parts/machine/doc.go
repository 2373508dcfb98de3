// Package machine draws what stands around the picture of a machine: the moves without an object,
// and either a board with its dare, line, time bar and cards, or its counters and a list of dares.
package machine
