// Package wire draws the producer screen: one producer's requests, their responses, and what the
// leaders of up to two partitions remember and write.
//
//	shop       [alice paid] no response for 30 s [alice paid]
//	time →            ╲  ✕                              ╲  ↗
//	Broker 1         (seq 0) ═══════ seen before ═════ (seq 0)
//	log           [alice paid]                           ┴
//
// A plot puts the history into columns, and what is written into the places of a log, side by side.
// A layout fits the plots of all a scene's stops, and a diagram draws one moment. Tables has what
// the diagram leaves out: the state of each batch and connection, the brokers' decisions, and the
// order sent against the order read.
package wire
