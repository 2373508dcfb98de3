// Package diskclean compacts a partition that is too large for memory.
//
// It holds no Kafka rules. core/log loads the partition through log.StoredFile, and cleaner.Stream
// makes the pass; this package supplies their reads, writes and goroutines within a memory budget.
//
// The core has no I/O errors, so a failed read or write unwinds to Run as a panic of a private
// type. All I/O happens on the goroutine that called Run.
package diskclean
