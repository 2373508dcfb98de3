package app

import (
	"strconv"
	"strings"

	"highwater/viz/parts/scroll"
)

// Column is the scrolling area of the words in the last frame with full chrome. A window reads its
// controls for the keyboard, and may scroll it; the next frame follows.
func (s *Session) Column() *scroll.Area { return &s.column.Scroll }

// columnTopic is what the column is about.
type columnTopic struct {
	lesson, variant  string
	stop             int
	goal, problem    string
	panel            string // that takes the picture's place
	replaying, typed bool
}

// rewindColumn scrolls to the top when the column is about something new.
func (s *Session) rewindColumn() {
	r := s.run()
	topic := columnTopic{lesson: r.Lesson.ID, stop: r.StopAhead(s.playhead.Beat),
		goal: s.headline(), problem: s.menu.problem, replaying: s.replaying(),
		typed: s.shownTopic() != nil}
	if !s.menuOpen() {
		topic.panel = s.menu.panel
	}
	if r.Live() { // its variants are scenarios of their own
		topic.variant = r.Variant
	}
	if topic != s.columnTopic || s.figure.IsBare() || s.showsSteps() { // these have no column
		s.columnTopic, s.column.Scroll = topic, scroll.Area{}
	}
}

// answerKey answers the question on screen with a digit, and reports whether it took the key.
func (s *Session) answerKey(chord string) bool {
	n, err := strconv.Atoi(strings.TrimPrefix(strings.TrimPrefix(chord, "Digit"), "Numpad"))
	q := s.questionCard()
	if err != nil || n < 1 || q == nil || s.chrome != Full {
		return false
	}
	if n <= len(q.Answers) {
		_ = s.Do(q.Answers[n-1].Line) // as with every key, Status reports any error
	}
	return true
}
