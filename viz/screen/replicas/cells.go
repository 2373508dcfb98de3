package replicas

import (
	"cmp"
	"fmt"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// rowOf is a lane's log in a box.
func (s *scene) rowOf(l *lane, b draw.Box) *logrow.Row {
	row := &logrow.Row{Kit: s.Kit, In: s.in, Play: &s.play, Axis: &s.ax, Log: &l.Log, Box: b,
		Px: theme.Body, Fall: s.fall(l), Role: l.status.Track(), Coordinated: l.agreed != nil}
	// A follower's HW always trails the leader's, so its records are pale where the leader's are.
	row.Pale = l.state == leads || l.deposed || l.Now.LastStableOffset() < l.Now.HW
	if !s.in.Cue.Parts.Shows(partWatermarks) {
		row.Pale = false
	}
	if l.state != down && l.agreed != nil {
		row.Expired = func(offset int64) bool { return s.looksExpired(l, offset) }
	}
	if s.Name > 0 {
		row.Poles = s.poles
	}
	return row
}

// uncommitted reports whether a follower's record is one that the leader has above its HW.
func (s *scene) uncommitted(l *lane, r *view.Record) bool {
	leader := s.leading()
	return leader != nil && l != leader && r.Kind == view.KindValue && !l.Undecided(r) &&
		r.Offset >= leader.Now.HW && strip.Same(r, leader.Has.At(r.Offset)) &&
		s.in.Cue.Parts.Shows(partWatermarks)
}

// note is the word in a tombstone: what it waits for, if its cell has room for that.
func (s *scene) note(l *lane, r *view.Record, b draw.Box) string {
	const margins = 7
	if r.Kind != view.KindTombstone {
		return ""
	}
	name := s.in.Say("cell.tombstone")
	if s.isCloseUp() { // without its name, its dashes would look like those of a removed record
		return logview.FirstFitting(s.T.Words(theme.Body), b.W-margins, name)
	}
	return logview.FirstFitting(s.T.Words(theme.Body), b.W-margins,
		cmp.Or(s.fate(l, r), name), name)
}

// drawLog draws the records of a replica, and the places of those that it lacks.
func (b *broker) drawLog(row draw.Box) {
	l := b.lane
	b.row.Draw(logrow.Painter{
		Record: func(r *view.Record, cell draw.Box) { b.record(l, b.row, r, cell) },
		Absent: func(c strip.Column, cell draw.Box) { b.absent(l, b.row, c, cell) },
	})
	b.drawVisit(row)
	for _, c := range b.ax.Cols {
		if c.Single() && l.Has.At(c.From) != nil && b.clash(c.From) &&
			!b.in.Cue.Question {
			column := draw.B(b.ax.Left(c.From), row.Y, b.ax.Width(c.From), row.H).Pad(0, 1)
			b.At(draw.Back, func() { b.Rect(column, draw.Fill(b.T.Gone.Fill)) })
		}
	}
	if b.leading() == nil && l.state == down && !b.hasTable() && !b.transactional() &&
		!l.After.Config.Compact && logrow.Held(b.in, &l.Log, l.After.EndOffset) == nil {
		_, rest := b.row.Ground().CutLeft(b.row.TrackEnd()-row.X, sideGap)
		b.drawUnreadable(rest)
	}
}

func (b *broker) drawUnreadable(box draw.Box) {
	logview.Note(b.words, "unavailable", box, func() {
		b.write(box, b.words.T.Mute, b.in.Say("replicas.unreadable"))
	})
}

// fall is the distance to the row from which a lane fetches; 0 if its records come from a client.
func (s *scene) fall(l *lane) float32 {
	from := s.seatOf(cmp.Or(s.play.Source(&l.Log), s.leader))
	if from == nil {
		return 0
	}
	return s.logBox(from).Y - s.logBox(s.seatOf(l.Node)).Y
}

// record draws a record with what the other replicas tell about it.
func (s *scene) record(l *lane, row *logrow.Row, r *view.Record, b draw.Box) {
	if s.standsForGap(l, r) {
		s.absent(l, row, strip.Column{From: r.Offset, To: r.Offset + 1}, b)
		row.Target(r, ui.Target(b), "")
		return
	}
	c := row.Cell(r)
	c.Dim = c.Dim && !s.in.Cue.Parts.Shows(partWatermarks) // there, pale means unreadable
	if c.Quiet && !l.isStale(r) {                          // a newer record has put it right
		c.Marks &^= logview.Wrong
	}
	if s.uncommitted(l, r) {
		c.Marks |= logview.Unreadable
	}
	if c.Quiet && r.Kind == view.KindTombstone { // without words, its dashes would look like a gap
		c.Kind = logview.Value
	}
	for _, id := range s.seatOf(l.Node).nodes { // under the lane's own target, for notes and rings
		if i := s.laneAt(id); i >= 0 && id != l.Node {
			s.rowOf(&s.lanes[i], row.Box).Target(r, ui.Target(b), "")
		}
	}
	var tip string
	switch {
	case r.Kind == view.KindEmpty:
		if !s.in.Cue.Question &&
			s.misses(l, r.Offset, s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)) {
			s.in.Explain(view.SymbolStale)
			c.Marks |= logview.Wrong
		}
	case r.Kind != view.KindValue:
		tip = s.fate(l, r)
		if c.Note = tip; !c.Quiet {
			c.Say = c.Words()
		}
		c.Note = s.note(l, r, b)
	case s.isCloseUp(): // the gap of what the replica missed has words, and a ring has none
		c.Marks &^= logview.Wrong
	case !s.in.Cue.Question && l.isStale(r):
		s.in.Explain(view.SymbolStale)
		c.Marks |= logview.Wrong
	}
	row.Record(r, c, b, tip)
	if !c.Quiet {
		s.drawExpiry(l, r, b)
	}
	if s.marked && !c.Quiet && l.agreed != nil && r.Txn && r.Kind <= view.KindTombstone &&
		!s.isCloseUp() {
		s.in.Explain(view.SymbolTransactional)
		s.At(draw.Fx, func() {
			s.Diamond(draw.P(b.Right()-b.W/14, b.Bottom()-b.W/14), 4+b.W/50,
				draw.Fill(s.T.Ink).MayCross())
		})
	}
}

