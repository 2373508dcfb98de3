package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/node"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// addScrolledCells gives a log that scrolls a cell for each of its columns. A record that is still
// on its way has no number in the partition's ruler.
func (b *draft) addScrolledCells(p *stage.Partition) {
	l := b.lane
	b.harmed = b.harmedIn(l.Node)
	b.log.Cells = make([]stage.Cell, 0, len(b.columns.Cols))
	for _, c := range b.columns.Cols {
		var cell stage.Cell
		if r := b.recordIn(c); r != nil {
			l.Has = append(l.Has, r)
			cell = b.scrolledRecord(r)
		} else if c.From < l.After.EndOffset {
			cell = b.withoutRecord(c)
		} else {
			cell = b.beyondEnd(c)
		}
		if cell.Motion.Kind != stage.Rests && b.logs()[0] == b {
			p.Numbered = min(p.Numbered, c.From)
		}
		isAwaited := cell.Motion.Kind != stage.Rests && cell.Motion.Done == 0
		cell.Column = c
		if !isAwaited && cell.Forms != nil || cell.Count > 0 {
			b.log.Cells = append(b.log.Cells, cell)
		}
	}
	l.Had = l.Has
	if n := len(b.log.Cells); b.flow.live == nil && b.logs()[0] == b && n > 0 {
		p.Numbered = min(p.Numbered, max(b.log.Cells[n-1].To, l.After.EndOffset))
	} else if b.flow.live == nil && b.logs()[0] == b {
		p.Numbered = min(p.Numbered, l.After.EndOffset)
	}
	b.log.Told, b.log.Others = b.toldOffset(), b.tileWords()
	if len(b.log.Cells) == 0 {
		b.log.Rest = b.lag()
	}
}

// recordIn is that of a column of one offset, or nil.
func (b *draft) recordIn(c stage.Column) *view.Record {
	if !c.Single() || c.From < b.lane.After.LogStart {
		return nil
	}
	return logrow.RecordAt(b.in, b.lane.After, c.From)
}

// in is the same log in another world or, if that lacks it, the present one.
func (l *lane) in(w *world.World) *log.Log {
	return cmp.Or(cluster.Log(w, l.Node, l.Topic, l.Part), l.After)
}

// scrolledRecord is the cell of a record, with what has become of it.
func (b *draft) scrolledRecord(r *view.Record) stage.Cell {
	f, l := b.flow, b.lane
	if settled := l.in(f.settled.World); r.Offset < settled.EndOffset {
		l.Now = settled // it is undecided until its marker has landed
	}
	c := f.cellOf(b.row, r)
	l.Now = l.After
	if b.row.Selects(&b.in.Cue.Focus, r.Offset) {
		c.Marks |= logview.Selected
	}
	motion := b.arrival(r)
	if motion.Kind != stage.Rests {
		return stage.Cell{Forms: []stage.Form{{Cell: c}}, Motion: motion}
	}
	tag := b.harm(&c, r.Offset)
	cell := b.row.Present(r, c, "")
	if c.Marks&logview.Lost != 0 && f.live != nil {
		cell.Forms[0].Cell = f.lostCell(c)
	}
	cell.Tag = tag
	for i := 0; tag.Tone == stage.Bad && i < len(cell.Forms); i++ {
		f.wordHarmed(&cell.Forms[i].Cell)
	}
	return cell
}

// wordHarmed leaves a duplicate's word to its tag. If a whole cluster's cell has room for one line,
// that is the value, by which the verdict names the record.
func (f *flow) wordHarmed(c *logview.Cell) {
	if c.Marks&(logview.Duplicate|logview.Lost) == logview.Duplicate {
		c.Note = ""
	}
	if f.isWhole && c.Value != "" && f.layout.CellHeight() < logview.RecordHeightLeast {
		c.Key, c.Value, c.Prefix[0] = c.Value, "", c.Prefix[1]
	}
}

// cellOf marks a record as read twice only among the details: a consumer's card has both copies.
func (f *flow) cellOf(row *logrow.Row, r *view.Record) logview.Cell {
	c := row.Cell(r)
	if !f.shows(partDetails) && !f.isWhole {
		c.Marks &^= logview.ReadTwice
	}
	return c
}

// withoutRecord is a column inside the log that has no record of its own.
func (b *draft) withoutRecord(c stage.Column) stage.Cell {
	l := b.lane.After
	if b.flow.live == nil && c.Single() {
		return stage.Cell{}
	} else if b.flow.live == nil {
		return stage.Cell{Shape: stage.Gap, Count: int(min(c.To, l.EndOffset) - c.From)}
	}
	if count := b.recordsIn(c); count > 0 && !c.Single() {
		return stage.Cell{Shape: stage.GamePile, Count: count,
			Tip: b.in.Say("replicas.folded", "n", count, "from", c.From, "to", c.To-1)}
	}
	return b.removed(c)
}

