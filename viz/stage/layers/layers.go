package layers

import (
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// layer is one idea of Kafka with the marks that show it. It knows of no other layer, so any of
// them combine.
type layer struct {
	// parts are the names in show= and hide= that belong to it.
	parts []string
	// isImplied is set if it can have something to show although no stop asks for its parts.
	isImplied bool
	// onLog adds the marks of one replica, and onPartition those above or between all of them.
	onLog       func(*draft)
	onPartition func(*partition, *stage.Model)
	// onWindow and onWindows do the same where the logs scroll.
	onWindow  func(*draft)
	onWindows func(*partition, *stage.Model)
	// onSite adds the marks of a log in a picture of sites, if a stop names the first of its parts.
	onSite func(*draft)
	// differs reports whether two logs with the same records get other marks, and so need a host
	// each.
	differs func(a, b *log.Log) bool
}

// layers is in the order in which their marks are drawn.
var layers = []layer{
	{parts: []string{partWatermarks, partAcks, partFetches, partPageCache}, isImplied: true,
		onLog: (*draft).addReplication, onPartition: (*partition).addReplication,
		onWindow: (*draft).addRole, onWindows: (*partition).addHighWatermark},
	{onWindows: (*partition).addLosses},
	{parts: []string{partEpochs}, onLog: (*draft).addEpochs},
	{parts: []string{partSequences}, onLog: (*draft).addSequences, differs: rememberOtherwise,
		onWindow: (*draft).addSequences, onWindows: (*partition).addRemembered,
		onSite: (*draft).addSequences},
	{parts: []string{partTransactions, partProducerEpochs, partProducerTimer, partCoordinator},
		onLog: (*draft).addTransactions, onWindow: (*draft).addLSO,
		onSite: (*draft).addTransactionRows},
	{parts: []string{partCleaner}, isImplied: true, onLog: (*draft).addCleaner,
		differs: areCompactedOtherwise, onWindow: (*draft).addCleanedBar,
		onSite: (*draft).addCompacted},
	{parts: []string{partMTRO, partMXRO, partReports}, onLog: (*draft).addBounds,
		onPartition: (*partition).addBounds, onWindows: (*partition).addMTRO},
	{parts: []string{partPositions}, isImplied: true, onLog: (*draft).addPointers,
		onWindow: (*draft).addGroupPointers},
	{parts: subject.FileParts, isImplied: true, onLog: (*draft).addSegments, differs: rollOtherwise,
		onWindow: (*draft).addSegmentsInWindow, onSite: (*draft).addSegmentsInWindow},
	{isImplied: true, onPartition: (*partition).addRemoteTier},
	{parts: []string{partTable}, onLog: (*draft).addTable, onSite: (*draft).addTable},
}

// The optional parts, by their names in show= and hide=.
const (
	partAcks           = "acks"
	partCleaner        = "cleaner"
	partCommits        = "commits"
	partConfigs        = "configs"
	partController     = "controller"
	partCoordinator    = "coordinator"
	partDetails        = "client-details"
	partEpochs         = "epochs"
	partFetches        = "fetches"
	partFollowers      = "followers"
	partFreshTable     = "fresh-table"
	partHash           = "hash"
	partISR            = "isr"
	partLeader         = "leader"
	partLedgers        = "ledgers"
	partMTRO           = "mtro"
	partMXRO           = "mxro"
	partPageCache      = "page-cache"
	partPartitions     = "partition-names"
	partPositions      = "positions"
	partProducerEpochs = "producer-epochs"
	partProducerTimer  = "producer-id-timer"
	partRecords        = "records"
	partRemovalTimer   = "removal-timer"
	partReports        = "reports"
	partRequests       = "requests"
	partSegments       = "segments"
	partSequences      = "producer-state"
	partTable          = "table"
	partTombstones     = "tombstones"
	partTransactions   = "transactions"
	partWatermarks     = "watermarks"
)

// layersOf lists those that a stop may draw.
func layersOf(cue *view.Cue) []layer {
	return slices.DeleteFunc(slices.Clone(layers), func(l layer) bool {
		return !l.isImplied && !slices.ContainsFunc(l.parts, cue.Parts.Shows)
	})
}

// stepsImply reports whether steps draw a part unasked. Those of a picture of everything, such as
// a reader's history, may name anything.
func (s *partition) stepsImply(part string) bool {
	return s.in.InSteps && s.in.Cue.Subject.HasAll() &&
		!slices.Contains(s.in.Cue.Parts.Hidden, part)
}

// isCloseUp reports whether the logs are drawn only as far as the subject. A compacted log needs
// later records to roll its segments, and a scene with large records has no use for them.
func (s *partition) isCloseUp() bool {
	return slices.Contains(s.in.Cue.Scene.Large, partRecords) && !s.in.Cue.Subject.HasAll() &&
		s.lanes[0].After.Config.Compact && !s.isFiled
}