// standsForGap reports whether an empty batch is better drawn as the gap of the record that it had.
// That of a marker stays, since it keeps a producer's epoch, unless the replica missed the marker.
func (s *scene) standsForGap(l *lane, r *view.Record) bool {
	if r.Kind != view.KindEmpty {
		return false
	}
	was := s.copies.Last(s.topic, s.part, r.Offset, s.in.Step.N)
	return was != nil && (was.Kind <= view.KindTombstone || s.misses(l, r.Offset, was))
}

// absent draws a record that was removed from a lane, or that the lane will never get.
func (s *scene) absent(l *lane, row *logrow.Row, c strip.Column, b draw.Box) {
	var was *view.Record
	copied := s.copies.Last(s.topic, s.part, c.From, s.in.Step.N)
	if copied != nil && c.Single() {
		was = &copied.Record
	}
	switch {
	case was != nil && s.in.Cue.Question && s.misses(l, c.From, copied):
		row.Gap(was, b, "")
	case was != nil && !s.in.Cue.Question && s.misses(l, c.From, copied):
		row.Absent(was, logview.Missed, b, s.in.Say("replicas.missed"))
	case c.From >= l.Now.EndOffset && c.From < l.After.EndOffset: // its fetch is on its way
	case c.From < l.After.EndOffset:
		row.Absent(was, logview.Removed, b, s.in.Say("replicas.cleaned"))
	case s.dropped(l, c) != nil:
		row.Absent(s.dropped(l, c), logview.Lost, b, s.in.Say("cell.lost"))
	case was != nil && l.state == down && s.isUnaware(l, was):
		s.drawUnaware(was, b)
	}
}

// isUnaware reports whether a tombstone or a marker of the subject would change a replica that has
// not fetched it yet.
func (s *scene) isUnaware(l *lane, r *view.Record) bool {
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

// drawUnaware says in an offline log what has been written without it.
func (s *scene) drawUnaware(r *view.Record, cell draw.Box) {
	const line = 15
	sign, _ := logview.Sign(s.T, logview.Kind(r.Kind))
	what := cmp.Or(sign, s.in.Say("cell.the-delete"))
	words := s.T.Words(theme.Body).In(s.T.Off().Edge)
	if words.Width(what) > cell.W || cell.H < 2*line {
		return
	}
	first, second := cell.Pad(0, cell.H/2-line).CutTop(line, 0)
	logview.Note(s.Kit, fmt.Sprint(r.Offset), cell, func() {
		logview.Whole(s.Kit, first, words.At(draw.Middle), s.in.Say("cell.missed"),
			s.in.Say("cell.missed-short"))
		logview.Whole(s.Kit, second, words.At(draw.Middle), what)
	})
}

// dropped is the record that a lane once held in a column after its present end, or nil.
func (s *scene) dropped(l *lane, c strip.Column) *view.Record {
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