// recordsIn counts the log's records in a column. Only compaction leaves gaps between them.
func (b *draft) recordsIn(c stage.Column) (count int) {
	l := b.lane.After
	if !l.Config.Compact && l.CleanerCheckpoint <= l.LogStart {
		return int(max(min(c.To, l.EndOffset)-max(c.From, l.Segments[0].BaseOffset), 0))
	}
	for i := range l.Segments {
		b.in.Cache.Each(&l.Segments[i], c.From, c.To, func(*view.Record) { count++ })
	}
	return count
}

// removed is the place of what the log has removed, or has never had.
func (b *draft) removed(c stage.Column) (cell stage.Cell) {
	gap := logview.Cell{ID: number(c.From), Note: b.in.Say("flow.removed")}
	cleanup, mark := b.flow.World.Cleanup(b.lane.Node, b.tp()), b.harmed.markOf(c.From)
	was, isKnown := cleanup.Written(c.From)
	if isKnown && c.Single() && (mark != 0 || cleanup.HasRemoved(c.From)) {
		gap = b.writtenCell(was)
		gap.Marks = mark
	}
	if gap.Marks == logview.Missed { // it was never there, so nothing is struck out
		gap.Caption = [2]string{gap.Key, "∅"}
		cell.Tag = stage.Chip{Tone: stage.Bad, Overhangs: true, Labels: []string{
			b.in.Say("damage.mark.missed"), b.in.Say("damage.mark.missed-short")}}
	}
	gap.Marks = cmp.Or(gap.Marks, logview.Removed)
	if b.in.InSteps && c.Single() { // they light what has been removed
		gap.Names = subject.OffsetName(c.From)
	}
	cell.Forms = []stage.Form{{Cell: b.in.Worded(gap)}}
	return cell
}

func (s *partition) writtenCell(r world.DamagedRecord) logview.Cell {
	return s.in.Cell(s.topic, writtenRecord(r))
}

func writtenRecord(r world.DamagedRecord) *view.Record {
	key, _ := r.Whole()
	record := &view.Record{Offset: r.Offset, Key: key, Value: r.Value, NoKey: r.Key == ""}
	if r.Tombstone {
		record.Kind = view.KindTombstone
	}
	return record
}

// beyondEnd is a column after the log's end: a record that has landed since its world's moment, or
// those that it has truncated. It is empty without either.
func (b *draft) beyondEnd(c stage.Column) stage.Cell {
	if landed := b.landed(c); landed != nil {
		return stage.Cell{Forms: []stage.Form{{Cell: b.in.Worded(b.flow.cellOf(b.row, landed))}}}
	}
	cell := b.lostCells(c, b.truncatedLosses(b.lane.Node))
	// It was called lost before.
	if cell.Forms != nil && !b.flow.showsTruncation() && b.flow.live == nil {
		cell.Forms[0].Cell = b.in.Worded(cell.Forms[0].Cell)
		cell.Tag = stage.Chip{Labels: []string{b.in.Say("flow.cut")}, Tone: stage.Bad,
			Overhangs: true}
	}
	return cell
}

// lag says how far behind a running replica is that ends before the records in view. A leader is
// behind nobody, so it gives its end.
func (b *draft) lag() stage.Text {
	end := b.lane.After.EndOffset
	if b.flow.live == nil || end >= b.end || len(b.columns.Cols) == 0 {
		return stage.Text{}
	}
	lag := endOffset(b.flow.World, b.at, b.tp()) - end
	forms := []string{b.in.Say("cluster.behind", "n", lag), b.in.Say("cluster.lag-of", "n", lag),
		"−" + number(lag)}
	if end == 0 {
		forms[0] = b.emptyLogWords()
	} else if b.log.Leads {
		forms = []string{b.in.Say("flow.ends", "n", end)}
	}
	return say(stage.Plain, forms...)
}

// addAbsence fills the place of a log that has no leader, or whose disk is lost.
func (b *draft) addAbsence(id api.NodeID) {
	isHalted := id != 0 && node.Condition(b.flow.World, id).Halted()
	b.log.Rest = say(stage.Bad, b.in.Say("cluster.no-leader"))
	if b.seat.nodes != nil && (b.flow.live != nil || isHalted) {
		b.log.IsOff = isHalted
		b.log.Rest = stage.Text{Forms: []string{b.in.Say("flow.empty-disk")}, IsBold: true}
		b.addWiped(id)
	}
	b.log.Say = sentence(b.name(), b.log.Rest.Forms[0])
}

// toldOffset is that of the latest record in view that the step marks, or else the log's end.
func (b *draft) toldOffset() int64 {
	end := b.lane.After.EndOffset
	marked := slices.IndexFunc(latest(end, len(b.columns.Cols)), b.flow.isMarked)
	return end - 1 - int64(marked)
}
