// Package history plays what was done to a real Kafka cluster on a simulated one, and compares what
// both leave behind.
//
//	steps.txt ── sentences ──▶ world.Command ──▶ sim ──▶ dump ─┐
//	NN-label.txt, what Kafka had at that place ────────────────────┴─▶ compared line by line
//
// A history is a folder: steps.txt says in regular sentences what was done and what came back, and
// the numbered files hold every replica, and the records of __cluster_metadata, at the places that
// steps.txt names. Lines before the first step state the Kafka version and the clusters' settings.
//
// Invariants: a sentence that the player does not know is an error, never left out; of what was
// recorded, only what depended on the wall clock or on chance is masked or skipped. A Report counts
// both kinds of line separately from equal ones.
//
// It does no I/O: whoever calls it reads the files.
package history
