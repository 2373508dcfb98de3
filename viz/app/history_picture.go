package app

import (
	"math"
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/app/player"
	"highwater/viz/draw"
	"highwater/viz/parts/column"
	"highwater/viz/parts/fateview"
	"highwater/viz/scene"
	"highwater/viz/theme"
	"highwater/viz/view"
	"highwater/viz/words/answer"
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
	still := s.stillOf(r, step)
	still.comparison, still.incident.whatIf = s.comparison, s.incident.whatIf
	return still
}

// stillOf rests at a step of a run, where nothing can be pressed.
func (s *snapshot) stillOf(r *player.Run, step int) *snapshot {
	still := &snapshot{opened: newOpened(r.Lesson, 0), library: s.library,
		preferences: preferences{chrome: Plate, texts: s.texts, lang: s.lang, display: s.display},
		figure:      new(player.Figure), terms: s.terms, layouts: new(layouts),
		sandbox: new(sandboxState)}
	still.playhead = player.NewPlayhead(still.figure)
	still.playhead.Run = r
	still.playhead.Rest(r.Plan.Beat(max(step, r.Steps[0])))
	return still
}

// pictured is the moment of the image's picture. That of a whole history shows the cause of its
// answer, and may say that it is an earlier one.
func (h *sharedHistory) pictured() *snapshot {
	played := h.lines.run().Played
	if h.Scope != "" || h.hasOpenSteps || played == nil {
		return h.still
	}
	atCause := causeOfAnswer(played, h.told.steps.Fates().Answer(h.lines.lang))
	if atCause == nil {
		return h.still
	}
	r, step := player.RunOf(atCause), atCause.Stops[1].Step
	if step < played.Timeline.Len() {
		const precision = 100 // ms
		h.PictureTime = h.lines.say("summary.picture-at",
			"time", r.TimeAfter(step).Since().MS()/precision*precision)
	}
	return h.lines.stillOf(r, step)
}

// causeOfAnswer follows the gravest finding that has layers. It is nil if a graver one has none, as
// a partition that is still offline: the cluster's own picture shows that.
func causeOfAnswer(played *lesson.Run, findings []answer.Finding) *lesson.Run {
	for _, f := range findings {
		var harm *world.Damage
		if len(f.Damage) > 0 {
			harm = &f.Damage[len(f.Damage)-1] // by then, the picture counts what the verdict does
		}
		atCause := played.AtCause(harm, why.Parse(f.Reason))
		isTheAnswer := f.Tone == fateview.Bad || f.GoesOn && answer.IsHarm(f) ||
			f.IsRemark && f.Reason != ""
		if atCause != nil || isTheAnswer {
			return atCause
		}
	}
	if slices.ContainsFunc(findings, answer.IsHarm) {
		return nil
	}
	return played.AtSetUp()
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

// withAnswer lets a history without harm lead with what its settings and faults have decided.
func withAnswer(verdict *column.Verdict, findings []answer.Finding) *column.Verdict {
	if verdict != nil && verdict.Headline != "" || len(findings) == 0 {
		return verdict
	}
	led := &column.Verdict{Headline: findings[0].Text, Text: findings[0].Cause}
	if verdict != nil && !strings.Contains(verdict.News, led.Headline) {
		led.News = verdict.News
	}
	return led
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
