package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/sim/network"
)

// answerBeforeMarkers answers EndTxn ahead of a coordinator's requests, and takes those replies out
// of its effects. A commit does not wait for its markers (TransactionCoordinator.endTransaction).
func (s *step) answerBeforeMarkers(e *effect.Effects) {
	if len(e.Sends) == 0 {
		return
	}
	for i := 0; i < len(e.Replies); i++ {
		if _, ends := e.Replies[i].Response.Body.(*api.EndTxnResponse); ends {
			s.reply(&e.Replies[i])
			e.Replies = slices.Delete(e.Replies, i, i+1)
			i--
		}
	}
}

// markerArrivesNow reports whether a marker is due at this instant. A wait for quiet includes the
// markers that arrive together with EndTxn's answer, because links count their steps.
func (s *step) markerArrivesNow() bool {
	return slices.ContainsFunc(s.w.Net.Messages, func(m *network.Message) bool {
		return m.Request.Kind == api.WriteTxnMarkers && !m.Answer && !m.Arrived && m.Due <= s.w.Now
	})
}

// deliverSilentMarkers adds such markers to the current step if they emit no event, as in an
// internal topic. Otherwise the wait would need one more step to end.
func (s *step) deliverSilentMarkers() {
	for s.markerArrivesNow() && s.calm() {
		trial := step{w: s.w.Clone(), uncounted: true}
		trial.fall()
		if len(trial.events) > 0 {
			return
		}
		s.fall()
	}
}
