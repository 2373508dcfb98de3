package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// timer runs out on a tombstone or a marker with delete.retention.ms. The log's first one names
// that config in the row of a cleaner that rests, or else says more if it has room.
func (b *draft) timer(r *view.Record) stage.Timer {
	l := b.lane
	left, shown := b.timeLeft(l, r)
	switch {
	case !shown:
		return stage.Timer{}
	case left == 0 && b.awaitsPass(l, r):
		return stage.Timer{Labels: []string{b.in.Say("replicas.waits-pass")}, HasNoRing: true}
	}
	ms := inWholeUnits(left)
	timer := stage.Timer{Left: float32(left) / float32(max(l.Now.Config.DeleteRetentionMs, 1)),
		Labels: []string{b.in.Say("countdown.time", "ms", ms)}}
	if left == 0 {
		timer.Labels = []string{b.in.Say("cell.expired")}
	}
	switch {
	case !b.isFirstTimer(l, r):
	case b.hasSweep(l) && !b.isInPass(l):
		timer.Title = "delete.retention.ms"
	case !b.hasSweep(l) && left > 0:
		timer.Labels = []string{b.in.Say("countdown.expires", "ms", ms),
			b.in.Say("countdown.lives", "ms", ms), timer.Labels[0]}
	}
	return timer
}

// timeLeft is what remains of a record's delete.retention.ms, in ms, if the picture shows that.
func (s *partition) timeLeft(l *lane, r *view.Record) (left int64, shown bool) {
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

func (s *partition) isFirstTimer(l *lane, r *view.Record) bool {
	return !slices.ContainsFunc(l.Has, func(other *view.Record) bool {
		_, shown := s.timeLeft(l, other)
		return shown && other.Offset < r.Offset
	})
}

// awaitsPass reports whether a follower rests with a tombstone that is below its MTRO, and that the
// leader has removed.
func (s *partition) awaitsPass(l *lane, r *view.Record) bool {
	restsWithTombstone := s.in.Phase >= 1 && r.Kind == view.KindTombstone
	if !restsWithTombstone || s.lead() == nil {
		return false
	}
	isBelowMTRO := l.agreed != nil && l.agreed.MTRO.Covers(r.Offset)
	return isBelowMTRO && !strip.Same(r, s.lead().Has.At(r.Offset))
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
