package replicas

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// timeLeft is what remains of a record's delete.retention.ms, in ms, if the picture shows that.
func (s *scene) timeLeft(l *lane, r *view.Record) (left int64, shown bool) {
	isMarker := r.Kind == view.KindAbort || r.Kind == view.KindCommit
	if !isMarker && r.Kind != view.KindTombstone || !s.playsUpClose(l, event.RecordRemoved) ||
		s.in.Cue.Question || slices.Contains(s.in.Cue.Parts.Hidden, "timers") {
		return 0, false
	}
	counts := func(c view.Callout) bool { return c.Countdown }
	if s.in.Cue.Parts.Names(partRemovalTimer) && slices.ContainsFunc(s.in.Callouts, counts) {
		return 0, false // that has a ring of its own
	}
	at, started := l.cleaning.Expiry(l.Now, r.Offset, isMarker)
	return min(max(at-s.in.Clock().MS(), 0), l.Now.Config.DeleteRetentionMs), started
}

// drawExpiry puts a ring that runs out on the corner of a tombstone or a marker. The time stands
// beside it if there is room over the log.
func (s *scene) drawExpiry(l *lane, r *view.Record, cell draw.Box) {
	const height, radius, overlap, margin, corner = 18, 5.5, 6, 6, 5
	left, shown := s.timeLeft(l, r)
	rows := s.seatOf(l.Node).Rows
	if !shown || rows[recordsRow].H < logRow { // in a squeezed log, it would cover words
		return
	}
	tint, text := s.T.Wait, s.in.Say("countdown.time", "ms", inWholeUnits(left))
	if left == 0 {
		tint, text = s.T.Gone, s.in.Say("cell.expired")
	}
	words := s.T.Words(theme.Body).Bold().In(tint.Edge)
	width := height + words.Width(text) + margin
	if width > cell.W || s.Name == 0 && rows[cleanerRow].H == 0 {
		width = height
	}
	tag := draw.B(cell.Right()-width, cell.Y+overlap-height, width, height)
	ring, label := tag.CutLeft(height, 0)
	if width == height {
		ring.Y = cell.Y - height/2
	}
	share := float32(left) / float32(max(l.Now.Config.DeleteRetentionMs, 1))
	s.Group(draw.Group{ID: fmt.Sprint("expiry ", r.Offset), Role: draw.RoleNote, Box: tag}, func() {
		s.At(draw.Fx, func() {
			if width > height {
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

// inWholeUnits rounds a time in ms up to hours, minutes or seconds, so that it can be read as it
// runs.
func inWholeUnits(ms int64) int64 {
	for _, span := range []api.Span{api.Hour, api.Minute, api.Second} {
		if unit := span.MS(); ms >= unit {
			return (ms + unit - 1) / unit * unit
		}
	}
	return ms
}
