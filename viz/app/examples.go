package app

import (
	"slices"
	"strings"

	"highwater/book/lessonfile"
)

// isExample reports whether a text is an example to the letter.
func isExample(text string) bool {
	text = strings.TrimSpace(text)
	return slices.ContainsFunc(slices.Concat(lessonfile.Examples("en"), lessonfile.Examples("ru")),
		func(e lessonfile.Example) bool { return strings.TrimSpace(e.Text) == text })
}

// playExample plays an example that has an answer from its goal on. Any other only runs on.
func (s *Session) playExample() error {
	r := s.run()
	if !r.Live() || !isExample(r.Lesson.History.Text) || s.display.reduced() {
		return nil
	}
	if r.GoalRun() != r {
		return s.playhead.PlayFromGoal()
	}
	s.playhead.Playing = true
	return nil
}

// addAnswer says what the goal of an example makes of the moment, unless a record is damaged. Under
// a verdict that only tells of a wait, it is the news.
func (s *snapshot) addAnswer(sandbox *Sandbox) {
	r, step := s.run(), s.playhead.Told()
	if r.GoalRun().Live() || len(s.account().damage) > 0 || s.closeControl() != nil ||
		s.caption() != s.runningCaption() || s.zoomLevel() != levelCluster {
		return
	}
	stop := &r.GoalRun().Stops[0]
	answer, because := stop.AnswerAt(s.playhead.World(), r.Timeline, step, string(s.lang))
	switch {
	case answer == "":
	case sandbox.Verdict == "":
		sandbox.Verdict, sandbox.Text = answer, because
	default:
		sandbox.News = because
	}
}

// followsExample reports whether an example tells its own story, because the reader has not acted.
func (s *snapshot) followsExample() bool {
	return !s.run().GoalRun().Live() && s.run().Before == nil
}
