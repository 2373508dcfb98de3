package replicas

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// timeLeft is what remains of a record's delete.retention.ms, in ms, if the picture shows that.
func (s *scene) timeLeft(l *lane, r *view.Record) (left int64, shown bool) {
	isMarker := r.Kind == view.KindAbort || r.Kind == view.KindCommit
	isTimed := s.playsUpClose(l, event.RecordRemoved) ||
		s.in.InSteps && s.in.Cue.Parts.Names(partRemovalTimer) && l.state != down
	expires := isMarker || r.Kind == view.KindTombstone
	if !expires || !isTimed || s.in.Cue.Question ||
		slices.Contains(s.in.Cue.Parts.Hidden, "timers") {
		return 0, false
	}
	isEarlier := func(m *view.Record) bool {
		return m.Offset < r.Offset && (m.Kind == view.KindAbort || m.Kind == view.KindCommit)
	}
	if isMarker && l.agreed != nil && slices.ContainsFunc(l.Has, isEarlier) {
		return 0, false // the lock and its words are about the first marker
	}
	counts := func(c view.Callout) bool { return c.Countdown }
	if s.in.Cue.Parts.Names(partRemovalTimer) && slices.ContainsFunc(s.in.Callouts, counts) {
		return 0, false // that has a ring of its own
	}
	at, started := l.cleaning.Expiry(l.Now, r.Offset, isMarker)
	return min(max(at-s.in.Clock().MS(), 0), l.Now.Config.DeleteRetentionMs), started
}

// The sizes of a record's timer, in points. It overlaps the edge of its record.
const expiryHeight, expiryOverlap = 18, 5

// expiryBox is the place of a timer of some width: over its record, or under it where the broker's
// name is in the way. If neither has room, it is a square on the record's corner.
func (s *scene) expiryBox(l *lane, cell draw.Box, width float32) draw.Box {
	rows, isDrawn := s.seatOf(l.Node).Rows, func(row draw.Box) bool { return row.H > 0 }
	x := cell.Right() - width
	switch {
	case width > cell.W || s.showsWatermarks(l):
	case s.Name > 0 || slices.ContainsFunc(rows[:recordsRow], isDrawn):
		return draw.B(x, cell.Y+expiryOverlap-expiryHeight, width, expiryHeight)
	case !slices.ContainsFunc(rows[recordsRow+1:], isDrawn):
		return draw.B(x, cell.Bottom()-expiryOverlap, width, expiryHeight)
	}
	return draw.B(cell.Right()-expiryHeight, cell.Y-expiryHeight/2, expiryHeight, expiryHeight)
}

// drawExpiry puts a ring that runs out on a tombstone or a marker, with the time if that has room.
func (s *scene) drawExpiry(l *lane, r *view.Record, cell draw.Box) {
	const radius, margin, corner = 5.5, 6, 5
	left, shown := s.timeLeft(l, r)
	rows := s.seatOf(l.Node).Rows
	if !shown || rows[recordsRow].H < usualLogRow(s.in) { // in a squeezed log, it would cover words
		return
	}
	if left == 0 && s.awaitsPass(l, r) {
		s.drawAwaitedPass(r, cell)
		return
	}
	tint, text := s.T.Wait, s.in.Say("countdown.time", "ms", inWholeUnits(left))
	if left == 0 {
		tint, text = s.T.Gone, s.in.Say("cell.expired")
	}
	words := s.T.Words(theme.Body).Bold().In(tint.Edge)
	tag := s.expiryBox(l, cell, expiryHeight+words.Width(text)+margin)
	ring, label := tag.CutLeft(expiryHeight, 0)
	if !s.nameTimer(l, r, tag) && left > 0 && !label.Empty() && s.isFirstTimer(l, r) {
		for _, key := range []string{"countdown.expires", "countdown.lives"} {
			long := s.in.Say(key, "ms", inWholeUnits(left))
			wider := tag.Pad((words.Width(text)-words.Width(long))/2, 0)
			wider.X = cell.Mid().X - wider.W/2
			if wider.W <= cell.W+2*margin {
				text, tag = long, wider
				ring, label = tag.CutLeft(expiryHeight, 0)
				break
			}
		}
	}
	share := float32(left) / float32(max(l.Now.Config.DeleteRetentionMs, 1))
	s.Group(draw.Group{ID: fmt.Sprint("expiry ", r.Offset), Role: draw.RoleNote, Box: tag}, func() {
		s.At(draw.Fx, func() {
			if !label.Empty() {
				s.Rect(tag, tint.Style(1, corner))
				s.TextIn(label, text, words)
			}
			if left > 0 {
				s.Countdown(ring.Mid(), radius, share, tint.Edge)
			} else {
				s.Circle(ring.Mid(), radius, draw.Fill(tint.Edge))
			}
		})
	})
}

