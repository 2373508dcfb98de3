package app

import (
	"highwater/core/lesson"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/internal/words/turns"
)

// ConversationLines prints the messages and decisions of the present scene or accident.
func (s *Session) ConversationLines() []string {
	return turns.Lines(s.texts, s.lang, s.run(), turns.RangeAt(s.run(), s.figure, s.playhead.Beat))
}

// ConversationLines prints the messages and decisions of a lesson up to a step, scene by scene.
func ConversationLines(texts *i18n.Texts, lang i18n.Lang, played *lesson.Run, last int) []string {
	return turns.LessonLines(texts, lang, player.RunOf(played), last)
}
