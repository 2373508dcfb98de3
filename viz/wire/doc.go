// Package wire draws the producer screen: a time diagram of one producer's requests, their
// responses, and what the leaders of up to two partitions write.
//
//	Producer  [#42 paid]      ░░░░░░ timeout  [#42 paid]
//	  time →        ╲   ✕     ░30 s░                ╲   ↗
//	Broker 1      [#42 paid]  ░░░░░░              [#42 paid]
//
// Optional parts stand in rows under it. Tables has what the diagram leaves out: the state of each
// batch and connection, the brokers' decisions, and the order sent against the order read.
// Nothing says what will happen.
package wire
