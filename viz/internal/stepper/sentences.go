package stepper

import (
	"highwater/internal/model/conversation"
	"highwater/viz/i18n"
)

// Sentence is a press for a reader who has no picture.
type Sentence struct {
	// Text has markup.
	Text string
	// Source is as Stepper.Source has it.
	Source int
}

// Source is the step of the run in which the press happens, or 0 for the start and the result.
func (s *Stepper) Source() int {
	if s.at == 0 || s.current().Kind == conversation.Result {
		return 0
	}
	p := s.current()
	if p.Kind == conversation.Time { // it has the address of what follows the wait
		return min(s.Head.Run.Timeline.StepAt((s.presses[s.at-1].At+p.At)/2), p.Address.Step)
	}
	return p.Address.Step
}

// Sentences words every press after the start, with the test that decides it.
func (s *Stepper) Sentences(lang i18n.Lang) (list []Sentence) {
	s.Finish()
	for i := 1; i < len(s.presses); i++ {
		at := s.RestingAt(i)
		text := at.Caption(lang)
		if words := s.wordsOf(at.current(), lang); words.Formula != "" {
			text += " (" + words.Formula + ")"
		}
		list = append(list, Sentence{Text: text, Source: at.Source()})
	}
	return list
}
