// Package compare tells whether two replicas of a partition give their readers the same.
//
//	topic-0/ of one broker ─┐   aligned by offset   ┌─► what may differ: cleaned at different
//	topic-0/ of another   ──┴───────────────────────┤   times, written anew, retention, epochs
//	                                                └─► what may not: a Divergence, with its name
//
// Both are read side by side. A record that only one of them has is no difference by itself: the
// other one may have been cleaned earlier. What counts is the newest record of its key that a
// reader of committed records gets. A replica that ends earlier is taken for what it will be when
// it has fetched the rest, so that a deletion which it can no longer hear of is told before a
// reader meets it.
//
// Invariants: of each log one batch is held at a time, and of the keys whose newest record is not
// the same yet at most Options.Keys; if there are more, the logs are read again for the others. Key
// and value are told as bytes; who prints them makes them visible.
//
// Markers decide which transactions are open, and the transaction indexes which are aborted. A
// batch past record.BatchLimit is left out, and so are the differences that this would invent.
//
// It opens no files and writes none.
package compare
