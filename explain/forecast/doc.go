// Package forecast answers questions about one partition of a reader's topic: how long records
// stay, how large the log gets, when a delete takes effect, and how long a reader can be away.
//
// An answer leads with a guarantee, which guarantee.go derives from Kafka's rules and which holds
// under any workload. withheld.go says where a setting that is not modelled voids it.
//
//	Topic ──▶ plan ──▶ run ──▶ observation ──▶ typical range
//	topic.go  plan.go  run.go  observe.go      typical.go
//
// Typical ranges are measured. A run writes to the log of a simulated broker, lets the broker's own
// timers run retention and the cleaner, and reads its events. A plan only chooses how long to run
// and how many bytes one simulated record stands for; timers are never scaled.
//
// The package is deterministic, uses integers only and does no I/O.
package forecast
