package app

import (
	"math"

	"highwater/explain/subject"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/scene"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// onPaper is the moment on display, with its comparison, in a sandbox of its own on which nothing
// can be pressed. For open steps, that is the moment at which they end.
func (s *snapshot) onPaper() *snapshot {
	head := s.playhead
	head.Settle() // a comparison that has just been opened is on its way to the result
	r, step := head.Run, head.Told()
	if s.steps != nil {
		r, step = s.steps.Head.Run, s.steps.Range().Last
	}
	if !r.Live() {
		r = r.Running()
		step = r.Timeline.Len()
	}
	still := &snapshot{opened: newOpened(r.Lesson, 0), library: s.library,
		preferences: preferences{chrome: Plate, texts: s.texts, lang: s.lang, display: s.display},
		figure:      new(player.Figure), terms: s.terms, layouts: new(layouts),
		sandbox: new(sandboxState)}
	still.comparison, still.incident.whatIf = s.comparison, s.incident.whatIf
	still.playhead = player.NewPlayhead(still.figure)
	still.playhead.Run = r
	still.playhead.Rest(r.Plan.Beat(max(step, r.Steps[0])))
	return still
}

// verdictOnPaper has the words of the sandbox's card, or is nil. Without a headline, the card's
// text only invites a press or repeats the last one. The news is added on request.
func (s *snapshot) verdictOnPaper(hasNews bool) *column.Verdict {
	var card Sandbox
	s.addCard(&card)
	if card.Verdict == "" && s.comparison.Beside() != nil && !s.comparison.Hidden {
		own, other := s.sideNames()
		card.Verdict = own + ". " + other + "."
	}
	verdict := column.Verdict{Headline: card.Verdict, Tone: subject.Tone(card.Tone)}
	if card.Verdict != "" || s.replaying() {
		verdict.Text = card.Text
	}
	if hasNews {
		verdict.News = card.News
	}
	if verdict.Headline+verdict.Text+verdict.News == "" {
		return nil
	}
	return &verdict
}

// picture draws the moment at a width, and as high as it needs.
func (s *snapshot) picture(colours *theme.Theme, width float32) *draw.Frame {
	const heightLeast, heightMost, tries = 300, 900, 8
	f, height := new(draw.Frame), float32(heightLeast)
	for range tries {
		in := s.frameInput(shot{size: draw.P(width, height)})
		in.Theme, in.Bare, in.Panel = colours, true, &view.Panel{}
		if in.Twin != nil {
			in.Twin.Theme, in.Twin.Bare = colours, true
		}
		scene.Build(f, in)
		if in.Room.Lacking <= 0 || height >= heightMost {
			break
		}
		height = min(height+float32(math.Ceil(float64(in.Room.Lacking))), heightMost)
	}
	return f
}
