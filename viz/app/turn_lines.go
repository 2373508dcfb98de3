package app

import (
	"highwater/book/lesson"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/app/stepper"
	"highwater/viz/words/turns"
)

// ConversationLines prints the messages and decisions of the present scene or accident.
func (s *Session) ConversationLines() []string {
	steps := s.steps
	if steps == nil {
		steps = stepper.New(s.texts, s.playhead, s.figure, "", s.gameVerdict())
	}
	lines, err := steps.Lines(s.lang)
	if err != nil {
		return []string{err.Error()}
	}
	return lines
}

// RecordLines prints what has happened to a record, KEY[=VALUE], in the present scene or accident.
func (s *Session) RecordLines(record string) ([]string, error) {
	return stepper.New(s.texts, s.playhead, s.figure, record, player.Verdict{}).Lines(s.lang)
}

// RecordLines prints what has happened to a record, KEY[=VALUE], in a lesson up to a step.
func RecordLines(texts *i18n.Texts, lang i18n.Lang, played *lesson.Run, last int,
	record string) ([]string, error) {
	told := turns.Tell(texts, lang, player.RunOf(played),
		turns.Range{First: 1, Last: last, Follow: record, IsWhole: true}, nil)
	if err := told.Check(record); err != nil {
		return nil, err
	}
	return told.Lines(), nil
}

// ConversationLines prints the messages and decisions of a lesson up to a step, scene by scene.
func ConversationLines(texts *i18n.Texts, lang i18n.Lang, played *lesson.Run, last int) []string {
	return turns.LessonLines(texts, lang, player.RunOf(played), last)
}
