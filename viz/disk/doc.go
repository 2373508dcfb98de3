// Package disk draws a partition as it lies on disk: in bytes, and along time.
//
//	events-0/                                             segment.bytes
//	00000000000000000000.log   1 044 420 B                     ┃
//	▐▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌▌    ┃
//	00000000000000000206.log   5 070 B   active                ┃
//	▐                                                          ┃
//
// A compacted log, or one whose lesson hides the byte scale, is equal cells grouped by segment,
// with consumers as pointers under them (grid.go). Otherwise:
//
// Files draws every file as long as its bytes, on one scale, against the wall that it may not pass.
// Ages draws them along time, on their way to the moment at which retention takes them. Calendar
// draws the life of a tombstone. Checklist sets beside the files what keeps the cleaner from them,
// Index the indexes of a file with the way of a search, Settings the places where a setting may
// stand, and Start what a broker reads when it starts. All are resolved between the worlds before
// and after a step and hold no rule of Kafka: what is written is written as a whole, and a file
// jumps from one name to the next.
//
// At a stop with a subject (subject*.go), only that has colour and labels, and the other parts are
// drawn by name.
package disk
