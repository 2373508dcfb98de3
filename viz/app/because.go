package app

import (
	"highwater/viz/internal/reasons"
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

// whys are those answers in the released types. An empty chain stays empty, and a nil one nil.
func (s *snapshot) whys() (items []WhyItem) {
	for _, a := range s.whyAnswers() {
		item := WhyItem{Key: a.Key, Title: a.Title, Text: a.Text, Source: a.Source, Line: a.Line,
			Open: a.Open, ChainLabel: a.ChainLabel}
		if a.Chain != nil {
			item.Chain = []Because{}
		}
		for _, link := range a.Chain {
			item.Chain = append(item.Chain, Because(link))
		}
		items = append(items, item)
	}
	return items
}
