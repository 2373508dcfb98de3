package layers

import (
	"highwater/core/log"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
)

// addFiledCells is addCells for a log in segments. Its files count what a pile holds, and say what
// the cleaner has passed.
func (b *draft) addFiledCells() {
	files, columns := b.lane.files, b.columns.Cols
	for i, c := range columns {
		isQuiet := b.columns.IsQuiet(i)
		isPlayed := files.Sweep == nil && c.From >= files.After.EndOffset-strip.RecordsMost &&
			c.From >= files.After.LogStart
		switch count, first := files.Held(columns, i); {
		case b.hasLeftDisk(c.From):
		case !b.isAlone && !isQuiet && isPlayed:
			b.addColumn(c)
		case c.From >= files.After.EndOffset || files.Offered(c.From) <= 0:
		case count == 0:
			b.addFiled(files.Removed(c, isQuiet), c)
		case isQuiet:
			b.addFiled(files.Quiet(c, count, first), c)
		case b.isAlone:
			b.addFiled(files.Present(first), c)
		default:
			b.addFiled(b.record(first), c)
		}
	}
	b.log.Cursors = append(b.log.Cursors, files.CleanerAmong(columns)...)
}

func (b *draft) addFiled(cell stage.Cell, c stage.Column) {
	cell.Column = c
	if done := b.lane.files.Offered(c.From); done < 1 {
		cell.Motion = stage.Motion{Kind: stage.Arrives, Done: done}
	}
	b.log.Cells = append(b.log.Cells, cell)
}

// stagedCells are those of a file that lies beside the log, in some offsets.
func (b *draft) stagedCells(segment *log.Segment, offsets stage.Column) (cells []stage.Cell) {
	files := b.lane.files
	for i := 0; b.columns != nil && i < len(b.columns.Cols); i++ {
		c := b.columns.Cols[i]
		count, first := files.HeldIn([]log.Segment{*segment}, c)
		if count == 0 || c.To <= offsets.From || c.From >= offsets.To {
			continue
		}
		cell := files.Present(first)
		if b.columns.IsQuiet(i) {
			cell = files.Quiet(c, count, first)
		}
		cell.Column = c
		cells = append(cells, cell)
	}
	return cells
}
