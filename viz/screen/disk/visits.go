package disk

import (
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// latestPass is the number of the pass that has ended on the way to the stop, or 0 if none has.
func (s *shot) latestPass() (number int) {
	if s.in.Diary == nil {
		return 0
	}
	count := 0
	for _, pass := range s.in.Diary.Passes {
		if pass.Node != s.node || pass.Topic != s.topic || pass.Part != s.part {
			continue
		}
		count++
		if max(s.in.Cue.From, s.in.Cue.Scene.From) < pass.Step && pass.Step <= s.in.Told() {
			number = count
		}
	}
	return number
}

// drawVisit leaves the cleaner under a tombstone if a pass has replaced nothing, and so would
// leave no other sign of itself.
func (s *shot) drawVisit(g *grid) {
	number := s.latestPass()
	if number == 0 || len(s.justReplaced(s.in.Cue.To)) > 0 {
		return
	}
	for i := range g.slots {
		x := &g.slots[i]
		line, r := &g.lines[x.line], s.original(x.From)
		free := line.under.H >= noteHeight && line.pointers.Empty() &&
			!s.hasCallout(x.From) && !s.hasCountdown(x.From)
		if x.followed && r != nil && r.Kind == view.KindTombstone && free {
			s.paintVisit(draw.P(g.cellBox(x).Mid().X, line.track.Bottom()), number)
			return
		}
	}
}

// paintVisit draws the cleaner's badge under a point.
func (s *shot) paintVisit(tip draw.Pt, number int) {
	const point, height, broom, margin, radius = 7, 22, 14, 6, 4
	text, fill := s.in.Say("disk.pass-number", "n", number), draw.Fill(s.T.Wait.Edge)
	words := s.T.Words(theme.Body).Bold().In(s.T.Pale)
	width := words.Width(text) + broom + 3*margin
	b := draw.B(tip.X-width/2, tip.Y+point, width, height)
	s.Group(draw.Group{ID: "pass", Role: draw.RoleNote, Say: text, Box: b,
		Names: subject.NameCleaner}, func() {
		s.At(draw.Boxes, func() {
			s.Poly(fill, tip, draw.P(tip.X+point, b.Y+1), draw.P(tip.X-point, b.Y+1))
			s.Rect(b, fill.Round(radius))
			logview.Broom(s.Kit, draw.B(b.X+margin, b.Mid().Y-broom/2, broom, broom), s.T.Pale)
		})
		_, label := b.CutLeft(margin+broom, margin)
		logview.Whole(s.Kit, label, words, text)
	})
}
