package layers

import (
	"cmp"
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/stepview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

const megabyte, mebibyte = 1_000_000, 1 << 20

// addShelf has every file as long as its bytes, against the size that it may not pass.
func (b *draft) addShelf() {
	files := b.lane.files
	start := files.Before
	if b.columns == nil { // its rows must hold what the stop begins with
		start = files.Logs()[len(files.Logs())-1]
	}
	shelf := stage.Shelf{Before: logfiles.StockOf(start), After: logfiles.StockOf(files.After),
		Shift: files.Shift(), Done: files.Done, IsRewritten: files.Sweep != nil,
		HasCells: files.HasLongBatches()}
	if shelf.HasCells {
		shelf.Overhang = min(b.in.Overview.MeanBatch(b.topic, b.part), shelf.After.Limit/2)
	}
	if files.Draws("size-limit") {
		shelf.Limit = b.sizeLimit(shelf.After.Limit)
	}
	for _, d := range diagrams {
		if d.Fit != nil {
			d.Fit(inset.Unpainted(files, b.width), &shelf)
		}
	}
	for _, f := range files.Files() {
		tape := stage.Tape{Segment: files.Segment(&f), Was: f.Was, Is: f.Is, Size: f.Size,
			IsOld: f.IsOld, IsFresh: f.IsFresh, Tint: files.SegmentTint(f.Base)}
		if f.Seg != nil && b.columns != nil {
			b.fillTape(&tape, &f, shelf.HasCells && !shelf.IsHollow)
		}
		if shelf.IsHollow {
			tape.Positions = nil
		}
		shelf.Files = append(shelf.Files, tape)
	}
	if shelf.HasCells && !shelf.IsHollow && b.columns != nil {
		shelf.Rolls, shelf.Tested = b.rolls(), b.tested()
	}
	b.log.Shelf, b.log.Cursors = shelf, append(b.log.Cursors, files.CleanerInBytes()...)
}

// sizeLimit is pale at a stop about the other limit, segment.ms.
func (b *draft) sizeLimit(limit int64) stage.Text {
	text := stage.Text{ID: "size-limit", Forms: []string{b.in.Say("disk.wall", "n", limit)},
		IsBold: true, Tone: stage.Muted}
	if limit%mebibyte == 0 && !b.lane.files.Draws("sizes") {
		text.Forms[0] = b.in.Say("disk.wall-mib", "n", limit/mebibyte)
	}
	if !b.lane.files.IsAboutAge() {
		text.Tone = stage.Plain
		b.in.Explain(view.SymbolSegmentLimit)
	}
	return text
}

// fillTape gives a file a block for each batch, or else a bar.
func (b *draft) fillTape(tape *stage.Tape, f *logfiles.File, hasCells bool) {
	const read = 0.75 // how much a batch fades once the cleaner has passed it
	files := b.lane.files
	tape.Whole = int64(f.Seg.Size)
	if !hasCells {
		tape.Positions, tape.Blocks = f.Seg.Positions, b.runsOf(f)
		return
	}
	for i := range f.Seg.Batches {
		block := files.Block(&f.Seg.Batches[i], int64(f.Seg.Positions[i]))
		switch fallen := files.Fallen(block.From); {
		case f.IsOld:
			block.Fade = read * files.Passed(block.From)
		case f.IsFresh:
			block.Fade = 1 - files.Passed(block.From)
		case files.Offered(block.From) > fallen: // it rolls the segment
			block.Fade = 1
		default:
			block.Fade, block.Falls = 1-fallen, true
		}
		tape.Blocks = append(tape.Blocks, block)
	}
}

// runsOf cuts a file of short batches into blocks, by which marks find their places. A batch that
// is named, selected or just falling in has one of its own.
func (b *draft) runsOf(f *logfiles.File) (blocks []stage.Block) {
	const runs = 32
	files, batches, own := b.lane.files, f.Seg.Batches, map[int]*stage.Block{}
	var cuts []int
	at := func(offset int64) *stage.Block {
		i := view.BatchAt(f.Seg, offset)
		if i >= len(batches) || batches[i].BaseOffset > offset {
			return new(stage.Block) // it lies in another file
		} else if own[i] == nil {
			own[i], cuts = new(stage.Block), append(cuts, i, i+1)
		}
		return own[i]
	}
	for _, named := range files.NamedOffsets() {
		if r := b.recordOfFile(f.Seg, named.From); r != nil && files.UpTo > named.From {
			cell := files.Present(r)
			cell.From = named.From
			cell = files.Numbered(cell)
			if view.BatchAt(f.Seg, named.From) == 0 { // the segment's label has its offset
				cell.Notes = nil
			}
			at(named.From).Cells = []stage.Cell{cell}
		}
	}
	for i := 0; !b.in.Reduced && i < len(files.Wins); i++ {
		e := &b.in.Step.Events[i]
		writes := (e.Kind == event.Appended || e.Kind == event.Fetched) && files.About(e)
		if fallen := files.Wins[i].Ease(files.Falling()); writes && fallen > 0 && fallen < 1 {
			at(e.From).Falls, at(e.From).Fade = true, 1-fallen
		}
	}
	if files.Selects(view.SelectRecord, b.in.Select.ID) {
		at(b.in.Select.ID).IsSelected = true
	}
	for i := range runs + 1 {
		cuts = append(cuts, i*len(batches)/runs)
	}
	sorting.Stable(cuts, cmp.Compare)
	cuts = slices.Compact(cuts)
	for n := 1; n < len(cuts); n++ {
		block, last := *cmp.Or(own[cuts[n-1]], new(stage.Block)), &batches[cuts[n]-1]
		block.Column = stage.Column{From: batches[cuts[n-1]].BaseOffset, To: last.NextOffset()}
		block.Position = int64(f.Seg.Positions[cuts[n-1]])
		block.Size = int64(f.Seg.Positions[cuts[n]-1]) + int64(last.Size()) - block.Position
		blocks = append(blocks, block)
	}
	return blocks
}

func (b *draft) recordOfFile(segment *log.Segment, offset int64) (found *view.Record) {
	b.in.Cache.Each(segment, offset, offset+1, func(r *view.Record) { found = r })
	return found
}

// rolls are the batches that have rolled a segment in this step, until they are in the new one.
func (b *draft) rolls() (list []stage.Roll) {
	// In these shares of a roll's time, the batch says why it does not fit, and begins to leave.
	const saysFrom, leavesFrom = logfiles.EntersBy - 0.04, logfiles.OfferedAt - 0.12
	files := b.lane.files
	for i := 1; i < len(files.After.Segments) && files.Done < 1; i++ {
		next := &files.After.Segments[i]
		roll := stage.Roll{From: files.After.Segments[i-1].BaseOffset, To: next.BaseOffset,
			Offered: files.Offered(next.BaseOffset), Landed: files.Fallen(next.BaseOffset)}
		if roll.Offered <= roll.Landed || len(next.Batches) == 0 {
			continue
		}
		rolled := files.Rolled(next.BaseOffset)
		roll.Block = files.Block(&next.Batches[0], 0)
		roll.Tried = theme.InOut(theme.Phase(rolled, 0, logfiles.EntersBy)) -
			theme.InOut(theme.Phase(rolled, leavesFrom, logfiles.OfferedAt))
		sizes, overflows := b.overflowOf(next)
		roll.Overflows = overflows
		if saysFrom <= rolled && rolled < logfiles.OfferedAt { // not beside the new segment
			roll.Excess = stage.Text{ID: "does-not-fit", Tone: stage.Bad, IsBold: true,
				Anchor: draw.End, Forms: []string{b.in.Say("disk.does-not-fit",
					"batch", i18n.Bytes(b.in.Lang, sizes.Incoming),
					"left", i18n.Bytes(b.in.Lang, max(sizes.SegmentBytes-sizes.Size, 0))),
					b.in.Say("disk.does-not-fit-short")}}
		}
		list = append(list, roll)
	}
	return list
}

// overflowOf returns the sizes with which a segment's first batch has rolled the one before in this
// step. Steps show that test themselves.
func (b *draft) overflowOf(next *log.Segment) (sizes eventview.SegmentFullFields, isShown bool) {
	events, files := b.in.Step.Events, b.lane.files
	at := slices.IndexFunc(events, func(e event.Event) bool {
		return e.Kind == event.Rolled && e.Why == why.SegmentFull && files.About(&e) &&
			e.From == next.BaseOffset
	})
	if at < 0 || b.in.Steps != nil || b.in.Reduced || !files.Draws("size-limit") {
		return sizes, false
	}
	sizes = eventview.SegmentFull(&events[at])
	// A follower may append several batches at once, of which the first would fit.
	return sizes, int64(next.Batches[0].Size()) == sizes.Incoming
}

// tested is the batch that the steps test against segment.bytes. It has no cell without one.
func (b *draft) tested() stage.Roll {
	turn := b.in.Steps
	if !b.lane.files.Overflows() || len(turn.Tested) != 1 {
		return stage.Roll{}
	}
	sizes, cell := eventview.SegmentFull(turn.Overflow), turn.Tested[0]
	cell.ID, cell.Names = "refused", stage.PartName("size-limit")+" "+stepview.WaitingBatch
	return stage.Roll{From: turn.Overflow.To, To: turn.Overflow.From,
		Block: stage.Block{Position: sizes.Size, Size: sizes.Incoming,
			Cells: []stage.Cell{{Forms: []stage.Form{{Cell: cell}}}}}}
}

// newestColumns are the offsets that may get chips, in files that have no columns of their own.
func (s *partition) newestColumns() *stage.Axis {
	const most = 24
	from, to := s.span()
	axis := new(stage.Axis)
	for offset := max(from, to-most); offset < to; offset++ {
		axis.Cols = append(axis.Cols, stage.Column{From: offset, To: offset + 1})
	}
	return axis
}
