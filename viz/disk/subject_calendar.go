package disk

import (
	"highwater/viz/draw"
	"highwater/viz/view"
)

// The height of a bar on the time axis, in points.
const laneLeast, laneMost = 26, 52

// lifetime draws the log above the life of the subject's newest tombstone. A consumer's downtime
// takes the log's place.
func (s *scene) lifetime(b draw.Box) {
	g := s.followedTombstone()
	away, known := s.downtime(g)
	lanes := float32(2)
	if known {
		lanes++
	}
	least := lanes*laneLeast + s.px + 14
	if known {
		b = s.cardsAround(b, least)
	} else {
		b = s.dirtyRatio(b, 0)
		s.in.Need(b.H, least+logLeast+16)
		top, rest := b.CutTop(max(min(b.H-least-4, b.H/2), 0), 4)
		if rest.H < least+logLeast && (g == nil || top.H < logLeast-24) {
			s.log(b)
			return
		}
		s.log(top)
		b = rest
	}
	s.in.Need(b.H, least)
	if g == nil || !s.happened(g.Written) || b.H < least {
		return
	}
	lane := min((b.H-s.px-14)/lanes, laneMost)
	b = b.Pad(0, (b.H-lanes*lane-s.px-14)/2)
	a := s.axisOf(g, b, away, known)
	foot, b := b.CutBottom(s.px+14, 0)
	s.dates(foot, &a, a.at(s.clockMS()))
	if known {
		var row draw.Box
		row, b = b.CutTop(lane, 0)
		s.absence(row.Pad(0, 2), &a, away)
	}
	row, b := b.CutTop(lane, 0)
	s.tombstoneBar(row.Pad(0, 2), &a, g)
	if s.happened(g.Seen) {
		b.H = min(b.H, s.px+16)
		s.promise(g, b, &a)
	}
}

// cardsAround puts the consumer's card beside an axis of some height, or under it.
func (s *scene) cardsAround(b draw.Box, height float32) draw.Box {
	const width = cardName + cardCell + 8
	if !s.draws("table") {
		return b
	}
	if b.W < 3*width {
		s.in.Need(b.H, height+cardLeast+6)
		if b.H >= height+cardLeast+6 {
			s.cardRow, b = b.CutBottom(min(b.H-height-6, b.H/3, cardMost), 6)
		}
		return b
	}
	side, b := b.CutRight(width, 12)
	s.cardRow = side.Pad(0, max(side.H-cardMost, 0)/2)
	return b
}

// followedTombstone is the subject's newest tombstone at the next stop, or nil.
func (s *scene) followedTombstone() (newest *view.Tombstone) {
	for i := range s.in.Diary.Tombstones {
		g := &s.in.Diary.Tombstones[i]
		if s.mine(g) && g.Written.Known(max(s.in.Cue.To, s.in.Step.N)) && s.follows(&g.Record) {
			newest = g
		}
	}
	return newest
}

// pause is the time between two reads of a consumer.
type pause struct {
	name     string
	from, to int64 // ms
	back     bool
}

// downtime finds the pause in which the subject's consumer was when a tombstone was written.
func (s *scene) downtime(g *view.Tombstone) (away pause, known bool) {
	if g == nil || !s.in.Cue.Parts.Shows("downtime") {
		return away, false
	}
	var last *view.Reading
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		switch {
		case r.Topic != s.topic || r.Part != s.part:
		case r.Step < g.Written.Step:
			if name := s.in.After.Name(r.Client); s.followsClient(name) {
				last, away = r, pause{name: name, from: r.At, to: s.clockMS()}
			}
		case last != nil && r.Client == last.Client && r.Step <= s.in.Step.N:
			away.to, away.back = r.At, true
			return away, true
		}
	}
	return away, last != nil
}

// axisOf spans a tombstone's life, its delete horizon and a downtime, if one is known.
func (s *scene) axisOf(g *view.Tombstone, b draw.Box, away pause, known bool) years {
	a := years{x: b.X, w: b.W, from: g.Written.At}
	if known {
		a.from = away.from
	}
	last := s.clockMS()
	if s.happened(g.Seen) {
		last = max(last, g.Horizon)
	}
	a.span = max(float32(last-a.from), 60_000) * 1.06
	return a
}

// tombstoneBar is as long as a tombstone has been in the log.
func (s *scene) tombstoneBar(row draw.Box, a *years, g *view.Tombstone) {
	end, key := s.clockMS(), "calendar.there"
	if s.happened(g.Gone) {
		end, key = g.Gone.At, "calendar.gone"
	}
	tint, span := s.tint(&g.Record), s.in.Say(key, "ms", calm(end-g.Written.At))
	style := draw.Fill(s.T.Paper.Mix(tint.Fill, 0.8)).Edged(tint.Edge, 2).Dashed(6, 4)
	bar := s.spanBar(row, a.at(g.Written.At), a.at(end), style,
		s.in.Say("calendar.tombstone", "key", g.Key, "span", span), span)
	tip := s.in.TipOf(&g.Record)
	s.Hit(draw.Hit{Box: bar, Tip: tip, Say: tip})
}

// absence is as long as a consumer has been away. A pointer marks its return.
func (s *scene) absence(row draw.Box, a *years, away pause) {
	end := a.at(away.to)
	s.spanBar(row, a.at(away.from), end, s.T.Wait.Style(1.6, 0),
		s.in.Say("calendar.away", "name", away.name, "ms", calm(away.to-away.from)))
	if away.back {
		s.At(draw.Fx, func() {
			s.Triangle(draw.P(end, row.Bottom()+9), draw.Down, 11,
				draw.Fill(s.T.Wait.Edge).MayCross())
		})
	}
}

// spanBar draws a bar in a row, with the first text that fits inside it or on its right.
func (s *scene) spanBar(row draw.Box, from, to float32, style draw.Style,
	texts ...string) draw.Box {
	bar := draw.B(from, row.Y, max(to-from, 8), row.H)
	s.At(draw.Boxes, func() { s.Rect(bar, style.Round(min(7, bar.W/2))) })
	words := s.T.Words(s.px).Bold()
	beside := draw.B(bar.Right()+12, row.Y, row.Right()-bar.Right()-12, row.H)
	for _, text := range texts {
		if view.Whole(s.Kit, bar.Pad(6, 0), words.At(draw.Middle), text) > 0 ||
			view.Whole(s.Kit, beside, words, text) > 0 {
			break
		}
	}
	return bar
}
