// Package logview draws the parts of a log, so that a record looks the same on every screen. It
// knows no world and no language: the caller lays out the boxes and supplies the words.
//
//	  0      1      2          Offset, outside the cell
//	[alice][ bob ][carol]      Cell on a Track; the colour means the key
//	[ 100 ][ 250 ][  ∅  ]
//	       △      ▲ billing    Pointer: the committed offset and the position
//
// A screen that has a view.Input takes the cell from it, which also fills the legend:
//
//	c := in.Cell(topic, record)
//	c.Marks |= logview.Unreadable
//	in.DrawCell(k, c, column)
//
// Any other caller fills in a Cell:
//
//	logview.Cell{Key: "alice", Value: "100", Tint: k.T.Key(0)}.Draw(k, column)
//	logview.Offset(k, above, 7, 8, theme.Small)
//	logview.Pointer{X: column.X, Label: "billing"}.Draw(k, below)
//
// Cell.Width says how wide a column must be for the whole key and value. Click targets are the
// caller's.
package logview