func (s *scene) isFirstTimer(l *lane, r *view.Record) bool {
	return !slices.ContainsFunc(l.Has, func(other *view.Record) bool {
		_, shown := s.timeLeft(l, other)
		return shown && other.Offset < r.Offset
	})
}

// nameTimer writes the config over a log's first timer, in the row of a cleaner that rests. It
// reports whether the log has such a row.
func (s *scene) nameTimer(l *lane, r *view.Record, tag draw.Box) bool {
	if !s.hasSweep(l) || s.isInPass(l) || !s.isFirstTimer(l, r) {
		return s.hasSweep(l)
	}
	left := max(s.ax.X, s.seatOf(l.Node).Box.X+cleanerWidth) + sideGap
	box := draw.B(left, tag.Y-tag.H, tag.Right()-left, tag.H)
	logview.Note(s.Kit, "timer-name", box, func() {
		logview.Whole(s.Kit, box, s.T.Data(theme.Body).In(s.T.Wait.Edge).At(draw.End),
			"delete.retention.ms")
	})
	return true
}

// awaitsPass reports whether a follower rests with a tombstone that is below its MTRO, and that the
// leader has removed.
func (s *scene) awaitsPass(l *lane, r *view.Record) bool {
	restsWithTombstone := s.in.Phase >= 1 && r.Kind == view.KindTombstone
	if !restsWithTombstone || s.lead() == nil {
		return false
	}
	isBelowMTRO := l.agreed != nil && l.agreed.MTRO.Covers(r.Offset)
	return isBelowMTRO && !strip.Same(r, s.lead().Has.At(r.Offset))
}

// drawAwaitedPass takes the place of such a tombstone's timer, once that has run out.
func (s *scene) drawAwaitedPass(r *view.Record, cell draw.Box) {
	const margins, corner = 8, 5
	text := s.in.Say("replicas.waits-pass")
	words := s.T.Words(theme.Body).In(s.T.Wait.Edge).At(draw.Middle)
	width := words.Width(text) + margins
	tag := draw.B(cell.Mid().X-width/2, cell.Y+expiryOverlap-expiryHeight, width, expiryHeight)
	logview.Note(s.Kit, fmt.Sprint("expiry ", r.Offset), tag, func() {
		s.At(draw.Fx, func() {
			s.Rect(tag, s.T.Wait.Style(1, corner))
			s.TextIn(tag, text, words)
		})
	})
}

// inWholeUnits rounds a time in ms up to hours, minutes or seconds, so that it can be read as it
// runs.
func inWholeUnits(ms int64) int64 {
	for _, span := range []api.Span{api.Hour, api.Minute, api.Second} {
		if unit := span.MS(); ms >= unit {
			const slack = 100 // a hundredth of a unit is not worth a whole one
			return (ms - unit/slack + unit - 1) / unit * unit
		}
	}
	return ms
}

// hasProducerTimer reports whether a row takes the place of that countdown, which the steps lack.
func (s *scene) hasProducerTimer(l *lane) bool {
	return s.in.InSteps && s.in.Cue.Parts.Names(partProducerTimer) && l.state == leads
}

// producerTimeLeft is how long a replica still remembers the first producer that it will forget, in
// ms. One with an open transaction has no timer.
func (s *scene) producerTimeLeft(l *lane) (left int64, runs bool) {
	var idle int64
	for _, p := range l.Now.Producers.Entries {
		if p.TxnFirstOffset < 0 {
			idle, runs = max(idle, s.in.Clock().MS()-p.LastTimestamp), true
		}
	}
	return max(l.Now.Config.ProducerIDExpirationMs-idle, 0), runs
}

func (b *broker) drawProducerTimer(row draw.Box) {
	left, runs := b.producerTimeLeft(b.lane)
	if !b.hasProducerTimer(b.lane) || !runs && len(b.lane.Now.Producers.Entries) > 0 {
		return
	}
	tint, text := b.T.Gone, b.in.Say("replicas.producer-forgotten")
	if runs {
		tint, text = b.T.Wait, b.in.Say("replicas.producer-remembered", "ms", inWholeUnits(left))
	}
	bar := logview.Bar{ID: partProducerTimer, Labels: []string{text}, Tint: tint}
	bar.Draw(b.Kit, barBox(row, row.X, row.X+min(row.W, statusWidth)))
}
