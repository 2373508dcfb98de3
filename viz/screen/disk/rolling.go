package disk

import (
	"slices"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// The batch that rolls a segment by its size first tries the room that is left there. It sticks out
// past the limit, backs out, and waits until the next segment has been opened for it.

// In these shares of a roll's time, the batch has entered that room, and begins to leave it.
const entersBy, leavesFrom = 0.22, offeredAt - 0.12

// overflowOf returns the sizes with which a segment's first batch has rolled the one before in this
// step. Steps show that test themselves.
func (s *shot) overflowOf(next *log.Segment) (sizes eventview.SegmentFullFields, isShown bool) {
	events := s.in.Step.Events
	at := slices.IndexFunc(events, func(e event.Event) bool {
		return e.Kind == event.Rolled && e.Why == why.SegmentFull && s.about(&e) &&
			e.From == next.BaseOffset
	})
	if at < 0 || s.in.Steps != nil || s.in.Reduced || !s.draws("size-limit") {
		return sizes, false
	}
	sizes = eventview.SegmentFull(&events[at])
	// A follower may append several batches at once, of which the first would fit.
	return sizes, len(next.Batches) > 0 && int64(next.Batches[0].Size()) == sizes.Incoming
}

// tried is how far the batch at an offset is inside the segment that has no room for it.
func (s *shot) tried(offset int64) float32 {
	rolled := s.rolled(offset)
	return theme.InOut(theme.Phase(rolled, 0, entersBy)) -
		theme.InOut(theme.Phase(rolled, leavesFrom, offeredAt))
}

// limitShare is how much of the files' width their limit takes. Where that is drawn, a batch has
// room to stick out past it.
func (s *shot) limitShare() float32 {
	hasLimit := s.layout.anyStop(func(stop *shot) bool { return stop.draws("size-limit") })
	if !hasLimit || !s.wide() || s.showsCodecs() {
		return 1
	}
	limit := s.after.Config.SegmentSize()
	batch := min(s.in.Overview.MeanBatch(s.topic, s.part), limit/2)
	return float32(limit) / float32(limit+batch)
}

// rollingBatch draws the batch that rolls a segment, until it is in the new one. It waits under
// that if the area has room.
func (s *shot) rollingBatch(rows *shelf, area draw.Box) {
	const below, passesBy, risesFrom = 10, 0.3, 0.6
	const saysFrom, saysUntil = entersBy - 0.04, offeredAt // not beside the new segment
	for i := 1; i < len(s.after.Segments); i++ {
		old, next := &s.after.Segments[i-1], &s.after.Segments[i]
		offered, way := s.offered(next.BaseOffset), s.fallen(next.BaseOffset)
		refusing, drawn := s.tapes[old.BaseOffset]
		row, placed := rows.of(key{next.BaseOffset, closed})
		if !drawn || !placed || offered <= way || len(next.Batches) == 0 {
			continue
		}
		_, to := s.divideRow(row)
		to.W = s.widened(next, to, s.scale)[0].w
		end := refusing.X + s.length(old, refusing)
		at := to.Shift(0, to.H+below)
		at.X = min(end, row.Right()-to.W)
		if at.Bottom() > area.Bottom() { // it waits in the new segment, short of the limit
			at.X, at.Y = max(end-to.W, to.X), to.Y
		}
		sizes, overflows := s.overflowOf(next)
		overflows = overflows && end+to.W <= row.Right()+1
		if overflows {
			tried := s.tried(next.BaseOffset)
			at.X = draw.Lerp(at.X, end, theme.Phase(tried, 0, passesBy))
			at.Y = draw.Lerp(at.Y, refusing.Y, tried)
		}
		at.X = draw.Lerp(at.X, to.X, theme.InOut(theme.Phase(way, 0, risesFrom)))
		at.Y = draw.Lerp(at.Y, to.Y, theme.InOut(theme.Phase(way, risesFrom, 1)))
		nodeview.InFlight(s.Kit, func() {
			s.Faded(offered, func() { s.batch(&next.Batches[0], at) })
			rolled := s.rolled(next.BaseOffset)
			if overflows && saysFrom <= rolled && rolled < saysUntil {
				s.drawExcess(sizes, refusing, at, area)
			}
		})
	}
}

// drawExcess says how much room there was for a batch. While that is still in the old segment, it
// also marks the part that lies past the limit.
func (s *shot) drawExcess(sizes eventview.SegmentFullFields, tape, batch, area draw.Box) {
	const stroke, apart = 3, 9
	ink, x := s.T.Gone.Edge, tape.X+float32(float32(sizes.SegmentBytes)*s.scale)
	text := s.in.Say("disk.does-not-fit", "batch", i18n.Bytes(s.in.Lang, sizes.Incoming),
		"left", i18n.Bytes(s.in.Lang, max(sizes.SegmentBytes-sizes.Size, 0)))
	top, bottom := batch.Y, batch.Bottom()
	row := draw.B(tape.X, bottom+apart, batch.Right()-tape.X, labelHeight)
	if row.Bottom() > area.Bottom() {
		row = draw.B(tape.X, batch.Mid().Y-labelHeight/2, batch.X-apart-tape.X, labelHeight)
	}
	logview.Note(s.Kit, "does-not-fit", row, func() {
		if top < tape.Y+apart {
			s.Line(draw.Edge(ink, stroke).MayCross(), draw.P(x, top-apart), draw.P(x, top),
				draw.P(batch.Right(), top), draw.P(batch.Right(), bottom), draw.P(x, bottom),
				draw.P(x, bottom+apart))
		}
		nodeview.Text{Forms: []string{text, s.in.Say("disk.does-not-fit-short")},
			Words: s.T.Words(s.px).Bold().In(ink).At(draw.End)}.Write(s.Kit, row)
	})
}
