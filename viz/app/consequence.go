package app

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/words/verbs"
)

func (s *snapshot) narrator(r *player.Run) verbs.Narrator {
	return verbs.Narrator{Texts: s.texts, Lang: s.lang, Timeline: r.Timeline, World: r.World}
}

// taskControlsTime reports that a command comes from the task's commands, whose next one either
// advances time itself or needs the request still in flight.
func taskControlsTime(commands []string, verb, text string) bool {
	i := slices.Index(commands, text)
	return i >= 0 && i+1 < len(commands) &&
		(verb == "send" || strings.HasPrefix(commands[i+1], "wait "))
}

// hasGradedHints reports that the tasks are meant for the menus. A command then plays the same way
// whether or not the hint that lists it is open.
func (s *Session) hasGradedHints() bool {
	stop := s.taskStop()
	return stop != nil &&
		slices.ContainsFunc(stop.Tasks, func(t lesson.Task) bool { return len(t.Hints) > 1 })
}
