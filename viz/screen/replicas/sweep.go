package replicas

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// playsUpClose reports whether a close-up gives time to a kind of event on a running replica.
func (s *scene) playsUpClose(l *lane, kind event.Kind) bool {
	return l.state != down && s.isCloseUp() && slices.Contains(s.in.Cue.Scene.Play, kind.String())
}

// watchesCleaner reports whether a scene gives time to the passes that a leader's cleaner does not
// begin, although no MTRO stops it.
func (s *scene) watchesCleaner(l *lane) bool {
	return l.agreed == nil && l.state == leads &&
		slices.Contains(s.in.Cue.Scene.Play, event.CleanSkipped.String())
}

// hasSweep reports whether a cleaner that no limit stops has a row, in which it waits for its next
// pass. A replica that is ever off in the scene has none.
func (s *scene) hasSweep(l *lane) bool {
	isOff := func(stop *view.Input) bool { return !cluster.Up(stop.After, l.Node) }
	plays := l.agreed == nil && s.playsUpClose(l, event.MapBuilt) || s.watchesCleaner(l)
	return plays && !slices.ContainsFunc(s.in.Stops(), isOff)
}

func isHeldByHW(a *view.Attempt) bool { return a.Event.Why == why.BoundByHighWatermark }

// wayToHW is the share of its way that the cleaner has come to a high watermark that holds it back.
func (b *broker) wayToHW() float32 {
	for _, a := range b.copies.Attempts {
		if b.hasMade(b.lane, &a) && isHeldByHW(&a) &&
			eventview.CleanBound(&a.Event).Offset == b.lane.After.HW {
			return b.progress(&a)
		}
	}
	return 0
}

// drawHeldByHW draws the high watermark up to the cleaner that has run into it, and says so.
func (b *broker) drawHeldByHW(row draw.Box, x float32) {
	const stroke, indent, below = 2, 9, 8
	b.At(draw.Links, func() {
		b.Line(draw.Edge(b.T.Focus, stroke).MayCross(), draw.P(x, row.Y),
			draw.P(x, row.Bottom()+below))
	})
	_, beyond := row.CutLeft(x-row.X+indent, 0)
	logview.Note(b.Kit, "cleaner at the HW", beyond, func() {
		logview.Whole(b.Kit, beyond, b.T.Words(theme.Body).Bold().In(b.T.Wait.Edge),
			b.in.Say("replicas.cleaner-at-hw"))
	})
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
// end, and then goes to the records that it removes. The high watermark may stop it on the way.
func (b *broker) drawSweep(row draw.Box) {
	tip := max(row.X, b.seat.Box.X+poleClearance+cleanerWidth)
	if b.isInPass(b.lane) {
		end := b.ax.Left(min(b.lane.Now.EndOffset, b.ax.End()))
		read := draw.Lerp(tip, end, b.play.Scanned(&b.lane.Log))
		tip = max(b.sweepFrom(read, b.sweptOffsets()), tip)
	} else if way := b.wayToHW(); way > 0 {
		hw := b.ax.Left(b.lane.After.HW)
		tip = max(draw.Lerp(tip, hw-poleClearance, way), tip)
		if way == 1 && tip <= hw {
			b.drawHeldByHW(row, hw)
		}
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
