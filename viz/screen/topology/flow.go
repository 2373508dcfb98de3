package topology

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/parts/logrow"
	"highwater/viz/story"
	"highwater/viz/view"
)

// flow is the picture of a lesson: records travel from the producers into the brokers' logs, and
// from there into the consumers, which keep them.
type flow struct {
	*scene
	*flowLayout
	live    *Live          // nil in a lesson
	windows []story.Window // of the step's events; nil once the step is over
	logs    []*shownLog    // those that this frame has drawn so far
	losses  []draw.Box     // likewise, the crosses of lost messages
	detours []draw.Box     // and the messages beside the brokers
	// saved has the offsets that a machine's fix has saved, in the leaders' logs that have any.
	saved map[api.TP][]int64
	// settled is what readers see: the earlier world, until the step's writes have landed.
	settled *Summary
	// counted gives the lags: the earlier world, until the markers have moved.
	counted *Summary
}

// The optional parts of a flow, by their names in show= and hide=.
const (
	partFollowers      = "followers"
	partDetails        = "client-details"
	partPositions      = "positions"
	partCommits        = "commits"
	partAcks           = "acks"
	partController     = "controller"
	partCoordinator    = "coordinator"
	partPartitionNames = "partition-names"
	partLeader         = "leader"
	partTransactions   = "transactions"
	partTable          = "table"
	partHash           = "hash"
	partSegments       = "segments"
	partCleaner        = "cleaner"
	partFreshTable     = "fresh-table"
	partWatermarks     = "watermarks"
)

// Flows reports whether a flow can hold the world of a lesson's stop.
func Flows(cue *view.Cue) bool {
	if cue.End == nil || len(cue.End.Clusters) != 1 {
		return false
	}
	count := len(Partitions(cue.End))
	return count > 0 && count <= PartitionsMax
}

func (sc Screen) drawFlow(s *scene, area draw.Box) {
	f := &flow{scene: s, live: sc.Live, settled: s.Summary, counted: s.Summary}
	f.flowLayout = view.Once(s.in, area,
		func() *flowLayout { return layOutFlow(s.in, area, sc.Live != nil) })
	s.in.Report(f.Shortage)
	if s.in.Phase < 1 {
		f.windows = story.Windows(s.in.Step, s.in.Beat, nil)
	}
	if f.afterWrites() == 0 {
		f.settled = sc.Before
	}
	if f.afterWrites() < 1 {
		f.counted = sc.Before
	}
	f.saved = map[api.TP][]int64{}
	for _, tp := range f.partitions {
		if offsets := logrow.Saved(s.in, f.leaderLog(0, tp)); offsets != nil {
			f.saved[tp] = offsets
		}
	}
	if f.withLedgers {
		f.drawLedgers()
		return
	}
	f.drawSenders()
	for i := range f.hosts {
		f.drawHost(&f.hosts[i])
	}
	f.drawBrokers()
	f.drawDamage()
	for i := range f.panels {
		f.drawPanel(&f.panels[i])
	}
	f.declareWires()
	f.drawLinks()
	f.drawFetches()
	f.drawAcknowledgements()
	marked := f.partitions[:1] // a line through logs above each other can be only one partition's
	if f.sideBySide {
		marked = f.partitions
	}
	for _, tp := range marked {
		f.drawWatermark(tp)
		f.drawMTRO(tp)
	}
	if f.live != nil {
		f.drawMessages()
		f.drawTopic()
		for _, tp := range marked {
			f.drawHeading(tp)
		}
	}
}

func (f *flow) draws(part string) bool { return f.in.Cue.Parts.Shows(part) }

// sentence joins what is said of an actor, leaving out the empty items.
func sentence(items ...string) string {
	return strings.Join(slices.DeleteFunc(items, func(item string) bool { return item == "" }),
		", ")
}
