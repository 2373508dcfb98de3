package replicas

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/view"
)

// The optional parts, by their names in show= and hide=.
const (
	partAcks           = "acks"
	partConfigs        = "configs"
	partCoordinator    = "coordinator"
	partDisks          = "disks"
	partEpochs         = "epochs"
	partFetches        = "fetches"
	partISR            = "isr"
	partLeader         = "leader"
	partMTRO           = "mtro"
	partMXRO           = "mxro"
	partProducerEpochs = "producer-epochs"
	partProducerTimer  = "producer-id-timer"
	partRecords        = "records"
	partTombstones     = "tombstones"
	partPageCache      = "page-cache"
	partRemovalTimer   = "removal-timer"
	partReports        = "reports"
	partTable          = "table"
	partTransactions   = "transactions"
	partWatermarks     = "watermarks"
)

// stepsImply reports whether steps draw a part unasked. Those of a picture of everything, such as
// a reader's history, may name anything.
func (s *scene) stepsImply(part string) bool {
	return s.in.InSteps && s.in.Cue.Subject.HasAll() &&
		!slices.Contains(s.in.Cue.Parts.Hidden, part)
}

// hasReports reports whether the picture has the replicas' reports.
func (s *scene) hasReports() bool {
	return s.in.Cue.Parts.Shows(partReports) && len(s.rounds()) > 0
}

// hasAcks reports whether the picture has what producers were told. Unasked, it does only if a
// producer sends without waiting for the result.
func (s *scene) hasAcks() bool {
	return s.in.Cue.Parts.ShowsIf(partAcks, s.in.Overview.Deliveries.Told())
}

// hasLosses reports whether the row of acknowledgements has lost records to show.
func (s *scene) hasLosses() bool {
	return len(s.lost()) > 0 && (s.in.Cue.HasOutcome || s.in.Cue.Parts.Shows(partAcks))
}

// hasTable reports whether the picture has the consumer's table. Unasked, it does only where
// compaction or transactions make it differ from what the log shows.
func (s *scene) hasTable() bool {
	needs, _ := s.copies.Outline.Of(0, s.topic, s.part)
	differs := s.isolated || needs&view.NeedsIsolation != 0 || s.lanes[0].After.Config.Compact
	return s.in.Cue.Parts.ShowsIf(partTable, differs)
}

// showsWatermarks reports whether a lane's watermarks say something: the leader's do, and those of
// a follower that has an open transaction of its own, or whose HW the stop is about.
func (s *scene) showsWatermarks(l *lane) bool {
	parts, leader := &s.in.Cue.Parts, s.leading()
	switch {
	case !parts.Shows(partWatermarks):
		return false
	case leader == nil || l == leader:
		return l == leader
	case s.isCloseUp() && s.transactional(): // their LSOs are compared
		return true
	}
	open := l.After.LastStableOffset() < l.After.HW
	hasOtherLSO := open && l.After.LastStableOffset() != leader.After.LastStableOffset()
	showsOwnLSO := hasOtherLSO || open && parts.ShowsHere(partWatermarks)
	return showsOwnLSO ||
		parts.Shows(partFetches) && parts.Wants(partWatermarks) && !l.state.Halted()
}

// mayFetchGap reports whether a replica may return to ask for a record that has been removed. The
// label of that fetch stands over its log.
func (s *scene) mayFetchGap(l *lane) bool {
	return l.state == down && l.After.Config.Compact && (l.agreed == nil || s.transactional())
}

// hasTransactions reports whether replicas have their transactions under their logs.
func (s *scene) hasTransactions(*lane) bool {
	return s.in.Cue.Parts.ShowsIf(partTransactions, s.transactional())
}

func (s *scene) namesLimits() bool {
	return s.in.Cue.Parts.Names(partMTRO) || s.in.Cue.Parts.Names(partMXRO)
}

// hasNoteAtRecord reports whether a note needs room between two brokers.
func (s *scene) hasNoteAtRecord() bool {
	return slices.ContainsFunc(s.in.Callouts,
		func(c view.Callout) bool { return strings.Contains(cmp.Or(c.Objects...), "/") })
}

// hasCountdown reports whether a countdown at a record takes the place of the time strip.
func (s *scene) hasCountdown() bool {
	parts := &s.in.Cue.Parts
	return parts.Names(partRemovalTimer) && slices.Contains(parts.Hidden, "time-axis")
}

// isCloseUp reports whether the logs are drawn only as far as the subject. A compacted log needs
// later records to roll its segments, and a scene with large records has no use for them.
func (s *scene) isCloseUp() bool {
	return slices.Contains(s.in.Cue.Scene.Large, partRecords) && !s.in.Cue.Subject.HasAll() &&
		s.lanes[0].After.Config.Compact
}
