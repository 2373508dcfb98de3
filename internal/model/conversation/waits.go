package conversation

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
)

// explainIdleLog says why a log that waits for its next write has not been cleaned meanwhile.
func (wait *Turn) explainIdleLog(since api.Time, write *Turn) {
	leader := write.From
	if m := write.Wire; m != nil && m.Request.Kind == api.Produce && !m.Answer {
		leader = write.To
	} else if write.Event.Kind != event.Appended {
		return
	}
	r := replicaOf(wait.After, leader, write.partition())
	if r == nil {
		return
	}
	l, now := r.Log, wait.At.MS()
	oldest, active := &l.Segments[0], &l.Segments[len(l.Segments)-1]
	first, isTimed := oldest.FirstTimestamp()
	switch kept, newest := l.Config.RetentionMs, now-oldest.LargestTimestamp(); {
	case l.Config.Delete && isTimed && newest <= kept && kept < now-first:
		wait.Case = "partly-expired"
		wait.compare("retention-ahead", newest, kept)
	case l.Config.Compact && hasHorizon(l, since.MS(), now):
		wait.Case = "horizon"
	case l.Config.Compact && active.Size > 0:
		wait.Case = "active"
	}
}

// hasHorizon reports whether some record's delete horizon lies between two times.
func hasHorizon(l *log.Log, afterMS, untilMS int64) bool {
	for i := range l.Segments {
		for _, b := range l.Segments[i].Batches {
			at, isSet := b.DeleteHorizon()
			if isSet && b.Count > 0 && afterMS < at && at <= untilMS {
				return true
			}
		}
	}
	return false
}
