package replicas

import (
	"slices"

	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/strip"
	"highwater/viz/view"
)

// playsUpClose reports whether a close-up gives time to a kind of event on a running replica.
func (s *scene) playsUpClose(l *lane, kind event.Kind) bool {
	return l.state != down && s.isCloseUp() && slices.Contains(s.in.Cue.Scene.Play, kind.String())
}

// hasSweep reports whether a cleaner that no limit stops has a row, in which it waits for its next
// pass. A replica that is ever off in the scene has none.
func (s *scene) hasSweep(l *lane) bool {
	isOff := func(stop *view.Input) bool { return !cluster.Up(stop.After, l.Node) }
	return l.agreed == nil && s.playsUpClose(l, event.MapBuilt) &&
		!slices.ContainsFunc(s.in.Stops(), isOff)
}

// isInPass reports whether the step that plays is a pass of a replica's cleaner.
func (s *scene) isInPass(l *lane) bool {
	isPass := func(e event.Event) bool { return e.Kind == event.MapBuilt && l.About(&e) }
	return s.in.Phase < 1 && slices.ContainsFunc(s.in.Step.Events, isPass)
}

// sweptOffsets are those of the drawn records that this pass removes.
func (b *broker) sweptOffsets() (offsets []int64) {
	for _, c := range b.ax.Cols {
		had := b.lane.Had.At(c.From)
		if c.Single() && had != nil && !strip.Same(had, b.lane.Has.At(c.From)) &&
			!b.standsForGap(b.lane, had) {
			offsets = append(offsets, c.From)
		}
	}
	return offsets
}

// sweepFrom moves the cleaner's tip across each of some records while that record goes.
func (b *broker) sweepFrom(tip float32, offsets []int64) float32 {
	for _, offset := range offsets {
		tip = draw.Lerp(tip, b.ax.Left(offset+1), b.play.Goes(&b.lane.Log, offset))
	}
	return tip
}

// drawSweep draws a cleaner that waits at the start of its row. In a pass it reads the log to its
// end, and then goes to the records that it removes.
func (b *broker) drawSweep(row draw.Box) {
	tip := max(row.X, b.seat.Box.X+poleClearance+cleanerWidth)
	if b.isInPass(b.lane) {
		end := b.ax.Left(min(b.lane.Now.EndOffset, b.ax.End()))
		read := draw.Lerp(tip, end, b.play.Scanned(&b.lane.Log))
		tip = max(b.sweepFrom(read, b.sweptOffsets()), tip)
	}
	b.drawCleanerIn(draw.B(tip-cleanerWidth, row.Y, cleanerWidth, row.H))
}

// drawVisit draws a cleaner that has no row. It is over the log only while it removes records.
func (b *broker) drawVisit(log draw.Box) {
	l := b.lane
	removesWithoutRow := l.agreed == nil && b.playsUpClose(l, event.RecordRemoved) && !b.hasSweep(l)
	if !removesWithoutRow || !b.isInPass(b.lane) || b.play.T == 0 {
		return
	}
	swept, width := b.sweptOffsets(), float32(cleanerWidth)
	if swept == nil {
		return
	}
	if b.Name == 0 { // its name would cover the broker's
		width = cleanerLeast
	}
	tip := b.sweepFrom(b.ax.Left(swept[0])+width/2, swept)
	box := draw.B(max(tip-width, b.seat.Box.X), log.Y+expiryOverlap-expiryHeight, width,
		expiryHeight)
	nodeview.InFlight(b.Kit, func() { b.drawCleanerIn(box) })
}

func (b *broker) drawCleanerIn(box draw.Box) {
	group := draw.Group{ID: rowCleaner, Role: draw.RoleMessage, Box: box,
		Names: subject.NameCleaner}
	b.Group(group, func() { logview.Cleaner(b.Kit, box, b.in.Say("replicas.cleaner")) })
}
