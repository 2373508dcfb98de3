package layers

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// rowOf plays a lane's log.
func (s *partition) rowOf(l *lane) *logrow.Row {
	row := &logrow.Row{In: s.in, Play: &s.play, Log: &l.Log, Role: l.status.Track(),
		Coordinated: l.agreed != nil}
	// A follower's HW always trails the leader's, so its records are pale where the leader's are.
	row.Pale = s.in.Cue.Parts.Shows(partWatermarks) &&
		(l.state == leads || l.deposed || l.Now.LastStableOffset() < l.Now.HW)
	return row
}

// addCells gives the log the records of its replica, and the places of those that it lacks.
func (b *draft) addCells() {
	l := b.lane
	b.log.Cells = make([]stage.Cell, 0, len(b.columns.Cols))
	if b.isFiled {
		b.addFiledCells()
	}
	for _, c := range b.columns.Cols {
		if !b.isFiled {
			b.addColumn(c)
		}
		if c.Single() && l.Has.At(c.From) != nil && !b.in.Cue.Question && b.clash(c.From) {
			b.log.Clashes = append(b.log.Clashes, c.From)
		}
	}
	source := b.hostOf(cmp.Or(b.play.Source(&l.Log), b.leader))
	for i := range b.log.Cells {
		if motion := &b.log.Cells[i].Motion; motion.Kind == stage.Arrives && !b.isAlone {
			motion.From = source
		}
	}
	if b.isFiled { // its files have labels and targets of their own
		if l.files.ComparesSegments() { // there its tiles are as wide as records
			b.log.Others = b.tileWords()
		}
		return
	}
	if len(l.Has) == 0 { // a note about an empty log has nothing else to point at
		b.log.Select = "select " + b.in.After.PartName(b.topic, b.part) + "/" + l.Node.String()
	}
	b.log.Asked = b.row.MissedFetch()
	if b.lane == &b.lanes[0] { // on another, they would seem to differ from the first one's
		b.log.Others = b.tileWords()
	}
	if b.leading() == nil && l.state == down && !b.hasTable() && !b.isTransactional &&
		!slices.ContainsFunc(b.log.Cells,
			func(c stage.Cell) bool { return c.Shape == stage.Rumour }) &&
		!l.After.Config.Compact && logrow.Held(b.in, &l.Log, l.After.EndOffset) == nil {
		b.log.Rest = b.unreadable()
	}
}

// tileWords say what the grey cells of a picture with a subject are.
func (s *partition) tileWords() []string {
	if s.in.Cue.Subject.HasAll() {
		return nil
	}
	return []string{s.in.Say("stage.other-records"), s.in.Say("stage.other-records-short")}
}

func (s *partition) unreadable() stage.Text {
	return stage.Text{ID: "unavailable", Forms: []string{s.in.Say("replicas.unreadable")},
		Tone: stage.Muted}
}

func (b *draft) addColumn(c stage.Column) {
	if !c.Single() && b.columns.Elides {
		if b.lane.Now.EndOffset > c.From {
			b.log.Cells = append(b.log.Cells,
				stage.Cell{Column: c, Shape: stage.Ellipsis, Tip: b.row.Folded(c)})
		}
		return
	}
	moves, isPile := b.row.Moves(c)
	for _, m := range moves {
		var cell stage.Cell
		if m.Record == nil {
			cell = b.absent(m.Column)
		} else {
			cell = b.record(m.Record)
		}
		if cell.Forms != nil {
			cell.Column, cell.Motion = c, m.Motion
			b.log.Cells = append(b.log.Cells, cell)
		}
	}
	if isPile && b.namesPile(c) {
		b.log.Cells = append(b.log.Cells, b.sheaf(c))
	} else if isPile {
		b.log.Cells = append(b.log.Cells, b.row.Piles(c)...)
	}
}

// uncommitted reports whether a follower's record is one that the leader has above its HW.
func (s *partition) uncommitted(l *lane, r *view.Record) bool {
	leader := s.leading()
	return leader != nil && l != leader && r.Kind == view.KindValue && !l.Undecided(r) &&
		r.Offset >= leader.Now.HW && strip.Same(r, leader.Has.At(r.Offset)) &&
		s.in.Cue.Parts.Shows(partWatermarks)
}

// record is the cell of a record, with what the other replicas tell about it.
func (b *draft) record(r *view.Record) stage.Cell {
	l := b.lane
	if b.standsForGap(l, r) {
		gap := b.absent(stage.Column{From: r.Offset, To: r.Offset + 1})
		gap.Selects = []string{b.row.Selecting(l.Node, r.Offset)}
		return gap
	}
	c := b.withMarks(r)
	var tip string
	if r.Kind != view.KindValue && r.Kind != view.KindEmpty {
		tip = b.fate(l, r)
		c.Note = tip
		if !c.Quiet {
			c.Say = c.Words()
		}
		c.Note = ""
	}
	cell := b.row.Present(r, c, tip)
	if r.Kind == view.KindTombstone {
		cell.Notes = []string{b.in.Say("cell.tombstone")}
		// There, its dashes alone would look like a removed record's.
		if tip != "" && !b.isCloseUp() {
			cell.Notes = []string{tip, cell.Notes[0]}
		}
	}
	for _, id := range b.seat.nodes { // under the lane's own target, for notes and rings
		if id != l.Node && b.laneAt(id) >= 0 {
			cell.Selects = slices.Insert(cell.Selects, len(cell.Selects)-1,
				b.row.Selecting(id, r.Offset))
		}
	}
	if c.Quiet {
		return cell
	}
	cell.Timer = b.timer(r)
	if b.marked && l.agreed != nil && r.Txn && r.Kind <= view.KindTombstone &&
		!b.isCloseUp() {
		b.in.Explain(view.SymbolTransactional)
		cell.HasDiamond = true
	}
	return cell
}

