package app

import (
	"highwater/book/lesson"
	"highwater/viz/app/player"
	"highwater/viz/app/tasks"
)

// undoFatalLine is the command that a goal offers once it has become impossible.
const undoFatalLine = "fix undo"

// undoFatal takes back commands until the open task is possible again, and stays so if the learner
// does nothing. Moves are taken back to the start of their task.
func (s *Session) undoFatal() error {
	s.comparison.Close(&s.playhead, player.Replayed)
	stop := s.taskStop()
	var task *lesson.Task
	for i, goal := range s.goals() {
		if goal.UndoLine != "" {
			task = &stop.Tasks[i]
		}
	}
	if task == nil {
		return s.refuse("error.nothing-fatal")
	}
	for {
		if r := s.run(); r.Before == nil && r.Task != "" { // a link has no way back from a value
			unmarked := *r
			unmarked.Task, unmarked.Move = "", ""
			s.playhead.Run = &unmarked
			return nil
		}
		if err := s.undo(); err != nil {
			return err
		}
		if s.run().Task == task.ID {
			continue
		}
		r := s.run()
		if !r.Forked || !tasks.IsDoomed(task, r.Timeline, stop.Step, s.playhead.Told()) {
			return nil
		}
	}
}
