package inset

import (
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The sizes that diagrams share, in points.
const (
	LabelHeight, Gap = 19, 6
	// The heights of a row of a list.
	RowHeight, RowLeast = 28, 20
	// CellInset is the space between a named record and the edge of its segment or batch.
	CellInset = 3
)

// The ranks of diagrams under a log: close to its files, or after its gauges.
const NearFiles, Last = 90, 110

// Diagram is a picture of something that is not a cluster. It lets the stage keep room for it
// without knowing what it draws.
type Diagram struct {
	// Name is that of its part.
	Name string
	Rank int
	// Replaces, if set, reports whether it takes the place of the log. It has no other.
	Replaces func(*logfiles.Log) bool
	// Room, if set, is what it needs. It is zero if it shows nothing.
	Room func(*Canvas) stage.Room
	// Fit, if set, changes files that are drawn in bytes.
	Fit func(*Canvas, *stage.Shelf)
	// Draw gets its room, which may be empty.
	Draw func(*Canvas, draw.Box)
	// IsOptional lets a small stage drop it without a warning, unless this says otherwise.
	IsOptional func(*logfiles.Log) bool
}

// IsNamed reports whether the diagram is dropped last.
func (d *Diagram) IsNamed(files *logfiles.Log) bool {
	return d.IsOptional == nil || !d.IsOptional(files)
}

// Canvas is a log that the stage has painted.
type Canvas struct {
	ui.Kit
	*logfiles.Log
	stage.Places
}

// Unpainted is a log that has no places yet, on a stage of some width. It serves for measuring.
func Unpainted(files *logfiles.Log, width float32) *Canvas {
	return &Canvas{Kit: ui.Kit{T: files.In.Theme}, Log: files,
		Places: stage.Places{Inner: draw.Box{W: width - 2*Gap}, Px: stage.LabelPx(width)}}
}

// Shown draws what is there in part half transparent.
func (c *Canvas) Shown(presence float32, paint func()) {
	switch {
	case presence <= 0:
	case presence < 1:
		c.Faded(presence*0.99, paint)
	default:
		paint()
	}
}

// Write sets one line on the layer of labels.
func (c *Canvas) Write(b draw.Box, text string, w draw.Words) {
	c.At(draw.Labels, func() { c.TextIn(b, text, w) })
}

// DrawCell draws one of the stage's in a box.
func (c *Canvas) DrawCell(cell stage.Cell, b draw.Box) {
	cell.Draw(c.Kit, stage.Slot{Column: b, Box: b, Px: c.Px}, nil)
}

// Offer lets a file be selected in a box, and rings it if it is.
func (c *Canvas) Offer(f *logfiles.File, b draw.Box) {
	tip := f.Name() + " · " + i18n.Bytes(c.In.Lang, f.Size)
	c.Hit(draw.Hit{Box: ui.Target(b), Line: c.Selecting(f.Base), Tip: tip, Say: tip})
	nodeview.Ring(c.Kit, b.Inset(-2), c.Selects(view.SelectSegment, f.Base))
}