// withMarks has the marks of a record in its log, and those of what the replica has missed.
func (b *draft) withMarks(r *view.Record) logview.Cell {
	l, c := b.lane, b.row.Cell(r)
	if b.isFiled {
		c = l.files.Refined(c, r)
	}
	c.Dim = c.Dim && !b.in.Cue.Parts.Shows(partWatermarks) // there, pale means unreadable
	// A newer record has put a quiet one right. In a close-up, the gap has words instead of a ring.
	isExplained := r.Kind == view.KindValue && b.isCloseUp()
	if c.Quiet && !l.isStale(r) || isExplained {
		c.Marks &^= logview.Wrong
	}
	if b.uncommitted(l, r) {
		c.Marks |= logview.Unreadable
	}
	if c.Quiet && r.Kind == view.KindTombstone { // without words, its dashes would look like a gap
		c.Kind = logview.Value
	}
	isWrong := r.Kind == view.KindValue && !isExplained && l.isStale(r) ||
		r.Kind == view.KindEmpty &&
			b.misses(l, r.Offset, b.copies.Last(b.topic, b.part, r.Offset, b.in.Step.N))
	if isWrong && !b.in.Cue.Question {
		b.in.Explain(view.SymbolStale)
		c.Marks |= logview.Wrong
	}
	return c
}

// absent is the cell of a record that was removed from the lane, or that the lane will never get.
// It has no forms if the column is simply empty.
func (b *draft) absent(c stage.Column) stage.Cell {
	var was *view.Record
	l, copied := b.lane, b.copies.Last(b.topic, b.part, c.From, b.in.Step.N)
	if copied != nil && c.Single() {
		was = &copied.Record
	}
	switch isMissed := was != nil && b.misses(l, c.From, copied); {
	case isMissed && b.in.Cue.Question: // a gap without words
		gap := logview.Cell{ID: fmt.Sprint(was.Offset), Marks: logview.Removed,
			Names: subject.OffsetName(was.Offset), Quiet: !b.in.Cue.About(b.topic, b.part, was)}
		return stage.Cell{Forms: []stage.Form{{Cell: b.in.Worded(gap)}}, Tip: b.in.TipOf(was)}
	case isMissed:
		return b.row.Missing(was, logview.Missed, b.in.Say("replicas.missed"))
	case c.From >= l.Now.EndOffset && c.From < l.After.EndOffset: // its fetch is on its way
	case c.From < l.After.EndOffset:
		return b.row.Missing(was, logview.Removed, b.in.Say("replicas.cleaned"))
	case b.dropped(l, c) != nil:
		return b.row.Missing(b.dropped(l, c), logview.Lost, b.in.Say("cell.lost"))
	case was != nil && l.state == down && b.isUnaware(l, was):
		sign, _ := logview.Sign(b.in.Theme, logview.Kind(was.Kind))
		what := logview.Cell{ID: fmt.Sprint(was.Offset),
			Key: cmp.Or(sign, b.in.Say("cell.the-delete"))}
		return stage.Cell{Shape: stage.Rumour, Forms: []stage.Form{{Cell: what}},
			Notes: []string{b.in.Say("cell.missed"), b.in.Say("cell.missed-short")}}
	}
	return stage.Cell{}
}

// standsForGap reports whether an empty batch is better drawn as the gap of the record that it had.
// That of a marker stays, since it keeps a producer's epoch, unless the replica missed the marker.
func (s *partition) standsForGap(l *lane, r *view.Record) bool {
	if r.Kind != view.KindEmpty {
		return false
	}
	was := s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)
	return was != nil && (was.Kind <= view.KindTombstone || s.misses(l, r.Offset, was))
}

// isUnaware reports whether a tombstone or a marker of the subject would change a replica that has
// not fetched it yet.
func (s *partition) isUnaware(l *lane, r *view.Record) bool {
	if r.Kind == view.KindValue || s.in.Cue.Question || !s.in.Cue.About(s.topic, s.part, r) {
		return false
	}
	endsEarlier := func(c view.Copy) bool {
		return c.Topic == s.topic && c.Part == s.part && c.Kind > view.KindTombstone &&
			c.Pid == r.Pid && l.After.EndOffset <= c.Offset && c.Offset < r.Offset
	}
	if r.Kind != view.KindTombstone && slices.ContainsFunc(s.copies.Held, endsEarlier) {
		return false
	}
	return s.copies.Last(s.topic, s.part, r.Offset, s.in.Told()) != nil && s.awaits(l, r)
}

// dropped is the record that a lane once held in a column after its present end, or nil.
func (s *partition) dropped(l *lane, c stage.Column) *view.Record {
	if c.From < l.After.EndOffset || !c.Single() || s.in.Cue.Question || l.added {
		return nil
	}
	held, leader := logrow.Held(s.in, &l.Log, c.From), s.leading()
	if l.state == down || leader == nil {
		return held
	}
	leaders := leader.Has.At(c.From)
	isCleaned := leaders == nil && c.From < leader.After.EndOffset
	if isCleaned || strip.Same(held, leaders) { // it needs it no more, or will fetch it again
		return nil
	}
	return held
}
