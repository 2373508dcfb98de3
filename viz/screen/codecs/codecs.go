package codecs

import (
	"fmt"
	"slices"

	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// Diagram draws the batches of files in bytes.
var Diagram = inset.Diagram{Name: "codecs", Fit: fitShelf, Draw: drawAll}

func fitShelf(s *inset.Canvas, shelf *stage.Shelf) {
	if comparesUncompressed(s) {
		shelf.Spare = stage.Room{Height: uncompressedHeight, Least: uncompressedLeast}
		shelf.SpareFiles = uncompressedRows
	}
	if !s.ShowsCodecs() {
		return
	}
	shelf.IsHollow, shelf.IsExact, shelf.Overhang = true, true, 0
	if s.Draws("batches") { // a batch has three lines
		shelf.Growth = 2 * inset.LabelHeight
	}
	if !s.Draws("size-limit") {
		shelf.Before.Longest, shelf.After.Longest = largestSegment(s), largestSegment(s)
	}
	if sent(s) != nil {
		_, end := s.Ends()
		shelf.Vacated = new(logfiles.StockOf(end))
		for len(shelf.Vacated.Keys) > len(shelf.After.Keys)+1 {
			shelf.Vacated.Keys = shelf.Vacated.Keys[:len(shelf.Vacated.Keys)-1]
		}
	}
}

func drawAll(s *inset.Canvas, _ draw.Box) {
	for _, f := range s.Files() {
		if tape, isDrawn := s.Tapes[f.Base]; isDrawn && s.ShowsCodecs() && f.Seg != nil {
			s.Shown(f.Here, func() {
				s.Group(draw.Group{ID: "batches of " + f.Name(), Role: draw.RoleNote,
					Box: tape.Box},
					func() { s.At(draw.Boxes, func() { codecBatches(s, &f, tape) }) })
			})
		}
	}
	if !s.Vacated.Empty() {
		drawProducer(s, sent(s))
	}
	drawUncompressed(s)
}

// largestSegment is the size that fills a row when codecs are compared. Each value of a
// control has its own scale, because its data may be a hundred times smaller.
func largestSegment(s *inset.Canvas) (size int64) {
	own := slices.DeleteFunc(slices.Clone(s.Stops()),
		func(stop *logfiles.Log) bool { return stop.In.Overview != s.In.Overview })
	for _, l := range append(logfiles.LogsOf(own), s.After) {
		for i := range l.Segments {
			size = max(size, int64(l.Segments[i].Size))
		}
	}
	return size + size/50 + 1
}

// codecBatches draws each batch of a file in the colour of its codec, with what it holds.
func codecBatches(s *inset.Canvas, f *logfiles.File, tape stage.TapePlace) {
	const dividedFrom = 6 // a narrower batch joins its neighbour
	row, scale := tape.Box, s.Scale
	if s.NamedRecords(f.Base, view.SegEnd(f.Seg)) != nil {
		packedBatches(s, f, tape.Label, row, scale)
		return
	}
	codecs := s.Codecs(f.Seg)
	for i := 0; i < len(f.Seg.Batches) && int64(f.Seg.Positions[i]) < f.Size; i++ {
		batch := &f.Seg.Batches[i]
		at := draw.B(row.X+float32(f.Seg.Positions[i])*scale, row.Y, float32(batch.Size())*scale,
			row.H)
		for at.W < dividedFrom && i+1 < len(f.Seg.Batches) &&
			int64(f.Seg.Positions[i+1]) < f.Size && f.Seg.Batches[i+1].Codec() == batch.Codec() {
			i++
			at.W += float32(f.Seg.Batches[i].Size()) * scale
		}
		at.W = max(at.W-1.5, 3)
		tint, codec := s.T.Wait, s.In.Say("disk.uncompressed")
		if batch.Codec() != record.None {
			tint, codec = s.T.Flight, batch.Codec().String()
		}
		batchTarget(s, batch, at)
		if codec == codecs { // the segment's label says it
			codec = ""
		}
		var lines []stage.Text
		if s.Draws("batches") {
			lines = []stage.Text{
				{Forms: []string{s.In.Say("disk.records", "n", int(batch.Count))}, IsBold: true},
				{Forms: []string{s.In.Say("disk.bytes", "n", batch.Size())}}}
		}
		if lines != nil && codec != "" {
			lines = append(lines, stage.Text{Forms: []string{codec}})
		}
		block(s, batch.BaseOffset, at, tint, lines...)
	}
}

// block draws a batch, or a record's part of it, with the lines that fit.
func block(s *inset.Canvas, offset int64, b draw.Box, tint theme.Pair, lines ...stage.Text) {
	form := logview.Cell{ID: fmt.Sprint(offset), Names: stage.PartName("batch"), Tint: tint,
		Say: logfiles.Sentence(lines)}
	s.DrawCell(stage.Cell{Shape: stage.Sized, Forms: []stage.Form{{Cell: form}}, Lines: lines}, b)
}

// batchTarget lets a batch's first record be selected in a box.
func batchTarget(s *inset.Canvas, batch *record.Batch, b draw.Box) {
	if records := s.In.Cache.Batch(batch).Records; len(records) > 0 {
		row := s.Row()
		row.Kit = s.Kit
		row.Target(&records[0], b, "")
	}
}
