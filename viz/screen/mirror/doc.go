// Package mirror draws the sites that copy a partition from each other.
//
//	 _________ Site A _________________ takes writes _
//	| [shop] → [#1][#2][#3][#4][#5]    → [billing]    |   a tile is a record, under its offset
//	|____________________2 only in A__________________|
//	   group offsets ◔   |↓|  mirror A → B
//	 _________ Site B ____________________ read-only _
//	| ┆    ┆   [#1][#2][#3] ┆  ┆         ┆       ┆    |   each client has a place in both
//	|____________△ billing would resume here__________|
//
// All logs share one axis. It has a tile for every record, lengths where those are too many, or
// else a cell for each record that a lesson names. parts.go has the table of rows, and layout.go
// fits it once for a scene. The package decides nothing about Kafka: viz/parts/sitelogs asks the
// core, and diagram.go has the rows of the diagrams.
package mirror
