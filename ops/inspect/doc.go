// Package inspect tells what is in real files of a partition and what is wrong with them.
//
//	topic-0/  ──►  scanner ──► batches ──►  offsets, CRCs, records, producers, transactions
//	  .log                        │
//	  .index .timeindex .txnindex ┴──►  each entry against the batch that it names
//	  .snapshot, leader-epoch-checkpoint, partition.metadata, .swap, .cleaned, .deleted
//	                                    ──►  Report: tables, findings, what a broker would do
//
// A Report is read from the files themselves, batch by batch, the way FileLogInputStream,
// LogSegment.recover and the index classes read them. Expect prints what loading the directory
// gives, in the form of recorded cases.
//
// Invariants: files are read through a window that grows only as far as there are bytes, so a
// segment of any size takes the same memory; a loop over a file always advances; a damage carries
// its file, its byte and what a broker does about it. Nothing is ever written.
//
// It opens no files: whoever calls it hands over readers.
//
// A page in the browser reads files that somebody drops on it in the same way, in a worker: each
// File wraps the browser's one, and its ReadAt asks for a slice of it (in a worker a FileReaderSync
// answers at once). The names of Go and of the page then stand for the same bytes, and a partition
// of any size takes a few megabytes. What to call, from the first look to the last:
//
//   - Directory gives the Report: segments, findings, producers. To draw something sooner, call it
//     for the files of the last segment alone, with Options.Partial.
//   - NewReader gives the batches of one segment, one after the other, and the records of those
//     that are looked at; where they lie in the file stands in Entry.Position.
//   - Listing, Contents and Lines give what the command line prints, line by line.
//   - Outline gives a log for core/cleaner, which says how far it could be cleaned and why not.
//   - ops/compare takes two directories as they are, core/payload the records of Kafka's topics.
//
// Between two calls the worker can report progress, and stop. ReadAt may return an error to stop
// within one: the file then counts as one that cannot be read.
package inspect
