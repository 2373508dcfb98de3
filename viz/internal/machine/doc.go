// Package machine draws what stands under the picture of a machine: its settings and the moves
// without an object, its counters, and its dares.
package machine
