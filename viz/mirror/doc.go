// Package mirror draws the sites that copy a partition from each other.
//
//	 _________ Site A _________________ takes writes _
//	| [shop] → [A][A][A][A][A][A]      → [billing]    |   a tile has the colour and the letter
//	|____________________2 only in A__________________|   of the site that first took it
//	   group offsets ◔   |↓|  mirror A → B
//	 _________ Site B ____________________ read-only _
//	| ┆    ┆   [A][A][A][A] ┆  ┆         ┆       ┆    |   each client has a place in both
//	|____________△ billing would resume here__________|
//
// All logs share one axis. It has tiles, which may stand for many records, or else a cell for each
// record that a lesson names. parts.go has the table of rows, and layout.go fits it once for a
// scene. The package decides nothing about Kafka: facts.go asks the core.
package mirror
