package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/parts/strip"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// The layer of the cleaner: its passes, what stops it, and how far it has compacted a log.

var (
	cleanerRow = stage.Row{Name: partCleaner, Shape: stage.Sweep, Rank: -30,
		Keep:  stage.KeepCleaner,
		Named: true}
	compactedRow = stage.Row{Name: "compacted", Shape: stage.Bars, Rank: 55,
		Keep:  stage.KeepCleaner,
		Named: true}
)

func (b *draft) addCleaner() {
	l := b.lane
	if b.isFiled {
		b.addCleanersTraces()
	}
	isStopped := func(id api.NodeID) bool { return slices.Contains(b.cleaners, id) }
	switch {
	case b.hasSweep(l):
		b.add(cleanerRow, b.sweep())
	case !slices.ContainsFunc(b.seat.nodes, isStopped):
	case len(b.rounds) > 0 && l.agreed != nil && l.state != down:
		b.addStoppedCleaner()
	default:
		b.add(cleanerRow)
	}
	if b.columns != nil && !b.isFiled {
		b.log.Visit = b.visit()
	}
	b.addCompacted()
}

func (b *draft) addCompacted() {
	if b.in.Cue.Parts.Names(partCleaner) && len(b.rounds) == 0 && b.lane.After.Config.Compact {
		b.add(compactedRow, b.compacted())
	}
}

// compacted ends at the cleaner's checkpoint.
func (b *draft) compacted() stage.Span {
	l := b.lane
	span := stage.Span{Tag: stage.Tag{ID: "compacted", Names: subject.NameCleaner},
		Look: stage.Rail,
		From: stage.At(l.Now.LogStart), Tone: stage.Traffic, Spills: true,
		To: stage.At(max(l.Before.CleanerCheckpoint, l.Before.LogStart)).
			Toward(max(l.After.CleanerCheckpoint, l.After.LogStart), b.play.Settled(&l.Log)),
		Labels: []string{b.in.Say("replicas.clean"), b.in.Say("flow.compacted")}}
	if l.Now.CleanerCheckpoint <= l.Now.LogStart {
		span.Labels = []string{b.in.Say("flow.not-compacted")}
	}
	return span
}

func areCompactedOtherwise(a, b *log.Log) bool { return a.CleanerCheckpoint != b.CleanerCheckpoint }

func (b *draft) newCleaner() stage.Cleaner {
	return stage.Cleaner{Label: b.in.Say("replicas.cleaner"), Way: stage.At(stage.Home)}
}

// sweep is a cleaner that waits at the start of its row. In a pass it reads the log to its end, and
// then goes to the records that it removes. The high watermark may stop it on the way.
func (b *draft) sweep() stage.Cleaner {
	c := b.newCleaner()
	if b.isInPass(b.lane) {
		c.Way = b.across(c.Way.Toward(b.lane.Now.EndOffset, b.play.Scanned(&b.lane.Log)),
			b.sweptOffsets())
	} else if done := b.wayToHW(); done > 0 {
		c.Way, c.HitsLine = c.Way.Toward(b.lane.After.HW, done), true
		c.Beyond = stage.Text{ID: "cleaner at the HW", Tone: stage.Waiting, IsBold: true,
			Forms: []string{b.in.Say("replicas.cleaner-at-hw")}}
	}
	return c
}

// across moves the cleaner's tip across each of some records while that record goes.
func (b *draft) across(way stage.Place, offsets []int64) stage.Place {
	for _, offset := range offsets {
		way = way.Toward(offset+1, b.play.Goes(&b.lane.Log, offset))
	}
	return way
}

// visit is a cleaner that has no row. It is over the log only while it removes records.
func (b *draft) visit() stage.Cleaner {
	l := b.lane
	removesWithoutRow := l.agreed == nil && b.playsUpClose(l, event.RecordRemoved) && !b.hasSweep(l)
	if !removesWithoutRow || !b.isInPass(l) || b.play.T == 0 || b.sweptOffsets() == nil {
		return stage.Cleaner{}
	}
	c, swept := b.newCleaner(), b.sweptOffsets()
	c.First, c.Way = swept[0], b.across(c.Way, swept)
	return c
}

// hasSweep reports whether a cleaner that no limit stops has a row, in which it waits for its next
// pass. A replica that is ever off in the scene has none.
func (s *partition) hasSweep(l *lane) bool {
	isOff := func(stop *view.Input) bool { return !cluster.Up(stop.After, l.Node) }
	isAskedFor := s.in.Cue.Parts.Names(partCleaner) && l.After.Config.Compact
	plays := isAskedFor && len(s.rounds) == 0 || s.watchesCleaner(l) ||
		l.agreed == nil && s.playsUpClose(l, event.MapBuilt)
	return plays && !slices.ContainsFunc(s.in.Stops(), isOff)
}

// sweptOffsets are those of the drawn records that this pass removes.
func (b *draft) sweptOffsets() (offsets []int64) {
	for i := 0; b.columns != nil && i < len(b.columns.Cols); i++ {
		c := b.columns.Cols[i]
		had := b.lane.Had.At(c.From)
		if c.Single() && had != nil && !strip.Same(had, b.lane.Has.At(c.From)) &&
			!b.standsForGap(b.lane, had) {
			offsets = append(offsets, c.From)
		}
	}
	return offsets
}

// playsUpClose reports whether a close-up gives time to a kind of event on a running replica.
func (s *partition) playsUpClose(l *lane, kind event.Kind) bool {
	return l.state != down && s.isCloseUp() && slices.Contains(s.in.Cue.Scene.Play, kind.String())
}

// watchesCleaner reports whether a scene gives time to the passes that a leader's cleaner does not
// begin, although no MTRO stops it.
func (s *partition) watchesCleaner(l *lane) bool {
	return l.agreed == nil && l.state == leads &&
		slices.Contains(s.in.Cue.Scene.Play, event.CleanSkipped.String())
}

func isHeldByHW(a *view.Attempt) bool { return a.Event.Why == why.BoundByHighWatermark }

// wayToHW is the share of its way that the cleaner has come to a high watermark that holds it back.
func (b *draft) wayToHW() float32 {
	for _, a := range b.copies.Attempts {
		if b.hasMade(b.lane, &a) && isHeldByHW(&a) &&
			eventview.CleanBound(&a.Event).Offset == b.lane.After.HW {
			return b.progress(&a)
		}
	}
	return 0
}

// isInPass reports whether the step that plays is a pass of a replica's cleaner.
func (s *partition) isInPass(l *lane) bool {
	isPass := func(e event.Event) bool { return e.Kind == event.MapBuilt && l.About(&e) }
	return s.in.Phase < 1 && slices.ContainsFunc(s.in.Step.Events, isPass)
}
