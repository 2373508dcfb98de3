package logfiles

import (
	"fmt"
	"slices"

	"highwater/core/record"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// valueMost is the length in bytes above which a value is named instead of spelled out.
const valueMost = 40

// Row is the log that the cells and their marks come from.
func (s *Log) Row() *logrow.Row {
	return &logrow.Row{In: s.In, Log: &strip.Log{Node: s.Node, Topic: s.Topic, Part: s.Part,
		Before: s.Before, After: s.After, Now: s.Now()}}
}

// Refined fits the cell of a record to a picture of files.
func (s *Log) Refined(c logview.Cell, r *view.Record) logview.Cell {
	c.Value = s.ValueOf(r)
	if !s.Draws("positions") && s.In.Cue.Scene.Name != "" { // nothing says who has read it
		c.Marks &^= logview.Skipped | logview.ReadTwice
	}
	if r.Offset < s.Now().LogStart { // its file has it, but nobody can read it
		c.Marks, c.IsBelowStart = c.Marks|logview.Removed, true
	}
	if r.NoKey {
		c.Tint = s.In.Theme.Flight
	}
	if len(c.Prefix[0]) < 3 { // keys that share a letter by chance
		c.Prefix[0] = ""
	}
	return c
}

// Cell describes a record.
func (s *Log) Cell(r *view.Record) logview.Cell { return s.Refined(s.Row().Cell(r), r) }

// ValueOf is a record's value. A long one is called by its version, "v2" for the second value of
// its key, or by its size in a log where no key is ever updated.
func (s *Log) ValueOf(r *view.Record) string {
	if r.Size <= valueMost {
		return r.Value
	}
	if h := s.history(); h.updates && h.versions[r.Offset] > 0 {
		return fmt.Sprint("v", h.versions[r.Offset])
	}
	if !s.Draws("sizes") {
		return ""
	}
	return i18n.Size(s.In.Lang, int64(r.Size))
}

// WithWholeSize lets a cell write a size whole or not at all.
func WithWholeSize(cell stage.Cell, r *view.Record) stage.Cell {
	if r.Size > valueMost && len(cell.Forms) == 1 {
		bare := cell.Forms[0].Cell
		bare.Value = ""
		cell.Forms = []stage.Form{{Cell: cell.Forms[0].Cell, Needs: []string{cell.Forms[0].Value}},
			{Cell: bare}}
	}
	return cell
}

// Present is the cell of a record that is in the log.
func (s *Log) Present(r *view.Record) stage.Cell {
	return WithWholeSize(s.Row().Present(r, s.Cell(r), ""), r)
}

// Removed is the place of records that compaction or retention has removed. One that has the room
// of a cell stays readable there.
func (s *Log) Removed(c stage.Column, isQuiet bool) stage.Cell {
	start := s.Now().LogStart
	isUnread := c.From < start &&
		slices.ContainsFunc(s.Unread(), func(o view.Offsets) bool { return o.Has(c.From) })
	if c.From >= start {
		s.In.Explain(view.SymbolRemoved)
	}
	r := s.Original(c.From)
	if isQuiet || r == nil {
		hole := stage.Cell{Column: c, Shape: stage.Hole, IsLost: isUnread}
		if !c.Single() && start <= c.From && c.To <= s.Before.EndOffset {
			hole.Notes = []string{fmt.Sprint("−", c.To-c.From)}
		}
		return hole
	}
	cell := s.Cell(r)
	cell.Marks, cell.Quiet = logview.Removed, false
	cell.Say = cell.Words() + " (" + s.In.Say("describe.removed") + ")"
	if isUnread {
		cell.Marks = logview.Lost
	}
	return WithWholeSize(stage.Cell{Column: c, Forms: []stage.Form{{Cell: cell}},
		Tip:     s.In.TipOf(r) + "\n" + s.In.Say("disk.deleted"),
		Selects: []string{s.Row().Selecting(s.Node, c.From)}}, r)
}

// Quiet is the tile or the pile of a column without a cell. r is the first of its records.
func (s *Log) Quiet(c stage.Column, count int, r *view.Record) stage.Cell {
	tint, own := s.TintAt(c.From), s.Cell(r)
	if s.Subject.All { // blue would pass for the colour of a key
		tint = s.QuietTint()
	}
	own.Quiet = true
	cell := s.Row().Present(r, own, "")
	cell.Column = c
	switch {
	case !c.Single():
		say := s.In.Say("replicas.folded", "n", count, "from", c.From, "to", c.To-1)
		cell.Shape, cell.Count, cell.Tip = stage.Pile, count, say
		cell.Forms[0].Cell = logview.Cell{ID: own.ID, Say: say, Tint: tint}
	case tint != s.QuietTint() && own.Marks&^logview.Selected == 0:
		cell.Shape = stage.Tile
		cell.Forms[0].Cell = logview.Cell{ID: own.ID, Names: own.Names, Tint: tint,
			Marks: own.Marks}
	}
	return cell
}

// Block is a batch as long as its bytes. It has cells if those may have room.
func (s *Log) Block(batch *record.Batch, position int64) stage.Block {
	const cellsMost = 96
	block := stage.Block{Column: stage.Column{From: batch.BaseOffset, To: batch.NextOffset()},
		Position: position, Size: int64(batch.Size()), Tint: s.TintAt(batch.BaseOffset)}
	if batch.Count > cellsMost {
		return block
	}
	records := s.In.Cache.Batch(batch).Records
	for i := range records {
		block.Cells = append(block.Cells, s.Sized(batch, &records[i]))
	}
	return block
}

// Sized is the cell of a record that is as wide as its bytes. One without a key and with a long
// value is known by its offset, and so are those in a segment of the subject.
func (s *Log) Sized(of *record.Batch, r *view.Record) stage.Cell {
	isSought := s.Search != nil && s.Search.Event.To == r.Offset && !s.Scanned(r.Offset)
	isNamed := s.SinglesOut(r) && !isSought // the scan finds it first
	if s.IsIndexed() && s.In.Steps != nil && s.Search == nil {
		isNamed = false // the steps have yet to look for it
	}
	cell, isKeyed := s.Present(r), !r.NoKey && r.Kind <= view.KindTombstone
	cell.Column = stage.Column{From: r.Offset, To: r.Offset + 1}
	marks := cell.Forms[0].Marks
	switch {
	case marks&^logview.Selected != 0,
		s.Follows(r) && !isSought && (isKeyed || !isNamed && r.Size <= valueMost):
		return cell
	case isNamed:
		cell = s.Numbered(cell)
		cell.HasNeighbours = s.namesNeighbour(r)
		return cell
	}
	form := logview.Cell{ID: fmt.Sprint(r.Offset), Tint: s.TintAt(r.Offset), Marks: marks}
	if s.Scanned(r.Offset) {
		form.Tint = s.In.Theme.Flight
	} else if form.Tint == s.QuietTint() && s.Follows(r) && !s.IsIndexed() {
		form.Tint = s.dimTint()
	}
	if form.Tint != s.QuietTint() && !s.IsIndexed() {
		cell.Lines = []stage.Text{{Forms: []string{form.ID}}}
		if s.Follows(r) && of.Count == 1 && s.Draws("sizes") {
			size := int64(of.Size())
			cell.Lines = append(cell.Lines, stage.Text{
				Forms: []string{i18n.Bytes(s.In.Lang, size), i18n.Size(s.In.Lang, size)}})
		}
		form.Names, form.Say = subject.OffsetName(r.Offset), Sentence(cell.Lines)
	}
	cell.Shape, cell.Forms = stage.Sized, []stage.Form{{Cell: form}}
	return cell
}

// Numbered is a record's cell where that is known by its offset.
func (s *Log) Numbered(cell stage.Cell) stage.Cell {
	form := logview.Cell{ID: fmt.Sprint(cell.From), Names: subject.OffsetName(cell.From),
		Say: s.In.Say("disk.offset", "n", cell.From), Marks: cell.Forms[0].Marks}
	cell.Shape, cell.Forms = stage.Numbered, []stage.Form{{Cell: form}}
	cell.Notes = []string{form.Say, form.ID}
	return cell
}

// namesNeighbour reports whether the subject would name this record at the next offset or the
// previous one.
func (s *Log) namesNeighbour(r *view.Record) bool {
	before, after := *r, *r
	before.Offset--
	after.Offset++
	return r.Kind == view.KindValue && (s.SinglesOut(&before) || s.SinglesOut(&after))
}
