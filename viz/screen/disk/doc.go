// Package disk draws a partition as it lies on disk: in bytes, and along time.
//
//	Broker 1  events-0                                    segment.bytes
//	00000000000000000000.log   1 044 420 B                     ┃
//	▐▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌    ┃
//	00000000000000000206.log   active   5 070 B                ┃
//	▐                                                          ┃
//
// A compacted log, or one without the part byte-scale, is cells grouped by segment, with consumers
// as pointers under them (grid.go). Otherwise:
//
// Files draws every file as long as its bytes, on one scale, against the wall that it may not pass.
// Calendar draws them along time, on their way to the moment at which retention takes them, or the
// life of a tombstone. Checklist sets under the files what keeps the cleaner from them, Index the
// indexes of a file with the way of a search, Settings the places where a setting may stand, and
// Start what a broker reads when it starts. All are resolved between the worlds before and after a
// step and hold no rule of Kafka: what is written is written as a whole, and a file jumps from one
// name to the next.
//
// Only the stop's subject has full colour (follow.go). A scene is laid out once, from the table of
// parts in layout.go. If its cast has several topics, each gets a box with the same layout.
package disk
