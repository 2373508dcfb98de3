package mirror

import (
	"math"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// retriesMost is how many attempts have a bar.
const retriesMost = 100

// retries draws a bar for each attempt that the mirror may make, filled once it has failed. Its
// height grows with the backoff after it. An open question is not told how many are left.
func (s *scene) retries(b draw.Box) {
	if s.link.Copy == nil {
		return
	}
	failed := max(s.link.Copy.Attempt, 0)
	limit := s.in.After.Clusters[s.link.To].Config.Mirror.Attempts
	bars := int16(min(limit, retriesMost))
	title := s.in.Say("mirror.attempts-of", "n", int(failed), "limit", limit)
	if s.in.Cue.Question {
		title = s.in.Say("mirror.attempts", "n", int(failed))
	}
	b.W = min(b.W, 460)
	chart, row := b.CutTop(b.H-labelRow-2, 2)
	w := s.T.Words(theme.Body)
	_, row = row.CutLeft(view.Whole(s.Kit, row, w.Bold(), title), 12)
	if failed > 0 && int64(failed) < limit {
		view.Whole(s.Kit, row, w.In(s.T.Mute),
			s.in.Say("mirror.backoff", "ms", s.link.Backoff(s.in.After, failed)))
	}
	size := func(attempt int16) float32 {
		return float32(math.Log1p(float64(s.link.Backoff(s.in.After, attempt)) / 100))
	}
	pitch, tallest := chart.W/float32(bars), max(size(bars), 1)
	s.At(draw.Boxes, func() {
		for attempt := int16(1); attempt <= bars; attempt++ {
			ink := s.T.Gone.Edge
			if attempt > failed && s.in.Cue.Question {
				break
			} else if attempt > failed {
				ink = s.T.Card.Mix(s.T.Mute, 0.25)
			}
			h := max(chart.H*size(attempt)/tallest, 3)
			bar := draw.B(chart.X+float32(attempt-1)*pitch, chart.Bottom()-h, pitch*0.7, h)
			s.Rect(bar, draw.Fill(ink).Round(min(2, bar.W/2)))
		}
	})
}
