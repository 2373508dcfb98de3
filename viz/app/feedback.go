package app

import (
	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/trace"
	"highwater/viz/internal/player"
)

// undoFatalLine is the command that a goal offers once it has become impossible.
const undoFatalLine = "fix undo"

// consequenceTime is how long a command may take to make a task impossible.
const consequenceTime = api.Minute

// taskFeedback caches what a lesson says about the first open task after one step.
type taskFeedback struct {
	run   *player.Run
	step  int
	task  *lesson.Task
	text  lesson.Say
	fatal bool
}

// update looks for the feedback after a step. There is none before the learner has acted.
func (f *taskFeedback) update(now *player.State, stop *lesson.Stop, task *lesson.Task) {
	r, step := now.Run, now.Step
	if f.run == r && f.step == step && f.task == task {
		return
	}
	*f = taskFeedback{run: r, step: step, task: task}
	if r.Move != "" && step < r.Timeline.Len() {
		return // a move is judged when it has played
	}
	f.text = moveFailure(r, task)
	f.fatal = f.text != lesson.Say{}
	if !f.fatal && r.Forked && step > max(r.ForkStep, stop.Step) {
		f.text, f.fatal = task.Feedback(now.World, r.Timeline, stop.Step, step)
	}
}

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
		if !s.run().Forked || !doomed(task, s.run().Timeline, stop.Step, s.playhead.Told()) {
			return nil
		}
	}
}

// doomed reports whether a task is impossible after a step, or soon will be without any command.
func doomed(task *lesson.Task, tl *trace.Timeline, start, step int) bool {
	p := trace.NewPlayer(tl, step)
	_, now := task.Feedback(p.World(), tl, start, step)
	if now || p.RunClock(consequenceTime) != nil { // at the clock's limit nothing more happens
		return now
	}
	_, soon := task.Feedback(p.World(), p.Timeline(), start, p.Len())
	return soon
}
