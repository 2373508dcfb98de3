// Package inspector shows real files of a partition: from all its segments down to one byte.
//
//	files ──Open──▶ Desk ──Do("batch 89")──▶ Scene ──Frame──▶ draw.Frame
//	                 ▲                                            │
//	                 └────────── hits whose meaning is a line ◀───┘
//
// Long readings run beside the desk, in pieces. A Scene is what lies on it as plain data; the frame
// follows from that, the size, the theme and the language. What a pointer rests on and what is
// chosen light up everywhere: the record in the table, its bytes, the names of its fields and the
// sentence beside them.
//
// It decides nothing about a log: package inspect says what is wrong, package cleaner what goes.
package inspector
