package disk

import (
	"highwater/core/why"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/view"
)

// dirtyRatio draws the gauge at the bottom of a box, if there is room, and returns the rest.
func (s *scene) dirtyRatio(b draw.Box) draw.Box {
	if !s.now().Config.Compact || !s.draws("dirty-ratio") {
		return b
	}
	height := s.px*2 + 14
	least := height + 8 + s.leaveToLog("dirty-ratio", s.logHeight(b.W))
	if s.in.Need(b.H, least); b.H < least {
		return b
	}
	gauge, rest := b.CutBottom(height, 8)
	s.gauge(gauge)
	return rest
}

// logHeight is what a gauge leaves to the log: on a narrow stage, room for two lines.
func (s *scene) logHeight(width float32) float32 {
	if width < asideLeast {
		return 2*(twoLineTrack+s.px) + 20
	}
	return logLeast
}

// sizeLimit draws the segments end to end against retention.bytes at the bottom of a box, and
// returns the rest of it.
func (s *scene) sizeLimit(b draw.Box) draw.Box {
	start, end := s.ends()
	if c := end.Config; !c.Delete || c.RetentionBytes < 0 || s.tiered() ||
		!s.draws("retention-size") ||
		b.H < s.px*2+18+s.leaveToLog("retention-size", s.logHeight(b.W)) {
		return b
	}
	gauge, rest := b.CutBottom(s.px*2+14, 4)
	limit := s.now().Config.RetentionBytes
	if limit < 0 {
		return rest
	}
	text, bar := gauge.CutTop(s.px+6, 1)
	bar.H -= 3
	most := max(2*limit+limit/8, start.SizeInBytes(), s.before.SizeInBytes(),
		s.after.SizeInBytes(), 1)
	scale, x, total := (bar.W-3)/float32(most), bar.X, int64(0)
	for _, f := range s.list() {
		if f.seg == nil || f.state == staged || f.fresh || f.size == 0 {
			continue
		}
		w := float32(f.size) * scale
		s.At(draw.Boxes, func() {
			s.Rect(draw.B(x, bar.Y, max(w-2, 1), bar.H), s.T.Flight.Style(1.3, min(4, w/2)))
		})
		x, total = x+w, total+f.size
	}
	at := bar.X + float32(limit)*scale
	s.At(draw.Boxes, func() {
		s.Rect(draw.B(at, text.Y+2, 3, gauge.H-2), draw.Fill(s.T.Ink).MayCross())
	})
	left, right := text.CutLeft(at-text.X-4, 12)
	view.Whole(s.Kit, left, s.T.Words(s.px), s.in.Say("disk.log-size", "n", total))
	view.Whole(s.Kit, right, s.T.Words(s.px).Bold(),
		s.in.Say("disk.size-limit", "n", limit), "retention.bytes")
	return rest
}

// fillLevel draws how full the active segment is at the bottom of a box, under a log of equal cells
// whose stop has asked for the size limit. It returns the rest of the box.
func (s *scene) fillLevel(b draw.Box) draw.Box {
	const barHeight = 12
	height := s.px + 9 + barHeight
	if !s.byOffset() || !s.asks("size-limit") || b.H < height+logLeast {
		return b
	}
	gauge, rest := b.CutBottom(height, 6)
	text, bar := gauge.CutTop(s.px+6, 3)
	size, limit := int64(s.now().ActiveSegment().Size), s.now().Config.SegmentSize()
	filled := float32(bar.W * min(float32(size)/float32(limit), 1))
	s.At(draw.Boxes, func() {
		s.Rect(bar, s.freeSpace().Round(4))
		s.Rect(draw.B(bar.X, bar.Y, max(filled, 2), bar.H), s.T.Flight.Style(1.3, min(4, filled/2)))
		s.Rect(draw.B(bar.Right()-3, bar.Y-2, 3, bar.H+4), draw.Fill(s.T.Ink))
	})
	words := s.T.Words(s.px)
	_, text = text.CutLeft(view.Whole(s.Kit, text, words, s.in.Say("disk.fill", "n", size)), 8)
	view.Whole(s.Kit, text, words.Bold().At(draw.End),
		"segment.bytes = "+i18n.Size(s.in.Lang, limit), i18n.Size(s.in.Lang, limit))
	return rest
}

// gauge shows what the cleaner waits for: the dirty part of the log has to grow past a wall.
func (s *scene) gauge(b draw.Box) {
	t := s.in.Theme
	c := s.in.CleaningOf(s.t >= 0.5, s.node, s.topic, s.part)
	if c == nil {
		return
	}
	text, bar := b.CutTop(s.px+6, 3)
	w := t.Words(s.px)
	say := s.outlook(c, "outlook.ratio")
	if w.Width(say) > text.W {
		say = s.outlook(c, "outlook.short")
	}
	view.Whole(s.Kit, text, w, say)
	bar.H = min(bar.H-4, 14)
	least := s.now().Config.MinCleanableDirtyPPM
	part := func(ppm int64) float32 { return bar.W * float32(ppm) / 1_000_000 }
	s.At(draw.Boxes, func() {
		s.Rect(bar, draw.Fill(t.Card).Edged(t.Line, 1).Round(5))
		if x := part(c.RatioPPM()); x >= 2 {
			s.Rect(draw.B(bar.X, bar.Y, x, bar.H), t.Wait.Style(1.3, min(5, x/2)))
		}
		s.Rect(draw.B(bar.X+min(part(least), bar.W-3), bar.Y-4, 3, bar.H+8), draw.Fill(t.Ink))
	})
}

// outlook says whether the cleaner would begin a pass, and what it waits for.
func (s *scene) outlook(c *view.Cleaning, ratio string) string {
	switch c.Why {
	case why.BoundByMinCompactionLag, why.BoundByHighWatermark, why.BoundByOpenTransaction,
		why.MarkedUncleanable, why.CleanerDisabled, why.MaxCompactionLagPassed:
		return s.in.Say("outlook."+c.Why.Key(), "a", c.A, "b", c.B)
	}
	return s.in.Say(ratio, "ratio", c.RatioPPM(), "least", s.now().Config.MinCleanableDirtyPPM)
}
