package app

import (
	"highwater/viz/app/reasons"
)

func (s *snapshot) reasons() *reasons.Moment {
	return &reasons.Moment{Texts: s.texts, Lang: s.lang, Run: s.run(), Opened: s.reader.opened}
}

// whyAnswers answers "why?" for what is selected, and else for the moment at which a lesson rests.
// Questions that change with every step could not be read, and in the sandbox the event list asks.
func (s *snapshot) whyAnswers() []reasons.Answer {
	answers := s.reasons().OfSelection(s.selection(), s.playhead.Shown())
	if len(answers) == 0 && s.idle() && !s.run().Live() {
		answers = s.reasons().AtRest(s.playhead.StopNow(), s.playhead.Told())
	}
	return append(s.answerWhy(), answers...)
}
