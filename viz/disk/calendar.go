package disk

import (
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/view"
)

// The height of a bar on the time axis, in points.
const laneLeast, laneMost = 26, 52

// lifetime draws the log above the life of the subject's newest tombstone. A consumer's downtime
// takes the log's place, unless the picture is about all records and has room for both.
func (s *scene) lifetime(b draw.Box) {
	g := s.followedTombstone()
	away, known := s.downtime(g)
	lanes := float32(2)
	if known {
		lanes++
	}
	least := lanes*laneLeast + s.px + 14
	roomy := s.subject.All && b.H >= least+logLeast+cardLeast+16
	if known && !roomy && s.asks("downtime") {
		b = s.cardsAround(b, least)
	} else if b = s.logAbove(b, g != nil, least); b.Empty() {
		return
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

// logAbove draws the log with its gauge and consumers, and returns the room for an axis of some
// height under it. That is empty if there is no room, or nothing to put on the axis.
func (s *scene) logAbove(b draw.Box, hasAxis bool, height float32) (axis draw.Box) {
	if hasAxis {
		s.reserved = height + 4
	}
	b = s.dirtyRatio(s.reserveCards(b))
	s.in.Need(b.H, height+logLeast+16)
	top, rest := b.CutTop(max(min(b.H-height-4, b.H/2), 0), 4)
	if s.subject.All { // the log takes what the axis can spare
		rest, top = b.CutBottom(max(height, min(b.H-s.needed(), b.H/3)), 4)
	}
	if !hasAxis && (s.subject.All || rest.H < height+logLeast) ||
		rest.H < height+logLeast && top.H < logLeast-24 {
		top, rest = b, draw.Box{}
	}
	s.log(top)
	return rest
}

// cardsAround puts the consumer's card beside an axis of some height, or under it.
func (s *scene) cardsAround(b draw.Box, height float32) draw.Box {
	width := float32(cardName + cardCell + 8)
	if s.subject.All {
		width = max(width, min(b.W/3, width+2*cardCell))
	}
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

// followedTombstone is the subject's newest tombstone at the next stop, or nil. One that the
// subject names comes before any other.
func (s *scene) followedTombstone() (newest *view.Tombstone) {
	for i := 0; s.in.Diary != nil && i < len(s.in.Diary.Tombstones); i++ {
		g := &s.in.Diary.Tombstones[i]
		if s.mine(g) && g.Written.Known(max(s.in.Cue.To, s.in.Step.N)) && s.follows(&g.Record) &&
			(newest == nil || s.singlesOut(&g.Record) || !s.singlesOut(&newest.Record)) {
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

// downtime finds the pause in which the subject's consumer was when a tombstone was written. A
// consumer without a group starts anew, so it counts only if a stop asks.
func (s *scene) downtime(g *view.Tombstone) (away pause, known bool) {
	if g == nil || !s.draws("downtime") {
		return away, false
	}
	var last *view.Reading
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		switch {
		case r.Topic != s.topic || r.Part != s.part:
		case r.Step < g.Written.Step:
			name, c := s.in.After.Name(r.Client), cluster.Consumer(s.in.After, r.Client)
			resumes := c != nil && c.Group != "" || s.asks("downtime")
			if s.subject.HasClient(name) || len(s.subject.Clients) == 0 && resumes {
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

// years is an axis of time: as long as what has happened, and what is known to be due.
type years struct {
	x, w float32
	from int64
	span float32
}

func (a *years) at(ms int64) float32 { return a.x + a.w*min(float32(ms-a.from)/a.span, 1) }

func (s *scene) mine(g *view.Tombstone) bool {
	return g.Node == s.node && g.Topic == s.topic && g.Part == s.part
}

// happened tells that something has happened by now: in the step that plays, once its clock stands.
func (s *scene) happened(m view.Moment) bool {
	return m.Known(s.in.Step.N) && (m.Step < s.in.Step.N || s.t >= 0.5)
}

// promise is the time in which a consumer may still learn of the deletion, and the flag at its end.
func (s *scene) promise(g *view.Tombstone, b draw.Box, a *years) {
	t := s.in.Theme
	x0, x1 := a.at(g.Seen.At), a.at(g.Horizon)
	text := s.in.Say("calendar.horizon")
	w := t.Words(s.px).Bold().In(t.Pale)
	width, _ := draw.PennantSize(text, w)
	side, bar := draw.Right, draw.B(x0, b.Y+1, max(x1-x0, 3), b.H-5)
	style, room := t.State.Style(1.4, min(4, bar.W/2)), bar
	if x1+width > b.Right() {
		side, style = draw.Left, style.MayCross()
		room.W -= width
	}
	s.At(draw.Boxes, func() { s.Rect(bar, style) })
	span := t.Words(s.px).In(t.State.Edge).At(draw.Middle)
	view.Whole(s.Kit, room.Pad(4, 0), span, s.in.Say("calendar.promise"))
	if width > b.W {
		return
	}
	s.At(draw.Fx, func() {
		s.Pennant(draw.P(x1, b.Bottom()), b.H-2, side, text, draw.Fill(t.Gone.Edge), w)
	})
}

// dates writes the time since the beginning under the axis.
func (s *scene) dates(b draw.Box, a *years, now float32) {
	t := s.in.Theme
	w := t.Words(s.px).In(t.Mute).At(draw.Middle)
	s.At(draw.Boxes, func() { s.Rect(draw.B(b.X, b.Y-1, b.W, 2), draw.Fill(t.Wood).MayCross()) })
	step := round(int64(a.span), a.w, w.Width("0000 000")+24)
	bold := t.Words(s.px).Bold().At(draw.Middle)
	say := s.in.Say("disk.now")
	half := bold.Width(say)/2 + 1
	here := draw.B(min(max(now-half, b.X), b.Right()-2*half), b.Y+5, 2*half, b.H-5)
	s.At(draw.Labels, func() {
		s.TextIn(here, say, bold)
		for ms := step; float32(ms) < a.span; ms += step {
			x := a.at(a.from + ms)
			s.Rect(draw.B(x-0.5, b.Y, 1, 6), draw.Fill(t.Wood))
			text := i18n.Duration(s.in.Lang, ms)
			half := w.Width(text)/2 + 1
			at := draw.B(x-half, b.Y+5, 2*half, b.H-5)
			if at.Right() <= b.Right() && at.Pad(-8, 0).Meet(here).Empty() {
				s.TextIn(at, text, w)
			}
		}
	})
}
